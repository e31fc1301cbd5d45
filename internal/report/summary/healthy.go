package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// describeHealthy fills in the answer for a result without problems.
func (a *Answer) describeHealthy(r *diagnosis.Result) {
	a.Mark, a.Head, a.Aside = Well, "No problems found", a.scope(r)
	if _, _, clipped := requestedSpan(r); clipped {
		a.Head += " in the requested time range"
	}
	if slices.ContainsFunc(r.NotAssessable, diagnosis.Unassessed.Limit) {
		a.Head += ", but the logs are incomplete"
	}
	if countErrors(r.Unrecognised) > 0 {
		a.Unknown = r.Unrecognised
	}
	if d := unjoinedClusters(r); d != nil {
		about := About(r, d)
		a.Head = "No problems found, but these controllers form separate clusters"
		a.Finding, a.Why, a.Proof = d, about.Why, about.Proof
	}
	a.Notes = append(a.eventNotes(r), harmlessNotes(r, a.Unknown == nil)...)
}

// unjoinedClusters returns the diagnosis that concerns several clusters at once, or nil. Each of them is healthy, but
// they may have been meant to be one.
func unjoinedClusters(r *diagnosis.Result) *diagnosis.Diagnosis {
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.Cluster == "" && slices.ContainsFunc(r.Clusters, func(c diagnosis.Cluster) bool {
			return slices.ContainsFunc(d.Nodes, func(n string) bool { return slices.Contains(c.Nodes, n) })
		}) {
			return d
		}
	}
	return nil
}

// maxEventNotes is how many routine events, such as a planned restart, are described individually.
const maxEventNotes = 2

// eventNotes describes what happened in healthy logs: routine events individually, and interruptions in one line.
func (a *Answer) eventNotes(r *diagnosis.Result) []string {
	var out []string
	var rest []*diagnosis.Diagnosis
	for i := range r.Diagnoses {
		switch d := &r.Diagnoses[i]; {
		case d == a.Finding:
		case len(out) < maxEventNotes && !isInterruption(d):
			note := strings.TrimSuffix(a.Clock.rewriteTimestamps(firstSentence(d.Summary)), ".")
			if at := a.Clock.At(d.First); at != "" {
				note += " (" + at + ")"
			}
			out = append(out, note+".")
		default:
			rest = append(rest, d)
		}
	}
	return append(out, countInterruptions(rest)...)
}

// isInterruption reports whether d stands for failures that recovered, as opposed to a routine event.
func isInterruption(d *diagnosis.Diagnosis) bool {
	return len(d.Evidence) > 0 && d.Evidence[0].Signature == d.ID
}

// recoveredNote sums up the brief interruptions that are unrelated to any finding.
func recoveredNote(r *diagnosis.Result, lead *diagnosis.Diagnosis) []string {
	var brief []*diagnosis.Diagnosis
	for i := range r.Diagnoses {
		if d := &r.Diagnoses[i]; d != lead && d.Role == diagnosis.Transient && d.ExplainedBy == "" && isInterruption(d) {
			brief = append(brief, d)
		}
	}
	return countInterruptions(brief)
}

func countInterruptions(ds []*diagnosis.Diagnosis) []string {
	n := 0
	for _, d := range ds {
		n += max(len(d.Occurrences), 1)
	}
	if n == 0 {
		return nil
	}
	return []string{textutil.Count(n, "brief interruption", "brief interruptions") + " recovered without intervention."}
}

// harmlessNotes counts the types of warning that point to no problem. It cannot count lines, because one line may
// match several signatures.
func harmlessNotes(r *diagnosis.Result, includeUnknown bool) []string {
	harmless, other := 0, 0
	for i := range r.Signatures {
		switch s := &r.Signatures[i]; {
		case s.AliasOf != "" || s.ExplainedBy != "" || s.Severity.Rank() < diagnosis.Warning.Rank():
		case s.Normal != "":
			harmless++
		default:
			other++
		}
	}
	if includeUnknown {
		other += len(r.Unrecognised)
	}
	var out []string
	if harmless > 0 {
		out = append(out, "Ignored "+textutil.Count(harmless, "type", "types")+" of harmless message.")
	}
	if other > 0 {
		out = append(out, textutil.Count(other, "type of warning points", "types of warning point")+" to no known problem.")
	}
	return out
}

// maxNamedClusters is how many clusters with the same verdict are named instead of counted.
const maxNamedClusters = 4

// clusterNotes returns the verdict for each cluster if the logs come from more than one.
func clusterNotes(r *diagnosis.Result) []string {
	if len(r.Clusters) < 2 {
		return nil
	}
	names := map[diagnosis.Verdict][]string{}
	for _, c := range r.Clusters {
		name := c.Name
		if strings.Contains(name, ", ") { // named after its controllers
			name = "[" + name + "]"
		}
		names[c.Verdict] = append(names[c.Verdict], name)
	}
	note := fmt.Sprintf("The logs come from %d clusters.", len(r.Clusters))
	for _, v := range []struct {
		verdict diagnosis.Verdict
		label   string
	}{{diagnosis.Problem, "With problems"}, {diagnosis.NotAssessable, "Not enough data"}, {diagnosis.Healthy, "Healthy"}} {
		switch n := len(names[v.verdict]); {
		case n > maxNamedClusters:
			note += fmt.Sprintf(" %s: %d clusters.", v.label, n)
		case n > 0:
			note += fmt.Sprintf(" %s: %s.", v.label, textutil.And(names[v.verdict]))
		}
	}
	if d := unjoinedClusters(r); d != nil && r.Verdict != diagnosis.Healthy && !slices.Contains(Findings(r), d) {
		note += " " + Sentence(d.Summary)
	}
	return []string{note}
}
