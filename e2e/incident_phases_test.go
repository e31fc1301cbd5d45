package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// hostedWiki returns the logs of a host of wiki and of its client, which worked from 08:50 to 09:00.
func hostedWiki(t *testing.T, host, client []string) map[string]string {
	t.Helper()
	return rowFixture{Logs: map[string][]string{
		"host": append([]string{"07:00 tunneler-starts host er1", "07:00:01 hosts wiki", "08:50..08:59:40/20s dial-arrives wiki"}, host...),
		"anna": append([]string{"07:00 tunneler-starts anna er1"}, client...),
	}}.files(t, readRowFile[string](t, "messages"))
}

// listFaults returns "STATUS FROM HEADLINE" for each incident, current ones first.
func listFaults(r *diagnosis.Result) (all []string) {
	current, earlier := r.Incidents()
	for _, d := range slices.Concat(current, earlier) {
		all = append(all, fmt.Sprintf("%s %s %s", d.Status, d.From.Format("15:04"), d.Headline))
	}
	return all
}

func maskedBackend(t *testing.T) map[string]string {
	t.Helper()
	return hostedWiki(t, []string{
		"09:00 tunneler-stops", "09:30 tunneler-starts host er1", "09:30:01 hosts wiki",
		"09:30:20..09:50/20s backend-fails wiki connection_refused",
	}, []string{"09:00:20..09:29:40/20s no-terminator wiki", "09:50 tunneler-runs"})
}

