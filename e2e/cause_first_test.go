package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

func diagnoseEntries(t *testing.T, logs map[string][]string) *diagnosis.Result {
	t.Helper()
	return diagnoseFiles(t, rowFixture{Logs: logs}.files(t, readRowFile[string](t, "messages")))
}

func TestCause_LeadsWithItsWholePeriod(t *testing.T) {
	t.Parallel()
	host := func(entries ...string) []string {
		return append(entries, "07:00 tunneler-starts gw1 er1", "07:00:01 hosts wiki", "12:00 tunneler-runs")
	}
	dials := func(service string) []string {
		return []string{"07:00 tunnel-works " + service, "09:01..09:39 tunnel-fails " + service,
			"09:41 tunnel-works " + service, "12:00 tunnel-works " + service}
	}
	awaitsCode := host("09:00 file-connected gw1", "09:00..09:30/15m mfa-awaited gw1", "09:40 file-connected gw1")
	for name, tc := range map[string]struct {
		logs map[string][]string
		want string
	}{
		"a start does not end its own error": {map[string][]string{"ctrl1": {
			"09:00 controller-starts ctrl1", "09:00 listener-fails", "09:01..09:50/5m controller-runs",
			"09:56 controller-starts ctrl1", "10:00..11:00/5m controller-runs",
		}}, "port-in-use over 09:00-09:56"},
		"a host waits while its service fails": {
			map[string][]string{"gw1": awaitsCode, "anna": dials("wiki")}, "client-mfa-code-needed over 09:00-09:40"},
		"a host waits while another service fails": {
			map[string][]string{"gw1": awaitsCode, "anna": dials("crm")}, "dial-service-no-terminators over 09:01"},
		"a tunneler is stopped without its identity": {map[string][]string{"gw1": host(
			"09:00 identity-found gw1", "09:30 tunneler-stops", "09:31 identity-found gw1", "09:31:01 identity-loaded gw1",
		)}, "identity-never-loads over 09:00-09:31"},
	} {
		if got := listFindings(diagnoseEntries(t, tc.logs)); len(got) == 0 || !strings.HasPrefix(got[0], tc.want) {
			t.Errorf("%s: got %q, want %q first", name, got, tc.want)
		}
	}
}

func TestCause_StepsCoverEveryNodeThatStillHasIt(t *testing.T) {
	t.Parallel()
	fails := func(node string) []string {
		return []string{"07:00 controller-starts " + node, "09:00 controller-port-in-use"}
	}
	r := diagnoseEntries(t, map[string][]string{
		"ctrl1": fails("ctrl1"), "ctrl2": fails("ctrl2"),
		"ctrl3": append(fails("ctrl3"), "09:01 controller-starts ctrl3", "09:09 controller-runs"),
	})
	steps := r.Diagnoses[0].Remediation
	for node, want := range map[string]bool{"ctrl1": true, "ctrl2": true, "ctrl3": false} {
		if slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return strings.Contains(s.Machine, node) }) != want {
			t.Errorf("a step on %s: want %v in %+v", node, want, steps)
		}
	}
}

func TestCause_MayPredateTheLogs(t *testing.T) {
	t.Parallel()
	for first, want := range map[string]bool{
		"08:58 tunnel-works crm": true, "08:58 tunnel-works wiki": false, "08:50 tunnel-works crm": false,
	} {
		r := diagnoseEntries(t, map[string][]string{
			"anna": {first, "09:00..09:10/10s tunnel-fails wiki", "09:13..09:15/10s tunnel-fails wiki"},
		})
		if got := r.Diagnoses[0].FromAtLeast; got != want {
			t.Errorf("after %q: FromAtLeast = %v, want %v", first, got, want)
		}
	}
}

// The logs are from lab/network. want lists the findings that are no consequence.
func TestCause_OutranksItsSymptom(t *testing.T) {
	t.Parallel()
	cases := map[string][]string{
		"auth-policy":    {"login-method-not-allowed"},
		"futile-restart": {"router-cannot-reach-controller"},
		"unseen-onset":   {"router-cannot-reach-controller", "dial-egress-offline"},
	}
	for name, want := range testscope.SampleMap(t, cases, 1) {
		var got []string
		for _, d := range diagnoseFiles(t, rowFixture{Recording: "e2e/testdata/causes/" + name}.files(t, nil)).Diagnoses {
			if !isInfo(d) && d.Role != diagnosis.Consequence {
				got = append(got, d.ID)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
