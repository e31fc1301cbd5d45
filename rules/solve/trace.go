package solve

import (
	"fmt"
	"sort"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/rules"
)

// A Trace shows, clause by clause, why each variant of a diagnosis does or does not hold.
type Trace struct {
	Diagnosis *rules.Diagnosis
	Variants  []VariantTrace
}

// A VariantTrace is the result of evaluating one variant.
type VariantTrace struct {
	Variant *rules.Variant
	Number  int
	Holds   bool
	Clauses []ClauseTrace
}

// A ClauseTrace is the result of evaluating one clause of a variant.
type ClauseTrace struct {
	Clause  *rules.Clause
	State   ClauseState
	Matches []*event.Match // the matches that satisfy the clause or, for an absent clause, violate it
	Why     string         // why the clause failed, if Misses is empty
	Misses  []Miss         // near misses of a failed clause, the closest first
}

// ClauseState is the outcome of a clause.
type ClauseState string

// Values of ClauseState.
const (
	ClauseMet           ClauseState = "met"
	ClauseFailed        ClauseState = "failed"
	ClauseNotReached    ClauseState = "not reached" // an earlier clause failed
	ClauseNotAssessable ClauseState = "not assessable"
)

// A Miss is a match of a clause's signature, with the conditions that it fails.
type Miss struct {
	Match *event.Match
	Why   []string
}

// Limits on what Explain examines and reports.
const (
	maxMisses           = 3
	maxPartialSolutions = 40
	maxMissCandidates   = 4000 // candidates per partial solution
)

// Explain traces the evaluation of the diagnosis with the given ID. It returns nil if there is no such diagnosis.
func Explain(set *rules.Set, c *Input, id string) *Trace {
	dg := set.Diagnosis(id)
	if dg == nil {
		return nil
	}
	out := &Trace{Diagnosis: dg}
	sv := newSolver(NewLogs(set, *c))
	sv.tracing = true
	for i := range dg.When {
		out.Variants = append(out.Variants, sv.traceVariant(&dg.When[i], i+1))
	}
	return out
}

func (s *solver) traceVariant(v *rules.Variant, number int) VariantTrace {
	s.deepest = nil
	s.deepestClause = -1
	solutions, _ := s.solve(v)
	gaveUp := len(solutions) == 0 && s.exhausted()
	s.resetBudget()

	trace := VariantTrace{Variant: v, Number: number, Holds: len(solutions) > 0}
	var solution *Solution
	if trace.Holds {
		solution = solutions[0]
		solution.marks = append(solution.marks[:len(v.Clauses):len(v.Clauses)], len(solution.Evidence))
	} else {
		solution = s.closestPartial(&v.Clauses[s.deepestClause])
	}

	for i := range v.Clauses {
		clause := &v.Clauses[i]
		result := ClauseTrace{Clause: clause, State: ClauseMet}
		switch {
		case trace.Holds || i < s.deepestClause:
			result.Matches = event.Sample(solution.Evidence[solution.marks[i]:solution.marks[i+1]])
		case i == s.deepestClause && gaveUp:
			result.State = ClauseNotAssessable
			result.Why = searchLimitReason
		case i == s.deepestClause:
			s.explainFailure(&result, solution)
		default:
			result.State = ClauseNotReached
		}
		trace.Clauses = append(trace.Clauses, result)
	}
	return trace
}

// recordProgress keeps the partial solutions that have come furthest. The search calls it before every clause i.
func (s *solver) recordProgress(i int, a *Solution) {
	a.marks = append(a.marks[:i], len(a.Evidence))
	if i > s.deepestClause {
		s.deepestClause = i
		s.deepest = nil
	}
	if i == s.deepestClause && len(s.deepest) < maxPartialSolutions {
		s.deepest = append(s.deepest, a.clone())
	}
}

// closestPartial returns, of the partial solutions that came furthest, the one that comes closest to satisfying clause.
func (s *solver) closestPartial(clause *rules.Clause) *Solution {
	best := s.deepest[0]
	fewest := -1
	for _, a := range s.deepest {
		if ms := s.nearMisses(clause, a); len(ms) > 0 && (fewest < 0 || len(ms[0].Why) < fewest) {
			best = a
			fewest = len(ms[0].Why)
		}
	}
	return best
}

