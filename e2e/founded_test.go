package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"zlog/internal/diagnosis"
)

// A bootstrapped controller is reported as uninitialized only while it is alone. A cluster with other members is in
// use, and its log may simply lack the line about initialization.
func TestWhoFoundedAClusterThatOthersTakePartInIsNotSaidToWait(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "logs", "never-initialized"))); err != nil {
		t.Fatal(err)
	}
	waits := func() bool {
		r, _ := diagnosed(t, dir)
		return slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "not-initialized" })
	}
	if !waits() {
		t.Error("alone: it is not said to wait")
	}
	other, err := os.ReadFile(filepath.Join("testdata", "logs", "healthy-join", "ctrl2.log"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "ctrl2.log"), other, 0o600); err != nil {
		t.Fatal(err)
	}
	if waits() {
		t.Error("beside a member that took part: it is said to wait")
	}
}
