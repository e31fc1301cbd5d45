package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestSpecificRule_BeatsGeneralDiagnosis(t *testing.T) {
	t.Parallel()
	var loop strings.Builder // the panic after each error went to another stream
	for i := range 6 {
		at := fmt.Sprintf("09:00:%d0", i)
		loop.WriteString(zlogtest.GoLine(at, "info", "starting ziti router", "routerId", "er1", "version", "v1.6.8"))
		loop.WriteString(zlogtest.GoLine(at, "error", "error loading ziti router config",
			"error", "unable to load identity (open /etc/er1.pem: no such file or directory)"))
	}
	for log, want := range map[string]string{
		"oauth server error: listen tcp :8181: bind: address already in use\n":                                     "zrok-oauth-listener-failed",
		"failed writing bundle web within CA lab to the local filesystem: mkdir /srv/pki: read-only file system\n": "pki-not-saved",
		"listen tcp :1280: bind: address already in use\n":                                                         "port-in-use",
		loop.String(): "router-identity-not-loaded",
	} {
		if got := incidentsOf(zlogtest.Diagnose(t, log)); !strings.HasPrefix(got, want+" ") {
			t.Errorf("got %q, want %s first for\n%s", got, want, log)
		}
	}
}

func TestSpecificRule_CrashIsRestartedOnce(t *testing.T) {
	t.Parallel()
	const log = "free(): double free detected in tcache 2\nProgram received signal SIGABRT, Aborted.\n" +
		"#0  0x000055d0c3c1a2b4 in dns_update_etc_resolv () at resolvers.c:310\n"
	if _, out, _ := zlogtest.Run(t, log); strings.Count(out, "restarted") != 1 {
		t.Errorf("want one step that starts the process:\n%s", out)
	}
}
