package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// controllerLog saves the log of ctrl1, given as a list of entries.
func controllerLog(t *testing.T, entries string) string {
	t.Helper()
	return writeLog(t, "ctrl1.log", analysistest.Files(t, "ctrl1: "+entries)["ctrl1.log"])
}

// checkControllerFindings compares the findings for some entries of ctrl1 with want, without their times.
func checkControllerFindings(t *testing.T, entries, want string, flags ...string) {
	t.Helper()
	var got []string
	for _, finding := range listFindings(zlogtest.Diagnose(t, "", append(flags, controllerLog(t, entries))...)) {
		got = append(got, finding[:strings.LastIndex(finding, " ")])
	}
	if strings.Join(got, ", ") != want {
		t.Errorf("%s %s: got %q, want %q", entries, flags, got, want)
	}
}

const (
	servesRouter = "05:00 starts-standalone ctrl1, 05:01 router-accepted er1, "
	losesData    = "09:00 controller-stops, 09:01 starts-without-database ctrl1, "
	stillLost    = "standalone-database-lost ongoing"
)

func TestEmptyDatabase_LossNeedsAnEarlierDatabase(t *testing.T) {
	t.Parallel()
	const lost, runs = "standalone-database-lost unknown", "09:30 renews-subscription er2"
	for entries, want := range map[string]string{
		"05:00..08:55/5m renews-subscription er1, " + losesData + runs:                                 lost,
		"08:40..08:55/5m renews-subscription er1, " + losesData + "09:02..09:30 router-is-unknown er1": stillLost,
		"08:40..08:55/5m renews-subscription er1, " + losesData + runs:                                 "",
		"08:40 starts-standalone ctrl1, 08:40:01 loads-index 900, " + losesData + runs:                 lost,
		"08:40 starts-standalone ctrl1, 08:40:01 loads-index 3, " + losesData + runs:                   "",
		"08:50..08:59 rest-disk-full, " + losesData + runs:                                             lost + ", disk-full over",
		"08:40 starts-without-database ctrl1, 08:50..08:59 rest-disk-full, " + losesData + runs:        "disk-full over",
		"09:01 starts-without-database ctrl1, 09:02 router-accepted er2, " + runs:                      "",

		"05:00..08:55/5m renews-subscription er1, " + losesData + "09:01:01 opens-raft-storage, " + runs: "",
	} {
		checkControllerFindings(t, entries, want)
	}
}

func TestEmptyDatabase_RejectionAfterRestartKeepsTheLoss(t *testing.T) {
	t.Parallel()
	const restarts = servesRouter + losesData + "09:05 router-accepted er2, 09:20 controller-stops, 09:21 starts-standalone ctrl1, "

	checkControllerFindings(t, restarts+"09:22..09:40 router-is-unknown er1", stillLost)
	checkControllerFindings(t, restarts+"09:40 renews-subscription er2", "standalone-database-lost unknown")
}

// The controller's log cannot show that every client is back, so only --since accepts a rebuild.
func TestEmptyDatabase_RebuildResolvesNothing(t *testing.T) {
	t.Parallel()
	const (
		emptied = "05:00 starts-standalone ctrl1, 05:01 router-accepted-as er1 old1, 05:01 router-accepted-as er2 old2, " +
			losesData + "09:10 router-accepted-as er1 new1, "
		rebuilt = emptied + "09:20 router-accepted-as er2 new2, "
		runs    = "09:25..10:30/5m renews-subscription new1"
		lost    = "standalone-database-lost unknown"
	)
	for entries, want := range map[string]string{
		rebuilt + runs: lost,
		emptied + runs: lost,
		emptied + "09:20 router-accepted-as er3 new3, " + runs:                 lost,
		rebuilt + "09:50 renews-subscription new1":                             lost,
		rebuilt + "09:30 handshake-fails " + badCertAlert + ", " + runs:        lost,
		rebuilt + "09:02..10:30 handshake-fails " + badCertAlert + ", " + runs: stillLost,
		rebuilt + "09:02..10:30 router-is-unknown old3, " + runs:               stillLost,
		rebuilt + "09:02..10:30 identity-is-unknown ab, " + runs:               stillLost + ", > login-cert-unknown ongoing",
	} {
		checkControllerFindings(t, entries, want)
	}
}

func TestEmptyDatabase_SinceAcceptsOnlyAnEarlierRebuild(t *testing.T) {
	t.Parallel()
	const (
		lost    = "standalone-database-lost unknown"
		emptied = servesRouter + losesData + "09:30..10:50/5m renews-subscription er2, "
		rebuilt = emptied + "09:10 router-accepted er2"
	)
	since := []string{"--since", "2026-11-22 09:20"}

	checkControllerFindings(t, rebuilt, "", since...)
	checkControllerFindings(t, rebuilt, lost, "--since", "1h")
	checkControllerFindings(t, rebuilt, lost, "--since", "2026-11-22 09:05")
	checkControllerFindings(t, rebuilt, lost, "--since", "2026-11-22 08:50")
	checkControllerFindings(t, strings.TrimSuffix(emptied, ", "), lost, since...)
	checkControllerFindings(t, rebuilt+", 09:02..10:00 router-is-unknown er1", stillLost, since...)
	checkControllerFindings(t, rebuilt+", 11:00 controller-stops, 11:01 starts-without-database ctrl1, 11:30 renews-subscription er3", stillLost, since...)

	const initialized = "05:00 starts-alone ctrl1, 05:10..08:50/10m controller-runs, 09:00 controller-stops, " +
		"09:01 starts-empty ctrl1, 09:02 bootstraps, 09:10..10:50/5m controller-runs"
	checkControllerFindings(t, initialized, "network-initialized-again ongoing")
	checkControllerFindings(t, initialized, "", since...)
	checkControllerFindings(t, initialized, "network-initialized-again ongoing", "--since", "2026-11-22 09:05")

	_, out, _ := zlogtest.Run(t, "", controllerLog(t, rebuilt))
	checkAnswer(t, out, "`--since`", "!zlogignore", "!was excluded")

	_, out, _ = zlogtest.Run(t, "", append(since, controllerLog(t, rebuilt))...)
	checkAnswer(t, out, "that loss was excluded")
}

