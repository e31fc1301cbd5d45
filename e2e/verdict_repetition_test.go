package e2e

import (
	"slices"
	"strings"
	"testing"
)

// checkFindings compares the findings of logs in the notation of testdata/rows/README.md.
func checkFindings(t *testing.T, cases map[string]rowFixture) {
	t.Helper()
	messages := readRowFile[string](t, "messages")
	for name, c := range cases {
		if got := listFindings(diagnoseFiles(t, c.files(t, messages))); !slices.Equal(got, c.With) {
			t.Errorf("%s: got %q, want %q", name, got, c.With)
		}
	}
}

func oneLog(want string, entries ...string) rowFixture {
	f := rowFixture{Logs: map[string][]string{"anna": entries}}
	if want != "" {
		f.With = []string{want}
	}
	return f
}

func TestVerdict_Repetition(t *testing.T) {
	t.Parallel()
	const start, later = "07:00 tunneler-starts anna er1", "12:00 tunneler-runs"
	checkFindings(t, map[string]rowFixture{
		"nine reconnects in eight minutes": oneLog("client-edge-router-lost over 09:00-09:08:05",
			start, "09:00..09:08 edge-lost er1", "09:00:05..09:08:05 edge-back", later),
		"seven reconnects": oneLog("", start, "09:00..09:06 edge-lost er1", "09:00:05..09:06:23/63s edge-back", later),
		"nine reconnects in four minutes": oneLog("",
			start, "09:00..09:04/30s edge-lost er1", "09:00:01..09:04:25/33s edge-back", later),
		"a tunneler starts every minute": oneLog("exits-silently-in-loop ongoing 09:00-",
			"09:00..09:10 tunneler-starts anna er1"),
		"and then stays up": oneLog("exits-silently-in-loop over 09:00-09:10",
			"09:00..09:10 tunneler-starts anna er1", later),
		"a router starts every minute": oneLog("exits-silently-in-loop ongoing 09:00-", "09:00..09:10 router-starts er1"),
		"four restarts":                oneLog("", "09:00..09:04 tunneler-starts anna er1", later),
		"each after a shutdown": oneLog("",
			"09:00..09:10 tunneler-starts anna er1", "09:00:50..09:09:50 tunneler-stops", later),
	})
}

func TestVerdict_IdentityNeverLoads(t *testing.T) {
	t.Parallel()
	const start, found = "09:00 identity-awaited anna", "identity-never-loads unknown 09:00-"
	checkFindings(t, map[string]rowFixture{
		"resolv.conf is edited":          oneLog(found, start, "09:00:01 dns-fallback"),
		"systemd-resolved is configured": oneLog(found, start, "09:00:01 dns-set"),
		"the identity loads late":        oneLog("", start, "09:00:01 dns-set", "09:00:02 identity-loaded anna"),
		"the log is cut off":             oneLog("", start),
	})
	healthy := oneLog("", start, "09:00:01 identity-loaded anna", "09:00:02 dns-fallback")
	if r := diagnoseFiles(t, healthy.files(t, readRowFile[string](t, "messages"))); len(r.Inconclusive) > 0 {
		t.Errorf("a healthy startup is in doubt: %s", describeDecision(r))
	}
}

func TestVerdict_OrderlyStop(t *testing.T) {
	t.Parallel()
	stop := func(router string, controller, client []string, want ...string) rowFixture {
		f := rowFixture{With: want, Logs: map[string][]string{
			"er2": {"07:01 router-starts er2", router},
			"ctrl1": append([]string{"07:00 controller-starts ctrl1", "07:01 router-accepted er2",
				"09:00 router-disconnected er2", "12:00 controller-runs"}, controller...),
		}}
		if client != nil {
			f.Logs["anna"] = client
		}
		return f
	}
	const orderly, alarm = "09:00 router-stops", "dial-router-disconnected unknown 09:00-"
	working := []string{"08:00..12:00/5m tunnel-works wiki"}
	checkFindings(t, map[string]rowFixture{
		"deleted hours later":       stop(orderly, []string{"11:00 router-deleted er2"}, nil),
		"another router is deleted": stop(orderly, []string{"09:08 router-deleted er3"}, nil, alarm),
		"no log shows dials":        stop(orderly, nil, nil, alarm),
		"a crash":                   stop("08:59 router-runs", nil, working, alarm),
		"back after an hour": stop(orderly+"\n10:00 router-starts er2", []string{"10:00 router-accepted er2"},
			working),
		"dials fail before the deletion": stop(orderly,
			[]string{"09:01..09:30 circuit-fails wiki", "09:31 router-deleted er2"}, nil,
			"dial-router-disconnected unknown 09:00-", "> dial-nobody-hosts unknown 09:01- (asks for a log)"),
	})
}

func TestSteps_WaitNoLessThanHasPassed(t *testing.T) {
	t.Parallel()
	messages := readRowFile[string](t, "messages")
	for entry, waits := range map[string]bool{"09:00..09:00:30/10s session-lost": true, "09:00..09:11/10s session-lost": false} {
		r := diagnoseFiles(t, oneLog("", "07:00 tunneler-starts anna er1", entry).files(t, messages))
		steps := r.Diagnoses[0].Remediation
		if r.Diagnoses[0].Caveat != "" { // the step that confirms it comes first
			steps = steps[1:]
		}
		if step := steps[0].Do; strings.HasPrefix(step, "Wait") != waits {
			t.Errorf("%s: the first step is %q", entry, step)
		}
	}
}
