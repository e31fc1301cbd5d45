package follow

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"path/filepath"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/parser"
)

// position records how far a source has been read. A file is recognized by its first bytes and its size, together with
// its inode, which survives a rename, or its path, which survives a copy, a restore or a new device number.
type position struct {
	Path     string              `json:"path"`
	Device   uint64              `json:"device"`
	Inode    uint64              `json:"inode"`
	Head     string              `json:"head"` // SHA-256 of the first HeadLen bytes
	HeadLen  int                 `json:"head_len"`
	Offset   int64               `json:"at"` // the end of the last complete line
	Pipe     bool                `json:"pipe"`
	Done     bool                `json:"done"` // the source has ended
	Summary  diagnosis.Source    `json:"account"`
	Streams  []diagnosis.Stream  `json:"streams,omitempty"`  // those of Summary, which does not serialize them
	Journals []diagnosis.Journal `json:"journals,omitempty"` // likewise
	// Fingerprints are those of Streams, if another source has some of the same lines.
	Fingerprints []diagnosis.Fingerprint `json:"fingerprints,omitempty"`

	isRestored bool // the source had ended in an earlier run
}

// positions returns the current position of every source.
func (set *sourceSet) positions() []*position {
	positions := []*position{}
	for _, src := range set.active {
		positions = append(positions, src.position())
	}
	positions = append(positions, set.restored...)
	for _, p := range set.finished {
		saved := *p // it may be renamed before the state is written again
		positions = append(positions, &saved)
	}
	for _, p := range positions {
		p.Streams = p.Summary.Streams
		p.Fingerprints = nil
		if set.reading.Followed.Involve(p.Summary.Name) {
			for _, s := range p.Streams {
				p.Fingerprints = append(p.Fingerprints, s.Fingerprint)
			}
		}
		p.Journals = p.Summary.Journals
	}
	return positions
}

func (s *source) position() *position {
	unparsed := s.parser.PendingBytes()
	p := &position{
		Path:    s.name,
		Pipe:    s.file.Pipe,
		Offset:  s.file.Offset - unparsed,
		Summary: s.parser.Summary(),
	}
	p.Summary.Bytes -= unparsed
	if parser.UTF16Mark(s.file.Head) != nil {
		p.Offset = s.file.lineEnd
	}
	if !p.Pipe {
		p.Path = absPath(s.name)
		p.Device, p.Inode = fileio.Inode(s.file.Info)
		p.Head = checksum(s.file.Head)
		p.HeadLen = len(s.file.Head)
	}
	return p
}

// restore loads the read positions that an earlier run saved, so that reading resumes where that run stopped.
func (set *sourceSet) restore(positions []*position) {
	for _, p := range positions {
		if p == nil {
			continue
		}

		for i := range min(len(p.Streams), len(p.Fingerprints)) {
			if f := p.Fingerprints[i]; f.Stride > 0 && len(f.Head) > 0 {
				p.Streams[i].Fingerprint = f
			}
		}
		p.Summary.Streams = p.Streams
		p.Summary.Journals = p.Journals
		if p.Done {
			p.isRestored = true
			set.finished = append(set.finished, p)
		} else {
			set.restored = append(set.restored, p)
		}
	}
}

// resumeOffset returns the offset at which to start reading src, which is 0 unless it has a restored position.
func (set *sourceSet) resumeOffset(src *source) int64 {
	from := &set.restored
	i := set.findRestored(src)
	if i < 0 {
		from = &set.finished
		i = set.findFinished(src.file)
	}
	if i < 0 {
		set.renameRotated(src.name)
		set.rotateSourceNamed(src.name)
		return 0
	}

	p := (*from)[i]
	*from = slices.Delete(*from, i, i+1)
	set.rotateSourceNamed(src.name)
	if p.Summary.Name != src.name {
		set.reading.History.Rename(p.Summary.Name, src.name)
		p.Summary.Name = src.name
	}
	src.parser.Resume(p.Summary)
	return p.Offset
}

// findRestored returns the index of the restored position for src, or -1.
func (set *sourceSet) findRestored(src *source) int {
	if src.file.Pipe {
		return slices.IndexFunc(set.restored, func(p *position) bool { return p.Pipe && p.Path == src.name })
	}
	best := -1
	for i, p := range set.restored {
		if p.Pipe || !p.isFile(src.file) {
			continue
		}
		if best < 0 || p.Path == absPath(src.name) { // a file can have several names
			best = i
		}
	}

	if best < 0 {
		best = slices.IndexFunc(set.restored, func(p *position) bool {
			wasEmpty := !p.Pipe && p.HeadLen == 0 && p.Path == absPath(src.name)
			return wasEmpty || p.wasCopiedTo(src.file)
		})
	}
	return best
}

