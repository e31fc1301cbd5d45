package follow

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// maxFinishedSources limits how many rotated files are remembered.
const maxFinishedSources = 1000

// sourceSet parses the inputs of a Session, and renames them as they are rotated so that cited lines can be found.
type sourceSet struct {
	args     Paths // all arguments, in order
	paths    Paths // args without pipes
	pipes    []Pipe
	limits   parser.Limits
	reading  *analysis.Session
	emit     func(*event.Event)
	warn     func(string)
	isOutput func(name string) bool

	active   []*source
	byFile   map[*File]*source
	finished []*position       // archives, closed pipes and rotated files
	restored []*position       // from the state file, and not yet matched to an open file
	errors   map[string]string // by path

	readOnce map[string]int64 // the sizes of the files that cannot be followed
	outgrown map[string]bool  // the logs among them that have unread lines

	listed   bool      // listFiles has been called
	lastData time.Time // when input last arrived
}

// source is a file or pipe that is being read.
type source struct {
	file   *File
	parser *parser.LiveReader
	name   string // changes on rotation
}

func newSourceSet(cfg Config, reading *analysis.Session, emit func(*event.Event), warn func(string)) *sourceSet {
	set := &sourceSet{
		args: cfg.Paths, limits: cfg.Analysis.Limits, reading: reading, emit: emit, warn: warn,
		byFile: map[*File]*source{}, errors: map[string]string{},
		readOnce: map[string]int64{}, outgrown: map[string]bool{},
		isOutput: func(name string) bool {
			if cfg.StateFile != "" && absPath(name) == absPath(cfg.StateFile) {
				return true
			}
			return cfg.IsOutput != nil && cfg.IsOutput(name)
		},
	}

	for _, p := range cfg.Paths {
		switch {
		case p == "-":
			set.pipes = append(set.pipes, Pipe{Name: p, Reader: cfg.Stdin})
		case fileio.IsPipe(p):
			set.pipes = append(set.pipes, Pipe{Name: p})
		default:
			set.paths = append(set.paths, p)
		}
	}
	return set
}

// follow returns a Follower that feeds the set.
func (set *sourceSet) follow(ctx context.Context) *Follower {
	opt := Options{Pipes: set.pipes}
	if len(set.paths) > 0 {
		opt.Names = func() []string { return set.listFiles(ctx) }
		opt.Dirs = set.paths.Dirs
		opt.Wants = func(name string) bool { return set.paths.MayMatch(name) && !set.isOutput(name) }
	}
	return New(ctx, opt, Sink{Open: set.open, Data: set.feedParser, Moved: set.move, Ended: set.end,
		Error: set.handleReadError})
}

const cannotFollow = "new lines are not read, because --follow needs one record per line, oldest first"

// listFiles returns the files to follow. It reads archives and compressed files only on the first call: those that
// appear later are rotated copies of logs that have already been read.
func (set *sourceSet) listFiles(ctx context.Context) []string {
	var names []string
	for _, p := range set.paths {
		sources, errs := parser.Expand([]string{p}, nil, set.limits)
		for _, err := range errs {
			set.reportUnavailable(p, err)
		}
		if len(errs) == 0 {
			delete(set.errors, p)
		}
		for _, s := range sources {
			if fileio.IsPipe(s.Name) || set.isOutput(s.Name) {
				continue
			}

			size, wasRead := set.readOnce[s.Name]
			switch canFollow, isLog := s.CanFollow(); {
			case canFollow || slices.ContainsFunc(set.active, func(src *source) bool { return src.name == s.Name }):
				names = append(names, s.Name)
			case !set.listed && !wasRead:
				set.readOnce[s.Name] = s.Size()
				if !set.isFinished(s.Name) {
					set.finish(s.Read(ctx, set.reading.Options, set.emit)...)
				}
			case isLog && size != s.Size() && !set.outgrown[s.Name]:
				set.outgrown[s.Name] = true
				set.warn(s.Name + ": " + cannotFollow)
			}
		}
	}
	set.listed = true
	return names
}

func (set *sourceSet) isFinished(name string) bool {
	return slices.ContainsFunc(set.finished, func(p *position) bool { return p.Summary.Name == name })
}

