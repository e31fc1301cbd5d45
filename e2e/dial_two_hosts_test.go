package e2e

import "testing"

func TestTwoHosts_MovedServiceIsNotBroken(t *testing.T) {
	t.Parallel()
	for dialed, want := range map[string]int{"wiki": 0, "crm": 1} {
		files := rowFixture{Logs: map[string][]string{
			"old": {
				"08:00 tunneler-starts old er1", "08:00:01 hosts wiki", "08:01..08:59 dial-arrives wiki",
				"09:00 service-unavailable wiki", "09:00 service-removed wiki", "09:01..09:30 tunneler-runs",
			},
			"new": {"08:55 tunneler-starts new er1", "08:55:01 hosts wiki", "09:10..09:30 dial-arrives " + dialed},
		}}.files(t, readRowFile[string](t, "messages"))
		if got := listFaults(diagnoseFiles(t, files)); len(got) != want {
			t.Errorf("with dials to %s at the new host: got %q, want %d incidents", dialed, got, want)
		}
	}
}
