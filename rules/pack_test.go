package rules

import (
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"testing"

	"go.yaml.in/yaml/v4"
)

// loadPack returns the built-in rules. Tests share the set and must not modify it.
func loadPack(t *testing.T) *Set {
	t.Helper()
	set, err := loadPackOnce()
	if err != nil {
		t.Fatal(err)
	}
	return set
}

var loadPackOnce = sync.OnceValues(func() (*Set, error) {
	names, err := filepath.Glob("../pack/*/*.yaml")
	if err != nil {
		return nil, err
	}
	var files []File
	var all []string
	for _, n := range append([]string{"../rules.yaml"}, names...) {
		data, err := os.ReadFile(n)
		if err != nil {
			return nil, err
		}
		files = append(files, File{Name: filepath.Base(n), Text: string(data), Builtin: true})
		for _, m := range regexp.MustCompile(`fact:([a-z-]+)`).FindAllStringSubmatch(string(data), -1) {
			all = append(all, m[1])
		}
	}
	return Load(files, all)
})

// parsePack returns the YAML of each built-in rule file, by its path.
func parsePack(t *testing.T) map[string]*yaml.Node {
	t.Helper()
	names, err := filepath.Glob("../pack/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}

	documents := map[string]*yaml.Node{}
	for _, name := range append(names, "../rules.yaml") {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}

		documents[name] = &yaml.Node{}
		if err := yaml.Unmarshal(data, documents[name]); err != nil {
			t.Fatal(err)
		}
	}
	return documents
}
