package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

func TestClaims_OnlyWhatTheLinesShow(t *testing.T) {
	t.Parallel()
	for dir, unproven := range map[string]string{
		"early-partition":   "lost quorum",
		"idle-follower":     "lost quorum",
		"moved-before-logs": "partition",
		"host-times-out":    "API session",
	} {
		d := zlogtest.Diagnose(t, "", filepath.Join("testdata", "claims", dir)).Diagnoses[0]
		text := strings.Join([]string{d.Title, d.Headline, d.Summary}, "\n")
		if strings.Contains(text, unproven) {
			t.Errorf("%s: the answer claims %q:\n%s", dir, unproven, text)
		}
	}
}

// laptop-17 is restarted during a controller outage. Without the restart, its dials keep working.
func TestClaims_NoDialSucceedsForAnOfflineClient(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for dir, want := range map[string]struct {
		symbol, impact string
		code           int
	}{
		"testdata/claims/client-restarted":                  {"?", "laptop-17 has not authenticated", 1},
		"testdata/tunnelers/controller-certificate-expired": {"✔", "every dial in the logs succeeded", 0},
	} {
		for _, args := range [][]string{{"dial", dir}, {"dial", "wiki", dir}, {"dial", "wiki", dir, "--node", "laptop-17"}} {
			if code, out, _ := zlogtest.Run(t, "", args...); code != want.code || !strings.HasPrefix(out, want.symbol) {
				t.Errorf("%v: exit status %d, want %d and %s:\n%s", args, code, want.code, want.symbol, out)
			}
		}

		impact := zlogtest.DiagnoseFixture(t, dir).Diagnoses[0].Impact
		if !strings.Contains(impact.Statement, want.impact) || impact.Redundant != (want.code == 0) {
			t.Errorf("%s: impact %+v", dir, impact)
		}
	}
}

func TestClaims_FullDiskStatesTheDivergence(t *testing.T) {
	t.Parallel()
	const dir = "testdata/logs/disk-full"
	const reset = `[Rr]eset ctrl3 and rejoin it[^(]*\(\d+ steps[^)]*\)\. Warning: any change`
	for input, want := range map[string]string{dir: "have diverged", dir + "/ctrl3.log": "failed to apply Raft index 108"} {
		_, answer, _ := zlogtest.Run(t, "", input)
		answer = strings.Join(strings.Fields(answer), " ")
		if !strings.Contains(answer, want) || !zlogtest.Matches(reset, answer) ||
			strings.Contains(answer, "Expect: no output") {
			t.Errorf("%s: want %q and the reset, without a search for the line: %s", input, want, answer)
		}
	}
}

// The leader logs its follower's error too. That must not take the lead once the follower stores entries again.
func TestClaims_LeaderOnlyRelaysAFullDisk(t *testing.T) {
	t.Parallel()
	logs := dialLogs{}
	for _, path := range zlogtest.LogsIn(t, "testdata/logs/disk-full") {
		name, data := readLog(t, path)
		logs[name] = string(data)
	}
	logs["ctrl1.log"] += `{"level":"info","msg":"pipelining replication","time":"2026-11-22T19:43:20.000Z",` +
		`"peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.2.3:6262"}}` + "\n"

	if d := zlogtest.Diagnose(t, "", logs.write(t, "")).Diagnoses[0]; !strings.HasPrefix(d.Headline, "ctrl3's disk") {
		t.Errorf("headline %q", d.Headline)
	}
}

func TestClaims_FaultSuppliesTitleConfidenceAndCauses(t *testing.T) {
	t.Parallel()
	d := zlogtest.Diagnose(t, "", "testdata/networks/router-machine-dead").Diagnoses[0]
	if d.Title != "Node is down or unreachable" || d.Confidence != diagnosis.Likely {
		t.Errorf("title %q, confidence %s", d.Title, d.Confidence)
	}
	if d.EstablishedCause() != "" || len(d.Alternatives) == 0 {
		t.Errorf("cause %q, alternatives %v", d.Cause, d.Alternatives)
	}
}

func TestClaims_FaultsGuessOnlyInTheirCauses(t *testing.T) {
	t.Parallel()
	for _, f := range zlogtest.Rules(t).FaultTexts() {
		text := f.Headline + f.ResolvedHeadline + f.Summary + f.ResolvedSummary
		for _, guess := range []string{"probably", "points to", "suggests"} {
			if strings.Contains(text, guess) {
				t.Errorf("%s says %q", f.ID, guess)
			}
		}
		for _, c := range f.Causes.Get() {
			if c.Check == "" {
				t.Errorf("%s: %q has no check", f.ID, c.Cause)
			}
		}
	}
}

func TestClaims_PathBlamesNoHostForAMissingInstance(t *testing.T) {
	t.Parallel()
	path := zlogtest.Diagnose(t, "", "testdata/released/logs/instance-not-hosted").Diagnoses[0].Dial.Path
	if last := path[len(path)-1]; last.Role != "host" || last.Node != "" {
		t.Errorf("the path ends with %+v, want a host without a name", last)
	}
}
