package bundle

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
)

// Limits on a bundle that is being read.
const (
	maxBundleBytes   = 2 << 30  // after decompression
	maxRatio         = 1000     // of decompressed to compressed size, which real logs do not reach
	maxMetadataBytes = 16 << 20 // of the manifest and the report, which are held in memory
	maxFiles         = 100_000
)

// Reader reads a bundle: an archive written by zlog, one that was repacked, or a directory. Calling it passes each
// file to visit, in order. Nothing is extracted to disk.
type Reader func(visit func(name string, r io.Reader) error) error

// Open opens the bundle in the named file, pipe or directory. Call release when done.
func Open(name string) (b Reader, release func(), err error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}
	var temp fileio.TempFiles
	release = func() {
		f.Close()
		temp.RemoveAll()
	}

	info, err := f.Stat()
	switch {
	case err != nil:
	case info.IsDir():
		return dirReader(name), release, nil
	case info.Mode().IsRegular():
		return archiveReader(io.NewSectionReader(f, 0, info.Size())), release, nil
	default:
		var data *io.SectionReader
		if data, err = temp.Buffer(f); err == nil {
			return archiveReader(data), release, nil
		}
	}
	release()
	return nil, nil, fmt.Errorf("%s: %w", name, err)
}

// ReadReport returns the contents of report.json in the named bundle.
func ReadReport(name string) ([]byte, error) {
	b, release, err := Open(name)
	if err != nil {
		return nil, err
	}
	defer release()
	c, err := b.scan()
	return c.report, err
}

// Is reports whether the named archive or directory is a bundle. It looks only at the first files of an archive,
// because archives of logs can be large.
func Is(name string) bool {
	info, err := os.Stat(name)
	switch ext := strings.ToLower(filepath.Ext(name)); {
	case err != nil:
		return false
	case info.IsDir():
		return isManifest(bytes.NewReader(fileio.Head(filepath.Join(name, manifestFile)))) ||
			isManifest(bytes.NewReader(fileio.Head(filepath.Join(name, rootDir, manifestFile))))
	case !info.Mode().IsRegular() || !slices.Contains([]string{".gz", ".tgz", ".tar", ".zip"}, ext):
		return false
	}

	b, release, err := Open(name)
	if err != nil {
		return false
	}
	defer release()

	found := false
	files := 0
	_ = b(func(file string, r io.Reader) error {
		if path.Base(file) == manifestFile {
			found = isManifest(r)
			return fs.SkipAll
		}
		files++
		if files > 64 {
			return fs.SkipAll
		}
		return nil
	})
	return found
}

func isManifest(r io.Reader) bool {
	head, _ := io.ReadAll(io.LimitReader(r, 256))
	return bytes.Contains(head, []byte(diagnosis.BundleSchema))
}

// contents holds a bundle's metadata, and the size and checksum of every file.
type contents struct {
	files            map[string]diagnosis.BundleFile
	manifest, report []byte
}

// scan reads the whole bundle.
func (read Reader) scan() (*contents, error) {
	c := &contents{files: map[string]diagnosis.BundleFile{}}
	metadata := map[string]*[]byte{manifestFile: &c.manifest, reportFile: &c.report}
	return c, read.walk(func(name string, r io.Reader) (err error) {
		if _, ok := c.files[name]; ok {
			return fmt.Errorf("%q appears twice", rootDir+name)
		}
		if len(c.files) == maxFiles {
			return fmt.Errorf("more than %d files", maxFiles)
		}

		if data := metadata[name]; data != nil {
			if *data, err = io.ReadAll(io.LimitReader(r, maxMetadataBytes+1)); err != nil {
				return err
			}
			if len(*data) > maxMetadataBytes {
				return fmt.Errorf("%s exceeds the limit of %d bytes", name, maxMetadataBytes)
			}
			r = bytes.NewReader(*data)
		}

		h := sha256.New()
		size, err := io.Copy(h, r)
		c.files[name] = diagnosis.BundleFile{Name: name, Size: size, SHA256: hex.EncodeToString(h.Sum(nil))}
		return err
	})
}

