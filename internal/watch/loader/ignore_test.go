package loader

import (
	"os"
	"path/filepath"
	"testing"
)

func TestIgnoreList_AcceptAndUndo(t *testing.T) {
	file := filepath.Join(t.TempDir(), ".zlogignore")
	if err := os.WriteFile(file, []byte("other-id"), 0o600); err != nil {
		t.Fatal(err)
	}
	a := &ignoreList{file: file}
	undo, err := a.accept("disk-full", "a test\nmachine")
	if err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(file)
	if string(text) != "other-id\n# a test machine\ndisk-full\n" {
		t.Errorf("after accept: %q", text)
	}
	if err := undo(); err != nil {
		t.Fatal(err)
	}
	text, _ = os.ReadFile(file)
	if string(text) != "other-id" || len(a.patterns) > 0 {
		t.Errorf("after undo: %q", text)
	}
	if _, err := a.accept("two words", ""); err == nil {
		t.Error("an invalid pattern was accepted")
	}
}
