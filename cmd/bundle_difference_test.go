package cmd

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/loggen"
	"zlog/internal/base/testscope"
)

// A router and its hosting tunneler log each dial in the same millisecond.
func TestBundle_BusyNetworkKeepsItsDiagnosis(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	dir := generateNetwork(t, loggen.Network{
		Controllers: 1, Routers: 2, Clients: 2, Hosts: 2, Duration: time.Hour, DialInterval: 1400 * time.Millisecond,
		OutageFrom: 20 * time.Minute, OutageUntil: 40 * time.Minute,
	})
	if _, errOut, code := zlog(t, "", "bundle", dir, "-o", "-"); code != exitOK || strings.Contains(errOut, "diagnosis") {
		t.Errorf("exit status %d: %s", code, errOut)
	}
}

func TestBundle_SaysIfWholeLogsDiffer(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	config := filepath.Join(t.TempDir(), "redact.yaml")
	must(t, os.WriteFile(config, []byte("version: 1\nkeys: {secret: [msg]}\n"), 0o600))
	for _, flag := range []string{"--full", "--quiet"} {
		out, errOut, _ := zlog(t, "", "bundle", "../testdata/logs/quorum-loss", "-o", "-", "--redact-config", config, flag)
		files := untar(t, []byte(out))
		for _, text := range []string{errOut, files["ticket/checklist.md"]} {
			if !strings.Contains(text, "a different diagnosis") {
				t.Errorf("%s: no warning in\n%s", flag, text)
			}
		}
		if strings.Contains(files["ticket/manifest.json"], "excerpts would change") {
			t.Errorf("%s: the manifest blames the excerpts", flag)
		}
	}
}

func TestMCP_SaysIfRedactedLogsDiffer(t *testing.T) {
	t.Parallel()
	const logs = "../testdata/raft/only-voter-stopped"
	config := filepath.Join(t.TempDir(), "redact.yaml")
	must(t, os.WriteFile(config, []byte("version: 1\nkeys: {secret: [msg]}\n"), 0o600))
	var same, changed struct{ Warning, Headline string }
	must(t, json.Unmarshal([]byte(askAssistantTools(t, logs)["mcp diagnose"]), &same))
	must(t, json.Unmarshal([]byte(askAssistantTools(t, logs, "--redact-config", config)["mcp diagnose"]), &changed))
	if same.Warning != "" || !strings.Contains(changed.Warning, "quorum-loss") ||
		!strings.Contains(changed.Warning, same.Headline) {
		t.Errorf("by default: %+v\nwith the configuration: %+v", same, changed)
	}
}

func TestSharing_ReadErrorKeepsCauseAndRemedy(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, _ = z.Write(bytes.Repeat([]byte(`{"level":"info","msg":"m","time":"2026-11-22T19:22:42.208Z"}`+"\n"), 99))
	must(t, z.Close())
	name := filepath.Join(t.TempDir(), "ctrl1.log.gz")
	must(t, os.WriteFile(name, b.Bytes(), 0o600))
	_, errOut, _ := zlog(t, "", "bundle", name, "-o", "-", "--max-bytes", "1000")
	if want := "ctrl1.log.gz: decompresses to more than 1000 bytes; raise --max-bytes"; !strings.Contains(errOut, want) {
		t.Errorf("no %q in %s", want, errOut)
	}
}
