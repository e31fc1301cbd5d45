package cmd

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/follow"
)

// waitTimeout bounds how long a test waits for an expected event. It guards against hangs and does not measure speed.
const waitTimeout = 30 * time.Second

// syncBuffer collects the output of a concurrent run and lets a test wait for it.
type syncBuffer struct {
	mu      sync.Mutex
	text    bytes.Buffer
	written chan struct{}
}

func newSyncBuffer() *syncBuffer { return &syncBuffer{written: make(chan struct{}, 1)} }

func (s *syncBuffer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.text.Write(p)
	select {
	case s.written <- struct{}{}:
	default:
	}
	return len(p), nil
}

func (s *syncBuffer) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text.String()
}

// wait blocks until text has been written.
func (s *syncBuffer) wait(t testing.TB, text string) {
	t.Helper()
	net := time.After(waitTimeout)
	for !strings.Contains(s.String(), text) {
		select {
		case <-s.written:
		case <-net:
			t.Fatalf("timed out waiting for %q; output:\n%s", text, s)
		}
	}
}

// followRun is diagnose --follow running in a goroutine.
type followRun struct {
	out, err *syncBuffer
	cancel   context.CancelFunc
	done     chan int
}

func startFollow(t testing.TB, in io.Reader, args ...string) *followRun {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	f := &followRun{out: newSyncBuffer(), err: newSyncBuffer(), cancel: cancel, done: make(chan int, 1)}
	go func() {
		f.done <- newEnv(in, f.out, f.err, builtinPack).run(ctx, append([]string{"diagnose", "--follow", "--no-ignore"}, args...))
	}()
	t.Cleanup(func() { f.stop(t) })
	return f
}

// stop cancels the run as Ctrl-C does, and returns the exit code that it would have had without the signal.
func (f *followRun) stop(t testing.TB) int {
	t.Helper()
	f.cancel()
	return f.waitForExit(t)
}

func (f *followRun) waitForExit(t testing.TB) int {
	t.Helper()
	select {
	case code := <-f.done:
		f.done <- code
		return code
	case <-time.After(waitTimeout):
		t.Fatalf("timed out waiting for the run to exit; output:\n%s%s", f.out, f.err)
		return 0
	}
}

// events parses the JSON output into the events and the final report.
func (f *followRun) events(t testing.TB) (events []follow.Event, report *diagnosis.Result) {
	t.Helper()
	for line := range strings.Lines(f.out.String()) {
		var e struct {
			follow.Event
			Report *diagnosis.Result `json:"report"`
		}
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatalf("%v: %s", err, line)
		}
		if e.Report != nil {
			report = e.Report
		} else {
			events = append(events, e.Event)
		}
	}
	return events, report
}

func formatEvents(events []follow.Event) string {
	var out []string
	for _, e := range events {
		out = append(out, e.Event+" "+e.Diagnosis.ID)
	}
	return strings.Join(out, ", ")
}

// fixtureLines returns the lines of one log in a fixture.
func fixtureLines(t testing.TB, name, file string) []string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("..", "testdata", "logs", name, file))
	if err != nil {
		t.Fatal(err)
	}
	return slices.Collect(strings.Lines(string(data)))
}

// appendTo appends text to a file, creating it if necessary.
func appendTo(t testing.TB, name string, text ...string) {
	t.Helper()
	f, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteString(strings.Join(text, "")); err != nil {
		t.Fatal(err)
	}
}

// quorumLoss returns ctrl1's log from the quorum-loss fixture. The loss of quorum is certain after log[:lost], and the
// recovery after log[:back].
func quorumLoss(t testing.TB) (log []string, lost, back int) {
	log = fixtureLines(t, "quorum-loss", "ctrl1.log")
	for i, l := range log {
		switch {
		case lost == 0 && strings.Contains(l, `"time":"2026-11-22T19:35:0`):
			lost = i
		case back == 0 && strings.Contains(l, `"time":"2026-11-22T19:35:4`):
			back = i + 1
		}
	}
	if lost == 0 || back == 0 {
		t.Fatal("the case has changed")
	}
	return log, lost, back
}

func TestFollow_IncidentOpensAndResolvesOnce(t *testing.T) {
	t.Parallel()
	log, lost, back := quorumLoss(t)
	dir := t.TempDir()
	for _, n := range []string{"ctrl2.log", "ctrl3.log"} {
		all := fixtureLines(t, "quorum-loss", n)
		appendTo(t, filepath.Join(dir, n), all[:len(all)/2]...)
	}
	name := filepath.Join(dir, "ctrl1.log")
	appendTo(t, name, log[:lost]...)
	f := startFollow(t, nil, "-o", "json", dir)
	f.out.wait(t, `{"event":"open","diagnosis":{"id":"quorum-loss"`)
	if s := f.out.String(); strings.Contains(s, "resolved") {
		t.Errorf("resolved though no leader was elected:\n%s", s)
	}
	appendTo(t, name, log[lost:back]...)
	f.out.wait(t, `{"event":"resolved"`)
	appendTo(t, name, log[back:]...)
	if code := f.stop(t); code != exitFound {
		t.Errorf("exit code %d, want %d; stderr: %s", code, exitFound, f.err)
	}
	events, report := f.events(t)
	if got := formatEvents(events); strings.Count(got, "open quorum-loss") != 1 || strings.Count(got, "resolved quorum-loss") != 1 {
		t.Error(got)
	}
	if report == nil || len(report.Diagnoses) == 0 || report.Diagnoses[0].ID != "quorum-loss" {
		t.Errorf("the closing report is %+v", report)
	}
}