// findFinished returns the index of the position for f if an earlier run read f to its end after a rotation, or -1.
func (set *sourceSet) findFinished(f *File) int {
	if f.Pipe {
		return -1
	}
	return slices.IndexFunc(set.finished, func(p *position) bool {
		if !p.isRestored || p.Pipe {
			return false
		}
		if p.isFile(f) {
			return true
		}
		return p.Path == absPath(f.Name) && p.matchesContent(f) // a copy has taken its place
	})
}

// renameRotated handles a new file that has the name of a restored one: the old file was rotated while zlog was not
// running. Its remaining lines are read when it is opened under its new name, or by drainUnfollowedFiles.
func (set *sourceSet) renameRotated(name string) {
	for _, p := range set.restored {
		if p.Pipe || p.Summary.Name != name {
			continue
		}
		to := nextRotatedName(name)
		if found := p.locate(); found != "" {
			to = filepath.Join(filepath.Dir(name), filepath.Base(found))
		}
		set.rotateSourceNamed(to)
		if set.reading.History.Rename(name, to) {
			p.Summary.Name = to
		}
		return
	}
}

// drainUnfollowedFiles reads the rest of each restored file that is no longer followed, if it can still be found.
func (set *sourceSet) drainUnfollowedFiles() {
	for _, p := range set.restored {
		live := parser.NewLiveReader(p.Summary.Name, set.reading.Options, set.emit)
		live.Resume(p.Summary)
		if f := p.open(p.locate()); f != nil {
			head := make([]byte, min(p.Offset, 2))
			_, _ = f.ReadAt(head, 0) // open has read it
			_, _ = io.Copy(live, parser.NewUTF8Reader(io.MultiReader(bytes.NewReader(parser.UTF16Mark(head)), f)))
			f.Close()
		}
		set.finish(live.End())
	}
	set.restored = nil
}

// isFile reports whether f is the file that p describes.
func (p *position) isFile(f *File) bool {
	device, inode := fileio.Inode(f.Info)
	if inode != p.Inode || device != p.Device {
		return false
	}
	if inode == 0 && p.Path != absPath(f.Name) {
		return false // without inodes, only the path identifies a file
	}
	return p.matchesContent(f)
}

// wasCopiedTo reports whether f is a copy that has taken the place of the file that p describes: at the same path, as
// rsync leaves it, or beside it, as logrotate's copytruncate does.
func (p *position) wasCopiedTo(f *File) bool {
	name := absPath(f.Name)
	return !p.Pipe && filepath.Dir(p.Path) == filepath.Dir(name) && p.matchesContent(f) && p.locate() == name
}

func (p *position) matchesContent(f *File) bool {
	return p.HeadLen > 0 && f.Info.Size() >= p.Offset && checksum(f.Peek(p.HeadLen)) == p.Head
}

// locate searches the file's directory for the file itself or, failing that, a copy, preferably at the same path. It
// returns "" if there is neither.
func (p *position) locate() string {
	if p.Pipe || p.HeadLen == 0 {
		return ""
	}

	dir := filepath.Dir(p.Path)
	entries, _ := os.ReadDir(dir)
	copied := ""
	for _, entry := range entries {
		name := filepath.Join(dir, entry.Name())
		info, err := entry.Info()
		if name == p.Path {
			info, err = os.Stat(name) // the log may be followed through a symbolic link
		}
		if err != nil || !info.Mode().IsRegular() || info.Size() < p.Offset {
			continue
		}

		f := p.open(name)
		if f == nil {
			continue
		}
		f.Close()

		if device, inode := fileio.Inode(info); inode != 0 && inode == p.Inode && device == p.Device {
			return name
		}
		if copied == "" || name == p.Path {
			copied = name
		}
	}
	return copied
}

// open opens the named file at p.Offset. It returns nil if the file does not start with the recorded bytes.
func (p *position) open(name string) *os.File {
	f, err := os.Open(name)
	if err != nil {
		return nil
	}
	head := make([]byte, p.HeadLen)
	if _, err := f.ReadAt(head, 0); err == nil && checksum(head) == p.Head {
		if _, err := f.Seek(p.Offset, io.SeekStart); err == nil {
			return f
		}
	}
	f.Close()
	return nil
}

func checksum(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
