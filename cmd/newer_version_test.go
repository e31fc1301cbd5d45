package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The notice must appear whether or not there are findings.
func TestDiagnose_ReportsNewerOpenZitiVersion(t *testing.T) {
	t.Parallel()
	for name, released := range map[string]string{"healthy-join-v2.0.3": "v2.0.3", "clock-skew-v2.0.3": "v2.0.3"} {
		dir := t.TempDir()
		for _, log := range fixtureLogs(t, name) {
			text, err := os.ReadFile(log)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, filepath.Base(log)), []byte(strings.ReplaceAll(string(text), released, "v2.3.1")), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		const want = "OpenZiti 2.3 is newer than this version of zlog, which supports up to 2.1."
		if out, _, _ := zlog(t, "", "diagnose", dir); !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s: the notice is missing:\n%.600s", name, out)
		}
		if out, _, _ := zlog(t, "", "diagnose", filepath.Dir(fixtureLogs(t, name)[0])); strings.Contains(out, "supports up to") {
			t.Errorf("%s: unexpected notice for %s", name, released)
		}
	}
}
