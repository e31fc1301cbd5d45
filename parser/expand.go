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

// Expand resolves command-line arguments to sources. An argument is a file, a glob (including **), a directory, an
// archive, a named pipe, or "-" for stdin.
//
// Sources are returned in argument order, sorted by name within a directory or glob, and without duplicates. A
// directory is searched recursively for files that look like logs; symlinks to directories are not followed. Each
// unusable path yields an error without affecting the others. More than maxFiles files are rejected altogether.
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

// maxFiles is the largest number of files that Expand accepts.
const mostFiles = 100_000

// maxCachedBytes bounds the total size of small files that are kept in memory between detection and reading. Opening
// each of them twice would take a third of the run time.
const mostKept = 16 << 20

var errFiles = fmt.Errorf("more than %d files; limit the input to one cluster or a few days", mostFiles)

type expansion struct {
	stdin   io.Reader
	limit   Limits
	seen    map[string]bool
	folders map[string]string // cache of directory paths with symlinks resolved
	here    string            // the working directory
	head    []byte            // buffer for the first bytes of a file
	kept    int               // total size of the cached small files
	sources []*Source
	errs    []error
}

// addPath adds the sources for one argument. An existing file takes precedence over reading its name as a glob.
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

// addGlob adds the files that match a pattern, and the logs in matching directories unless ** already covers them.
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

// addFile adds a file that was named explicitly, whatever its name, provided that it can be opened and is not a device.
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

// candidateFile is a file in a directory that may be a log.
type candidate struct {
	name, place string
	info        fs.FileInfo
}

// addDirectory adds the logs under p. It opens files only after checking that there are not too many.
func (x *expansion) folder(p string) error {
	if info, err := os.Lstat(p); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		p += string(filepath.Separator) // follow a symlink that was named explicitly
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
			info, err = os.Stat(name) // follow symlinks to files, but not to directories
			place = x.real(place)
		}
		switch {
		case err == nil && info.Mode().IsRegular() && (info.Size() > 0 || strings.Contains(strings.ToLower(d.Name()), ".log")):
			files = append(files, candidate{name, place, info})
		case err != nil && named: // a dangling symlink, or a file that was just deleted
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

// addCandidate adds a file found in a directory if it looks like a log, and reports whether it does.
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

// sniff reads the first n bytes of a file into x.head and reports whether it looks like a log. A file that cannot be
// opened is judged by its name, so that the error is reported for a likely log.
func (x *expansion) likely(name string) (likely, opened bool, n int) {
	f, err := os.Open(name)
	if err != nil {
		return logName(strings.ToLower(filepath.Base(name))), false, 0
	}
	defer f.Close()
	n, _ = io.ReadFull(f, x.head)
	return looksLikeLog(filepath.Base(name), x.head[:n]), true, n
}

// add adds a source unless one with the same canonical path was already added.
func (x *expansion) add(s *Source, place string) {
	if !x.seen[place] {
		x.seen[place] = true
		s.limit = x.limit
		x.sources = append(x.sources, s)
	}
}

// canonicalPath returns the absolute form of path, with symlinks resolved.
func (x *expansion) place(path string) string {
	if !filepath.IsAbs(path) {
		path = filepath.Join(x.here, path)
	}
	return x.real(filepath.Clean(path))
}

// resolveSymlinks resolves the symlinks in an absolute path. Directories are cached, so each is resolved only once.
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
