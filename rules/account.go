package rules

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// account is what diagnoses account for: the lines that they rest on, and lines alike at the time that they tell of.
type account struct {
	lines map[line]*diagnosis.Diagnosis
	alike map[kind][]*diagnosis.Diagnosis
}

// kind is what lines alike have in common. Of a signature that tells of the same lines as a diagnosis, without being named by it, only
// those about the same address are alike.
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

// isAt says whether a match is of the time that a diagnosis tells of.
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

// accounted gives what the diagnoses that were found account for.
func (s *solver) accounted(set *Set, found map[string]*diagnosis.Diagnosis) account {
	a := account{map[line]*diagnosis.Diagnosis{}, map[kind][]*diagnosis.Diagnosis{}}
	counts := map[*diagnosis.Diagnosis]bool{} // what is vague leaves its lines to those that name a cause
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

// owns notes that a diagnosis accounts for some lines, of which its evidence may have only some.
func (s *solver) owns(d *diagnosis.Diagnosis, ms []*event.Match) {
	for _, m := range ms {
		s.owned[lineOf(m)] = d
	}
}
