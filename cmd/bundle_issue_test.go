package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// bundle --issue must write the issue text, and an archive that fits the size limit and still verifies.
func TestBundle_IssueFitsSizeLimit(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	limit := int64(25_000_000) // each case allows one byte less than the previous one needed
	tests := []struct{ name, says string }{
		{"whole logs", "all 681"},
		{"excerpts", "attachments are limited to"},
		{"smallest excerpts", "may be too low"},
		{"cited lines", "only the cited lines"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "ticket.tar.gz")
			if _, errs, code := zlog(t, "", "bundle", "../testdata/logs/quorum-loss", "-o", file, "--full", "--issue", "--max-size", fmt.Sprint(limit)); code != exitOK {
				t.Fatalf("exit status %d: %s", code, errs)
			}

			info, err := os.Stat(file)
			must(t, err)
			limit = info.Size() - 1

			text, err := os.ReadFile(strings.Replace(file, ".tar.gz", ".md", 1))
			if err != nil || len(text) > maxPostBytes || !strings.Contains(string(text), c.says) || !strings.Contains(string(text), "quorum") {
				t.Errorf("%v, %d bytes, want %q:\n%.300s…%s", err, len(text), c.says, text, text[max(0, len(text)-600):])
			}
			if out, errs, code := zlog(t, "", "bundle", "verify", file); code != exitOK {
				t.Errorf("verification failed: %s%s", out, errs)
			}
		})
	}

	if _, errs, code := zlog(t, "", "bundle", "../testdata/logs/quorum-loss", "-o", filepath.Join(t.TempDir(), "t.zip"), "--issue", "--max-size", "900"); code != exitError || !strings.Contains(errs, "narrow it down") {
		t.Errorf("nothing fits: %d %s", code, errs)
	}
}

// "-o -" writes to standard output rather than to a file named "-", and is rejected with --issue, which writes two
// files.
func TestBundle_ToStandardOutput(t *testing.T) {
	t.Parallel()
	data, errs, code := zlog(t, "", "bundle", "../testdata/logs/disk-full", "-o", "-")
	ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
	if err := os.WriteFile(ticket, []byte(data), 0o600); err != nil || code != exitOK {
		t.Fatal(err, code, errs)
	}
	if out, errs, code := zlog(t, "", "bundle", "verify", ticket); code != exitOK {
		t.Errorf("verification failed: %s%s", out, errs)
	}
	if _, errs, code := zlog(t, "", "bundle", "../testdata/logs/disk-full", "-o", "-", "--issue"); code != exitError || !strings.Contains(errs, "two files") {
		t.Errorf("with --issue: %d %s", code, errs)
	}
	if _, err := os.Stat("-"); err == nil {
		t.Error("there is a file called -")
	}
}

// The copy of ctrl1.log.gz is ctrl1.log, and the recipient has nothing else.
func TestBundle_CitesLogsByTheNamesOfTheirCopies(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "ticket.tar.gz")
	if _, errs, code := zlog(t, "", "bundle", "../testdata/raft/partition", "-o", file, "--issue"); code != exitOK {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	post, err := os.ReadFile(strings.Replace(file, ".tar.gz", ".md", 1))
	must(t, err)
	place := regexp.MustCompile(`ctrl\d\.log\S*:\d+`).Find(post)
	for _, args := range [][]string{{"explain", string(place), file}, {"bundle", "verify", file}} {
		if out, errs, code := zlog(t, "", args...); code == exitError || errs != "" {
			t.Errorf("%v: exit status %d: %s%s", args, code, out, errs)
		}
	}
	data, err := os.ReadFile(file)
	must(t, err)
	for name, text := range untar(t, data) {
		if strings.Contains(text, ".log.gz") {
			t.Errorf("%s names a log that is not in the bundle", name)
		}
	}
}

// These logs are from a local build, so only the flag selects the steps.
func TestBundle_GivenVersionSelectsTheSteps(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for version, want := range map[string]bool{"1.1.15": true, "1.6.8": false} {
		data, errs, code := zlog(t, "", "bundle", "../testdata/logs/two-bootstrapped-join", "-o", "-",
			"--ziti-version", version)
		if code != exitOK {
			t.Fatalf("exit status %d: %s", code, errs)
		}

		report := untar(t, []byte(data))["ticket/report.md"]
		if report == "" || strings.Contains(report, "minClusterSize") != want {
			t.Errorf("%s: want minClusterSize to be mentioned: %t\n%s", version, want, report)
		}
	}
}
