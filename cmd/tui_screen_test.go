package cmd

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/loader"
	"zlog/parser"
	"zlog/tui"
)

var updateScreens = flag.Bool("update", false, "rewrite the golden screens of testdata/screens")

// tuiDriver runs the TUI model without a terminal, by sending it messages and reading its view.
type tuiDriver struct {
	t testing.TB
	m tea.Model
}

// send passes a message to the model and runs all resulting commands to completion.
func (d *tuiDriver) send(msg tea.Msg) {
	var cmd tea.Cmd
	d.m, cmd = d.m.Update(msg)
	d.runCmd(cmd)
}

func (d *tuiDriver) runCmd(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case nil, tea.QuitMsg:
	case tea.BatchMsg:
		for _, c := range msg {
			d.runCmd(c)
		}
	default:
		d.send(msg)
	}
}

func (d *tuiDriver) resize(w, h int) { d.send(tea.WindowSizeMsg{Width: w, Height: h}) }

func (d *tuiDriver) press(names ...string) {
	special := map[string]tea.KeyType{"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "space": tea.KeySpace, "down": tea.KeyDown, "home": tea.KeyHome, "right": tea.KeyRight}
	for _, n := range names {
		if k, ok := special[n]; ok {
			msg := tea.KeyMsg{Type: k}
			if k == tea.KeySpace {
				msg.Runes = []rune{' '}
			}
			d.send(msg)
			continue
		}
		for _, r := range n {
			d.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}})
		}
	}
}

func testEnv(stdin io.Reader) *env {
	return &env{in: stdin, out: io.Discard, err: io.Discard, pack: builtinPack, state: &runState{}}
}

// startTestLoader starts loading paths as zlog tui does. stop cancels and closes the loader.
func startTestLoader(t testing.TB, follow bool, stdin io.Reader, paths ...string) (l *loader.Loader, stop func()) {
	t.Helper()
	e, in, c := testEnv(stdin), &inputFlags{}, &cobra.Command{}
	in.register(e, c)
	ctx, cancel := context.WithCancel(context.Background())
	c.SetContext(ctx)
	opt := e.loaderOptions(c, in, follow, paths)
	opt.IgnoreFile = filepath.Join(t.TempDir(), ignoreFile)
	l = loader.Start(ctx, opt)
	return l, func() {
		cancel()
		_, _ = l.Close()
	}
}

// loadTUI reads logs to the end, and returns a TUI that shows them, their loader and its last update.
func loadTUI(t testing.TB, follow bool, stdin io.Reader, paths ...string) (*tuiDriver, *loader.Loader, tui.Update) {
	t.Helper()
	l, stop := startTestLoader(t, follow, stdin, paths...)
	t.Cleanup(stop)
	var last tui.Update
	for last = range l.Updates() {
		if last.Err != nil {
			t.Fatal(last.Err)
		}
	}
	return newTUIDriver(t, l, last, tui.Options{}), l, last
}

// newTUIDriver returns a TUI that shows the logs that l has loaded.
func newTUIDriver(t testing.TB, l *loader.Loader, last tui.Update, opt tui.Options) *tuiDriver {
	t.Helper()
	updates := make(chan tui.Update, 1)
	updates <- last
	close(updates)
	e := testEnv(nil)
	opt.Meaning = tui.MeaningFrom(l.Rules)
	opt.Updates, opt.Log, opt.RuleLines, opt.Report = updates, l.Log(), l.RuleLines, e.writeUnredacted
	opt.WriteTicket = func(ticket tui.Ticket, w io.Writer) (string, error) {
		return e.writeTicket(t.Context(), &inputFlags{limits: parser.DefaultLimits()}, l, ticket, w)
	}
	opt.Kinds = []string{"text", "json"}
	if opt.Dir == "" {
		opt.Dir = t.TempDir()
	}
	m := tui.New(opt)
	s := &tuiDriver{t, m}
	s.runCmd(m.Init())
	return s
}

