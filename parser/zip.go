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
func (w *sourceReader) readZip(name string, r io.Reader, depth int) {
	at, size, err := w.zipReaderAt(r, depth)
	if err != nil {
		w.fail(name, fmt.Errorf("read %s: %w", name, err))
		return
	}
	z, err := zip.NewReader(at, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		w.fail(name, fmt.Errorf("read %s: %w", name, err))
		return
	}
	w.raw.n = max(w.raw.n, size)
	if slices.ContainsFunc(z.File, func(f *zip.File) bool { return strings.HasPrefix(f.Name, "xl/") }) {
		w.fail(name, fmt.Errorf("%s: spreadsheets are not supported; save it as CSV", name))
		return
	}
	files := slices.Clone(z.File)
	slices.SortStableFunc(files, func(a, b *zip.File) int { return strings.Compare(a.Name, b.Name) })
	for i, f := range files {
		if w.stopped || w.ctx.Err() != nil {
			return
		}
		if i >= w.opt.Limits.Entries {
			w.fail(name, tooManyEntriesError(name, i+1, w.opt.Limits))
			return
		}
		w.readZipMember(name, f, i+1, depth)
	}
}

func (w *sourceReader) readZipMember(name string, f *zip.File, entry, depth int) {
	switch mode := f.Mode(); {
	case mode.IsDir() || strings.HasSuffix(f.Name, "/"):
		return
	case mode&fs.ModeSymlink != 0:
		w.rejectMember(name, f.Name, entry, "is a link, not a file")
		return
	case f.Flags&1 != 0:
		w.rejectMember(name, f.Name, entry, "is encrypted; unpack it with its password first")
		return
	case !mode.IsRegular() && mode&fs.ModeNamedPipe == 0: // zip stores its standard input as a pipe
		w.rejectMember(name, f.Name, entry, "is a device, not a file")
		return
	}
	in := int64(min(f.CompressedSize64, 1<<62))
	r, err := f.Open()
	if err != nil {
		w.rejectMember(name, f.Name, entry, err.Error())
		return
	}
	defer r.Close()
	limited := &limitedDecompressor{name: name + "/" + f.Name, r: r, in: &in, lim: w.opt.Limits}
	w.readMember(name, f.Name, entry, limited, depth)
}

// zipReaderAt returns random access to a zip archive: the file itself, or a copy in memory.
func (w *sourceReader) zipReaderAt(r io.Reader, depth int) (io.ReaderAt, int64, error) {
	if w.file != nil && depth == 1 {
		info, err := w.file.Stat()
		if err != nil {
			return nil, 0, err
		}
		return w.file, info.Size(), nil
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
