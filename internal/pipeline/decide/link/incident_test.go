package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

// reporting runs the stage, and describes every finding.
func reporting(describe func(*finding.Linked) string) func(*scenario) any {
	return func(s *scenario) any { return s.report(describe) }
}

// onFirst runs the stage, and describes the first candidate of the scenario.
func onFirst(describe func(*finding.Linked) any) func(*scenario) any {
	return func(s *scenario) any { return describe(Run(s.judged).All[0]) }
}

func TestRun_LinksIncidents(t *testing.T) {
	const linksDown = "a link 10-30 r1>r2 resolved; "
	check(t, reporting(func(c *finding.Linked) string {
		return words(links(c), when(c.Transient, "routine"), when(c.AlsoFollows, "also follows"))
	}), []row{
		{"an effect follows its cause", "a control 10-30 r1>c1; z link 11 r2>r1", explained},
		{"information is no effect", "a control 10-30 r1>c1; z link 11 r2>r1 info", apart},
		{"an unknown error is an effect", "a control 10 r1>c1; z - 12 r1> unknown", explained},
		{"an unknown exit is not", "a control 10 r1>c1; z - 12 r1> unknown exits", apart},
		{"an unknown cause stays the origin", "a - 10 t1> unknown; z api 10 t1> symptom", explained},
		{"a declared chain stays", "a raft 10 c1> rule explains=y; y api 10 c1> rule explains=z; z edge 10 c1> rule",
			"a explains=y; y<a explains=z; z<y"},
		{"a check keeps its consequence", "a control 10 r1>; b - ? r1> check explains=z; z link 10 r1>", "a; b explains=z; z<b"},
		{"an unknown cause keeps its consequence", "a control 8 r1>; b - 10 r1> unknown; z link 10 r1> symptom",
			"a; b explains=z; z<b"},
		{"a declared cause leads from a later layer", "a api 10 c1> rule explains=z; z raft 10 c1> rule", explained},
		{"a declared resource error leads another", "a api 11 c1> rule memory explains=z; z raft 10 c1> rule memory", explained},
		{"a resource error reverses a declared link", "a api 10 c1> rule memory; z raft 10 c1> rule explains=a", explained},
		{"a finding leads one incident and follows in another", "a control 10 r1> resolved; z link 10 r1> resolved; z link 200 r1>",
			"a; z also follows"},
		{"two runs in one incident", "a control 10 r1>; a control 200 r1>", "a"},
		{"a slow upgrade breaks something", "a raft 10-40 c1> rule transient read-only; z api 20 t1>c1", explained},
		{"a slow upgrade breaks nothing", "a raft 10-40 c1> rule transient read-only resolved; z api 200 t1>c1", "a routine; z"},
		{"a quick upgrade causes nothing", "a raft 10-20 c1> rule transient read-only; z api 15 t1>c1", "a routine; z"},
		{"two quick upgrades cause nothing", "a raft 10-40 c1> rule transient; z api 11 t1>c1", "a routine; z"},
		{"an outage outlasts a slow upgrade", "a raft 10-40 c1> rule transient read-only resolved; z api 40-90 t1>c1", "a routine; z"},
		{"a link outage during link failures", linksDown + "z link 15 r2> rule transient resolved", explained},
		{"a link outage on another router", linksDown + "z link 15 r3> rule transient", "a; z routine"},
		{"a link outage at another time too", linksDown + "z link 15 r2> rule transient; z link 90 r2>", "a; z routine"},
		{"a link outage during other failures", "a api 10-30 r2>; z link 15 r2> rule transient", "a; z routine"},
		{"another routine event during link failures", linksDown + "z api 15 r2> rule transient", "a; z routine"},
	})
}

