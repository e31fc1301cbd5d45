package summary

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// CausedBy maps each consequence to the finding that explains it. It has no cycles.
type CausedBy map[*diagnosis.Diagnosis]*diagnosis.Diagnosis

// LinkConsequences finds the cause of each diagnosis in r that does not lead an incident.
func LinkConsequences(r *diagnosis.Result) CausedBy {
	all := Findings(r)
	leading := len(all)
	for i := range r.Diagnoses {
		if d := &r.Diagnoses[i]; !slices.Contains(all[:leading], d) {
			all = append(all, d)
		}
	}

	links := CausedBy{}
	for _, effect := range all[leading:] {
		links.link(effect, all)
	}
	return links
}

// link records the candidate that explains effect, if any. ExplainedBy is only a rule ID, so among several findings of
// that rule it prefers one that names the effect, and then one that overlaps it.
func (c CausedBy) link(effect *diagnosis.Diagnosis, candidates []*diagnosis.Diagnosis) {
	bestScore := -1
	for _, d := range candidates {
		if !effect.IsExplainedBy(d) || c.followsFrom(d, effect) {
			continue
		}

		score := 0
		if slices.Contains(d.Explains, effect.ID) {
			score += 2
		}
		if diagnosis.AnyOverlaps(d.Occurrences, effect.First.Time, effect.Last.Time) {
			score++
		}

		if score > bestScore {
			c[effect] = d
			bestScore = score
		}
	}
}

// followsFrom reports whether d is other or one of its direct or indirect consequences.
func (c CausedBy) followsFrom(d, other *diagnosis.Diagnosis) bool {
	return d == other || c[d] != nil && c.followsFrom(c[d], other)
}
