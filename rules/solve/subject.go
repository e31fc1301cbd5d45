package solve

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// A Subject is the node, or pair of nodes, that a diagnosis is about. It groups the solutions for which the same lines
// would show recovery.
type Subject struct {
	Solutions  []*Solution
	Claim      diagnosis.Claim // what the solutions assert; set by package judge, with the Recoveries that end it
	Recoveries []*event.Match  // the lines that show recovery, in order
	Observable bool            // a recovery would appear in the logs
	End        time.Time       // of the logs that would show it
}

// groupBySubject groups the solutions of a diagnosis by subject.
func (s *solver) groupBySubject(dg *rules.Diagnosis, solutions []*Solution) []*Subject {
	s.resetBudget()
	known := map[string]*Subject{}
	var out []*Subject
	for _, solution := range solutions {
		clauses, key := s.recoveryClausesFor(dg, solution)
		subject := known[key]
		if subject == nil {
			subject = &Subject{}
			known[key] = subject
			out = append(out, subject)
			for _, clause := range clauses {
				subject.Recoveries = append(subject.Recoveries, s.candidates(clause, clause.See, solution)...)
			}
			inShutdown := func(m *event.Match) bool { return m.InShutdown }
			subject.Recoveries = slices.DeleteFunc(subject.Recoveries, inShutdown)
			slices.SortStableFunc(subject.Recoveries, func(a, b *event.Match) int { return a.At.Compare(b.At) })
		}
		subject.Solutions = append(subject.Solutions, solution)
	}

	for _, subject := range out {
		s.setRecoveryObservable(dg, subject)
	}
	return out
}

// recoveryClausesFor returns the resolved-by clauses that apply to a solution, and a key that is equal for solutions
// for which those clauses select the same lines.
func (s *solver) recoveryClausesFor(dg *rules.Diagnosis, a *Solution) ([]*rules.Clause, string) {
	var clauses []*rules.Clause
	var key strings.Builder
	for i := range dg.ResolvedBy {
		clause := &dg.ResolvedBy[i]
		node, bound := a.nodes.get(clause.At)
		if clause.At != "" && !bound ||
			slices.ContainsFunc(clause.Where, func(t rules.Term) bool { return !s.bindsAllReferences(t.Value, a) }) {
			key.WriteString("\x00-")
			continue // the clause refers to a node or value that this variant does not bind
		}
		clauses = append(clauses, clause)
		key.WriteString("\x00" + node)
		for _, t := range clause.Where {
			for _, ref := range rules.ReferencedNames(t.Value) {
				key.WriteString("\x01" + s.resolve(ref, nil, a))
			}
		}
		for _, v := range clause.NotAt {
			key.WriteString("\x01" + a.node(v))
		}
	}
	return clauses, key.String()
}

// bindsAllReferences reports whether a solution binds every name in a where condition.
func (s *solver) bindsAllReferences(want string, a *Solution) bool {
	for _, ref := range rules.ReferencedNames(want) {
		if head, _, _ := strings.Cut(ref, "."); head != "self" && s.resolve(ref, nil, a) == "" {
			return false
		}
	}
	return true
}

// setRecoveryObservable determines whether the logs would show the subject's recovery: they contain such lines at other
// times, and have no gaps after the failure.
func (s *solver) setRecoveryObservable(dg *rules.Diagnosis, subject *Subject) {
	var last time.Time
	for _, solution := range subject.Solutions {
		if _, to := solution.Span(); to.After(last) {
			last = to
		}
	}

	clauses, _ := s.recoveryClausesFor(dg, subject.Solutions[0])
	node := ""
	if len(clauses) > 0 {
		node = subject.Solutions[0].node(clauses[0].At)
	}
	if s.End != nil {
		subject.End = s.End(node)
	}

	wrote := slices.ContainsFunc(clauses, func(clause *rules.Clause) bool {
		return slices.ContainsFunc(clause.See, func(id string) bool {
			return slices.ContainsFunc(s.byID[id], func(m *event.Match) bool { return node == "" || m.Node == node })
		})
	})
	wouldBeFound := (wrote || dg.NeedsRepair) && !s.exhausted()
	subject.Observable = wouldBeFound && (s.Missing == nil || s.Missing(node, last, subject.End) == "")
}

// Span returns the start and end of a solution's lines, or zero times if none has a timestamp.
func (s *Solution) Span() (from, to time.Time) {
	first, begins := s.named.get(s.Variant.StartsAt)
	for _, m := range s.Required {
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

// Recovered reports whether a line shows recovery after the subject's last failure.
func (s *Subject) Recovered() bool {
	return len(s.Recoveries) > 0 && !slices.ContainsFunc(s.Solutions, func(a *Solution) bool {
		_, last := a.Span()
		return last.After(s.Recoveries[len(s.Recoveries)-1].At)
	})
}
