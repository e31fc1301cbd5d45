package diagnose

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// An attribution records which lines the diagnoses already explain: their evidence, and similar lines from the same
// time.
type attribution struct {
	lines   map[lineKey]*diagnosis.Diagnosis
	similar map[similarityKey][]*diagnosis.Diagnosis
}

// similarityKey groups similar lines. If a signature matches a diagnosis's lines but the diagnosis does not name it,
// only its lines about the same address are similar.
type similarityKey struct{ signature, node, address string }

const anyNode, anyAddress = "", "*"

func (a attribution) explains(m *event.Match) bool {
	if a.lines[lineOf(m)] != nil {
		return true
	}
	for _, k := range []similarityKey{
		{m.Signature, m.Node, anyAddress},
		{m.Signature, anyNode, anyAddress},
		{m.Signature, m.Node, m.Capture("address")},
	} {
		if slices.ContainsFunc(a.similar[k], func(d *diagnosis.Diagnosis) bool { return overlapsOccurrence(d, m) }) {
			return true
		}
	}
	return false
}

// overlapsOccurrence reports whether m was logged during an occurrence of d, or d has no timed occurrences.
func overlapsOccurrence(d *diagnosis.Diagnosis, m *event.Match) bool {
	return len(d.Occurrences) == 0 || slices.ContainsFunc(d.Occurrences, func(o diagnosis.Occurrence) bool {
		return o.Overlaps(m.At.Add(-timeSlack), m.LastAt.Add(timeSlack))
	})
}

func (a attribution) add(k similarityKey, d *diagnosis.Diagnosis) {
	if !slices.Contains(a.similar[k], d) {
		a.similar[k] = append(a.similar[k], d)
	}
}

// buildAttribution returns the lines that the diagnoses in found explain.
func (s *solver) buildAttribution(set engine, found map[string]*diagnosis.Diagnosis) attribution {
	a := attribution{map[lineKey]*diagnosis.Diagnosis{}, map[similarityKey][]*diagnosis.Diagnosis{}}
	counts := map[*diagnosis.Diagnosis]bool{} // a symptom leaves its lines to findings that name a cause
	for id, d := range found {
		counts[d] = !set.Diagnosis(id).Symptom
	}
	for at, d := range s.attributed {
		if counts[d] {
			a.lines[at] = d
		}
	}
	for id, d := range found {
		if !counts[d] {
			continue
		}
		for _, e := range d.Evidence {
			a.add(similarityKey{e.Signature, e.Node, anyAddress}, d)
		}
		for _, sig := range set.Diagnosis(id).Evidence {
			a.add(similarityKey{sig, anyNode, anyAddress}, d)
		}
	}
	for _, m := range s.input.Matches {
		if d, address := a.lines[lineOf(m)], m.Capture("address"); d != nil && address != "" {
			a.add(similarityKey{m.Signature, m.Node, address}, d)
		}
	}
	return a
}

// markExplained records that d explains the matches, even those that its evidence omits.
func (s *solver) markExplained(d *diagnosis.Diagnosis, ms []*event.Match) {
	for _, m := range ms {
		s.attributed[lineOf(m)] = d
	}
}
