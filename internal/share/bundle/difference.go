package bundle

import (
	"fmt"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
)

// describeDifference describes how what the recipient of a bundle would see differs from what its sender saw. It
// returns "" if they agree. Names are not compared, because only one side has aliases.
func describeDifference(want *diagnosis.Result, wantDials []string, recipient *analysis.Outcome) string {
	got := recipient.Result
	// The lines of an ignored program are not shared, so the doubt that they raise cannot be reproduced.
	lacksIgnoredLines := got.Verdict == diagnosis.Healthy && want.Verdict == diagnosis.NotAssessable &&
		want.HasLimitation(diagnosis.WriterIgnored)
	if want.Verdict != got.Verdict && !lacksIgnoredLines {
		return fmt.Sprintf("%s instead of %s", got.Verdict, want.Verdict)
	}
	if diff := DescribeFindingDifference(want, got); diff != "" {
		return diff
	}
	if !slices.Equal(wantDials, dialFigures(recipient)) {
		return "the numbers of dials would differ"
	}
	return ""
}

// DescribeFindingDifference describes the first way in which the findings in got, a diagnosis of redacted logs, differ
// from those in want. It returns "" if they agree.
func DescribeFindingDifference(want, got *diagnosis.Result) string {
	for i := range max(len(want.Diagnoses), len(got.Diagnoses)) {
		switch {
		case i >= len(got.Diagnoses):
			return want.Diagnoses[i].ID + " would be missing"
		case i >= len(want.Diagnoses):
			return got.Diagnoses[i].ID + " would be added"
		// The ID of an unknown error is derived from its text, which redaction may change.
		case want.Diagnoses[i].ID != got.Diagnoses[i].ID &&
			(!want.Diagnoses[i].Unmatched || !got.Diagnoses[i].Unmatched):
			return fmt.Sprintf("%s instead of %s", got.Diagnoses[i].ID, want.Diagnoses[i].ID)
		case !slices.Equal(findingFigures(&want.Diagnoses[i]), findingFigures(&got.Diagnoses[i])):
			return "the times, counts or impact of " + want.Diagnoses[i].ID + " would differ"
		}
	}
	return ""
}

// findingFigures returns the status, times, counts and impact of d in a form that does not depend on names.
func findingFigures(d *diagnosis.Diagnosis) []string {
	figures := []string{
		fmt.Sprintln(d.Role, d.Severity, d.Status, d.Fault, d.Count, len(d.Nodes), len(d.Place), len(d.Occurrences)),
		fmt.Sprintln(d.From.UTC(), d.Until.UTC(), d.First.UTC(), d.Last.UTC()),
	}
	if impact := d.Impact; impact != nil {
		figures = append(figures,
			fmt.Sprintln(len(impact.Services), len(impact.Clients), impact.Operations, impact.Redundant),
			fmt.Sprintln(impact.UntracedDials))
		for _, tally := range impact.Dials {
			figures = append(figures, fmt.Sprintln(tally.Failed, tally.Dials))
		}
	}
	slices.Sort(figures)
	return figures
}

// dialFigures returns the counts that zlog dial lists, without the names of the services.
func dialFigures(o *analysis.Outcome) []string {
	var figures []string
	for _, s := range o.DialedServices("") {
		figures = append(figures, fmt.Sprintln(s.Dials, s.Failed, s.IncidentFailures, s.Step))
	}
	slices.Sort(figures)
	return figures
}
