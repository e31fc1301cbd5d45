package cmd

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestDiagnose_SeparateBootstrapsLeadFailedCommand(t *testing.T) {
	t.Parallel()
	for _, failure := range []string{
		"cluster.remove-peer: (error removing existing node ctrl2: need at least one voter in configuration: {[]})",
		"cluster.add-peer: (add peer failed: leadership lost while committing log)",
	} {
		dir := t.TempDir()
		for _, name := range fixtureLogs(t, "two-bootstrapped-join") {
			data, err := os.ReadFile(name)
			must(t, err)
			text := strings.Join(strings.SplitAfter(string(data), "\n")[:40], "") // before the join
			if filepath.Base(name) == "ctrl2.log" {
				text += `{"level":"error","msg":"agent error performing ` + failure +
					`","time":"2026-11-22T19:32:40.000Z"}` + "\n"
			}
			must(t, os.WriteFile(filepath.Join(dir, filepath.Base(name)), []byte(text), 0o600))
		}
		var r diagnosis.Result
		must(t, json.Unmarshal([]byte(expectExit(t, exitFound, dir, "-o", "json")), &r))
		if r.Diagnoses[0].ID != "clusters-never-joined" {
			t.Errorf("%s: %s leads %d findings", failure, r.Diagnoses[0].ID, len(r.Diagnoses))
		}
		for _, c := range r.Clusters {
			if c.Verdict != diagnosis.Problem {
				t.Errorf("%s is %s, although a finding names it", c.Name, c.Verdict)
			}
		}
	}
}
