package ruletest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"zlog/rules/authoring"
)

// ReadCases reads the expect.json file in each subdirectory of dir. A directory that does not exist has no cases.
func ReadCases(dir string) ([]authoring.LabeledCase, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*", "expect.json"))
	if err != nil {
		return nil, err
	}
	var cases []authoring.LabeledCase
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var label struct{ Root, All, Allowed, Transient []string }
		if err := json.Unmarshal(data, &label); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		cases = append(cases, authoring.LabeledCase{
			Name:    filepath.Base(filepath.Dir(file)),
			Want:    slices.Concat(label.All, label.Root),
			Allowed: slices.Concat(label.Allowed, label.Transient),
		})
	}
	return cases, nil
}
