package ruletest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"zlog/rules"
	"zlog/rules/authoring"
)

// DriftReport is the result of Drift.
type DriftReport struct {
	Files   int                     `json:"files"`
	Modules []string                `json:"modules"`
	Texts   []authoring.DriftResult `json:"texts"`
}

// CheckSourceDrift searches the Go source below roots for the log messages that set matches, to detect messages that
// have changed upstream. It skips tests, and calls warn for each file that has a syntax error.
func CheckSourceDrift(set *rules.Set, roots []string, warn func(error)) (*DriftReport, error) {
	search, r := authoring.NewDrift(set), &DriftReport{Modules: []string{}}
	for _, root := range roots {
		if err := r.addTree(search, root, warn); err != nil {
			return nil, err
		}
	}
	if r.Files == 0 {
		return nil, fmt.Errorf("no .go files in %s", strings.Join(roots, ", "))
	}
	r.Texts = search.Results()
	return r, nil
}

func (r *DriftReport) addTree(search *authoring.Drift, root string, warn func(error)) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		switch {
		case entry.IsDir() && path != root && (name == ".git" || name == "testdata" || name == "node_modules"):
			return filepath.SkipDir
		case name == "go.mod":
			if module := modulePath(path); module != "" {
				search.AddModule(module)
				r.Modules = append(r.Modules, module)
			}
			return nil
		case entry.IsDir(), !strings.HasSuffix(name, ".go"), strings.HasSuffix(name, "_test.go"):
			return nil
		}
		src, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		r.Files++
		if err := search.Add(filepath.ToSlash(rel), src); err != nil {
			warn(err)
		}
		return nil
	})
}

// modulePath returns the first three elements of the module path in a go.mod file, which omits a suffix such as /v2.
// It returns "" if the file cannot be read.
func modulePath(goMod string) string {
	data, err := os.ReadFile(goMod)
	if err != nil {
		return ""
	}
	for line := range strings.Lines(string(data)) {
		if path, ok := strings.CutPrefix(strings.TrimSpace(line), "module "); ok {
			parts := strings.Split(strings.Trim(strings.TrimSpace(path), `"`), "/")
			return strings.Join(parts[:min(len(parts), 3)], "/")
		}
	}
	return ""
}
