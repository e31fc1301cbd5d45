package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

const skipUnlessConfirmed = "Skip this step unless the diagnosis is confirmed."

var errorOrWarning = regexp.MustCompile(`(?i)error|warn`)

// keepLines returns the lines of a log for which keep is true.
func keepLines(log string, keep func(line string) bool) string {
	lines := slices.Collect(strings.Lines(log))
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return !keep(line) }), "")
}

func grepErrors(log string) string { return keepLines(log, errorOrWarning.MatchString) }

// wholeLogs returns the logs of a fixture by file name.
func wholeLogs(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, path := range zlogtest.LogsIn(t, dir) {
		name, data := readLog(t, path)
		files[name] = string(data)
	}
	return files
}

func findingByID(t *testing.T, r *diagnosis.Result, id string) diagnosis.Diagnosis {
	t.Helper()
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == id })
	if i < 0 {
		t.Fatalf("%s is not among the %d findings", id, len(r.Diagnoses))
	}
	return r.Diagnoses[i]
}

const staleCacheRules = `version: 1
signatures:
  - {id: site-cache-stale, title: Cache is stale, severity: error, when: [{msg: site cache is stale}]}
  - {id: site-cache-frozen, title: Cache was frozen, severity: info, when: [{msg: site cache frozen}]}
diagnoses:
  - id: site-cache-broken
    title: Site cache is broken
    kind: fault
    severity: error
    summary: The cache is stale, although nobody froze it.
    cause: Its files are corrupt.
    remedy:
      - {repair: Repair the cache., %s}
    when:
      - confidence: certain
        steps:
          - {see: site-cache-stale, at: node, as: stale}
          - {absent: site-cache-frozen, at: node, before: stale}
`

func TestUncoveredAbsence_UsersRule(t *testing.T) {
	t.Parallel()
	start := zlogtest.GoLine("09:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", "v1.6.8")
	var rest string
	for minute := 1; minute < 8; minute++ {
		clock := fmt.Sprintf("09:%02d:00", minute)
		rest += zlogtest.GoLine(clock, "info", "site cache was read") + zlogtest.GoLine(clock, "error", "site cache is stale")
	}
	whole := start + zlogtest.GoLine("09:00:30", "info", "listener closed, exiting", "error", "closed") + rest

	for _, x := range []struct {
		name, log, step string
		isUnconfirmed   bool
	}{
		{"whole", whole, "command: sudo systemctl disable site-cache", false},
		{"late", rest, "command: sudo systemctl disable site-cache", true},
		{"searched", grepErrors(whole), "command: sudo rm -r /var/cache/site", true},
		{"late and risky", rest, "command: site-cache purge, risky: true, for: any, warning: its entries are lost.", true},
		{"late and harmless", rest, "command: sudo systemctl restart site-cache", false},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			pack := filepath.Join(writeLogs(t, map[string]string{"r.yaml": fmt.Sprintf(staleCacheRules, x.step)}), "r.yaml")
			logs := writeLogs(t, map[string]string{"ctrl1.log": x.log})
			code, out, errOut := zlogtest.Run(t, "", "--rules", pack, "-o", "json", logs)
			var r diagnosis.Result
			if err := json.Unmarshal([]byte(out), &r); err != nil || code != 1 {
				t.Fatalf("exit status %d, %v: %s", code, err, errOut)
			}

			d := findingByID(t, &r, "site-cache-broken")
			steps := zlogtest.StepsText(d.Remediation)
			isConditional := strings.Contains(steps, skipUnlessConfirmed)
			if (d.Confidence == diagnosis.Possible) != x.isUnconfirmed || isConditional != x.isUnconfirmed {
				t.Errorf("it is %s, with the steps\n%s", d.Confidence, steps)
			}
		})
	}
}

// A rejected vote request comes from a removed member or from another cluster. Only earlier lines tell which.
func TestUncoveredAbsence_RejectedVotes(t *testing.T) {
	t.Parallel()
	const address = "tls:10.0.0.1:6262"
	start := func(id, servers string) string {
		return zlogtest.GoLine("09:00:00", "info", "starting ziti-controller", "nodeId", id, "version", "v1.1.15") +
			zlogtest.GoLine("09:00:01", "info", "initial configuration", "index", "7", "servers", servers)
	}
	restart := start("ctrl2", "[{Suffrage:Voter ID:ctrl2 Address:tls:10.0.0.2:6262}]")
	removal := zlogtest.GoLine("09:00:05", "info", "removed peer, stopping replication", "peer", "ctrl1", "address", address)
	var votes string
	for second := 10; second < 60; second += 2 {
		clock := fmt.Sprintf("09:00:%02d", second)
		votes += zlogtest.GoLine(clock, "info", "apply log with type *command.Noop", "index", fmt.Sprint(second/2)) +
			zlogtest.GoLine(clock, "warning", "rejecting vote request since node is not in configuration", "from", address)
	}

	for _, x := range []struct {
		name, log     string
		isUnconfirmed bool
	}{
		{"tail", votes, true},
		{"since a restart", restart + votes, true},
		{"tail with the removal", removal + votes, false},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			r := zlogtest.Diagnose(t, "", writeLogs(t, map[string]string{"ctrl2.log": x.log}))
			d := findingByID(t, r, "removed-member-still-running")
			disable := d.Remediation[zlogtest.StepWith(d.Remediation, "systemctl disable")]
			isConditional := strings.Contains(disable.Do, skipUnlessConfirmed)
			if (d.Confidence == diagnosis.Possible) != x.isUnconfirmed || isConditional != x.isUnconfirmed {
				t.Errorf("it is %s, with the step %q", d.Confidence, disable.Do)
			}
		})
	}
}

