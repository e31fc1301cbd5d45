package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

// Each log gets a random line prefix, is mixed with lines from another program and is split at random points.
func TestInput_PrefixesNoiseAndRotationKeepDiagnosis(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	r := rand.New(rand.NewPCG(5, 24))
	for _, name := range []string{"two-bootstrapped-join", "certificate-expired", "failover", "never-initialized"} {
		dir := filepath.Join("testdata", "logs", name)
		want, _ := diagnoseDir(t, dir)
		logs, _ := filepath.Glob(filepath.Join(dir, "*.log"))
		for range 2 {
			out := t.TempDir()
			prefix := randomPrefix(r)
			for _, log := range logs {
				text, err := os.ReadFile(log)
				if err != nil {
					t.Fatal(err)
				}
				writeRotatedWithNoise(t, r, filepath.Join(out, strings.TrimSuffix(filepath.Base(log), ".log")), prefix, string(text))
			}
			if got, _ := diagnoseDir(t, out); !slices.Equal(problemsWithNodes(got), problemsWithNodes(want)) {
				t.Errorf("%s with prefix %q: %q, want %q", name, prefix, problemsWithNodes(got), problemsWithNodes(want))
			}
		}
	}
}

func randomPrefix(r *rand.Rand) (prefix string) {
	parts := []string{"gw", "[eu-west]", "<14>", "ziti[71]:", "|", "=>", "app=zt", "#7", "日志", "2026-11-22T19:32:09.476Z", "22.11.2026 19:32:09"}
	for range r.IntN(4) {
		prefix += parts[r.IntN(len(parts))] + " "
	}
	return prefix
}