func TestRun_Occurrences(t *testing.T) {
	check(t, reporting(func(c *finding.Linked) string {
		return words(c.ID, list(c.Occurrences, course), when(c.IsStale(), "stale"))
	}), []row{
		{"the lead starts with the first failure", "a control 12 r1>; z link 10 r1>", "a ongoing 10-; z ongoing 10-"},
		{"the lead ends with the last effect", "a control 10 r1> resolved; z link 10-20 r1> resolved", "a resolved 10-20; z resolved 10-20"},
		{"an effect keeps the lead ongoing", "a control 10 r1> unclear stale; z link 10-20 r1>", "a ongoing 10-; z ongoing 10-"},
		{"an effect ends with its incident", "a control 10 r1> resolved=20; z link 11 r1> unclear stale", "a resolved 10-20; z resolved 11-20"},
		{"an unclear finding stays stale", "a control 10 r1> unclear stale", "a unknown 10- stale"},
		{"an unclear finding does not become stale", "a control 10 r1> unclear", "a unknown 10-"},
		{"the history dates its own conclusions", "a host 10 c1> resolved=20; z raft 11 c1> history", "a resolved 10-20; z ongoing 11-"},
		{"a lone finding keeps its occurrences", "a api 10 t1> resolved; a api 30 t1>", "a resolved 10-10; ongoing 30-"},
		{"repeated crashes are one occurrence", "a process 10 t1> resolved; a process 30 t1>", "a ongoing 10-"},
		{"effects join the lead's occurrences", "a api 10 t1> resolved; a api 30 t1>; z edge 10-30 t1>", "a ongoing 10-; z ongoing 10-"},
		{"silence ends a lone finding", "a api 10-30 t1>; t1 logs 60", "a resolved 10-30"},
		{"a successful dial ends a lone finding", "a dial 10-14 t1>s1 op=dial; t2 dials 16 s1", "a resolved 10-16"},
		{"an effect ends with each incident", "a api 10 t1> resolved=20; a api 200 t1>; z edge 11 t1> unclear; z edge 201 t1>",
			"a resolved 10-20; ongoing 200-; z resolved 11-20; ongoing 201-"},
	})
}

func TestRun_ReportedIncident(t *testing.T) {
	const twice = "a api 10 t1> resolved=14; a api 110 t1> resolved=116; "
	check(t, onFirst(func(c *finding.Linked) any {
		text := words(statusOf(c.Status()), clock(c.From.Time), c.Pattern)
		if s := c.Incident.Schedule; s != nil {
			return words(text, "every", s.Every.Minutes())
		}
		return text
	}), []row{
		{"the last of equals", twice + "t1 logs 120", "resolved 110"},
		{"the worst status", "a api 10 t1> unclear; a api 110 t1> resolved", "unknown 10"},
		{"three turns make a schedule", twice + "a api 210 t1>", "ongoing 10 periodic every 100"},
		{"a resolved schedule", twice + "a api 210 t1> resolved", "resolved 210 every 100"},
		{"irregular turns", twice + "a api 250 t1>", "ongoing 250"},
		{"a turn on another node", twice + "a api 210 t2>", "ongoing 210"},
		{"one fault under several messages", "a api 210 t1> disk-full; z api 10 t1> disk-full resolved=14; z api 110 t1> disk-full resolved=116",
			"ongoing 10 periodic every 100"},
	})
}

func TestRun_SeverityOfLead(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any { return words(c.Severity, when(!c.ProvisionalAt.IsZero(), "provisional")) }), []row{
		{"a worse effect raises it", "a api 10 t1> warning; z edge 11 t1>", "error"},
		{"a lesser effect does not lower it", "a api 10 t1>; z edge 11 t1> warning", "error"},
		{"a vague effect does not raise it", "a api 10 t1> warning; z edge 11 t1> symptom", "warning"},
		{"any effect makes an upgrade a problem", "a raft 10-40 c1> rule transient read-only info; z edge 11 t1> symptom", "error"},
		{"a client has no router", "a edge 10-20 t1> warning; t1 starts 0; t1 loses 10 r1", "error"},
		{"a Raft incident stops a service", "a raft 10 c1> history; z dial 11 t1>s1", "critical"},
		{"a Raft incident stops none", "a raft 10 c1> history", "error"},
		{"a Raft signature is not the whole cluster", "a raft 10 c1>; z dial 11 t1>s1", "error"},
		{"a confirmed effect confirms it", "a api 10 t1> provisional; z edge 11 t1>", "error"},
		{"a provisional effect does not", "a api 10 t1> provisional; z edge 11 t1> provisional", "error provisional"},
	})
}

func TestRun_LinesOfLead(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any { return words(c.Count, "in", period(c.First.Time, c.Last.Time)) }), []row{
		{"retries at the same layer count", "a api 10 t1>; z api 11-13 t1>", "4 in 10-13"},
		{"effects at a later layer do not", "a api 10 t1>; z edge 11-13 t1>", "1 in 10-13"},
		{"messages about one event do not", "a api 10 t1>; z api 10 t1>", "1 in 10-10"},
		{"a rule keeps its count", "a api 10 t1> rule; z api 11-13 t1>", "1 in 10-13"},
		{"a crash keeps its count", "a process 10 t1>; z process 11-13 t1>", "1 in 10-13"},
		{"a recovery is not a line", "a api 10 t1> resolved=20; z edge 11-13 t1>", "1 in 10-13"},
		{"effects after the recovery are cut off", "a raft 10 c1> history resolved=12; z edge 11-13 t1>", "1 in 10-12"},
		{"lines in another's incident are left to it", "z link 10 r1> resolved; z link 200 r1>; a control 10 r1> resolved", "1 in 200-200"},
		{"a rule keeps all its lines", "z link 10 r1> rule resolved; z link 200 r1>; a control 10 r1> resolved", "2 in 10-200"},
	})
}

