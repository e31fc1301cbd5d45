package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// readmeRule saves the rule that the README shows, and returns its file.
func readmeRule(t *testing.T) string {
	t.Helper()
	_, rest, _ := strings.Cut(readText(t, "README.md"), "```yaml\n")
	rule, _, _ := strings.Cut(rest, "```")
	return writeLog(t, "site.yaml", rule)
}

func TestOwnRule_KeepsTitleAndStepInEveryFixture(t *testing.T) {
	t.Parallel()
	rule := readmeRule(t)
	cases, _ := filepath.Glob("testdata/logs/*/expect.json")
	for _, expect := range testscope.Sample(t, cases, 4) {
		t.Run(filepath.Base(filepath.Dir(expect)), func(t *testing.T) {
			t.Parallel()
			args := []string{"--rules", rule}
			for i, log := range zlogtest.LogsIn(t, filepath.Dir(expect)) {
				if i == 0 {
					name, data := readLog(t, log)
					log = writeLog(t, name, string(data)+"\n"+`{"level":"error","msg":"audit sink rejected batch"}`+"\n")
				}
				args = append(args, log)
			}
			report := filepath.Join(t.TempDir(), "report.json")

			_, out, _ := zlogtest.Run(t, "", append(args, "-o", "text", "-o", report)...)

			checkAnswer(t, out, "Audit sink")
			zlogtest.CheckText(t, readText(t, report), "Raise the quota", "")
		})
	}
}

func TestOwnRule_SurvivesWhatElseIsKnownOfItsLine(t *testing.T) {
	t.Parallel()
	founding := zlogtest.GoLine("10:00:01", "error", "log not found") +
		zlogtest.GoLine("10:00:02", "error", "leadership lost") + zlogtest.GoLine("10:00:03", "error", "name must be unique")
	for name, tc := range map[string]struct {
		keys, log string
		want      bool
	}{
		"during an incident": {"when: {msg: sink}", founding + zlogtest.GoLine("10:00:04", "error", "sink failed"), true},
		"with a known error": {"when: {msg: sink}", zlogtest.GoLine("10:00:04", "error", "sink failed", "error", "disk quota exceeded"), true},
		"on a quoted line":   {"when: {msg: log not found}", founding, true},
		"as no finding":      {"when: {msg: log not found}, finding: false", founding, false},
	} {
		rule := writeLog(t, "site.yaml",
			"signatures: [{id: site-a, title: Ours, severity: error, steps: [{repair: Page us.}], "+tc.keys+"}]")

		r := zlogtest.Diagnose(t, tc.log, "--rules", rule, "-")

		isKept := func(d diagnosis.Diagnosis) bool {
			return d.ID == "site-a" && d.Role != diagnosis.Consequence && d.Fault == "" &&
				zlogtest.StepWith(d.Remediation, "Page us") >= 0
		}
		if slices.ContainsFunc(r.Diagnoses, isKept) != tc.want {
			t.Errorf("%s: got %q", name, listFindings(r))
		}
	}
}

func TestOwnRule_EndsWithTheIncidentOfItsLines(t *testing.T) {
	t.Parallel()
	rule := writeLog(t, "site.yaml", "signatures: [{id: site-a, title: Ours, severity: error, when: {error: connection refused}}]")

	r := zlogtest.Diagnose(t, "", "--rules", rule, "testdata/logs/quorum-loss")

	isOver := func(f string) bool { return strings.HasPrefix(f, "site-a over") }
	if got := listFindings(r); !slices.ContainsFunc(got, isOver) {
		t.Errorf("got %q", got)
	}
}

func TestOwnRule_AllMistakesAreReportedAtOnce(t *testing.T) {
	t.Parallel()
	guess := writeLog(t, "a.yaml", "rules: [{pattern: 'sink .* full', severity: high, remediation: Empty it.}]")
	literal := writeLog(t, "b.yaml", "signatures: [{id: site-a, title: A, severity: error, when: {msg: 'sink .* full'}}]")

	_, out, errOut := zlogtest.Run(t, "", "rules", "check", guess)
	checkAnswer(t, out+errOut, `"signatures"`, "has no id", "missing title", "{regex: PATTERN}", `severity "high"`, "[{repair: TEXT}]")

	_, out, errOut = zlogtest.Run(t, "", "rules", "check", literal)
	checkAnswer(t, out+errOut, "matches only itself", "No errors")
}

func TestPipe_CountsNoErrorThatBelongsToTheFinding(t *testing.T) {
	t.Parallel()
	const response = `error: unable to authenticate to https://ctrl.test:1280/edge/management/v1. Status code: 400 Bad Request, Server returned: {
    "error": {"cause": {"message": "username and password fields are required"}, "code": "COULD_NOT_VALIDATE", "message": "invalid"}
}
`
	_, out, _ := zlogtest.Run(t, response)
	checkAnswer(t, out, "cli-login-without-password", "!unexplained")

	_, out, _ = zlogtest.Run(t, "ERROR: the spool is jammed\n"+zlogtest.GoLine("09:00:00", "fatal", "listen tcp :1280: bind: address already in use"))
	checkAnswer(t, out, "1 other type of error is unexplained")

	heartbeats := ""
	for second := 0; second < 1200; second += 5 {
		clock := fmt.Sprintf("09:%02d:%02d", second/60, second%60)
		heartbeats += zlogtest.GoLine(clock, "error", "pulse failed to send heartbeat") +
			zlogtest.GoLine(clock, "error", "failed to save endpoints", "error", "write /data/endpoints: no space left on device")
	}
	_, out, _ = zlogtest.Run(t, zlogtest.GoLine("07:00:00", "info", "starting ziti router")+heartbeats)
	checkAnswer(t, out, "disk-full", "!unexplained")
}

func TestPipe_NothingVanishes(t *testing.T) {
	t.Parallel()
	const routine = `{"timestamp":"2026-11-22T09:59:00Z","level":"info","message":"controller started"}` + "\n"
	founding := zlogtest.GoLine("10:00:01", "error", "log not found") +
		zlogtest.GoLine("10:00:02", "error", "leadership lost") + zlogtest.GoLine("10:00:03", "error", "name must be unique")

	_, out, _ := zlogtest.Run(t, routine+founding+zlogtest.GoLine("10:00:04", "error", "the spool is jammed"))
	checkAnswer(t, out, "1 other type of error is unexplained", "!no lines at info level")

	for _, other := range []string{"", zlogtest.GoLine("08:00:00", "info", "cache warmed")} {
		code, out, _ := zlogtest.Run(t, other+strings.Repeat(routine, 50))
		checkAnswer(t, out, "`time`, `level` and `msg`")
		if code != 2 {
			t.Errorf("got the status %d for routine lines of any program, after %q", code, other)
		}
	}
}

func TestBundle_IssueKeepsHandwrittenText(t *testing.T) {
	t.Parallel()
	notes := writeLog(t, "ticket.md", "My notes\n")
	bundle := func() (int, string) {
		code, _, errOut := zlogtest.Run(t, zlogtest.GoLine("10:00:01", "error", "log not found"),
			"bundle", "-", "--issue", "-o", strings.TrimSuffix(notes, ".md")+".tar.gz")
		return code, errOut
	}

	if code, errOut := bundle(); code != 2 || readText(t, notes) != "My notes\n" {
		t.Fatalf("status %d: %s", code, errOut)
	}

	if err := os.Remove(notes); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the second run replaces the text of the first
		if code, errOut := bundle(); code != 0 {
			t.Errorf("status %d: %s", code, errOut)
		}
	}
}
