package decide

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/candidates"
	"zlog/internal/pipeline/decide/describe"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/judge"
	"zlog/internal/pipeline/decide/link"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules/solve"
)

// Trace describes some traced dials that are no finding of their own, with the rule that matches their fact. It returns
// nil if there is none. r is the diagnosis of s, and does not change.
func Trace(s *finding.Scope, traced *dial.Conclusions, r *diagnosis.Result) *diagnosis.Diagnosis {
	if len(traced.Facts) == 0 {
		return nil
	}

	alone := *s
	in := s.Input
	in.Facts = traced.Facts
	alone.Logs = solve.NewLogs(s.Rules, in)
	alone.Dials = traced
	alone.Unknown = nil

	listed, _ := candidates.FromLogs(&alone)
	listed = slices.DeleteFunc(listed, func(c *finding.Candidate) bool {
		return !slices.ContainsFunc(c.Facts(), func(m *event.Match) bool { return traced.Incident(m) != nil })
	})
	found := link.Run(judge.Run(&alone, listed).Found).Found
	if len(found) == 0 {
		return nil
	}

	scratch := *r
	scratch.Nodes = slices.Clone(r.Nodes)
	planner := plan.New(&scratch, &alone, found, nil)
	d := planner.Findings(describe.Findings(scratch.Nodes, found, nil, nil))[0]
	d.Impact = nil // only an incident has an impact
	return &d
}
