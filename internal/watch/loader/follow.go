package loader

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/watch/follow"
	"zlog/parser"
)

// followFiles copies new data into the spools of the followed files, across rotation, and adds an input for each new
// file. It calls caughtUp whenever there is nothing left to copy, and returns when ctx is done.
func (l *Loader) followFiles(ctx context.Context, caughtUp func()) {
	defer caughtUp()
	defer func() {
		for _, s := range l.allInputs() {
			if s.spooler != nil && s.spooler.followed {
				s.spooler.finish()
			}
		}
		l.following.Store(false)
	}()

	isLoaded := false // the files that existed at the start have been opened
	var copied int64  // of their lines
	buffers := map[*follow.File]*lineBuffer{}
	paths := follow.Paths(l.filePaths())
	names := func() []string {
		var out []string
		for _, p := range paths {
			sources, _ := parser.Expand([]string{p}, nil, l.analysis.Limits)
			for _, s := range sources {
				if l.shouldFollow(s.Name) {
					out = append(out, s.Name)
				}
			}
		}
		return out
	}

	follower := follow.New(ctx, follow.Options{Names: names, Dirs: paths.Dirs, Wants: paths.MayMatch}, follow.Sink{
		Open: func(f *follow.File) int64 {
			s, err := l.ensureFollowedInput(f.Name)
			if err != nil {
				l.recordUnreadable(f.Name, err)
				return 0
			}
			buffers[f] = &lineBuffer{spooler: s.spooler}
			if isLoaded {
				return 0
			}
			if copied+f.Info.Size() <= maxCopiedBacklog {
				copied += f.Info.Size()
				return 0
			}
			return s.spooler.adoptBacklog(f)
		},
		Data: func(f *follow.File, p []byte) error {
			if isLoaded && l.throttle != nil && l.throttle.admit(ctx, len(p), caughtUp) != nil {
				return nil //nolint:nilerr // ctx is done, which is no fault of the file
			}
			if buffer := buffers[f]; buffer != nil {
				return buffer.write(p)
			}
			return nil
		},
		Moved: func(*follow.File, string) {}, // a rotated file keeps its input
		Ended: func(f *follow.File) {
			if buffer := buffers[f]; buffer != nil {
				_ = buffer.flush()
				delete(buffers, f)
			}
		},
		Error: l.recordUnreadable,
	})
	defer follower.Close()

	for ctx.Err() == nil {
		more := follower.Read()
		isLoaded = true
		if !more {
			caughtUp()
			follower.Wait(ctx, 0)
		}
	}
}

// shouldFollow reports whether to read the named file as it grows.
func (l *Loader) shouldFollow(name string) bool {
	if fileio.IsPipe(name) || isArchiveOrCompressed(name) {
		return false
	}
	if in := l.findInput(name); in != nil {
		return in.spooler != nil
	}
	return !isTUIOutput(name)
}

// filePaths returns the paths that are not pipes.
func (l *Loader) filePaths() []string {
	return slices.DeleteFunc(slices.Clone(l.opt.Paths), func(p string) bool { return p == "-" || fileio.IsPipe(p) })
}

// isTUIOutput reports whether the TUI itself saved the file. Such files are not followed.
func isTUIOutput(name string) bool {
	base := filepath.Base(name)
	return slices.ContainsFunc([]string{"zlog-view", "zlog-copy", "zlog-report", "zlog-bundle"},
		func(prefix string) bool { return strings.HasPrefix(base, prefix) })
}

// allInputs returns a snapshot of the inputs.
func (l *Loader) allInputs() []*input {
	l.inputMu.Lock()
	defer l.inputMu.Unlock()
	return slices.Clone(l.inputs)
}

func (l *Loader) findInput(name string) *input {
	l.inputMu.Lock()
	defer l.inputMu.Unlock()
	return l.inputByName[name]
}

// addInput adds an input. Once loading has begun, the caller must hold l.inputMu.
func (l *Loader) addInput(in *input) {
	l.inputs = append(l.inputs, in)
	if l.inputByName[in.src.Name] == nil {
		l.inputByName[in.src.Name] = in
	}
}

// ensureFollowedInput returns the input for a followed file, creating it if the file is new.
func (l *Loader) ensureFollowedInput(name string) (*input, error) {
	if s := l.findInput(name); s != nil {
		return s, nil
	}
	p, err := l.newSpooler(name)
	if err != nil {
		return nil, err
	}
	p.followed = true
	s := &input{src: l.newSource(name, strings.NewReader("")), spooler: p}

	l.inputMu.Lock()
	defer l.inputMu.Unlock()
	l.addInput(s)
	l.unreadable = slices.DeleteFunc(l.unreadable, func(b diagnosis.Source) bool { return b.Name == name })
	return s, nil
}

// recordUnreadable records that a file cannot be followed, so that the next result reports it.
func (l *Loader) recordUnreadable(name string, err error) {
	l.inputMu.Lock()
	defer l.inputMu.Unlock()
	l.unreadable = append(l.unreadable, diagnosis.Source{Name: name, Error: err.Error()})
}

// unreadableSources returns the sources that could not be read.
func (l *Loader) unreadableSources() []diagnosis.Source {
	l.inputMu.Lock()
	defer l.inputMu.Unlock()
	return slices.Clone(l.unreadable)
}

// lineBuffer writes only complete lines of a followed file to its spooler. A rotated file may still be written to
// briefly, and its lines must not interleave with those of the file that replaced it.
type lineBuffer struct {
	spooler *spooler
	partial []byte
}

// maxPartialLine limits how many bytes of an unterminated line are buffered.
const maxPartialLine = 1 << 20

func (b *lineBuffer) write(p []byte) error {
	i := bytes.LastIndexByte(p, '\n') + 1
	if i == 0 && len(b.partial)+len(p) <= maxPartialLine {
		b.partial = append(b.partial, p...)
		return nil
	}
	if i == 0 {
		i = len(p)
	}

	if err := b.flush(); err != nil {
		return err
	}
	if _, err := b.spooler.Write(p[:i]); err != nil {
		return err
	}
	b.partial = append(b.partial, p[i:]...)
	return nil
}

func (b *lineBuffer) flush() error {
	_, err := b.spooler.Write(b.partial)
	b.partial = b.partial[:0]
	return err
}
