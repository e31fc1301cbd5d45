package bundle

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"zlog/internal/input/fileio"
	"zlog/internal/share/redact"
)

const maxMapBytes = 1 << 30

// MapLock is the right to extend an alias map. Two commands that continued one map at the same time would give one
// alias to different values. The methods of a nil MapLock do nothing.
type MapLock struct {
	name   string
	before fs.FileInfo // nil if the map did not exist
	unlock func()
}

// LockMap locks the named alias map, calling onWait if it has to wait for another process. It returns nil if name is
// empty. Call it before the map is read.
func LockMap(ctx context.Context, name string, onWait func()) (*MapLock, error) {
	if name == "" {
		return nil, nil
	}

	m := &MapLock{name: name, unlock: func() {}}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return m, nil
	}

	target := name
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		target = resolved
	}
	// The map itself cannot carry the lock, because it is replaced.
	dir, base := filepath.Split(target)
	var err error
	if m.unlock, err = fileio.Lock(ctx, filepath.Join(dir, ".zlog-lock-"+base), onWait); err != nil {
		return nil, fmt.Errorf("--map %s: %w; choose a file in a writable directory", name, err)
	}
	m.before, _ = os.Stat(name)
	return m, nil
}

// Write writes r's aliases and their real values to the map, as a private file. Call it before writing what was
// redacted, so that no output has aliases that cannot be restored.
func (m *MapLock) Write(r *redact.Redactor) error {
	if m == nil {
		return nil
	}
	if m.hasChanged() {
		return fmt.Errorf("--map %s: another program changed the map meanwhile; run this command again", m.name)
	}

	data, err := json.MarshalIndent(r.Map(), "", "  ")
	if err != nil {
		return err
	}
	return fileio.WritePrivate(m.name, bytes.NewReader(append(data, '\n')))
}

// checkCopies returns an error if one of the named copies in dir, or their index, would replace the map.
func (m *MapLock) checkCopies(names map[string][]string, dir string) error {
	if m == nil {
		return nil
	}

	replacesMap := func(name string) bool { return fileio.SameTarget(filepath.Join(dir, name), m.name) }
	found := replacesMap(CopyIndexFile)
	for _, list := range names {
		found = found || slices.ContainsFunc(list, replacesMap)
	}
	if found {
		return fmt.Errorf("a file in %s would overwrite the alias map %s; keep the map outside that directory",
			dir, m.name)
	}
	return nil
}

// hasChanged reports whether the map was created, replaced or written since it was locked. Earlier versions of zlog,
// and some network file systems, ignore the lock.
func (m *MapLock) hasChanged() bool {
	now, err := os.Stat(m.name)
	if err != nil || !now.Mode().IsRegular() {
		return false
	}
	if m.before == nil {
		return true
	}
	return !os.SameFile(now, m.before) || !now.ModTime().Equal(m.before.ModTime())
}

// Unlock lets other processes use the map. It may be called more than once.
func (m *MapLock) Unlock() {
	if m != nil {
		m.unlock()
	}
}

// ReadMap returns the entries of an alias map. An empty file has none.
func ReadMap(name string) ([]redact.Entry, error) {
	data, err := fileio.ReadText(name, maxMapBytes)
	if err != nil || len(bytes.TrimSpace(data)) == 0 {
		return nil, err
	}
	var entries []redact.Entry
	if json.Unmarshal(data, &entries) != nil {
		return nil, errors.New("not an alias map written by zlog")
	}
	return entries, nil
}

// loadMap makes r reuse the aliases of an earlier run. A missing or empty file is not an error.
func loadMap(r *redact.Redactor, name string) error {
	if name == "" {
		return nil
	}
	entries, err := ReadMap(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return r.LoadMap(entries)
}
