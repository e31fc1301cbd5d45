package follow

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"time"
)

// recorder is a Follower together with the data and errors that it has delivered.
type recorder struct {
	f      *Follower
	text   map[*File]*strings.Builder
	errors []string
	names  []string
}

func newRecorder(t *testing.T, opt Options) *recorder {
	t.Helper()
	w := &recorder{text: map[*File]*strings.Builder{}}
	if opt.Pipes == nil {
		opt.Names = func() []string { return w.names }
	}
	w.f = New(t.Context(), opt, Sink{
		Open:  func(f *File) int64 { w.text[f] = &strings.Builder{}; return 0 },
		Data:  func(f *File, p []byte) error { w.text[f].Write(p); return nil },
		Moved: func(*File, string) {},
		Ended: func(*File) {},
		Error: func(name string, err error) { w.errors = append(w.errors, name+": "+err.Error()) },
	})
	t.Cleanup(w.f.Close)
	return w
}

// read rescans and reads all files to their end.
func (r *recorder) read() {
	for r.f.Rescan(); r.f.Read(); {
	}
}

// readUntil waits for notifications and reads until done returns true.
func (r *recorder) readUntil(t *testing.T, what string, done func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for !done() {
		if r.f.Wait(ctx, 0); ctx.Err() != nil {
			t.Fatalf("timed out waiting for %s; errors: %q", what, r.errors)
		}
		r.f.Read()
	}
}

func (r *recorder) all() string {
	var s string
	for _, b := range r.text {
		s += b.String()
	}
	return s
}

func appendToFile(t *testing.T, name, text string) {
	t.Helper()
	f, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteString(text); err != nil {
		t.Fatal(err)
	}
}

func TestFollower_WriteEndsWait(t *testing.T) {
	dir := t.TempDir()
	log := filepath.Join(dir, "a.log")
	appendToFile(t, log, "one\n")
	for name, failure := range map[string]string{"notified": "", "polled": "no notifications here"} {
		t.Run(name, func(t *testing.T) {
			w := newRecorder(t, Options{})
			w.names = []string{log}
			if failure != "" {
				w.f.watcher.fallBackToPolling(failure)
			}
			w.read()
			before := len(w.all())
			appendToFile(t, log, "two\n")
			w.readUntil(t, "the second line", func() bool { return len(w.all()) == before+4 })
			if (w.f.PollingReason() != "") != (failure != "") {
				t.Errorf("polling reason = %q", w.f.PollingReason())
			}
		})
	}
}

func TestFollower_FollowsSymlink(t *testing.T) {
	dir, elsewhere := t.TempDir(), t.TempDir()
	link, log := filepath.Join(dir, "a.log"), filepath.Join(elsewhere, "real.log")
	appendToFile(t, log, "one\n")
	if err := os.Symlink(log, link); err != nil {
		t.Skipf("symbolic links are unsupported: %v", err)
	}
	w := newRecorder(t, Options{})
	w.names = []string{link}
	w.read()
	appendToFile(t, log, "two\n")
	w.readUntil(t, "the second line", func() bool { return w.all() == "one\ntwo\n" })
}

func TestFollower_RereadsOverwrittenFile(t *testing.T) {
	log := filepath.Join(t.TempDir(), "a.log")
	appendToFile(t, log, "one\ntwo\n")
	w := newRecorder(t, Options{})
	w.names = []string{log}
	w.read()
	if err := os.WriteFile(log, []byte("three\nfour\nfive\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	w.read()
	if len(w.text) != 2 || len(w.all()) != len("one\ntwo\nthree\nfour\nfive\n") {
		t.Errorf("%d files, %q", len(w.text), w.all())
	}
}

func TestFollower_ContinuesInCopyThatReplacesFile(t *testing.T) {
	for replacement, want := range map[string]string{
		"one\ntwo\n":         "one\ntwo\n",
		"one\ntwo\nthree\n":  "one\ntwo\nthree\n",
		"one\n":              "one\ntwo\none\n",
		"uno\ndos\ncuatro\n": "one\ntwo\nuno\ndos\ncuatro\n",
	} {
		log, staged := filepath.Join(t.TempDir(), "a.log"), filepath.Join(t.TempDir(), "staged")
		appendToFile(t, log, "one\ntwo\n")
		w := newRecorder(t, Options{})
		w.names = []string{log}
		w.read()
		appendToFile(t, staged, replacement)
		if err := os.Rename(staged, log); err != nil {
			t.Fatal(err)
		}
		w.read()
		if len(w.all()) != len(want) {
			t.Errorf("replaced by %q: read %q, want %q", replacement, w.all(), want)
		}
	}
}

func TestFollower_ReportsErrorOnce(t *testing.T) {
	dir := t.TempDir()
	w := newRecorder(t, Options{})
	w.names = []string{dir, filepath.Join(dir, "none")}
	w.read()
	w.read()
	if len(w.errors) != 1 || !strings.Contains(w.errors[0], "no longer a regular file") {
		t.Errorf("%q", w.errors)
	}
}

func TestFollower_ReportsPipeErrors(t *testing.T) {
	broken := io.MultiReader(strings.NewReader("two\n"), iotest.ErrReader(errors.New("the disk is on fire")))
	w := newRecorder(t, Options{Pipes: []Pipe{{"a", strings.NewReader("one\n")}, {"b", iotest.OneByteReader(broken)}, {Name: filepath.Join(t.TempDir(), "none")}}})
	w.readUntil(t, "the end", w.f.Ended)
	if got := w.all(); len(got) != 8 || len(w.errors) != 2 || !strings.Contains(strings.Join(w.errors, " "), "on fire") {
		t.Errorf("%q, %q", got, w.errors)
	}
}

func TestFollower_RecreatedFileIsNewDespiteSharedPrefix(t *testing.T) {
	dir := t.TempDir()
	log, other := filepath.Join(dir, "a.log"), filepath.Join(dir, "b.log")
	appendToFile(t, log, "one\n")
	appendToFile(t, other, "full\n")
	w := newRecorder(t, Options{})
	w.names = []string{log, other}
	w.read()
	if err := os.Remove(log); err != nil {
		t.Fatal(err)
	}
	w.read() // notice the removal before the new file exists
	appendToFile(t, log, "full\n")
	w.read()
	if len(w.text) != 3 || len(w.all()) != len("one\nfull\nfull\n") {
		t.Errorf("%d files, %q", len(w.text), w.all())
	}
}
