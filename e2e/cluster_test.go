package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// raftCases are the saved runs of lab/raft, with the findings that each must give. Every row of the table in
// internal/model/cluster/situations.go has a case that needs it, and a near miss.
var raftCases = map[string]string{
	"removed-running":         "removed-member-still-running ongoing",
	"member-removed":          "",
	"member-joins":            "",
	"moved":                   "advertise-address-changed ongoing",
	"moved-and-added":         "",
	"not-listening":           "advertise-address-changed ongoing",
	"partition":               "network-partition ongoing",
	"leader-cut-off":          "network-partition over",
	"partial-cut":             "asymmetric-network-partition ongoing",
	"dead-voter-then-stop":    "quorum-loss ongoing",
	"only-voter-stopped":      "quorum-loss over",
	"voter-off":               "member-down ongoing",
	"voter-maintained":        "",
	"long-absence-then-stop":  "quorum-loss ongoing",
	"stop-during-partition":   "quorum-loss over",
	"partition-and-slow-disk": "network-partition ongoing",
	"leader-paused":           "quorum-loss over",
	"follower-paused":         "quorum-loss over",
	"stalled-voter":           "member-down ongoing, quorum-loss over",
	"all-killed":              "quorum-loss over",
	"all-stopped":             "",
	"only-removed-runs":       "quorum-loss ongoing, removed-member-still-running ongoing",
	"slow-voter-then-stop":    "quorum-loss ongoing",
	"slow-voters":             "quorum-loss ongoing",
	"killed-then-removed":     "member-down over",
	"loss-during-absence":     "quorum-loss over, quorum-loss over, killed-without-trace over, member-down over",
	"relapse":                 "quorum-loss ongoing",
	"loss-after-recovery":     "leaderless-threshold ongoing, network-partition over, network-partition over",
	"rest-killed":             "quorum-loss over",
	"slow-crash-loop":         "killed-without-trace ongoing",
	"faults-in-a-row": "quorum-loss ongoing, removed-member-still-running ongoing, quorum-loss over, killed-without-trace over, " +
		"member-down over",

	// Without Raft's own lines.
	"dead-voter-then-stop-v2.1": "quorum-loss ongoing",
	"removed-running-v2.1":      "removed-member-still-running ongoing",
	"moved-v2.1":                "advertise-address-changed ongoing",
}

func raftCase(name string, logs ...string) []string {
	return casePaths(filepath.Join("testdata", "raft", name), logs)
}

// casePaths returns the paths of the named logs in dir, or dir itself if none is named.
func casePaths(dir string, logs []string) []string {
	if len(logs) == 0 {
		return []string{dir}
	}
	var paths []string
	for _, log := range logs {
		paths = append(paths, filepath.Join(dir, log+".log.gz"))
	}
	return paths
}

func incidentsOf(r *diagnosis.Result) string {
	var all []string
	for _, d := range slices.Concat(r.Incidents()) {
		all = append(all, fmt.Sprint(d.ID, " ", d.Status))
	}
	return strings.Join(all, ", ")
}

