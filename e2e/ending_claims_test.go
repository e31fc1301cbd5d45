package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
	"zlog/internal/report/compare"
)

// The beginnings and the repairs of the logs below.
const (
	leads       = "ctrl1: 07:00 starts-as-member ctrl1, 07:00:05 elected, 10:00..10:20/5m controller-runs"
	skipped     = leads + "; ctrl2: 07:00 starts-as-member ctrl2, 09:00..09:01 skips-write"
	takenOut    = "; ctrl1: 09:20 removes ctrl2; ctrl2: 09:20:10 controller-stops"
	addedBack   = "; ctrl1: 09:30:20 adds ctrl2 ctrl2; ctrl2: 09:30:20 catches-up, 10:00..10:20/5m controller-runs"
	rejoined    = takenOut + ", 09:30 starts-empty ctrl2" + addedBack
	corrupted   = "ctrl1: 07:00 starts-alone ctrl1, 08:00 controller-runs, 08:59 controller-stops, 09:00..09:01 finds-corruption ctrl1"
	initialized = ", 09:30 starts-empty ctrl1, 09:31 bootstraps, 09:32..09:50 controller-runs"
)

// A claimCase is some logs, and the status of one finding in them. The status is "" if it must not be reported.
type claimCase struct {
	name, logs string
	want       diagnosis.Status
}

func checkClaim(t *testing.T, id string, tests ...claimCase) {
	t.Helper()
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			r := analysistest.Analyze(t, tt.logs).Result

			var got diagnosis.Status
			if i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == id }); i >= 0 {
				got = r.Diagnoses[i].Status
			}
			if got != tt.want {
				t.Errorf("%s is %q, want %q: %q", id, got, tt.want, listFindings(r))
			}
		})
	}
}

func TestClaims_WrongDataEndsOnlyWhenReplaced(t *testing.T) {
	t.Parallel()
	checkClaim(t, "apply-decode-failed",
		claimCase{"a reset and a rejoin", skipped + rejoined, "over"},
		claimCase{"the same after more entries than are kept", skipped + ", 07:01..08:59/300ms controller-runs" + rejoined, "over"},
		claimCase{"a restore", skipped + ", 09:30 imports", "over"},
		claimCase{"a restart", skipped + ", 09:29 controller-stops, 09:30 starts-as-member ctrl2, 10:00 controller-runs", "ongoing"},
		claimCase{"a silent week", skipped + ", 10:00..170:00/8h controller-runs", "ongoing"},
		claimCase{"an initialization", skipped + takenOut + ", 09:30 starts-empty ctrl2, 09:31 bootstraps", "ongoing"},
		claimCase{"only the Raft log is moved", skipped + takenOut + ", 09:30 starts-without-raft-log ctrl2" + addedBack, "ongoing"},
		claimCase{"a brief standalone run", skipped + ", 09:20 controller-stops, 09:21 starts-standalone ctrl2, 09:29 controller-stops, 09:30 starts-as-member ctrl2", "ongoing"},
		claimCase{"an earlier restore", skipped + ", 08:00 imports", "ongoing"},
		claimCase{"a relapse", skipped + rejoined + ", 10:10:30 skips-write", "ongoing"},
	)
}

func TestClaims_PauseIsNoRetirement(t *testing.T) {
	t.Parallel()
	const replaced = "; ctrl1: 09:35 adds ctrl9 ctrl9"
	checkClaim(t, "apply-decode-failed",
		claimCase{"another member joins", skipped + takenOut + replaced, "over"},
		claimCase{"the cluster carries on for a day", skipped + takenOut + "; ctrl1: 34:00 controller-runs", "over"},
		claimCase{"a night passes", skipped + takenOut + "; ctrl1: 21:00 controller-runs", "ongoing"},
		claimCase{"it is left running", skipped + "; ctrl1: 09:20 removes ctrl2" + replaced, "ongoing"},
		claimCase{"it is still a member", skipped + ", 09:20 controller-stops; ctrl1: 34:00 controller-runs", "ongoing"},
	)
}

func TestClaims_EmptyControllerDoesNotServe(t *testing.T) {
	t.Parallel()
	const empty = corrupted + ", 09:30 starts-empty ctrl1, 09:35 waits"
	checkClaim(t, "database-corrupt",
		claimCase{"it waits", empty, "ongoing"},
		claimCase{"a backup is restored", empty + ", 09:36 bootstraps, 09:36:02 imports", "over"},
		claimCase{"it only starts", corrupted + ", 09:30 controller-starts ctrl1", "unknown"},
	)
}

