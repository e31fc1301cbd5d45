package diagnose

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/rules"
)

// A subject is the node, or pair of nodes, that a diagnosis is about. It groups the solutions for which the same lines
// would show recovery.
type subject struct {
	sols       []*solution
	recoveries []*event.Match // the lines that show recovery, in order
	observable bool           // a recovery would appear in the logs
	end        time.Time      // of the logs that would show it
}

// groupBySubject groups the solutions of a diagnosis by subject.
func (s *solver) groupBySubject(dg *rules.Diagnosis, sols []*solution) []*subject {
	s.resetBudget()
	known, out := map[string]*subject{}, []*subject(nil)
	for _, a := range sols {
		steps, key := s.recoveryStepsFor(dg, a)
		p := known[key]
		if p == nil {
			p = &subject{}
			known[key] = p
			out = append(out, p)
			for _, st := range steps {
				p.recoveries = append(p.recoveries, s.candidates(st, st.See, a)...)
			}
			slices.SortStableFunc(p.recoveries, func(a, b *event.Match) int { return a.At.Compare(b.At) })
		}
		p.sols = append(p.sols, a)
	}
	for _, p := range out {
		s.setRecoveryObservable(dg, p)
	}
	return out
}

// recoveryStepsFor returns the resolved-by steps that apply to a solution, and a key that is equal for solutions for
// which those steps select the same lines.
func (s *solver) recoveryStepsFor(dg *rules.Diagnosis, a *solution) ([]*rules.Step, string) {
	var steps []*rules.Step
	var key strings.Builder
	for i := range dg.ResolvedBy {
		st := &dg.ResolvedBy[i]
		node, bound := a.nodes.get(st.At)
		if st.At != "" && !bound ||
			slices.ContainsFunc(st.Where, func(t rules.Term) bool { return !s.bindsAllReferences(t.Value, a) }) {
			key.WriteString("\x00-")
			continue // the step refers to a node or value that this variant does not bind
		}
		steps = append(steps, st)
		key.WriteString("\x00" + node)
		for _, t := range st.Where {
			for _, ref := range rules.ReferencedNames(t.Value) {
				key.WriteString("\x01" + s.resolve(ref, nil, a))
			}
		}
		for _, v := range st.NotAt {
			key.WriteString("\x01" + a.node(v))
		}
	}
	return steps, key.String()
}

// bindsAllReferences reports whether a solution binds every name in a where condition.
func (s *solver) bindsAllReferences(want string, a *solution) bool {
	for _, ref := range rules.ReferencedNames(want) {
		if head, _, _ := strings.Cut(ref, "."); head != "self" && s.resolve(ref, nil, a) == "" {
			return false
		}
	}
	return true
}

// setRecoveryObservable determines whether the logs would show the subject's recovery: they contain such lines at other
// times, and have no gaps after the failure.
func (s *solver) setRecoveryObservable(dg *rules.Diagnosis, p *subject) {
	var last time.Time
	for _, a := range p.sols {
		if _, to := a.span(); to.After(last) {
			last = to
		}
	}
	steps, _ := s.recoveryStepsFor(dg, p.sols[0])
	node := ""
	if len(steps) > 0 {
		node = p.sols[0].node(steps[0].At)
	}
	if s.input.End != nil {
		p.end = s.input.End(node)
	}
	wrote := slices.ContainsFunc(steps, func(st *rules.Step) bool {
		return slices.ContainsFunc(st.See, func(id string) bool {
			return slices.ContainsFunc(s.byID[id], func(m *event.Match) bool { return node == "" || m.Node == node })
		})
	})
	p.observable = wrote && !s.exhausted() && (s.input.Missing == nil || s.input.Missing(node, last, p.end) == "")
}

// span returns the start and end of a solution's lines, or zero times if none has a timestamp.
func (a *solution) span() (from, to time.Time) {
	first, begins := a.named.get(a.variant.StartsAt)
	for _, m := range a.required {
		if m.At.IsZero() || begins && m.At.Before(first.At) {
			continue
		}
		if from.IsZero() || m.At.Before(from) {
			from = m.At
		}
		if m.LastAt.After(to) {
			to = m.LastAt
		}
	}
	return from, to
}

// overlaps reports whether the solution belongs to the occurrence o.
func (a *solution) overlaps(o diagnosis.Occurrence) bool { return o.Overlaps(a.span()) }

// occurrences returns the occurrences of dg for this subject.
func (p *subject) occurrences(dg *rules.Diagnosis) []diagnosis.Occurrence {
	var failures []episode
	for _, a := range p.sols {
		from, last := a.span()
		if from.IsZero() {
			continue
		}
		e := episode{from: from, last: last}
		for i := 0; dg.Retried != nil && i < len(a.required); i++ {
			e.lines = append(e.lines, underlyingLogMatches(a.required[i])...)
		}
		failures = append(failures, e)
	}
	slices.SortStableFunc(failures, byStart)
	successes := make([]time.Time, len(p.recoveries))
	for i, m := range p.recoveries {
		successes[i] = m.At
	}
	if dg.Retried != nil && !dg.Retried.Once {
		return recurringOccurrences(failures, successes, p.end)
	}
	return persistentOccurrences(failures, successes, p.observable, p.end)
}
