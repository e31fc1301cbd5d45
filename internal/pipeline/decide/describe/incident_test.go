package describe

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

func TestIncidentDuration(t *testing.T) {
	lasted := func(lastRefusal, recovery float64) any {
		inc := &finding.Incident{Fault: &finding.Fault{
			Edges: []finding.Edge{{Class: rules.Refused, Line: &event.Match{LastAt: minute(lastRefusal)}}},
		}}
		inc.From, inc.Until = stamp(0), stamp(recovery)
		return incidentDuration(inc, false)
	}
	check(t, []row{
		{"the next attempt succeeds", lasted(6.9, 7.1), "about 7m"},
		{"a client backs off", lasted(12.5, 17), "at least 12m"},
		{"the error is logged only at the start", lasted(1, 60), "about 1h"},
	})
}

func TestIncidentDuration_AnotherErrorFollows(t *testing.T) {
	lasted := func(next rules.Class) any {
		edges := []finding.Edge{
			{Class: rules.Trust, Line: &event.Match{LastAt: minute(2)}},
			{Class: next, Line: &event.Match{LastAt: minute(6)}},
		}
		inc := &finding.Incident{Fault: &finding.Fault{Edges: edges[:1]}, Members: []*finding.Failure{{}}}
		inc.From, inc.Until, inc.Lead().Edges = stamp(0), stamp(6), edges
		return incidentDuration(inc, false)
	}
	check(t, []row{
		{"with a cause of its own", lasted(rules.DNS), "at least 2m"},
		{"which may have the same cause", lasted(rules.TLS), "about 6m"},
	})
}

func TestFindings_Headline(t *testing.T) {
	// The log of c9 makes the names of nodes meaningful.
	headline := func(log string, options ...option) any {
		return described(log+"; up@c9 0", append(list(incident()), options...)...).Headline
	}
	erased := func(name string) option {
		return func(c *finding.Linked) {
			c.Incident.Cause, c.Incident.CauseOn = c.Scope.Of("erased")[0], entities(name)
		}
	}
	plain, quorum := asRule("plain"), asRule("quorum")
	const refused, typo = " | connection refused", "failed 0 | bad address: missing port"
	check(t, []row{
		{"a signature's own", headline("named@r1 0 peer=c1; named@r2 0 peer=c1"), "Routers r1 and r2 cannot reach c1"},
		{"with a generic name", headline("named@router 0 peer=c1"), "The router cannot reach c1"},
		{"once resolved", headline("named@r1 0 peer=c1", resolved), "r1 lost c1 for about 10m"},
		{"one that retells the title gets its place", headline("retold@r1 0 peer=c1", resolved), "It failed for about 10m (c1)"},
		{"a known cause names the place once", headline("failed 0 peer=r1; erased 0", erased("r1")), "Router r1 was erased; failure"},
		{"but not another place", headline("failed 0 peer=r1; erased 0", erased("r2")), "Router r2 was erased; failure (r1)"},
		{"not with an unknown value", headline("named@r1 0"), "Failure (r1)"},
		{"a single log has no name", described("named@r1 0 peer=c1", incident()).Headline, ""},
		{"nor has standard input", fillComplete("{node} failed", func(string) string { return diagnosis.ThisNode }, nil), ""},
		{"values by kind of target", fillComplete("{services} at {servers}: {error}", incidentValues(linked("failed 0 peer=s1; failed 1 peer=b1"+refused, incident())), nil), "s1 at b1: refused"},
		{"the target is the place", headline("failed@r1 0 peer=c1", resolved), "Failure (c1)"},
		{"unless it is a backend", headline("failed@r1 0 peer=b1"), "Failure (r1)"},
		{"or the failure is the node's own", headline("failed 0 peer=r1", func(c *finding.Linked) { c.Incident.Lead().Own = true }), "Failure (c1)"},
		{"or a rule about the cluster", headline("failed 0 peer=c2 layer=raft", plain), "Fault (c1)"},
		{"a rule about a later layer", headline("failed 0 peer=c2", plain), "Fault (c2)"},
		{"a controller's lines are about routers", headline("failed 0 peer=r1; failed@r1 0 peer=c1"), "Failure (r1)"},
		{"a rejection is about the client", headline("rejected 0; vague@t1 0", incident("vague")), "Failure (t1)"},
		{"another failure is not", headline("failed 0; vague@t1 0", incident("vague")), "Failure (c1)"},
		{"a generic name is no place", headline("failed@router 0"), ""},
		{"a bug has none", headline("bug 0"), ""},
		{"an unknown error has its own", headline("failed 0", asUnknown), ""},
		{"an exhausted resource is named", headline("notice 0 | no space left"), "Failure: disk full (c1)"},
		{"only once", headline("failed 0 | no space left"), "Failure: disk full (c1)"},
		{"a confirmed mistake in the configuration", headline(typo, quorum), "No quorum (typo)"},
		{"an unconfirmed one", headline("failed 0 | bad address", quorum), "No quorum"},
		{"a rule with a layer has its cause", headline(typo, asRule("api")), "Fault (c1)"},
		{"a user's steps do not yield to the mistake", stepsOf(typo, quorum, incident()), "Repair."},
		{"they can have a step for it", stepsOf(typo+" of member", quorum, incident()), "Prepare. Repair."},
		{"its line is key evidence", quoted(described("failed -1;"+typo, quorum, incident())), "1* 2*"},
	})
}

