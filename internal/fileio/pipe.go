package fileio

import (
	"errors"
	"io"
	"os"

	"github.com/muesli/cancelreader"

	"zlog/parser"
)

// noJournalEntries is what journalctl prints when the journal is empty or the user lacks permission to read it.
const noJournalEntries = "-- No entries --"

// Pipe reads from a pipe that can be ended early, so that an interrupt still yields an answer for the input so far.
// EmptyJournal, End and Release accept a nil Pipe.
type Pipe struct {
	reader  cancelreader.CancelReader
	head    [len(noJournalEntries)]byte
	headLen int
	saved   *os.File // a copy of compressed input: an archive that contains a log twice is read a second time
	size    int64    // of saved
	replay  *io.SectionReader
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
	if p.replay != nil {
		return p.replay.Read(b)
	}
	n, err := p.reader.Read(b)
	n = max(n, 0)
	if p.headLen == 0 && parser.IsCompressedOrArchive(b[:n]) {
		p.saved, _ = CreateTemp() // without a temporary file, the input is read only once
	}
	p.save(b[:n])
	p.headLen += copy(p.head[p.headLen:], b[:n])
	if errors.Is(err, cancelreader.ErrCanceled) {
		err = io.EOF
	}
	return n, err
}

// Seek implements io.Seeker. It supports only rewinding compressed input.
func (p *Pipe) Seek(offset int64, whence int) (int64, error) {
	if p.saved == nil || offset != 0 || whence != io.SeekStart {
		return 0, errors.ErrUnsupported
	}
	p.replay = io.NewSectionReader(p.saved, 0, p.size)
	return 0, nil
}

// EmptyJournal reports whether the input starts with journalctl's notice that there are no entries.
func (p *Pipe) EmptyJournal() bool { return p != nil && string(p.head[:]) == noJournalEntries }

// ForceEOF makes pending and future reads return io.EOF, and reports whether it succeeded.
func (p *Pipe) ForceEOF() bool { return p != nil && p.reader.Cancel() }

// RemoveSavedCopy removes the temporary copy of the input that p keeps so that Seek can rewind.
func (p *Pipe) RemoveSavedCopy() {
	if p != nil {
		RemoveTemp(p.saved)
	}
}

func (p *Pipe) save(b []byte) {
	if p.saved == nil {
		return
	}
	n, err := p.saved.Write(b)
	if p.size += int64(n); err != nil || p.size > MaxTempBytes {
		RemoveTemp(p.saved)
		p.saved = nil
	}
}

// IsPipe reports whether name is a named pipe or a character device, which can be read only once.
func IsPipe(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode()&(os.ModeNamedPipe|os.ModeCharDevice) != 0
}