func TestCluster_SavedCases(t *testing.T) {
	t.Parallel()
	if saved, _ := filepath.Glob("testdata/raft/*"); len(saved) != len(raftCases) {
		t.Errorf("testdata/raft has %d directories for %d cases", len(saved), len(raftCases))
	}
	for name, want := range raftCases {
		if got := incidentsOf(zlogtest.DiagnoseFixture(t, raftCase(name)[0])); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

// With fewer logs, the answer says less, but nothing that did not happen.
func TestCluster_OneNodesView(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		name, log, want, never string
	}{
		{"voter-off", "ctrl1", "ctrl3 is unreachable", "partition"},
		{"partition", "ctrl1", "This controller has no leader, and quorum may be lost: ctrl2 and ctrl3 are unreachable", "cluster has lost quorum"},
		{"dead-voter-then-stop", "ctrl2", "4 voters, of which 2 are missing", "partition"},
		{"dead-voter-then-stop-v2.1", "ctrl2", "2 of 4 voters are missing", "still has quorum"},
		{"member-joins", "ctrl4", "No problems found", "no leader"},
		{"only-voter-stopped", "ctrl2", "controller had no leader", "ongoing"},
		{"moved", "ctrl1", "ctrl3 is not at the address", "partition"},
		{"moved-and-added", "ctrl1", "ctrl3 moved to a new address", "same ID"},
	} {
		_, answer, _ := zlogtest.Run(t, "", raftCase(x.name, x.log)...)
		if answer = strings.Join(strings.Fields(answer), " "); !strings.Contains(answer, x.want) || strings.Contains(answer, x.never) {
			t.Errorf("%s from %s: want %q and not %q in: %s", x.name, x.log, x.want, x.never, answer)
		}
	}
}

func TestCluster_MemberTableInEveryOutput(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	logs := raftCase("dead-voter-then-stop", "ctrl1", "ctrl2", "ctrl3", "ctrl4")
	for _, args := range [][]string{{"diagnose", "--verbose"}, {"report", "-o", "md"}, {"report", "-o", "html"}, {"report", "-o", "brief"}} {
		_, out, errOut := zlogtest.Run(t, "", append(args, logs...)...)
		if !strings.Contains(out, "stopped at ") || !strings.Contains(out, "unreachable since ") {
			t.Errorf("%v has no member table:\n%s%s", args, out, errOut)
		}
	}
	table := zlogtest.Diagnose(t, "", logs...).Diagnoses[0].Members
	var rows []string
	for _, m := range table.Members {
		rows = append(rows, fmt.Sprint(m.Name, " ", m.Suffrage, " ", m.State))
	}
	const want = "ctrl1 voter running, ctrl2 voter running, ctrl3 voter stopped, ctrl4 voter unreachable"
	if got := strings.Join(rows, ", "); got != want || table.Voters != 4 || table.Quorum != 3 {
		t.Errorf("the JSON has %s, with a quorum of %d of %d", got, table.Quorum, table.Voters)
	}
}

func TestCluster_StateAgreesWithAnswer(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", append([]string{"state"}, raftCase("voter-off", "ctrl1", "ctrl2", "ctrl3")...)...)
	if !strings.Contains(out, "ctrl3: unreachable from ctrl1; its log ends at") {
		t.Errorf("the state does not call ctrl3 unreachable:\n%s", out)
	}
}

// migrationLog returns the log of a controller that ran standalone and then started in cluster mode. 2.0 does not log
// that it is initialized, and warns only once that it is not.
func migrationLog(version, uninitialized string, standalone bool, then ...string) string {
	line := func(clock, level, message, rest string) string {
		return fmt.Sprintf(`{"level":%q,"msg":%q,"time":"2026-03-02T%sZ"%s}`+"\n", level, message, clock, rest)
	}
	started := func(clock string) string {
		return line(clock, "info", "starting ziti-controller", `,"nodeId":"ctrl1","version":"`+version+`"`)
	}
	const initialized = `,"func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized"`

	var log strings.Builder
	isOld := strings.HasPrefix(version, "v1.")
	if standalone {
		log.WriteString(started("08:00:00") + line("08:00:01", "info", "edge datastore is up to date at version 41", ""))
		if isOld {
			log.WriteString(line("08:00:02", "info", "edge initialized", initialized))
		}
		log.WriteString(line("08:59:50", "info", "shutting down ziti-controller", ""))
	}

	log.WriteString(started("09:00:00") +
		line("09:00:00.010", "info", "initializing fsm", `,"dbPath":"/var/lib/ziti-controller/raft/ctrl-ha.db"`) +
		line("09:00:00.020", "info", "initial configuration", `,"index":0,"servers":"[[]]"`))
	for minute := range 8 {
		if isOld || minute == 0 {
			log.WriteString(line(fmt.Sprintf("09:%02d:03", minute), "warning", uninitialized+", no default admin exists. Add this "+
				"node to a cluster using 'ziti agent cluster add tls:ctrl1.example.com:6262' against an existing cluster member", initialized))
		}
		for _, router := range []string{"Rq3kLw9aZ", "Tb7mXe2cY"} {
			if minute > 1 {
				log.WriteString(line(fmt.Sprintf("09:%02d:20", minute), "error", "unknown/unenrolled router", `,"routerId":"`+router+`"`))
			}
		}
	}

	for i, message := range then {
		log.WriteString(line(fmt.Sprintf("09:10:%02d", i), "info", message, ""))
	}
	return log.String()
}

func TestCluster_MigrationWithoutDatabase(t *testing.T) {
	t.Parallel()
	const old, current = "the controller has not been initialized", "the controller has not yet been initialized"
	const imported = "apply log with type *command.SyncSnapshotCommand"
	for _, x := range []struct{ name, log, want string }{
		{"1.6", migrationLog("v1.6.8", old, true), "ongoing"},
		{"2.0", migrationLog("v2.0.3", current, true), "ongoing"},
		{"without the earlier run", migrationLog("v2.0.3", current, false), "ongoing"},
		{"imported later, 1.6", migrationLog("v1.6.8", old, true, "initializing from bolt db", imported), "over"},
		{"imported later, 2.0", migrationLog("v2.0.3", current, true, "restoring from bolt db", imported), "over"},
		{"the import only began", migrationLog("v1.6.8", old, true, "initializing from bolt db"), "ongoing"},
	} {
		r := zlogtest.Diagnose(t, x.log)
		if got := incidentsOf(r); got != "migration-without-database "+x.want {
			t.Errorf("%s: %s", x.name, got)
			continue
		}
		var steps string
		for _, step := range r.Diagnoses[0].Remediation {
			steps += step.Do + "\n"
		}
		if !strings.Contains(steps, "`db`") || strings.Contains(steps, "enroll") {
			t.Errorf("%s: the steps must be about `db`, not enrollment:\n%s", x.name, steps)
		}
	}
}

// ctrl1 founded the cluster, but was a follower when ctrl2 added and removed ctrl6, so its log shows neither change.
func TestCluster_MemberThatAnotherLeaderRemovedIsNoSecondCluster(t *testing.T) {
	t.Parallel()
	const address = "tls:ctrl6.example:6262"
	change := func(clock, command, address string) string {
		return zlogtest.GoLine(clock, "info", "updating configuration", "command", command, "server-id", "ctrl6", "server-addr", address)
	}
	logs := dialLogs{
		"ctrl1.log": zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1") +
			zlogtest.GoLine("07:00:05", "info", "election won", "tally", "1", "term", "2"),
		"ctrl2.log": zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl2") +
			change("08:00:00", "AddVoter", address) + change("08:05:00", "RemoveServer", ""),
	}
	for second := 1200; second < 1800; second += 10 {
		logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "warning",
			"rejecting pre-vote request since node is not in configuration", "from", address)
	}
	if r := diagnoseFiles(t, logs); slices.Contains(findingIDs(r), twoBootstraps) {
		t.Error(describeDecision(r))
	}
}

// The former leader becomes a follower, so its log never shows that the non-voter can be reached again.
func TestCluster_CutOffLeaderBlamesNoNonVoter(t *testing.T) {
	t.Parallel()
	got := incidentsOf(zlogtest.Diagnose(t, "", raftCase("leader-cut-off", "ctrl1")...))
	if want := "quorum-loss over"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
