package cmd

import (
	"strings"
	"testing"
)

func TestReleased_MergedIDAppliesToItsLines(t *testing.T) {
	t.Parallel()
	crash := func(value, function string) string {
		return "panic: " + value + "\n\ngoroutine 1 [running]:\ngithub.com/openziti/" + function + "(0x0)\n\ta.go:1\n"
	}
	for former, log := range map[string]string{
		"bg-panic": `{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range",` +
			`"level":"error","msg":"panic during background command processing","time":"2026-11-22T19:34:21.834Z"}`,
		"defect-ziti-3961-2": crash("invalid memory address or nil pointer dereference",
			"ziti/router/posture.(*ProcessCheck).requireAll"),
		"defect-edge-509-2": crash("concurrent map writes",
			"edge/router/internal/fabric.(*StateManagerImpl).RemoveConnectedApiSession"),
	} {
		current := loadBuiltinRules(t).Signature(former).ID
		if out, _, code := zlog(t, log, "-", "--only", former); code != exitFound || !strings.Contains(out, current) {
			t.Errorf("--only %s must select %s:\n%s", former, current, out)
		}
		if out, _, code := zlog(t, log, "-", "--skip", former); code == exitFound || strings.Contains(out, current) {
			t.Errorf("--skip %s must hide %s:\n%s", former, current, out)
		}
	}
}