// screenLogs returns the logs of a case in testdata/network, of a generated network, or else of a shared fixture.
func screenLogs(t *testing.T, name string) []string {
	t.Helper()
	for _, pattern := range []string{
		filepath.Join("testdata", "network", name, "*.log"),
		filepath.Join("..", "testdata", name, "*.log"),
		filepath.Join(networkFixtures, name, "*.gz"),
	} {
		if logs, _ := filepath.Glob(pattern); len(logs) > 0 {
			return logs
		}
	}
	return fixtureLogs(t, name)
}

// TestTUI_GoldenScreens compares every view of four fixtures with testdata/screens: at four sizes, in ASCII, and at a
// size that is too small. Screens are drawn after loading has finished, so they do not depend on timing.
func TestTUI_GoldenScreens(t *testing.T) {
	t.Parallel()

	walk := []struct {
		name string
		keys []string
	}{
		{"answer", []string{"1"}},
		{"all evidence", []string{"space"}},
		{"further down", []string{"space", "jjjj"}},
		{"log at the evidence", []string{"enter"}},
		{"line details", []string{"enter"}},
		{"log searched", []string{"esc", "/", "raft", "enter", "g"}},
		{"filter typed", []string{"f", "warn !refused"}},
		{"log filtered", []string{"enter", "g"}}, // go to the top, since the position after filtering depends on timing
		{"time", []string{"esc", "3"}},
		{"files", []string{"4"}},
		{"commands", []string{"1", ":", "rep"}},
		{"what to copy", []string{"esc", "y"}},
		{"help", []string{"esc", "?"}},
	}

	for _, name := range []string{"cluster-id-mismatch", "quorum-loss", "healthy-join", "link-down"} {
		_, l, last := loadTUI(t, false, nil, screenLogs(t, name)...)
		for _, profile := range []struct {
			w, h  int
			ascii bool
		}{{80, 24, false}, {120, 40, false}, {200, 50, false}, {50, 20, false}, {80, 24, true}, {1, 1, false}} {
			size := [2]int{profile.w, profile.h}
			title := fmt.Sprintf("%s-%dx%d", name, size[0], size[1]) + map[bool]string{true: "-ascii"}[profile.ascii]
			t.Run(title, func(t *testing.T) {
				s := newTUIDriver(t, l, last, tui.Options{ASCII: profile.ascii})
				s.resize(size[0], size[1])

				var b strings.Builder
				for _, w := range walk {
					if w.name == "log at the evidence" && last.Result.Verdict == diagnosis.Healthy { // there is none
						w.keys = []string{"2"}
					} else if w.name == "log at the evidence" { // the cursor may have passed it
						s.press("kkkk")
						for i := 0; i < 20 && !strings.Contains(ansi.Strip(s.m.View()), "Enter show in log"); i++ {
							s.press("j")
						}
					}
					s.press(w.keys...)

					fmt.Fprintf(&b, "== %s ==\n", w.name)
					view := ansi.Strip(s.m.View())
					for i, line := range strings.Split(view, "\n") {
						if n := ansi.StringWidth(line); n > size[0] {
							t.Errorf("%s: line %d is %d cells wide: %q", w.name, i, n, line)
						}
						if profile.ascii && strings.ContainsFunc(line, func(r rune) bool { return r > 0x7e }) {
							t.Errorf("%s: line %d is not ASCII: %q", w.name, i, line)
						}
						b.WriteString(strings.TrimRight(line, " ") + "\n")
					}
					if n := strings.Count(view, "\n") + 1; n > size[1] {
						t.Errorf("%s: %d lines", w.name, n)
					}
				}

				checkGolden(t, filepath.Join("testdata", "screens", title+".txt"), b.String())
			})
		}
	}
}