func TestFollow_PipeEndsWithReport(t *testing.T) {
	t.Parallel()
	log, lost, _ := quorumLoss(t)
	in, w := io.Pipe()
	f := startFollow(t, in)
	for _, l := range log[:lost] {
		if _, err := io.WriteString(w, l); err != nil {
			t.Fatal(err)
		}
	}
	f.out.wait(t, "OPEN     critical  ")
	w.Close()
	f.waitForExit(t)
	if !strings.Contains(f.out.String(), "✘ ") {
		t.Errorf("no closing report:\n%s", f.out)
	}
}

// Following files as they grow must produce the same final report as reading them at once.
func TestFollow_FinalReportMatchesDiagnose(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	for _, name := range []string{"quorum-loss", "two-bootstrapped-join", "healthy-text", "disk-full", "config-malformed"} {
		t.Run(name, func(t *testing.T) {
			files := fixtureLogs(t, name)
			dir := t.TempDir()
			want := asJSON(t, analyzeFiles(t, files).Result, filepath.Join("..", "testdata", "logs", name))
			for _, file := range files {
				all := fixtureLines(t, name, filepath.Base(file))
				appendTo(t, filepath.Join(dir, filepath.Base(file)), all[:len(all)/2]...)
			}
			whole := startFollow(t, nil, "-o", "json", dir)
			for _, file := range files {
				all := fixtureLines(t, name, filepath.Base(file))
				appendTo(t, filepath.Join(dir, filepath.Base(file)), all[len(all)/2:]...)
			}
			whole.stop(t) // stopping reads everything that was written before
			_, report := whole.events(t)
			if got := asJSON(t, report, dir); got != want {
				t.Errorf("followed:\n%s\nread:\n%s", got, want)
			}
		})
	}
}

// The order of nodes must not depend on the order in which their lines arrive.
func TestFollow_NodesInCommandLineOrder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	var args []string
	for _, n := range []string{"ctrl3.log", "ctrl1.log", "ctrl2.log"} {
		args = append(args, filepath.Join(dir, n))
	}
	appendTo(t, args[1], fixtureLines(t, "quorum-loss", "ctrl1.log")...)
	f := startFollow(t, nil, append([]string{"-o", "json"}, args...)...)
	f.err.wait(t, "ctrl2.log")
	appendTo(t, args[2], fixtureLines(t, "quorum-loss", "ctrl2.log")...)
	appendTo(t, args[0], fixtureLines(t, "quorum-loss", "ctrl3.log")...)
	f.stop(t)
	_, report := f.events(t)
	if got, want := asJSON(t, report, dir), asJSON(t, analyzeFiles(t, args).Result, dir); got != want {
		t.Errorf("followed:\n%s\nread:\n%s", got, want)
	}
}

// asJSON returns a report as JSON, with the logs' directory replaced by a placeholder.
func asJSON(t *testing.T, r *diagnosis.Result, dir string) string {
	t.Helper()
	if r == nil {
		t.Fatal("no report")
	}
	data, err := json.MarshalIndent(r, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(data), dir, "DIR")
}

// BenchmarkFollow measures the latency from writing a line to printing its finding, in a three-node cluster that
// already has an incident.
func BenchmarkFollow(b *testing.B) {
	log, lost, _ := quorumLoss(b)
	var took []time.Duration
	for range b.N {
		dir := b.TempDir()
		for _, n := range []string{"ctrl2.log", "ctrl3.log"} {
			all := fixtureLines(b, "quorum-loss", n)
			appendTo(b, filepath.Join(dir, n), all[:len(all)/2]...)
		}
		name := filepath.Join(dir, "ctrl1.log")
		appendTo(b, name, log[:lost]...)
		f := startFollow(b, nil, dir)
		f.out.wait(b, "quorum")
		began := time.Now()
		appendTo(b, name, diskFullLine)
		f.out.wait(b, "full")
		took = append(took, time.Since(began))
		f.stop(b)
	}
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "ms/median")
	b.ReportMetric(float64(took[len(took)*95/100].Microseconds())/1000, "ms/p95")
}

// diskFullLine is a log line that produces a finding on its own.
const diskFullLine = `{"level":"error","msg":"x","error":"write /x: no space left on device","func":"x","time":"2026-11-22T19:35:10.401Z"}` + "\n"