func TestClaims_RejectionNeedsHandshakeInSameDirection(t *testing.T) {
	t.Parallel()
	const expired = leads + ", 08:50..09:00 peer-expired ctrl2"
	checkClaim(t, "certificate-expired",
		claimCase{"it is dialed", expired + ", 09:30 peer-connected ctrl2", "over"},
		claimCase{"its own log shows that", expired + "; ctrl2: 09:29 starts-as-member ctrl2, 09:30 peer-dials-in ctrl1", "over"},
		claimCase{"it dials", expired + ", 09:30 peer-dials-in ctrl2", "ongoing"},
		claimCase{"another is dialed", expired + ", 09:30 peer-connected ctrl3", "ongoing"},
		claimCase{"nothing dials it for a day", expired + ", 34:00 controller-runs", "unknown"},
	)
}

func TestClaims_NoBuiltinRuleHasTwoOwners(t *testing.T) {
	t.Parallel()
	for _, rule := range analysistest.Rules(t).Diagnoses {
		if rule.HasClaim() && len(rule.ResolvedBy) > 0 {
			t.Errorf("%s has both a claim and resolved-by", rule.ID)
		}
	}
}

func TestClaims_EntriesMustReachSameData(t *testing.T) {
	t.Parallel()
	const (
		lost  = leads + "; ctrl2: 07:00 starts-as-member ctrl2, 08:59 controller-stops, 09:00 starts-without-raft-log ctrl2"
		older = "ctrl2: 07:00 starts-as-member ctrl2, 08:00 applies 900 CreateA, 08:59 controller-stops, " +
			"09:00 starts-as-member ctrl2, 09:00:05 lacks-entries 40"
		ahead = "ctrl1: 07:00 starts-alone ctrl1, 08:59:50 restores-ahead, 09:00 starts-alone ctrl1, 09:00:01 loads-index 900"
	)
	checkClaim(t, "raft-log-lost",
		claimCase{"it waits", lost + ", 09:35 waits", "ongoing"},
		claimCase{"it gets only one entry", older + ", 09:01 applies 41 CreateA", "unknown"},
		claimCase{"it writes its own", older + ", 09:01 elected, 09:30 applies 901 CreateA", "unknown"},
		claimCase{"it catches up", lost + ", 09:01 catches-up, 09:02 controller-runs", "over"},
	)
	checkClaim(t, "restore-drops-writes",
		claimCase{"a restart", ahead + ", 09:29 controller-stops, 09:30 starts-alone ctrl1", "ongoing"},
		claimCase{"an initialization", ahead + ", 09:29 controller-stops" + initialized, "ongoing"},
	)
}

func TestClaims_ConnectionMustBeToSamePeer(t *testing.T) {
	t.Parallel()
	const rejected = "ctrl1: 07:00 starts-alone ctrl1, 09:00 other-cluster ctrl2"
	checkClaim(t, "cluster-id-mismatch",
		claimCase{"another peer is accepted", rejected + ", 09:30 peer-connected ctrl3", "unknown"},
		claimCase{"it is rejected again", rejected + ", 09:30 peer-connected ctrl2, 09:40 other-cluster ctrl2", "ongoing"},
	)
	checkClaim(t, "advertise-address-unresolvable",
		claimCase{"it reaches a third", leads + ", 08:50..09:00 peer-unresolved ctrl2; ctrl3: 07:00 controller-starts ctrl3, 09:30 peer-dials-in ctrl2", "ongoing"},
		claimCase{"another peer connects", leads + ", 08:50..09:00 peer-unresolved ctrl2, 09:30 peer-connected ctrl3", "ongoing"},
	)
}

func TestLeaderless_EndsWithEntryAfterRestart(t *testing.T) {
	t.Parallel()
	const restarted = "ctrl2: 07:00 controller-starts ctrl2, 07:10 controller-runs, 08:00 leaderless, " +
		"09:00 controller-stops, 09:01 controller-starts ctrl2"
	checkClaim(t, "leaderless-threshold",
		claimCase{"it applies entries", restarted + ", 09:02..09:30 controller-runs", "over"},
		claimCase{"it has no leader again", restarted + ", 09:02:01 leaderless", "ongoing"},
	)
}

