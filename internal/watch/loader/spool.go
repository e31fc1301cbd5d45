package loader

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/muesli/cancelreader"

	"zlog/internal/input/fileio"
)

// spooler keeps what a pipe or a followed file delivers, so that it can be read repeatedly: all of it in a temporary
// file, or only its end in a window.
type spooler struct {
	name     string
	in       io.Reader // if nil, run opens the file called name
	followed bool
	throttle *throttle // of a pipe that has a window
	err      error     // why run stopped early; valid once the input has ended

	mu       sync.Mutex
	spool    *os.File // nil if there is a window
	window   *window
	n        int64 // bytes that have been kept, including those that the window has dropped since
	lineEnd  int64 // offset after the last complete line
	finished bool
}

func newFileSpooler(name string) (*spooler, error) {
	spool, err := fileio.CreateTemp()
	if err != nil {
		return nil, err
	}
	return &spooler{name: name, spool: spool}, nil
}

func (s *spooler) close() {
	fileio.RemoveTemp(s.spool)
	if s.window != nil {
		s.window.closeBacklog()
	}
}

// ReadAt implements io.ReaderAt.
func (s *spooler) ReadAt(p []byte, offset int64) (int, error) {
	s.mu.Lock()
	if s.window == nil {
		s.mu.Unlock()
		return s.spool.ReadAt(p, offset)
	}
	defer s.mu.Unlock()
	return s.window.ReadAt(p, offset)
}

func (s *spooler) size() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.n
}

func (s *spooler) ended() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.finished
}

// completeLineBytes returns the number of bytes in complete lines, or the full size once the input has ended.
func (s *spooler) completeLineBytes() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.finished {
		return s.n
	}
	return s.lineEnd
}

// newReader returns a reader for the complete lines spooled so far.
func (s *spooler) newReader() io.Reader {
	return io.NewSectionReader(s, 0, s.completeLineBytes())
}

// isArchiveOrCompressed reports whether the spooled data is compressed or an archive.
func (s *spooler) isArchiveOrCompressed() bool {
	head := make([]byte, 512)
	n, _ := s.ReadAt(head[:min(512, s.size())], 0)
	return hasContainerMagic(head[:n])
}

// Write implements io.Writer.
func (s *spooler) Write(b []byte) (n int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	lineEnd := bytes.LastIndexByte(b, '\n') + 1
	switch {
	case s.window != nil && lineEnd == 0 && s.n-s.lineEnd > maxRecordBytes:
		return len(b), nil // the middle of an endless line
	case s.window != nil:
		s.window.recent = append(s.window.recent, b...)
		n = len(b)
	case s.n+int64(len(b)) > fileio.MaxTempBytes:
		return 0, fmt.Errorf("spool: more than %d GB", fileio.MaxTempBytes>>30)
	default:
		n, err = s.spool.WriteAt(b, s.n)
	}

	if 0 < lineEnd && lineEnd <= n {
		s.lineEnd = s.n + int64(lineEnd)
	}
	s.n += int64(n)
	return n, err
}

// run copies until the input ends or ctx is done.
func (s *spooler) run(ctx context.Context) {
	defer s.finish()
	if s.in != nil {
		s.err = s.copy(ctx, s.in)
		return
	}

	f, err := os.Open(s.name)
	if err != nil {
		s.err = err
		return
	}
	defer f.Close()
	s.err = s.copy(ctx, f)
}

// finish marks the input as ended.
func (s *spooler) finish() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.finished = true
}

// copy spools in until EOF. A blocked read is canceled when ctx is done.
func (s *spooler) copy(ctx context.Context, in io.Reader) error {
	var out io.Writer = s
	if s.throttle != nil {
		out = throttledPipe{ctx, s}
	}

	r, err := cancelreader.NewReader(in)
	if err != nil {
		_, err = io.Copy(out, in)
		return err
	}
	defer r.Close()
	stop := context.AfterFunc(ctx, func() { r.Cancel() })
	defer stop()
	_, err = io.CopyBuffer(writerOnly{out}, r, make([]byte, 256<<10))
	return err
}

// writerOnly hides any ReadFrom method, so that io.CopyBuffer uses the given buffer.
type writerOnly struct{ io.Writer }

// lastLineEnd returns the offset after the last complete line within the first limit bytes of f.
func lastLineEnd(f *os.File, limit int64) int64 {
	buf := make([]byte, min(limit, 1<<20))
	n, _ := f.ReadAt(buf, limit-int64(len(buf)))
	if i := bytes.LastIndexByte(buf[:n], '\n'); i >= 0 {
		return limit - int64(len(buf)) + int64(i) + 1
	}
	return limit
}

// isArchiveOrCompressed reports whether the named file is compressed or an archive.
func isArchiveOrCompressed(name string) bool {
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, 512)
	n, _ := io.ReadFull(f, head)
	return hasContainerMagic(head[:n])
}

func hasContainerMagic(head []byte) bool {
	for _, magic := range []string{"\x1f\x8b", "\x28\xb5\x2f\xfd", "PK\x03\x04", "PK\x05\x06"} {
		if bytes.HasPrefix(head, []byte(magic)) {
			return true
		}
	}
	return len(head) >= 262 && string(head[257:262]) == "ustar"
}
