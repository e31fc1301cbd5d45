package describe

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/plan"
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

func traceDials(log string) *dial.Conclusions { return logtest.Build(log).Dials.Conclude() }

var testRules = logtest.LoadRules(`
attempts:
  - {name: connect, failure: cannot reach its controller, success: [up], layer: control}
  - {name: login, failure: cannot authenticate, layer: api}
  - {name: dial, failure: cannot dial, layer: dial}
repeated: {attempts: [dial], on-demand: [dial]}
line-values: {read-only-commands: [ls], patterns: ['tcp (?P<host>\w+):(?P<port>\d+)']}
clues: {unknown-error: recipe-report}
installations:
  targets:
    - {component: controller, run-on: the controller, commands: ctl}
    - {run-on: the affected host}
  types:
    - {id: docker, pattern: in a container, wrappers: {docker: docker}, excludes: bare metal, unsupported: wipe, rewrites: [{match: ctl restart, replace: docker restart}]}
network:
  generic-names: [router, tunneler]
  units: {controller: ziti-controller, router: ziti-router}
  ports: {control: control, link: link}
  mentions: [{kind: service, hint: service, pattern: 'service (?P<name>\w+)'}]
  faults:
    - {id: gone, claim: "{place} is down", headline: "{subject} is down", resolved-headline: "{subject} was down",
       summary: Is down., resolved-summary: Was down., steps: [{do: Start.}], resolved-steps: [{do: Review.}]}
    - {id: cut-off, headline: "{subject} is cut off", summary: Cut off., defers-to: [expiry], steps: [{do: Connect.}]}
    - {id: no-space, headline: "{subject} is full"}
reasons:
  - {id: no-listener, summary: refused, owner: target, class: refused, passing: true, texts: [connection refused], meaning: Closed.}
  - {id: no-space, summary: disk full, owner: self, class: resource, texts: [no space left], meaning: Full., steps: [{do: List., command: ls}]}
  - {id: expiry, summary: expired, owner: pki, class: trust, texts: [has expired], meaning: Expired., steps: [{do: Renew.}]}
  - {id: typo, summary: typo, owner: operator, texts: [bad address], meaning: Invalid., steps: [{do: Edit.}],
     causes: [{cause: No port, check: Look., confirmed-by: [missing port]}]}
recipes:
  - id: recipe-export-full-log
    title: Export
    steps:
      - {do: Export the full log on each controller., if: {known: of-controller}}
      - {do: Export the router's full log., if: {known: of-router}}
      - {do: Export the tunneler's full log., if: {known: of-tunneler}}
      - {do: Export the full log of the process that logged these lines., if: {known: of-other}}
  - {id: recipe-restart, title: Restart, steps: [{do: Restart., command: ctl restart}]}
  - {id: recipe-report, title: Report, steps: [{do: Report.}]}
  - {id: recipe-units, title: Units, steps: [{do: "{unit|none} {peer|none} {peer-unit|none}"}]}
signatures:
  - {id: failed, FAILURE, operation: connect, meaning: Meaning., remedy: Fix.}
  - {id: named, FAILURE, headline: "{subject} cannot reach {peers}", resolved-headline: "{nodes} lost {peers} for {duration}"}
  - {id: caused, FAILURE, remedy: Unused., steps: [{do: List., command: ls}, {do: Wipe., warning: Data is lost.}], retried: {success: [up]},
     causes: [{cause: A proxy, check: Look., confirmed-by: [via proxy], headline: A proxy interferes}]}
  - {id: retold, FAILURE, resolved-headline: "It failed for {duration}"}
  - {id: erased, LINE, severity: info, headline: "{subject} was erased", produces: [control]}
  - {id: explained, title: Failure, category: raft, severity: error, texts: ["unable to load the gadget catalog file: %v"],
     causes: [{cause: Its format, confirmed-by: [cannot parse]}]}
  - {id: jam-bug, title: Failure, category: raft, severity: error, texts: ["unable to load the gizmo catalog file: %v"], bug: {issue: "a/b#6"}}
  - {id: unproven, title: Leak, meaning: Meaning., category: raft, severity: error, texts: [the widget pool is empty],
     bug: {issue: "a/b#7", fixed: [1.2.0], conclusive: false}}
  - {id: units, FAILURE, steps: [{recipe: recipe-units}]}
  - {id: vague, FAILURE, symptom: true, operation: login, program: router}
  - {id: rejected, FAILURE, operation: login, program: controller}
  - {id: no-host, FAILURE, operation: dial}
  - {id: notice, LINE, severity: warning, remedy: Fix., harmless: [{restart: 1m}]}
  - {id: script, FAILURE, program: deployment}
  - {id: wrapper, title: Failure, category: raft, severity: error, texts: ["unable to load the widget catalog file: %v"]}
  - {id: crash, title: Crash, category: site, severity: error, frames: ["mesh.(*queue).Push"]}
  - {id: bug, FAILURE, bug: {issue: "a/b#1", fixed: [1.2.0, 2.0.1]}, steps: [{do: Wait.}]}
  - {id: prose-bug, FAILURE, bug: {issue: "a/b#3"}, remedy: Restart.}
  - {id: suspect, FAILURE, frames: [mesh.Dial], bug: {issue: "a/b#4", fixed: [1.2.0], conclusive: false}}
  - {id: no-router, FAILURE, causes: [{cause: Offline, check: Look., if: {state: [router-offline]}}]}
  - {id: open-bug, FAILURE, bug: {issue: "a/b#2", unaffected: {title: Ordinary, remedy: Retry.}}}
  - {id: edit, INFO, steps: [{do: Revert.}]}
  - {id: up, INFO}
diagnoses:
  - {id: away, FAULT, SEE("fact:member-away", "fact:quorum-lost", "fact:quorum-unreachable")}
  - {id: exited, FAULT, SEE(failed), layer: process, headline: "{node} exited", resolved-by: [{see: up, at: node}],
     remedy: [{repair: Repair., run-on: "{node}"}]}
  - {id: guess, FAULT, when: [{confidence: possible, steps: [{see: failed}]}]}
  - {id: dials, FAULT, SEE(failed), layer: dial, program: any, symptoms: [notice], evidence: [notice]}
  - {id: plain, FAULT, SEE(failed), default-installation: docker, remedy: [{do: Repair., command: ctl restart}]}
  - {id: counted, title: Counted, kind: fault, severity: error, summary: "{node} failed {it.count} times.", cause: Cause., SEE(failed)}
  - {id: api, FAULT, SEE(failed), layer: api, implies: [quorum]}
  - {id: quorum, RULE, kind: fault, severity: critical, SEE(failed), evidence: [notice], labels: {failed: "{by} lost {it.peer}"},
     headline: No quorum, resolved-headline: "No quorum for {duration}", resolved-summary: Recovered.,
     remedy: [{do: Prepare., if: {text: [member]}}, {do: Repair.}], after-recovery: [{do: Review.}], confirm: [{command: ctl restart, expect: A leader.}]}
  - {id: joining-controller-bootstraps-itself, title: Bootstrap, kind: fault, severity: error, summary: "{nodes} bootstraps.", cause: Cause.,
     SEE("fact:joining-controller-bootstraps-itself"), explains: [quorum], evidence: [failed]}
`)

