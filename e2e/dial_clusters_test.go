package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// The logs of the other cluster end a year later, when the failed dials would be long past.
func TestDial_UnrelatedClusterChangesNothing(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.failDials("service sv1 has no terminators")
	dir, other := logs.write(t, ""), unrelatedCluster(t)
	for _, log := range zlogtest.LogsIn(t, other) {
		name, data := readLog(t, log)
		later := strings.ReplaceAll(string(data), "2025-", "2027-")
		if err := os.WriteFile(filepath.Join(other, name), []byte(later), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	alone, both := zlogtest.Diagnose(t, "", dir), zlogtest.Diagnose(t, "", dir, other)
	if got, want := describeDecision(both), describeDecision(alone); got != want || alone.Diagnoses[0].Dial == nil {
		t.Errorf("beside a healthy cluster:\n%s\nalone:\n%s", got, want)
	}
	_, want, _ := zlogtest.Run(t, "", "dial", "billing", "-q", dir)
	_, got, _ := zlogtest.Run(t, "", "dial", "billing", "-q", dir, other)
	if strings.Replace(got, " 2026", "", 1) != want || !strings.Contains(want, "billing") {
		t.Errorf("dial: got %q, want %q", got, want)
	}
}
