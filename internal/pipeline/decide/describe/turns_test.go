package describe

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

// A story is the incidents in the logs of one network.
type story struct{ *finding.Scope }

func newStory(log string) story {
	return story{logtest.NewNetwork(testRules(), "up@t2 -60; up@t2 500;"+log)}
}

// fault returns a finding that leads an incident of some services for each occurrence. t2 is involved in all.
func (s story) fault(services string, all ...diagnosis.Occurrence) *finding.Linked {
	c := linked("failed 0")
	for _, o := range all {
		incident()(c)
		c.Incident.Occurrence, c.Incident.Services, c.Incident.Involved = o, entities(strings.Fields(services)...), list("t2")
		c.Scope, c.Led, c.From, c.Until, c.Impact = s.Scope, append(c.Led, c.Incident), o.From, o.Until, &diagnosis.Impact{}
		logtest.SetStatus(&c.Course, o.Status)
		for service := range strings.FieldsSeq(services) {
			c.Impact.Dials = append(c.Impact.Dials, s.Dials.Tally(service, o.From.Time, o.End()))
		}
	}
	return c
}

// tell returns the last of some findings, with the account of its outage.
func tell(found ...*finding.Linked) diagnosis.Diagnosis {
	var out []finding.Described
	for _, c := range found {
		out = append(out, finding.Described{Diagnosis: *c.Outline()})
	}
	tellOutages(found, out)
	return out[len(out)-1].Diagnosis
}

// turns prints the kind and the minute of each turn in that account.
func turns(found ...*finding.Linked) string {
	kinds := map[diagnosis.TurnKind]string{diagnosis.FaultBegan: "fault", diagnosis.DialsWorked: "works", diagnosis.NodeRestarted: "start", diagnosis.Edited: "edit"}
	return show(each(tell(found...).WhatHappened, func(t diagnosis.Turn) any { return show(kinds[t.Kind], logtest.Since(t.Time.Time)) })...)
}

func endedAt(from, until float64) diagnosis.Occurrence { return logtest.Resolved(from, until, until) }

// restarts returns the lines of an orderly restart of t2 at each of some minutes.
func restarts(at ...float64) (log string) {
	for _, n := range at {
		log += fmt.Sprintf("router-stopping@t2 %v; launched@t2 %v; router-starting@t2 %[2]v;", n-.1, n)
	}
	return log
}

func failedDials(times string) string {
	return "dial@t2 " + times + " 1 at=host went=failed why=server~refused service=s1;"
}

func TestTellOutages_Phases(t *testing.T) {
	s := newStory("")
	first := s.fault("s1", endedAt(0, 20))
	then := func(services string, from float64, options ...option) *finding.Linked {
		c := s.fault(services, logtest.Ongoing(from, from+5))
		for _, apply := range options {
			apply(c)
		}
		return c
	}
	own := func(c *finding.Linked) { c.Incident.Lead().Own = true }
	relapses := list(endedAt(0, 5), endedAt(20, 25), endedAt(40, 45), endedAt(60, 65))
	check(t, []row{
		{"the same service within an hour", turns(first, then("s1", 80)), "fault 0 fault 80"},
		{"later", turns(first, then("s1", 81)), ""},
		{"another service within ten minutes", turns(first, then("s2", 30)), "fault 0 fault 30"},
		{"another service later", turns(first, then("s2", 31)), ""},
		{"in the middle of a long outage", turns(s.fault("s1", endedAt(0, 200)), then("s1", 100)), ""},
		{"both begin at once", turns(first, then("s1", 1)), ""},
		{"in another cluster", turns(newStory("").fault("s1", endedAt(0, 20)), then("s1", 30)), ""},
		{"a node's own fault needs no service", turns(first, then("", 30, own)), "fault 0 fault 30"},
		{"other faults do", turns(first, then("", 30)), ""},
		{"and so does the outage", turns(then("", 20, own), then("", 30, own)), ""},
		{"a consequence", turns(first, then("s1", 30, causedBy(first))), ""},
		{"a fault on a schedule", turns(first, then("s1", 30, func(c *finding.Linked) { c.Incident.Schedule = &finding.Schedule{} })), ""},
		{"a rising rate", turns(first, then("s1", 30, func(c *finding.Linked) { c.Pattern = diagnosis.Rising })), ""},
		{"a Raft incident", turns(first, then("s1", 30, func(c *finding.Linked) { c.Incident.Lead().Layer = diagnosis.RaftLayer })), ""},
		{"three occurrences are phases", turns(s.fault("s1", relapses[:3]...)), "fault 0 fault 20 fault 40"},
		{"four are a pattern", turns(s.fault("s1", relapses...)), ""},
	})
}

func TestTellOutages_Turns(t *testing.T) {
	twice := func(log string) *finding.Linked {
		return newStory(failedDials("0 9")+failedDials("30 39")+log).fault("s1", endedAt(0, 10), logtest.Ongoing(30, 39))
	}
	works := func(times string) string { return "dial@t2 " + times + " 1 at=host went=ok service=s1;" }
	counts := each(tell(twice("")).WhatHappened, func(t diagnosis.Turn) any { return mentioned(t.What) })
	isRecovery := func(at float64, isCause bool, o diagnosis.Occurrence) bool {
		return endsOneOf(diagnosis.Evidence{Time: stamp(at), Key: isCause}, list(phase{Occurrence: o}))
	}
	check(t, []row{
		{"dials work in between", turns(twice(works("12 20"))), "fault 0 works 12 fault 30"},
		{"only after the next fault", turns(twice(works("50 60"))), "fault 0 fault 30"},
		{"the last restart during a phase", turns(twice(restarts(4, 8))), "fault 0 start 8 fault 30"},
		{"restarts outside the phases", turns(twice(restarts(-20, 20))), "fault 0 fault 30"},
		{"only a phase that ended has a count of dials", counts, list("10", "")},
		{"a clue at the end of an earlier phase is its recovery", isRecovery(12, false, endedAt(0, 10)), true},
		{"a later one is not", isRecovery(14, false, endedAt(0, 10)), false},
		{"nor is a known cause", isRecovery(12, true, endedAt(0, 10)), false},
	})
}

func TestChangesAround(t *testing.T) {
	around := func(log string, options ...option) string {
		c := newStory(log).fault("s1", endedAt(20, 40))
		for _, m := range c.Scope.Of("edit") {
			c.Incident.Changes = append(c.Incident.Changes, finding.Change{Line: m, Related: m.Text == ""})
		}
		for _, apply := range options {
			apply(c)
		}
		return turns(c)
	}
	check(t, []row{
		{"the last start before the onset", around(restarts(12, 15, 37.5, 39)), "start 15"},
		{"a start at that very time", around(restarts(20, 40)), "start 20"},
		{"one at the end, with the same version", around(restarts(40.5)), ""},
		{"starts at other times", around(restarts(9, 30, 42)), ""},
		{"the evidence has the last edit", around("edit 15; edit 18"), "edit 15"},
		{"an unrelated edit", around("edit 15 | other; edit 18"), ""},
		{"a start is no edit", around(restarts(15) + "edit@t2 12; edit@t2 15; edit 18"), "edit 12 start 15"},
		{"the closest three", around("edit 13 18 1"), "edit 15 edit 16 edit 17"},
		{"a consequence", around(restarts(15), causedBy(linked("notice 0"))), ""},
		{"a fault on a schedule", around(restarts(15), func(c *finding.Linked) { c.Incident.Schedule = &finding.Schedule{} }), ""},
	})
}
