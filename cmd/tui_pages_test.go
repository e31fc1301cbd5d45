package cmd

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/tui"
)

func (d *tuiDriver) text() string { return ansi.Strip(d.m.View()) }

// For every fixture with a problem, an 80x24 screen must show the headline, the lanes, the selected key evidence and
// the first step. Enter must show that line with up to four lines of context above it. In the few cases that leave no
// room, the lanes give way to the whole step, and the evidence may follow it.
func TestTUI_FirstScreenShowsFindingEvidenceAndStep(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	dirs, err := filepath.Glob(filepath.Join("..", "testdata", "logs", "*"))
	if err != nil {
		t.Fatal(err)
	}
	crowded := map[string]bool{
		"all-moved-v2.0.3": true, "certificate-expired": true, "standalone-is-added-v1.5.4": true,
		"never-joined-v2.0.3": true, "never-joined-v2.1.0-pre2": true, "disk-full": true,
		"router-of-another-network-v1.3.3": true, "added-and-stopped-v2.0.0": true, "certificate-expired-2.0": true,
	}

	seen := 0
	for _, dir := range dirs {
		_, l, last := loadTUI(t, false, nil, dir)
		if last.Result.Verdict != diagnosis.Problem {
			continue
		}
		seen++

		s := newTUIDriver(t, l, last, tui.Options{})
		s.resize(80, 24)
		got := s.text()

		for _, want := range []string{`^[✘●] \w`, `(?m)^▌.*\w`, `(?m)^[ ▌]1\. \w`} {
			if !regexp.MustCompile(want).MatchString(got) {
				t.Errorf("%s: %s is not on the first screen:\n%s", dir, want, got)
			}
		}

		if crowded[filepath.Base(dir)] {
			step := last.Result.Diagnoses[0].Remediation[0]
			if filepath.Base(dir) == "router-of-another-network-v1.3.3" { // it quotes both ends, and its command has 4 lines
				step.Command = ""
			}
			if words := strings.Fields(step.Do + " " + step.Danger + " " + step.Command); !strings.Contains(got, words[len(words)-1]) {
				t.Errorf("%s: the end of the first step is not on the first screen:\n%s", dir, got)
			}
		} else if last.Result.Diagnoses[0].ID == "two-bootstrapped-clusters-joined" {
			// The errors that the operator saw, or else the join, take the place of the lanes.
			if !regexp.MustCompile(`log not found|leadership lost|ctrl1 adds ctrl2|[━█]{15}`).MatchString(got) {
				t.Errorf("%s: neither the error nor a lane is on the first screen:\n%s", dir, got)
			}
		} else if len(last.Result.Timeline.Lanes) > 0 && last.Result.Timeline.To.Sub(last.Result.Timeline.From.Time) > time.Second &&
			!regexp.MustCompile(`(?m)^ \S.{8,30} +[│━≈█╳┅]{15}`).MatchString(got) {
			t.Errorf("%s: no lane is on the first screen:\n%s", dir, got)
		}

		if strings.Contains(got, "▌1. ") { // Enter would copy the step
			s.press("2")
		} else {
			s.press("enter")
		}

		rows := strings.Split(s.text(), "\n")
		first := slices.IndexFunc(rows, regexp.MustCompile(`^[▌ ]\d\d:\d\d:\d\d|^[▌ ] {12}`).MatchString)
		at := slices.IndexFunc(rows, func(r string) bool { return strings.HasPrefix(r, "▌") })
		line := regexp.MustCompile(`line (\d+) of`).FindStringSubmatch(s.text())
		if line == nil || at < 0 {
			t.Errorf("%s: Enter shows no line:\n%s", dir, s.text())
		} else if n, _ := strconv.Atoi(line[1]); at-first < min(4, n-1) {
			t.Errorf("%s: Enter shows the line without what is above it:\n%s", dir, s.text())
		}
	}

	if seen < 20 {
		t.Errorf("%d cases have a problem", seen)
	}
}

// A killed node logs nothing, so the log view has a row for the downtime. Enter on the evidence must jump there.
func TestTUI_DowntimeHasALogRow(t *testing.T) {
	t.Parallel()
	_, l, last := loadTUI(t, false, nil, fixtureLogs(t, "failover")...)
	s := newTUIDriver(t, l, last, tui.Options{})
	s.resize(80, 24)
	if got := s.text(); !strings.Contains(got, "19:36:13  ctrl1 exited without logging a shutdown") {
		t.Fatalf("the silent exit is not the key evidence:\n%s", got)
	}
	s.press("enter")
	rows := strings.Split(s.text(), "\n")
	for i, row := range rows {
		if strings.Contains(row, "‥ ctrl1 was down for 16s ‥") {
			if i < 11 || !strings.HasPrefix(rows[i-1], "▌19:36:13") {
				t.Errorf("the cursor is not at its last line, with four above it:\n%s", s.text())
			}
			return
		}
	}
	t.Errorf("the downtime has no row:\n%s", s.text())
}

// Compared with a healthy join, the first difference in the two-bootstrap fixture is the second bootstrap.
func TestTUI_CompareShowsFirstDifference(t *testing.T) {
	t.Parallel()
	_, l, last := loadTUI(t, false, nil, fixtureLogs(t, "two-bootstrapped-join")...)
	s := newTUIDriver(t, l, last, tui.Options{Load: func(path string) (*tui.Update, error) {
		c := &cobra.Command{}
		c.SetContext(context.Background())
		return testEnv(nil).loadComparison(context.Background(), c, inputFlags{}, path)
	}})
	s.resize(100, 40)
	s.press("c", filepath.Join("..", "testdata", "logs", "healthy-join"), "enter")
	if got := s.text(); !strings.Contains(strings.Join(strings.Fields(got), " "), "”: ctrl2 bootstrapped a Raft cluster.") {
		t.Errorf("wrong first difference:\n%s", got)
	}
}

// Plain output from a script can be the only evidence, so the log view must include it.
func TestTUI_UnparsedEvidenceIsInLogView(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "router.log")
	if err := os.WriteFile(file, []byte(strings.Repeat("waiting for https://\n", 3)), 0o600); err != nil {
		t.Fatal(err)
	}
	s, _, _ := loadTUI(t, false, nil, file)
	s.resize(80, 24)
	s.press("enter")
	if got := s.text(); !strings.Contains(got, "[2 Log]") || !strings.Contains(got, "waiting for https://") {
		t.Errorf("Enter does not jump to the evidence:\n%s", got)
	}
}
