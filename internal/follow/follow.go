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
	idlePoll  = 10 * time.Second       // covers missed notifications: network file systems, new subdirectories
	blindPoll = 250 * time.Millisecond // used when notifications are unavailable
	readSize  = 256 << 10
	passBytes = 64 << 20 // per file, so that one file cannot starve the others
	mostFiles = 4096
	mostOld   = 256             // rotated files to remember
	lateLines = 5 * time.Second // how long a rotated file is still read
)

// Options configures a Follower.
type Options struct {
	// Names returns the files to follow. It is called at startup and whenever a watched directory changes.
	Names func() []string
	// Dirs returns the directories in which new files may appear.
	Folders func() []string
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
	Trouble func(name string, err error)
}

// Follower reads files and pipes as they grow. Wait and Read must be called from a single goroutine.
type Follower struct {
	opt     Options
	sink    Sink
	watch   *watch
	files   map[string]*File // by name
	late    []*File          // recently renamed files that may still be written to
	old     []past
	pipes   chan piece
	open    int // pipes that have not ended
	ready   []piece
	dirty   map[string]bool
	waiting map[string]bool // files that exist but are not yet known to be new
	begun   bool
	all     bool // the next Read checks every file
	names   bool // the next Read calls Options.Names
	trouble map[string]string
	buf     []byte
	now     func() time.Time
}

// New returns a Follower and starts reading its pipes. Files are opened by the first call to Read.
func New(ctx context.Context, opt Options, sink Sink) *Follower {
	f := &Follower{opt: opt, sink: sink, files: map[string]*File{}, dirty: map[string]bool{}, waiting: map[string]bool{}, trouble: map[string]string{},
		pipes: make(chan piece), all: true, names: true, buf: make([]byte, readSize), now: time.Now}
	f.watch = newWatch(opt.Names != nil)
	f.startPipes(ctx)
	return f
}

// PollingReason returns the reason that f polls for changes, or "" if it receives file system notifications.
func (f *Follower) Blind() string { return f.watch.blind }

// Close closes all files and stops watching directories.
func (f *Follower) Close() {
	for _, x := range f.files {
		x.close()
	}
	for _, x := range f.late {
		x.close()
	}
	f.watch.close()
}

// Ended reports whether all inputs are pipes and all of them have ended.
func (f *Follower) Ended() bool { return f.opt.Names == nil && f.open == 0 && len(f.ready) == 0 }

// Wait blocks until there may be something to read, ctx is done or the timeout expires. A zero timeout means no limit.
func (f *Follower) Wait(ctx context.Context, atMost time.Duration) {
	poll := time.Duration(0)
	switch {
	case f.opt.Names == nil:
	case f.watch.blind != "":
		poll = blindPoll
	default:
		poll = idlePoll
		if len(f.late) > 0 {
			poll = lateLines
		}
	}
	polls := poll > 0 && (atMost == 0 || poll <= atMost)
	var timer <-chan time.Time
	if polls {
		atMost = poll
	}
	if atMost > 0 {
		t := time.NewTimer(atMost)
		defer t.Stop()
		timer = t.C
	}
	for len(f.ready) == 0 && len(f.dirty) == 0 && !f.all {
		select {
		case <-ctx.Done():
			return
		case p := <-f.pipes:
			f.ready = append(f.ready, p)
		case e, ok := <-f.watch.events():
			if !ok {
				f.watch.fail("the notification channel was closed")
				f.all = true
				return
			}
			f.noticed(e)
		case err, ok := <-f.watch.errors():
			if !ok {
				f.watch.fail("the notification channel was closed")
			} else if err != nil {
				f.all, f.names = true, true // notifications were lost
			}
		case <-timer:
			f.all, f.names = f.all || polls, f.names || polls
			return
		}
	}
	f.drain()
}

// Rescan makes the next Read list and check all files, regardless of notifications.
func (f *Follower) All() { f.all, f.names = true, true }

// drainNotifications processes all pending notifications, so that many writes result in a single read.
func (f *Follower) drain() {
	for range 1000 {
		select {
		case e, ok := <-f.watch.events():
			if !ok {
				return
			}
			f.noticed(e)
		default:
			return
		}
	}
}

// Read passes new data to the sink and reports whether more is available immediately.
func (f *Follower) Read() (more bool) {
	for _, p := range f.ready {
		f.take(p)
	}
	f.ready = f.ready[:0]
	if f.names && f.opt.Names != nil {
		f.expand()
	}
	f.names = false
	var names []string
	for name := range f.files {
		if f.all || f.dirty[name] {
			names = append(names, name)
		}
	}
	f.all = false
	clear(f.dirty)
	sort.Strings(names)
	for _, name := range names {
		if f.look(name) {
			f.dirty[name] = true
			more = true
		}
	}
	f.readLate()
	return more
}

// reportError passes err to the sink, unless it repeats the previous error for name.
func (f *Follower) say(name string, err error) {
	if f.trouble[name] != err.Error() {
		f.trouble[name] = err.Error()
		f.sink.Trouble(name, err)
	}
}