func TestNarrow_Reason(t *testing.T) {
	check(t, func(s *scenario) any {
		c := s.linked[0]
		c.Reason = s.Rules.InnermostReason("error dns")
		narrow(c, c.Lines)
		return c.Reason.ID
	}, []row{
		{"stays if a remaining line has it", "a api 10 t1> op=login dns; a api 11 t1> refused", "dns"},
		{"is otherwise that of the last line", "a api 10 t1> op=login eof; a api 11 t1> refused", "refused"},
	})
}

func TestMergeByFault(t *testing.T) {
	check(t, func(s *scenario) any {
		f := s.failures()
		return describeGroups(s.net.mergeByFault([]*group{newGroup(f[0]), newGroup(f[1])}))
	}, []row{
		{"one fault at one time", "a api 10 t1> disk-full; z api 25 t1> disk-full", "a+z"},
		{"much later", "a api 10 t1> disk-full; z api 35 t1> disk-full", "a z"},
		{"much earlier", "a api 35 t1> disk-full; z api 10 t1> disk-full", "a z"},
		{"at a displaced time", "a api 10 t1> disk-full; z api 900 t1> disk-full" + threeLogs, "a+z"},
		{"in another place", "a api 10 t1> disk-full; z api 10 t2> disk-full", "a z"},
		{"lookups fail on two nodes in turn", "a edge 10-60 t1>r1,r2 dns; z link 25-60 r3>r1,r2 dns", "z+a"},
		{"lookups fail hours apart", "a edge 10-300 t1>r1,r2 dns; z link 200-300 r3>r1,r2 dns", "a z"},
		{"no fault", "a api 10 t1>; z api 10 t1>", "a z"},
	})
}

func TestRun_SeparatesFaults(t *testing.T) {
	const twoFaults = "a link 10 r1>r2 refused resolved; a link 500 r1>r3 refused; "
	check(t, reporting(func(c *finding.Linked) string {
		return words(c.ID+":", list(c.Led, func(inc *finding.Incident) string { return describeFault(inc.Fault) }))
	}), []row{
		{"another signature leads the earlier fault", twoFaults + "z edge 10 t1>r2 resolved", "a: refusing r3; z: refusing r2"},
		{"a rule cannot", twoFaults + "z edge 10 t1>r2 resolved rule", "a: refusing r2; refusing r3; z:"},
		{"the lead of another incident cannot", twoFaults + "z edge 10 t1>r2 resolved; z edge 100 t1> resolved",
			"a: refusing r2; refusing r3; z: none"},
		{"the lead of the same fault can", twoFaults + "z edge 10 t1>r2 resolved; z edge 100 t1>r2 refused resolved",
			"a: refusing r3; z: refusing r2; refusing r2"},
		{"one fault keeps its lead", "a link 10 r1>r2 refused resolved; a link 500 r1>r2 refused; z edge 10 t1>r2 resolved",
			"a: refusing r2; refusing r2; z:"},
		{"an incident without a fault keeps its lead", "a link 10 r1> resolved; a link 500 r1>r2 refused; z dial 10 t1> resolved",
			"a: none; refusing r2; z:"},
	})
}

func TestRun_MemberStaysDownAfterQuorumReturns(t *testing.T) {
	const quorum = "a raft 10 c3>c1,c2 history resolved=11; "
	check(t, func(s *scenario) any {
		return s.report(func(c *finding.Linked) string { return words(c.ID, statusOf(c.Status())) })
	}, []row{
		{"retries go on", quorum + "z control 10-30 r1>c1 refused retried", "a resolved; z ongoing"},
		{"for five minutes", quorum + "z control 10-16 r1>c1 refused retried", "a resolved; z ongoing"},
		{"retries end with it", quorum + "z control 10-12 r1>c1 refused retried", "a resolved; z resolved"},
	})
}

func TestIsAspectOf(t *testing.T) {
	const whole = "a link 10-60 r1,r2>r3 silence resolved; "
	check(t, func(s *scenario) any {
		var groups []*group
		for _, f := range s.failures() {
			g := newGroup(f)
			g.Fault, groups = &finding.Fault{Place: f.Targets, Edges: f.Edges}, append(groups, g)
		}
		return isAspectOf(groups[1], groups[0])
	}, []row{
		{"a client meets the same fault later", whole + "b edge 40-45 t1>r3 silence", "true"},
		{"at another router", whole + "b edge 40-45 t1>r4 silence", "false"},
		{"with another error", whole + "b edge 40-45 t1>r3 refused", "false"},
		{"it outlasts the fault", whole + "b edge 40-70 t1>r3 silence", "false"},
	})
}
