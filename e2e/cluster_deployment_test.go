package e2e

import (
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// rewriteRaftCase copies a saved case to a new directory. edit returns the file name and the text for each node's log.
func rewriteRaftCase(t *testing.T, name string, edit func(node, log string) (file, text string)) string {
	t.Helper()
	dir := t.TempDir()
	paths, _ := filepath.Glob(filepath.Join(raftCase(name)[0], "*.log.gz"))
	for _, path := range paths {
		packed, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		reader, err := gzip.NewReader(strings.NewReader(string(packed)))
		if err != nil {
			t.Fatal(err)
		}
		log, _ := io.ReadAll(reader)
		file, text := edit(strings.TrimSuffix(filepath.Base(path), ".log.gz"), string(log))
		if err := os.WriteFile(filepath.Join(dir, file+".log"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Docker stops resolving the name of a stopped container, and a proxy closes the connection instead of refusing it.
func TestCluster_StoppedMemberBehindDNSOrProxy(t *testing.T) {
	t.Parallel()
	const noSuchHost = "dial tcp: lookup ctrl.example.com on 127.0.0.11:53: no such host"
	refused := regexp.MustCompile(`dial tcp \S+ connect: connection refused`)
	for _, x := range []struct{ name, failure, want string }{
		{"dead-voter-then-stop", noSuchHost, "quorum-loss ongoing"},
		{"dead-voter-then-stop", "EOF", "quorum-loss ongoing"},
		{"voter-maintained", noSuchHost, ""},
		{"voter-maintained", "EOF", ""},
		{"not-listening", noSuchHost, "advertise-address-unresolvable ongoing"}, // the member is running
	} {
		dir := rewriteRaftCase(t, x.name, func(node, log string) (string, string) {
			return node, refused.ReplaceAllString(log, x.failure)
		})
		if got := incidentsOf(zlogtest.Diagnose(t, "", dir)); !strings.HasPrefix(got, x.want) || (got == "") != (x.want == "") {
			t.Errorf("%s with %s: %q, want %q", x.name, x.failure, got, x.want)
		}
	}
}

func TestCluster_LogsNamedAfterPods(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"partition", "partial-cut", "removed-running"} {
		dir := rewriteRaftCase(t, name, func(node, log string) (string, string) {
			return "ziti-" + node + "-controller-7d9f8b6c5-x4q2b", log
		})
		if got := incidentsOf(zlogtest.Diagnose(t, "", dir)); got != raftCases[name] {
			t.Errorf("%s: %q, want %q", name, got, raftCases[name])
		}
	}
	dir := rewriteRaftCase(t, "partial-cut", func(node, log string) (string, string) {
		return "ziti-controller-7d9f8b6c5-x4q2" + strings.NewReplacer("ctrl1", "b", "ctrl2", "c", "ctrl3", "d").Replace(node), log
	})
	_, answer, _ := zlogtest.Run(t, "", dir)
	answer = strings.Join(strings.Fields(answer), " ")
	if regexp.MustCompile(`Missing:|log is missing|cluster remove`).MatchString(answer) ||
		!strings.Contains(answer, "partition cut ctrl3 off from ctrl1") {
		t.Errorf("with names that show no ID: %s", answer)
	}
}

func TestCluster_KubernetesSteps(t *testing.T) {
	t.Parallel()
	const volume = `{"dbPath":"/persistent/raft/ctrl-ha.db"`
	opened := regexp.MustCompile(`\{"dbPath":"[^"]*"`)
	shutdown := regexp.MustCompile(`(?s)\{[^\n]*shutting down.*`)
	for _, x := range []struct {
		crashes     bool
		want, never string
	}{
		{false, "scale --replicas=1 deployment/ziti-ctrl3-controller", "--previous"},
		{true, "logs --previous deployment/ziti-ctrl3-controller", "--replicas=1"},
	} {
		dir := rewriteRaftCase(t, "dead-voter-then-stop", func(node, log string) (string, string) {
			if x.crashes {
				log = shutdown.ReplaceAllString(log, "")
			}
			return "ziti-" + node + "-controller-7d9f8b6c5-x4q2b", opened.ReplaceAllString(log, volume)
		})
		if _, answer, _ := zlogtest.Run(t, "", dir); !strings.Contains(answer, x.want) || strings.Contains(answer, x.never) {
			t.Errorf("want %q and not %q in:\n%s", x.want, x.never, answer)
		}
	}
	log := strings.ReplaceAll(migrationLog("v2.0.3", "the controller has not yet been initialized", true), "/var/lib/ziti-controller", "/persistent")
	if _, answer, _ := zlogtest.Run(t, log, "--verbose"); !strings.Contains(answer, "--set cluster.mode=cluster-migrate") {
		t.Errorf("the migration does not use the chart:\n%s", answer)
	}
}
