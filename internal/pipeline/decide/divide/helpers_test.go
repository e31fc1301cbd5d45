package divide

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
)

type row = testcase.Row

var (
	check, show       = testcase.Check, testcase.Show
	minute, since     = logtest.Minute, logtest.Since
	ongoing, resolved = logtest.Ongoing, logtest.Resolved
)

// Each failure is named after its layer.
var testRules = logtest.LoadRules(`
network:
  mentions:
    - {kind: router, hint: to r, pattern: 'to (?P<name>r\d)'}
    - {kind: service, hint: to s, pattern: 'to (?P<name>s\d)'}
signatures:
  - {id: trust, FAILURE, layer: trust}
  - {id: raft, FAILURE, layer: raft}
  - {id: control, FAILURE, layer: control}
  - {id: api, FAILURE, layer: api}
  - {id: edge, FAILURE, layer: edge}
  - {id: bind, FAILURE, layer: bind}
  - {id: backend, FAILURE, layer: backend}
  - {id: dial, FAILURE, layer: dial}
  - {id: ok, INFO}
  - {id: down, INFO}
  - {id: up, INFO}
diagnoses:
  - {id: away, FAULT, SEE(fact:member-away), resolved-by: [{see: fact:recovered, where: {trouble: $it.trouble}}]}
  - {id: crash, FAULT, SEE(down), layer: process, resolved-by: [{see: up, at: node}]}
  - {id: any-crash, FAULT, SEE(down), layer: process, program: any, resolved-by: [{see: up, at: node}]}
  - {id: stall, FAULT, SEE(down), layer: raft, resolved-by: [{see: up, at: node}]}
`)

// shorthand expands the words that say how a dial or a connection went.
var shorthand = strings.NewReplacer(
	"REFUSED", "effect=dial at=host went=failed why=server~refused",
	"SERVED", "effect=dial at=host went=ok",
	"UNHOSTED", "effect=dial at=client went=failed why=host~nobody-hosts",
	"UNANSWERED", "effect=dial at=client went=failed why=unsure~unanswered",
	"REJECTED", "effect=dial at=client went=failed why=unsure~host-refused",
	"EDGE", "effect=dial-name connection-type=edge-router",
)

func newScope(log string) *finding.Scope {
	return logtest.NewNetwork(testRules(), shorthand.Replace(log))
}

func newCutter(s *finding.Scope) Cutter {
	return Cutter{End: s.End(""), Dials: s.Dials, Characterize: func(*finding.Failure) {}}
}

// candidate returns the finding of a signature. By default, its lines are one ongoing occurrence.
func candidate(s *finding.Scope, id string, occurrences ...diagnosis.Occurrence) *finding.Linked {
	c := &finding.Linked{}
	c.ID, c.Kind, c.Scope, c.Lines, c.Occurrences = id, finding.Signature, s, s.Of(id), occurrences
	if c.Nodes = c.SummarizeLines(); occurrences == nil {
		c.Occurrences = []diagnosis.Occurrence{{Status: diagnosis.Ongoing, From: c.First, Last: c.Last}}
	}
	return c
}

// incident returns the ongoing incident of some signatures, of which the first leads. The captures "service", "peer"
// and "class" give its services and its failing connections.
func incident(s *finding.Scope, ids ...string) *finding.Incident {
	inc := &finding.Incident{Services: inventory.Set{}}
	inc.Status, inc.From.Time = diagnosis.Ongoing, s.End("")
	for _, id := range ids {
		c := candidate(s, id)
		f := &finding.Failure{
			Of: c, Lines: c.Lines, Occurrences: c.Occurrences, Start: c.First.Time, Last: c.Last.Time, Layer: diagnosis.Layer(id),
			Observers: logtest.Entities(s, strings.Join(c.Nodes, " ")), Class: rules.Class(c.LastLine().Capture("class")),
		}
		for _, m := range c.Lines {
			f.Targets = inventory.Union(f.Targets, logtest.Entities(s, m.Capture("service")))
			for peer := range logtest.Entities(s, m.Capture("peer")) {
				f.Edges = append(f.Edges, finding.Edge{Observer: logtest.Entity(s, m.Node), Target: peer, Layer: f.Layer, Class: f.Class, Line: m})
			}
		}
		inc.Members, inc.Services = append(inc.Members, f), inventory.Union(inc.Services, f.Targets)
		inc.From.Time, inc.Last.Time = event.Earlier(inc.From.Time, f.Start), event.Later(inc.Last.Time, f.Last)
	}
	return inc
}

// An option changes the first incident of a case.
type option = func(*finding.Incident)

func isResolved(inc *finding.Incident) { inc.Status, inc.Until = diagnosis.Resolved, inc.Last }

func isDisplaced(inc *finding.Incident) { inc.Lead().Displaced = true }

func blames(nodes string) option {
	return func(inc *finding.Incident) {
		inc.Fault = &finding.Fault{ID: "down", Place: logtest.Entities(inc.Lead().Of.Scope, nodes)}
	}
}

// subjects describes the subjects of a log. incidents lists the signatures of each incident, as in "edge dial; bind".
func subjects(log, incidents string, options ...option) string {
	s := newScope(log)
	var found []*finding.Linked
	for ids := range strings.SplitSeq(incidents, ";") {
		inc := incident(s, strings.Fields(ids)...)
		inc.Lead().Of.Led = []*finding.Incident{inc}
		found = append(found, inc.Lead().Of)
	}
	for _, apply := range options {
		apply(found[0].Led[0])
	}
	return showSubjects(Subjects(s, found))
}

// showSubjects prints the name of each subject, the minutes of its first and last line, and when its cause ended.
func showSubjects(all []Subject) string {
	var out []string
	for _, s := range all {
		text := strings.NewReplacer("2026-11-22T", "", ":00Z", "").Replace(s.Name) + ":"
		if len(s.Lines) > 0 {
			text = show(text, since(slices.MinFunc(s.Lines, event.ByTime).At)+"-"+since(slices.MaxFunc(s.Lines, event.ByTime).At))
		}
		if !s.Phase.Ended.IsZero() {
			text = show(text, "ended", since(s.Phase.Ended))
		}
		out = append(out, text)
	}
	return strings.Join(out, "; ")
}

// showFailures prints the minutes, the number of lines and the status of each failure that is not nil.
func showFailures(all ...*finding.Failure) string {
	var out []string
	for _, f := range all {
		if f != nil {
			out = append(out, fmt.Sprintf("%s-%s x%d %s", since(f.Start), since(f.Last), len(f.Lines), f.LastOccurrence().Status))
		}
	}
	return strings.Join(out, "; ")
}
