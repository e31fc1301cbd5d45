package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestConfirmation_CanSucceed(t *testing.T) {
	t.Parallel()
	const fromCLI = "error: The router was not added via the Edge API and cannot be updated\n"
	crashed := workingNetwork()["ctrl1.log"] + "panic: runtime error: index out of range [1] with length 1\n\n" +
		"goroutine 1 [running]:\nmain.main()\n\tmain.go:10 +0x1d\n"
	rejected := workingNetwork()
	for second := 0; second < 1200; second += 30 {
		rejected["client.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
			"conn[0.1/abc/Connecting](billing) failed to connect, reason=rejected by application")
	}
	first := func(stdin string, paths ...string) *diagnosis.Diagnosis {
		return &zlogtest.Diagnose(t, stdin, paths...).Diagnoses[0]
	}
	for name, c := range map[string]struct {
		finding     *diagnosis.Diagnosis
		want        string
		offersAfter bool
	}{
		"a host that logs dials": {firstFinding(t, rejected), "incoming connection in the log on ", false},
		"only a client's log":    {first(rejected["client.log"]), "connecting to billing from ", false},
		"an error of the CLI":    {first(fromCLI), "the command now succeeds", false},
		"a slow crash loop":      {first("", "testdata/raft/slow-crash-loop"), "confirm the fix", true},
		"a crash":                {first(crashed), "has stayed up", false},
		"a connection":           {first("", "testdata/tunnelers/one-router-down"), "connects to er2", true},
		"a log of only errors":   {first("", "testdata/logs/config-malformed"), "confirm", false},
		"a removed member":       {first("", "testdata/raft/removed-running"), "no longer running", false},
	} {
		var last diagnosis.Step
		for _, st := range c.finding.Remediation {
			if st.Purpose != diagnosis.ToPrevent {
				last = st
			}
		}
		if !strings.Contains(strings.ToLower(last.Do+last.Expect), c.want) || strings.Contains(last.Command, "--after") != c.offersAfter {
			t.Errorf("%s: the last step is %q, with the command %q", name, last.Do, last.Command)
		}
	}
}
