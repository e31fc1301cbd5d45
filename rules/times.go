package rules

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// A subject is the node, or pair of nodes, that a diagnosis is about. It groups the solutions for which the same lines
// would show recovery.
type subject struct {
	sols  []*solution
	well  []*event.Match // the lines that show recovery, in order
	shows bool           // a recovery would appear in the logs
	end   time.Time      // of the logs that would show it
}

// groupBySubject groups the solutions of a diagnosis by subject.
func (s *solver) subjects(dg *Diagnosis, sols []*solution) []*subject {
	s.refill()
	known, out := map[string]*subject{}, []*subject(nil)
	for _, a := range sols {
		steps, key := s.recoveries(dg, a)
		p := known[key]
		if p == nil {
			p = &subject{}
			known[key] = p
			out = append(out, p)
			for _, st := range steps {
				p.well = append(p.well, s.candidates(st, st.See, a)...)
			}
			slices.SortStableFunc(p.well, func(a, b *event.Match) int { return a.At.Compare(b.At) })
		}
		p.sols = append(p.sols, a)
	}
	for _, p := range out {
		s.seesRecovery(dg, p)
	}
	return out
}

// recoveryStepsFor returns the resolved-by steps that apply to a solution, and a key that is equal for solutions for
// which those steps select the same lines.
func (s *solver) recoveries(dg *Diagnosis, a *solution) ([]*Step, string) {
	var steps []*Step
	var key strings.Builder
	for i := range dg.Over {
		st := &dg.Over[i]
		node, bound := a.nodes.get(st.On)
		if st.On != "" && !bound || slices.ContainsFunc(st.Where, func(t Term) bool { return !s.knows(t.Of, a) }) {
			key.WriteString("\x00-")
			continue // the step refers to a node or value that this variant does not bind
		}
		steps = append(steps, st)
		key.WriteString("\x00" + node)
		for _, t := range st.Where {
			for _, ref := range references(t.Of) {
				key.WriteString("\x01" + s.value(ref, nil, a))
			}
		}
		for _, v := range st.NotOn {
			key.WriteString("\x01" + a.node(v))
		}
	}
	return steps, key.String()
}

// resolvesAll reports whether a solution binds every name in a where condition.
func (s *solver) knows(want string, a *solution) bool {
	for _, ref := range references(want) {
		if head, _, _ := strings.Cut(ref, "."); head != "self" && s.value(ref, nil, a) == "" {
			return false
		}
	}
	return true
}

// setObservable determines whether the logs would show the subject's recovery: they contain such lines at other times,
// and have no gaps after the failure.
func (s *solver) seesRecovery(dg *Diagnosis, p *subject) {
	var last time.Time
	for _, a := range p.sols {
		if _, to := a.extent(); to.After(last) {
			last = to
		}
	}
	steps, _ := s.recoveries(dg, p.sols[0])
	node := ""
	if len(steps) > 0 {
		node = p.sols[0].node(steps[0].On)
	}
	if s.c.End != nil {
		p.end = s.c.End(node)
	}
	wrote := slices.ContainsFunc(steps, func(st *Step) bool {
		return slices.ContainsFunc(st.See, func(id string) bool {
			return slices.ContainsFunc(s.byID[id], func(m *event.Match) bool { return node == "" || m.Node == node })
		})
	})
	p.shows = wrote && !s.spent() && (s.c.Missing == nil || s.c.Missing(node, last, p.end) == "")
}

// span returns the start and end of a solution's lines, or zero times if none has a timestamp.
func (a *solution) extent() (from, to time.Time) {
	first, begins := a.named.get(a.way.Begins)
	for _, m := range a.seen {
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
func (a *solution) in(o diagnosis.Occurrence) bool { return o.Meets(a.extent()) }

// occurrences returns the occurrences of dg for this subject.
func (p *subject) occurrences(dg *Diagnosis) []diagnosis.Occurrence {
	var failures []episode
	for _, a := range p.sols {
		from, last := a.extent()
		if from.IsZero() {
			continue
		}
		e := episode{from: from, last: last}
		for i := 0; dg.Retried != nil && i < len(a.seen); i++ {
			e.lines = append(e.lines, underlying(a.seen[i])...)
		}
		failures = append(failures, e)
	}
	slices.SortStableFunc(failures, byStart)
	successes := make([]time.Time, len(p.well))
	for i, m := range p.well {
		successes[i] = m.At
	}
	if dg.Retried != nil && !dg.Retried.Once {
		return recurring(failures, successes, p.end)
	}
	return persistent(failures, successes, p.shows, p.end)
}
