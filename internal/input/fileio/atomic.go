// Package fileio provides atomic writes, temporary files, bounded reads and interruptible pipes.
package fileio

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
)

// AtomicFile is written under a hidden temporary name and renamed when it is complete, so that readers see either the
// old file or the new one.
type AtomicFile struct {
	*os.File
	Target string // the path that Commit renames the file to
	mode   os.FileMode
	closed bool
}

// unfinished holds the temporary names of all uncommitted files, for RemoveUnfinished.
var unfinished sync.Map

// CreateAtomic starts writing the named file. Only the owner can read it until it is finished. If name is a symbolic
// link, its target is replaced and the link is kept.
func CreateAtomic(name string, mode os.FileMode) (*AtomicFile, error) {
	target := name
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		target = resolved
	}
	f, err := os.CreateTemp(filepath.Dir(target), ".zlog-*") // mode 0600
	if err != nil {
		return nil, fmt.Errorf("write %s: %w", name, StripPathError(err))
	}
	unfinished.Store(f.Name(), true)
	return &AtomicFile{File: f, Target: target, mode: mode}, nil
}

// CloseWithoutCommit closes the file without renaming it. It may be called more than once.
func (f *AtomicFile) CloseWithoutCommit() error {
	if f.closed {
		return nil
	}
	f.closed = true
	_ = f.Chmod(f.mode) // some file systems do not support modes
	return f.Close()
}

// Commit closes the file and renames it to its target.
func (f *AtomicFile) Commit() error {
	err := f.CloseWithoutCommit()
	if err == nil {
		err = os.Rename(f.Name(), f.Target)
	}
	if err != nil {
		f.Discard()
		return fmt.Errorf("write %s: %w", f.Target, StripPathError(err))
	}
	unfinished.Delete(f.Name())
	return nil
}

// Discard removes an uncommitted file.
func (f *AtomicFile) Discard() {
	_ = f.CloseWithoutCommit()
	_ = os.Remove(f.Name())
	unfinished.Delete(f.Name())
}

// RemoveUnfinished removes all uncommitted files. Call it before exiting on a signal.
func RemoveUnfinished() {
	unfinished.Range(func(name, _ any) bool {
		_ = os.Remove(name.(string))
		return true
	})
}

// WriteFile atomically writes a world-readable file.
func WriteFile(name string, data []byte) error {
	return writeAtomic(name, 0o644, bytes.NewReader(data))
}

// WritePrivate atomically writes a file that only its owner can read.
func WritePrivate(name string, data io.Reader) error { return writeAtomic(name, 0o600, data) }

// writeAtomic replaces the named file with data. Devices and pipes are written to directly.
func writeAtomic(name string, mode os.FileMode, data io.Reader) error {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		f, err := os.OpenFile(name, os.O_WRONLY, 0)
		if err != nil {
			return fmt.Errorf("write %s: %w", name, StripPathError(err))
		}
		_, err = io.Copy(f, data)
		return errors.Join(err, f.Close())
	}
	f, err := CreateAtomic(name, mode)
	if err != nil {
		return err
	}
	if _, err := io.Copy(f, data); err != nil {
		f.Discard()
		return fmt.Errorf("write %s: %w", name, StripPathError(err))
	}
	return f.Commit()
}

// StripPathError strips the operation and path from a file system error, so that messages do not mention temporary
// names.
func StripPathError(err error) error {
	if pathErr, ok := errors.AsType[*os.PathError](err); ok {
		return pathErr.Err
	}
	if linkErr, ok := errors.AsType[*os.LinkError](err); ok {
		return linkErr.Err
	}
	return err
}
