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

// spooler copies a pipe or a followed file into an append-only temporary file, so that it can be read repeatedly.
type spooler struct {
	name     string
	in       io.Reader // if nil, run opens the file called name
	followed bool
	spool    *os.File
	err      error // why run stopped early; valid once it has returned

	mu       sync.Mutex
	n        int64 // bytes in the spool
	lineEnd  int64 // offset after the last complete line
	finished bool
}

func newSpooler(name string, stdin io.Reader) (*spooler, error) {
	spool, err := fileio.CreateTemp()
	if err != nil {
		return nil, err
	}
	p := &spooler{name: name, spool: spool}
	if name == "-" {
		p.in = stdin
	}
	return p, nil
}

func (s *spooler) close() { fileio.RemoveTemp(s.spool) }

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
	return io.NewSectionReader(s.spool, 0, s.completeLineBytes())
}

// isArchiveOrCompressed reports whether the spooled data is compressed or an archive.
func (s *spooler) isArchiveOrCompressed() bool {
	head := make([]byte, 512)
	n, _ := s.spool.ReadAt(head[:min(512, s.size())], 0)
	return hasContainerMagic(head[:n])
}

// Write implements io.Writer.
func (s *spooler) Write(b []byte) (int, error) {
	if s.n+int64(len(b)) > fileio.MaxTempBytes {
		return 0, fmt.Errorf("spool: more than %d GB", fileio.MaxTempBytes>>30)
	}
	n, err := s.spool.WriteAt(b, s.n)
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := bytes.LastIndexByte(b[:n], '\n'); i >= 0 {
		s.lineEnd = s.n + int64(i) + 1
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
	r, err := cancelreader.NewReader(in)
	if err != nil {
		_, err = io.Copy(s, in)
		return err
	}
	defer r.Close()
	stop := context.AfterFunc(ctx, func() { r.Cancel() })
	defer stop()
	_, err = io.CopyBuffer(writerOnly{s}, r, make([]byte, 256<<10))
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