func TestClaims_EarlierRouterShowsReturnOfStandaloneData(t *testing.T) {
	t.Parallel()
	const emptied = "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, 08:59 controller-stops, " +
		"09:00 refuses-database ctrl1, 09:10 starts-without-database ctrl1, " +
		"09:20 controller-stops, 09:30 starts-standalone ctrl1, 09:40..10:00/5m terminator-created er1 wiki"

	checkClaim(t, "database-too-new",
		claimCase{"an earlier router connects", emptied + ", 09:31 router-accepted er1", "over"},
		claimCase{"a new router connects", emptied + ", 09:31 router-accepted er2", "unknown"},
		claimCase{"a rejected router connects", emptied + ", 09:11 router-is-unknown er2, 09:31 router-accepted er2", "over"},
		claimCase{"a new router reconnects", emptied + ", 09:11 router-accepted er2, 09:31 router-accepted er2", "unknown"},
	)
}

func TestClaims_StandaloneWritesResumeWithoutRestart(t *testing.T) {
	t.Parallel()
	const full = " ctrl1, 08:50..09:00/20s controller-disk-full, 10:00..12:00/30m terminator-created er1 wiki"
	checkClaim(t, "disk-full",
		claimCase{"a standalone controller", "ctrl1: 07:00 starts-standalone" + full, "over"},
		claimCase{"a member that applies nothing", "ctrl1: 07:00 starts-as-member" + full, "unknown"},
	)
}

func TestClaims_CrashLoopStaysOverAfterTwoDays(t *testing.T) {
	t.Parallel()
	const loop = "ctrl1: 09:00..09:03/30s starts-alone ctrl1"
	checkClaim(t, "restart-loop",
		claimCase{"49 hours", loop + ", 10:00..58:00/8h controller-runs", "over"},
		claimCase{"20 seconds", loop + ", 09:03:20 controller-runs", "ongoing"},
	)
}

func TestClaims_InitializationReplacesNetwork(t *testing.T) {
	t.Parallel()
	const (
		founded   = "ctrl1: 07:00 starts-empty ctrl1, 07:00:30 bootstraps, 07:01 applies 8 CreateA, 09:29 controller-stops"
		used      = founded + ", 09:00 applies 30 CreateA"
		takesOver = ", 09:52 adds ctrl2 ctrl2, 09:58 controller-stops, 10:00 starts-empty ctrl1, 10:01 catches-up, 10:02 controller-runs" +
			"; ctrl2: 09:51 starts-empty ctrl2, 09:52 catches-up, 09:53..10:02 controller-runs"
	)
	checkClaim(t, "network-initialized-again",
		claimCase{"it had writes for hours", used + initialized, "ongoing"},
		claimCase{"it served a router", founded + ", 07:10 router-accepted er1" + initialized, "ongoing"},
		claimCase{"it is older than the logs", corrupted + initialized, "ongoing"},
		claimCase{"a backup follows", used + initialized + ", 10:00 imports", "over"},
		claimCase{"another member takes over the empty network", used + initialized + takesOver, "ongoing"},
		claimCase{"only its members changed", founded + ", 09:00 applies 30 UpdateController" + initialized, ""},
		claimCase{"its volume is mounted again", used + initialized + ", 09:59 controller-stops, 10:00 starts-as-member ctrl1", "over"},
		claimCase{"a first setup", founded + initialized, ""},
		claimCase{"a restore", used + ", 09:30 starts-empty ctrl1, 09:31 bootstraps, 09:31:02 imports", ""},
	)
}

func TestClaims_IndexesBelongToOneRaftLog(t *testing.T) {
	t.Parallel()
	const (
		agreed   = leads + ", 09:00 applies 40 CreateA; ctrl2: 07:00 starts-as-member ctrl2, 09:00 applies 40 CreateA"
		diverged = leads + ", 09:00 applies 40 CreateA; ctrl2: 07:00 starts-as-member ctrl2, 09:00 applies 40 CreateB"
		rebuilt  = ", 09:20 controller-stops; ctrl1: 09:20 controller-stops, 09:30 starts-empty ctrl1, 09:31 bootstraps, 09:31:02 imports"
	)
	checkClaim(t, "divergent-state",
		claimCase{"a rebuilt cluster reaches an old index", agreed + rebuilt + ", 09:40 applies 40 CreateB", ""},
		claimCase{"they diverge again", diverged + rejoined + ", 10:30 applies 50 CreateB; ctrl1: 10:30 applies 50 CreateA", "ongoing"},
		claimCase{"both apply a restore", diverged + ", 09:30 imports; ctrl1: 09:30 imports", "over"},
		claimCase{"only one does", diverged + ", 09:30 imports", "ongoing"},
	)
}

