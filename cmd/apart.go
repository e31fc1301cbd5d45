package cmd

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"zlog/internal/fileio"
	"zlog/internal/textutil"
	"zlog/parser"
)

// target is something that a command will write.
type target struct {
	flag, file string // "-o", "report.html"; "" and "" for a standard stream
	info       fs.FileInfo
	log        bool // a log is there
}

// noLog is the error of input that is nothing but what zlog itself writes.
type noLog string

func (n noLog) Error() string { return string(n) }

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// writes notes a file that the command will write, for apart to check.
func (e *env) writes(flag, file string) {
	if file == "" || file == "-" {
		return
	}
	if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() { // others are made, or devices
		e.targets = append(e.targets, target{flag, file, info, parser.HoldsRecords(fileio.Head(file))})
	}
}

// streams gives standard output and standard error, as far as they go into files.
func (e *env) streams() []target {
	var out []target
	for i, w := range []io.Writer{e.out, e.err} {
		if f, ok := fileOf(w); ok {
			if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
				out = append(out, target{"", []string{"standard output", "standard error"}[i], info, false})
			}
		}
	}
	return out
}

// apart keeps what is read and what is written apart, by the files themselves, whatever they are called: it refuses a log that
// would be changed, read or not, and leaves out what is no log but this run's output, as "zlog . >report.txt" finds it in the folder, empty.
// Reports of earlier runs are left out, too.
func (e *env) apart(sources []*parser.Source) ([]*parser.Source, error) {
	streams := e.streams()
	var kept []*parser.Source
	var left error
	for _, s := range sources {
		name, info := e.sourceInfo(s)
		if info == nil || !info.Mode().IsRegular() {
			kept = append(kept, s)
			continue
		}
		if i := slices.IndexFunc(streams, func(t target) bool { return os.SameFile(t.info, info) }); i >= 0 {
			if info.Size() > 0 && !ours(s) {
				return nil, fmt.Errorf("%s goes into %s, which is read: write to another file", streams[i].file, name)
			}
			left = noLog(fmt.Sprintf("%s is empty: %s goes there; write to another file", name, streams[i].file))
			continue
		}
		if ours(s) {
			left = noLog(name + " is no log: zlog wrote it")
			continue
		}
		for _, t := range e.targets {
			if os.SameFile(t.info, info) {
				return nil, fmt.Errorf("%s %s would replace the log %s: write to another file", t.flag, textutil.Escape(t.file), name)
			}
		}
		kept = append(kept, s)
	}
	for _, t := range e.targets {
		if t.log {
			return nil, fmt.Errorf("%s %s would replace a log: write to another file", t.flag, textutil.Escape(t.file))
		}
	}
	if len(kept) == 0 && left != nil {
		return nil, left
	}
	return kept, nil
}

// sourceInfo gives a source's file and how to call it.
func (e *env) sourceInfo(s *parser.Source) (string, fs.FileInfo) {
	if s.Name != "-" {
		return textutil.Escape(s.Name), s.Info()
	}
	if f, ok := e.in.(*os.File); ok {
		info, _ := f.Stat()
		return "standard input", info
	}
	return "", nil
}

// ours says whether a file was written by zlog and is no copy of a log.
func ours(s *parser.Source) bool {
	return s.Name != "-" && !s.Found() && parser.Ours(fileio.Head(s.Name))
}