func TestFindings_Fault(t *testing.T) {
	text := func(log string, options ...option) any {
		d := described(log, options...)
		return show(d.Headline, strings.TrimPrefix(d.Summary, d.Quotation), instructions(d.Remediation))
	}
	gone := fault("gone", "c1")
	value := func(name, log string, options ...option) any {
		return faultValues(linked(log, append(list(gone), options...)...))(name)
	}
	at := func(e inventory.Entity) option {
		return func(c *finding.Linked) { c.Incident.Fault.Place = inventory.NewSet(&e) }
	}
	statedByError := func(c *finding.Linked) { c.Incident.Fault.Reason = c.Reason }
	path := func(node string) any {
		c := linked("failed 0 | no space left", fault("no-space", node))
		d := diagnosis.Diagnosis{Dial: &diagnosis.DialIncident{Path: []diagnosis.Hop{{Node: "t1"}, {Node: "r1"}, {Node: "b1"}}}}
		describeFault(&d, &finding.Advice{}, c, nil)
		return each(d.Dial.Path, func(h diagnosis.Hop) any { return h.State == diagnosis.StepFailed })
	}
	const two, refused = "failed@r1 0 peer=c1; up 0", "failed 1 3 1 peer=c1 port=1 | connection refused;"
	check(t, []row{
		{"ongoing", text(two, gone), "Controller c1 is down Is down. Start."},
		{"resolved", text(two, gone, resolved), "Controller c1 was down Was down. Review."},
		{"without a text, the lead remains", text(two, fault("other", "c1")), "Failure (c1) Meaning. Fix."},
		{"an error supplies the text", text("failed 0 | no space left", asRule("plain"), fault("no-space", "c1")), "The controller is full Full. List."},
		{"unless the fault has its own", text("failed 0 | no space left", gone, statedByError), "The controller is down Is down. Start."},
		{"or was inferred without an error", stepsOf(two, fault("no-space", "c1")), ""},
		{"a dial ends at the exhausted node", path("r1"), "[false true]"},
		{"if that is on its path", path("r2"), "[false false false]"},
		{"a single client", value("subject", "failed 0", func(c *finding.Linked) { c.Scope.Nodes[0].Kind = diagnosis.Client }), "the client"},
		{"the host of a node without a log", value("subject", two, at(inventory.Entity{Name: "x", Host: "h"})), "x (h)"},
		{"not of one with a log", value("subject", two, at(inventory.Entity{Name: "x", Host: "h", Logged: true})), "x"},
		{"not twice", value("subject", two, at(inventory.Entity{Name: "h", Host: "h"})), "h"},
		{"no error that shows a place", value("error", "failed 0 peer=c1 | bad address"), "no connection"},
		{"the most frequent error", value("error", refused+"failed 4 peer=c1 | no space left"), "refused"},
		{"a certificate error outweighs it", value("error", refused+"failed 0 peer=c1 | has expired"), "expired"},
		{"also that of the lead", value("error", refused+"failed 4 | has expired"), "expired"},
		{"the ports with errors", value("numbered-ports", refused+"failed 4 peer=c1 layer=link"), "control port (1)"},
		{"or else the first", value("numbered-ports", two), "control port"},
		{"the prevailing address", value("address", refused+"failed 0 peer=c2 port=2"), "c1:1"},
		{"or else the earliest", value("address", refused+"failed -1 0 1 peer=c2 port=2"), "c2:2"},
		{"an address in the text", value("address", "failed 0 peer=c1 | tcp h:7: connection refused"), "h:7"},
	})
}

