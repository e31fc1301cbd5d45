package cmd

import (
	"archive/zip"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// releasedTexts returns the text of each rule file of a release. A release has either its differences from the previous
// one or a whole pack.
func releasedTexts(t *testing.T, release string) map[string]string {
	file, err := os.Open(releasedDir + release + "/pack.diff.gz")
	if errors.Is(err, fs.ErrNotExist) {
		return readPackArchive(t, releasedDir+release+"/pack.zip")
	}
	must(t, err)
	defer file.Close()

	reader, err := gzip.NewReader(file)
	must(t, err)
	diff, err := io.ReadAll(reader)
	must(t, err)

	texts := releasedTexts(t, releases[slices.Index(releases, release)-1])
	applyDiff(t, texts, string(diff))
	return texts
}

func readPackArchive(t *testing.T, name string) map[string]string {
	archive, err := zip.OpenReader(name)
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
	return texts
}

// @@ -12,0 +13,2 @@
var hunkHeader = regexp.MustCompile(`^@@ \S+ \+(\d+)(,0)?`)

// applyDiff changes texts as the output of "git diff-tree -U0" says.
func applyDiff(t *testing.T, texts map[string]string, diff string) {
	for _, section := range strings.Split("\n"+diff, "\ndiff --git a/")[1:] {
		name, _, _ := strings.Cut(section, " ")
		lines := strings.Split(texts[name], "\n")

		at := -1 // the index in lines, from the first hunk on
		for line := range strings.SplitSeq(section, "\n") {
			switch header := hunkHeader.FindStringSubmatch(line); {
			case header != nil:
				at, _ = strconv.Atoi(header[1])
				if header[2] == "" { // a hunk that adds nothing names the line before it
					at--
				}
			case at >= 0 && strings.HasPrefix(line, "+"):
				lines = slices.Insert(lines, at, line[1:])
				at++
			case at >= 0 && strings.HasPrefix(line, "-"):
				if at >= len(lines) || lines[at] != line[1:] {
					t.Fatalf("%s:%d: the previous release does not have %q", name, at+1, line[1:])
				}
				lines = slices.Delete(lines, at, at+1)
			}
		}

		texts[name] = strings.Join(lines, "\n")
		if texts[name] == "" {
			delete(texts, name)
		}
	}
}

func TestReleased_DiffRebuildsPack(t *testing.T) {
	t.Parallel()
	texts := map[string]string{"edited": "a\nb\nc\nd\n", "removed": "x\n", "same": "y\n"}
	applyDiff(t, texts, `diff --git a/added b/added
--- /dev/null
+++ b/added
@@ -0,0 +1 @@
+z
diff --git a/edited b/edited
--- a/edited
+++ b/edited
@@ -1 +1,2 @@
-a
+A
+- item
@@ -3 +3,0 @@ b
-c
@@ -4,0 +5 @@ d
+e
diff --git a/removed b/removed
--- a/removed
+++ /dev/null
@@ -1 +0,0 @@
-x
`)

	want := map[string]string{"added": "z\n", "edited": "A\n- item\nb\nd\ne\n", "same": "y\n"}
	if !maps.Equal(texts, want) {
		t.Errorf("got %q, want %q", texts, want)
	}
}
