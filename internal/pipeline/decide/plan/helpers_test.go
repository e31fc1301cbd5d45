package plan

import (
	"strings"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
)

type row = testcase.Row

var check, show = testcase.Check, testcase.Show

func list[T any](items ...T) []T { return items }

func each[T any](items []T, of func(T) any) []any { return testcase.Each(items, of) }

var minute, newHistory = logtest.Minute, logtest.Build

func newScope(log string) *finding.Scope { return logtest.NewScope(testRules(), log) }

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

var testRules = logtest.LoadRules(`
installations:
  targets:
    - {component: controller, run-on: the controller, commands: ctl}
    - {run-on: the affected host}
  types:
    - {id: docker, pattern: in a container, wrappers: {docker: docker}, excludes: bare metal, unsupported: wipe, rewrites: [{match: ctl restart, replace: docker restart}]}
network:
  generic-names: [router, tunneler]
recipes:
  - {id: recipe-restart, title: Restart, steps: [{do: Restart., command: ctl restart}]}
signatures:
  - {id: failed, FAILURE}
  - {id: wrapper, title: Failure, category: raft, severity: error, texts: ["unable to load the widget catalog file: %v"]}
  - {id: caused, FAILURE, steps: [{do: List., command: ls}, {do: Wipe., warning: Data is lost.}]}
  - {id: units, FAILURE, steps: [{recipe: recipe-restart}]}
  - {id: up, INFO}
`)

type option = func(*finding.Linked)

// linked returns an ongoing finding of all lines that have the first signature in a log.
func linked(log string, options ...option) *finding.Linked {
	s, c := newScope(log), &finding.Linked{}
	c.ID = log[:strings.IndexAny(log, " @+")]
	c.Scope, c.Kind, c.Signature, c.Lines = s, finding.Signature, s.Signature(c.ID), s.Of(c.ID)
	c.Nodes = c.SummarizeLines()
	c.Severity, c.Symptom, c.Reason = c.Signature.Severity, c.Signature.Symptom, c.ReasonIn(c.LastLine())
	c.Status, c.From = diagnosis.Ongoing, c.First
	for _, apply := range options {
		apply(c)
	}
	return c
}

func withHistory(lines ...string) option {
	return func(c *finding.Linked) { c.Scope.History = newHistory(lines...) }
}

func instructions(steps []diagnosis.Step) string {
	return show(each(steps, func(s diagnosis.Step) any { return s.Do })...)
}

func runOn(text string) diagnosis.RunOn { return rules.FillRunOn(text, nil, nil) }
