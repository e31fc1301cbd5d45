package cmd

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/report/compare"
	"zlog/internal/share/bundle"
)

// compareWithEarlierReport runs diagnose --after, which compares newer logs with an earlier report or bundle.
func (e *env) compareWithEarlierReport(
	c *cobra.Command, in *inputFlags, earlier string, paths []string, outs []output,
) error {
	for _, o := range outs {
		if o.format != "text" && o.format != "json" {
			return fmt.Errorf("--after: -o %s: want text or json", o.format)
		}
	}
	old, err := e.readEarlierReport(earlier)
	if err != nil {
		return fmt.Errorf("--after %s: %w", earlier, err)
	}
	set, err := e.loadRules(in.rules)
	if err != nil {
		return err
	}
	o, err := e.analyzeAndWarnUnreadable(c, in, paths)
	if err != nil {
		return err
	}
	f := compare.FollowUp(set, old, o)
	if e.exitCode = followUpExitCode(f); o.ReadFailed {
		e.exitCode = exitError
	}
	return e.writeJSONOrText(outs, f, func() error { return report.FollowUp(e.out, f, o.Result, e.textOptions()) })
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

// readEarlierReport reads a JSON report, or the report inside a bundle.
func (e *env) readEarlierReport(name string) (*diagnosis.Result, error) {
	data, err := fileio.ReadText(name, maxReportBytes)
	if info, statErr := os.Stat(name); statErr != nil || err != nil && !info.IsDir() {
		return nil, cmp.Or(statErr, err)
	}
	r := &diagnosis.Result{}
	if err != nil || json.Unmarshal(data, r) != nil {
		data, err := bundle.ReadReport(name)
		if err != nil || json.Unmarshal(data, r) != nil {
			return nil, fmt.Errorf("not a zlog JSON report or bundle; create one with zlog report -o report.json: %w",
				cmp.Or(err, fs.ErrInvalid))
		}
	}
	if r.Schema != diagnosis.Schema {
		return nil, fmt.Errorf("not a zlog report: schema %q, want %q", r.Schema, diagnosis.Schema)
	}
	if readNothing(r) {
		return nil, errors.New("the run that wrote it read no log records; save it again from the earlier logs")
	}
	return r, nil
}
