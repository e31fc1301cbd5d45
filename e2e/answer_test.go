package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// TestTheFirstPageIsTheAnswer holds for every case that a terminal of 80 columns and 24 lines shows the cause, its proof and
// the first step, in plain words.
func TestTheFirstPageIsTheAnswer(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	cases, err := filepath.Glob(filepath.Join("testdata", "logs", "*"))
	if err != nil || len(cases) < 12 {
		t.Fatalf("%d cases (%v)", len(cases), err)
	}
	section := regexp.MustCompile(`(?m)^[A-Z][A-Z ]+[A-Z](  |$)`)
	jargon := regexp.MustCompile(`\b(critical|certain|likely|root.cause)\b`)
	for _, dir := range cases {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			r, _ := diagnoseDir(t, dir)
			_, out, _ := runZlog(t, "", "diagnose", dir)
			if at := section.FindStringIndex(out); at != nil {
				out = out[:at[0]]
			}
			if n := strings.Count(strings.TrimRight(out, "\n"), "\n") + 1; n > 23 {
				t.Errorf("%d lines:\n%s", n, out)
			}
			if word := jargon.FindString(out); word != "" {
				t.Errorf("%q needs a second reading:\n%s", word, out)
			}
			a := summary.Of(r)
			if a.Finding == nil {
				return
			}
			words := strings.Join(strings.Fields(out), " ")
			if strings.Contains(words, a.Finding.ID) {
				t.Errorf("the id of a rule on the first page:\n%s", out)
			}
			proved := 0
			for _, l := range a.Proof {
				if l.Says != "" && strings.Contains(words, l.Says) || l.Source != "" && strings.Contains(words, fmt.Sprintf("%s:%d ", filepath.Base(l.Source), l.Line)) {
					proved++
				}
			}
			if proved == 0 || proved < min(2, len(a.Proof)) {
				t.Errorf("%d of %d lines of proof:\n%s", proved, len(a.Proof), out)
			}
			if a.First != nil && !(strings.Contains(words, a.First.Do) && strings.Contains(out, strings.Split(a.First.Command, "\n")[0]) && strings.Contains(words, a.First.Danger)) {
				t.Errorf("no first step:\n%s", out)
			}
		})
	}
}

// TestTwoBootstraps_NeverJoinedGetsAdvice takes the logs of two controllers that each founded a cluster, up to the moment at which one was
// added to the other.
func TestTwoBootstraps_NeverJoinedGetsAdvice(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	dir := t.TempDir()
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		text, err := os.ReadFile(filepath.Join("testdata", "logs", "two-bootstrapped-join", name))
		if err != nil {
			t.Fatal(err)
		}
		before, _, joined := strings.Cut(string(text), `"time":"2026-11-22T19:32:20`)
		if !joined {
			t.Fatal(name, "tells of no join")
		}
		putFile(t, filepath.Join(dir, name), before[:strings.LastIndexByte(before, '\n')+1])
	}
	r, code := diagnoseDir(t, dir)
	if r.Verdict != diagnosis.Problem || code != 1 || len(r.Clusters) != 2 {
		t.Errorf("%s, exit status %d, %d clusters", r.Verdict, code, len(r.Clusters))
	}
	_, out, _ := runZlog(t, "", "diagnose", dir)
	for _, want := range []string{"clusters-never-joined", "ctrl1.log:13", "ziti edge list identities"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}