type option = func(*finding.Linked)

// linked returns an ongoing finding of all lines that have the first signature in a log.
func linked(log string, options ...option) *finding.Linked {
	s, c := newScope(log), &finding.Linked{}
	c.ID = log[:strings.IndexAny(log, " @+")]
	c.Scope, c.Kind, c.Signature, c.Lines = s, finding.Signature, s.Signature(c.ID), s.Of(c.ID)
	c.Nodes = c.SummarizeLines()
	c.Severity, c.Symptom, c.Reason = c.Signature.Severity, c.Signature.Symptom, c.ReasonIn(c.LastLine())
	c.From = c.First
	logtest.SetStatus(&c.Course, diagnosis.Ongoing)
	for _, apply := range options {
		apply(c)
	}
	return c
}

func described(log string, options ...option) diagnosis.Diagnosis {
	return describeAll(linked(log, options...))[0]
}

func describeAll(found ...*finding.Linked) []diagnosis.Diagnosis {
	s := found[0].Scope
	planner := plan.New(&diagnosis.Result{Nodes: s.Nodes}, s, found, nil)
	return planner.Findings(Findings(s.Nodes, found, nil, nil))
}

func resolved(c *finding.Linked) {
	c.Until = stamp(10)
	logtest.SetStatus(&c.Course, diagnosis.Resolved)
	if c.Incident != nil {
		c.Incident.Until = c.Until
	}
}

func causedBy(origin *finding.Linked) option {
	return func(c *finding.Linked) {
		c.Origin, c.Role, origin.Explains = origin, diagnosis.Consequence, append(origin.Explains, c.ID)
	}
}

func asRule(id string) option {
	return func(c *finding.Linked) {
		c.ID, c.Kind, c.Signature, c.Reason, c.Rule = id, finding.Rule, nil, nil, testRules().Diagnosis(id)
		c.Subjects = c.Scope.EvaluateRule(c.Rule).Subjects
		c.Best = c.Subjects[0].Solutions[0]
	}
}

