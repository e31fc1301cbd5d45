package follow

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
	"unicode/utf16"

	"zlog/parser"
)

// HeadSize is the number of leading bytes by which a file is recognized after a rename or a copy.
const HeadSize = 1 << 10

// File is a followed file or pipe. It keeps its identity when it is renamed. After a rotation, the new file with the
// old name is a different File.
type File struct {
	Name   string
	Pipe   bool
	Info   os.FileInfo // as of when the file was opened; nil for a pipe
	Offset int64       // number of bytes read
	Head   []byte      // the first bytes read, at most HeadSize

	f          *os.File
	cleanPath  string // the name as it appears in notifications
	realPath   string // the name with symbolic links resolved
	drainUntil time.Time
	lineEnd    int64 // in UTF-16, the offset after the last complete line
	rejected   bool  // Sink.Data returned an error
	announced  bool  // Sink.Open has been called for this pipe
}

// rotatedFile records a file that has been rotated away.
type rotatedFile struct {
	name       string // the name under which it was followed
	file       *File
	awaitsCopy bool // the file was truncated, so a copy of it may appear
}

// Peek returns up to the first n bytes of the file without affecting the read offset.
func (f *File) Peek(n int) []byte {
	if f.f == nil {
		return nil
	}
	b := make([]byte, n)
	got, _ := f.f.ReadAt(b, 0)
	return b[:got]
}

func (f *File) close() {
	if f.f != nil {
		f.f.Close()
		f.f = nil
	}
}

// openFile opens a regular file.
func openFile(name string) (*File, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("open " + name + ": no longer a regular file")
	}

	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	if info, err = f.Stat(); err != nil || !info.Mode().IsRegular() {
		f.Close()
		return nil, errors.Join(err, errors.New("open "+name+": no longer a regular file"))
	}

	file := &File{Name: name, f: f, Info: info, cleanPath: filepath.Clean(name)}
	if file.realPath, err = filepath.EvalSymlinks(name); err != nil {
		file.realPath = file.cleanPath
	}
	return file, nil
}

// start begins following the named file. If fresh is set, meaning that the file appeared after startup, it is skipped
// while it is empty or duplicates a file that was read under another name.
func (f *Follower) start(name string, fresh bool) {
	if len(f.files) >= maxFiles {
		f.reportError(name, errors.New(name+": not followed, because the limit of 4,096 files has been reached"))
		return
	}

	file, err := openFile(name)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			f.reportError(name, err)
		}
		return
	}
	if fresh && f.isFollowedUnderOtherName(file) {
		file.close()
		f.waiting[filepath.Clean(name)] = true
		return
	}

	delete(f.lastError, name)
	f.files[name] = file
	f.watcher.add(filepath.Dir(file.realPath))
	file.Offset = max(0, min(f.sink.Open(file), file.Info.Size()))
	file.lineEnd = file.Offset
	if file.Offset > 0 {
		file.Head = file.Peek(int(min(file.Offset, HeadSize)))
	}
	f.dirty[name] = true
}

// isFollowedUnderOtherName reports whether a newly appeared file is or was followed under another name, because it was
// renamed, linked, or copied before a truncation. An empty file counts as known until it grows. A file that reuses the
// name of a rotated file is not compared with the active files by content, because a new log may begin exactly like
// another node's.
func (f *Follower) isFollowedUnderOtherName(file *File) bool {
	head := file.Peek(HeadSize)
	if len(head) == 0 {
		return true // it is checked again when it grows
	}

	nameReused := slices.ContainsFunc(f.rotated, func(other rotatedFile) bool { return other.name == file.Name })
	for _, other := range f.files {
		if other.Name == file.Name {
			continue
		}
		if os.SameFile(other.Info, file.Info) { // renamed or linked
			return true
		}
		if !nameReused && len(other.Head) > 0 && sharePrefix(other.Head, head) { // copied
			return true
		}
	}

	for i, other := range f.rotated {
		if !sharePrefix(other.file.Head, head) {
			continue
		}
		if other.awaitsCopy && file.Info.Size() > other.file.Offset && other.file.f == nil {
			// The copy has unread lines.
			other.file.f = file.f
			file.f = nil
			other.file.Info = file.Info
			other.file.drainUntil = f.now().Add(drainPeriod)
			f.rotated[i].awaitsCopy = false
			f.draining = append(f.draining, other.file)
			f.move(other.file, file.Name)
		} else if other.awaitsCopy && file.Info.Size() == other.file.Offset {
			f.rotated[i].awaitsCopy = false
			f.move(other.file, file.Name)
		}
		return true
	}
	return false
}

// sharePrefix reports whether the shorter of a and b is a prefix of the other.
func sharePrefix(a, b []byte) bool {
	n := min(len(a), len(b))
	return bytes.Equal(a[:n], b[:n])
}

// poll reads new data from the named file and handles rotation. It reports whether more data may be available
// immediately.
func (f *Follower) poll(name string) (more bool) {
	file := f.files[name]
	if file.f == nil || file.rejected {
		return false
	}

	if info, err := file.f.Stat(); err == nil && (info.Size() < file.Offset || !file.headUnchanged()) {
		f.handleTruncation(file)
		return true
	}

	if f.read(file) {
		return true
	}

	info, err := os.Stat(name)
	if err != nil || os.SameFile(info, file.Info) {
		return false
	}
	renamed := f.currentName(file) // the name now refers to a different file
	if renamed != "" || !file.switchToCopy() {
		f.startDrainingRotated(file, cmp.Or(renamed, name+".1"))
		f.start(name, false)
	}
	return true
}