// writeRotatedWithNoise splits a log into three files, of which the newest is name.log. It prefixes every line and
// inserts unrelated lines.
func writeRotatedWithNoise(t *testing.T, r *rand.Rand, name, prefix, text string) {
	t.Helper()
	lines := strings.SplitAfter(text, "\n")
	cuts := []int{r.IntN(len(lines)), r.IntN(len(lines)), len(lines)}
	slices.Sort(cuts)
	from := 0
	for i, to := range cuts {
		var b strings.Builder
		for _, line := range lines[from:to] {
			if line != "" {
				b.WriteString(prefix + line)
			}
			if r.IntN(20) == 0 {
				fmt.Fprintf(&b, "GET /health 200 (%d ms)\n", r.IntN(9))
			}
		}
		from = to
		file := fmt.Sprintf("%s-2026-11-%02d.log", name, 20+i)
		if i == len(cuts)-1 {
			file = name + ".log"
		}
		if err := os.WriteFile(file, []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// problemsWithNodes returns the ID and nodes of each finding that is at least a warning.
func problemsWithNodes(r *diagnosis.Result) (out []string) {
	for _, d := range r.Diagnoses {
		if !isInfo(d) {
			out = append(out, d.ID+" "+strings.Join(d.Nodes, " "))
		}
	}
	return out
}

// rotate writes the lines of a log before a cut to name.1, and the rest to name.
func rotate(t *testing.T, name string, lines []string, cut int) {
	t.Helper()
	for suffix, part := range map[string][]string{".1": lines[:cut], "": lines[cut:]} {
		if err := os.WriteFile(name+suffix, []byte(strings.Join(part, "")), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestInput_RotationChangesNoFinding(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	r := rand.New(rand.NewPCG(9, 4))
	for _, dir := range fixtureDirs(t) {
		rotated := t.TempDir()
		for _, log := range logsIn(t, dir) {
			name, data := readLog(t, log)
			lines := strings.SplitAfter(string(data), "\n")
			name = strings.Replace(name, ".log.1", ".log.2", 1) // the fixture is rotated already
			rotate(t, filepath.Join(rotated, name), lines, len(lines)*(10+r.IntN(80))/100)
		}
		want := describeDecision(diagnoseJSON(t, "", logsIn(t, dir)...))
		if got := describeDecision(diagnoseJSON(t, "", rotated)); got != want {
			t.Errorf("%s, rotated:\n%swant:\n%s", dir, got, want)
		}
	}
}

// In each case, the order of the times or the name of a file does not show that the two files are one log.
func TestInput_RotationAtAnyLine(t *testing.T) {
	t.Parallel()
	start := time.Date(2026, 5, 20, 9, 0, 0, 0, time.UTC)
	router := func(after time.Duration, level, msg string) string {
		return fmt.Sprintf(`{"file":"github.com/openziti/ziti/router/router.go:1","level":%q,"msg":%q,"time":%q}`+"\n",
			level, msg, start.Add(after).Format("2006-01-02T15:04:05.000Z"))
	}
	const setBack = -80 * 24 * time.Hour
	clock := []string{router(0, "info", "tick"), router(time.Minute, "info", "tick"), router(2*time.Minute, "info", "shutting down ziti router")}
	clock = append(clock, router(setBack, "info", "starting ziti router"))
	unknown := []string{router(0, "info", "tick")}
	var desktop, noisy []string
	for after := time.Minute; after <= 12*time.Minute; after += time.Minute {
		clock = append(clock, router(setBack+after, "info", "tick"))
		unknown = append(unknown, router(time.Hour+after/3, "warning", "the widget is askew"))
		desktop = append(desktop, "["+start.Add(after).Format("2006-01-02T15:04:05.000Z")+
			"]   ERROR ziti-sdk:connect.c:524 process_connect() conn[0.1/x/Connecting](erp) ziti context is not authenticated, cannot connect to service[erp]\n")
	}
	for i := range 70 {
		noisy = append(noisy, router(time.Duration(i)*15*time.Second, "warning", "the widget is askew"))
	}
	for _, tc := range []struct {
		name, file, finding string
		lines               []string
		ambiguous           int // a cut at which no file has the step of the clock, so that only the times count
	}{
		{"a clock that was set back", "router.log", "router-restarted", clock, 3},
		{"an unknown message that repeats", "router.log", "unknown-", unknown, 0},
		{"warnings that look like a search result in each half", "router.log", "excerpt false",
			append([]string{router(0, "info", "tick")}, noisy...), 0},
		{"a log of Ziti Desktop Edge", "ziti-tunneler.log.202605200000.log", "ongoing", desktop, 0},
	} {
		decide := func(cut int) string {
			dir := t.TempDir()
			rotate(t, filepath.Join(dir, tc.file), tc.lines, cut)
			r := diagnoseJSON(t, "", dir)
			return fmt.Sprintf("%d node, excerpt %t: %s", len(r.Nodes), r.Excerpt != nil, describeDecision(r))
		}
		want := decide(0)
		if !strings.Contains(want, tc.finding) {
			t.Errorf("%s: %swant %s", tc.name, want, tc.finding)
		}
		for cut := 1; cut < len(tc.lines); cut++ {
			if got := decide(cut); got != want && cut != tc.ambiguous {
				t.Errorf("%s, rotated after line %d:\n%swant:\n%s", tc.name, cut, got, want)
			}
		}
	}
}

// describeExactly returns what a rotation must not change: the verdict, and the headline, times and count of each finding.
func describeExactly(r *diagnosis.Result) string {
	text := describeDecision(r)
	for _, d := range r.Diagnoses {
		text += fmt.Sprintf("%s on %v from %v until %v, %d lines\n", d.Headline, d.Nodes, d.From.Time, d.Until.Time, d.Count)
	}
	return text
}

// In each case, the meaning of a line depends on the lines before it.
func TestInput_RotationKeepsContextOfLine(t *testing.T) {
	t.Parallel()
	controller := func(at, level, file, msg string) string {
		return fmt.Sprintf(`{"file":"github.com/openziti/ziti/%s:1","level":%q,"msg":%q,"time":"2026-05-20T09:%sZ"}`+"\n",
			file, level, msg, at)
	}
	tick := func(at string) string { return controller(at, "info", "controller/network/network.go", "tick") }
	tunneler := func(pid int, uptime float64, level, text string) string {
		return fmt.Sprintf("(%d)[%13.3f] %7s %s\n", pid, uptime, level, text)
	}
	startup := func(pid int, at string) []string {
		return []string{
			"About to run tunnel service... ziti-edge-tunnel\n",
			tunneler(pid, 0, "INFO", "ziti-sdk:utils.c:200 ziti_log_set_level() set log level: root=3/INFO"),
			tunneler(pid, 0, "INFO", "ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gabc980ea(HEAD) starting at (2026-05-20T09:"+at+")"),
			tunneler(pid, 0, "INFO", "tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)"),
		}
	}
	connected := tunneler(4100, 0.1, "INFO", "tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[anna] connected to controller")
	healthy := append(startup(4100, "00:00.100"), connected)
	aborted := append(startup(4100, "00:00.100"),
		tunneler(4100, 0.1, "WARN", "ziti-sdk:ziti.c:2161 version_pre_auth_cb() ztx[1] failed to get controller version: CONTROLLER_UNAVAILABLE/software caused connection abort"),
		tunneler(4100, 0.1, "INFO", "ziti-sdk:ziti_ctrl.c:182 ctrl_resp_cb() ctrl[https://ctrl.example:1280] attempting to switch endpoint"))
	var restarts []string
	for i := range 8 {
		healthy = append(healthy, tunneler(4100, float64(100*(i+1)), "INFO", "ziti-edge-tunnel:ziti-edge-tunnel.c:467 on_event() ztx[anna.json] context event : status is OK"))
		aborted = append(aborted, tunneler(4100, 0.1+float64(30*i), "WARN", "ziti-sdk:ziti_ctrl.c:604 ctrl_next_ep() ctrl[https://ctrl.example:1280] no controllers are online"))
	}
	for i := range 5 {
		restarts = append(append(restarts, startup(4100+i, fmt.Sprintf("%02d:00.100", i))...),
			tunneler(4100+i, 0.005, "WARN", "ziti-edge-tunnel:instance.c:53 find_tunnel_identity() Identity ztx[anna.json] is not loaded yet or already removed."))
	}
	failure := controller("00:02.500", "error", "controller/network/network.go", "the widget is askew")
	for _, tc := range []struct {
		name, want string
		lines      []string
	}{
		{"a shared library's error that is a router's finding", "healthy\n", []string{
			tick("00:00.100"), tick("00:01.100"),
			controller("00:02.100", "error", "common/router_data_model.go", "could not apply change set"),
			tick("00:03.100"), tick("20:00.100"),
		}},
		{"one line twice in a millisecond", "2 lines", []string{tick("00:00.100"), tick("00:01.100"), failure, failure, tick("00:03.100")}},
		{"a banner before the first record", "healthy\n", healthy},
		{"a cause in the line before the failure", "TLS handshake", aborted},
		{"a record before the line with the date", "identity-never-loads", restarts},
	} {
		decide := func(cut int) string {
			dir := t.TempDir()
			rotate(t, filepath.Join(dir, "node.log"), tc.lines, cut)
			return describeExactly(diagnoseJSON(t, "", dir))
		}
		want := decide(0)
		if !strings.Contains(want, tc.want) {
			t.Errorf("%s: %swant %s", tc.name, want, tc.want)
		}
		for cut := 1; cut < len(tc.lines); cut++ {
			if got := decide(cut); got != want {
				t.Errorf("%s, rotated after line %d:\n%swant:\n%s", tc.name, cut, got, want)
			}
		}
	}
}

// Only a few lines of plain text count as a banner.
func TestInput_UnrecognizedRotatedFileIsNotHealthy(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, log := range logsIn(t, "testdata/logs/healthy-join") {
		name, data := readLog(t, log)
		rotate(t, filepath.Join(dir, name), []string{strings.Repeat("lorem ipsum dolor\n", 6), string(data)}, 1)
	}
	if r := diagnoseJSON(t, "", dir); r.Verdict != diagnosis.NotAssessable {
		t.Errorf("verdict %s, want %s", r.Verdict, diagnosis.NotAssessable)
	}
}

func TestInput_RotationAtDecidingLine(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, dir string
		text      string // each log is cut before its first line with this text
		after     int    // or this many lines later
	}{
		// The newer file is read first, because its name sorts first. An election would seem to be won before the
		// leader was lost.
		{"within a timestamp in whole seconds", "logs/frozen-follower-text-v2.0.3", "entering leader state", 0},
		{"after the first line", "logs/quorum-loss", "", 1},
		{"before systemd's lines about a shutdown", "networks/partial-upgrade", "Deactivated successfully", 0},
	} {
		logs, rotated := logsIn(t, filepath.Join("testdata", tc.dir)), t.TempDir()
		for _, log := range logs {
			name, data := readLog(t, log)
			lines := strings.SplitAfter(string(data), "\n")
			cut := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, tc.text) })
			rotate(t, filepath.Join(rotated, name), lines, max(0, cut+tc.after))
		}
		got, want := describeExactly(diagnoseJSON(t, "", rotated)), describeExactly(diagnoseJSON(t, "", logs...))
		if got != want {
			t.Errorf("%s:\n%swant:\n%s", tc.name, got, want)
		}
	}
}
