package pack

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// everyHalfMinute returns 40 minutes of one message from a source file of OpenZiti.
func everyHalfMinute(level, file, msg string) string {
	var b strings.Builder
	for i := range 80 {
		fmt.Fprintf(&b, `{"file":"github.com/openziti/ziti/%s:85","level":%q,"msg":%q,`+
			`"time":"2026-03-03T10:%02d:%02d.000Z"}`+"\n", file, level, msg, i/2, i%2*30)
	}
	return b.String()
}

func TestPack_SpecificRuleBeatsGeneralOne(t *testing.T) {
	login := func(msg string) string { return everyHalfMinute("error", "controller/model/authenticator.go", msg) }
	agent := func(msg string) string {
		return everyHalfMinute("error", "common/handler_common/common.go", "agent error performing "+msg)
	}
	for want, log := range map[string]string{
		"login-password-record-unreadable": login("could not decode salt"),
		"enroll-token-refused":             login("could not verify token"),
		"cluster-join-failed":              agent("cluster.join: (unable to retrieve peer advertise address)"),
		"migration-source-empty":           agent("init.from.db: (source db has no default admin identity; it is empty)"),
		"router-side-no-controller-at-start": everyHalfMinute("info", "router/router.go", "working") +
			`{"file":"github.com/openziti/ziti/router/router.go:760","level":"fatal",` +
			`"msg":"unable to connect to any controllers before timeout","time":"2026-03-03T10:40:00.000Z"}` + "\n",
		"defect-ziti-tunnel-sdk-c-717": tunnelerRecord + "free(): double free detected in tcache 2\n" +
			"Program received signal SIGABRT, Aborted.\n#0  0x000055d0c3c1a2b4 in dns_update_etc_resolv () at dns.c:31\n" +
			"#1  0x000055d0c3c1a2c8 in uv_run () at core.c:40\n",
		"go-login-fails": `unable to start (failed to listen: no apiSession, authentication attempt failed: ` +
			`Post "https://ctrl.test:1280/edge/client/v1/authenticate?method=cert": EOF)` + "\n",
	} {
		if _, got := zlogtest.DiagnosePasted(t, log); !strings.HasPrefix(got+" ", want+" ") {
			t.Errorf("got %q, want %s first", got, want)
		}
	}
}

// A controller loads its configuration before it logs its banner.
func TestRestartLoop_NamesTheErrorOfFailedStartups(t *testing.T) {
	t.Parallel()
	for _, failure := range []string{"no key found", "quux lattice drifted"} {
		var log strings.Builder
		for minute := range 30 {
			log.WriteString(zlogtest.GoLine(fmt.Sprintf("08:%02d:00", minute), "error", "error starting ziti-controller", "error", failure))
		}
		_, out, _ := zlogtest.Run(t, log.String(), "diagnose")
		zlogtest.CheckText(t, out, "exited repeatedly: "+failure, "OOM")
	}
}
