// Package follow diagnoses logs as they grow.
//
// A Follower reads bytes from files and pipes, across rotation by rename or truncation. A Session parses and diagnoses
// them, and uses a Ledger to turn successive diagnoses into open, update and resolved events.
//
// One goroutine does the reading. The goroutines that watch directories and read pipes only wake it.
package follow

import (
	"context"
	"io"
	"sort"
	"time"
)

const (
	idlePollInterval     = 10 * time.Second       // for missed notifications, as on network file systems
	fallbackPollInterval = 250 * time.Millisecond // used when notifications are unavailable
	readSize             = 256 << 10
	maxBytesPerPass      = 64 << 20 // per file, so that one file cannot starve the others
	maxFiles             = 4096
	maxRotatedFiles      = 256             // rotated files to remember
	drainPeriod          = 5 * time.Second // how long a rotated file is still read
)

// Options configures a Follower.
type Options struct {
	// Names returns the files to follow. It is called at startup and whenever a watched directory changes.
	Names func() []string
	// Dirs returns the directories in which new files may appear.
	Dirs func() []string
	// Wants reports whether a new file with the given path should be followed. If Wants is nil, every file is.
	Wants func(path string) bool
	// Pipes are read in addition to the files. A Pipe without a Reader is opened by name.
	Pipes []Pipe
}

// Pipe is an input that can be read only once, such as standard input or a named pipe.
type Pipe struct {
	Name   string
	Reader io.Reader
}

// Sink holds the callbacks of a Follower. They run on the goroutine that calls Read.
type Sink struct {
	// Open is called when a file starts being followed. It returns the offset at which to start reading.
	Open func(f *File) int64
	// Data receives the next bytes of a file, which are valid only during the call. If it returns an error, the file is
	// not read any further.
	Data func(f *File, p []byte) error
	// Moved is called when a file has been rotated to the name to, which may no longer exist. The old name is then
	// followed as a new File.
	Moved func(f *File, to string)
	// Ended is called when a pipe or a rotated file has no more data.
	Ended func(f *File)
	// Error is called when a file cannot be read. The same error is not repeated until the file has been readable
	// again.
	Error func(name string, err error)
}

// Follower reads files and pipes as they grow. Wait and Read must be called from a single goroutine.
type Follower struct {
	opt       Options
	sink      Sink
	watcher   *dirWatcher
	files     map[string]*File // by name
	draining  []*File          // recently renamed files that may still be written to
	rotated   []rotatedFile
	pipes     chan pipeChunk
	openPipes int // pipes that have not ended
	ready     []pipeChunk
	dirty     map[string]bool
	waiting   map[string]bool // files that exist but are not yet known to be new
	listed    bool
	checkAll  bool // the next Read checks every file
	relist    bool // the next Read calls Options.Names
	lastError map[string]string
	buf       []byte
	now       func() time.Time
}

// New returns a Follower and starts reading its pipes. Files are opened by the first call to Read.
func New(ctx context.Context, opt Options, sink Sink) *Follower {
	f := &Follower{
		opt:       opt,
		sink:      sink,
		files:     map[string]*File{},
		dirty:     map[string]bool{},
		waiting:   map[string]bool{},
		lastError: map[string]string{},
		pipes:     make(chan pipeChunk),
		checkAll:  true,
		relist:    true,
		buf:       make([]byte, readSize),
		now:       time.Now,
	}
	f.watcher = newDirWatcher(opt.Names != nil)
	f.startPipes(ctx)
	return f
}

// PollingReason returns the reason that f polls for changes, or "" if it receives file system notifications.
func (f *Follower) PollingReason() string { return f.watcher.failure }

// Close closes all files and stops watching directories.
func (f *Follower) Close() {
	for _, file := range f.files {
		file.close()
	}
	for _, file := range f.draining {
		file.close()
	}
	f.watcher.close()
}

// Ended reports whether all inputs are pipes and all of them have ended.
func (f *Follower) Ended() bool { return f.opt.Names == nil && f.openPipes == 0 && len(f.ready) == 0 }

// Wait blocks until there may be something to read, ctx is done or the timeout expires. A zero timeout means no limit.
func (f *Follower) Wait(ctx context.Context, timeout time.Duration) {
	poll := time.Duration(0)
	switch {
	case f.opt.Names == nil:
	case f.watcher.failure != "":
		poll = fallbackPollInterval
	default:
		poll = idlePollInterval
		if len(f.draining) > 0 {
			poll = drainPeriod
		}
	}

	polls := poll > 0 && (timeout == 0 || poll <= timeout)
	var timer <-chan time.Time
	if polls {
		timeout = poll
	}
	if timeout > 0 {
		t := time.NewTimer(timeout)
		defer t.Stop()
		timer = t.C
	}

	for len(f.ready) == 0 && len(f.dirty) == 0 && !f.checkAll {
		select {
		case <-ctx.Done():
			return
		case p := <-f.pipes:
			f.ready = append(f.ready, p)
		case e, ok := <-f.watcher.events():
			if !ok {
				f.watcher.fallBackToPolling("the notification channel was closed")
				f.checkAll = true
				return
			}
			f.handleNotification(e)
		case err, ok := <-f.watcher.errors():
			if !ok {
				f.watcher.fallBackToPolling("the notification channel was closed")
			} else if err != nil {
				// Notifications were lost.
				f.checkAll = true
				f.relist = true
			}
		case <-timer:
			f.checkAll = f.checkAll || polls
			f.relist = f.relist || polls
			return
		}
	}
	f.drainNotifications()
}

// Rescan makes the next Read list and check all files, regardless of notifications.
func (f *Follower) Rescan() {
	f.checkAll = true
	f.relist = true
}

// drainNotifications processes all pending notifications, so that many writes result in a single read.
func (f *Follower) drainNotifications() {
	for range 1000 {
		select {
		case e, ok := <-f.watcher.events():
			if !ok {
				return
			}
			f.handleNotification(e)
		default:
			return
		}
	}
}

// Read passes new data to the sink and reports whether more is available immediately.
func (f *Follower) Read() (more bool) {
	for _, p := range f.ready {
		f.deliverChunk(p)
	}
	f.ready = f.ready[:0]

	if f.relist && f.opt.Names != nil {
		f.refreshFiles()
	}
	f.relist = false

	var names []string
	for name := range f.files {
		if f.checkAll || f.dirty[name] {
			names = append(names, name)
		}
	}
	f.checkAll = false
	clear(f.dirty)
	sort.Strings(names)

	for _, name := range names {
		if f.poll(name) {
			f.dirty[name] = true
			more = true
		}
	}

	f.drainRotated()
	return more
}

// reportError passes err to the sink, unless it repeats the previous error for name.
func (f *Follower) reportError(name string, err error) {
	if f.lastError[name] != err.Error() {
		f.lastError[name] = err.Error()
		f.sink.Error(name, err)
	}
}
