package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestLogStart_NewFaultInheritsNoUnrelatedLoss(t *testing.T) {
	t.Parallel()
	const (
		starts     = "10:00 router-starts-alone er1 9"
		dials      = "10:00:01..10:08/20s router-dials-alone er1 "
		unresolved = dials + "dial_tcp:_lookup_ctrl1.test:_no_such_host"
		expired    = dials + "x509:_certificate_has_expired_or_is_not_yet_valid:_current_time_2026-11-22T10:00:01Z_is_after_"
	)
	lost := []string{"09:00 router-disconnected er1"}

	for _, c := range []struct {
		name               string
		controller, router []string
		inherits           bool
	}{
		{"the loss lasts into it", lost, []string{starts, unresolved}, true},
		{"a certificate expired at the loss", lost, []string{starts, expired + "2026-11-22T08:59:30Z"}, true},
		{"a certificate expired after the loss", lost, []string{starts, expired + "2026-11-22T09:50:00Z"}, false},
		{"the router was back in between", append(lost, "09:58 router-accepted er1"), []string{starts, unresolved}, false},
		{
			"one file shows a stop and a much later start", lost,
			[]string{"07:00 router-starts er1", "09:00 router-stops", "10:00 router-boots er1 v1.6.8", "10:00:01..10:08/20s control-dial-fails ctrl1 no_such_host"},
			false,
		},
		{
			"a process that kept running was repaired", append(lost, "10:25:10 router-accepted er1"),
			[]string{"10:00 router-boots er1 v1.6.8", "10:00:01..10:25/20s control-dial-fails ctrl1 no_such_host", "10:25:10 router-reaches ctrl1.test"}, false,
		},
		{"the log opens well before the fault", lost, []string{"09:30 router-starts er1", unresolved}, false},
		{"only a link fails", lost, []string{starts, "10:00:01..10:08/20s link-fails er2 lookup_er2.test:_no_such_host"}, false},
		{
			"the loss is days old", lost,
			[]string{"58:00 router-starts-alone er1 9", "58:00:01..58:08/20s " + strings.Fields(unresolved)[1] + " er1 lookup_ctrl1.test:_no_such_host"},
			false,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			controller := []string{"07:00 controller-starts ctrl1", "07:00 router-accepted er1", "07:01..10:08 controller-runs"}
			r := diagnoseEntries(t, map[string][]string{"ctrl1": slices.Concat(controller, c.controller), "er1": c.router})

			i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.First.Hour() == 10 })
			if i < 0 {
				t.Fatalf("the router's fault is not reported: %q", listFindings(r))
			}
			d := r.Diagnoses[i]
			if inherits := d.From.Hour() == 9; inherits != c.inherits {
				t.Errorf("got %q", listFindings(r))
			}
		})
	}
}

func TestLogStart_OnsetHasOpenBound(t *testing.T) {
	t.Parallel()
	const fails = "10:00:01..10:00:29/4s router-dials-alone er1 dial_tcp:_lookup_ctrl1.test:_no_such_host"
	for _, c := range []struct {
		name    string
		log     []string
		atLeast bool
	}{
		{"a tail", []string{fails}, true},
		{"the last turn of a crash loop", []string{"10:00 router-starts-alone er1 7", fails, "10:00:30 router-finds-no-controller er1"}, true},
		{"a process that keeps running", []string{"10:00 router-starts-alone er1 9", fails}, false},
		{"a log that begins earlier", []string{"09:00 router-starts-alone er1 9", fails}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := diagnoseEntries(t, map[string][]string{"er1": c.log})
			if len(r.Diagnoses) == 0 || r.Diagnoses[0].FromAtLeast != c.atLeast {
				t.Errorf("want from_at_least %v in the first of %q", c.atLeast, listFindings(r))
			}
		})
	}
}

