package cmd

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/fleet"
)

func TestVerbosity_ChangesOnlyTheAmountOfText(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	const logs, dials = "../testdata/logs/two-bootstrapped-join", "../testdata/dial/billing"
	dir := t.TempDir()
	earlier, a, b := filepath.Join(dir, "earlier.json"), filepath.Join(dir, "a.zip"), filepath.Join(dir, "b.zip")
	zlog(t, "", logs, "-o", earlier)
	zlog(t, "", "bundle", logs, "-o", a)
	zlog(t, "", "bundle", dials, "-o", b)

	commands := map[string]struct {
		args       []string
		quietLines int
	}{
		"diagnose":         {[]string{logs}, 1},
		"after":            {[]string{"--after", earlier, "../testdata/logs/healthy-join"}, 1},
		"several bundles":  {[]string{a, b}, 1},
		"demo":             {[]string{"demo"}, 1},
		"dial":             {[]string{"dial", "billing", dials}, 1},
		"dialed services":  {[]string{"dial", dials}, 1},
		"timeline":         {[]string{"timeline", logs}, 2}, // the date and the incident
		"state":            {[]string{"state", logs}, 1},
		"preflight":        {[]string{"preflight", "--joiner", "ctrl2", logs}, 1},
		"explain message":  {[]string{"explain", "timeout"}, 1},
		"explain position": {[]string{"explain", logs + "/ctrl2.log:58"}, 1},
		"explain finding":  {[]string{"explain", "two-bootstrapped-clusters-joined", logs}, 1},
		"report":           {[]string{"report", logs, "-o", filepath.Join(dir, "r.md")}, 0},
		"bundle":           {[]string{"bundle", logs, "-o", filepath.Join(dir, "c.zip")}, 0},
	}

	for name, tt := range commands {
		t.Run(name, func(t *testing.T) {
			run := func(flags ...string) (text string, code int) {
				out, errs, code := zlog(t, "", slices.Concat(tt.args, flags)...)
				return out + errs, code
			}

			normal, code := run()
			quiet, quietCode := run("-q")
			verbose, verboseCode := run("-v")

			if strings.Count(quiet, "\n") != tt.quietLines || len(normal) <= len(quiet) || len(verbose) <= len(normal) {
				t.Errorf("-q:\n%s\ndefault:\n%s\n-v:\n%s", quiet, normal, verbose)
			}
			if quietCode != code || verboseCode != code {
				t.Errorf("exit status %d with -q, %d by default and %d with -v", quietCode, code, verboseCode)
			}
			if _, code := run("-q", "-v"); code != exitError {
				t.Errorf("exit status %d with both flags", code)
			}
		})
	}
}

func TestVerbosity_Fleet(t *testing.T) {
	t.Parallel()
	clusters := []fleet.Cluster{{
		Name: "east", Verdict: diagnosis.NotAssessable, Error: "no response", Stored: 1200, Nodes: []string{"ctrl1"},
	}}
	text := func(e env) string {
		var out bytes.Buffer
		e.out = &out
		if err := e.printFleet(clusters); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}
	if got, want := text(env{quiet: true}), "1 cluster could not be assessed\n"; got != want {
		t.Errorf("-q: %q, want %q", got, want)
	}
	if added, ok := strings.CutPrefix(text(env{verbose: true}), text(env{})); !ok || !strings.Contains(added, "1,200  ctrl1") {
		t.Errorf("-v adds %q", added)
	}
}

func TestVerbosity_VerboseIsTheNextScreen(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	dir := filepath.Join(networkFixtures, "site-uplink-down")
	out, _, _ := zlog(t, "", dir, "--verbose")
	if n := strings.Count(out, "\n"); n > 160 || strings.Contains(out, "works-again") {
		t.Errorf("%d lines, or the name of a row:\n%s", n, out)
	}
	if out, _, _ = zlog(t, "", "rules", "trace", "uplink-down", dir); !strings.Contains(out, "- works-again: ") {
		t.Errorf("the trace lacks the rows:\n%s", out)
	}
}
