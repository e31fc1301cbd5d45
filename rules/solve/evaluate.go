// Package solve finds the choices of nodes and matches for which the clauses of a diagnosis rule hold. What they amount
// to is decided in internal/pipeline/decide.
//
// The package does not read files, parse logs or consult the clock.
package solve

import (
	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/rules"
)

// An Evaluation is the result of evaluating one diagnosis rule.
type Evaluation struct {
	Rule     *rules.Diagnosis
	Subjects []*Subject // empty if no variant holds
	Missing  []string   // why the rule could not be assessed, if no variant holds
}

// maxSolvers limits the goroutines of Evaluate. A few rules take most of the time, so more would not help.
const maxSolvers = 4

// Evaluate evaluates every diagnosis rule, in the order of the set. The rules are independent, so it does so in
// parallel.
func (l *Logs) Evaluate() []Evaluation {
	out := make([]Evaluation, len(l.Rules.Diagnoses))
	panics.Each(len(out), maxSolvers, func() func(int) {
		s := newSolver(l)
		return func(i int) { out[i] = s.evaluate(l.Rules.Diagnoses[i]) }
	})
	return out
}

// EvaluateRule evaluates one diagnosis rule.
func (l *Logs) EvaluateRule(dg *rules.Diagnosis) Evaluation { return newSolver(l).evaluate(dg) }

func (s *solver) evaluate(dg *rules.Diagnosis) Evaluation {
	var solutions []*Solution
	missing := map[string]bool{}
	for i := range dg.When {
		got, why := s.solve(&dg.When[i])
		solutions = append(solutions, got...)
		if len(got) == 0 {
			for _, w := range why {
				missing[w] = true
			}
		}
	}

	if len(solutions) == 0 {
		return Evaluation{Rule: dg, Missing: textutil.SortedKeys(missing)}
	}
	return Evaluation{Rule: dg, Subjects: s.groupBySubject(dg, solutions)}
}
