package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// writeEntries writes logs in the notation of testdata/rows, as "NODE: ENTRY, ENTRY; NODE: ENTRY", to a directory.
func writeEntries(t *testing.T, logs string) string {
	t.Helper()
	messages := readRowFile[string](t, "messages")
	messages["fatal"] = `{"level":"fatal","msg":"cannot sweep the spool"}`
	fixture := rowFixture{Logs: map[string][]string{}}
	for log := range strings.SplitSeq(logs, "; ") {
		node, entries, _ := strings.Cut(log, ": ")
		fixture.Logs[node] = strings.Split(entries, ", ")
	}
	dir := t.TempDir()
	for name, text := range fixture.files(t, messages) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestAfter_FateFollowsTheSubjects(t *testing.T) {
	t.Parallel()
	const (
		backend = "db1: 07:00 tunneler-starts db1 er1, 09:00..09:10/20s backend-fails wiki connection_refused"
		router  = "ctrl1: 07:00 controller-starts ctrl1, 07:01 router-accepted er1, 07:01 router-accepted er2, " +
			"09:00 router-disconnected er1, 09:30 controller-runs"
		api   = "anna: 07:00 tunneler-starts anna er1, 09:00..09:20/20s api-fails -111(connection_refused)"
		crash = "er1: 07:00 router-starts er1, 09:00 fatal"
	)
	for name, c := range map[string]struct {
		before, after string
		want          diagnosis.FollowUpStatus
	}{
		"the service is dialed":     {backend, "db1: 09:12..09:20 dial-arrives wiki", diagnosis.Fixed},
		"another service is dialed": {backend, "db1: 09:12..09:50 dial-arrives crm", diagnosis.TooEarly},
		"one more dial fails":       {backend, "db1: 09:12 backend-fails wiki connection_refused", diagnosis.StillPresent},
		"it fails in another way":   {backend, "anna: 09:12..09:20/20s no-terminator wiki", diagnosis.StillPresent},
		"the router connects":       {router, "ctrl1: 09:40 router-accepted er1, 09:45 controller-runs", diagnosis.Fixed},
		"another router connects":   {router, "ctrl1: 09:40 router-accepted er2, 11:00 controller-runs", diagnosis.TooEarly},
		"steady retries stop":       {api, "anna: 09:21..10:30 tunneler-runs", diagnosis.Fixed},
		"they only pause":           {api, "anna: 09:21..09:24 tunneler-runs", diagnosis.TooEarly},
		"the next process stays up": {crash, "er1: 09:05 router-starts er1, 09:10 router-runs", diagnosis.Fixed},
		"it has only just started":  {crash, "er1: 09:05 router-starts er1", diagnosis.TooEarly},
		"it crashes again":          {crash, "er1: 09:05 router-starts er1, 09:08 fatal", diagnosis.StillPresent},
	} {
		saved := filepath.Join(t.TempDir(), "before.json")
		runZlog(t, "", "diagnose", writeEntries(t, c.before), "-o", saved)
		_, out, errOut := runZlog(t, "", "diagnose", "--after", saved, writeEntries(t, c.after), "-o", "json")
		var f diagnosis.FollowUp
		if err := json.Unmarshal([]byte(out), &f); err != nil {
			t.Fatal(name, err, errOut)
		}
		if len(f.Findings) != 1 || f.Findings[0].Status != c.want || len(f.New) > 0 {
			t.Errorf("%s: want only %s, got %s", name, c.want, unwrap(out))
		}
	}
}

func TestCrash_EndsWhenLaterProcessRunsWell(t *testing.T) {
	t.Parallel()
	const restarted = "er1: 07:00 router-starts er1, 09:00 fatal, 09:05 router-starts er1"
	for logs, want := range map[string]bool{restarted + ", 09:10 router-runs": true, restarted: false} {
		current, earlier := diagnoseJSON(t, "", writeEntries(t, logs)).Incidents()
		if len(current)+len(earlier) != 1 || (len(earlier) == 1) != want {
			t.Errorf("%s: %d current and %d earlier incidents; want resolved=%v", logs, len(current), len(earlier), want)
		}
	}
}

func TestAfter_RepairUncoversAnotherFault(t *testing.T) {
	t.Parallel()
	const outage = "er1: 07:00 router-starts er1, 09:00..09:15/20s control-fails ctrl1 i/o_timeout"
	saved := filepath.Join(t.TempDir(), "before.json")
	runZlog(t, "", "diagnose", writeEntries(t, outage), "-o", saved)
	later := writeEntries(t, outage+", 09:15:10 control-back ctrl1, 09:19 router-runs; "+
		"db1: 07:00 tunneler-starts db1 er1, 09:18:20..09:19/20s backend-fails wiki connection_refused")
	if code, out, _ := runZlog(t, "", "diagnose", "--after", saved, later); code == 0 || !strings.Contains(out, "wiki") {
		t.Errorf("exit status %d; want no all-clear while dials to wiki fail:\n%s", code, out)
	}
}

func TestAfter_SuccessOfAnotherSubjectIsNoAllClear(t *testing.T) {
	t.Parallel()
	const control = "er1: 07:00 router-starts er1, 09:00..09:15/20s control-fails ctrl1 i/o_timeout"
	for name, c := range map[string]struct{ before, after string }{
		"the host of a failing backend gets its terminator back": {
			"db1: 07:00 tunneler-starts db1 er1, 09:00..09:10/20s backend-fails wiki connection_refused",
			"ctrl1: 09:12 circuit-fails wiki, 09:12:05 terminator-created er1 wiki, 09:13 controller-runs",
		},
		"a controller whose peer fell silent applies entries": {
			"ctrl1: 09:00 controller-runs, 09:05 peer-silent, 09:05:30 controller-runs",
			"ctrl1: 09:06..09:10 controller-runs",
		},
		"dials reach their host again, and fail at its backend": {
			control,
			control + ", 09:15:10 control-back ctrl1, 09:17 router-runs; " +
				"db1: 07:00 tunneler-starts db1 er1, 09:15:20..09:16/20s backend-fails wiki connection_refused",
		},
	} {
		saved := filepath.Join(t.TempDir(), "before.json")
		if code, _, _ := runZlog(t, "", "diagnose", writeEntries(t, c.before), "-o", saved); code != 1 {
			t.Errorf("%s: exit status %d for the outage, want 1", name, code)
		}
		if code, out, _ := runZlog(t, "", "diagnose", "--after", saved, writeEntries(t, c.after)); code == 0 {
			t.Errorf("%s: want no all-clear:\n%s", name, out)
		}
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
		if r := diagnoseJSON(t, "", logs); r.Verdict == diagnosis.Healthy {
			t.Errorf("%s: the verdict is healthy, although the log ends failing", name)
		}
	}
}

func TestCrash_FastLoopEndsWhicheverStartSurvives(t *testing.T) {
	t.Parallel()
	for second := 30; second < 57; second += 6 {
		logs := fmt.Sprintf("er1: 09:00..09:05:%d/3s router-starts er1, 09:00:01..09:05:%d/3s fatal, 10:00 router-runs",
			second, second-2)
		if current, earlier := diagnoseJSON(t, "", writeEntries(t, logs)).Incidents(); len(current) > 0 || len(earlier) == 0 {
			t.Errorf("%s: %d current and %d earlier incidents; want only earlier ones", logs, len(current), len(earlier))
		}
	}
}

func TestCrash_FatalLinesWithoutStartsAreALoop(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, "er1: 07:00 router-starts er1, 09:00..09:20 fatal")
	if _, out, _ := runZlog(t, "", "state", "--at", "09:10:30", logs); !strings.Contains(out, "crash loop") {
		t.Errorf("want er1 in a crash loop:\n%s", out)
	}
}