func TestFindings_Impact(t *testing.T) {
	type inc = finding.Incident
	type impact = diagnosis.Impact
	// The incident consists of a failure at the router r9, and the lines of one more signature.
	statement := func(log string, in inc, im impact, options ...option) any {
		c := linked("named 0 peer=r9;"+log, append(options, incident(log[:strings.IndexAny(log, " @")]))...)
		in.Members = c.Incident.Members
		c.Incident, c.Impact = &in, &im
		return describeAll(c)[0].Impact.Statement
	}
	s1, t1, both := entities("s1"), entities("t1"), entities("t1", "t2")
	counts := func(services int, tallies ...diagnosis.DialTally) any {
		return dialCounts(&impact{Services: make([]string, services), Dials: tallies})
	}
	mapped := func(c *finding.Linked) {
		const host, affected = diagnosis.MapHost, diagnosis.MapAffected
		c.Map = &diagnosis.IncidentMap{Elements: []diagnosis.MapElement{{Name: "t5", Role: host, State: affected}, {Name: "t6", Role: host},
			{Name: "t7", State: affected}, {Name: "r9", Role: host, State: affected}, {Name: "tunneler", Role: host, State: affected}}}
	}
	check(t, []row{
		{"failing dials", statement("no-host@t1 0", inc{Services: s1, Dialers: t1}, impact{}), "Dials to service s1 fail, including those from t1."},
		{"a single log names no node", statement("no-host 0", inc{Services: s1, Dialers: t1}, impact{}, resolved, mapped), "Dials to service s1 failed."},
		{"no dials, and hosts not yet named", statement("up@t1 0", inc{Services: s1, Stranded: t1}, impact{}, mapped), "Access to service s1 is affected. Affected hosting tunneler: t5."},
		{"stranded clients", statement("up@t1 0", inc{Stranded: both}, impact{}, mapped), "t1 and t2 have no edge router, so they cannot dial or host services."},
		{"a stranded client in a single log", statement("up 0", inc{Stranded: t1}, impact{}, resolved), "The tunneler had no edge router, so it could not dial or host services."},
		{"one router is left", statement("up@t1 0", inc{Connected: t1}, impact{Routers: list("r1")}), "t1 is still connected to r1, now its only router."},
		{"only the API fails", statement("rejected@t1 0", inc{Connected: t1}, impact{Redundant: true}),
			"t1 cannot authenticate. It is still connected to an edge router, and every dial in the logs succeeded in the meantime."},
		{"other clients are named", statement("rejected@t1 0", inc{Connected: both}, impact{}), "t1 cannot authenticate. t1 and t2 are still connected to edge routers."},
		{"several API clients", statement("rejected@t1 0; rejected@t2 0", inc{}, impact{}), "t1 and t2 cannot authenticate."},
		{"a singular phrase does not fit them", statement("failed@t1 0; failed@t2 0 layer=api", inc{}, impact{}), ""},
		{"a vague failure says nothing", statement("vague@t1 0", inc{}, impact{Redundant: true}), "Every dial in the logs succeeded in the meantime."},
		{"a router is no client", statement("rejected@r1 0", inc{}, impact{}), ""},
		{"dials are counted", counts(1, diagnosis.DialTally{Failed: 2, Dials: 5}), " (at least 2 of 5 between the first and the last failure)"},
		{"a name and an ID may be one service", counts(2, diagnosis.DialTally{Failed: 3}, diagnosis.DialTally{Failed: 2, HasOnlyID: true}), " (at least 3)"},
		{"two names are not", counts(2, diagnosis.DialTally{Failed: 3}, diagnosis.DialTally{Failed: 2}), " (at least 5)"},
		{"without a total", counts(1, diagnosis.DialTally{Failed: 2}), " (at least 2)"},
		{"dials without a service", untracedDials(&impact{UntracedDials: 1200}), "At least 1,200 dials failed."},
		{"a few beside many", untracedDials(&impact{UntracedDials: 3, Dials: []diagnosis.DialTally{{Failed: 40}}}), ""},
		{"beside others", untracedDials(&impact{UntracedDials: 2, Dials: make([]diagnosis.DialTally, 1)}), "At least 2 more dials failed."},
		{"not a single one", counts(1, diagnosis.DialTally{Failed: 1}), ""},
		{"not for only some services", counts(2, diagnosis.DialTally{Failed: 2}), ""},
	})
}

