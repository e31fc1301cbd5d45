package diagnose

import (
	"cmp"
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// underlyingLogMatches returns the matches that a fact was derived from, or m itself if it is not a fact.
func underlyingLogMatches(m *event.Match) []*event.Match {
	if _, ok := m.Fact(); ok {
		return m.Because
	}
	return []*event.Match{m}
}

// sortedUnique returns the matches in time order, with one match per line.
func sortedUnique(ms []*event.Match) []*event.Match {
	seen := lineSet{}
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

// A lineSet holds line numbers by source.
type lineSet map[string]map[int]bool

// add adds a line and reports whether it was new.
func (p lineSet) add(source string, line int) bool {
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

// Limits on the evidence of one diagnosis. Of many lines with the same signature and node, the first three and the last
// are kept.
const (
	maxSimilarLines = 4
	maxEvidence     = 60
)

// buildEvidence converts lists of matches to evidence. Earlier lists take precedence if there is too much.
func (s engine) buildEvidence(lists ...[]*event.Match) []diagnosis.Evidence {
	out := []diagnosis.Evidence{}
	seen := lineSet{}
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
			if len(out) >= maxEvidence {
				break
			}
			if n > maxSimilarLines && m != g[0] && m != g[1] && m != g[2] && m != g[n-1] ||
				!seen.add(m.Source, m.Line) {
				continue
			}
			e := diagnosis.Evidence{
				Source:    m.Source,
				Line:      m.Line,
				Time:      diagnosis.Time{Time: m.Time},
				Node:      m.Node,
				Signature: m.Signature,
				Text:      m.Text,
				Count:     m.Count,
				Last:      diagnosis.Time{Time: m.Last},
			}
			if sig := s.Signature(m.Signature); sig != nil {
				e.Says = sig.Title
			}
			if n > maxSimilarLines && m == g[2] { // the third line stands for those omitted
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

// summarizeSignatures counts the matches of each signature and records which diagnosis explains them.
func (s engine) summarizeSignatures(sv *solver, found map[string]*diagnosis.Diagnosis) []diagnosis.Signature {
	by := map[string]*diagnosis.Signature{}
	for id, ms := range sv.byID {
		sig := s.Signature(id)
		if since := sv.input.Since; !since.IsZero() {
			earlier := func(m *event.Match) bool { return !m.At.IsZero() && m.LastAt.Before(since) }
			ms = slices.DeleteFunc(slices.Clone(ms), earlier)
		}
		if sig == nil || len(ms) == 0 { // a fact has no signature
			continue
		}
		t := &diagnosis.Signature{ID: sig.ID, Title: sig.Title, Severity: sig.Severity, Normal: sig.HarmlessNote,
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
		for _, sig := range s.Diagnosis(id).Evidence {
			if t := by[sig]; t != nil && t.ExplainedBy == "" {
				t.ExplainedBy = id
			}
		}
	}
	out := []diagnosis.Signature{}
	for _, id := range sortedKeys(by) {
		out = append(out, *by[id])
	}
	slices.SortStableFunc(out, func(a, b diagnosis.Signature) int {
		return cmp.Compare(b.Severity.Rank(), a.Severity.Rank())
	})
	return out
}
