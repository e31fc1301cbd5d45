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
const mostFolders = 1024

// dirWatcher receives file system notifications. It watches directories rather than files, because rotation creates and
// removes files. If notifications are unsupported or a system limit is reached, the Follower polls instead.
type watch struct {
	w       *fsnotify.Watcher
	blind   string // why notifications are unavailable; empty if they work
	folders map[string]bool
}

// newDirWatcher returns a dirWatcher. It is inactive if there are no files to follow.
func newWatch(files bool) *watch {
	w := &watch{folders: map[string]bool{}}
	if !files {
		return w
	}
	var err error
	if w.w, err = fsnotify.NewBufferedWatcher(256); err != nil {
		w.w = nil
		w.fail(err.Error())
	}
	return w
}

func (w *watch) fail(why string) {
	if w.blind == "" {
		w.blind = why
	}
	w.close()
}

func (w *watch) close() {
	if w.w != nil {
		_ = w.w.Close()
		w.w = nil
	}
}

// events returns the channel of notifications. If w is inactive, it returns nil, which blocks forever.
func (w *watch) events() chan fsnotify.Event {
	if w.w == nil {
		return nil
	}
	return w.w.Events
}

func (w *watch) errors() chan error {
	if w.w == nil {
		return nil
	}
	return w.w.Errors
}

// add starts watching a directory. It ignores a directory that does not exist, which can be added again later.
func (w *watch) folder(name string) {
	name = filepath.Clean(name)
	if w.w == nil || w.folders[name] || len(w.folders) >= mostFolders {
		return
	}
	if info, err := os.Stat(name); err != nil || !info.IsDir() {
		return
	}
	if err := w.w.Add(name); err != nil {
		w.fail(fmt.Sprintf("watch %s: %v", name, err))
		return
	}
	w.folders[name] = true
}

// handleNotification schedules the reads and the rescan that e calls for.
func (f *Follower) noticed(e fsnotify.Event) {
	path := filepath.Clean(e.Name)
	followed := f.byPath(path)
	switch {
	case e.Op == fsnotify.Chmod:
	case e.Op == fsnotify.Write:
		if f.waiting[path] {
			f.names = true
			f.dirty[path] = true
		}
	default: // created, renamed, removed
		delete(f.watch.folders, path)
		if followed || f.opt.Wants == nil || f.opt.Wants(path) {
			f.names, f.all = true, true
		}
	}
}

// markDirty schedules a read of the followed file with the given path, and reports whether there is one.
func (f *Follower) byPath(path string) bool {
	for name, x := range f.files {
		if x.clean == path || x.real == path {
			f.dirty[name] = true
			return true
		}
	}
	return false
}

// refreshFiles lists the files again, starts following new ones and retires those that were deleted.
func (f *Follower) expand() {
	if f.opt.Folders != nil {
		for _, dir := range f.opt.Folders() {
			f.watch.folder(dir)
		}
	}
	first := !f.begun
	f.begun = true
	clear(f.waiting)
	for _, name := range f.opt.Names() {
		f.watch.folder(filepath.Dir(name))
		if f.files[name] == nil {
			f.start(name, !first)
		}
	}
	for name, x := range f.files {
		if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) && x.f != nil && f.whereIs(x) == "" {
			f.leave(x, name+".1") // keeping it open would keep its disk space allocated
		}
	}
}
