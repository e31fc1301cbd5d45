package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestInput_SystemctlStatus(t *testing.T) {
	t.Parallel()
	const restarting = "activating (auto-restart) (Result: exit-code)"
	cases := []struct{ state, status, want, wrong string }{
		{"active (running)", ">", `^\? `, "217/USER|zlog report"},
		{restarting, ">", "service-not-running", "217/USER"},
		{restarting, "217/USER)", "package-service-user-missing", "service-not-running"},
		{"failed (Result: oom-kill)", ">", "host-out-of-memory", "217/USER"},
	}
	for _, c := range testscope.Sample(t, cases, 1) {
		name := filepath.Join(t.TempDir(), "status.txt")
		text := "● ziti-router.service - OpenZiti Router\n" +
			"     Active: " + c.state + " since Mon 2026-03-02 09:00:00 UTC; 2s ago\n" +
			"    Process: 40 ExecStartPre=/opt/openziti/etc/router/entrypoint.bash (code=exited, status=" + c.status + "\n"
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, input := range []string{name, filepath.Dir(name), "-"} {
			_, out, errOut := zlogtest.Run(t, text, "diagnose", input)
			zlogtest.CheckText(t, out+errOut, c.want, c.wrong)
		}
	}
}
