package parser

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"runtime"
	"sync/atomic"
)

// A pin holds the lines that a file had at one moment. An open file keeps them through a rename or a removal, and its
// size excludes later lines. A truncation loses them, which the pin detects.
type pin struct {
	held *os.File // nil if the file must be opened by its name
	ends uint32   // see checksumOfEnds
	lost atomic.Bool
}

// Pins holds the files of pinned sources open. The zero value is ready to use.
type Pins struct{ held []*os.File }

// Pin returns sources whose every Read has the same lines, unless Changed says otherwise. It fails if a file has been
// replaced or truncated since Expand.
func (p *Pins) Pin(sources []*Source) (pinned []*Source, err error) {
	for _, s := range sources {
		if s.info != nil {
			if s, err = s.pinnedCopy(); err != nil {
				return nil, fmt.Errorf("the logs have changed, so open them again: %w", err)
			}
		}
		pinned = append(pinned, s)
	}

	const maxHeld, minSpare = 4096, 32
	for range minSpare + runtime.GOMAXPROCS(0) { // the rest of the run needs descriptors too
		if spare, err := os.Open(os.DevNull); err == nil {
			defer spare.Close()
		}
	}
	for _, s := range pinned {
		if s.pin != nil && len(p.held) < maxHeld {
			s.pin.held, _ = os.Open(s.Name)
			p.held = append(p.held, s.pin.held)
		}
	}
	return pinned, nil
}

// Release closes the files, after which their sources must not be read.
func (p *Pins) Release() {
	for _, f := range p.held {
		f.Close()
	}
	p.held = nil
}

func (s *Source) pinnedCopy() (*Source, error) {
	f, err := os.Open(s.Name)
	if err != nil {
		return nil, err
	}
	defer f.Close()

	info, err := f.Stat()
	if err != nil || !os.SameFile(info, s.info) || info.Size() < s.size {
		return nil, fmt.Errorf("%s was truncated or replaced", s.Name)
	}
	return &Source{
		Name: s.Name, size: info.Size(), info: info, inDirectory: s.inDirectory, limit: s.limit,
		pin: &pin{ends: checksumOfEnds(f, info.Size())},
	}, nil
}

// Changed reports whether a Read of a pinned source did not find the lines that were pinned.
func (s *Source) Changed() bool { return s.pin != nil && s.pin.lost.Load() }

// readPinned reads a source that has a pin.
func (sr *sourceReader) readPinned(s *Source) {
	f := s.pin.held
	if f == nil {
		var err error
		if f, err = os.Open(s.Name); err != nil {
			s.pin.lost.Store(true)
			sr.fail(s.Name, err)
			return
		}
		defer f.Close()
	}

	sr.file = io.NewSectionReader(pinnedFile{f, s.pin}, 0, s.size)
	sr.raw.r = sr.file
	sr.detectAndRead(s.Name, &sr.raw, 0)
	if checksumOfEnds(f, s.size) != s.pin.ends {
		s.pin.lost.Store(true)
	}
}

// pinnedFile is only read within the size of its pin, so its end shows a truncation.
type pinnedFile struct {
	file *os.File
	pin  *pin
}

func (f pinnedFile) ReadAt(p []byte, offset int64) (int, error) {
	n, err := f.file.ReadAt(p, offset)
	if err == io.EOF {
		f.pin.lost.Store(true)
	}
	return n, err
}

// checksumOfEnds returns a checksum of the start and the end of the first size bytes of f. It differs if a file was
// truncated and has grown again, as after logrotate's copytruncate.
func checksumOfEnds(f io.ReaderAt, size int64) uint32 {
	n := min(size, 4<<10)
	ends := make([]byte, 2*n)
	_, _ = f.ReadAt(ends[:n], 0) // what is missing stays zero
	_, _ = f.ReadAt(ends[n:], size-n)
	return crc32.ChecksumIEEE(ends)
}
