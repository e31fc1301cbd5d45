package tui

import (
	"io"
	"os"
	"testing"
)

func TestWriteNewFile_LeavesNothingAfterError(t *testing.T) {
	dir := t.TempDir()
	_, err := writeNewFile(dir, "zlog-report", ".html", func(io.Writer) error { return io.ErrShortWrite })
	if left, _ := os.ReadDir(dir); err == nil || len(left) > 0 {
		t.Errorf("error %v, left %v", err, left)
	}
}
