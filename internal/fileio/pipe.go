package fileio

import (
	"errors"
	"io"
	"os"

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
	if errors.Is(err, cancelreader.ErrCanceled) {
		err = io.EOF
	}
	return n, err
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
