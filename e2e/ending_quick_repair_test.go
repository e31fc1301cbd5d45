package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func routerOutage(until, err string) []string {
	return []string{
		"07:00 router-starts er1", "07:01..08:59/5m router-runs", "09:00 control-lost ctrl1",
		"09:00:01.." + until + "/5s control-fails ctrl1 " + err, until + " control-back ctrl1", "09:30..12:00/5m router-runs",
	}
}

func TestQuickRepair_LostConnectionKeepsItsName(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		entries []string
		want    string
	}{
		"timeouts for 90 seconds":   {routerOutage("09:01:31", "i/o_timeout"), "[er1] router-cannot-reach-controller"},
		"timeouts for 40 seconds":   {routerOutage("09:00:41", "i/o_timeout"), ""},
		"a restart of its peer":     {routerOutage("09:01:31", "connect:_connection_refused"), ""},
		"refusals for four minutes": {routerOutage("09:04:01", "connect:_connection_refused"), "[er1] router-cannot-reach-controller"},
		"a scanner":                 {[]string{"07:00 router-starts er1", "09:00..09:04/3s handshake-is-not-tls", "12:00 router-runs"}, ""},
	} {
		r := diagnoseEntries(t, map[string][]string{"er1": tc.entries})

		got := ""
		for _, o := range r.ShortOutages {
			got += fmt.Sprint(o.Nodes, " ", o.Signature)
		}
		if findings := listFindings(r); got != tc.want || len(findings) > 0 {
			t.Errorf("%s: got %q and the findings %q, want only %q", name, got, findings, tc.want)
		}
	}
}

func TestQuickRepair_BriefLinkFailureExplainsNoDials(t *testing.T) {
	t.Parallel()
	const dials = " router-dial-fails service_id-wiki_has_no_online_terminators_for_instanceId_"

	got := listFindings(diagnoseEntries(t, map[string][]string{
		"er1": {
			"07:00 router-starts er1", "09:00..09:04/10s link-silent", "09:04:05 link-back er2",
			"09:00:10..09:04/10s" + dials, "09:30..12:00/5m router-runs",
		},
		"er3": {"08:50..09:20/10s" + dials, "12:00 router-runs"},
	}))

	if len(got) != 1 || !strings.HasPrefix(got[0], "dial-hosting-router-offline") {
		t.Errorf("got %q", got)
	}
}

func TestQuickRepair_GoodStartEndsStartupFault(t *testing.T) {
	t.Parallel()
	for want, later := range map[string][]string{
		" over 09:00:01-10:00": {"10:00 router-starts er1"},
		"09:00:01-$":           {"10:00 router-starts er1", "10:00:01 router-lacks-resolver"},
	} {
		entries := append(later, "09:00 router-starts er1", "09:00:01 router-lacks-resolver", "09:05..12:00/5m router-runs")

		got := listFindings(diagnoseEntries(t, map[string][]string{"er1": entries}))

		if len(got) != 1 || !strings.Contains(got[0]+"$", want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestQuickRepair_RefusedTerminatorLeads(t *testing.T) {
	t.Parallel()
	got := listFindings(diagnoseEntries(t, map[string][]string{"ctrl1": {
		"07:00 controller-starts ctrl1", "09:00..09:20 terminator-refused er1", "09:00:30..09:20 circuit-fails wiki",
	}}))

	if len(got) == 0 || !strings.HasPrefix(got[0], "bind-router-not-allowed ongoing") {
		t.Errorf("got %q", got)
	}
}

func TestQuickRepair_PodExitExplainsOnlyItsOwnTime(t *testing.T) {
	t.Parallel()
	messages := readRowFile[string](t, "messages")
	down := routerOutage("09:20:01", "connect:_connection_refused")[:4]
	flaps := append(slices.Clone(down), "09:02:05 router-reaches ctrl1.test", "09:02:06 control-lost ctrl1")
	for _, tc := range []struct {
		log           []string
		pod, finished string
		want          bool
	}{
		{down, "ziti-controller", "09:00:00", true},
		{down, "ziti-controller", "08:10:00", false},
		{down, "ziti-controller", "09:10:01", false},
		{flaps, "ziti-controller", "09:10:01", true},
		{down, "postgres", "09:00:00", false},
	} {
		files := rowFixture{Logs: map[string][]string{"er1": tc.log}}.files(t, messages)
		files["pod.txt"] = "$ kubectl -n ziti describe pod " + tc.pod + "-7c9d6b5f48-x2m4q\nName:  " + tc.pod + "-7c9d6b5f48-x2m4q\n" +
			"Containers:\n  main:\n    Image:  openziti/" + tc.pod + ":1.6.8\n" +
			"    Last State:  Terminated\n      Reason:       OOMKilled\n      Exit Code:  137\n" +
			"      Finished:  Sun, 22 Nov 2026 " + tc.finished + " +0000\n"

		got := listFindings(diagnoseFiles(t, files))

		isEffect := func(f string) bool { return strings.HasPrefix(f, "> router-cannot-reach-controller") }
		if slices.ContainsFunc(got, isEffect) != tc.want {
			t.Errorf("%s at %s: got %q", tc.pod, tc.finished, got)
		}
	}
}

func TestQuickRepair_ListenerExplainsOnlyCoincidingAttempts(t *testing.T) {
	t.Parallel()
	for handshakes, want := range map[string]bool{"09:00:10..09:20/10s": true, "09:00:15..09:20/10s": false} {
		r := diagnoseEntries(t, map[string][]string{
			"anna": {
				"07:00 tunneler-starts anna er1", "09:00 edge-lost er1", "09:00:10..09:20/10s edge-fails er1 -4095/end_of_file",
			},
			"er1": {"07:00 router-starts er1", handshakes + " handshake-is-not-tls", "09:20 router-runs"},
		})

		if got := strings.Contains(r.Diagnoses[0].Remediation[0].Do, "PROXY protocol"); got != want {
			t.Errorf("handshakes at %s: the first step is %q", handshakes, r.Diagnoses[0].Remediation[0].Do)
		}
	}
}
