package fileio

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
)

const (
	// MaxTempBytes limits how much input is copied to a temporary file in order to be read again.
	MaxTempBytes = 16 << 30
	// maxMemoryBytes limits how much input TempFiles.Buffer keeps in memory.
	maxMemoryBytes = 8 << 20
)

// CreateTemp creates a private temporary file. Where the system allows, the file is unlinked immediately, so that it
// disappears however the process exits.
func CreateTemp() (*os.File, error) {
	f, err := os.CreateTemp("", "zlog-spool-*") // mode 0600
	if err != nil {
		return nil, fmt.Errorf("create a temporary file: %w; set TMPDIR to a writable directory", err)
	}
	_ = os.Remove(f.Name()) // fails on Windows, where RemoveTemp removes the file
	return f, nil
}

// RemoveTemp closes and removes a file returned by CreateTemp. It ignores nil.
func RemoveTemp(f *os.File) {
	if f != nil {
		f.Close()
		_ = os.Remove(f.Name())
	}
}

// TempFiles is a set of temporary files that are removed together. The zero value is ready to use.
type TempFiles struct{ files []*os.File }

// RemoveAll removes every file in the set.
func (t *TempFiles) RemoveAll() {
	for _, f := range t.files {
		RemoveTemp(f)
	}
	t.files = nil
}

// NewSpool adds an empty spool to the set.
func (t *TempFiles) NewSpool() (*Spool, error) {
	f, err := CreateTemp()
	if err != nil {
		return nil, err
	}
	t.files = append(t.files, f)
	return &Spool{File: f, buf: bufio.NewWriterSize(f, 64<<10)}, nil
}

// Buffer reads r to its end so that it can be read repeatedly. Short input is kept in memory.
func (t *TempFiles) Buffer(r io.Reader) (*io.SectionReader, error) {
	head, err := io.ReadAll(io.LimitReader(r, maxMemoryBytes+1))
	if err != nil || len(head) <= maxMemoryBytes {
		return io.NewSectionReader(bytes.NewReader(head), 0, int64(len(head))), err
	}
	s, err := t.NewSpool()
	if err != nil {
		return nil, err
	}
	if _, err := io.Copy(s, io.LimitReader(io.MultiReader(bytes.NewReader(head), r), MaxTempBytes+1)); err != nil {
		return nil, err
	}
	if s.Size() > MaxTempBytes {
		return nil, fmt.Errorf("input exceeds %d GB; save it to a file first", MaxTempBytes>>30)
	}
	return s.Contents(), s.Flush()
}

// Spool is an append-only temporary file with buffered writes. Call Flush before reading from it.
type Spool struct {
	File *os.File
	buf  *bufio.Writer
	size int64
}

// Write implements io.Writer. After an error, all further writes and Flush return that error.
func (s *Spool) Write(p []byte) (int, error) {
	n, err := s.buf.Write(p)
	s.size += int64(n)
	return n, err
}

// Flush writes buffered data to the file.
func (s *Spool) Flush() error { return s.buf.Flush() }

// Size returns the number of bytes written.
func (s *Spool) Size() int64 { return s.size }

// Contents returns a reader for everything written so far.
func (s *Spool) Contents() *io.SectionReader { return io.NewSectionReader(s.File, 0, s.size) }

// NewReaderFromStart returns a new reader for all of r.
func NewReaderFromStart(r *io.SectionReader) *io.SectionReader {
	return io.NewSectionReader(r, 0, r.Size())
}
