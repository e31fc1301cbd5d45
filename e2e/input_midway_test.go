package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// replacedRouter returns the logs of a controller, and of a router's old and new container. The old log has no startup.
func replacedRouter(lost, started string) map[string]string {
	const closing = "github.com/openziti/ziti/controller/handler_ctrl/close.go:49"
	disconnect := `{"file":"` + closing + `","level":"warning","msg":"disconnected","routerId":"` + lost + `","time":"` +
		timeOf(zlogtest.GoLine("08:00:00", "info", "")) + "\"}\n"
	return map[string]string{
		"ctrl.log": zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1") + disconnect +
			zlogtest.GoLine("08:00:21", "info", "accepted new router connection", "routerId", started),
		"monday.log": zlogtest.GoLine("08:00:00", "info", "shutting down ziti router"),
		"tuesday.log": zlogtest.GoLine("08:00:20", "info", "starting ziti router", "routerId", started) +
			zlogtest.GoLine("08:30:00", "info", "successfully connected to controller", "ctrlId", "ctrl1"),
	}
}

var loggedTime = regexp.MustCompile(`"time":"(\d{4}-[^"]+)"`)

func timeOf(line string) string { return loggedTime.FindStringSubmatch(line)[1] }

func TestSuccessors_NeedATie(t *testing.T) {
	t.Parallel()
	overlapping := replacedRouter("r1", "r1")
	overlapping["tuesday.log"] = zlogtest.GoLine("07:50:00", "info", "starting ziti router", "routerId", "r1") +
		overlapping["tuesday.log"]
	unwitnessed := replacedRouter("r1", "r1")
	delete(unwitnessed, "ctrl.log")

	for name, c := range map[string]struct {
		logs        map[string]string
		wantRouters int
	}{
		"the controller lost that router": {replacedRouter("r1", "r1"), 1},
		"another router starts":           {replacedRouter("r1", "r2"), 2},
		"the logs overlap":                {overlapping, 2},
		"no peer ties them":               {unwitnessed, 2},
	} {
		routers := 0
		for _, n := range zlogtest.Diagnose(t, "", writeLogs(t, c.logs)).Nodes {
			if n.Name != "ctrl1" {
				routers++
			}
		}
		if routers != c.wantRouters {
			t.Errorf("%s: got %d routers, want %d", name, routers, c.wantRouters)
		}
	}
}

func TestSuccessors_FormerNamesSelectTheNode(t *testing.T) {
	t.Parallel()
	dir := writeLogs(t, replacedRouter("r1", "r1"))
	for _, name := range []string{"monday", "tuesday"} {
		for _, args := range [][]string{{"search", "", dir, "--node", name}, {"search", "node=" + name, dir}} {
			_, out, errOut := zlogtest.Run(t, "", args...)
			if !strings.Contains(out, "shutting down ziti router") || !strings.Contains(out, "starting ziti router") {
				t.Errorf("%q lacks one of the logs:\n%s%s", args, out, errOut)
			}
		}
	}
}

// withSkew returns the logs of a recording in files that are named after hosts. The clock of the last is ahead.
func withSkew(t *testing.T, recording string, ahead time.Duration) string {
	t.Helper()
	paths := zlogtest.LogsIn(t, filepath.Join("testdata/logs", recording))
	logs := map[string]string{}
	for i, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}

		lines := slices.Collect(strings.Lines(string(text)))
		for k, line := range lines {
			if i == len(paths)-1 && loggedTime.MatchString(line) {
				at, _ := time.Parse(time.RFC3339, timeOf(line))
				lines[k] = strings.Replace(line, timeOf(line), at.Add(ahead).Format("2006-01-02T15:04:05.000Z"), 1)
			}
		}
		logs["vm-"+string(rune('z'-i))+".log"] = strings.Join(lines, "")
	}
	return writeLogs(t, logs)
}

func TestMidway_SlightSkewDoesNotLead(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		recording string
		ahead     time.Duration
		want      string
	}{
		{"quorum-loss", 3 * time.Second, "quorum-loss"},
		{"quorum-loss", 40 * time.Second, "clock-skew"},
		{"healthy-join", 3 * time.Second, "clock-skew"},
	} {
		if got := zlogtest.Diagnose(t, "", withSkew(t, c.recording, c.ahead)).Diagnoses[0].ID; got != c.want {
			t.Errorf("%s with a clock %s ahead: %s leads, want %s", c.recording, c.ahead, got, c.want)
		}
	}
}

func TestMidway_LaterLinesReplaceTheStartup(t *testing.T) {
	t.Parallel()
	changed := zlogtest.DiagnoseFixture(t, "testdata/statements/host-config-changed-midway").Diagnoses[0]
	if !strings.Contains(changed.Remediation[0].Do, "host config") {
		t.Errorf("the first step is not about the changed config: %s", changed.Remediation[0].Do)
	}

	if blocked := zlogtest.DiagnoseFixture(t, "testdata/statements/idle-router-behind-firewall").Diagnoses[0]; blocked.Fault != "port-blocked" {
		t.Errorf("a running router has the fault %q", blocked.Fault)
	}
}
