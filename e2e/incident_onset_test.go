package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestOnset_IsNotWhereTheLogsBegin(t *testing.T) {
	t.Parallel()
	refused, loop := "09:00..09:10/20s backend-fails wiki connection_refused", "09:00..09:10/30s identity-awaited gw1"
	for name, tc := range map[string]struct {
		log      []string
		predates bool
	}{
		"dials fail at once":  {[]string{"09:00..09:10/20s dial-arrives wiki", refused}, true},
		"dials work at first": {[]string{"08:55..09:10/20s dial-arrives wiki", refused}, false},
		"within a crash loop": {[]string{loop}, true},
		"before a crash loop": {[]string{"07:00 tunneler-starts gw1 er1", loop}, false},
	} {
		if d := diagnoseEntries(t, map[string][]string{"gw1": tc.log}).Diagnoses[0]; d.FromAtLeast != tc.predates {
			t.Errorf("%s: FromAtLeast of %s = %v", name, d.ID, d.FromAtLeast)
		}
	}
}

// The logs are from lab/network, and begin after the control port was blocked.
func TestOnset_ConnectionThatTimesOutLateLeads(t *testing.T) {
	t.Parallel()
	d := zlogtest.Diagnose(t, "", "e2e/testdata/causes/late-timeout").Diagnoses[0]
	if d.ID != "router-cannot-reach-controller" || !d.FromAtLeast {
		t.Errorf("got %s with FromAtLeast = %v", d.ID, d.FromAtLeast)
	}
}

func TestOnset_StartIsNoCauseIfDialsWorkedAfterIt(t *testing.T) {
	t.Parallel()
	if d := zlogtest.Diagnose(t, "", "testdata/claims/host-times-out").Diagnoses[0]; strings.Contains(d.Summary, "started") {
		t.Errorf("the summary blames a start: %s", d.Summary)
	}
}