func asUnknown(c *finding.Linked) {
	m := c.Lines[0]
	c.Kind, c.Signature = finding.Unknown, nil
	logtest.SetStatus(&c.Course, diagnosis.UnknownStatus)
	c.Unknown = &rules.UnknownGroup{Node: m.Node, Text: m.Text, Nodes: c.Nodes, Line: m.Line, Count: 1}
}

func withHistory(lines ...string) option {
	return func(c *finding.Linked) { c.Scope.History = newHistory(lines...) }
}

func occurring(starts ...float64) option {
	return func(c *finding.Linked) {
		for _, n := range starts {
			c.Occurrences = append(c.Occurrences, diagnosis.Occurrence{From: stamp(n), Last: stamp(n), Until: stamp(n)})
		}
	}
}

var knownEntities = map[string]*inventory.Entity{}

// entities returns the entities with some names, whose first letters give their kinds.
func entities(names ...string) inventory.Set {
	kinds := map[byte]inventory.Kind{'c': inventory.Controller, 'r': inventory.Router, 't': inventory.Tunneler, 's': inventory.Service, 'b': inventory.Backend}
	set := inventory.Set{}
	for _, name := range names {
		knownEntities[name] = cmp.Or(knownEntities[name], &inventory.Entity{Name: name, Kind: kinds[name[0]]})
		set.Add(knownEntities[name])
	}
	return set
}

// incident makes c lead an incident of its own lines and those of other signatures. The captures peer, port and layer
// describe the connection of a line.
func incident(others ...string) option {
	return func(c *finding.Linked) {
		c.Incident = &finding.Incident{From: c.From, Last: stamp(10), Members: list(failureOf(c, c.Lines))}
		for _, id := range others {
			c.Incident.Members = append(c.Incident.Members, failureOf(linked(id+" 0"), c.Scope.Of(id)))
		}
	}
}

func failureOf(c *finding.Linked, lines []*event.Match) *finding.Failure {
	set := testRules()
	f := &finding.Failure{Of: c, Lines: lines, Vague: c.Symptom, OnDemand: set.IsOnDemand(c.Operation())}
	for _, m := range lines {
		f.Layer, f.Reason = cmp.Or(diagnosis.Layer(m.Capture("layer")), set.LayerOf(set.Signature(m.Signature))), set.InnermostReason(m.Text)
		f.Class, f.Observers = cmp.Or(f.Reason, &rules.Reason{}).Class, inventory.Union(f.Observers, entities(m.Node))
		if peer := m.Capture("peer"); peer != "" {
			f.Targets = inventory.Union(f.Targets, entities(peer))
			f.Edges = append(f.Edges, finding.Edge{Observer: knownEntities[m.Node], Target: knownEntities[peer], Line: m,
				Layer: f.Layer, Class: f.Class, Reason: f.Reason, Host: peer, Port: m.Capture("port")})
		}
	}
	return f
}

// fault blames an incident, which it adds if necessary, on some nodes.
func fault(id string, place ...string) option {
	return func(c *finding.Linked) {
		if c.Incident == nil {
			incident()(c)
		}
		lead := c.Incident.Lead()
		c.Incident.Fault = &finding.Fault{ID: id, Place: entities(place...), Edges: lead.Edges}
		c.Place = place
		if lead.Reason != nil && lead.Reason.ID == id {
			c.Incident.Fault.Reason = lead.Reason
		}
	}
}

// logged returns the text of a log entry: an error record with a message.
func logged(message string) string {
	return fmt.Sprintf(` | {"level":"error","msg":%q,"time":"2026-11-22T19:00:00Z"};`, message)
}

func instructions(steps []diagnosis.Step) string {
	return show(each(steps, func(s diagnosis.Step) any { return s.Do })...)
}

func stepsOf(log string, options ...option) string {
	return instructions(described(log, options...).Remediation)
}

// quoted returns the line numbers of the evidence, with "xN" for repeats and "*" for key lines.
func quoted(d diagnosis.Diagnosis) string {
	return show(each(d.Evidence, func(e diagnosis.Evidence) any {
		return strings.TrimSuffix(fmt.Sprint(e.Line, "x", e.Count), "x1") + map[bool]string{true: "*"}[e.Key]
	})...)
}

// inNetwork gives c the history, the dials and the facts of a log. It must be the first option.
func inNetwork(log string) option {
	return func(c *finding.Linked) { c.Scope = logtest.NewNetwork(testRules(), log) }
}

// mentioned returns the names of entities, the times of day and the numbers in a text, whatever its wording.
func mentioned(text string) string {
	text = regexp.MustCompile(`2026-11-22T|:\d\dZ`).ReplaceAllString(text, "")
	return strings.Join(regexp.MustCompile(`\b[bcrst]?\d+(:\d+)?\b`).FindAllString(text, -1), " ")
}
