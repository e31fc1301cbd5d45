package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A client has failed two lookups when the logs end. One alone may be an accident.
func TestOpenEnd_TwoAttempts(t *testing.T) {
	t.Parallel()
	first := regexp.MustCompile(`.*03:54:50.*\n`)
	failing, once := map[string]string{}, map[string]string{}
	for _, log := range zlogtest.LogsIn(t, "e2e/testdata/two-lookups") {
		name, data := readLog(t, log)
		failing[name] = string(data)
		once[name] = first.ReplaceAllString(string(data), "")
	}
	if r := diagnoseFiles(t, failing); r.RecheckAt.IsZero() {
		t.Errorf("after two lookups, the verdict is %s; want a time to look again", r.Verdict)
	}
	if r := diagnoseFiles(t, once); r.Verdict != "healthy" {
		t.Errorf("after one lookup, the verdict is %s, want healthy", r.Verdict)
	}
}

// Each of three controllers has only a few of the failed logins.
func TestOpenEnd_AttemptsOnSeveralControllers(t *testing.T) {
	t.Parallel()
	if out := zlogtest.AnalyzeOnce(t, "e2e/testdata/spread-logins").Answer; !strings.Contains(out, "Too early to tell") {
		t.Errorf("want an open verdict:\n%s", out)
	}
}

// The logs end a moment after the third of five voters has started, before any election.
func TestOpenEnd_StartAloneRestoresNoQuorum(t *testing.T) {
	t.Parallel()
	if got, want := incidentsOf(zlogtest.Diagnose(t, "", "e2e/testdata/voter-just-started")), "quorum-loss ongoing"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// Logins fail for ten minutes. After a pause, a router is restarted, and the next login fails too.
func TestOpenEnd_RestartExcusesNoEarlierOutage(t *testing.T) {
	t.Parallel()
	if got := incidentsOf(zlogtest.Diagnose(t, "", "e2e/testdata/restart-in-pause")); !strings.HasSuffix(got, " ongoing") {
		t.Errorf("%q, want an ongoing incident", got)
	}
}
