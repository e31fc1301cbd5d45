package parser

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
)

// maxInMemoryZipBytes is the size limit for a zip archive that is not a regular file. It must be buffered, because its
// directory is at the end.
const maxInMemoryZipBytes = 16 << 20

// readZip reads the members of a zip archive in order of name.
func (sr *sourceReader) readZip(name string, r io.Reader, depth int) {
	at, size, err := sr.zipReaderAt(r, depth)
	if err != nil {
		sr.fail(name, fmt.Errorf("read %s: %w", name, err))
		return
	}
	z, err := zip.NewReader(at, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		sr.fail(name, fmt.Errorf("read %s: %w; it is damaged or incomplete, so get a new copy", name, err))
		return
	}
	sr.raw.n = max(sr.raw.n, size)
	if remedy := documentRemedyOf(z); remedy != "" {
		if sr.isNamedByUser(name) || mayHoldLog(z) {
			sr.fail(name, fmt.Errorf("%s: %s", name, remedy))
		}
		return
	}
	if len(z.File) > sr.opt.Limits.Entries {
		sr.fail(name, tooManyEntriesError(name, sr.opt.Limits.Entries+1, sr.opt.Limits))
		return
	}
	files := slices.Clone(z.File)
	slices.SortStableFunc(files, func(a, b *zip.File) int { return strings.Compare(a.Name, b.Name) })
	for i, f := range files {
		if sr.stopped || sr.ctx.Err() != nil {
			return
		}
		sr.readZipMember(name, f, i+1, depth)
	}
}

func (sr *sourceReader) readZipMember(name string, f *zip.File, entry, depth int) {
	switch mode := f.Mode(); {
	case mode.IsDir() || strings.HasSuffix(f.Name, "/"):
		return
	case mode&fs.ModeSymlink != 0:
		sr.rejectMember(name, f.Name, entry, "is a link, not a file")
		return
	case f.Flags&1 != 0:
		sr.rejectMember(name, f.Name, entry, "is encrypted; unpack it with its password first")
		return
	case !mode.IsRegular() && mode&fs.ModeNamedPipe == 0: // zip stores its standard input as a pipe
		sr.rejectMember(name, f.Name, entry, "is a device, not a file")
		return
	}
	in := int64(min(f.CompressedSize64, 1<<62))
	r, err := f.Open()
	if err != nil {
		sr.rejectMember(name, f.Name, entry, err.Error())
		return
	}
	defer r.Close()
	limited := &limitedDecompressor{
		name: name + "/" + f.Name, r: r, in: &in, declared: int64(min(f.UncompressedSize64, 1<<62)), lim: sr.opt.Limits,
	}
	sr.readMember(name, f.Name, entry, limited, depth)
}

// zipReaderAt returns random access to a zip archive: the file itself, or a copy in memory.
func (sr *sourceReader) zipReaderAt(r io.Reader, depth int) (io.ReaderAt, int64, error) {
	if sr.file != nil && depth == 1 {
		return sr.file, sr.file.Size(), nil
	}
	b, err := io.ReadAll(io.LimitReader(r, maxInMemoryZipBytes+1))
	if err == nil && len(b) > maxInMemoryZipBytes {
		err = fmt.Errorf(
			"a zip file inside an archive or on standard input is limited to %d MiB; unpack it first",
			maxInMemoryZipBytes>>20,
		)
	}
	return bytes.NewReader(b), int64(len(b)), err
}
