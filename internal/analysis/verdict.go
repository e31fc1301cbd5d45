package analysis

import (
	"fmt"
	"path/filepath"
	"slices"

	"zlog/internal/cluster"
	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
	"zlog/parser"
)

// Verdict returns the verdict that follows from the findings, the number of records that were understood, and whether
// any input could not be read.
func Verdict(findings []diagnosis.Diagnosis, records int, failed bool) diagnosis.Verdict {
	for i := range findings {
		if findings[i].Severity.Rank() >= diagnosis.Warning.Rank() {
			return diagnosis.Problem
		}
	}
	if records == 0 || failed {
		return diagnosis.NotAssessable
	}
	return diagnosis.Healthy
}

// downgradeHealthyVerdict turns a healthy verdict into not-assessable unless every warning and error was shown to be
// harmless. The input itself is usable in these cases, so it sets out.Undecided.
func (r *Session) downgradeHealthyVerdict(out *Outcome, history *cluster.History) {
	result := out.Result
	if result.Verdict == diagnosis.Problem || out.ReadFailed || result.Filters.Empty {
		return
	}
	// Findings that the user has accepted or excluded still account for their lines.
	suppressed := result.Filters.LeftOut+result.Hidden.Diagnoses > 0
	x := result.Excerpt
	if x != nil && !suppressed {
		result.Inconclusive = r.inconclusiveSymptoms(history, result)
	}
	tooShort := len(result.Inconclusive) > 0 || x != nil && !suppressed && (x.Filtered || len(result.Unrecognized) > 0)
	if tooShort {
		result.NotAssessable = append(result.NotAssessable, diagnosis.Unassessed{
			ID:     diagnosis.ShortExcerpt,
			Reason: "the excerpt does not show whether its warnings and errors are harmless",
			Need:   "the full logs",
		})
	}
	if result.Verdict == diagnosis.Healthy && (tooShort || result.CountUnexplained() > 0) {
		result.Verdict, out.Undecided = diagnosis.NotAssessable, true
	}
	if result.Verdict == diagnosis.Healthy {
		return
	}
	for i := range result.Clusters {
		if c := &result.Clusters[i]; tooShort && c.Verdict == diagnosis.Healthy {
			c.Verdict = diagnosis.NotAssessable
		}
	}
}

// maxUnfilteredWarnings is the most lines that an input of only warnings and errors may have before it is assumed to
// have been filtered by level.
const maxUnfilteredWarnings = 10

// filteredInputCaveats reports input that is missing a whole class of lines and therefore cannot support a healthy
// verdict. Every OpenZiti process logs many lines below the warning level, unless they were filtered out.
func (r *Session) filteredInputCaveats(sources []diagnosis.Source) []diagnosis.Unassessed {
	records := 0
	for i := range sources {
		records += sources[i].Events
	}
	r.onlyWarnings = r.warnings == records && records > 0
	isLog := func(s diagnosis.Source) bool { return s.Format != parser.FormatEvents }
	switch {
	case r.onlyWarnings && records > maxUnfilteredWarnings:
		return []diagnosis.Unassessed{{
			ID:     diagnosis.WarningsOnly,
			Reason: "the logs contain only warnings and errors, and most causes appear in other lines",
			Need:   "the full logs",
		}}
	case records > 0 && r.History.Kept() == 0 && !slices.ContainsFunc(sources, isLog):
		return []diagnosis.Unassessed{{
			ID:     diagnosis.EventsOnly,
			Reason: "the input is a controller's event stream, which records changes rather than errors",
			Need:   "the controller's log",
		}}
	}
	return nil
}

// isMostlyUnparsed reports whether a source has records, but more lines that were not parsed.
func isMostlyUnparsed(s diagnosis.Source) bool {
	return s.Events > 0 && s.Unparsed > s.Events+s.Continuation
}

// isUnreliable reports whether too little of a source was understood for it to support a healthy verdict.
func isUnreliable(s diagnosis.Source) bool {
	return isMostlyUnparsed(s) || slices.Contains(s.Lost, parser.IncompleteLine)
}

// mostlyUnparsedCaveats reports input of which most lines were not parsed, naming the source if only one is affected.
func mostlyUnparsedCaveats(sources []diagnosis.Source) []diagnosis.Unassessed {
	var names []string
	unparsed, lines := 0, 0
	for _, s := range sources {
		// A finding can also rest on a line that no format parses, so a long source counts without any records.
		if isMostlyUnparsed(s) || s.Events == 0 && s.Unparsed > max(s.Continuation, maxExcerptRecords) {
			names = append(names, filepath.Base(s.Name))
			unparsed, lines = unparsed+s.Unparsed, lines+s.Lines-s.Blank
		}
	}
	if len(names) == 0 {
		return nil
	}
	where := textutil.Count(len(names), "log", "logs")
	if len(names) == 1 {
		where = sourceLabel(names[0])
	}
	return []diagnosis.Unassessed{{
		ID: diagnosis.MostlyUnparsed,
		Reason: fmt.Sprintf("%s of %s lines in %s were not parsed",
			textutil.Thousands(unparsed), textutil.Thousands(lines), where),
		Need: "the logs as OpenZiti wrote them",
	}}
}

// droppedLineCaveats returns a limitation for each notice in which a log collector says that it dropped lines.
func droppedLineCaveats(sources []diagnosis.Source) []diagnosis.Unassessed {
	var limits []diagnosis.Unassessed
	for i := range sources {
		for _, what := range sources[i].Lost {
			limits = append(limits, diagnosis.Unassessed{
				ID:     diagnosis.LinesLost,
				Reason: "in " + sourceLabel(filepath.Base(sources[i].Name)) + ", " + what,
				Need:   "the missing lines",
			})
		}
	}
	return limits
}

func sourceLabel(name string) string {
	if name == "-" {
		return "the input"
	}
	return name
}