func TestLogStart_TailDoesNotDateLostQuorum(t *testing.T) {
	t.Parallel()
	tail := []string{
		"10:00..10:05/10s campaigns", "10:00:03..10:05/10s asks-in-vain ctrl2", "10:00:03..10:05/10s asks-in-vain ctrl3",
	}
	for first, atLeast := range map[string]bool{
		"10:00 controller-runs": true, "09:50 controller-runs": false, "10:00:02 peer-leaves ctrl2;10:00:02 peer-leaves ctrl3": false,
	} {
		r := diagnoseEntries(t, map[string][]string{
			"ctrl1": append(strings.Split(first, ";"), tail...),
			"ctrl2": {"09:00 starts-in-three ctrl2", "09:01..09:30 controller-runs"},
			"ctrl3": {"09:00 starts-in-three ctrl3", "09:01..09:30 controller-runs"},
		})
		d := r.Diagnoses[0]
		if d.ID != "quorum-loss" {
			t.Fatalf("from %s: got %q", first, listFindings(r))
		}
		if d.FromAtLeast != atLeast || strings.Contains(d.Summary, " by 2026") != atLeast {
			t.Errorf("from %s: %s, from_at_least %v: %s", first, d.ID, d.FromAtLeast, d.Summary)
		}
		for _, m := range d.Members.Members {
			if m.SinceAtLeast != (atLeast && m.State.IsAway()) {
				t.Errorf("from %s: %+v", first, m)
			}
		}
	}
}

func TestLogStart_TailDoesNotSplitPartition(t *testing.T) {
	t.Parallel()
	leader := []string{
		"09:00 starts-in-three ctrl1", "09:00:05 elected", "09:00:06 peer-connected ctrl2", "09:00:06 peer-connected ctrl3",
		"09:01..10:14/5s controller-runs",
		"10:00..10:14/10s peer-fails ctrl3 i/o_timeout",
	}
	cutOff := []string{"10:10:01..10:14/5s campaigns", "10:10:02..10:14/10s asks-in-vain ctrl1", "10:10:02..10:14/10s asks-in-vain ctrl2"}
	r := diagnoseEntries(t, map[string][]string{"ctrl1": leader, "ctrl3": cutOff})
	if got := listFindings(r); len(got) != 1 || got[0] != "network-partition ongoing 10:00-" {
		t.Errorf("got %q", got)
	}
}

func TestRestart_MentionedIfNodeWorkedUntilIt(t *testing.T) {
	t.Parallel()
	const fails = " control-dial-fails ctrl1 no_such_host"
	for earlier, want := range map[string]bool{"09:59:40 router-runs": true, "09:59:30..09:59:58/4s" + fails: false} {
		r := diagnoseEntries(t, map[string][]string{"er1": {
			earlier, "10:00 router-stops", "10:00:04 router-boots er1 v1.6.8", "10:00:05..10:10/20s" + fails,
		}})
		isStart := func(turn diagnosis.Turn) bool { return turn.Kind == diagnosis.NodeRestarted }
		if got := r.Diagnoses[0].WhatHappened; slices.ContainsFunc(got, isStart) != want {
			t.Errorf("after %s: %+v", earlier, got)
		}
	}
}

func TestLogStart_RelayedErrorLeadsWithoutItsOwnLog(t *testing.T) {
	t.Parallel()
	const (
		prefix  = `{"level":"warning","serviceId":"sv1","msg":"route attempt for circuit failed","error":"`
		relayed = `{"level":"error","msg":"responded with error","error":"error creating route for [c/c$N]: dial tcp 192.0.2.9:5432: i/o timeout"}`
	)
	messages := map[string]string{"fails": prefix + `dial tcp 192.0.2.9:5432: i/o timeout"}` + "\n" + relayed}
	r := diagnoseFiles(t, rowFixture{Logs: map[string][]string{"ctrl1": {"09:00..09:20 fails"}}}.files(t, messages))
	if got := listFindings(r); len(got) == 0 || !strings.HasPrefix(got[0], "router-could-not-reach-server ") {
		t.Errorf("got %q", got)
	}
}

func TestLogEnd_PeerWithSameHostNameIsNoSuccessor(t *testing.T) {
	t.Parallel()
	messages := readRowFile[string](t, "messages")
	files := rowFixture{Logs: map[string][]string{
		"host1": {"10:05..10:08/10s campaigns", "10:05..10:08/10s asks-in-vain ctrl2"},
		"host2": {"09:00 starts-as-voter ctrl2", "09:01..10:00 controller-runs"},
	}}.files(t, messages)
	for name, log := range files {
		files[name] = strings.ReplaceAll("\n"+log, "\n{", "\nziti-controller-1  | {")[1:]
	}

	if r := diagnoseFiles(t, files); len(r.Nodes) != 2 {
		t.Errorf("the logs of two members are %d nodes", len(r.Nodes))
	}
}