// archiveReader returns a Reader for a zip, tar or gzipped tar file.
func archiveReader(data *io.SectionReader) Reader {
	head := make([]byte, 512)
	n, _ := data.ReadAt(head, 0)
	switch {
	case bytes.HasPrefix(head[:n], []byte("PK")):
		return func(visit func(string, io.Reader) error) error { return walkZip(data, visit) }
	case n > 262 && string(head[257:262]) == "ustar":
		return func(visit func(string, io.Reader) error) error {
			return walkTar(io.NewSectionReader(data, 0, data.Size()), visit)
		}
	}
	return func(visit func(string, io.Reader) error) error { return walkTarball(data, visit) }
}

// walk visits each file under its name relative to the directory that contains the manifest.
func (read Reader) walk(visit func(name string, r io.Reader) error) error {
	root := rootDir
	found := false
	err := read(func(name string, _ io.Reader) error {
		if dir, file := path.Split(name); file == manifestFile && (!found || len(dir) < len(root)) {
			root = dir
			found = true
		}
		return nil
	})
	if err != nil {
		return err
	}

	return read(func(name string, r io.Reader) error {
		inside, ok := strings.CutPrefix(name, root)
		if !ok || !filepath.IsLocal(inside) || strings.ContainsAny(inside, "\\\x00\n") {
			return fmt.Errorf("%q is outside the bundle", name)
		}
		return visit(inside, r)
	})
}

// isJunk reports whether name is a file that file managers leave in directories and archives.
func isJunk(name string) bool {
	base := path.Base(name)
	return base == ".DS_Store" || base == "Thumbs.db" ||
		strings.HasPrefix(base, "._") || strings.HasPrefix(name, "__MACOSX/")
}

func walkTarball(data *io.SectionReader, visit func(name string, r io.Reader) error) error {
	z, err := gzip.NewReader(io.NewSectionReader(data, 0, data.Size()))
	if err != nil {
		return err
	}

	limit := min(maxBundleBytes, 1<<20+maxRatio*data.Size())
	rest := &io.LimitedReader{R: z, N: limit + 1}
	err = walkTar(rest, visit)
	if rest.N <= 0 {
		return fmt.Errorf("decompresses to more than %d bytes", limit)
	}
	return err
}

func walkTar(data io.Reader, visit func(name string, r io.Reader) error) error {
	t := tar.NewReader(data)
	for {
		h, err := t.Next()
		if errors.Is(err, io.EOF) { // read on, so that gzip verifies its checksum
			_, err = io.Copy(io.Discard, data)
			return err
		}
		if err != nil {
			return err
		}
		switch {
		case h.Typeflag == tar.TypeDir || isJunk(h.Name):
			continue
		case h.Typeflag != tar.TypeReg:
			return fmt.Errorf("%q is not a regular file", h.Name)
		}
		if err := visit(strings.TrimPrefix(h.Name, "./"), t); err != nil {
			return err
		}
	}
}

func walkZip(data *io.SectionReader, visit func(name string, r io.Reader) error) error {
	archive, err := zip.NewReader(data, data.Size())
	if err != nil {
		return err
	}

	limit := min(maxBundleBytes, 1<<20+maxRatio*data.Size())
	remaining := limit + 1
	for _, f := range archive.File {
		switch {
		case f.Mode().IsDir() || isJunk(f.Name):
			continue
		case !f.Mode().IsRegular():
			return fmt.Errorf("%q is not a regular file", f.Name)
		}

		r, err := f.Open()
		if err != nil {
			return err
		}

		rest := &io.LimitedReader{R: r, N: remaining}
		err = visit(f.Name, rest)
		remaining = rest.N
		r.Close()
		if remaining <= 0 {
			return fmt.Errorf("decompresses to more than %d bytes", limit)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// dirReader returns a Reader for an extracted bundle.
func dirReader(dir string) Reader {
	return func(visit func(name string, r io.Reader) error) error {
		return filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || isJunk(filepath.ToSlash(name)) {
				return err
			}
			if !d.Type().IsRegular() {
				return fmt.Errorf("%q is not a regular file", name)
			}

			f, err := os.Open(name)
			if err != nil {
				return err
			}
			defer f.Close()
			inside, err := filepath.Rel(dir, name)
			if err != nil {
				return err
			}
			return visit(filepath.ToSlash(inside), f)
		})
	}
}
