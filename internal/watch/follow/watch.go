package follow

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/fsnotify/fsnotify"
)

// maxWatchedDirs limits the number of watched directories. Changes in the others are found by polling.
const maxWatchedDirs = 1024

// dirWatcher receives file system notifications. It watches directories rather than files, because rotation creates and
// removes files. If notifications are unsupported or a system limit is reached, the Follower polls instead.
type dirWatcher struct {
	notify  *fsnotify.Watcher
	failure string // why notifications are unavailable; empty if they work
	dirs    map[string]bool
}

// newDirWatcher returns a dirWatcher. It is inactive if there are no files to follow.
func newDirWatcher(files bool) *dirWatcher {
	w := &dirWatcher{dirs: map[string]bool{}}
	if !files {
		return w
	}
	var err error
	if w.notify, err = fsnotify.NewBufferedWatcher(256); err != nil {
		w.notify = nil
		w.fallBackToPolling(err.Error())
	}
	return w
}

func (w *dirWatcher) fallBackToPolling(why string) {
	if w.failure == "" {
		w.failure = why
	}
	w.close()
}

func (w *dirWatcher) close() {
	if w.notify != nil {
		_ = w.notify.Close()
		w.notify = nil
	}
}

// events returns the channel of notifications. If w is inactive, it returns nil, which blocks forever.
func (w *dirWatcher) events() chan fsnotify.Event {
	if w.notify == nil {
		return nil
	}
	return w.notify.Events
}

func (w *dirWatcher) errors() chan error {
	if w.notify == nil {
		return nil
	}
	return w.notify.Errors
}

// add starts watching a directory. It ignores a directory that does not exist, which can be added again later.
func (w *dirWatcher) add(name string) {
	name = filepath.Clean(name)
	if w.notify == nil || w.dirs[name] || len(w.dirs) >= maxWatchedDirs {
		return
	}
	if info, err := os.Stat(name); err != nil || !info.IsDir() {
		return
	}
	if err := w.notify.Add(name); err != nil {
		w.fallBackToPolling(fmt.Sprintf("watch %s: %v", name, err))
		return
	}
	w.dirs[name] = true
}

// handleNotification schedules the reads and the rescan that e calls for.
func (f *Follower) handleNotification(e fsnotify.Event) {
	path := filepath.Clean(e.Name)
	followed := f.markDirty(path)
	switch {
	case e.Op == fsnotify.Chmod:
	case e.Op == fsnotify.Write:
		if f.waiting[path] {
			f.relist = true
			f.dirty[path] = true
		}
	default: // created, renamed, removed
		delete(f.watcher.dirs, path)
		if followed || f.opt.Wants == nil || f.opt.Wants(path) {
			f.relist = true
			f.checkAll = true
		}
	}
}

// markDirty schedules a read of the followed file with the given path, and reports whether there is one.
func (f *Follower) markDirty(path string) bool {
	for name, file := range f.files {
		if file.cleanPath == path || file.realPath == path {
			f.dirty[name] = true
			return true
		}
	}
	return false
}

// refreshFiles lists the files again, starts following new ones and retires those that were deleted.
func (f *Follower) refreshFiles() {
	if f.opt.Dirs != nil {
		for _, dir := range f.opt.Dirs() {
			f.watcher.add(dir)
		}
	}

	first := !f.listed
	f.listed = true
	clear(f.waiting)
	for _, name := range f.opt.Names() {
		f.watcher.add(filepath.Dir(name))
		if f.files[name] == nil {
			f.start(name, !first)
		}
	}

	for name, file := range f.files {
		if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) && file.f != nil && f.currentName(file) == "" {
			f.startDrainingRotated(file, name+".1") // keeping it open would keep its disk space allocated
		}
	}
}
