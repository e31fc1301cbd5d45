package e2e

import (
	"bytes"
	"compress/gzip"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/bmatcuk/doublestar/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser"
)

var (
	arrivalSeed = flag.Uint64("arrival-seed", 1, "seed for TestInput_SameAnswerHoweverLinesArrive")
	arrivalLogs = flag.String("arrival-logs", "testdata/{logs,networks,tunnelers}/*", "its directories of logs, as a glob")
)

// A wholeLog is the log of one node, with the time of the record that each line belongs to.
type wholeLog struct {
	name          string
	lines         []string
	times         []time.Time
	continuations []int // the lines that are part of the previous record
}

func (l *wholeLog) text(from, to int) string { return strings.Join(l.lines[from:to], "") }

// cuts returns two line numbers, in order. They are often close together, and often within a record.
func (l *wholeLog) cuts(r *rand.Rand) (int, int) {
	a, b := r.IntN(len(l.lines)), r.IntN(len(l.lines))
	if len(l.continuations) > 0 && r.IntN(2) == 0 {
		a = l.continuations[r.IntN(min(len(l.continuations), 12))]
	}
	if r.IntN(2) == 0 {
		b = min(a+r.IntN(5), len(l.lines)-1)
	}
	return min(a, b), max(a, b)
}

// readWholeLog reads a log, after the file that it has been rotated into, if there is one.
func readWholeLog(t *testing.T, path string) *wholeLog {
	l := &wholeLog{name: strings.TrimSuffix(filepath.Base(path), ".gz")}
	rotated, _ := filepath.Glob(strings.TrimSuffix(path, ".gz") + ".[0-9]*")
	slices.Reverse(rotated)
	for _, name := range append(rotated, path) {
		data, err := os.ReadFile(name)
		if z, zerr := gzip.NewReader(bytes.NewReader(data)); zerr == nil {
			data, err = io.ReadAll(z)
		}
		if err != nil {
			t.Fatal(err)
		}
		l.lines = slices.AppendSeq(l.lines, strings.Lines(string(data)))
	}
	l.times = make([]time.Time, len(l.lines))
	limits := parser.Limits{Calendar: parser.NewCalendar(time.Date(2026, 12, 31, 0, 0, 0, 0, time.UTC))}
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(l.text(0, len(l.lines))), limits)
	sources[0].Read(t.Context(), parser.Options{}, func(e *event.Event) {
		l.times[e.Line-1] = e.Time
		for i := 1; i < e.Lines; i++ {
			l.continuations = append(l.continuations, e.Line-1+i)
		}
	})
	for i := 1; i < len(l.times); i++ {
		l.times[i] = event.Later(l.times[i], l.times[i-1])
	}
	return l
}

// arrivalForms write logs into files, by name. The file "-" is standard input.
var arrivalForms = map[string]func(r *rand.Rand, logs []*wholeLog, files map[string]string){
	"rotated": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, l := range logs {
			a, b := l.cuts(r)
			files[l.name+".2"], files[l.name+".1"], files[l.name] = l.text(0, a), l.text(a, b), l.text(b, len(l.lines))
		}
	},
	"overlapped": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, l := range logs {
			a, b := l.cuts(r)
			if l.times[0].Equal(l.times[len(l.times)-1]) { // two hosts may fail to start with the same lines
				files[l.name] = l.text(0, len(l.lines))
				continue
			}
			files["first/"+l.name], files["second/"+l.name] = l.text(0, b+1), l.text(a, len(l.lines))
		}
	},
	"copied": func(_ *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, l := range logs {
			files[l.name] = l.text(0, len(l.lines))
			if len(slices.Compact(slices.Clone(l.times))) > 20 { // two hosts may log the same few lines
				files["copy/"+l.name] = files[l.name]
			}
		}
	},
	"appended": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, l := range logs {
			a, b := l.cuts(r)
			if l.times[b].Sub(l.times[a]) < 5*time.Second { // such a repeat cannot be told from a retry
				a = b + 1
			}
			files[l.name] = l.text(0, b+1) + l.text(a, len(l.lines))
		}
	},
	"newest-file-first": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, l := range logs {
			a, _ := l.cuts(r)
			files[l.name] = l.text(a, len(l.lines)) + l.text(0, a)
		}
	},
	"cat": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, i := range r.Perm(len(logs)) {
			files["-"] += strings.Join(logs[i].lines, "")
		}
	},
	"tail": func(r *rand.Rand, logs []*wholeLog, files map[string]string) {
		for _, i := range r.Perm(len(logs)) {
			files["-"] += "==> " + logs[i].name + " <==\n" + strings.Join(logs[i].lines, "") + "\n"
		}
	},
	"merged": func(_ *rand.Rand, logs []*wholeLog, files map[string]string) {
		type line struct {
			at   time.Time
			text string
		}
		var all []line
		for _, l := range logs {
			for i, text := range l.lines {
				all = append(all, line{l.times[i], strings.TrimSuffix(l.name, ".log") + ": " + text})
			}
		}
		slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
		var b strings.Builder
		for _, l := range all {
			b.WriteString(l.text)
		}
		files["-"] = b.String()
	},
}