func TestEmptyDatabase_AfterConfirmsNothing(t *testing.T) {
	t.Parallel()
	const (
		fails   = servesRouter + "08:00 controller-stops, 08:01..08:03 controller-port-in-use"
		emptied = "09:01 starts-without-database ctrl1, 09:02 router-accepted er2, 09:05..09:30 renews-subscription er2"
		intact  = "10:01 starts-standalone ctrl1, 10:02 router-accepted er1, 10:05..10:30 renews-subscription er1"
	)
	repaired := fails + ", 08:10 starts-standalone ctrl1, 08:11 router-accepted er1, 08:50 renews-subscription er1"
	restored := emptied + ", 09:31..09:59 router-is-unknown er1, 10:00 controller-stops, " + intact

	for _, earlier := range []string{fails, repaired} {
		for later, want := range map[string]int{emptied: 2, intact: 0, restored: 0} {
			code, out, _ := zlogtest.Run(t, "", controllerLog(t, later), "--after", controllerLog(t, earlier))
			if code != want || strings.Contains(out, "new, empty database") != (want == 2) {
				t.Errorf("%s after %s: status %d:\n%s", later, earlier, code, out)
			}
		}
	}
}

func TestEmptyDatabase_AfterConfirmsAFirstBoot(t *testing.T) {
	t.Parallel()
	const (
		fails = "08:01..08:03 controller-lacks-config"
		boots = "09:01 starts-without-database ctrl1, 09:02 router-accepted er2, 09:05..09:30 renews-subscription er2"
	)
	for _, tc := range []struct {
		earlier, later string
		isConfirmed    bool
	}{
		{fails, boots, true},
		{fails, boots + ", 09:03 router-is-unknown er1", false},
		{fails, "08:30 starts-standalone ctrl1, 08:31 controller-stops, " + boots, false},
		{"08:00:30 starts-standalone ctrl1, 08:00:40 controller-stops, " + fails, boots, false},
		{"07:30 renews-subscription er1, " + fails, boots, false},
		{"08:01..08:03 controller-cannot-open-database", boots, false},
	} {
		code, out, _ := zlogtest.Run(t, "", controllerLog(t, tc.later), "--after", controllerLog(t, tc.earlier))
		if (code == 0) != tc.isConfirmed {
			t.Errorf("%s after %s: status %d:\n%s", tc.later, tc.earlier, code, out)
		}
	}
}

func TestEmptyDatabase_FailedImportStaysOpen(t *testing.T) {
	t.Parallel()
	const (
		fails = "08:00 import-fails ctrl1, "
		waits = "08:03 starts-quietly ctrl1, 08:03:02..08:20/30s is-uninitialized"
		empty = fails + "08:03 starts-empty ctrl1, 08:03:02..08:10/30s is-uninitialized, "
		open  = "import-failed-runs-empty ongoing"
	)
	for entries, want := range map[string]string{
		fails + waits: open,
		empty + "08:11 bootstraps, 08:30 controller-runs":                    open,
		empty + "08:11 bootstraps, 08:11:01 imports, 08:30 controller-runs":  "import-failed-runs-empty over",
		empty + "08:11 catches-up, 08:11:01..08:30 controller-runs":          "raft-bootstrap-panic over",
		fails + "08:03 starts-as-member ctrl1, 08:04..08:30 controller-runs": "raft-bootstrap-panic over",
	} {
		checkControllerFindings(t, entries, want)
	}

	checkControllerFindings(t, fails+waits, open, "--skip", "raft-bootstrap-panic")

	steps := zlogtest.Remediation(t, controllerLog(t, fails+waits))
	initializes := func(st diagnosis.Step) bool { return strings.Contains(st.Command, "cluster init") }
	if !strings.Contains(steps[0].Do, "database to import") || slices.ContainsFunc(steps[:2], initializes) {
		t.Errorf("got:\n%s", zlogtest.StepsText(steps))
	}

	_, out, _ := zlogtest.Run(t, "", controllerLog(t, waits), "--after", controllerLog(t, "08:00 import-fails ctrl1"))
	checkAnswer(t, out, "!Resolved")
}

func TestEmptyDatabase_SlowFirstSetupLosesNothing(t *testing.T) {
	t.Parallel()
	in := stockInstallations["package"]
	const exits = "2026-11-22T05:00:00+00:00 vm-7 systemd[1]: ziti-controller.service: Control process exited, code=exited, status=1/FAILURE\n"
	boots := in.line("07:59:59", "info", "Migrated edge datastore from 0 to 41") + in.run(8, firstRun)

	for _, attempt := range []string{exits, in.line("05:00:00", "error", "unable to read the password")} {
		if got := listFindings(zlogtest.Diagnose(t, attempt+boots)); strings.Contains(strings.Join(got, " "), "database-lost") {
			t.Errorf("after %s: got %q", attempt, got)
		}
	}
}
