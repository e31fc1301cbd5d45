package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// dump returns the lines of a panic.
func (in stockInstallation) dump(clock, reason, function string) (text string) {
	prefix := strings.Replace(in.prefix, "TIME", "2026-11-22T"+clock+"+00:00", 1)
	for _, line := range []string{"panic: " + reason, "", "goroutine 1 [running]:", function + "(0x1)", "\t/src/a.go:9 +0x5a"} {
		text += prefix + line + "\n"
	}
	return text
}

// The dump's record is complete only after systemd's line about the next start.
func TestRepaired_StartAfterPanicInQuietJournal(t *testing.T) {
	t.Parallel()
	const typo = "yaml: line 4: mapping values are not allowed in this context"
	in := stockInstallations["package"]
	failed := in.run(7, firstRun) + in.line("07:55:00", "info", "shutting down ziti-controller") +
		in.line("07:55:05", "error", "error starting ziti-controller", "error", typo) +
		in.dump("07:55:05", typo, "main.main") +
		"2026-11-22T07:59:59+00:00 vm-7 systemd[1]: Started ziti-controller.service - OpenZiti Controller.\n" +
		in.line("08:00:00", "info", "starting ziti-controller", "nodeId", secondRun, "version", "v1.6.8") +
		in.line("08:00:01", "info", "edge initialized")

	for log, want := range map[string]bool{failed + in.line("08:00:05", "info", "accepted new router connection", "routerId", "r1"): true, failed: false} {
		r := zlogtest.Diagnose(t, log)

		if len(r.Nodes) != 1 || (r.Diagnoses[0].Status == diagnosis.Resolved) != want {
			t.Errorf("got %+v and %q", r.Nodes, listFindings(r))
		}
	}
}

// The warning that precedes a start does not show that the crashed process ran until then.
func TestRepaired_CorruptionThatPreventedTheStart(t *testing.T) {
	t.Parallel()
	var in stockInstallation
	banner := func(clock string) string {
		return in.line(clock, "warning", "this environment is using a default generated trust domain [spiffe://a]")
	}
	start := banner("07:00:00") + in.line("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", "v1.6.8")
	crash := in.dump("", "assertion failed: Page expected to be: 312, but self identifies as 0", "go.etcd.io/bbolt.(*Tx).page")
	restored := banner("08:00:00") + in.run(8, "ctrl1")

	for meanwhile, want := range map[string]diagnosis.Status{
		"": diagnosis.Resolved, in.line("07:10:00", "info", "edge initialized"): diagnosis.UnknownStatus,
	} {
		if r := zlogtest.Diagnose(t, start+meanwhile+crash+restored); r.Diagnoses[0].Status != want {
			t.Errorf("got %q, want %s", listFindings(r), want)
		}
	}
}

func TestRepaired_RetryOfTheSameTerminator(t *testing.T) {
	t.Parallel()
	const refused = servesRouter + "09:00..09:20/150s tunnel-terminator-refused t1"

	checkControllerFindings(t, servesRouter+"09:20 tunnel-terminator-refused t1, 09:22:30 tunnel-terminator-created t1", "")
	for id, want := range map[string]string{"t1": "over", "t2": "ongoing"} {
		created := "09:22:30 tunnel-terminator-created " + id
		checkControllerFindings(t, refused+", "+created, "bind-router-not-allowed "+want)

		code, out, _ := zlogtest.Run(t, "", controllerLog(t, created), "--after", controllerLog(t, refused))
		if (code == 0) != (want == "over") {
			t.Errorf("%s: --after exits with %d:\n%s", id, code, out)
		}
	}
}

func TestRepaired_TerminatorOfAnyHost(t *testing.T) {
	t.Parallel()
	const refused = servesRouter + "09:00..09:20 bind-refused t-wiki, 09:21 terminator-added "

	checkControllerFindings(t, refused+"wiki", "bind-router-not-allowed over")
	checkControllerFindings(t, refused+"crm", "bind-router-not-allowed ongoing")
}

func TestRepaired_RefusalsOfOneRouterAreOneOutage(t *testing.T) {
	t.Parallel()
	var newIDs []string
	for i := range 12 {
		newIDs = append(newIDs, fmt.Sprintf("09:%02d tunnel-terminator-refused t%d", 3*i, i))
	}
	_, out, _ := zlogtest.Run(t, "", controllerLog(t, strings.Join(newIDs, ", ")))
	checkAnswer(t, out, "ongoing since", "at least 12 times", "(routerId er1)")

	const two = servesRouter + "09:00..09:20/150s tunnel-terminator-refused t1, " +
		"09:00:01..09:20:01/150s tunnel-terminator-refused t2, 09:22:30 tunnel-terminator-created t1"
	checkControllerFindings(t, two, "bind-router-not-allowed ongoing")
	checkControllerFindings(t, two+", 09:22:31 tunnel-terminator-created t2", "bind-router-not-allowed over")
}