// fileInName matches what tells two processes with one ID apart, which depends on the form.
var fileInName = regexp.MustCompile(` \([^()]*\)('s|\]| is stuck)`)

// describeIncidents returns the cause, status, times and place of each incident in r. The place is left out if names is
// not set.
func describeIncidents(r *diagnosis.Result, names bool) string {
	var lines []string
	for _, d := range r.Diagnoses {
		if !d.Alarming() || d.Role == diagnosis.Consequence {
			continue
		}
		line := fmt.Sprint(d.ID, " ", d.Status, " ", d.From.Format(time.Stamp), " ", d.Until.Format(time.Stamp))
		if names {
			line += fileInName.ReplaceAllString(fmt.Sprint(" ", d.Place, " ", d.Headline), "$1")
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func TestInput_SameAnswerHoweverLinesArrive(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	dirs, _ := doublestar.FilepathGlob(*arrivalLogs)
	if len(dirs) == 0 {
		t.Fatalf("no logs in %s", *arrivalLogs)
	}
	for n, dir := range dirs {
		var logs []*wholeLog
		paths, _ := filepath.Glob(filepath.Join(dir, "*.log*"))
		for _, path := range paths {
			if strings.HasSuffix(strings.TrimSuffix(path, ".gz"), ".log") {
				logs = append(logs, readWholeLog(t, path))
			}
		}
		if len(paths) == 0 {
			continue
		}
		want := zlogtest.Diagnose(t, "", paths...)
		for form, write := range arrivalForms {
			t.Run(filepath.Base(dir)+"/"+form, func(t *testing.T) {
				files := map[string]string{}
				write(rand.New(rand.NewPCG(*arrivalSeed, uint64(n))), logs, files)
				got := diagnoseFiles(t, files)
				names := form != "cat" || len(logs) > 1 && !got.HasLimitation(diagnosis.LinesUnattributed)
				if form == "merged" && len(logs) == 1 && want.Nodes[0].ID == "" { // only this form names the host
					names = false
				}
				if a, b := describeIncidents(got, names), describeIncidents(want, names); a != b {
					t.Errorf("got\n%s\nwant\n%s", a, b)
				}
			})
		}
	}
}

func diagnoseFiles(t *testing.T, files map[string]string) *diagnosis.Result {
	dir := t.TempDir()
	for name, text := range files {
		if text == "" {
			continue
		}
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if stdin, piped := files["-"]; piped {
		return zlogtest.Diagnose(t, stdin)
	}
	return zlogtest.Diagnose(t, "", dir)
}

func TestInput_EmptyListProvesNothing(t *testing.T) {
	t.Parallel()
	const members = "│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n│ ctrl2 │ tls:ctrl2:6262 │ true │ true │ v1.6.8 │ true │\n"
	for name, want := range map[string]diagnosis.Verdict{"ctrl1-members.txt": diagnosis.NotAssessable, "notes.txt": diagnosis.Healthy} {
		dir := t.TempDir()
		for name, text := range map[string]string{name: "", "ctrl2-members.txt": members} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if r := zlogtest.Diagnose(t, "", dir); r.Verdict != want {
			t.Errorf("with an empty %s: got %s, want %s", name, r.Verdict, want)
		}
	}
}