func TestFindings_Reasoning(t *testing.T) {
	texts := func(log string, options ...option) []any {
		return each(described(log, options...).Reasoning, func(a diagnosis.Argument) any { return show(a.Text, a.Line) })
	}
	argued := func(a finding.Argument) any {
		return texts("failed 0 peer=c2", fault("gone", "c2"), func(c *finding.Linked) { a.Fault = c.Incident.Fault; c.Incident.Arguments = list(a, a) })[1:]
	}
	changed := func(log string, related bool, options ...option) any {
		c := linked(log, append(options, incident())...)
		c.Incident.Changes = []finding.Change{{Line: c.Scope.Of("edit")[0], Description: "A policy changed", Related: related}}
		d := describeAll(c)[0]
		return show(len(d.Changes), d.Summary, instructions(d.Remediation), quoted(d))
	}
	facts := []finding.Fact{{Text: "x", Line: &event.Match{Line: 7}}, {Text: "y"}}
	check(t, []row{
		{"one observation for each layer", texts("failed 0 1 1; named 0 layer=control; vague 0; no-host@t1 0", incident("named", "vague", "no-host")),
			"[Failure (logged by c1). 1 Failure (logged by t1). 5]"},
		{"a vague lead in a single log", texts("vague 0", incident()), "[Failure. 1]"},
		{"supported", argued(finding.Argument{Result: diagnosis.Supported, Facts: facts}), "[c2 is down, because x, and y. 7]"},
		{"refuted", argued(finding.Argument{Result: diagnosis.Refuted, Facts: facts}), "[that c2 is down, because x, and y. 7]"},
		{"unchecked", argued(finding.Argument{Result: diagnosis.Unchecked, Facts: facts}), "[whether c2 is down, because x, and y. 7]"},
		{"refuted without facts", argued(finding.Argument{Result: diagnosis.Refuted}), "[]"},
		{"supported only by its edges", argued(finding.Argument{Result: diagnosis.Supported, Unchecked: facts[1:]}), "[c2 is down. 1 whether its own log agrees, because y. 0]"},
		{"an unrelated change is only listed", changed("failed 5; edit 0", false), "1 Meaning. Fix. 1"},
		{"a related one is in the summary", changed("failed 5; edit 0", true), "1 Meaning. A policy changed 5m before the first logged failure. Fix. 1 2*"},
		{"until it is resolved", changed("failed 5; edit 5", true, resolved),
			"1 At the time: Meaning. A policy changed as the failures began. Fix. 1 2*"},
		{"a shutdown is quoted once", quoted(described("failed 0", fault("gone", "c1"), func(c *finding.Linked) { c.Incident.Fault.Trigger = c.Lines[0] })), "1*"},
		{"a schedule", described("failed 0", incident(), func(c *finding.Linked) { c.Incident.Schedule = &finding.Schedule{Every: 29 * time.Minute} }).Summary,
			"Meaning. It recurred about every 30m."},
	})
}

