package bundle

import (
	"bytes"
	"context"
	"os"
	"path/filepath"

	"zlog/internal/input/fileio"
)

// WriteSnapshot writes what a bundle has for diagnosis to the empty directory dir: a redacted copy of each log, and the
// summary of the evidence. The scope of r must be WholeLogs.
func (r *Report) WriteSnapshot(ctx context.Context, dir string) error {
	if _, err := r.writeCopies(ctx, CopyOptions{Dir: dir, snapshot: true}); err != nil {
		return err
	}

	summary := r.evidenceSummary()
	if summary == nil {
		return nil
	}
	for name := evidenceFile; ; name = "zlog-" + name { // a log may have the same name
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
			return fileio.WritePrivate(filepath.Join(dir, name), bytes.NewReader(summary))
		}
	}
}
