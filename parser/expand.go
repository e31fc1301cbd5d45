package parser

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/bmatcuk/doublestar/v4"

	"zlog/internal/input/evidence"
)

// Expand resolves command-line arguments to sources. An argument is a file, a glob (including **), a directory, an
// archive, a named pipe, or "-" for stdin.
//
// Sources are returned in argument order, sorted by name within a directory or glob, and without duplicates. A
// directory is searched recursively for files that look like logs; symlinks to directories are not followed. Each
// unusable path, and each skipped one that may hold logs, yields an error without affecting the others. More than
// maxFiles files are rejected altogether.
func Expand(paths []string, stdin io.Reader, lim Limits) ([]*Source, []error) {
	head := getBuffer()
	defer putBuffer(head)

	expander := &pathExpander{
		workDir:      sync.OnceValues(os.Getwd),
		stdin:        stdin,
		limit:        lim.withDefaults(DefaultLimits()),
		seen:         map[string]bool{},
		resolvedDirs: map[string]string{},
		head:         head[:headBytes:headBytes],
	}

	if len(paths) > maxFiles {
		return nil, []error{errTooManyFiles}
	}
	for _, path := range paths {
		if err := expander.addPath(path); errors.Is(err, errTooManyFiles) {
			return nil, []error{fmt.Errorf("%s: %w", path, err)}
		} else if err != nil {
			expander.errs = append(expander.errs, err)
		}
	}

	expander.checkLinks()
	lim.Calendar.addSources(expander.sources)
	return expander.sources, expander.errs
}

// maxFiles is the largest number of files that Expand accepts.
const maxFiles = 100_000

// maxCachedBytes bounds the total size of small files that are kept in memory between detection and reading. Opening
// each of them twice would take a third of the run time.
const maxCachedBytes = 16 << 20

var errTooManyFiles = fmt.Errorf("more than %d files; limit the input to one cluster or a few days", maxFiles)

type pathExpander struct {
	stdin        io.Reader
	limit        Limits
	seen         map[string]bool
	resolvedDirs map[string]string // cache of directory paths with symlinks resolved
	workDir      func() (string, error)
	head         []byte   // buffer for the first bytes of a file
	cachedBytes  int      // total size of the cached small files
	links        []string // those to directories, which were not followed
	sources      []*Source
	errs         []error
}

// addPath adds the sources for one argument. An existing file takes precedence over reading its name as a glob.
func (e *pathExpander) addPath(p string) error {
	if p == "-" {
		if e.stdin == nil {
			return errors.New("-: no standard input")
		}
		e.add(&Source{Name: "-", stdin: e.stdin}, "-")
		return nil
	}

	info, err := os.Stat(p)
	switch {
	case err == nil && info.IsDir():
		return e.addDirectory(p)
	case err == nil:
		return e.addFile(p, info)
	case strings.ContainsAny(p, "*?[{"):
		return e.addGlob(p)
	}

	if pe, ok := errors.AsType[*fs.PathError](err); ok {
		pe.Op = "open"
	}
	return err
}

// addGlob adds the files that match a pattern, and the logs in matching directories unless ** already covers them.
func (e *pathExpander) addGlob(pattern string) error {
	matches, err := doublestar.FilepathGlob(pattern, doublestar.WithFailOnIOErrors(), doublestar.WithNoFollow())
	if err != nil {
		return fmt.Errorf("%s: %w", pattern, err)
	}
	slices.Sort(matches)

	used := false
	isRecursive := strings.Contains(pattern, "**")
	for _, match := range matches {
		info, err := os.Stat(match)
		switch {
		case err != nil:
			continue
		case info.IsDir() && isRecursive:
			if entry, err := os.Lstat(match); err == nil && entry.Mode()&fs.ModeSymlink != 0 {
				e.links = append(e.links, match)
			}
			continue
		case info.IsDir():
			err = e.addDirectory(match)
		case isRecursive:
			if likely, _, _ := e.sniff(match); !likely {
				continue
			}
			before := len(e.sources)
			err = e.addFile(match, info)
			if len(e.sources) > before {
				e.sources[before].inDirectory = true
			}
		default:
			err = e.addFile(match, info)
		}

		used = true
		if errors.Is(err, errTooManyFiles) || len(e.sources) > maxFiles {
			return errTooManyFiles
		}
		if err != nil {
			e.errs = append(e.errs, err)
		}
	}

	if !used {
		return fmt.Errorf("%s: no file matches", pattern)
	}
	return nil
}

