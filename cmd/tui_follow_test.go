package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"testing"
	"time"

	"zlog/internal/watch/loader"
	"zlog/tui"
)

// followedLoader wraps a loader in follow mode and remembers its last update.
type followedLoader struct {
	t    *testing.T
	l    *loader.Loader
	last tui.Update
}

// waitUntil receives updates until condition returns true.
func (f *followedLoader) waitUntil(what string, condition func() bool) {
	f.t.Helper()
	late := time.After(time.Minute)
	for !condition() {
		select {
		case u, ok := <-f.l.Updates():
			if !ok {
				f.t.Fatalf("%s: it ended (%v)", what, f.last.Err)
			}
			f.last = u
		case <-late:
			f.t.Fatalf("%s: not after a minute; %d records", what, f.l.Log().Len())
		}
	}
}

// texts returns the text of every record, sorted.
func (f *followedLoader) texts() []string {
	var ids []uint32
	for row := range f.l.Log().Len() {
		ids = append(ids, f.l.Log().At(row))
	}
	var out []string
	for _, e := range f.l.Log().Events(ids) {
		out = append(out, e.Text)
	}
	sort.Strings(out)
	return out
}

// This test rotates a log by renaming and by truncation, and adds a new log. Each line must appear once, the finding
// must persist, and files that the TUI saves next to the logs must not be read.
func TestTUI_FollowsRotatedFiles(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	logs := fixtureLogs(t, "quorum-loss")
	data, err := os.ReadFile(logs[0])
	if err != nil {
		t.Fatal(err)
	}
	lines := bytes.SplitAfter(data, []byte("\n"))
	if len(lines) < 320 {
		t.Fatalf("only %d lines", len(lines))
	}
	dir := t.TempDir()
	name := filepath.Join(dir, "ctrl1.log")
	write := func(to *os.File, from, until int) {
		t.Helper()
		if _, err := to.Write(bytes.Join(lines[from:until], nil)); err != nil {
			t.Fatal(err)
		}
	}
	create := func(name string) *os.File {
		t.Helper()
		f, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { f.Close() })
		return f
	}
	old := create(name)
	write(old, 0, 80)

	l, stop := startTestLoader(t, true, nil, dir)
	defer stop()
	f := &followedLoader{t: t, l: l}
	f.waitUntil("the begin", func() bool { return l.Log().Len() == 80 && f.last.Live })

	if err := os.Rename(name, name+".1"); err != nil {
		t.Fatal(err)
	}
	now := create(name)
	write(old, 80, 100) // the writer has not reopened the log yet
	write(now, 100, 250)
	f.waitUntil("rotation by rename", func() bool { return l.Log().Len() == 250 })

	if err := now.Truncate(0); err != nil {
		t.Fatal(err)
	}
	write(now, 250, 310)
	f.waitUntil("rotation by truncation", func() bool { return l.Log().Len() == 310 })
	f.waitUntil("the answer", func() bool {
		return f.last.Result != nil && len(f.last.Result.Diagnoses) > 0 && f.last.Result.Diagnoses[0].ID == "quorum-loss"
	})

	second, err := os.ReadFile(logs[1])
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "zlog-view.log"), data, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := create(filepath.Join(dir, "ctrl2.log")).Write(second); err != nil {
		t.Fatal(err)
	}
	more := bytes.Count(second, []byte("\n"))
	f.waitUntil("a file that appears", func() bool { return l.Log().Len() == 310+more })
	f.waitUntil("both nodes", func() bool { return len(f.last.Result.Nodes) >= 2 && len(f.last.Result.Sources) == 2 })

	var want []string
	for _, line := range append(append([][]byte{}, lines[:310]...), bytes.SplitAfter(second, []byte("\n"))...) {
		if text := strings.TrimRight(string(line), "\n"); text != "" {
			want = append(want, text)
		}
	}
	sort.Strings(want)
	if got := f.texts(); strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("%d records, want %d: each line once", len(got), len(want))
	}
	if !f.last.Live {
		t.Error("it is not live any more")
	}
}
