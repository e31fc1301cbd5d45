package loader

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/follow"
	"zlog/parser"
)

// followFiles copies new data into the spools of the followed files, across rotation, and adds an input for each new
// file. It returns when ctx is done.
func (l *Loader) followFiles(ctx context.Context) {
	defer func() {
		for _, s := range l.feeds() {
			if s.pump != nil && s.pump.followed {
				s.pump.finish()
			}
		}
		l.following.Store(false)
	}()
	by := map[*follow.File]*tail{}
	paths := follow.Paths(l.filePaths())
	names := func() []string {
		var out []string
		for _, p := range paths {
			sources, _ := parser.Expand([]string{p}, nil, l.analysis.Limits)
			for _, s := range sources {
				if !fileio.IsPipe(s.Name) && !isContainer(s.Name) && (l.feed(s.Name) != nil || !writtenHere(s.Name)) {
					out = append(out, s.Name)
				}
			}
		}
		return out
	}
	f := follow.New(ctx, follow.Options{Names: names, Folders: paths.Dirs, Wants: paths.MayMatch}, follow.Sink{
		Open: func(f *follow.File) int64 {
			s, err := l.appeared(f.Name)
			if err != nil {
				l.cannot(f.Name, err)
				return 0
			}
			by[f] = &tail{pump: s.pump}
			return 0
		},
		Data: func(f *follow.File, p []byte) error {
			if t := by[f]; t != nil {
				return t.write(p)
			}
			return nil
		},
		Moved: func(*follow.File, string) {}, // a rotated file keeps its input
		Ended: func(f *follow.File) {
			if t := by[f]; t != nil {
				_ = t.flush()
				delete(by, f)
			}
		},
		Trouble: l.cannot,
	})
	defer f.Close()
	for ctx.Err() == nil {
		if !f.Read() {
			f.Wait(ctx, 0)
		}
	}
}

// filePaths returns the paths that are not pipes.
func (l *Loader) filePaths() []string {
	return slices.DeleteFunc(slices.Clone(l.opt.Paths), func(p string) bool { return p == "-" || fileio.IsPipe(p) })
}

// isTUIOutput reports whether the TUI itself saved the file. Such files are not followed.
func writtenHere(name string) bool {
	base := filepath.Base(name)
	return strings.HasPrefix(base, "zlog-view") || strings.HasPrefix(base, "zlog-copy") || strings.HasPrefix(base, "zlog-report")
}

// allInputs returns a snapshot of the inputs.
func (l *Loader) feeds() []*feed {
	l.feedMu.Lock()
	defer l.feedMu.Unlock()
	return slices.Clone(l.sources)
}

func (l *Loader) feed(name string) *feed {
	for _, s := range l.feeds() {
		if s.src.Name == name {
			return s
		}
	}
	return nil
}

// ensureFollowedInput returns the input for a followed file, creating it if the file is new.
func (l *Loader) appeared(name string) (*feed, error) {
	if s := l.feed(name); s != nil {
		return s, nil
	}
	p, err := newPump(name, nil)
	if err != nil {
		return nil, err
	}
	p.followed = true
	s := &feed{src: l.source(name, strings.NewReader("")), pump: p}
	l.feedMu.Lock()
	defer l.feedMu.Unlock()
	l.sources = append(l.sources, s)
	l.bad = slices.DeleteFunc(l.bad, func(b diagnosis.Source) bool { return b.Name == name })
	return s, nil
}

// recordUnreadable records that a file cannot be followed, so that the next result reports it.
func (l *Loader) cannot(name string, err error) {
	l.feedMu.Lock()
	defer l.feedMu.Unlock()
	l.bad = append(l.bad, diagnosis.Source{Name: name, Error: err.Error()})
}

// unreadableSources returns the sources that could not be read.
func (l *Loader) unread() []diagnosis.Source {
	l.feedMu.Lock()
	defer l.feedMu.Unlock()
	return slices.Clone(l.bad)
}

// lineBuffer writes only complete lines of a followed file to its spooler. A rotated file may still be written to
// briefly, and its lines must not interleave with those of the file that replaced it.
type tail struct {
	pump *pump
	part []byte
}

// maxPartialLine limits how many bytes of an unterminated line are buffered.
const maxPartialLine = 1 << 20

func (t *tail) write(p []byte) error {
	i := bytes.LastIndexByte(p, '\n') + 1
	if i == 0 && len(t.part)+len(p) <= maxPartialLine {
		t.part = append(t.part, p...)
		return nil
	}
	if i == 0 {
		i = len(p)
	}
	if err := t.flush(); err != nil {
		return err
	}
	if _, err := t.pump.Write(p[:i]); err != nil {
		return err
	}
	t.part = append(t.part, p[i:]...)
	return nil
}

func (t *tail) flush() error {
	_, err := t.pump.Write(t.part)
	t.part = t.part[:0]
	return err
}