// addFile adds a file that was named explicitly, whatever its name, provided that it can be opened and is not a device.
func (e *pathExpander) addFile(p string, info fs.FileInfo) error {
	switch {
	case info.Mode()&fs.ModeNamedPipe != 0:
		e.add(&Source{Name: p}, e.canonicalPath(p))
		return nil
	case !info.Mode().IsRegular():
		return fmt.Errorf("open %s: is a device or socket, not a file", p)
	}

	f, err := os.Open(p)
	if err != nil {
		return err
	}
	f.Close()

	e.add(&Source{Name: p, size: info.Size(), info: info}, e.canonicalPath(p))
	return nil
}

// candidateFile is a file in a directory that may be a log.
type candidateFile struct {
	name, canonicalPath string
	info                fs.FileInfo
}

// addDirectory adds the logs under dir. It opens files only after checking that there are not too many.
func (e *pathExpander) addDirectory(dir string) error {
	if info, err := os.Lstat(dir); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		dir += string(filepath.Separator) // follow a symlink that was named explicitly
	}

	var files []candidateFile
	root := e.canonicalPath(dir)
	logs := len(e.sources)
	errsBefore := len(e.errs)
	linksBefore := len(e.links)
	err := filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			e.errs = append(e.errs, err)
			return nil
		case name != dir && isHiddenOrJournalStore(name, entry):
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		case entry.IsDir(), isExcludedName(entry.Name()) && !mayBeMisnamedLog(entry.Name()):
			return nil
		case isSnapshotMetadata(filepath.ToSlash(name)), isSystemFile(name):
			return nil
		}

		hasLogName := isLogName(strings.ToLower(entry.Name()))
		if hasLogName {
			logs++
			if logs > maxFiles {
				return errTooManyFiles
			}
		}

		info, err := entry.Info()
		below, _ := filepath.Rel(dir, name)
		place := filepath.Join(root, below)
		if entry.Type()&fs.ModeSymlink != 0 {
			info, err = os.Stat(name) // follow symlinks to files, but not to directories
			place = e.resolveSymlinks(place)
		}
		if err != nil { // a dangling symlink, or a file that was just deleted
			if hasLogName {
				e.errs = append(e.errs, err)
			}
			return nil
		}
		if info.IsDir() {
			e.links = append(e.links, name)
		}

		// An empty file is worth reporting only if it should have been a log or a list.
		isOfInterest := info.Size() > 0 || strings.Contains(strings.ToLower(entry.Name()), ".log") ||
			evidence.IsNamedLikeList(entry.Name())
		if info.Mode().IsRegular() && isOfInterest {
			files = append(files, candidateFile{name, place, info})
		}
		return nil
	})
	if err != nil {
		return err
	}

	found := false
	for _, f := range files {
		found = e.addCandidate(f) || found
		if len(e.sources) > maxFiles {
			return errTooManyFiles
		}
	}

	if !found && len(e.errs) == errsBefore && len(e.links) == linksBefore {
		return fmt.Errorf("%s: no logs in this directory", dir)
	}
	return nil
}

var errLinkSkipped = errors.New("links to directories are not followed; to read its logs, add it as an argument")

// checkLinks adds an error for each link that was not followed, and leads to a log that is not among the sources.
func (e *pathExpander) checkLinks() {
	for _, link := range e.links {
		target := e.canonicalPath(link)
		below, err := filepath.Rel(target, e.canonicalPath(filepath.Dir(link)))
		isLoop := err == nil && filepath.IsLocal(below)
		if len(e.sources) == 0 || !isLoop && e.hasUnseenLog(target) {
			e.errs = append(e.errs, &fs.PathError{Op: "read", Path: link, Err: errLinkSkipped})
		}
	}
}

