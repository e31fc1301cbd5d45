package e2e

import (
	"fmt"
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

func TestRedaction_NameThatAStepJoinsWithAWord(t *testing.T) {
	t.Parallel()
	const failure = "ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[1.%d/aB3dE5fG/Connecting](router) " +
		"failed to connect, reason=service 4kQm7TzWb2Xc9LpRv1NsYd has no terminators\n"
	var log string
	for minute := range 12 {
		log += fmt.Sprintf("(812)[2026-12-08T09:%02d:00.000Z]   "+failure, minute, minute)
	}
	zlogtest.CheckText(t, sharedOutputs(t, "desk-4.log", log), `create config service-1-host`, "router-host")
}
