package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestIdentityTurnedOff_IsRepairOnlyIfReplaced(t *testing.T) {
	t.Parallel()

	const (
		starts  = "anna: 08:00 tunneler-starts anna er1"
		works   = starts + ", 08:00:01 identity-works old wiki"
		fails   = ", 09:00:05..09:10/20s identity-refused old"
		enrolls = ", 09:11 identity-enrolls new"
		hasWiki = ", 09:11:01 identity-works new wiki"
		hasMail = ", 09:11:01 identity-works new mail"
		goesOff = ", 09:10:05..09:15/20s identity-refused old, 09:16 identity-is-off old, 09:17..09:50 tunneler-runs"
	)
	tests := map[string]struct {
		before, repair string
		isRepaired     bool
	}{
		"another has its service":        {works + restartsAt("09:00"), hasWiki, true},
		"it drops its own service":       {works, hasWiki + ", 09:16 identity-off er1 wiki, 09:16 service-removed wiki", true},
		"its services are unknown":       {starts, enrolls + hasWiki, true},
		"there is no other":              {works, "", false},
		"its dials stop with it":         {works + ", 09:00:10..09:10/10s dial-unauthenticated wiki", ", 09:10:10..09:15:50/10s dial-unauthenticated wiki, 09:16 identity-off er1 wiki", false},
		"nor after a restart":            {works, restartsAt("09:20") + ", 09:20:02 identity-is-off old", false},
		"the other has another service":  {works, enrolls + hasMail, false},
		"the other lacks one service":    {works + ", 08:00:02 intercepts mail", enrolls + hasWiki, false},
		"the other is not known as new":  {starts, hasMail, false},
		"the other fails too":            {works, hasWiki + ", 09:14 identity-refused new", false},
		"a third identity keeps failing": {works, hasWiki + ", 09:14 identity-refused third", false},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			before := writeEntries(t, c.before+fails)
			after := writeEntries(t, c.before+fails+c.repair+goesOff)

			for _, flag := range []string{"--ongoing", "--after=" + before} {
				if code, out, _ := zlogtest.Run(t, "", "diagnose", after, flag); (code == 0) != c.isRepaired {
					t.Errorf("with %s: exit status %d, want repaired=%v:\n%s", flag, code, c.isRepaired, out)
				}
			}
		})
	}
}

func TestIdentityTurnedOff_AfterBriefFailures(t *testing.T) {
	t.Parallel()
	const failing = "anna: 08:00 tunneler-starts anna er1, 08:00:01 identity-works old wiki, " +
		"09:00..09:04/20s identity-refused old, 09:01:10 identity-works new wiki"
	after := writeEntries(t, failing+", 09:05 identity-is-off old, 09:06 tunneler-runs")
	code, out, _ := zlogtest.Run(t, "", "diagnose", after, "--after", writeEntries(t, failing))
	if code != 0 || !strings.Contains(out, "replaced its failing identity") {
		t.Errorf("exit status %d, want 0 and the replacement as proof:\n%s", code, out)
	}
}
