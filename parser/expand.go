package parser

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// Expand turns what the operator typed into sources: files, globs (** too), folders, archives, named pipes, and "-"
// for stdin. The order is that of the arguments, sorted by name inside a folder or a glob; a file that is named
// twice comes once. A folder gives the files in it, at any depth, that look like logs; links to folders are not
// followed. There is one error for each path that cannot be used; the others still come. More than mostFiles are refused as a whole.
func Expand(paths []string, stdin io.Reader, lim Limits) ([]*Source, []error) {
	here, _ := os.Getwd()
	x := &expansion{here: here, stdin: stdin, limit: lim.or(DefaultLimits()), seen: map[string]bool{}, folders: map[string]string{}, head: make([]byte, headBytes)}
	if len(paths) > mostFiles {
		return nil, []error{errFiles}
	}
	for _, p := range paths {
		if err := x.path(p); errors.Is(err, errFiles) {
			return nil, []error{fmt.Errorf("%s: %w", p, err)}
		} else if err != nil {
			x.errs = append(x.errs, err)
		}
	}
	return x.sources, x.errs
}

// mostFiles is how many logs are read in one call.
const mostFiles = 100_000

// mostKept is how many bytes of small files in folders are kept until they are read: opening each twice takes a third of the time.
const mostKept = 16 << 20

var errFiles = fmt.Errorf("more than %d files; limit the input to one cluster or a few days", mostFiles)

type expansion struct {
	stdin   io.Reader
	limit   Limits
	seen    map[string]bool
	folders map[string]string // where they are, without links
	here    string            // the current folder
	head    []byte            // room for the first bytes of a file
	kept    int               // bytes of small files that are kept
	sources []*Source
	errs    []error
}

// path takes one argument. A file whose name has the signs of a glob is taken as the file.
func (x *expansion) path(p string) error {
	if p == "-" {
		if x.stdin == nil {
			return errors.New("-: no standard input")
		}
		x.add(&Source{Name: "-", stdin: x.stdin}, "-")
		return nil
	}
	info, err := os.Stat(p)
	switch {
	case err == nil && info.IsDir():
		return x.folder(p)
	case err == nil:
		return x.file(p, info)
	case strings.ContainsAny(p, "*?[{"):
		return x.glob(p)
	}
	var pe *fs.PathError
	if errors.As(err, &pe) {
		pe.Op = "open"
	}
	return err
}

// glob takes what matches: files as they are, folders with what is in them, unless ** already went there.
func (x *expansion) glob(p string) error {
	found, err := doublestar.FilepathGlob(p, doublestar.WithFailOnIOErrors(), doublestar.WithNoFollow())
	if err != nil {
		return fmt.Errorf("%s: %w", p, err)
	}
	slices.Sort(found)
	used := false
	deep := strings.Contains(p, "**")
	for _, f := range found {
		info, err := os.Stat(f)
		switch {
		case err != nil:
			continue
		case info.IsDir() && deep:
			continue
		case info.IsDir():
			err = x.folder(f)
		case deep:
			if likely, _, _ := x.likely(f); !likely {
				continue
			}
			err = x.file(f, info)
		default:
			err = x.file(f, info)
		}
		used = true
		if errors.Is(err, errFiles) || len(x.sources) > mostFiles {
			return errFiles
		}
		if err != nil {
			x.errs = append(x.errs, err)
		}
	}
	if !used {
		return fmt.Errorf("%s: no file matches", p)
	}
	return nil
}

// file takes a file that the operator named: whatever its name, as long as it can be opened and is no device.
func (x *expansion) file(p string, info fs.FileInfo) error {
	switch {
	case info.Mode()&fs.ModeNamedPipe != 0:
		x.add(&Source{Name: p}, x.place(p))
		return nil
	case !info.Mode().IsRegular():
		return fmt.Errorf("open %s: is a device or socket, not a file", p)
	}
	f, err := os.Open(p)
	if err != nil {
		return err
	}
	f.Close()
	x.add(&Source{Name: p, size: info.Size(), info: info}, x.place(p))
	return nil
}

