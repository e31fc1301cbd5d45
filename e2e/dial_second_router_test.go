package e2e

import "testing"

// In this simulated log, one router has been away for 22 minutes, and the last lines show another disconnecting.
func TestSecondRouter_IsNoOutageAtOnce(t *testing.T) {
	t.Parallel()
	logs := rowFixture{Recording: "e2e/testdata/second-router-restarts"}
	if got := listFaults(diagnoseFiles(t, logs.files(t, nil))); len(got) != 1 {
		t.Errorf("got %q, want one incident", got)
	}
}