// hasUnseenLog reports whether a directory may have a log that is not among the sources. It may be any size.
func (e *pathExpander) hasUnseenLog(dir string) (found bool) {
	left := 1000
	_ = filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		switch left--; {
		case err != nil, left < 0:
			found = true
		case name != dir && entry.IsDir() && isHiddenOrJournalStore(name, entry):
			return fs.SkipDir
		case e.seen[e.resolveSymlinks(name)]:
			left++
		case entry.Type().IsRegular():
			isLikely, _, n := e.sniff(name) // it also accepts configurations, and any .txt file
			head := e.head[:n]
			found = isLikely && (strings.Contains(strings.ToLower(entry.Name()), ".log") ||
				detectContainer(head) != containerNone || hasTimedRecord(ToUTF8(head)))
		case entry.Type()&fs.ModeSymlink != 0:
			found = isLogName(strings.ToLower(entry.Name()))
		}
		if found {
			return fs.SkipAll
		}
		return nil
	})
	return found
}

func isHiddenOrJournalStore(name string, d fs.DirEntry) bool {
	if strings.HasPrefix(d.Name(), ".") {
		return true
	}
	return d.IsDir() && isJournalStore(name)
}

// addCandidate adds a file found in a directory if it looks like a log, and reports whether it does.
func (e *pathExpander) addCandidate(f candidateFile) bool {
	likely, opened, n := e.sniff(f.name)
	if !likely {
		if err := checkSkipped(f.name, filepath.Base(f.name), e.head[:n]); err != nil {
			e.errs = append(e.errs, err)
		}
		return false
	}
	if !opened {
		if err := e.addFile(f.name, f.info); err != nil {
			e.errs = append(e.errs, err)
		}
		return true
	}

	s := &Source{Name: f.name, size: f.info.Size(), info: f.info, inDirectory: true}
	if int64(n) == f.info.Size() && e.cachedBytes < maxCachedBytes && detectContainer(e.head[:n]) == containerNone {
		text := bytes.Clone(e.head[:n])
		e.cachedBytes += n
		s.cached.Store(&text)
	}
	e.add(s, f.canonicalPath)
	return true
}

// sniff reads the first n bytes of a file into e.head and reports whether it looks like a log. A file that cannot be
// opened is judged by its name, so that the error is reported for a likely log.
func (e *pathExpander) sniff(name string) (likely, opened bool, n int) {
	f, err := os.Open(name)
	if err != nil {
		return isLogName(strings.ToLower(filepath.Base(name))), false, 0
	}
	defer f.Close()

	n, _ = io.ReadFull(f, e.head)
	head := e.head[:n]
	if needsWholeFile(name, head) {
		head, _ = extendHead(name, head, bufio.NewReader(io.MultiReader(bytes.NewReader(head), f)))
	}
	return looksLikeLog(filepath.Base(name), head), true, n
}

// add adds a source unless one with the same canonical path was already added.
func (e *pathExpander) add(s *Source, place string) {
	if !e.seen[place] {
		e.seen[place] = true
		s.limit = e.limit
		e.sources = append(e.sources, s)
	}
}

// canonicalPath returns the absolute form of path, with symlinks resolved.
func (e *pathExpander) canonicalPath(path string) string {
	if !filepath.IsAbs(path) {
		here, err := e.workDir()
		if err != nil { // the directory was deleted or is unreachable, but ../FILE may still open
			return filepath.Clean(path)
		}
		path = filepath.Join(here, path)
	}
	return e.resolveSymlinks(filepath.Clean(path))
}

// resolveSymlinks resolves the symlinks in an absolute path. Directories are cached, so each is resolved only once.
func (e *pathExpander) resolveSymlinks(path string) string {
	dir, base := filepath.Split(path)
	if base == "" {
		return path
	}

	dir = filepath.Clean(dir)
	resolvedDir, known := e.resolvedDirs[dir]
	if !known {
		resolvedDir = e.resolveSymlinks(dir)
		e.resolvedDirs[dir] = resolvedDir
	}

	path = filepath.Join(resolvedDir, base)
	if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		if target, err := filepath.EvalSymlinks(path); err == nil {
			return target
		}
	}
	return path
}
