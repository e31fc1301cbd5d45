package cmd

import (
	"strings"
	"testing"
)

func TestHelp_FlagOfDiagnoseShowsItsHelp(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"-f", "--help"}, {"-h", "--since", "1h"}, {"--ongoing", "--help"}} {
		if out, errOut, code := zlog(t, "", args...); code != exitOK || !strings.Contains(out, "With --follow") {
			t.Errorf("%v ends with status %d: %s%s", args, code, out, errOut)
		}
	}
}

const routerHello = `{"func":"github.com/openziti/ziti/controller/sync_strats.(*InstantStrategy).ReceiveClientHello",` +
	`"level":"info","msg":"edge router sent hello with version [v1.1.9] to controller with version [v1.1.15]",` +
	`"routerName":"er1","time":"2026-11-03T10:00:00.100Z","version":"v1.1.9"}` + "\n"

func TestReport_HasControllerVersionFromRouterHello(t *testing.T) {
	t.Parallel()
	if out, _, _ := zlog(t, routerHello, "diagnose", "-o", "json"); !strings.Contains(out, `"version": "v1.1.15"`) {
		t.Error(out)
	}
}

func TestTimeline_ListSaysThatZoneIsAssumed(t *testing.T) {
	t.Parallel()
	for _, flag := range []string{"-q", "-v"} {
		if out, _, _ := zlog(t, "", "timeline", flag, "../testdata/logs/two-bootstrapped-join"); !strings.Contains(out, "22 UTC (assumed)") {
			t.Errorf("%s:\n%s", flag, out)
		}
	}
}
