package link

import (
	"cmp"
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Changes(t *testing.T) {
	const edit, restart = "; c1 edits 25 no-router", "; r1 logs 0; r1 starts 25"
	check(t, onFirst(func(c *finding.Linked) any {
		return list(c.Incident.Changes, func(c finding.Change) string { return cmp.Or(when(c.Related, "trigger"), "listed") })
	}), []row{
		{"an edit that can break the layer", "a edge 30-40 t1>" + edit, "trigger"},
		{"an edit of another kind", "a link 30-40 r1>" + edit, "listed"},
		{"an edit long before", "a edge 36-40 t1>" + edit, ""},
		{"an edit after the onset", "a edge 24.5 t1>" + edit, ""},
		{"no edit causes a network error", "a edge 30-40 t1> silence" + edit, "listed"},
		{"no edit causes a known fault", "a edge 30-40 t1>r1 gateway" + edit, "listed"},
		{"no edit causes a cluster's problem", "a edge 30-40 c1> history" + edit, "listed"},
		{"no edit causes a crash", "a process 30-40 t1>; t1 fails 35 s1 server; c1 edits 25 server", "listed"},
		{"an edit of the failing service", "a dial 30-40 t1>s1; t1 fails 35 s1 server; c1 edits 25 server s1", "trigger"},
		{"an edit of another service", "a dial 30-40 t1>s1; t1 fails 35 s1 server; c1 edits 25 server s2", "listed"},
		{"an edit of another step", "a dial 30-40 t1>s1; t1 fails 35 s1 server; c1 edits 25 path s1", "listed"},
		{"a config can break the backend address", "a backend 30-40 t1>s1 dns; t1 fails 35 s1 server; c1 edits 25 server s1", "trigger"},
		{"but no other address", "a dial 30-40 t1>s1 dns; t1 fails 35 s1 server; c1 edits 25 server s1", "listed"},

		{"a restart of the only node", "a link 30 r1>" + restart, "trigger"},
		{"a restart that ends just after the onset", "a link 24.5 r1>; r1 stops 24.5" + restart, "trigger"},
		{"but not one that follows a crash", "a link 24.5 r1>" + restart, ""},
		{"a restart of the node at fault", "a link 30-40 r2,r3>r1 trust" + restart, "trigger"},
		{"a restart before a full disk", "a host 30-40 r1> disk-full" + restart, "trigger"},
		{"a restart of another node", "a link 30-40 r2>" + restart, "listed"},
		{"the startup that opens a log", "a link 30-40 r1>; r1 starts 25", "listed"},
		{"several nodes fail alike", "a link 30-40 r1,r2>" + restart, "listed"},
		{"an observation singles out no node", "a control 30 c1>r1,r2,r3; t1 logs 0; c1 logs 0; c1 starts 25", "listed"},
		{"packets are lost", "a link 30-40 r1> silence" + restart, "listed"},
		{"packets to the node are lost", "a control 30 c1>r1; z link 30-40 r2,r3>r1 silence" + restart, "listed"},
		{"a later shutdown is the trigger", "a link 30-40 r2>r1 refused; r1 stops 29" + restart, "listed"},
		{"a backend fails", "a backend 30-40 r1>" + restart, "listed"},
		{"the history has weighed restarts", "a raft 30-40 r1> history" + restart, "listed"},
		{"a single crash", "a process 30 r1>" + restart, "listed"},
		{"repeated crashes", "a process 30,31 r1>" + restart, "trigger"},
	})
}

func TestRun_KnownCause(t *testing.T) {
	const rejected = "a edge 300-310 t1>; "
	check(t, onFirst(func(c *finding.Linked) any {
		if m := c.Incident.Cause; m != nil {
			return words(clock(m.At), joined(c.Incident.CauseOn))
		}
		return ""
	}), []row{
		{"a line that produces such failures", rejected + "c1 causes 295", "295"},
		{"longer before than an edit", rejected + "c1 causes 285", "285"},
		{"too long before", rejected + "c1 causes 275", ""},
		{"after the onset", rejected + "c1 causes 300.5", ""},
		{"the first line of the last burst", rejected + "c1 causes 290,295,295.5", "295"},
		{"routine", rejected + "c1 causes 5-295/10", ""},
		{"one earlier burst is no routine", rejected + "c1 causes 5-25,295", "295"},
		{"on a node that is not involved", rejected + "r1 causes 295", ""},
		{"about a node of the incident", "a edge 300-310 t1>r1; c1 causes 295 r1", "295 r1"},
		{"about another node", "a edge 300-310 t1>r1; c1 causes 295 r2", ""},
		{"another layer fails", "a link 300-310 r1>; c1 causes 295", ""},
		{"a network error", "a edge 300-310 t1> silence; t1 causes 295", ""},
		{"a process is down", "a link 300-310 r2>r1 refused; r1 causes 298; r1 stops 299", "298"},
	})
}

func TestRun_LastEdits(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any { return len(c.Incident.LastEdits) }), []row{
		{"an edit as it ended", "a edge 30-40 t1> resolved=41; c1 edits 40.5 no-router", "1"},
		{"an earlier one", "a edge 30-40 t1> resolved=41; c1 edits 35 no-router", "0"},
		{"one that does not bear on it", "a link 30-40 r1> resolved=41; c1 edits 40.5 no-router", "0"},
		{"it has not ended", "a edge 30-40 t1>; c1 edits 40 no-router", "0"},
	})
}
