package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// sharedOutputs returns the report and the redacted copy of a log.
func sharedOutputs(t *testing.T, name, log string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	_, report, _ := zlogtest.Run(t, "", "report", path, "-o", "markdown")
	_, copied, _ := zlogtest.Run(t, "", "redact", path, "-o", "-")
	return report + copied
}

func TestRedaction_HostOfAJournalIsReplacedInAnyLayout(t *testing.T) {
	t.Parallel()
	lines := []string{
		`Dec 08 09:00:00 HOST ziti[801]: {"level":"info","msg":"starting ziti router","time":"2026-12-08T09:00:00.000Z"}`,
		`Dec 08 09:00:01 HOST ziti[801]: {"level":"info","msg":"controller registered","time":"2026-12-08T09:00:01.000Z"}`,
		`Dec 08 09:30:00 HOST systemd[1]: ziti-router.service: Main process exited, code=killed, status=9/KILL`,
	}
	for _, c := range []struct{ file, host, log string }{
		{"r.log", "edge07", "| 1 | " + strings.Join(lines, " | a |\n| 1 | ") + " | a |\n"},
		{"r.log", "edge07", "['" + strings.Join(lines, "', '") + "']\n"},
		{"r.log", "backup", "['" + strings.Join(lines, "', '") + "']\n"},
		{"backup.log", "backup", strings.Join(lines, "\n")},
	} {
		shared := sharedOutputs(t, c.file, strings.ReplaceAll(c.log, "HOST", c.host))
		zlogtest.CheckText(t, shared, `(?s)SIGKILL.*systemd\[1\]: ziti-router`, c.host)
	}
}
