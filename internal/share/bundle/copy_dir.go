package bundle

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"zlog/internal/input/fileio"
)

// partialCopyPrefix starts the name of a copy that is not complete.
const partialCopyPrefix = ".zlog-partial-"

// copyDir is a directory that receives redacted copies. It is locked, so any partial copies that it already has are
// those of a process that was killed.
type copyDir struct {
	name    string
	created bool
	unlock  func()
	pending []*fileio.AtomicFile
}

// openCopyDir creates and locks the named directory, and removes any partial copies from it.
func openCopyDir(ctx context.Context, name string) (*copyDir, error) {
	_, missing := os.Stat(name)
	if err := os.MkdirAll(name, 0o700); err != nil {
		return nil, err
	}

	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	unlock, err := fileio.Lock(ctx, filepath.Join(name, ".zlog-lock"), func() {
		giveUp(errors.New("another zlog is writing to it; wait for that one, or choose another directory"))
	})
	if ctx.Err() != nil && err != nil {
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("write to %s: %w", name, err)
	}

	entries, _ := os.ReadDir(name)
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), partialCopyPrefix) {
			_ = os.Remove(filepath.Join(name, entry.Name()))
		}
	}
	return &copyDir{name: name, created: missing != nil, unlock: unlock}, nil
}

// create starts a copy, which gets its name from commit.
func (d *copyDir) create(name string) (*fileio.AtomicFile, error) {
	temp := filepath.Join(d.name, partialCopyPrefix+strconv.Itoa(len(d.pending)))
	f, err := fileio.CreateAtomicAs(temp, filepath.Join(d.name, name))
	if err == nil {
		d.pending = append(d.pending, f)
	}
	return f, err
}

// commit gives all copies their names.
func (d *copyDir) commit() error {
	for ; len(d.pending) > 0; d.pending = d.pending[1:] {
		if err := os.MkdirAll(filepath.Dir(d.pending[0].Target), 0o700); err != nil {
			return err
		}
		if err := d.pending[0].Commit(); err != nil {
			return err
		}
	}
	d.created = false
	return nil
}

// close discards the copies that were not committed, and the directory if it was created for nothing.
func (d *copyDir) close() {
	for _, f := range d.pending {
		f.Discard()
	}
	d.unlock()
	if d.created {
		_ = os.Remove(d.name)
	}
}
