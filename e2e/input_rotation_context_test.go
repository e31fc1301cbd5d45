package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// describeExactly returns what a rotation must not change: the verdict, the nodes, and the title, times and count of
// each finding.
func describeExactly(r *diagnosis.Result) string {
	text := describeDecision(r)
	for _, n := range r.Nodes {
		text += "node " + n.Name + "\n"
	}
	for _, d := range r.Diagnoses {
		text += fmt.Sprintf("%s on %v from %v until %v, %d lines\n", d.Title, d.Nodes, d.From.Time, d.Until.Time, d.Count)
	}
	return text
}

// goRecord returns a record that a source file of OpenZiti logs at a minute and second, such as 01:30.500.
func goRecord(at, level, file, msg string) string {
	return fmt.Sprintf(`{"file":"github.com/openziti/ziti/%s:1","level":%q,"msg":%q,"time":"2026-05-20T09:%sZ"}`+"\n",
		file, level, msg, at)
}

func controllerTick(at string) string {
	return goRecord(at, "info", "controller/network/network.go", "tick")
}

func sdkRecord(pid int, uptime float64, level, text string) string {
	return fmt.Sprintf("(%d)[%13.3f] %7s %s\n", pid, uptime, level, text)
}

func tunnelerStartup(pid int, at string) []string {
	return []string{
		"About to run tunnel service... ziti-edge-tunnel\n",
		sdkRecord(pid, 0, "INFO", "ziti-sdk:utils.c:200 ziti_log_set_level() set log level: root=3/INFO"),
		sdkRecord(pid, 0, "INFO", "ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gabc980ea(HEAD) starting at (2026-05-20T09:"+at+")"),
		sdkRecord(pid, 0, "INFO", "tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)"),
	}
}

// checkEveryCut checks that a log has the same diagnosis wherever it is rotated, and that this includes want.
func checkEveryCut(t *testing.T, want string, lines ...string) {
	t.Helper()
	t.Parallel()
	decide := func(cut int) string {
		dir := t.TempDir()
		rotate(t, filepath.Join(dir, "node.log"), lines, cut)
		return describeExactly(zlogtest.Diagnose(t, "", dir))
	}
	whole := decide(0)
	if !strings.Contains(whole, want) {
		t.Errorf("%swant %s", whole, want)
	}
	for cut := 1; cut < len(lines); cut++ {
		if got := decide(cut); got != whole {
			t.Errorf("rotated after line %d:\n%swant:\n%s", cut, got, whole)
		}
	}
}

// In a router's log, the error would be a finding.
func TestRotation_SharedLibraryKeepsItsProgram(t *testing.T) {
	checkEveryCut(t, "not-assessable\n", controllerTick("00:00.100"), controllerTick("00:01.100"),
		goRecord("00:02.100", "error", "common/router_data_model.go", "could not apply change set"),
		controllerTick("00:03.100"), controllerTick("20:00.100"))
}

func TestRotation_BannerIsPartOfLog(t *testing.T) {
	lines := slices.Insert(tunnelerStartup(4100, "00:00.100"), 1, "Loading identities\n")
	for i := range 8 {
		lines = append(lines, sdkRecord(4100, float64(100*i), "INFO",
			"ziti-edge-tunnel:ziti-edge-tunnel.c:467 on_event() ztx[anna.json] context event : status is OK"))
	}
	checkEveryCut(t, "healthy\n", lines...)
}

// The first failure is also logged twice in one millisecond.
func TestRotation_ReasonInLineBefore(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	lines := append(tunnelerStartup(4100, "00:00.100"),
		sdkRecord(4100, 0.1, "WARN", "ziti-sdk:ziti.c:2161 version_pre_auth_cb() ztx[1] failed to get controller version: CONTROLLER_UNAVAILABLE/software caused connection abort"),
		sdkRecord(4100, 0.1, "INFO", "ziti-sdk:ziti_ctrl.c:182 ctrl_resp_cb() ctrl[https://ctrl.example:1280] attempting to switch endpoint"))
	for _, uptime := range []float64{0.1, 0.1, 30, 60, 90, 120, 150, 180} {
		lines = append(lines, sdkRecord(4100, uptime, "WARN",
			"ziti-sdk:ziti_ctrl.c:582 ctrl_next_ep() ctrl[https://ctrl.example:1280] no controllers are online"))
	}
	checkEveryCut(t, "no controllers online: connection aborted", lines...)
}

