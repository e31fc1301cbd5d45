package rules

import (
	"cmp"
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// underlying gives the matches that a match rests on: itself, or for a fact those that made it.
func underlying(m *event.Match) []*event.Match {
	if _, ok := m.Fact(); ok {
		return m.Because
	}
	return []*event.Match{m}
}

// inOrder sorts matches by time and leaves each line once.
func inOrder(ms []*event.Match) []*event.Match {
	seen := places{}
	out := make([]*event.Match, 0, len(ms))
	for _, m := range ms {
		if seen.add(m.Source, m.Line) {
			out = append(out, m)
		}
	}
	slices.SortStableFunc(out, func(a, b *event.Match) int {
		if by := a.At.Compare(b.At); by != 0 {
			return by
		}
		return cmp.Compare(a.Seq, b.Seq)
	})
	return out
}

// places are lines of sources.
type places map[string]map[int]bool

// add says whether a line was not among them, and adds it.
func (p places) add(source string, line int) bool {
	lines := p[source]
	if lines == nil {
		lines = map[int]bool{}
		p[source] = lines
	}
	if lines[line] {
		return false
	}
	lines[line] = true
	return true
}

// Evidence is bounded: of one signature on one node the first three and the last line, of one diagnosis 60 lines.
const (
	mostAlike    = 4
	mostEvidence = 60
)

// evidence gives the matches of some lists as evidence, those of the first list first.
func (s *Set) evidence(lists ...[]*event.Match) []diagnosis.Evidence {
	out := []diagnosis.Evidence{}
	seen := places{}
	type kind struct{ signature, node string }
	for _, list := range lists {
		groups := map[kind]*[]*event.Match{}
		of := make([]*[]*event.Match, len(list))
		for i, m := range list {
			if of[i] = groups[kind{m.Signature, m.Node}]; of[i] == nil {
				of[i] = new([]*event.Match)
				groups[kind{m.Signature, m.Node}] = of[i]
			}
			*of[i] = append(*of[i], m)
		}
		for i, m := range list {
			g := *of[i]
			n := len(g)
			if len(out) >= mostEvidence {
				break
			}
			if n > mostAlike && m != g[0] && m != g[1] && m != g[2] && m != g[n-1] || !seen.add(m.Source, m.Line) {
				continue
			}
			e := diagnosis.Evidence{Source: m.Source, Line: m.Line, Time: diagnosis.Time{Time: m.Time}, Node: m.Node, Signature: m.Signature,
				Text: m.Text, Count: m.Count, Last: diagnosis.Time{Time: m.Last}}
			if sig := s.byID[m.Signature]; sig != nil {
				e.Says = sig.Title
			}
			if n > mostAlike && m == g[2] { // what is left out between the third and the last
				for _, o := range g[3 : n-1] {
					e.Count += o.Count
				}
				e.Last = diagnosis.Time{Time: g[n-2].Last}
			}
			out = append(out, e)
		}
	}
	return out
}

// tally sums up the matches of each signature, and says which diagnosis accounts for it or why it is harmless.
func (s *Set) tally(sv *solver, found map[string]*diagnosis.Diagnosis) []diagnosis.Signature {
	by := map[string]*diagnosis.Signature{}
	for id, ms := range sv.byID {
		sig := s.byID[id]
		if sig == nil {
			continue // a fact
		}
		t := &diagnosis.Signature{ID: sig.ID, Title: sig.Title, Severity: sig.Severity, Normal: sig.Normal,
			First: diagnosis.Time{Time: ms[0].At}, Last: diagnosis.Time{Time: ms[len(ms)-1].LastAt}}
		nodes, last := map[string]bool{}, ""
		for i, m := range ms {
			t.Count += m.Count
			if i == 0 || m.Node != last {
				last = m.Node
				nodes[last] = true
			}
		}
		t.Nodes = sortedKeys(nodes)
		by[id] = t
	}
	for _, id := range sortedKeys(found) {
		for _, e := range found[id].Evidence {
			if t := by[e.Signature]; t != nil && t.ExplainedBy == "" {
				t.ExplainedBy = id
			}
		}
		for _, sig := range s.diagByID[id].Shows {
			if t := by[sig]; t != nil && t.ExplainedBy == "" {
				t.ExplainedBy = id
			}
		}
	}
	out := []diagnosis.Signature{}
	for _, id := range sortedKeys(by) {
		out = append(out, *by[id])
	}
	slices.SortStableFunc(out, func(a, b diagnosis.Signature) int { return cmp.Compare(b.Severity.Rank(), a.Severity.Rank()) })
	return out
}
