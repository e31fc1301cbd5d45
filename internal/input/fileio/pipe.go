package fileio

import (
	"errors"
	"io"
	"os"
	"sync"

	"github.com/muesli/cancelreader"
)

// noJournalEntries is what journalctl prints when the journal is empty or the user lacks permission to read it.
const noJournalEntries = "-- No entries --"

// Pipe reads from a pipe that can be ended early, so that an interrupt still yields an answer for the input so far.
// EmptyJournal and ForceEOF accept a nil Pipe.
type Pipe struct {
	reader  cancelreader.CancelReader
	head    [len(noJournalEntries)]byte
	headLen int

	mu      sync.Mutex
	copied  []byte
	maxCopy int
}

// NewPipe wraps f. It fails if reads from f cannot be canceled.
func NewPipe(f *os.File) (*Pipe, error) {
	r, err := cancelreader.NewReader(f)
	if err != nil {
		return nil, err
	}
	return &Pipe{reader: r}, nil
}

// Read implements io.Reader.
func (p *Pipe) Read(b []byte) (int, error) {
	n, err := p.reader.Read(b)
	n = max(n, 0)
	p.headLen += copy(p.head[p.headLen:], b[:n])
	p.mu.Lock()
	if len(p.copied)+n <= p.maxCopy {
		p.copied = append(p.copied, b[:n]...)
	} else {
		p.copied, p.maxCopy = nil, 0
	}
	p.mu.Unlock()
	if errors.Is(err, cancelreader.ErrCanceled) {
		err = io.EOF
	}
	return n, err
}

// KeepCopy makes p keep its input until that exceeds limit bytes. Call it before the first Read.
func (p *Pipe) KeepCopy(limit int) { p.maxCopy = limit }

// Copy returns the input so far, or nil if it has exceeded the limit. It may be called during a Read.
func (p *Pipe) Copy() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.copied
}

// EmptyJournal reports whether the input starts with journalctl's notice that there are no entries.
func (p *Pipe) EmptyJournal() bool { return p != nil && string(p.head[:]) == noJournalEntries }

// ForceEOF makes pending and future reads return io.EOF, and reports whether it succeeded.
func (p *Pipe) ForceEOF() bool { return p != nil && p.reader.Cancel() }

// IsPipe reports whether name is a named pipe or a character device, which can be read only once.
func IsPipe(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode()&(os.ModeNamedPipe|os.ModeCharDevice) != 0
}