func TestSides_CountOnlyPresentData(t *testing.T) {
	t.Parallel()
	const served = "ctrl1: 07:00 starts-alone ctrl1, 07:10 router-accepted er1, 09:29 controller-stops"
	for logs, want := range map[string]int{served: 1, served + initialized: 0} {
		sides := analysistest.Analyze(t, logs).History.Sides([]string{"ctrl1"}, analysistest.At(t, "10:00"))

		if sides[0].Routers != want {
			t.Errorf("%s: %d routers, want %d", logs, sides[0].Routers, want)
		}
	}
}

func TestClaims_AfterNeedsSameEvidence(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name, logs string
		isRepaired bool
	}{
		{"a restore", "ctrl1: 09:30 starts-empty ctrl1, 09:31 bootstraps, 09:31:02 imports, 09:32..09:50 controller-runs", true},
		{"an initialization", "ctrl1:" + initialized[1:], false},
	}

	saved, withoutClaims := analysistest.Analyze(t, corrupted).Result, analysistest.Analyze(t, corrupted).Result
	withoutClaims.Diagnoses[0].Claims = nil // as earlier releases saved it
	for _, tt := range tests {
		for _, earlier := range []*diagnosis.Result{saved, withoutClaims} {
			got := compare.FollowUp(analysistest.Rules(t), earlier, analysistest.Analyze(t, tt.logs)).Findings[0]

			if (got.Status == diagnosis.Fixed) != tt.isRepaired {
				t.Errorf("%s, with claims %v: %+v", tt.name, earlier.Diagnoses[0].Claims, got)
			}
		}
	}
}

func TestClaims_AfterReadsReportWithoutDetails(t *testing.T) {
	t.Parallel()
	tests := map[string]string{
		"a cluster ID": "ctrl1: 07:00 starts-alone ctrl1, 09:00 other-cluster ctrl2",
		"a hostname":   "ctrl1: 07:00 starts-as-member ctrl1, 07:00:05 elected, 08:50..09:00 peer-unresolved ctrl2",
	}
	for name, logs := range tests {
		t.Run(name, func(t *testing.T) {
			earlier := analysistest.Analyze(t, logs).Result
			earlier.Diagnoses[0].Claims = nil
			later := analysistest.Analyze(t, "ctrl1: 09:30 peer-connected ctrl2, 09:31..09:50 controller-runs")

			got := compare.FollowUp(analysistest.Rules(t), earlier, later).Findings[0]

			if got.Status != diagnosis.Fixed {
				t.Errorf("got %+v", got)
			}
		})
	}
}

func TestClaims_AfterRejectsEmptyNetworkAsQuorum(t *testing.T) {
	t.Parallel()
	const lost = "ctrl2: 07:00 starts-as-voter ctrl2, 09:00 controller-stops; ctrl1: 07:00 starts-as-voter ctrl1, " +
		"07:00:05 elected, 09:00:05..09:28/10s campaigns"
	earlier := analysistest.Analyze(t, lost).Result

	for _, logs := range []string{lost + initialized, "ctrl1:" + initialized[1:], "ctrl1: 09:30:30 campaigns" + initialized} {
		got := compare.FollowUp(analysistest.Rules(t), earlier, analysistest.Analyze(t, logs))

		isNew := len(got.New) > 0 && got.New[0].Status == diagnosis.NewFinding
		if got.Findings[0].Status == diagnosis.Fixed && !isNew {
			t.Errorf("%s: %+v", logs, got)
		}
	}
}

func TestClaims_AfterSaysThatSetupBeganAgain(t *testing.T) {
	t.Parallel()
	lost := "ctrl2: 08:55 starts-as-voter ctrl2, 09:00 controller-stops; ctrl1: 08:50 starts-empty ctrl1, " +
		"08:51 bootstraps, 08:52 controller-runs, 08:54 adds-voter ctrl2, 09:00:05..09:28/10s campaigns"
	earlier := analysistest.Analyze(t, lost).Result

	got := compare.FollowUp(analysistest.Rules(t), earlier, analysistest.Analyze(t, lost+initialized))

	if !strings.Contains(got.Findings[0].Basis, "ctrl1 was reset and initialized") {
		t.Errorf("got %+v", got.Findings[0])
	}
}

func TestClaims_OverrideDecidesItsOwnEnding(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "rules.yaml")
	const override = "version: 1\ndiagnoses:\n  - id: database-corrupt\n    resolved-by: [{see: router-accepted, at: node}]\n"
	if err := os.WriteFile(path, []byte(override), 0o600); err != nil {
		t.Fatal(err)
	}

	const started = corrupted + ", 09:30 starts-alone ctrl1, 09:31..09:50 controller-runs"
	for logs, mark := range map[string]string{started: "✘", started + ", 09:40 router-accepted er1": "●"} {
		_, out, _ := zlogtest.Run(t, analysistest.Files(t, logs)["ctrl1.log"], "--rules", path)

		if !strings.HasPrefix(out, mark) {
			t.Errorf("want %s, got:\n%s", mark, out)
		}
	}
}

