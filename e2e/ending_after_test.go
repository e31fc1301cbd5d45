package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// writeEntries writes logs in the notation of testdata/rows, as "NODE: ENTRY, ENTRY; NODE: ENTRY", to a directory.
func writeEntries(t *testing.T, logs string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range analysistest.Files(t, logs) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestCrash_EndsWhenLaterProcessRunsWell(t *testing.T) {
	t.Parallel()
	const restarted = "er1: 07:00 router-starts er1, 09:00 fatal, 09:05 router-starts"
	for logs, want := range map[string]bool{restarted + " er1": true, restarted + "-alone er1 7": false} {
		current, earlier := zlogtest.Diagnose(t, "", writeEntries(t, logs)).Incidents()
		if len(current)+len(earlier) != 1 || (len(earlier) == 1) != want {
			t.Errorf("%s: %d current and %d earlier incidents; want resolved=%v", logs, len(current), len(earlier), want)
		}
	}
}

func TestAfter_RepairUncoversAnotherFault(t *testing.T) {
	t.Parallel()
	const outage = "er1: 07:00 router-starts er1, 09:00..09:15/20s control-fails ctrl1 i/o_timeout"
	saved := filepath.Join(t.TempDir(), "before.json")
	zlogtest.Run(t, "", "diagnose", writeEntries(t, outage), "-o", saved)
	later := writeEntries(t, outage+", 09:15:10 control-back ctrl1, 09:19 router-runs; "+
		"db1: 07:00 tunneler-starts db1 er1, 09:18:20..09:19/20s backend-fails wiki connection_refused")
	if code, out, _ := zlogtest.Run(t, "", "diagnose", "--after", saved, later); code == 0 || !strings.Contains(out, "wiki") {
		t.Errorf("exit status %d; want no all-clear while dials to wiki fail:\n%s", code, out)
	}
}

func TestVerdict_FailedLoginsAtTheEndAreNotHealthy(t *testing.T) {
	t.Parallel()
	for name, entries := range map[string]string{
		"a router restarts meanwhile": "09:00..09:01:20/20s jwks-fails, 09:01:10 router-disconnected er1, " +
			"09:01:13 router-accepted er1",
		"they are minutes apart": "09:00..09:06/180s jwks-fails, 09:07 controller-runs",
	} {
		logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 07:01 router-accepted er1, "+entries)
		if r := zlogtest.Diagnose(t, "", logs); r.Verdict == diagnosis.Healthy {
			t.Errorf("%s: the verdict is healthy, although the log ends failing", name)
		}
	}
}

func TestCrash_FastLoopEndsWhicheverStartSurvives(t *testing.T) {
	t.Parallel()
	for second := 30; second < 57; second += 6 {
		logs := fmt.Sprintf("er1: 09:00..09:05:%d/3s router-starts er1, 09:00:01..09:05:%d/3s fatal, 10:00 router-runs",
			second, second-2)
		if current, earlier := zlogtest.Diagnose(t, "", writeEntries(t, logs)).Incidents(); len(current) > 0 || len(earlier) == 0 {
			t.Errorf("%s: %d current and %d earlier incidents; want only earlier ones", logs, len(current), len(earlier))
		}
	}
}

func TestCrash_FatalLinesWithoutStartsAreALoop(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, "er1: 07:00 router-starts er1, 09:00..09:20 fatal")
	if _, out, _ := zlogtest.Run(t, "", "state", "--at", "09:10:30", logs); !strings.Contains(out, "crash loop") {
		t.Errorf("want er1 in a crash loop:\n%s", out)
	}
}

func TestAfter_UndecidedUntilDialsProveTheRepair(t *testing.T) {
	t.Parallel()
	const outage = workingHost + ", 09:00..09:10/20s dial-arrives wiki" +
		", 09:00..09:10/20s backend-fails wiki unknown_node_or_service"
	before := writeEntries(t, outage)
	for later, want := range map[string]struct {
		code int
		says string
	}{
		"09:10:10 dial-arrives wiki":               {1, "Still present"},
		"09:10:10..09:10:30/10s dial-arrives wiki": {2, "Wait 20s"},
		"09:10:10..09:12/20s dial-arrives wiki":    {0, "Resolved"},
		"09:10:10..09:10:30/10s dial-arrives wiki, 09:10:30 backend-fails wiki unknown_node_or_service": {
			1, "Still present",
		},
		"09:10:10..09:12/20s dial-arrives wiki, 09:10:11..09:12/20s backend-resets": {1, "resetting"},
		"09:10:10..09:12/20s dial-arrives wiki, 09:11:51 backend-resets":            {0, "Resolved"},
	} {
		code, out, _ := zlogtest.Run(t, "", "diagnose", "--after", before, writeEntries(t, outage+", "+later))
		if code != want.code || !strings.Contains(out, want.says) {
			t.Errorf("%s: exit status %d, want %d and %q:\n%s", later, code, want.code, want.says, out)
		}
	}
}
