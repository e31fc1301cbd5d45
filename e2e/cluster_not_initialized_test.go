package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

// A bootstrapped controller is reported as uninitialized only while it is alone. A cluster with other members is in
// use, and its log may simply lack the line about initialization.
func TestNotInitialized_NotReportedWithOtherMembers(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "logs", "never-initialized"))); err != nil {
		t.Fatal(err)
	}
	waits := func() bool {
		r, _ := diagnoseDir(t, dir)
		return slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "not-initialized" })
	}
	if !waits() {
		t.Error("a controller on its own is not reported as uninitialized")
	}
	other, err := os.ReadFile(filepath.Join("testdata", "logs", "healthy-join", "ctrl2.log"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "ctrl2.log"), other, 0o600); err != nil {
		t.Fatal(err)
	}
	if waits() {
		t.Error("a controller with an active member is reported as uninitialized")
	}
}

// A controller that a member dialed was being added: what went wrong is told by the log of who dialed, if it is here.
func TestNotInitialized_NotReportedAfterPeerDials(t *testing.T) {
	t.Parallel()
	from := filepath.Join("testdata", "logs", "never-joined-v2.0.3")
	waits := func(dir string) []string {
		r, _ := diagnoseDir(t, dir)
		for _, d := range r.Diagnoses {
			if d.ID == "not-initialized" && d.Role == diagnosis.RootCause {
				return d.Nodes
			}
		}
		return nil
	}
	who := waits(from)
	if len(who) != 1 {
		t.Fatalf("uninitialized: %v, want one node", who)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(from)); err != nil {
		t.Fatal(err)
	}
	f, err := os.OpenFile(filepath.Join(dir, who[0]+".log"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	const dialed = `{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:653","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerConnected","level":"info","msg":"peer connected","peerAddr":"tls:127.0.0.9:6262","peerId":"ctrl1","time":"2099-01-01T00:00:00.000Z"}`
	if _, err := f.WriteString(dialed + "\n"); err != nil {
		t.Fatal(err)
	}
	if got := waits(dir); got != nil {
		t.Errorf("uninitialized: %v, want none after a member dialed it", got)
	}
}

// Only 1.x logs that it has an administrator.
func TestNotInitialized_BootstrapNeedsNoConfirmationFrom2(t *testing.T) {
	t.Parallel()
	const bootstraps = " ctrl1, 09:00:01 is-uninitialized, 09:00:05 bootstraps, 09:00:06 wins-alone, 09:30 renews-subscription er1"

	checkControllerFindings(t, "09:00 starts-quietly"+bootstraps, "")
	checkControllerFindings(t, "09:00 starts-quietly"+bootstraps+
		", 09:09:59 controller-stops, 09:10 starts-quietly ctrl1, 09:10:01 is-uninitialized", "not-initialized ongoing")
	checkControllerFindings(t, "09:00 controller-starts"+bootstraps, "not-initialized unknown")
}
