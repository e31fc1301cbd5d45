package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_OrderlyStop(t *testing.T) {
	const stop = "a link 10-30 r1,r2>r3 refused; r3 stops 9.9"
	const works = "; t2 dials 0-40 s1"
	check(t, func(s *scenario) any { return s.report(func(c *finding.Linked) string { return c.ID }) }, []row{
		{"the logs may lack the failed dials", stop, "a"},
		{"the router was then deleted", stop + "; c1 deletes 20 r3", ""},
		{"another one was", stop + "; c1 deletes 20 r2", "a"},
		{"it was deleted while it ran", stop + "; c1 deletes 5 r3", "a"},
		{"dials kept working", stop + works, ""},
		{"but other requests failed", stop + works + "; z api 20-28 t1>c1 op=login expired", "a; z"},
		{"those had failed before", stop + works + "; z api 1-2 t1>c1 op=login expired resolved", "z"},
		{"a controller's stop costs a voter", "a control 10-30 r1,r2>c1 refused; c1 stops 9.9" + works, "a"},
	})
}

func TestIsFreshShutdown(t *testing.T) {
	check(t, func(s *scenario) any { return isFreshShutdown(s.failures()[0]) }, []row{
		{"the target has just shut down", "a link 10 r1>r3 provisional; r3 stops 10", "true"},
		{"it did so earlier", "a link 10 r1>r3 provisional; r3 stops 5", "false"},
		{"it is running", "a link 10 r1>r3 provisional; r3 logs 10", "false"},
		{"too long ago for a restart", "a link 10-30 r1>r3; r3 stops 10", "false"},
	})
}
