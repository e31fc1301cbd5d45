package e2e

import (
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The commands of the on-call guide must work in order, and print what it shows.
func TestDocs_OnCallGuide(t *testing.T) {
	root, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS("new-logs", os.DirFS(filepath.Join(root, "testdata/networks/site-uplink-down"))); err != nil {
		t.Fatal(err)
	}
	copyLogsUntil(t, "new-logs", "logs", regexp.MustCompile(`(?m)^.*(08-31T|Aug 31 )(1[2-9]|2)`))

	path := filepath.Join(root, "docs/on-call.md")
	checkPage(t, path, fence.ReplaceAllStringFunc(readText(t, path), func(block string) string {
		if m := fence.FindStringSubmatch(block); m[1] == "sh" {
			for command := range strings.Lines(m[2]) {
				if code, _, errOut := runZlog(t, "", strings.Fields(command)[1:]...); code > 1 {
					t.Errorf("%s: exit status %d: %s", command, code, errOut)
				}
			}
		}
		return replayPage(t, block, nil)
	}))
}

// copyLogsUntil decompresses each log in from into the new directory to, up to the first match of end.
func copyLogsUntil(t *testing.T, from, to string, end *regexp.Regexp) {
	t.Helper()
	logs, err := os.ReadDir(from)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(to, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, log := range logs {
		r, err := gzip.NewReader(strings.NewReader(readText(t, filepath.Join(from, log.Name()))))
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		saveFile(t, filepath.Join(to, strings.TrimSuffix(log.Name(), ".gz")), end.Split(string(text), 2)[0])
	}
}