func TestClaims_PlanFitsThePresent(t *testing.T) {
	t.Parallel()
	const (
		diverged = leads + ", 09:00 applies 40 CreateA; ctrl2: 07:00 starts-as-member ctrl2, 09:00 applies 40 CreateB"
		restored = ", 09:20 controller-stops; ctrl1: 09:20 controller-stops, 09:30 starts-empty ctrl1, 09:31 bootstraps, 09:31:02 imports"
		waiting  = takenOut + ", 09:30 starts-empty ctrl2, 09:35 waits"
		noQuorum = "ctrl2: 07:00 starts-as-voter ctrl2, 09:00 controller-stops; ctrl1: 07:00 starts-as-voter ctrl1, " +
			"07:00:05 elected, 09:00:05..09:28/10s campaigns, 09:29 controller-stops"
		moves = "mv ctrl-ha.db"
	)
	tests := []struct{ name, logs, has, lacks string }{
		{"a removed member is stopped", leads + "; ctrl2: 09:00..09:01 finds-corruption ctrl2; ctrl1: 09:20 removes ctrl2", moves, "cluster remove"},
		{"a reset member waits", skipped + waiting, "cluster add", moves},
		{"it may not have been upgraded", skipped + waiting, "Upgrade every controller", moves},
		{"a healthy member was reset", leads + "; ctrl2: 07:00 starts-as-member ctrl2" + waiting, "cluster add", "cluster init"},
		{"the only member waits", corrupted + ", 09:30 starts-empty ctrl1, 09:35 waits", "restore-from-db", moves},
		{"the last voter waits", noQuorum + ", 09:30 starts-empty ctrl1, 09:35 waits", "restore the backup on ctrl1", moves},
		{"it only restarted", noQuorum + ", 09:30 starts-as-voter ctrl1, 09:30:05..09:35/10s campaigns", "restores quorum", "now empty"},
		{"one side was restored", diverged + restored, "Reset ctrl2", "restore-from-db"},
		{"it was repaired", skipped + rejoined, "ctrl2 was reset and rejoined", moves},
		{"it was retired", skipped + takenOut + "; ctrl1: 09:35 adds ctrl9 ctrl9", "Keep ctrl2 from starting", moves},
		{"its end is unknown", corrupted + ", 12:00 controller-starts ctrl1", "repaired since. Check that the fault has not been repaired", "cluster init"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			d := analysistest.Analyze(t, tt.logs).Result.Diagnoses[0]

			text := d.Summary
			for _, st := range d.Remediation {
				text += " " + st.Do + "\n" + st.Command
			}
			if !strings.Contains(text, tt.has) || strings.Contains(text, tt.lacks) {
				t.Errorf("want %q without %q, got %s: %s", tt.has, tt.lacks, d.ID, text)
			}
		})
	}
}

func TestSides_ImportOfWipedMemberIsNoGround(t *testing.T) {
	t.Parallel()
	const imports = ", 09:30 starts-empty ctrl2, 09:30:01 bootstraps, 09:30:02 imports"
	tests := map[string]bool{
		leads + ", 08:00 controller-runs; ctrl2: 07:00 starts-as-member ctrl2, 08:00 controller-runs" + imports: false,
		leads + "; ctrl2: 07:00 controller-starts ctrl2" + imports:                                              true,
	}
	for logs, counts := range tests {
		side := analysistest.Analyze(t, logs).History.Sides([]string{"ctrl2"}, analysistest.At(t, "10:30"))[0]

		if side.Imported.IsZero() == counts {
			t.Errorf("%s: imported at %v", logs, side.Imported)
		}
	}
}

func TestClaims_RestoreOfEveryMemberLosesNothing(t *testing.T) {
	t.Parallel()
	const logs = "ctrl1: 07:00 starts-as-member ctrl1, 07:01 applies 30 CreateA, 09:29 controller-stops, 09:32 starts-empty ctrl1, " +
		"09:33 bootstraps, 09:33:02 imports, 09:34..10:00 controller-runs" +
		"; ctrl2: 07:00 starts-as-member ctrl2, 09:29 controller-stops; ctrl3: 07:00 starts-as-member ctrl3, 09:29 controller-stops"
	checkClaim(t, "data-dir-lost", claimCase{"it imports a backup", logs, ""})
}