// switchToCopy reports whether the file that now has the name of f is a copy of f, as rsync leaves one, and if so
// continues to read there.
func (f *File) switchToCopy() bool {
	next, err := openFile(f.Name)
	if err != nil {
		return false
	}
	if next.realPath != f.realPath || next.Info.Size() < f.Offset || !bytes.Equal(next.Peek(len(f.Head)), f.Head) ||
		len(f.Head) == 0 {
		next.close()
		return false
	}

	f.close()
	f.f = next.f
	f.Info = next.Info
	return true
}

// headUnchanged reports whether the file still starts with the bytes in f.Head.
func (f *File) headUnchanged() bool {
	return len(f.Head) == 0 || bytes.Equal(f.Peek(len(f.Head)), f.Head)
}

// read passes new data in file to the sink, up to maxBytesPerPass, and reports whether more remains.
func (f *Follower) read(file *File) (more bool) {
	for done := int64(0); done < maxBytesPerPass; {
		n, err := file.f.ReadAt(f.buf, file.Offset)
		if len(file.Head) < HeadSize && file.Offset <= int64(len(file.Head)) {
			file.Head = append(file.Head[:file.Offset], f.buf[:min(n, HeadSize-int(file.Offset))]...)
		}

		var text []byte
		if text, n = file.decode(f.buf[:n]); n > 0 {
			file.Offset += int64(n)
			done += int64(n)
			if sinkErr := f.sink.Data(file, text); sinkErr != nil {
				file.rejected = true
				f.reportError(file.Name, sinkErr)
				return false
			}
		}
		if err != nil || n == 0 {
			if err != nil && !errors.Is(err, io.EOF) {
				f.reportError(file.Name, err)
			}
			return false
		}
	}
	return true
}

// decode returns the bytes at the offset of f as UTF-8, and how many it has used. A write can end within a character.
func (f *File) decode(p []byte) (text []byte, n int) {
	mark := parser.UTF16Mark(f.Head)
	if mark == nil && len(f.Head) == 1 && f.Head[0] >= 0xfe { // half a mark
		return nil, 0
	} else if mark == nil {
		return p, len(p)
	}

	n = len(p) &^ 1
	text = parser.ToUTF8(append(mark, p[min(n, max(0, len(mark)-int(f.Offset))):n]...))
	if end := bytes.LastIndexByte(text, '\n'); end >= 0 {
		f.lineEnd = f.Offset + int64(n-2*len(utf16.Encode(bytes.Runes(text[end+1:]))))
	}
	return text, n
}

// handleTruncation treats a truncated file as rotated, and follows its new content as a new File.
func (f *Follower) handleTruncation(old *File) {
	next := &File{Name: old.Name, f: old.f, Info: old.Info, cleanPath: old.cleanPath, realPath: old.realPath}
	old.f = nil
	f.updateRotatedNames(old.Name)
	f.rememberRotated(rotatedFile{old.Name, old, true})
	f.files[old.Name] = next
	f.move(old, old.Name+".1")

	next.Offset = max(0, f.sink.Open(next))
	f.relist = true
}

// startDrainingRotated stops following a rotated file under its old name and records to as its new name. The file is
// still read for drainPeriod, because its writer may not have reopened the log yet.
func (f *Follower) startDrainingRotated(file *File, to string) {
	delete(f.files, file.Name)
	f.updateRotatedNames(file.Name)
	name := file.Name
	f.move(file, to)
	file.drainUntil = f.now().Add(drainPeriod)
	f.draining = append(f.draining, file)
	f.rememberRotated(rotatedFile{name, file, false})
}

// move records to as the new name of file and notifies the sink. It does not rename the file on disk.
func (f *Follower) move(file *File, to string) {
	f.sink.Moved(file, to)
	file.Name = to
}

// updateRotatedNames updates the names of earlier rotated files in the directory of name, oldest first.
func (f *Follower) updateRotatedNames(name string) {
	for _, o := range f.rotated {
		if filepath.Dir(o.file.Name) != filepath.Dir(name) || o.awaitsCopy {
			continue
		}
		if to := f.currentName(o.file); to != "" && to != o.file.Name && f.files[to] == nil {
			f.move(o.file, to)
		}
	}
}

// currentName searches the directory of file for it and returns its current path, or "" if it is not there.
func (f *Follower) currentName(file *File) string {
	dir := filepath.Dir(file.Name)
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && os.SameFile(info, file.Info) {
			return filepath.Join(dir, e.Name())
		}
	}
	return ""
}

// drainRotated reads the recently rotated files, and closes those whose drainPeriod has passed.
func (f *Follower) drainRotated() {
	f.draining = slices.DeleteFunc(f.draining, func(file *File) bool {
		if file.f == nil {
			return true
		}
		f.read(file)
		if f.now().Before(file.drainUntil) {
			return false
		}
		file.close()
		f.sink.Ended(file)
		return true
	})
}

func (f *Follower) rememberRotated(p rotatedFile) {
	if len(f.rotated) >= maxRotatedFiles {
		f.rotated = f.rotated[1:]
	}
	f.rotated = append(f.rotated, p)
}