func TestFindings_Occurrences(t *testing.T) {
	titles := func(log string, options ...option) any {
		d := described(log, append(list(occurring(0, 100)), options...)...)
		return show(d.Occurrences[0].Title, "/", d.Occurrences[1].Title, "/", d.SharedTitle, d.PlacesDiffer)
	}
	// Each line is an incident, with a fault at the given node, if any.
	led := func(places ...string) option {
		return func(c *finding.Linked) {
			for i, m := range c.Lines {
				c.Incident = &finding.Incident{Occurrence: c.Occurrences[i], Members: list(failureOf(c, list(m)))}
				if c.Led = append(c.Led, c.Incident); i < len(places) {
					fault("gone", places[i])(c)
				}
			}
		}
	}
	const differing, refused = "failed 0 | no space left; up@c9 0;", "failed 100 | connection refused"
	since := func(second string) option {
		return withHistory("became-follower@c1 "+second+"s id=c1", "working@c1 900s")
	}
	check(t, []row{
		{"the same error", titles("failed 0 100 100 | no space left"), "/ / false"},
		{"no known error at first", titles("failed 0;" + refused), "Failure / Failure: refused / Failure false"},
		{"errors by frequency, without rare ones", titles("failed 0 1 1 | no space left; failed 2 | has expired; failed 3 12 1 | connection refused;" + refused),
			"Failure: refused; disk full / Failure: refused / Failure false"},
		{"one fault, whatever the errors", titles(differing+refused, led("r1", "r1")), "Router r1 is down / Router r1 is down / false"},
		{"only one has a fault", titles(differing+refused, led("r1")), "Router r1 is down / Failure: refused / Failure true"},
		{"one target", titles("named@r1 0 peer=c1; named@r2 100 peer=c1", led()), "Router r1 cannot reach c1 / Router r2 cannot reach c1 / false"},
		{"different observers", titles("failed@r1 0; failed@r2 100", led()), "/ / true"},
		{"it starts with the log", described("failed 1 9 1", since("0")).FromAtLeast, true},
		{"it starts later", described("failed 3 9 1", since("0")).FromAtLeast, false},
		{"one line has no pace", described("failed 0", since("0")).FromAtLeast, false},
	})
}

func TestFindings_CommonFactorOfDials(t *testing.T) {
	failing := func(options ...option) *finding.Linked {
		c := linked("failed 0", options...)
		c.Incident.Services = entities("s1")
		c.Scope.Dials = traceDials("dial@t1 1 9 1 at=client went=failed why=host~nobody-hosts service=s1; dial@t2 1.5 9 1 at=client went=ok service=s1")
		return c
	}
	summary := func(options ...option) any { return One(failing(options...), nil).Summary }
	hasAside := func(oneClient bool) bool {
		d := diagnosis.Diagnosis{Dial: &diagnosis.DialIncident{OneClient: oneClient}}
		describeShape(&d, failing(incident()))
		return d.Aside != ""
	}
	check(t, []row{
		{"it follows the cause", hasAside(false), true},
		{"unless the summary names the only client", hasAside(true), false},
		{"one client has all failures", summary(incident()), "Meaning. All 9 failed dials came from t1, while 8 other dials succeeded."},
		{"a known place makes that redundant", summary(fault("gone", "c1")), "Is down."},
	})
}
