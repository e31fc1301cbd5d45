package rules

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// loadPack loads the built-in rules.
func loadPack(t *testing.T) *Set {
	t.Helper()
	names, err := filepath.Glob("../pack/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var files []File
	var all []string
	for _, n := range append([]string{"../rules.yaml"}, names...) {
		data, err := os.ReadFile(n)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, File{Name: filepath.Base(n), Text: string(data), Builtin: true})
		for _, m := range regexp.MustCompile(`fact:([a-z-]+)`).FindAllStringSubmatch(string(data), -1) {
			all = append(all, m[1])
		}
	}
	set, err := Load(files, all)
	if err != nil {
		t.Fatal(err)
	}
	return set
}
