package cmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// position is a FILE:LINE argument.
type position struct {
	file string
	line int
}

func (p position) String() string { return p.file + ":" + strconv.Itoa(p.line) }

// logFileName matches the names that are taken for a log even if there is no such file.
var logFileName = regexp.MustCompile(`(?i)^stdin$|^\S+\.(log|txt|out|json|jsonl|ndjson|csv|gz|zst)([.-][\d-]+|\.old)?$`)

// parsePosition parses FILE:LINE. An address such as ctrl1.example:6262 has the same form, so the file must exist or be
// named like a log, unless the user has said where the logs are.
func parsePosition(arg string, hasPaths bool) (position, bool) {
	file, number, _ := strings.CutLast(arg, ":")
	line, err := strconv.ParseUint(number, 10, 31)
	if file == "" || err != nil {
		return position{}, false
	}
	return position{file, int(line)}, hasPaths || logFileName.MatchString(file) || containingFile(file) != ""
}

// containingFile returns name if it is a file, the archive for a path such as logs.zip/ctrl1.log, and otherwise "".
func containingFile(name string) string {
	for ; name != filepath.Dir(name); name = filepath.Dir(name) {
		if info, err := os.Stat(name); err == nil {
			if info.Mode().IsRegular() {
				return name
			}
			break
		}
	}
	return ""
}

// maxSearchDepth is how many levels below the working directory a cited file is sought.
const maxSearchDepth = 3

// findNearby returns the files below the working directory whose path ends with name. Answers cite files without the
// directory that they share.
func findNearby(name string) []string {
	if filepath.IsAbs(name) || strings.ContainsAny(name, "*?[") {
		return nil
	}

	var found []string
	for range maxSearchDepth {
		name = filepath.Join("*", name)
		matches, _ := filepath.Glob(name)
		found = append(found, slices.DeleteFunc(matches, isDir)...)
	}
	return found
}

// readRecord returns the record at a position. The file is sought in paths or, without any, in and below the working
// directory. The record's Line is that of the position.
func readRecord(ctx context.Context, p position, paths []string) (*event.Event, error) {
	if file := containingFile(p.file); len(paths) == 0 && file != "" {
		paths = []string{file}
	} else if len(paths) == 0 && p.file == "stdin" {
		return nil, fmt.Errorf("%s: the logs were piped in; save them to a file, or paste the line instead", p)
	} else if len(paths) == 0 {
		paths = findNearby(p.file)
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("%s: no such file; add the directory or archive that contains it: zlog explain %s PATH",
			p.file, p)
	}

	sources, errs := parser.Expand(paths, nil, parser.DefaultLimits())
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	found, err := findInSources(ctx, sources, p)
	if err != nil {
		return nil, err
	}

	names := bestMatches(textutil.SortedKeys(found), p.file)
	switch {
	case len(names) == 0:
		return nil, fmt.Errorf("%s: no such log in %s", p.file, textutil.And(paths))
	case len(names) > 1:
		const maxNamed = 3
		return nil, fmt.Errorf("%s: %d logs have this name; use the full path, such as %s", p.file, len(names),
			textutil.Or(names[:min(len(names), maxNamed)]))
	}

	switch log := found[names[0]]; {
	case log.record != nil:
		log.record.Line = p.line
		return log.record, nil
	case p.line < 1 || p.line > log.lines:
		return nil, fmt.Errorf("%s: %s has %s", p, names[0], textutil.Count(log.lines, "line", "lines"))
	}
	return nil, fmt.Errorf("%s: there is no log record at this line", p)
}

// bestMatches narrows down the logs that a cited name abbreviates. It prefers the log with exactly that name, and then
// those whose path ends with it. Of logs/a.log and logs/old/a.log, an answer cites the first as a.log.
func bestMatches(names []string, cited string) []string {
	cited = filepath.Clean(cited)
	if slices.Contains(names, cited) {
		return []string{cited}
	}

	whole := slices.DeleteFunc(slices.Clone(names),
		func(name string) bool { return !strings.HasSuffix(name, string(filepath.Separator)+cited) })
	for _, name := range whole {
		dir := strings.TrimSuffix(name, cited)
		if !slices.ContainsFunc(whole, func(other string) bool { return !strings.HasPrefix(other, dir) }) {
			return []string{name}
		}
	}

	if len(whole) > 0 {
		return whole
	}
	return names
}

// citedLog is a log that has the name in a position.
type citedLog struct {
	lines  int
	record *event.Event // nil if there is none at the position
}

// findInSources returns, by name, the logs whose path the file of p abbreviates.
func findInSources(ctx context.Context, sources []*parser.Source, p position) (map[string]*citedLog, error) {
	isCited := func(name string) bool { return summary.Abbreviates(filepath.Clean(p.file), name) }
	found := map[string]*citedLog{}
	for _, s := range sources {
		if !isCited(s.Name) && s.IsPlainText() { // any other source may be an archive
			continue
		}

		records, logs := recordsAt(ctx, s, p.line)
		for _, log := range logs {
			if !isCited(log.Name) {
				continue
			}

			record := records[log.Name]
			if log.ReversedLines > 0 { // events are numbered from the end of a log that has its newest line first
				reversed, _ := recordsAt(ctx, s, log.ReversedLines+1-p.line)
				record = reversed[log.Name]
			}
			if record == nil && log.Error != "" {
				return nil, errors.New(log.Error)
			}
			found[filepath.Clean(log.Name)] = &citedLog{log.Lines, record}
		}
	}
	return found, ctx.Err()
}

// recordsAt reads a source, and returns the record that includes a line in each of its logs.
func recordsAt(ctx context.Context, s *parser.Source, line int) (map[string]*event.Event, []diagnosis.Source) {
	records := map[string]*event.Event{}
	opt := parser.Options{Limits: parser.DefaultLimits(), IncludeUnstructured: true}
	logs := s.Read(ctx, opt, func(e *event.Event) {
		if e.Line <= line && line < e.Line+max(e.Lines, 1) {
			kept := *e
			kept.Fields = slices.Clone(e.Fields)
			kept.Marks = nil
			kept.Marked = false
			records[e.Source] = &kept
		}
	})
	return records, logs
}