func checkGolden(t *testing.T, file, got string) {
	t.Helper()
	if *updateScreens {
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		a, b := strings.Split(got, "\n"), strings.Split(string(want), "\n")
		for i := range a {
			if i >= len(b) || a[i] != b[i] {
				t.Fatalf("%s:%d differs (go test ./cmd -run TestTUI -update rewrites it):\n got %q\nwant %q", file, i+1, a[i], append(b, "")[min(i, len(b))])
			}
		}
		t.Fatalf("%s is longer than what is drawn", file)
	}
}

// The TUI must show the same result as diagnose, for files and for a pipe.
func TestTUI_ResultMatchesDiagnose(t *testing.T) {
	t.Parallel()

	logs := fixtureLogs(t, "quorum-loss")
	_, _, u := loadTUI(t, false, nil, logs...)
	e, in, c := testEnv(nil), &inputFlags{}, &cobra.Command{}
	in.register(e, c)
	c.SetContext(t.Context())
	o, err := e.analyzeAndWarnUnreadable(c, in, logs)
	if err != nil {
		t.Fatal(err)
	}

	want, _ := json.Marshal(e.input.fillSteps(o.Result))
	got, _ := json.Marshal(u.Result)
	if !bytes.Equal(got, want) {
		t.Errorf("files: the TUI's result differs from that of diagnose")
	}

	data, err := os.ReadFile(logs[0])
	if err != nil {
		t.Fatal(err)
	}
	_, _, file := loadTUI(t, false, nil, logs[0])
	_, _, pipe := loadTUI(t, false, bytes.NewReader(data), "-")

	if a, b := len(file.Result.Diagnoses), len(pipe.Result.Diagnoses); a == 0 || a != b {
		t.Errorf("got %d diagnoses from a file and %d from a pipe", a, b)
	}
	for i := range pipe.Result.Diagnoses {
		a, b := file.Result.Diagnoses[i], pipe.Result.Diagnoses[i]
		if a.ID != b.ID || a.Summary != b.Summary || len(a.Evidence) != len(b.Evidence) {
			t.Errorf("got %s: %s from a file and %s: %s from a pipe", a.ID, a.Summary, b.ID, b.Summary)
		}
	}
}

// The index must have one record per event, and return the original text of each cited line.
func TestTUI_IndexHoldsEveryEvent(t *testing.T) {
	t.Parallel()

	for _, name := range []string{"quorum-loss", "healthy-text", "certificate-expired"} {
		t.Run(name, func(t *testing.T) {
			_, l, u := loadTUI(t, false, nil, fixtureLogs(t, name)...)

			events := 0
			for _, s := range u.Result.Sources {
				events += s.Events
			}
			if l.Log().Len() != events {
				t.Fatalf("%d records for %d events", l.Log().Len(), events)
			}

			for _, d := range u.Result.Diagnoses {
				for _, e := range d.Evidence {
					id, ok := l.Log().Find(e.Source, e.Line)
					if !ok {
						t.Errorf("%s:%d is not in the log", e.Source, e.Line)
						continue
					}
					if got := l.Log().Events([]uint32{id})[0]; !strings.HasPrefix(got.Text, strings.TrimSuffix(e.Text, "…")) && got.Text != e.Text {
						t.Errorf("%s:%d reads back as %.80q, want %.80q", e.Source, e.Line, got.Text, e.Text)
					}
					if row := l.Log().Row(id); l.Log().At(row) != id {
						t.Errorf("row %d of %s:%d is another record's", row, e.Source, e.Line)
					}
				}
			}

			for row := 1; row < l.Log().Len(); row++ {
				a, b := l.Log().CorrectedTime(l.Log().At(row-1)), l.Log().CorrectedTime(l.Log().At(row))
				if b.Before(a.Add(-5 * time.Second)) {
					t.Errorf("row %d is %s before the row above it", row, a.Sub(b))
				}
			}
		})
	}
}

