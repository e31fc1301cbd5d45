package cmd

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/parser"
)

// outputFile is a file that the command will write to.
type outputFile struct {
	flag, file string      // such as "-o" and "report.html"; flag is "" for a standard stream
	info       fs.FileInfo // nil for a new file
	isLog      bool        // the file contains log records
	isAliasMap bool
}

// noLogsError reports that the input consists only of zlog's own output.
type noLogsError string

func (n noLogsError) Error() string { return string(n) }

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// registerOutput records a file that the command will write, so that guardLogsAndDropOwnOutput can check it.
func (e *env) registerOutput(flag, file string) {
	if file == "" || file == "-" {
		return
	}

	switch info, err := os.Stat(file); {
	case err != nil:
		e.newOutputFiles = append(e.newOutputFiles, outputFile{flag: flag, file: file})
	case info.Mode().IsRegular(): // a device is safe
		head := fileio.Head(file)
		e.outputFiles = append(e.outputFiles, outputFile{flag, file, info, parser.IsLog(head), parser.IsAliasMap(head)})
	}
}

// guardAliasMap returns an error if an output would replace an alias map: that of --map, which may not exist yet, or
// one of an earlier command. Without its map, the aliases in what was shared cannot be restored.
func (e *env) guardAliasMap() error {
	outputs := slices.Concat(e.outputFiles, e.newOutputFiles)
	var own outputFile
	if i := slices.IndexFunc(outputs, func(t outputFile) bool { return t.flag == "--map" }); i >= 0 {
		own = outputs[i]
		outputs = slices.Delete(outputs, i, i+1)
	}

	for _, t := range outputs {
		if t.isAliasMap || own.file != "" && fileio.SameTarget(t.file, own.file) {
			return fmt.Errorf("%s %s would overwrite the alias map; write to another file",
				t.flag, textutil.Escape(t.file))
		}
	}
	for _, t := range e.redirectedStreams() {
		if os.SameFile(t.info, own.info) {
			return fmt.Errorf("%s is redirected to the alias map %s; write to another file",
				t.file, textutil.Escape(own.file))
		}
	}
	return nil
}

// redirectedStreams returns standard output and standard error, if they are redirected to regular files.
func (e *env) redirectedStreams() []outputFile {
	var out []outputFile
	for i, w := range []io.Writer{e.out, e.err} {
		if f, ok := fileOf(w); ok {
			if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
				out = append(out, outputFile{file: []string{"standard output", "standard error"}[i], info: info})
			}
		}
	}
	return out
}

// guardLogsAndDropOwnOutput keeps a command from overwriting logs and from reading its own output. It returns an error
// if any output would modify an alias map or a log, whether or not that log is an input. Files are compared by
// identity, so links are detected.
//
// It returns the sources without zlog's own output: earlier reports, and the empty file that the shell creates for
// "zlog . >report.txt".
func (e *env) guardLogsAndDropOwnOutput(sources []*parser.Source) ([]*parser.Source, error) {
	if err := e.guardAliasMap(); err != nil {
		return nil, err
	}

	streams := e.redirectedStreams()
	var kept []*parser.Source
	var skipErr error
	for _, s := range sources {
		name, info := e.sourceInfo(s)
		if info == nil || !info.Mode().IsRegular() {
			kept = append(kept, s)
			continue
		}

		if i := slices.IndexFunc(streams, func(t outputFile) bool { return os.SameFile(t.info, info) }); i >= 0 {
			if info.Size() > 0 && !isOwnReport(s) {
				return nil, fmt.Errorf("%s is redirected to the input file %s; write to another file",
					streams[i].file, name)
			}
			skipErr = noLogsError(name + " is empty because " + streams[i].file +
				" is redirected to it; write to another file")
			continue
		}
		if isOwnReport(s) {
			skipErr = noLogsError(name + " is a zlog report, not a log")
			continue
		}

		for _, t := range e.outputFiles {
			if os.SameFile(t.info, info) {
				return nil, fmt.Errorf("%s %s would overwrite the log %s; write to another file",
					t.flag, textutil.Escape(t.file), name)
			}
		}
		kept = append(kept, s)
	}

	for _, t := range e.outputFiles {
		if t.isLog {
			return nil, fmt.Errorf("%s %s would overwrite a log; write to another file",
				t.flag, textutil.Escape(t.file))
		}
	}
	if len(kept) == 0 && skipErr != nil {
		return nil, skipErr
	}
	return kept, nil
}

// sourceInfo returns a source's display name and, if it has any, its file information.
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

// isOwnReport reports whether a source is a report that zlog wrote. Redacted copies of logs are not reports.
func isOwnReport(s *parser.Source) bool {
	return s.Name != "-" && !s.FoundInDirectory() && parser.IsOwnOutput(fileio.Head(s.Name))
}

// readNothing reports whether r comes from a run without any log record or evidence to assess.
func readNothing(r *diagnosis.Result) bool {
	if r.Verdict != diagnosis.NotAssessable || len(r.Diagnoses)+len(r.Inconclusive) > 0 {
		return false
	}

	wasUsed := func(s diagnosis.Source) bool {
		isReadableEvidence := s.Evidence && s.Error == "" && s.Lines > 0
		return s.Events > 0 || isReadableEvidence
	}
	return r.Reason == diagnosis.EmptyRange || !slices.ContainsFunc(r.Sources, wasUsed)
}

// guardSavedOutput returns an error if a run that read nothing would replace a saved file. Metrics are exempt, because
// stale ones would hide the failure from monitoring.
func (e *env) guardSavedOutput(o output) error {
	isSaved := func(f outputFile) bool { return f.file == o.file && f.info.Size() > 0 }
	if !e.readNothing || o.format == "prometheus" || !slices.ContainsFunc(e.outputFiles, isSaved) {
		return nil
	}
	return fmt.Errorf("no log records were read, so %s was not replaced; check the input and any time range",
		textutil.Escape(o.file))
}
