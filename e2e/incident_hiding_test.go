package e2e

import (
	"fmt"
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// openProblems returns, in order, the IDs of the findings that are neither over nor consequences.
func openProblems(t *testing.T, logs string) (ids []string) {
	t.Helper()
	for _, d := range analysistest.Analyze(t, logs).Result.Diagnoses {
		if d.Alarming() && d.Status != diagnosis.Resolved && d.ExplainedBy == "" {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

// "lab/run aftermath" tries many more pairs.
func TestHiding_RepairedFaultChangesNothingAboutTheNext(t *testing.T) {
	t.Parallel()
	const (
		before   = "ctrl1: 07:00 starts-alone ctrl1, 08:00 controller-runs, 08:56 controller-stops, "
		repaired = "09:00 starts-alone ctrl1, 09:00:10..09:01:30/20s controller-runs, "
	)
	earlier := []string{
		"08:58..08:59 controller-starts ctrl1, 08:58:01..08:59:01 controller-port-in-use, ",
		"08:58..08:59 finds-corruption ctrl1, ",
	}
	later := []string{
		"%[1]s:00 panics",
		"%[1]s:00..%[1]s:40/20s panics, %[1]s:10..%[1]s:30/20s starts-alone ctrl1",
		"%[1]s:00..%[1]s:50/2s router-is-unknown er7",
	}

	for _, second := range later {
		for _, at := range []string{"09:02", "09:06", "10:00", "177:00"} {
			rest := repaired + fmt.Sprintf(second, at)
			alone := openProblems(t, before+rest)
			for _, first := range earlier {
				if got := openProblems(t, before+first+rest); len(alone) == 0 || !slices.Equal(got, alone) {
					t.Errorf("%s%s: %q are open, but %q without the first fault", first, rest, got, alone)
				}
			}
		}
	}
}

func TestHiding_InitializationHidesNoLaterLoss(t *testing.T) {
	t.Parallel()
	const used = "ctrl1: 01:00 starts-empty ctrl1, 01:01 bootstraps, 09:00 applies 7 CreateIdentityCmd, " +
		"09:29 controller-stops, 09:30 starts-empty ctrl1, 09:30:06 bootstraps, 29:00 applies 9 CreateIdentityCmd"
	r := zlogtest.Diagnose(t, "", writeEntries(t, used+", 30:01 controller-stops, 30:02 starts-empty ctrl1"))

	isSecondLoss := func(d diagnosis.Diagnosis) bool {
		return d.ID == "data-dir-lost" && d.Role == diagnosis.RootCause && d.From.Hour() == 6
	}
	if !slices.ContainsFunc(r.Diagnoses, isSecondLoss) {
		t.Errorf("the second loss is no incident of its own:\n%s", describeExactly(r))
	}
}

func TestHiding_InitializationKeepsOnlyItsOwnSymptoms(t *testing.T) {
	t.Parallel()
	const (
		again     = "ctrl1: 06:00 starts-alone ctrl1, 06:10..09:00/10m controller-runs, 09:29 controller-stops" + initialized
		used      = again + ", 10:00..30:00/1h controller-runs"
		id        = "network-initialized-again"
		newcomer  = ", 30:00..30:10/20s router-is-unknown er7"
		former    = ", 09:32..30:10/2m router-is-unknown er1"
		portTaken = ", 30:01 controller-stops, 30:02 controller-starts ctrl1, 30:02:01 controller-port-in-use"
	)
	for logs, want := range map[string][]string{
		used + former:            {id},
		used + newcomer:          {"router-unknown", id},
		used + former + newcomer: {"router-unknown", id},
		used + portTaken:         {"port-in-use", id},
	} {
		if got := openProblems(t, logs); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", logs, got, want)
		}
	}
}

func TestHiding_RestartDoesNotRepairCorruptPages(t *testing.T) {
	t.Parallel()
	const (
		standalone = "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, 09:00 hits-corrupt-page"
		member     = leads + "; ctrl2: 07:00 starts-as-member ctrl2, 08:00 controller-runs, 09:00 hits-corrupt-page"
	)
	checkClaim(t, "database-corrupt",
		claimCase{"a restart", standalone + ", 09:00:05 starts-standalone ctrl1, 09:20 router-accepted er1", "unknown"},
		claimCase{"a member's restart", member + ", 09:00:05 starts-as-member ctrl2, 10:00 controller-runs", "unknown"},
		claimCase{"a rejoin", member + ", 09:30 starts-empty ctrl2; ctrl1: 09:20 removes ctrl2" + addedBack, "over"},
	)
}

func TestHiding_EmptiedStandalone(t *testing.T) {
	t.Parallel()
	const (
		used    = "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, 08:59 controller-stops"
		emptied = ", 09:00 starts-without-database ctrl1"
		again   = ", 09:29 controller-stops, 09:30 starts-standalone ctrl1, 09:32 router-accepted "
	)
	checkClaim(t, "standalone-database-lost",
		claimCase{"after use", used + emptied + ", 09:30 router-accepted er9", "unknown"},
		claimCase{"the earlier router returns", used + emptied + again + "er1", "over"},
		claimCase{"a new router connects", used + emptied + again + "er9", "unknown"},
		claimCase{"a first boot", "ctrl1: 09:00 starts-without-database ctrl1" + again + "er1", ""},
		claimCase{"a repeated first setup",
			"ctrl1: 08:40 starts-without-database ctrl1, 08:45 router-accepted er1, 08:59 controller-stops" + emptied, ""},
	)
}

func TestHiding_EmptiedDatabaseExplainsNoLaterCorruption(t *testing.T) {
	t.Parallel()
	const (
		used    = "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, "
		emptied = "09:00 starts-without-database ctrl1, 09:30 router-accepted er9"
	)
	const lost, corrupt = "standalone-database-lost", "database-corrupt"
	for logs, want := range map[string][]string{
		used + "08:59 hits-corrupt-page, " + emptied: {lost},
		used + "08:59 hits-corrupt-page, " + emptied + ", 09:40 hits-corrupt-page, 09:50 starts-without-database ctrl1": {lost},
		used + "08:59 controller-stops, " + emptied + ", 32:00 hits-corrupt-page":                                       {corrupt, lost},
		used + "08:59 hits-corrupt-page, " + emptied + ", 32:00 hits-corrupt-page":                                      {corrupt, lost},
	} {
		got := generic.Filter(openProblems(t, logs), func(id string) bool { return id == lost || id == corrupt })
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", logs, got, want)
		}
	}
}

// The fifth lost connection, which makes the channel unsteady, comes after the only run that counts as a recovery.
func TestHiding_RelapseStaysInItsIncident(t *testing.T) {
	t.Parallel()
	got := listFindings(diagnoseEntries(t, map[string][]string{
		"ctrl1": {
			"09:00..09:12/4m killed-for-memory", "09:00:05..09:12:05/4m restarted-by-systemd",
			"09:17:10 killed-for-memory", "09:17:15 restarted-by-systemd",
		},
		"er1": {"09:00..09:12/4m control-lost ctrl1", "09:00:10..09:12:10/4m control-back ctrl1", "09:17:10 control-lost ctrl1"},
	}))

	isRoot := func(finding string) bool { return finding[0] != '>' }
	if roots := generic.Filter(got, isRoot); !slices.Equal(roots, []string{"host-out-of-memory ongoing 09:00-"}) {
		t.Errorf("got %q", got)
	}
}

func TestHiding_ClientRestartExcusesNoOtherClient(t *testing.T) {
	t.Parallel()
	const refused = "db1: 07:00 tunneler-starts db1 er1, 09:00..09:01:50/5s api-fails -111(connection_refused)"
	alone := openProblems(t, refused)
	got := openProblems(t, refused+"; anna: 07:00 tunneler-starts anna er1, 09:00:55 tunneler-stops, 09:00:56 tunneler-starts anna er1")
	if len(alone) == 0 || !slices.Equal(got, alone) {
		t.Errorf("got %q, want %q", got, alone)
	}
}

func TestAfter_RefusesTUI(t *testing.T) {
	t.Parallel()
	code, _, errOut := zlogtest.Run(t, "", "testdata/logs/failover", "--after", "testdata/logs/quorum-loss", "--tui")
	if code != 2 || !zlogtest.Matches("after.*tui", errOut) {
		t.Errorf("status %d: %s", code, errOut)
	}
}