func TestRotation_RecordBeforeLineWithDate(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	var lines []string
	for i := range 5 {
		lines = append(append(lines, tunnelerStartup(4100+i, fmt.Sprintf("%02d:00.100", i))...),
			sdkRecord(4100+i, 0.005, "WARN", "ziti-edge-tunnel:instance.c:53 find_tunnel_identity() Identity ztx[anna.json] is not loaded yet or already removed."))
	}
	checkEveryCut(t, "identity-never-loads", lines...)
}

// At the end of a log, the error would be that with which the process exited.
func TestRotation_ErrorIsNotLastOfLog(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	checkEveryCut(t, "not-assessable\n", controllerTick("00:00.100"), controllerTick("00:01.100"), "Error: the widget is askew\n",
		controllerTick("00:03.100"), controllerTick("20:00.100"))
}

func TestRotation_StackAfterRecoveredPanic(t *testing.T) {
	checkEveryCut(t, "defect-ziti-1983", controllerTick("00:00.100"),
		goRecord("00:01.100", "error", "controller/api/timeouts.go", "panic caught by timeout next: runtime error: invalid memory address or nil pointer dereference"),
		"goroutine 158 [running]:\n"+
			"github.com/openziti/ziti/controller/response.EdgeResponseMapper.toRestModel(...)\n"+
			"\tgithub.com/openziti/ziti/controller/response/edge_response_mapper.go:90\n"+
			"github.com/openziti/ziti/controller/response.EdgeResponseMapper.MapApiError(...)\n"+
			"\tgithub.com/openziti/ziti/controller/response/edge_response_mapper.go:60 +0x45\n",
		controllerTick("00:02.100"))
}

func TestRotation_QuickstartIsOneNode(t *testing.T) {
	started := `{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:1","level":"info","msg":"starting ziti-controller","nodeId":"quick","revision":"0","version":"v1.6.8","time":"2026-05-20T09:00:00.100Z"}` + "\n"
	router := func(at string) string { return goRecord(at, "info", "router/router.go", "tick") }
	checkEveryCut(t, "node quick\n", started, controllerTick("00:01.100"), router("00:10.100"), router("00:11.100"),
		controllerTick("00:12.100"), controllerTick("00:13.100"))
}

// The journal has only whole seconds for the panic and for systemd's lines.
func TestRotation_CrashLoopInJournal(t *testing.T) {
	var lines []string
	for i := range 3 {
		at := fmt.Sprintf("00:%02d", 10*i)
		ziti, systemd := fmt.Sprintf("May 20 09:%s ctrl1 ziti[%d]: ", at, 4100+i), "May 20 09:"+at+" ctrl1 systemd[1]: "
		lines = append(lines,
			systemd+"Started ziti-controller.service - OpenZiti Controller.\n",
			ziti+`{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:1","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","revision":"0","version":"v1.6.8","time":"2026-05-20T09:`+at+`.125Z"}`+"\n",
			ziti+"panic: the widget is askew\n",
			systemd+"ziti-controller.service: Main process exited, code=exited, status=2/INVALIDARGUMENT\n")
	}
	checkEveryCut(t, "from 2026-05-20 09:00:00.125", lines...)
}

// Both controllers log the same lines while a router reconnects. One log is rotated after them, the other before.
func TestRotation_PeersWithSameLinesStayApart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const shared, own = 4, 10
	for name, cut := range map[string]int{"ctrl1.log": own + shared, "ctrl2.log": own} {
		var lines []string
		for i := range own + shared + own {
			at := fmt.Sprintf("%02d:00.100", i)
			if i >= own && i < own+shared {
				lines = append(lines, controllerTick(at))
			} else {
				lines = append(lines, goRecord(at, "info", "controller/network/network.go", "tick of "+name))
			}
		}
		rotate(t, filepath.Join(dir, name), lines, cut)
	}
	if r := zlogtest.Diagnose(t, "", dir); len(r.Nodes) != 2 {
		t.Errorf("%swant two nodes", describeExactly(r))
	}
}

