package cmd

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

const (
	crashedPod = "ctrl1-controller-6d5f7c9b8-x7k2p"
	startLine  = `{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"starting",` +
		`"nodeId":"ctrl1","time":"2026-11-22T19:32:15.100Z"}` + "\n"
	// Its program is not identified, because no line comes from the controller's packages.
	lonePanic = `{"error":"open /etc/ziti/c.yml: no such file or directory","level":"error",` +
		`"msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.100Z"}` +
		"\npanic: open /etc/ziti/c.yml: no such file or directory\n\ngoroutine 1 [running]:\n" +
		"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0x1)\n"
)

// podCollection returns an extracted collection of one pod, which has log under each of the names.
func podCollection(t *testing.T, namespace, log string, names ...string) string {
	dir := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(dir, "kubernetes", crashedPod), 0o700))
	var prefixed strings.Builder
	for line := range strings.Lines(log) {
		prefixed.WriteString("[pod/" + crashedPod + "/ziti-controller] 2026-11-22T19:32:15.123456789Z " + line)
	}
	for _, name := range names {
		must(t, os.WriteFile(filepath.Join(dir, "kubernetes", crashedPod, name), []byte(prefixed.String()), 0o600))
	}
	manifest := `{"schema": "zlog.collection/v1", "pods": {"kubernetes/` + crashedPod + `": {"name": "` + crashedPod +
		`", "namespace": "` + namespace + `"}}}`
	must(t, os.WriteFile(filepath.Join(dir, "collection.json"), []byte(manifest), 0o600))
	return dir
}

func fixtureText(t *testing.T, name string) string {
	data, err := os.ReadFile(fixtureLogs(t, name)[0])
	must(t, err)
	return string(data)
}

func TestCollection_RepeatedCrashLogCountsOnce(t *testing.T) {
	t.Parallel()
	crash := fixtureText(t, "config-malformed")
	for _, log := range []string{lonePanic, startLine + crash} {
		var once, twice diagnosis.Result
		for r, names := range map[*diagnosis.Result][]string{&once: {"p.log"}, &twice: {"p.log", "p.log.1"}} {
			out := expectExit(t, exitFound, podCollection(t, "z", log, names...), "-o", "json")
			must(t, json.Unmarshal([]byte(out), r))
		}
		if len(twice.Nodes) != 1 || twice.Diagnoses[0].Count != once.Diagnoses[0].Count {
			t.Errorf("nodes %+v, count %d, want %d", twice.Nodes, twice.Diagnoses[0].Count, once.Diagnoses[0].Count)
		}
	}
}

func TestCollection_StepsAreForThePod(t *testing.T) {
	t.Parallel()
	const excerpt = `{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"warning",` +
		`"msg":"Election timeout reached, restarting election","time":"2026-11-22T19:32:15.100Z"}` + "\n"
	for _, test := range []struct{ namespace, log, want string }{
		{"prod", fixtureText(t, "config-malformed"), "kubectl -n prod rollout restart deployment/ctrl1-controller"},
		{"prod", lonePanic, "kubectl -n prod"},
		{"prod", excerpt, "zlog collect --kube -n prod --since 7d"},
		{"$(reboot)", fixtureText(t, "config-malformed"), "MY_NAMESPACE"},
	} {
		out, _, _ := zlog(t, "", podCollection(t, test.namespace, test.log, "p.log"), "--verbose")
		if !strings.Contains(out, test.want) || strings.Contains(out, "systemctl") ||
			strings.Contains(out, "reboot") || strings.Contains(out, "ctl -u") {
			t.Errorf("want %q in\n%s", test.want, out)
		}
	}
}

func TestBundle_UnreadableInputWritesNothing(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	expectExit(t, exitError, "bundle", filepath.Join(dir, "missing.tar.gz"), "-o", filepath.Join(dir, "ticket.tar.gz"))
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("wrote %v", left)
	}
}
