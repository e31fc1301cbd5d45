package parser

import (
	"archive/tar"
	"bufio"
	"bytes"
	"errors"
	"io"
	"math"
)

// A tar archive has no directory, so its entries are counted in a pass of their own. That pass gives up once the files
// are large: it would slow down every archive of long logs, and those have few entries.
const (
	maxLookaheadBytes    = 16 << 20 // in all, and as much of a pipe is kept for the second pass
	maxLookaheadPerEntry = 64 << 10 // is added to maxLookaheadBytes
)

// checkEntries reports whether the whole input r, a container of the given kind, is known to be a tar archive with too
// many entries. It returns the reader to continue with.
func (sr *sourceReader) checkEntries(r io.Reader, kind containerKind) (tooMany bool, rest io.Reader) {
	if sr.file != nil {
		return exceedsEntries(io.NewSectionReader(sr.file, 0, math.MaxInt64), kind, sr.opt.Limits.Entries), r
	}

	var seen bytes.Buffer
	ahead := io.TeeReader(io.LimitReader(r, maxLookaheadBytes), &seen)
	return exceedsEntries(ahead, kind, sr.opt.Limits.Entries), io.MultiReader(&seen, r)
}

// exceedsEntries reports whether it finds more than limit entries in r. Errors are left to the pass that reads them.
func exceedsEntries(r io.Reader, kind containerKind, limit int) bool {
	if kind != containerTar {
		decompressor, err := newDecompressor(r, kind)
		if err != nil {
			return false
		}
		defer decompressor.Close()
		r = decompressor
	}

	archive := tar.NewReader(bufio.NewReader(r))
	budget := int64(maxLookaheadBytes)
	for entry := 1; budget >= 0; entry++ {
		header, err := archive.Next()
		if err != nil && !errors.Is(err, tar.ErrInsecurePath) {
			return false
		}
		if entry > limit {
			return true
		}
		budget += maxLookaheadPerEntry - header.Size
	}
	return false
}
