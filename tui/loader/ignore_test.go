package loader

import (
	"os"
	"path/filepath"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestIgnoreList_AcceptAndUndo(t *testing.T) {
	file := filepath.Join(t.TempDir(), ".zlogignore")
	if err := os.WriteFile(file, []byte("other-id"), 0o600); err != nil {
		t.Fatal(err)
	}
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Sources: []diagnosis.Source{{Format: "pfxlog-json", Lines: 3, Events: 3}},
		Diagnoses: []diagnosis.Diagnosis{{ID: "disk-full", Severity: diagnosis.Error}}}
	a := &ignoreList{file: file}
	left, undo, err := a.accept(r, "disk-full", "a test\nmachine")
	if err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(file)
	if string(text) != "other-id\n# a test machine\ndisk-full\n" || len(left.Diagnoses) != 0 || left.Verdict != diagnosis.Healthy || left.Hidden.Diagnoses != 1 {
		t.Errorf("%q, %s, %+v", text, left.Verdict, left.Hidden)
	}
	if later := a.apply(r); len(later.Diagnoses) != 0 {
		t.Error("a later result still has the finding")
	}
	if err := undo(); err != nil {
		t.Fatal(err)
	}
	text, _ = os.ReadFile(file)
	if string(text) != "other-id" || a.apply(r) != r {
		t.Errorf("after undo: %q", text)
	}
	if _, _, err := a.accept(r, "two words", ""); err == nil {
		t.Error("an invalid pattern was accepted")
	}
}
