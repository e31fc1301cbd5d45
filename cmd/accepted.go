package cmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/rules"
)

// ignoreFile lists accepted findings. It is read from the current directory.
const ignoreFile = ".zlogignore"

// loadAccepted reads the baseline reports and, unless noIgnore is set, .zlogignore.
func (e *env) loadAccepted(set *rules.Set, baselines []string, noIgnore bool) (*diagnosis.Accepted, error) {
	accepted := &diagnosis.Accepted{}
	if !noIgnore {
		text, err := fileio.ReadText(ignoreFile, maxIgnoreFileBytes)
		switch {
		case errors.Is(err, fs.ErrNotExist):
		case err != nil:
			return nil, err
		default:
			resolve := func(pattern string, line int) []string {
				return e.resolveStoredID(set, pattern, ignoreFile, line)
			}
			if err := accepted.AddIgnoreFile(ignoreFile, string(text), resolve); err != nil {
				return nil, err
			}
		}
	}

	for _, name := range baselines {
		data, err := fileio.ReadText(name, maxReportBytes)
		if err != nil {
			return nil, fmt.Errorf("--baseline: %w", err)
		}

		var r diagnosis.Result
		if err := json.Unmarshal(data, &r); err != nil {
			return nil, fmt.Errorf("--baseline %s: not a zlog JSON report: %w", name, err)
		}
		if r.Schema != diagnosis.Schema {
			return nil, fmt.Errorf("--baseline %s: not a zlog JSON report: schema %q, want %q; create one with -o json",
				name, r.Schema, diagnosis.Schema)
		}

		r.Diagnoses = slices.Concat(e.upgradeFindings(set, r.Diagnoses, name, data)...)
		accepted.AddBaseline(name, &r)
	}
	return accepted, nil
}