func TestPhases_EachFaultHasItsOwnCauseAndTime(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		files map[string]string
		want  []string // the start of each entry of listFaults
	}{
		"a restart reveals a second fault": {maskedBackend(t), []string{
			"ongoing 09:30 The tunneler cannot connect to the backend server of wiki: connection refused", "over 09:00 The tunneler shut down at 09:00",
		}},
		"a fault returns after a recovery": {hostedWiki(t, []string{
			"09:00 tunneler-stops", "09:15 tunneler-starts host er1", "09:15:01 hosts wiki", "09:15:20..09:29:40/20s dial-arrives wiki",
			"09:30 tunneler-stops",
		}, []string{"09:00:20..09:14:40/20s no-terminator wiki", "09:30:20..09:50/20s no-terminator wiki"}), []string{
			"ongoing 09:30 Service wiki has no terminators: its hosting tunneler is stopped", "over 09:00 The tunneler shut down at 09:00",
		}},
		"a restart that does not help ends nothing": {hostedWiki(t, []string{
			"09:00..09:19:40/20s backend-fails wiki connection_refused", "09:20 tunneler-stops", "09:20:05 tunneler-starts host er1",
			"09:20:06 hosts wiki", "09:20:20..09:40/20s backend-fails wiki connection_refused",
		}, []string{"09:40 tunneler-runs"}), []string{"ongoing 09:00 The tunneler cannot connect to the backend server of wiki: connection refused"}},
		"the dials of others are no recovery from a fault that spares them": {hostedWiki(t, []string{
			"09:00:10..09:50/20s dial-arrives wiki",
		}, []string{
			"09:00..09:15/30s dial-fails wiki posture_check_failed", "09:35..09:50/30s dial-fails wiki posture_check_failed",
		}), []string{"ongoing 09:"}},
		"the outage of another service does not join two phases": {hostedWiki(t, []string{
			"07:00:01 hosts crm", "08:50..09:29:40/20s dial-arrives crm", "09:00..09:29:40/20s backend-fails wiki connection_refused",
			"09:30 tunneler-stops",
		}, []string{"09:30:20..10:00/20s no-terminator wiki", "09:30:25..10:00/20s no-terminator crm"}), []string{"ongoing 09:30", "unknown 09:00"}},
		"a host that is restarted without DNS has one fault": {hostedWiki(t, []string{
			"09:00..09:24:40/20s backend-fails wiki unknown_node_or_service", "09:00..09:24:45/15s api-fails -3008(unknown_node_or_service)",
			"09:00..09:24:45/15s controller-unavailable host", "09:25 tunneler-stops", "09:25:05 tunneler-launches",
			"09:25:12..10:00/15s api-fails -3008(unknown_node_or_service)", "09:25:12..10:00/15s controller-unavailable host",
		}, []string{"09:25:20..10:00/20s no-terminator wiki"}), []string{"ongoing 09:00 DNS resolution fails"}},
		"a new terminator ends its lack, although dials then fail in another way": {rowFixture{Logs: map[string][]string{
			"ctrl1": {"07:00 controller-starts ctrl1", "07:01..10:00 controller-runs", "09:20 terminator-added wiki", "09:00..09:19:40/20s circuit-fails wiki"},
			"anna": {
				"07:00 tunneler-starts anna er1", "09:00..09:19:40/20s no-terminator wiki",
				"09:20:05..10:00/20s dial-fails wiki failed_to_establish_connection_with_terminator_address_t1._error:_(rejected_by_application)",
			},
		}}.files(t, readRowFile[string](t, "messages")), []string{"ongoing 09:20 Dial rejected", "over 09:00"}},
		"an unreachable server did not time out": {hostedWiki(t, []string{
			"09:00..09:20/20s backend-fails wiki host_is_unreachable",
		}, []string{"09:20 tunneler-runs"}), []string{"ongoing 09:00 The tunneler cannot connect to the backend server of wiki: no route"}},
	} {
		if got := listFaults(diagnoseFiles(t, c.files)); !slices.EqualFunc(got, c.want, strings.HasPrefix) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// Only one service is dialed between the two stops of the controller, so the other seems to have one long outage.
func TestPhases_OneFaultIsNotToldTwice(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	logs, _ := filepath.Glob("e2e/testdata/relapse/*.log.gz")
	current, _ := zlogtest.Diagnose(t, "", logs...).Incidents()
	if len(current) != 1 || len(current[0].Occurrences) != 2 {
		t.Errorf("got %d ongoing incidents, want one with two occurrences: %+v", len(current), current)
	}
}

func TestPhases_WhatHappened(t *testing.T) {
	t.Parallel()
	files := maskedBackend(t)
	var got []string
	for _, turn := range diagnoseFiles(t, files).Diagnoses[0].WhatHappened {
		got = append(got, fmt.Sprint(turn.Time.Format(time.TimeOnly), " ", turn.Kind))
	}
	if want := []string{"09:00:20 fault", "09:30:00 restart", "09:30:20 fault"}; !slices.Equal(got, want) {
		t.Errorf("got the turns %q, want %q", got, want)
	}
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, command := range []string{"diagnose", "diagnose -v", "diagnose -o markdown", "diagnose -o html", "report -o brief --level off"} {
		_, out, errOut := zlogtest.Run(t, "", append(strings.Fields(command), dir)...)
		if !strings.Contains(out, "What happened") || !strings.Contains(out, "host was started again.") {
			t.Errorf("zlog %s does not tell what happened:\n%.2000s%s", command, out, errOut)
		}
	}
}

func TestPhases_LastFaultIsOngoing(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]string{
		"loop-then-stop":         "dial-egress-stopped",     // a router that is killed again and again is then stopped
		"ends-at-forwarded-dial": "host-server-unreachable", // the logs end before that dial can time out
	} {
		logs, _ := filepath.Glob("e2e/testdata/" + dir + "/*.log.gz")
		if d := zlogtest.Diagnose(t, "", logs...).Diagnoses[0]; d.ID != want || d.Status != diagnosis.Ongoing {
			t.Errorf("%s: %s is %s, want an ongoing %s", dir, d.ID, d.Status, want)
		}
	}
}

func TestPhases_NeighboringFaultsStayApart(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string][]string{ // the start of each entry of listFaults
		// A backend is repaired while a client's dials to another host keep failing.
		"backend-during-host": {"ongoing 06:05 Service erp-db", "over 06:12 Dials to billing-api"},
		// Dials time out for a host that has lost power, and later for another host's backend.
		"host-then-backend": {"over 12:44 Tunneler tun-tulsa", "over 13:05 Tunneler tun-bergen"},
		// In these, a process is killed again and again, and then stopped. Some dials succeed between the kills.
		"loop-fails-one-dial": {"ongoing 06:26 Service", "unknown 06:13 Router er-tulsa"},
		"loop-with-pause":     {"over 13:53 Router graz-router ran out", "over 14:16 Router graz-router shut down"},
	} {
		logs, _ := filepath.Glob("e2e/testdata/" + dir + "/*.log.gz")
		if got := listFaults(zlogtest.Diagnose(t, "", logs...)); !slices.EqualFunc(got, want, strings.HasPrefix) {
			t.Errorf("%s: got %q, want %q", dir, got, want)
		}
	}
}
