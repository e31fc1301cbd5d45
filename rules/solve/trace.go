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
	sols, _ := s.solve(v)
	gaveUp := len(sols) == 0 && s.exhausted()
	s.resetBudget()
	w := VariantTrace{Variant: v, Number: number, Holds: len(sols) > 0}
	var a *Solution
	if w.Holds {
		a = sols[0]
		a.marks = append(a.marks[:len(v.Steps):len(v.Steps)], len(a.Evidence))
	} else {
		a = s.closestPartial(&v.Steps[s.deepestStep])
	}
	for i := range v.Steps {
		st := &v.Steps[i]
		r := StepTrace{Step: st, State: StepMet}
		switch {
		case w.Holds || i < s.deepestStep:
			r.Matches = event.Sample(a.Evidence[a.marks[i]:a.marks[i+1]])
		case i == s.deepestStep && gaveUp:
			r.State = StepNotAssessable
			r.Why = searchLimitReason
		case i == s.deepestStep:
			s.explainFailure(&r, a)
		default:
			r.State = StepNotReached
		}
		w.Steps = append(w.Steps, r)
	}
	return w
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

// closestPartial returns, of the partial solutions that came furthest, the one that comes closest to satisfying st.
func (s *solver) closestPartial(st *rules.Step) *Solution {
	best := s.deepest[0]
	fewest := -1
	for _, a := range s.deepest {
		if ms := s.nearMisses(st, a); len(ms) > 0 && (fewest < 0 || len(ms[0].Why) < fewest) {
			best = a
			fewest = len(ms[0].Why)
		}
	}
	return best
}

// explainFailure records in r why its step fails for the partial solution a.
func (s *solver) explainFailure(r *StepTrace, a *Solution) {
	st := r.Step
	r.State = StepFailed
	switch {
	case len(st.Absent) > 0:
		r.Matches = event.Sample(s.candidates(st, st.Absent, a))
		if len(r.Matches) > 0 {
			r.Why = "this must be absent, but was found"
			return
		}
		from, to := s.window(st, a)
		r.State = StepNotAssessable
		if s.Missing != nil {
			r.Why = s.Missing(a.node(st.At), from, to)
		}
	case st.Times > 1 || st.Nodes > 1:
		fit := s.candidates(st, st.See, a)
		r.Matches = event.Sample(fit)
		count := 0
		nodes := map[string]bool{}
		for _, m := range fit {
			count += m.Count
			nodes[m.Node] = true
		}
		if len(fit) > 0 {
			r.Why = fmt.Sprintf("too few matches: %s on %s",
				textutil.Count(count, "line", "lines"), textutil.Count(len(nodes), "node", "nodes"))
			if st.In.Duration > 0 {
				r.Why += "; the window is " + st.In.String()
			}
			return
		}
		fallthrough
	default:
		r.Misses = s.nearMisses(st, a)
		if len(r.Misses) == 0 {
			r.Why = "no line matched " + strings.Join(st.See, " or ")
			if allFacts(st.See) {
				r.Why = "the logs do not establish " + strings.Join(st.See, " or ")
			}
		}
	}
	if len(r.Misses) > maxMisses {
		r.Misses = r.Misses[:maxMisses]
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
func (s *solver) nearMisses(st *rules.Step, a *Solution) []Miss {
	type far struct {
		Miss
		off time.Duration
	}
	var all []far
	from, to := s.window(st, a)
	for _, id := range st.See {
		for i, m := range s.byID[id] {
			if i >= maxMissCandidates {
				break
			}
			why := s.failedConditions(st, m, a)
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

// failedConditions describes each condition of st, other than time, that m fails. It must agree with satisfies.
func (s *solver) failedConditions(st *rules.Step, m *event.Match, a *Solution) []string {
	var why []string
	if n, bound := a.nodes.get(st.At); st.At != "" && bound && n != m.Node {
		why = append(why, fmt.Sprintf("on %s, but %s is %s", m.Node, st.At, n))
	}
	for _, v := range st.NotAt {
		if n, bound := a.nodes.get(v); bound && n == m.Node {
			why = append(why, fmt.Sprintf("on %s, which is %s", n, v))
		}
	}
	for _, t := range st.Bind {
		v, bound := a.vars.get(t.Value)
		switch got := m.Capture(t.Name); {
		case got == "":
			why = append(why, "it has no "+t.Name)
		case bound && got != v:
			why = append(why, fmt.Sprintf("%s is %s, but $%s is %s", t.Name, got, t.Value, v))
		}
	}
	for _, t := range st.Where {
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
