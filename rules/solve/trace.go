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

// A Trace shows, step by step, why each variant of a diagnosis does or does not hold.
type Trace struct {
	Diagnosis *rules.Diagnosis
	Variants  []VariantTrace
}

// A VariantTrace is the result of evaluating one variant.
type VariantTrace struct {
	Variant *rules.Variant
	Number  int
	Holds   bool
	Steps   []StepTrace
}

// A StepTrace is the result of evaluating one step of a variant.
type StepTrace struct {
	Step    *rules.Step
	State   StepState
	Matches []*event.Match // the matches that satisfy the step or, for an absent step, violate it
	Why     string         // why the step failed, if Misses is empty
	Misses  []Miss         // near misses of a failed step, the closest first
}

// StepState is the outcome of a step.
type StepState string

// Values of StepState.
const (
	StepMet           StepState = "met"
	StepFailed        StepState = "failed"
	StepNotReached    StepState = "not reached" // an earlier step failed
	StepNotAssessable StepState = "not assessable"
)

// A Miss is a match of a step's signature, with the conditions that it fails.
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
	s.deepestStep = -1
	solutions, _ := s.solve(v)
	gaveUp := len(solutions) == 0 && s.exhausted()
	s.resetBudget()

	trace := VariantTrace{Variant: v, Number: number, Holds: len(solutions) > 0}
	var solution *Solution
	if trace.Holds {
		solution = solutions[0]
		solution.marks = append(solution.marks[:len(v.Steps):len(v.Steps)], len(solution.Evidence))
	} else {
		solution = s.closestPartial(&v.Steps[s.deepestStep])
	}

	for i := range v.Steps {
		step := &v.Steps[i]
		result := StepTrace{Step: step, State: StepMet}
		switch {
		case trace.Holds || i < s.deepestStep:
			result.Matches = event.Sample(solution.Evidence[solution.marks[i]:solution.marks[i+1]])
		case i == s.deepestStep && gaveUp:
			result.State = StepNotAssessable
			result.Why = searchLimitReason
		case i == s.deepestStep:
			s.explainFailure(&result, solution)
		default:
			result.State = StepNotReached
		}
		trace.Steps = append(trace.Steps, result)
	}
	return trace
}

// recordProgress keeps the partial solutions that have come furthest. The search calls it before every step i.
func (s *solver) recordProgress(i int, a *Solution) {
	a.marks = append(a.marks[:i], len(a.Evidence))
	if i > s.deepestStep {
		s.deepestStep = i
		s.deepest = nil
	}
	if i == s.deepestStep && len(s.deepest) < maxPartialSolutions {
		s.deepest = append(s.deepest, a.clone())
	}
}

// closestPartial returns, of the partial solutions that came furthest, the one that comes closest to satisfying step.
func (s *solver) closestPartial(step *rules.Step) *Solution {
	best := s.deepest[0]
	fewest := -1
	for _, a := range s.deepest {
		if ms := s.nearMisses(step, a); len(ms) > 0 && (fewest < 0 || len(ms[0].Why) < fewest) {
			best = a
			fewest = len(ms[0].Why)
		}
	}
	return best
}

// explainFailure records in result why its step fails for a partial solution.
func (s *solver) explainFailure(result *StepTrace, partial *Solution) {
	step := result.Step
	result.State = StepFailed
	switch {
	case len(step.Absent) > 0:
		result.Matches = event.Sample(s.candidates(step, step.Absent, partial))
		if len(result.Matches) > 0 {
			result.Why = "this must be absent, but was found"
			return
		}
		from, to := s.window(step, partial)
		result.State = StepNotAssessable
		if s.Missing != nil {
			result.Why = s.Missing(partial.node(step.At), from, to)
		}
	case step.Times > 1 || step.Nodes > 1:
		fit := s.candidates(step, step.See, partial)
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
			if step.In.Duration > 0 {
				result.Why += "; the window is " + step.In.String()
			}
			return
		}
		fallthrough
	default:
		result.Misses = s.nearMisses(step, partial)
		if len(result.Misses) == 0 {
			result.Why = "no line matched " + strings.Join(step.See, " or ")
			if allFacts(step.See) {
				result.Why = "the logs do not establish " + strings.Join(step.See, " or ")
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

// nearMisses returns the matches of the step's signatures that fail its conditions: those with the fewest failures
// first, then the closest in time.
func (s *solver) nearMisses(step *rules.Step, a *Solution) []Miss {
	type far struct {
		Miss
		off time.Duration
	}
	var all []far

	from, to := s.window(step, a)
	for _, id := range step.See {
		for i, m := range s.byID[id] {
			if i >= maxMissCandidates {
				break
			}
			why := s.failedConditions(step, m, a)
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

// failedConditions describes each condition of step, other than time, that m fails. It must agree with satisfies.
func (s *solver) failedConditions(step *rules.Step, m *event.Match, a *Solution) []string {
	var why []string
	if n, bound := a.nodes.get(step.At); step.At != "" && bound && n != m.Node {
		why = append(why, fmt.Sprintf("on %s, but %s is %s", m.Node, step.At, n))
	}
	for _, v := range step.NotAt {
		if n, bound := a.nodes.get(v); bound && n == m.Node {
			why = append(why, fmt.Sprintf("on %s, which is %s", n, v))
		}
	}
	for _, t := range step.Bind {
		v, bound := a.vars.get(t.Value)
		switch got := m.Capture(t.Name); {
		case got == "":
			why = append(why, "it has no "+t.Name)
		case bound && got != v:
			why = append(why, fmt.Sprintf("%s is %s, but $%s is %s", t.Name, got, t.Value, v))
		}
	}

	for _, t := range step.Where {
		name := t.Name
		want := t.Value
		got := m.Capture(t.Name)
		if x := s.parseComparison(want, m, a); x.holds(got) {
			continue
		}

		text := rules.DescribeWhere(want)
		for _, ref := range rules.ReferencedNames(want) {
			text += fmt.Sprintf(" (%s is %q)", ref, s.resolve(ref, m, a))
		}
		if got == "" {
			why = append(why, fmt.Sprintf("it has no %s; required: %s %s", name, name, text))
		} else {
			why = append(why, fmt.Sprintf("%s is %s; required: %s %s", name, got, name, text))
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
