package e2e

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func committedCase(name string, logs ...string) []string {
	return casePaths(filepath.Join("e2e", "testdata", "committed", name), logs)
}

// answerOf returns the default answer on one line.
func answerOf(t *testing.T, stdin string, args ...string) (code int, answer string) {
	t.Helper()
	code, out, _ := zlogtest.Run(t, stdin, args...)
	return code, strings.Join(strings.Fields(out), " ")
}

func TestCommittedChanges_RoutineWorkIsHealthy(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		logs        []string
		want, never string
	}{
		{committedCase("removed-then-stopped"), "hq-ctrl3 was removed", "not restarted"},
		{committedCase("removed-then-stopped", "hq-ctrl1"), "hq-ctrl3 was removed", "not restarted"},
		{committedCase("removed-then-stopped", "hq-ctrl3"), "hq-ctrl3 was removed", "not restarted"},
		{committedCase("removed-then-stopped", "hq-ctrl3", "er-1"), "hq-ctrl3 was removed", "no reconnect"},
		{committedCase("leader-removed-then-stopped"), "ctrl1 was removed", "not restarted"},
		{committedCase("leader-removed-then-stopped", "ctrl1"), "ctrl1 was removed", "not restarted"},
		{committedCase("stopped-then-removed"), "ziti-ctrl-2 was removed", "not restarted"},
		{committedCase("promoted"), "ctrl3 became a voter", "was removed"},
		{committedCase("follower-sees-joins"), "ctrl4 joined", "ctrl4 was removed"},
		{committedCase("migrated"), "No problems found", "no reconnect"},
	} {
		code, answer := answerOf(t, "", x.logs...)
		if code != 0 || !strings.Contains(answer, x.want) || strings.Contains(answer, x.never) {
			t.Errorf("%v: exit status %d, want %q and not %q in: %s", x.logs, code, x.want, x.never, answer)
		}
	}
}

func TestCommittedChanges_OwnLogOfRemovedMember(t *testing.T) {
	t.Parallel()
	_, data := readLog(t, committedCase("removed-then-stopped", "hq-ctrl3")[0])
	lines := strings.SplitAfter(string(data), "\n")
	lines = lines[:slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "shutting down") })]

	if got := incidentsOf(zlogtest.Diagnose(t, strings.Join(lines, ""), "-")); got != "removed-member-still-running ongoing" {
		t.Errorf("left running: %q", got)
	}

	// A non-voter that loses its leader during a change logs the same line, but keeps its routers.
	lines = slices.DeleteFunc(lines, func(l string) bool { return strings.Contains(l, "disconnect") })
	if got := incidentsOf(zlogtest.Diagnose(t, strings.Join(lines, ""), "-")); got != "leaderless-threshold ongoing" {
		t.Errorf("with its routers: %q", got)
	}
}

var startCommand = regexp.MustCompile(`systemctl (re)?start|enable --now`)

func TestCommittedChanges_NoPlanStartsRemovedMember(t *testing.T) {
	t.Parallel()
	r := zlogtest.DiagnoseFixture(t, committedCase("crashed-then-removed")[0])
	if len(r.Diagnoses) == 0 {
		t.Fatal("the crash is not reported")
	}

	for _, d := range r.Diagnoses {
		for _, st := range d.Remediation {
			if startCommand.MatchString(st.Command + st.Expect) {
				t.Errorf("%s: %q", d.ID, st.Do)
			}
		}
	}
}

func TestAdvertisedAddress_PlanCoversRaftAndRouters(t *testing.T) {
	t.Parallel()
	renamed := strings.NewReplacer("localhost", "ctrl1.internal",
		"dial tcp 127.0.0.1:6262: connect: connection refused", "dial tcp: lookup ctrl1.internal: no such host")
	for _, log := range committedCase("unusable-address", "ctrl1", "edge1") {
		_, data := readLog(t, log)
		for text, wanted := range map[string][]string{
			string(data):                  {"advertiseAddress", "restore-from-db", "endpoints file"},
			renamed.Replace(string(data)): {"must resolve", "another address, in Raft", "restore-from-db"},
		} {
			_, answer := answerOf(t, text, "-", "--verbose", "--ziti-version", "1.6.8")
			for _, want := range append(wanted, "advertised-address-unusable") {
				if !strings.Contains(answer, want) || strings.Contains(answer, "was restored") {
					t.Errorf("%s: want %q in: %s", log, want, answer)
				}
			}
		}
	}
}

var leaderCommand = regexp.MustCompile(`ziti agent cluster (add|remove|transfer-leadership)`)

// endsWithoutLeader reports whether a result has a loss of quorum that is certain and not over.
func endsWithoutLeader(r *diagnosis.Result) bool {
	return len(r.Clusters) < 2 && slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool {
		return d.ID == "quorum-loss" && d.Status == diagnosis.Ongoing && d.Confidence != diagnosis.Possible
	})
}

func TestPlans_LeaderIsRestoredBeforeItIsNeeded(t *testing.T) {
	t.Parallel()
	fixtures, checked := fixtureArguments(t), 0
	for _, dir := range slices.Sorted(maps.Keys(fixtures)) {
		if len(fixtures[dir]) > 1 || !zlogtest.AnalyzeOnce(t, dir).Mentions(`"quorum-loss"`) {
			continue
		}
		r := zlogtest.DiagnoseFixture(t, dir)
		if !endsWithoutLeader(r) {
			continue
		}

		for _, d := range r.Diagnoses {
			i := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool { return leaderCommand.MatchString(st.Command) })
			if i < 0 || d.Status == diagnosis.Resolved {
				continue
			}

			checked++
			restores := func(st diagnosis.Step) bool {
				isOnPath := st.Case == "" || st.Case == d.Remediation[i].Case
				return isOnPath && (st.Purpose == diagnosis.ToRestore || startCommand.MatchString(st.Command))
			}
			if !slices.ContainsFunc(d.Remediation[:i], restores) {
				t.Errorf("%s, %s: nothing restores a leader before %q", dir, d.ID, d.Remediation[i].Do)
			}
		}
	}
	if checked < 2 {
		t.Errorf("only %d plans need a leader", checked)
	}
}