// explainFailure records in result why its clause fails for a partial solution.
func (s *solver) explainFailure(result *ClauseTrace, partial *Solution) {
	clause := result.Clause
	result.State = ClauseFailed
	switch {
	case len(clause.Absent) > 0:
		result.Matches = event.Sample(s.candidates(clause, clause.Absent, partial))
		if len(result.Matches) > 0 {
			result.Why = "this must be absent, but was found"
			return
		}
		from, to := partial.window(clause)
		result.State = ClauseNotAssessable
		if s.Missing != nil {
			result.Why = s.Missing(partial.node(clause.At), from, to)
		}
	case clause.Times > 1 || clause.Nodes > 1:
		fit := s.candidates(clause, clause.See, partial)
		result.Matches = event.Sample(fit)
		count := 0
		nodes := map[string]bool{}
		for _, m := range fit {
			count += m.Count
			nodes[m.Node] = true
		}
		if len(fit) > 0 {
			result.Why = fmt.Sprintf("too few matches: %s on %s",
				textutil.Count(count, "line", "lines"), textutil.Count(len(nodes), "node", "nodes"))
			if clause.In.Duration > 0 {
				result.Why += "; the window is " + clause.In.String()
			}
			return
		}
		fallthrough
	default:
		result.Misses = s.nearMisses(clause, partial)
		if len(result.Misses) == 0 {
			result.Why = "no line matched " + strings.Join(clause.See, " or ")
			if allFacts(clause.See) {
				result.Why = "the logs do not establish " + strings.Join(clause.See, " or ")
			}
		}
	}

	if len(result.Misses) > maxMisses {
		result.Misses = result.Misses[:maxMisses]
	}
}

func allFacts(ids []string) bool {
	for _, id := range ids {
		if !strings.HasPrefix(id, "fact:") {
			return false
		}
	}
	return true
}

// nearMisses returns the matches of the clause's signatures that fail its conditions: those with the fewest failures
// first, then the closest in time.
func (s *solver) nearMisses(clause *rules.Clause, a *Solution) []Miss {
	type far struct {
		Miss
		off time.Duration
	}
	var all []far

	from, to := a.window(clause)
	for _, id := range clause.See {
		for i, m := range s.byID[id] {
			if i >= maxMissCandidates {
				break
			}
			why := s.failedConditions(clause, m, a)
			var off time.Duration
			switch {
			case !from.IsZero() && m.LastAt.Before(from):
				off = from.Sub(m.LastAt)
				why = append(why, formatOffset(off)+" too early")
			case !to.IsZero() && m.At.After(to):
				off = m.At.Sub(to)
				why = append(why, formatOffset(off)+" too late")
			}
			if len(why) > 0 {
				all = append(all, far{Miss{m, why}, off})
			}
		}
	}

	sort.SliceStable(all, func(i, j int) bool {
		if len(all[i].Why) != len(all[j].Why) {
			return len(all[i].Why) < len(all[j].Why)
		}
		return all[i].off < all[j].off
	})

	out := make([]Miss, 0, maxMisses)
	for i := range all {
		if len(out) == maxMisses {
			break
		}
		out = append(out, all[i].Miss)
	}
	return out
}

// failedConditions describes each condition of clause, other than time, that m fails. It must agree with satisfies.
func (s *solver) failedConditions(clause *rules.Clause, m *event.Match, a *Solution) []string {
	var why []string
	if n, bound := a.nodes.get(clause.At); clause.At != "" && bound && n != m.Node {
		why = append(why, fmt.Sprintf("on %s, but %s is %s", m.Node, clause.At, n))
	}
	for _, v := range clause.NotAt {
		if n, bound := a.nodes.get(v); bound && n == m.Node {
			why = append(why, fmt.Sprintf("on %s, which is %s", n, v))
		}
	}
	for _, t := range clause.Bind {
		v, bound := a.vars.get(t.Value)
		switch got := m.Capture(t.Name); {
		case got == "":
			why = append(why, "it has no "+t.Name)
		case bound && got != v:
			why = append(why, fmt.Sprintf("%s is %s, but $%s is %s", t.Name, got, t.Value, v))
		}
	}

	for _, t := range clause.Where {
		name := t.Name
		want := t.Value
		got := m.Capture(t.Name)
		if x := s.parseComparison(want, m, a); x.holdsFor(m, name) {
			continue
		}

		var text strings.Builder
		text.WriteString(rules.DescribeWhere(want))
		for _, ref := range rules.ReferencedNames(want) {
			fmt.Fprintf(&text, " (%s is %q)", ref, s.resolve(ref, m, a))
		}
		if got == "" {
			why = append(why, fmt.Sprintf("it has no %s; required: %s %s", name, name, text.String()))
		} else {
			why = append(why, fmt.Sprintf("%s is %s; required: %s %s", name, got, name, text.String()))
		}
	}
	return why
}

// formatOffset formats a duration, rounded for display.
func formatOffset(d time.Duration) string {
	if d > time.Second {
		return rules.Span{Duration: d.Round(100 * time.Millisecond)}.String()
	}
	return d.Round(time.Millisecond).String()
}