// This test copies two commands of the two-bootstrap procedure. Without a terminal they go to a file.
func TestTUI_CopiesStepCommands(t *testing.T) {
	t.Parallel()
	_, l, last := loadTUI(t, false, nil, fixtureLogs(t, "two-bootstrapped-join")...)
	copied := func(navigate func(*tuiDriver)) string {
		dir := t.TempDir()
		s := newTUIDriver(t, l, last, tui.Options{Dir: dir})
		s.resize(80, 24)
		navigate(s)
		got, err := os.ReadFile(filepath.Join(dir, "zlog-copy.txt"))
		if err != nil {
			t.Fatalf("%v:\n%s", err, s.text())
		}
		return string(got)
	}

	steps := last.Result.Diagnoses[0].Remediation
	first := slices.IndexFunc(steps, func(s diagnosis.Step) bool { return s.Command != "" })
	got := copied(func(s *tuiDriver) { s.press("y", "c") })
	if !strings.HasSuffix(got, steps[first].Command+"\n") || strings.Contains(got, "Warning: ") {
		t.Errorf("the default command is %q, want that of step %s", got, steps[first].Number)
	}

	if slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return strings.Contains(s.Command, "<logs>") }) {
		t.Error("a command does not name the logs")
	}
	risky := slices.IndexFunc(steps, func(s diagnosis.Step) bool { return s.Command != "" && s.Danger != "" })
	if risky < 0 {
		t.Fatal("the remedy has no command with a warning")
	}
	got = copied(func(s *tuiDriver) {
		for i := 0; i < 20 && !strings.Contains(s.text(), "▌   b. "); i++ {
			s.press("j")
		}
		s.press("enter", "j", "j", "enter") // expands the alternative, and copies the part after its guard
	})
	if !strings.HasSuffix(got, steps[risky].Command+"\n") || !strings.Contains(got, "Warning: ") {
		t.Errorf("copied %q, want the command of step %s with its warning", got, steps[risky].Number)
	}
}

// The node's own log simply ends, but its peers report that connections to it are refused.
func TestTUI_UnreachableNodeIsDownInItsLane(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range fixtureLogs(t, "quorum-loss") {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var kept []byte // the lines from before the nodes restarted
		for line := range bytes.Lines(data) {
			if m := regexp.MustCompile(`"time":"([^"]+)"`).FindSubmatch(line); m == nil || string(m[1]) < "2026-11-22T19:35:10" {
				kept = append(kept, line...)
			}
		}
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(name)), kept, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	_, _, last := loadTUI(t, false, nil, dir)
	states := map[string]string{}
	for _, l := range last.Result.Timeline.Lanes {
		states[l.Node] = string(l.Spans[len(l.Spans)-1].State)
	}
	if states["ctrl2"] != "down" || states["ctrl3"] != "down" || states["ctrl1"] == "down" {
		t.Errorf("the lanes end with %v, want ctrl2 and ctrl3 down", states)
	}
}

// No goroutine or spool file may outlive the loader, even if it is stopped while a pipe is still open.
func TestTUI_LoaderLeaksNothing(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	before := runtime.NumGoroutine()

	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	defer w.Close()
	data, err := os.ReadFile(fixtureLogs(t, "quorum-loss")[0])
	if err != nil {
		t.Fatal(err)
	}
	go func() { _, _ = w.Write(data) }()

	l, stop := startTestLoader(t, false, r, "-")
	late := time.After(30 * time.Second)
	for found := false; !found; {
		select {
		case u, ok := <-l.Updates():
			if !ok {
				t.Fatal("loading stopped without a result")
			}
			found = u.Result != nil && len(u.Result.Diagnoses) > 0 && u.Live
		case <-late:
			t.Fatal("no answer from an open pipe")
		}
	}

	stop()

	if left, _ := filepath.Glob(filepath.Join(os.TempDir(), "zlog-spool-*")); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
	for deadline := time.Now().Add(10 * time.Second); runtime.NumGoroutine() > before; runtime.Gosched() {
		if time.Now().After(deadline) {
			buf := make([]byte, 1<<16)
			t.Fatalf("%d goroutines before, %d after:\n%s", before, runtime.NumGoroutine(), buf[:runtime.Stack(buf, true)])
		}
	}
}