func TestSearchedLogs_AreFilteredDespiteInfoLines(t *testing.T) {
	t.Parallel()
	hit := zlogtest.GoLine("09:00:01", "info", "listener closed, exiting", "error", "use of closed network connection")
	first := zlogtest.GoLine("09:00:00", "warning", "exited")
	for _, x := range []struct {
		name, log  string
		isFiltered bool
	}{
		{"searched", first + hit + hit, true},
		{"with a routine line", first + hit + zlogtest.GoLine("09:00:01", "info", "a routine line") + hit, false},
	} {
		for _, flags := range [][]string{nil, {"--no-prefilter"}} {
			r := zlogtest.Diagnose(t, "", append(flags, writeLogs(t, map[string]string{"ctrl1.log": x.log}))...)
			if r.Excerpt == nil || r.Excerpt.Filtered != x.isFiltered {
				t.Errorf("%s %v: the excerpt is %+v", x.name, flags, r.Excerpt)
			}
		}
	}
}

// ctrl3 is nearly empty. Here ctrl1 has no data at all, so ctrl3 wins unless ctrl2 is taken into account.
func TestSides_NoneIsKeptIfAThirdMayHaveData(t *testing.T) {
	t.Parallel()
	for name, edit := range map[string]func(string) string{
		"filtered": grepErrors,
		"missing":  func(string) string { return "" },
	} {
		files := wholeLogs(t, "testdata/founding/joined-three")
		files["ctrl1.log"] = keepLines(files["ctrl1.log"], func(line string) bool {
			return !strings.Contains(line, "CreateIdentityWithEnrollmentsCmd")
		})
		files["ctrl2.log"] = edit(files["ctrl2.log"])

		d := findingByID(t, zlogtest.Diagnose(t, "", writeLogs(t, files)), "two-bootstrapped-clusters-joined")
		if !strings.Contains(d.Summary, "The logs do not show whose data to keep.") {
			t.Errorf("%s: %s", name, d.Summary)
		}
	}
}

func TestFollowersFullDisk_IsNotRepairedOnTheLeader(t *testing.T) {
	t.Parallel()
	const failure = "failed to create snapshot: write /data/snapshots/2-9.tmp/meta.json: no space left on device"
	for want, fields := range map[string][]string{
		"ctrl3":               {"error", failure, "peer", "ctrl3"},
		"the follower's host": {"error", failure},
	} {
		log := zlogtest.GoLine("09:00:00", "error", "failed to install snapshot", fields...)
		d := findingByID(t, zlogtest.Diagnose(t, "", writeLogs(t, map[string]string{"ctrl1.log": log})), "disk-full")
		restart := d.Remediation[zlogtest.StepWith(d.Remediation, "systemctl restart")]
		if restart.Machine != want || strings.Contains(d.Headline+d.Summary, "ctrl1") {
			t.Errorf("%q restarts %q, want %q", d.Headline, restart.Machine, want)
		}
	}
}

// The election that ended the outage is logged at info level, so a filtered log cannot show it.
func TestSearchedLogs_DoNotShowThatQuorumStaysLost(t *testing.T) {
	t.Parallel()
	log := zlogtest.GoLine("09:00:00", "warning", "heartbeat timeout reached, starting election", "last-leader-id", "ctrl1")
	for second := 2; second < 420; second += 2 {
		clock := fmt.Sprintf("09:%02d:%02d", second/60, second%60)
		log += zlogtest.GoLine(clock, "warning", "Election timeout reached, restarting election") +
			zlogtest.GoLine(clock, "error", "failed to make requestVote RPC", "target", "{Voter ctrl1 tls:10.0.0.1:6262}",
				"error", "dial tcp 10.0.0.1:6262: connect: connection refused")
	}

	routine := zlogtest.GoLine("09:07:00", "info", "entering candidate state")
	for last, want := range map[string]diagnosis.Status{routine: diagnosis.Ongoing, "": diagnosis.UnknownStatus} {
		r := zlogtest.Diagnose(t, "", writeLogs(t, map[string]string{"ctrl2.log": log + last}))
		d := findingByID(t, r, "quorum-loss")
		if d.Status != want || (d.Confidence == diagnosis.Possible) != (last == "") {
			t.Errorf("with the last line %q, it is %s and %s, want %s", last, d.Confidence, d.Status, want)
		}
	}
}

func TestSearchedLogs_OneOfSeveralIsALimitation(t *testing.T) {
	t.Parallel()
	files := wholeLogs(t, "testdata/logs/two-bootstrapped-join")
	isLimited := func() bool { return zlogtest.Diagnose(t, "", writeLogs(t, files)).HasLimitation(diagnosis.LogFiltered) }
	if isLimited() {
		t.Error("whole logs count as filtered")
	}
	files["ctrl2.log"] = grepErrors(files["ctrl2.log"])
	if !isLimited() {
		t.Error("the filtered log is not reported")
	}
}