// The lines of the follower are also in the leader's log, where they were written in the same millisecond.
func TestRotation_FollowerIsNoSelectionFromLeader(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name     string
		hasHosts bool
		ownLine  string
		nodes    int
	}{
		{"the lines name different hosts", true, "", 2},
		{"the follower has a line of its own", false, controllerTick("09:30.100"), 2},
		{"a search result", false, "", 1},
	} {
		var leader, follower []string
		for i := range 20 {
			at := fmt.Sprintf("%02d:00", i)
			prefix := func(host string) string {
				if !tc.hasHosts {
					return ""
				}
				return "May 20 09:" + at + " " + host + " ziti[4100]: "
			}
			leader = append(leader, prefix("ctrl1")+controllerTick(at+".100"))
			if i%2 == 1 {
				follower = append(follower, prefix("ctrl2")+controllerTick(at+".100"))
			}
		}
		follower = slices.Insert(follower, 5, tc.ownLine)
		for _, cut := range []int{0, 7} {
			dir := t.TempDir()
			rotate(t, filepath.Join(dir, "ctrl1.log"), leader, 2*cut)
			rotate(t, filepath.Join(dir, "ctrl2.log"), follower, cut)
			if r := zlogtest.Diagnose(t, "", dir); max(1, len(r.Nodes)) != tc.nodes {
				t.Errorf("%s, rotated after line %d:\n%swant %d nodes", tc.name, cut, describeExactly(r), tc.nodes)
			}
		}
	}
}

// A log is given twice: in rotated files, and whole under another name.
func TestRotation_CopyStillCountsOnce(t *testing.T) {
	t.Parallel()
	logs, dir := zlogtest.LogsIn(t, "testdata/logs/quorum-loss"), t.TempDir()
	for i, log := range logs {
		name, data := readLog(t, log)
		lines := strings.SplitAfter(string(data), "\n")
		rotate(t, filepath.Join(dir, name), lines, len(lines)/2)
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("export%d.log", i)), data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, want := describeExactly(zlogtest.Diagnose(t, "", dir)), describeExactly(zlogtest.Diagnose(t, "", logs...)); got != want {
		t.Errorf("%swant:\n%s", got, want)
	}
}

// Only a few lines of plain text count as a banner.
func TestRotation_UnrecognizedFileIsNotHealthy(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, log := range zlogtest.LogsIn(t, "testdata/logs/healthy-join") {
		name, data := readLog(t, log)
		rotate(t, filepath.Join(dir, name), []string{strings.Repeat("lorem ipsum dolor\n", 6), string(data)}, 1)
	}
	if r := zlogtest.Diagnose(t, "", dir); r.Verdict != diagnosis.NotAssessable {
		t.Errorf("verdict %s, want %s", r.Verdict, diagnosis.NotAssessable)
	}
}

func TestRotation_AtDecidingLine(t *testing.T) {
	t.Parallel()
	cases := []struct {
		name, dir string
		text      string // each log is cut before its first line with this text
		after     int    // or this many lines later
	}{
		// The newer file is read first, because its name sorts first. An election would seem to be won before the
		// leader was lost.
		{"within a timestamp in whole seconds", "logs/frozen-follower-text-v2.0.3", "entering leader state", 0},
		{"after the first line", "logs/quorum-loss", "", 1},
		{"before a last line that names no service", "tunnelers/backend-redeployed", "ziti dial failed", 2},
		{"before systemd's lines about a shutdown", "networks/partial-upgrade", "Deactivated successfully", 0},
	}
	for _, tc := range testscope.Sample(t, cases, 1) {
		logs, rotated := zlogtest.LogsIn(t, filepath.Join("testdata", tc.dir)), t.TempDir()
		for _, log := range logs {
			name, data := readLog(t, log)
			lines := strings.SplitAfter(string(data), "\n")
			cut := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, tc.text) })
			if cut < 0 {
				cut = -tc.after
			}
			rotate(t, filepath.Join(rotated, name), lines, cut+tc.after)
		}
		got, want := describeExactly(zlogtest.Diagnose(t, "", rotated)), describeExactly(zlogtest.Diagnose(t, "", logs...))
		if got != want {
			t.Errorf("%s:\n%swant:\n%s", tc.name, got, want)
		}
	}
}
