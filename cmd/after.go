package cmd

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/report/compare"
	"zlog/internal/share/bundle"
	"zlog/parser"
	"zlog/rules"
)

// compareWithEarlierReport runs diagnose --after, which compares newer logs with earlier logs or their report.
func (e *env) compareWithEarlierReport(
	c *cobra.Command, in *inputFlags, earlier, paths []string, outs []output,
) error {
	for _, o := range outs {
		if o.format != "text" && o.format != "json" {
			return fmt.Errorf("--after: -o %s: want text or json", o.format)
		}
	}

	set, err := e.loadRules(in.rules)
	if err != nil {
		return err
	}
	old, err := e.loadEarlier(c, set, *in, earlier, paths)
	if err != nil {
		return fmt.Errorf("--after %s: %w", strings.Join(earlier, ", "), err)
	}

	in.earlier = old
	o, err := e.analyzeAndWarnUnreadable(c, in, paths)
	if err != nil {
		return err
	}

	followUp := compare.FollowUp(set, old, o)
	e.exitCode = followUpExitCode(followUp)
	if o.ReadFailed {
		e.exitCode = exitError
	}
	return e.writeJSONOrText(outs, followUp, func() error {
		return report.FollowUp(e.out, followUp, o.Result, e.textOptions())
	})
}

// followUpExitCode returns the exit code of diagnose --after: 1 if a problem persists or is new, 2 if it is too early
// to tell, and otherwise 0.
func followUpExitCode(f *diagnosis.FollowUp) int {
	code := exitOK
	for _, o := range slices.Concat(f.Findings, f.New) {
		switch o.Status {
		case diagnosis.StillPresent, diagnosis.NewFinding:
			return exitFound
		case diagnosis.TooEarly:
			code = exitError
		}
	}
	return code
}

// loadEarlier returns the findings in the values of --after. newer are the paths of the logs to compare them with.
func (e *env) loadEarlier(
	c *cobra.Command, set *rules.Set, in inputFlags, earlier, newer []string,
) (*diagnosis.Result, error) {
	var paths []string
	for _, path := range earlier {
		matches, _ := filepath.Glob(path)
		if _, err := os.Stat(path); err == nil {
			matches = []string{path}
		} else if len(matches) == 0 {
			return nil, err
		}
		paths = append(paths, matches...)
	}

	switch {
	case len(paths) == len(earlier) && generic.Every(paths, isSavedReport): // of several reports, the last counts
		return e.readEarlierReport(set, paths[len(paths)-1])
	case len(earlier) > 1 && slices.ContainsFunc(paths, isSavedReport):
		return nil, errors.New("give either one report or any number of logs")
	}
	return e.analyzeEarlierLogs(c, in, paths, newer)
}

// isSavedReport reports whether a path is to be read as a report or a bundle, even a damaged one, and not as logs.
func isSavedReport(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return true // a look at a pipe would consume it
	}

	head := fileio.Head(path)
	if bundle.Is(path) || parser.IsOwnOutput(head) {
		return true
	}
	if parser.IsLog(head) {
		return false
	}

	var reformatted struct{ Schema string } // another tool may have changed the encoding or the order of the keys
	data, err := fileio.ReadText(path, maxReportBytes)
	return err == nil && json.Unmarshal(data, &reformatted) == nil && reformatted.Schema != ""
}

// analyzeEarlierLogs diagnoses the logs from before a fix. The time range and the store select only the newer logs.
func (e *env) analyzeEarlierLogs(c *cobra.Command, in inputFlags, paths, newer []string) (*diagnosis.Result, error) {
	in.since, in.until = "", ""
	a, err := e.newAnalyzer(&in)
	if err != nil {
		return nil, err
	}

	sources, errs := parser.Expand(paths, strings.NewReader(""), in.limits)
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	for _, path := range newer { // as in "zlog new-logs/ --after ."
		if slices.ContainsFunc(paths, func(dir string) bool { return isAtOrBelow(dir, path) }) {
			continue
		}
		sources = slices.DeleteFunc(sources, func(s *parser.Source) bool { return isAtOrBelow(s.Name, path) })
	}
	if sources, err = e.guardLogsAndDropOwnOutput(sources); err != nil {
		return nil, err
	}

	o, err := e.analyzeWithProgress(c.Context(), a, sources, nil)
	if err != nil {
		return nil, err
	}

	for _, s := range o.Result.Sources {
		if s.Error != "" { // the findings in the unread part would pass for resolved
			return nil, errors.New(s.Error)
		}
	}
	if readNothing(o.Result) {
		return nil, errors.New("not a zlog JSON report or bundle, and it has no log records")
	}
	return o.Result.WithDisplayText(), nil // as in a saved report
}

// isAtOrBelow reports whether path is dir, or inside it.
func isAtOrBelow(path, dir string) bool {
	path, _ = filepath.Abs(path)
	dir, _ = filepath.Abs(dir)
	relative, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(relative)
}

// readEarlierReport reads a JSON report, or the report inside a bundle.
func (e *env) readEarlierReport(set *rules.Set, name string) (*diagnosis.Result, error) {
	data, err := fileio.ReadText(name, maxReportBytes)
	if info, statErr := os.Stat(name); statErr != nil || err != nil && !info.IsDir() {
		return nil, cmp.Or(statErr, err)
	}

	r := &diagnosis.Result{}
	if err != nil || json.Unmarshal(data, r) != nil {
		data, err = bundle.ReadReport(name)
		if err != nil || json.Unmarshal(data, r) != nil {
			return nil, errors.New("not a zlog JSON report or bundle, or a damaged one; " +
				"give the earlier log files instead")
		}
	}

	if r.Schema != diagnosis.Schema {
		return nil, fmt.Errorf("not a zlog report: schema %q, want %q", r.Schema, diagnosis.Schema)
	}
	if readNothing(r) {
		return nil, errors.New("the run that wrote it read no log records; save it again from the earlier logs")
	}

	for i, upgraded := range e.upgradeFindings(set, r.Diagnoses, name, data) {
		r.Diagnoses[i] = upgraded[0]
	}
	return r, nil
}
