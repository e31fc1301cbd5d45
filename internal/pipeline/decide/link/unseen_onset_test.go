package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestLocateOutage(t *testing.T) {
	// Dials show that a link is down. The second failure is blamed on its targets.
	const dials = "z link 0-30 r1> op=login; "
	check(t, func(s *scenario) any {
		for _, f := range s.failures() {
			f.Of.Incident = &finding.Incident{Members: []*finding.Failure{f}, Place: f.Targets, Fault: &finding.Fault{}}
		}
		locateOutage(s.linked)
		return s.linked[1].LocatesOutage
	}, []row{
		{"both predate the logs", dials + "a control 0-30 r2>c1 refused", "true"},
		{"the fault is not in the fabric", dials + "a backend 0-30 t2>b1 refused", "false"},
		{"the dials began later", "z link 20-30 r1> op=login; a control 0-30 r2>c1 refused; r1 logs 0", "false"},
		{"the same router's link times out later", dials + "a link 15-30 r1>r2 silence", "true"},
		{"too late for a timeout", dials + "a link 25-30 r1>r2 silence", "false"},
		{"a refusal shows at once", dials + "a link 15-30 r1>r2 refused", "false"},
		{"another kind of connection", dials + "a control 15-30 r1>c1 silence", "false"},
		{"another router's link", dials + "a link 15-30 r3>r2 silence; r3 logs 0", "false"},
		{"the link is back", dials + "a link 15-20 r1>r2 silence resolved", "false"},
	})
}