// finish records sources that will not be opened again.
func (set *sourceSet) finish(summaries ...diagnosis.Source) {
	for _, summary := range summaries {
		set.finished = append(set.finished, &position{Done: true, Summary: summary})
	}
}

// reportUnavailable warns once about a path that cannot be used.
func (set *sourceSet) reportUnavailable(path string, err error) {
	message := err.Error()
	if set.errors[path] == message {
		return
	}
	set.errors[path] = message
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		message += "; waiting for it to be created"
	}
	set.warn(message)
}

// open registers f as a source and returns the offset at which to start reading it. It implements Sink.Open.
func (set *sourceSet) open(f *File) int64 {
	src := &source{file: f, name: f.Name, parser: parser.NewLiveReader(f.Name, set.reading.Options, set.emit)}
	offset := set.resumeOffset(src)
	set.active = append(set.active, src)
	set.byFile[f] = src
	delete(set.errors, f.Name)
	return offset
}

// feedParser passes p, which was read from f, to the parser for f. It implements Sink.Data.
func (set *sourceSet) feedParser(f *File, p []byte) error {
	set.lastData = time.Now()
	_, err := set.byFile[f].parser.Write(p)
	return err
}

// move renames the source for f after the file was renamed or rotated to the path to. It implements Sink.Moved.
func (set *sourceSet) move(f *File, to string) {
	src := set.byFile[f]
	if src == nil || src.name == to {
		return
	}
	set.rotateSourceNamed(to)
	if set.reading.History.Rename(src.name, to) {
		src.name = to
		src.parser.Rename(to)
	}
}

// end finishes the source for f, from which no more data will be read. It implements Sink.Ended.
func (set *sourceSet) end(f *File) {
	src := set.byFile[f]
	if src == nil {
		return
	}

	delete(set.byFile, f)
	set.active = slices.DeleteFunc(set.active, func(s *source) bool { return s == src })
	p := src.position() // the next run may find a rotated file again
	p.Done = true
	p.Offset = f.Offset
	p.Summary = src.parser.End()
	set.finished = append(set.finished, p)
	if len(set.finished) > maxFinishedSources {
		set.finished = slices.Delete(set.finished, 0, 1)
	}
}

// handleReadError reports an error from reading the named input. It implements Sink.Error.
func (set *sourceSet) handleReadError(name string, err error) {
	set.errors[name] = err.Error()
	set.warn(err.Error())
}

// rotateSourceNamed renames the source that has the given name, if any, as log rotation would.
func (set *sourceSet) rotateSourceNamed(name string) {
	var rename func(to string)
	for _, p := range slices.Concat(set.restored, set.finished) {
		if p.Summary.Name == name {
			rename = func(to string) { p.Summary.Name = to }
		}
	}
	for _, src := range set.active {
		if src.name == name {
			rename = func(to string) {
				src.name = to
				src.parser.Rename(to)
			}
		}
	}

	if rename == nil {
		return
	}
	to := nextRotatedName(name)
	set.rotateSourceNamed(to)
	if set.reading.History.Rename(name, to) {
		rename(to)
	}
}

// endAll parses any unterminated last lines and finishes all sources.
func (set *sourceSet) endAll() {
	for _, src := range set.active {
		set.finish(src.parser.End())
	}
	set.active = nil
}

// summaries returns the line counts and time ranges of all sources, in argument order.
func (set *sourceSet) summaries() []diagnosis.Source {
	all := []diagnosis.Source{}
	for _, p := range set.finished {
		all = append(all, p.Summary)
	}
	for _, src := range set.active {
		all = append(all, src.parser.Summary())
	}
	for _, p := range set.restored {
		all = append(all, p.Summary)
	}
	set.args.sortSourcesByArgument(all)
	return all
}

// unreadable returns a source for each path that currently cannot be read.
func (set *sourceSet) unreadable() []diagnosis.Source {
	var sources []diagnosis.Source
	for _, name := range slices.Sorted(maps.Keys(set.errors)) {
		sources = append(sources, diagnosis.Source{Name: name, Error: set.errors[name]})
	}
	for _, name := range slices.Sorted(maps.Keys(set.outgrown)) {
		sources = append(sources, diagnosis.Source{Name: name, Error: name + ": " + cannotFollow})
	}
	return sources
}
