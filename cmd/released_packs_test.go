package cmd

import (
	"archive/zip"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
)

// releasedPack returns the rule files in the pack.zip of a directory, as a user's copy of them.
func releasedPack(t *testing.T, dir string) []rules.File {
	archive, err := zip.OpenReader(filepath.Join(dir, "pack.zip"))
	must(t, err)
	defer archive.Close()

	texts := map[string]string{}
	for _, f := range archive.File {
		if !f.FileInfo().IsDir() {
			text, err := fs.ReadFile(archive, f.Name)
			must(t, err)
			texts[f.Name] = string(text)
		}
	}

	var files []rules.File
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		at := len(files)
		if name == "rules.yaml" {
			at = 0
		}
		files = slices.Insert(files, at, rules.File{Name: "copy/" + name, Text: texts[name]})
	}
	return files
}

// A pack uses every key and refers to every rule of its release, so it stands for any file that users wrote then.
func TestReleased_CopyOfPackLoads(t *testing.T) {
	t.Parallel()
	all, _ := filepath.Glob(releasedDir + "*/pack.zip")
	for _, file := range testscope.Choose([]string{releasedDir + latestRelease + "/pack.zip"}, all) {
		if _, err := builtin.Load(builtinPack, releasedPack(t, filepath.Dir(file))); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}
