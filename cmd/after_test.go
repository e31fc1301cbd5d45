package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// copyLines copies lines from through to of a log, counted from 1, to a temporary directory and returns the new path.
func copyLines(t *testing.T, log string, from, to int) string {
	t.Helper()
	text, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	lines := bytes.SplitAfter(text, []byte("\n"))
	name := filepath.Join(t.TempDir(), filepath.Base(log))
	if err := os.WriteFile(name, bytes.Join(lines[from-1:min(to, len(lines))], nil), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestAfter_ReportsStatusOfEarlierFindings(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	log := "../testdata/logs/quorum-loss/ctrl1.log"
	old := filepath.Join(t.TempDir(), "old.json")
	ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
	run := func(want int, args ...string) string {
		t.Helper()
		out, errs, code := zlog(t, "", args...)
		if code != want {
			t.Fatalf("%v: exit status %d, want %d: %s%s", args, code, want, out, errs)
		}
		return out
	}

	run(exitFound, "diagnose", copyLines(t, log, 1, 290), "-o", old)
	run(exitOK, "bundle", copyLines(t, log, 1, 290), "-o", ticket)
	before := copyLines(t, log, 1, 290)
	dir := filepath.Dir(before)
	nested := filepath.Join(dir, "new-logs")
	must(t, os.Rename(filepath.Dir(copyLines(t, log, 291, 400)), nested))

	tests := []struct {
		name, earlier, log, want string
		code                     int
	}{
		{"recovery is logged", old, copyLines(t, log, 291, 400), "✔ Resolved: ", exitOK},
		{"earlier report in a bundle", ticket, copyLines(t, log, 291, 400), "✔ Resolved: ", exitOK},
		{"earlier log", before, log, "✔ Resolved: ", exitOK},
		{"earlier logs by a pattern", filepath.Join(dir, "*.log"), log, "✔ Resolved: ", exitOK},
		{"newer logs among the earlier", dir, nested, "✔ Resolved: ", exitOK},
		{"complete log", old, log, "ctrl1 applied a Raft entry", exitOK},
		{"errors continue", old, copyLines(t, log, 291, 300), "✘ Still present: ", exitFound},
		{"no newer lines", old, copyLines(t, log, 1, 290), "Export the current logs", exitError},
		{"another node's log", old, "../testdata/logs/quorum-loss/ctrl2.log", "Include the log from ctrl1", exitError},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			if got := run(c.code, "diagnose", "--after", c.earlier, c.log); !strings.Contains(got, c.want) {
				t.Errorf("want %q, got:\n%s", c.want, got)
			}
		})
	}

	for _, broken := range []string{copyLines(t, old, 1, 200), copyLines(t, old, 1, 1)} {
		if _, errs, code := zlog(t, "", "diagnose", "--after", broken, log); code != exitError || !strings.Contains(errs, "not a zlog JSON report or bundle") {
			t.Errorf("a truncated report was accepted: %d %s", code, errs)
		}
	}
}

func TestAfter_FollowsAnOutageWhoseLeadChanges(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for network, times := range map[string][2]string{
		"site-uplink-down":    {"31 Aug 11:30", "31 Aug 12:00"},
		"bind-policy-deleted": {"24 Aug 04:00", "24 Aug 05:00"},
	} {
		logs, earlier := "../testdata/networks/"+network, filepath.Join(t.TempDir(), "earlier.json")
		zlog(t, "", "report", logs, "--until", times[0], "-o", earlier)
		if out, _, code := zlog(t, "", "--after", earlier, logs, "--until", times[1]); code != exitFound || !strings.Contains(out, "Still present: ") {
			t.Errorf("%s, during the outage: status %d:\n%s", network, code, out)
		}
		if out, _, code := zlog(t, "", "--after", earlier, logs); code != exitOK || !strings.Contains(out, "Resolved: ") {
			t.Errorf("%s, after it: status %d:\n%s", network, code, out)
		} else if network == "bind-policy-deleted" && !strings.Contains(out, " succeeded") {
			t.Errorf("%s: no successful dial proves the recovery:\n%s", network, out)
		}
	}
}

// The end of another incident of the same members does not repair their data.
func TestAfter_DamageNeedsItsRepair(t *testing.T) {
	t.Parallel()
	old := filepath.Join(t.TempDir(), "old.json")
	zlog(t, "", "diagnose", "../testdata/logs/two-bootstrapped-join", "-o", old)
	withoutJoins := copyLines(t, "../testdata/logs/quorum-loss/ctrl1.log", 130, 400)
	if out, _, code := zlog(t, "", "diagnose", "--after", old, withoutJoins); code != exitError {
		t.Errorf("exit status %d, want %d:\n%s", code, exitError, out)
	}
}