// candidate is a file in a folder that may be a log.
type candidate struct {
	name, place string
	info        fs.FileInfo
}

// folder takes the logs below p. It looks into files only when it is known that there are not too many.
func (x *expansion) folder(p string) error {
	if info, err := os.Lstat(p); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		p += string(filepath.Separator) // a link that was named is followed
	}
	var files []candidate
	root, logs, before := x.place(p), len(x.sources), len(x.errs)
	err := filepath.WalkDir(p, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			x.errs = append(x.errs, err)
			return nil
		case name != p && strings.HasPrefix(d.Name(), "."):
			if d.IsDir() {
				return fs.SkipDir
			}
			return nil
		case d.IsDir() || notALog(d.Name()):
			return nil
		}
		named := logName(strings.ToLower(d.Name()))
		if named {
			if logs++; logs > mostFiles {
				return errFiles
			}
		}
		info, err := d.Info()
		below, _ := filepath.Rel(p, name)
		place := filepath.Join(root, below)
		if d.Type()&fs.ModeSymlink != 0 {
			info, err = os.Stat(name) // a link to a file is the file; one to a folder is left alone
			place = x.real(place)
		}
		switch {
		case err == nil && info.Mode().IsRegular() && (info.Size() > 0 || strings.Contains(strings.ToLower(d.Name()), ".log")):
			files = append(files, candidate{name, place, info})
		case err != nil && named: // a link to nothing, or gone since
			x.errs = append(x.errs, err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	found := false
	for _, f := range files {
		if found = x.candidate(f) || found; len(x.sources) > mostFiles {
			return errFiles
		}
	}
	if !found && len(x.errs) == before {
		return fmt.Errorf("%s: no logs in this directory", p)
	}
	return nil
}

// candidate takes a file of a folder if it is a log, and says whether it is.
func (x *expansion) candidate(f candidate) bool {
	likely, opened, n := x.likely(f.name)
	if !likely {
		return false
	}
	if !opened {
		if err := x.file(f.name, f.info); err != nil {
			x.errs = append(x.errs, err)
		}
		return true
	}
	s := &Source{Name: f.name, size: f.info.Size(), info: f.info, found: true}
	if int64(n) == f.info.Size() && x.kept < mostKept && magicOf(x.head[:n]) == magicPlain {
		text := bytes.Clone(x.head[:n])
		x.kept += n
		s.text.Store(&text)
	}
	x.add(s, f.place)
	return true
}

// likely looks at a file's name and first bytes, and says whether it could be opened, and how many bytes it put into head. One that cannot be
// is likely by its name alone: its error shall be seen.
func (x *expansion) likely(name string) (likely, opened bool, n int) {
	f, err := os.Open(name)
	if err != nil {
		return logName(strings.ToLower(filepath.Base(name))), false, 0
	}
	defer f.Close()
	n, _ = io.ReadFull(f, x.head)
	return looksLikeLog(filepath.Base(name), x.head[:n]), true, n
}

// add takes a source, unless one at that place was taken.
func (x *expansion) add(s *Source, place string) {
	if !x.seen[place] {
		x.seen[place] = true
		s.limit = x.limit
		x.sources = append(x.sources, s)
	}
}

// place gives where a path leads, whatever it is called.
func (x *expansion) place(path string) string {
	if !filepath.IsAbs(path) {
		path = filepath.Join(x.here, path)
	}
	return x.real(filepath.Clean(path))
}

// real gives the place of a file, whatever links lead there. Of a folder it is looked for once, not for each file in it.
func (x *expansion) real(path string) string {
	dir, base := filepath.Split(path)
	if base == "" {
		return path
	}
	dir = filepath.Clean(dir)
	folder, known := x.folders[dir]
	if !known {
		folder = x.real(dir)
		x.folders[dir] = folder
	}
	path = filepath.Join(folder, base)
	if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		if target, err := filepath.EvalSymlinks(path); err == nil {
			return target
		}
	}
	return path
}
