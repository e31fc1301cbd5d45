package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Drops(t *testing.T) {
	const three = "a - 10 t1> unknown; b - 20 t1> unknown; y - 30 t1> unknown; "
	check(t, func(s *scenario) any { return list(Run(s.judged).Dropped, links) }, []row{
		{"a fourth unknown error", three + "z - 40 t1> unknown; no-host - 90 t1>", "z"},
		{"known findings do not count", "z - 90 t1>; " + three + "t1 logs 90", ""},
		{"conditional ones do not count", "z - 5 t1> unknown conditional; " + three + "t1 logs 90", "z"},
		{"a conditional finding that explains nothing", "a - 10 t1> conditional", "a"},
		{"not one that explains another", "a - 10 t1> conditional; z - 10 t1> symptom", ""},
		{"a replaced finding", "a - 10 c1> rule includes=z; z - 10 c1> rule", "z"},
	})
}

func TestRun_Roles(t *testing.T) {
	const first = "a api 200 t1> rule; "
	const onlyA, onlyZ, both = "a root-cause; z contributing", "a contributing; z root-cause", "a root-cause; z root-cause"
	check(t, func(s *scenario) any {
		return s.report(func(c *finding.Linked) string { return words(c.ID, c.Role) })
	}, []row{
		{"a second signature contributes", first + "z link 10 r1> resolved", onlyA},
		{"a rule names a cause", first + "z link 10 r1> resolved rule", both},
		{"a check names a cause", first + "z - ? r1> check", both},
		{"a bug names a cause", first + "z link 10 r1> resolved bug", both},
		{"a fault names a cause", first + "z link 10 r1>r2 resolved refused", both},
		{"a resource error names a cause", first + "z link 10 r1> resolved memory", both},
		{"each cluster has a root cause", first + "z link 200 r1> elsewhere", both},
		{"an effect", first + "z edge 200 t1>", "a root-cause; z consequence"},
		{"a routine event", "a raft 10 c1> rule transient", "a transient"},
		{"the first in rank", "a link 10 r1> resolved; z api 200 t1>", onlyZ},
	})
	check(t, func(s *scenario) any {
		a, z := s.linked[0], s.linked[1]
		if assignRoles(s.linked); a.ID != "a" {
			a, z = z, a
		}
		return words("a", a.Role+";", "z", z.Role)
	}, []row{
		{"without times the first line", "z - ? t1>; a - ? t1>", onlyZ},
		{"with times the rank", "z - 10 t1>; a - 10 t1>", onlyA},
		{"not a less severe line", "z - ? t1> warning; a - ? t1>", onlyA},
		{"not an unknown line", "z - ? t1> unknown; a - ? t1>", onlyA},
		{"not another log's line", "z - ? t2>; a - ? t1>", onlyA},
		{"not a less certain line", "z - ? t1>; a - ? t1> confidence=certain", onlyA},
		{"an error confirms the line before it", "z - ? t1> unconfirmed; a - ? t1> confidence=certain", onlyZ},
		{"unless that is a symptom", "z - ? t1> unconfirmed symptom; a - ? t1> confidence=certain", onlyA},
		{"the last failed command", "a - 10 t1> command; z - 20 t1> command", onlyZ},
		{"not a command in another terminal", "a - 10 t1> command; z - 20 t2> command", onlyA},
		{"not a command that later worked", "a - 10 t1> command; z - 20 t1> command resolved", onlyA},
		{"not a later log line", "a - 10 t1> command; z - 20 t1>", onlyA},
	})
}

func TestRun_DatesChecks(t *testing.T) {
	check(t, func(s *scenario) any {
		s.judged[0].Count = 0 // a check is not counted before this stage
		c := Run(s.judged).All[0]
		return words(c.Status(), period(c.First.Time, c.Last.Time), c.Count)
	}, []row{
		{"by the finding that it explains", "a - ? c1> check explains=z; z - 10-12 c1>", "ongoing 10-12 3"},
		{"else by its own lines", "a - 5,6 c1> check; z - 10-12 c1>", "unknown 5-6 2"},
		{"not by a finding without times", "a - 5,6 c1> check explains=z; z - ? c1>", "unknown 5-6 2"},
		{"not by another check", "a - 5,6 c1> check explains=z; z - 10 c1> check", "unknown 5-6 2"},
	})
}

func TestRun_AdoptsPrecedingReason(t *testing.T) {
	const failure = "; a api 10 t1> op=sync"
	check(t, func(s *scenario) any {
		if m := Run(s.judged).Found[0].Preceding; m != nil {
			return m.Signature
		}
		return "none"
	}, []row{
		{"from an unknown line", "z - 10 t1> unknown refused" + failure, "z"},
		{"from a consequence", "z edge 10 t1> refused" + failure, "z"},
		{"from the first of two", "y - 10 t1> unknown dns; z - 10 t1> unknown refused" + failure, "y"},
		{"not a consequence's unclassified error", "z edge 10 t1> eof" + failure, "none"},
		{"not an unknown error", "z - 10 t1> unknown" + failure, "none"},
		{"not from a distant line", "z - 9.5 t1> unknown refused" + failure, "none"},
		{"not without an operation", "z - 10 t1> unknown refused; a api 10 t1>", "none"},
		{"not for a rule", "z - 10 t1> unknown refused" + failure + " rule", "none"},
	})
}
