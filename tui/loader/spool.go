package loader

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/muesli/cancelreader"

	"zlog/internal/fileio"
)

// spooler copies a pipe or a followed file into an append-only temporary file, so that it can be read repeatedly.
type spooler struct {
	name     string
	in       io.Reader // if nil, run opens the file called name
	followed bool
	spool    *os.File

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

func (p *spooler) close() { fileio.RemoveTemp(p.spool) }

func (p *spooler) size() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.n
}

func (p *spooler) ended() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.finished
}

// completeLineBytes returns the number of bytes in complete lines, or the full size once the input has ended.
func (p *spooler) completeLineBytes() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.finished {
		return p.n
	}
	return p.lineEnd
}

// newReader returns a reader for the complete lines spooled so far.
func (p *spooler) newReader() io.Reader {
	return io.NewSectionReader(p.spool, 0, p.completeLineBytes())
}

// isArchiveOrCompressed reports whether the spooled data is compressed or an archive.
func (p *spooler) isArchiveOrCompressed() bool {
	head := make([]byte, 512)
	n, _ := p.spool.ReadAt(head[:min(512, p.size())], 0)
	return hasContainerMagic(head[:n])
}

// Write implements io.Writer.
func (p *spooler) Write(b []byte) (int, error) {
	if p.n+int64(len(b)) > fileio.MaxTempBytes {
		return 0, fmt.Errorf("spool: more than %d GB", fileio.MaxTempBytes>>30)
	}
	n, err := p.spool.WriteAt(b, p.n)
	p.mu.Lock()
	defer p.mu.Unlock()
	if i := bytes.LastIndexByte(b[:n], '\n'); i >= 0 {
		p.lineEnd = p.n + int64(i) + 1
	}
	p.n += int64(n)
	return n, err
}

// run copies until the input ends or ctx is done.
func (p *spooler) run(ctx context.Context) {
	defer p.finish()
	if p.in != nil {
		p.copy(ctx, p.in)
	} else if f, err := os.Open(p.name); err == nil {
		defer f.Close()
		p.copy(ctx, f)
	}
}

// finish marks the input as ended.
func (p *spooler) finish() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.finished = true
}

// copy spools in until EOF. A blocked read is canceled when ctx is done.
func (p *spooler) copy(ctx context.Context, in io.Reader) {
	r, err := cancelreader.NewReader(in)
	if err != nil {
		_, _ = io.Copy(p, in)
		return
	}
	defer r.Close()
	stop := context.AfterFunc(ctx, func() { r.Cancel() })
	defer stop()
	_, _ = io.CopyBuffer(writerOnly{p}, r, make([]byte, 256<<10))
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
