package cmd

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
	"strings"

	"zlog/internal/diagnosis"
)

// What a bundle may be: logs do not become a thousandth by compression, and what says what is in it is held in memory.
const (
	mostBundle = 2 << 30  // bytes that it decompresses to
	mostRatio  = 1000     // of these to those of the file
	mostSaid   = 16 << 20 // bytes of its manifest, and of its report
	mostFiles  = 100_000
)

// contents are what is in a bundle: what it says of itself, and the others by size and hash.
type contents struct {
	files map[string]diagnosis.TicketFile
	said  map[string][]byte
}

// opened is a bundle as it lies there: the archive that zlog wrote, one that was unpacked and packed again, or the folder. It hands
// all files to take, in order; nothing is written anywhere, whatever they are called.
type opened func(take func(name string, r io.Reader) error) error

// openBundle looks what a file is.
func openBundle(data *io.SectionReader) opened {
	head := make([]byte, 512)
	n, _ := data.ReadAt(head, 0)
	switch {
	case bytes.HasPrefix(head[:n], []byte("PK")):
		return func(take func(string, io.Reader) error) error { return eachOfZip(data, take) }
	case n > 262 && string(head[257:262]) == "ustar":
		return func(take func(string, io.Reader) error) error {
			return eachOfTar(io.NewSectionReader(data, 0, data.Size()), take)
		}
	}
	return func(take func(string, io.Reader) error) error { return eachOfTarball(data, take) }
}

// unpack reads a bundle to its end.
func unpack(b opened) (*contents, error) {
	out := &contents{map[string]diagnosis.TicketFile{}, map[string][]byte{}}
	err := b.each(func(name string, r io.Reader) error {
		if _, there := out.files[name]; there {
			return fmt.Errorf("%q is there twice", "ticket/"+name)
		}
		if len(out.files) == mostFiles {
			return fmt.Errorf("more than %d files", mostFiles)
		}
		h, text, n := sha256.New(), &bytes.Buffer{}, int64(0)
		if name == "manifest.json" || name == "report.json" {
			var err error
			if n, err = io.Copy(io.MultiWriter(h, text), io.LimitReader(r, mostSaid+1)); err != nil {
				return err
			}
			out.said[name] = text.Bytes()
		}
		more, err := io.Copy(h, r)
		if n += more; err == nil && n > mostSaid && text.Len() > 0 {
			err = fmt.Errorf("%s has %d bytes; it may have %d", name, n, mostSaid)
		}
		out.files[name] = diagnosis.TicketFile{Name: name, Size: n, SHA256: hex.EncodeToString(h.Sum(nil))}
		return err
	})
	return out, err
}

// each hands over the files by their names within the bundle: below the folder that has the manifest, whatever that is called.
func (b opened) each(take func(name string, r io.Reader) error) error {
	root := "ticket/"
	found := false
	err := b(func(name string, _ io.Reader) error {
		if dir, file := path.Split(name); file == "manifest.json" && (!found || len(dir) < len(root)) {
			root, found = dir, true
		}
		return nil
	})
	if err != nil {
		return err
	}
	return b(func(name string, r io.Reader) error {
		inside, ok := strings.CutPrefix(name, root)
		if !ok || !filepath.IsLocal(inside) || strings.ContainsAny(inside, "\\\x00\n") {
			return fmt.Errorf("%q has no place in a bundle", name)
		}
		return take(inside, r)
	})
}

// litter is what file managers leave in folders and archives.
func litter(name string) bool {
	base := path.Base(name)
	return base == ".DS_Store" || base == "Thumbs.db" || strings.HasPrefix(base, "._") || strings.HasPrefix(name, "__MACOSX/")
}

func eachOfTarball(data *io.SectionReader, take func(name string, r io.Reader) error) error {
	z, err := gzip.NewReader(io.NewSectionReader(data, 0, data.Size()))
	if err != nil {
		return err
	}
	most := min(mostBundle, 1<<20+mostRatio*data.Size())
	rest := &io.LimitedReader{R: z, N: most + 1}
	err = eachOfTar(rest, take)
	if rest.N <= 0 {
		return fmt.Errorf("decompresses to more than %d bytes", most)
	}
	return err
}

func eachOfTar(data io.Reader, take func(name string, r io.Reader) error) error {
	t := tar.NewReader(data)
	for {
		h, err := t.Next()
		if errors.Is(err, io.EOF) { // what follows holds the checksum
			_, err = io.Copy(io.Discard, data)
			return err
		}
		if err != nil {
			return err
		}
		switch {
		case h.Typeflag == tar.TypeDir || litter(h.Name):
			continue
		case h.Typeflag != tar.TypeReg:
			return fmt.Errorf("%q is not a file", h.Name)
		}
		if err := take(strings.TrimPrefix(h.Name, "./"), t); err != nil {
			return err
		}
	}
}

func eachOfZip(data *io.SectionReader, take func(name string, r io.Reader) error) error {
	z, err := zip.NewReader(data, data.Size())
	if err != nil {
		return err
	}
	most := min(mostBundle, 1<<20+mostRatio*data.Size())
	left := most + 1
	for _, f := range z.File {
		switch {
		case f.Mode().IsDir() || litter(f.Name):
			continue
		case !f.Mode().IsRegular():
			return fmt.Errorf("%q is not a file", f.Name)
		}
		r, err := f.Open()
		if err != nil {
			return err
		}
		rest := &io.LimitedReader{R: r, N: left}
		err = take(f.Name, rest)
		left = rest.N
		r.Close()
		if left <= 0 {
			return fmt.Errorf("decompresses to more than %d bytes", most)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// openFolder is a bundle that was unpacked.
func openFolder(dir string) opened {
	return func(take func(name string, r io.Reader) error) error {
		return filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || litter(filepath.ToSlash(name)) {
				return err
			}
			if !d.Type().IsRegular() {
				return fmt.Errorf("%q is not a file", name)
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
			return take(filepath.ToSlash(inside), f)
		})
	}
}
