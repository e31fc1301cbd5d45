package rules

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// Earlier is what an earlier report tells of a finding, so that later logs can be asked whether it is over.
type Earlier struct {
	ID    string
	Nodes []string          // whom it was about
	Since time.Time         // what shows a recovery comes after this
	Named func(string) bool // the report speaks of this node, address or id
}

// recoveredFacts say what the facts mean that show a recovery.
var recoveredFacts = map[string]string{"fact:came-up": "it starts and goes on running", "fact:link-up": "the connection is back"}

// Recovered gives the lines of a case that show that a finding of an earlier report is over, in order, and in words what such lines
// say. A condition on what the earlier log told, such as the same peer, holds if the earlier report speaks of it.
func (s *Set) Recovered(c *Case, e Earlier) (lines []*event.Match, words []string) {
	sv := newSolver(c, 1)
	steps := s.over(e.ID)
	for i := range steps {
		st, of := steps[i], Terms{}
		st.Where = slices.DeleteFunc(slices.Clone(st.Where), func(t Term) bool {
			told := strings.ContainsAny(t.Of, "${")
			if told {
				of = append(of, t)
			}
			return told
		})
		for _, m := range sv.candidates(&st, st.See, &solution{}) {
			if m.At.After(e.Since) && (st.On == "" || slices.Contains(e.Nodes, m.Node)) &&
				!slices.ContainsFunc(of, func(t Term) bool { return !e.Named(m.Capture(t.Name)) }) {
				lines = append(lines, m)
			}
		}
		for _, id := range st.See {
			says := recoveredFacts[id]
			if sig := s.byID[id]; sig != nil {
				says = sig.Title
			}
			if says != "" && !slices.Contains(words, says) {
				words = append(words, says)
			}
		}
	}
	slices.SortStableFunc(lines, func(a, b *event.Match) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Seq, b.Seq)) })
	return lines, words
}

// over gives what shows that a finding is over: what its diagnosis says, or for that of a single line what proves that the attempt works.
func (s *Set) over(id string) []Step {
	if dg := s.diagByID[id]; dg != nil {
		return dg.Over
	}
	if sig := s.byID[id]; sig != nil && s.attempts[sig.Attempt] != nil && len(s.attempts[sig.Attempt].Works) > 0 {
		return []Step{{See: s.attempts[sig.Attempt].Works, On: "node"}}
	}
	return nil
}
