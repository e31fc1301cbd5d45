package loader

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync/atomic"

	"zlog/internal/input/fileio"
	"zlog/internal/watch/follow"
	"zlog/parser"
)

// The limits of a Batch that follows its input, which they keep in memory.
const (
	maxUnsearchedBytes = 4 << 20  // reading pauses until the search has caught up
	trimAfterBytes     = 4 << 20  // of new input
	tailBytes          = 1 << 20  // kept by a trim, of all logs together
	maxCopiedBacklog   = 16 << 20 // of the lines that the files had at the start; the others are read in place
	maxRecordBytes     = 8 << 20  // kept of one line, and of one log for the sake of its last records
)

// A window holds the end of a growing log, at its offsets in the whole log. The lines that a large file had at the
// start are read in place.
type window struct {
	backlog *os.File // has the bytes before start; nil if they have been dropped
	head    []byte   // its first bytes, which a truncation would change
	start   int64
	recent  []byte
}

// errTruncated ends a search, which would otherwise miss lines or print the wrong ones.
var errTruncated = errors.New("truncated before its earlier lines had been searched; run the search again")

// ReadAt implements io.ReaderAt.
func (w *window) ReadAt(p []byte, offset int64) (n int, err error) {
	if offset < w.start {
		if w.backlog == nil {
			return 0, errors.New("the start of the log has been dropped")
		}
		if n, err = w.readBacklog(p[:min(int64(len(p)), w.start-offset)], offset); err != nil {
			return 0, err
		}
		offset = w.start
	}

	n += copy(p[n:], w.recent[min(offset-w.start, int64(len(w.recent))):])
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

func (w *window) readBacklog(p []byte, offset int64) (int, error) {
	n, err := w.backlog.ReadAt(p, offset)
	if errors.Is(err, io.EOF) || err == nil && !bytes.Equal(readHead(w.backlog, len(w.head)), w.head) {
		return 0, fmt.Errorf("%s: %w", w.backlog.Name(), errTruncated)
	}
	return n, err
}

func readHead(f *os.File, size int) []byte {
	head := make([]byte, size)
	n, _ := f.ReadAt(head, 0)
	return head[:n]
}

// dropBefore frees the bytes before an offset, and lets go of the file, which rotation may truncate or delete.
func (w *window) dropBefore(offset int64) error {
	tail := make([]byte, max(0, w.start-offset))
	if _, err := w.ReadAt(tail, offset); err != nil {
		return err
	}
	w.recent = slices.Concat(tail, w.recent[max(0, offset-w.start):])
	w.start = offset
	w.closeBacklog()
	return nil
}

func (w *window) closeBacklog() {
	if w.backlog != nil {
		w.backlog.Close()
		w.backlog = nil
	}
}

// dropBefore frees the bytes before an offset, if s has a window.
func (s *spooler) dropBefore(offset int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.window == nil {
		return nil
	}
	return s.window.dropBefore(offset)
}

// adoptBacklog makes the lines that f already has the start of an empty window, and returns their size.
func (s *spooler) adoptBacklog(f *follow.File) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.window == nil || s.n > 0 || f.Info.Size() == 0 || parser.UTF16Mark(f.Peek(2)) != nil {
		return 0
	}

	backlog, err := os.Open(f.Name)
	if err != nil {
		return 0
	}
	if info, err := backlog.Stat(); err != nil || !os.SameFile(info, f.Info) {
		backlog.Close()
		return 0
	}

	s.n = lastLineEnd(backlog, f.Info.Size())
	s.lineEnd = s.n
	s.window = &window{backlog: backlog, head: readHead(backlog, follow.HeadSize), start: s.n}
	return s.n
}

// spillArchive moves a piped archive from the window to a temporary file, because it can be searched only once it is
// complete. It reports whether s now writes to a file.
func (s *spooler) spillArchive() (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.window == nil || s.window.start > 0 || !hasContainerMagic(s.window.recent) {
		return s.window == nil, nil
	}

	spool, err := fileio.CreateTemp()
	if err != nil {
		return false, err
	}
	s.spool = spool
	_, err = spool.Write(s.window.recent)
	s.window = nil
	return true, err
}

// A throttle makes the readers of the input wait for the search.
type throttle struct {
	unsearched atomic.Int64
	released   atomic.Pointer[chan struct{}] // closed and replaced by release
}

func newThrottle() *throttle {
	t := &throttle{}
	t.release()
	return t
}

// admit counts n bytes that are about to be kept. If too many await the search, it first calls beforeWait and waits.
func (t *throttle) admit(ctx context.Context, n int, beforeWait func()) error {
	if released := *t.released.Load(); t.unsearched.Load() >= maxUnsearchedBytes {
		beforeWait()
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-released:
		}
	}
	t.unsearched.Add(int64(n))
	return nil
}

// release notes that the search is about to take all the input so far.
func (t *throttle) release() {
	t.unsearched.Store(0)
	next := make(chan struct{})
	if previous := t.released.Swap(&next); previous != nil {
		close(*previous)
	}
}

// A throttledPipe writes to the window of a pipe's spooler no faster than the search proceeds.
type throttledPipe struct {
	ctx     context.Context
	spooler *spooler
}

func (p throttledPipe) Write(b []byte) (int, error) {
	isSpilled, err := p.spooler.spillArchive()
	if err == nil && !isSpilled {
		err = p.spooler.throttle.admit(p.ctx, len(b), func() {})
	}
	if err != nil {
		return 0, err
	}
	return p.spooler.Write(b)
}
