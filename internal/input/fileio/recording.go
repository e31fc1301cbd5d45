package fileio

import (
	"bytes"
	"io"
	"os"
)

// A Recording keeps a copy of a pipe while it is read, in case it must be read again. A short one stays in memory. The
// zero value is ready to use.
type Recording struct {
	head []byte
	rest *os.File
	size int64 // of rest
	lost bool
}

// Write implements io.Writer. It never fails, because most input is read only once; see Replay.
func (r *Recording) Write(p []byte) (int, error) {
	if r.lost {
		return len(p), nil
	}
	if r.rest == nil && len(r.head)+len(p) <= maxMemoryBytes {
		r.head = append(r.head, p...)
		return len(p), nil
	}

	var err error
	if r.rest == nil {
		r.rest, err = CreateTemp()
	}
	if err == nil {
		_, err = r.rest.Write(p)
	}

	r.size += int64(len(p))
	if err != nil || r.size > maxRecordedBytes {
		r.Discard()
	}
	return len(p), nil
}

// maxRecordedBytes keeps a long pipe from filling the disk of a host that is already in trouble.
const maxRecordedBytes = 1 << 30

// Replay returns a reader of everything written, or nil if that could not be kept.
func (r *Recording) Replay() io.Reader {
	if r.lost {
		return nil
	}
	return io.MultiReader(bytes.NewReader(r.head), io.NewSectionReader(r.rest, 0, r.size))
}

// Discard removes the copy.
func (r *Recording) Discard() {
	RemoveTemp(r.rest)
	*r = Recording{lost: true}
}
