package rules

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// An attribution records which lines the diagnoses already explain: their evidence, and similar lines from the same
// time.
type account struct {
	lines map[line]*diagnosis.Diagnosis
	alike map[kind][]*diagnosis.Diagnosis
}

// similarityKey groups similar lines. If a signature matches a diagnosis's lines but the diagnosis does not name it,
// only its lines about the same address are similar.
type kind struct{ signature, node, address string }

const anyNode, anyAddress = "", "*"

func (a account) has(m *event.Match) bool {
	if a.lines[lineOf(m)] != nil {
		return true
	}
	for _, k := range []kind{{m.Signature, m.Node, anyAddress}, {m.Signature, anyNode, anyAddress}, {m.Signature, m.Node, m.Capture("address")}} {
		if slices.ContainsFunc(a.alike[k], func(d *diagnosis.Diagnosis) bool { return isAt(d, m) }) {
			return true
		}
	}
	return false
}

// overlapsOccurrence reports whether m was logged during an occurrence of d, or d has no timed occurrences.
func isAt(d *diagnosis.Diagnosis, m *event.Match) bool {
	return len(d.Occurrences) == 0 || slices.ContainsFunc(d.Occurrences, func(o diagnosis.Occurrence) bool {
		return o.Meets(m.At.Add(-meanwhile), m.LastAt.Add(meanwhile))
	})
}

func (a account) add(k kind, d *diagnosis.Diagnosis) {
	if !slices.Contains(a.alike[k], d) {
		a.alike[k] = append(a.alike[k], d)
	}
}

// buildAttribution returns the lines that the diagnoses in found explain.
func (s *solver) accounted(set *Set, found map[string]*diagnosis.Diagnosis) account {
	a := account{map[line]*diagnosis.Diagnosis{}, map[kind][]*diagnosis.Diagnosis{}}
	counts := map[*diagnosis.Diagnosis]bool{} // a symptom leaves its lines to findings that name a cause
	for id, d := range found {
		counts[d] = !set.diagByID[id].Vague
	}
	for at, d := range s.owned {
		if counts[d] {
			a.lines[at] = d
		}
	}
	for id, d := range found {
		if !counts[d] {
			continue
		}
		for _, e := range d.Evidence {
			a.add(kind{e.Signature, e.Node, anyAddress}, d)
		}
		for _, sig := range set.diagByID[id].Shows {
			a.add(kind{sig, anyNode, anyAddress}, d)
		}
	}
	for _, m := range s.c.Matches {
		if d, address := a.lines[lineOf(m)], m.Capture("address"); d != nil && address != "" {
			a.add(kind{m.Signature, m.Node, address}, d)
		}
	}
	return a
}

// attribute records that d explains the matches, even those that its evidence omits.
func (s *solver) owns(d *diagnosis.Diagnosis, ms []*event.Match) {
	for _, m := range ms {
		s.owned[lineOf(m)] = d
	}
}
