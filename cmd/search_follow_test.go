package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestSearch_FollowingLongInputPrintsTheSame(t *testing.T) {
	t.Parallel()
	startup, err := os.ReadFile("../testdata/logs/quorum-loss/ctrl1.log")
	must(t, err)
	input := strings.Builder{}
	input.Write(startup)
	for i := range 7000 { // several windows
		level := map[bool]string{true: "error", false: "info"}[i%7 == 0]
		fmt.Fprintf(&input, `{"level":%q,"msg":"step %d","pad":%q,"time":"2026-11-22T21:00:00.000Z"}`+"\n", level, i, strings.Repeat("x", 2000))
	}

	args := []string{"search", "error step node=ctrl1", "-B", "2", "-A", "3"}
	want, _, _ := zlog(t, input.String(), args...)
	got, message, code := zlog(t, input.String(), append(args, "-f")...)
	if got != want || code != exitOK || !strings.Contains(want, "step 6993") {
		t.Errorf("%d lines instead of %d, exit status %d: %s", strings.Count(got, "\n"), strings.Count(want, "\n"), code, message)
	}
}

// It is not parallel, because it sets TMPDIR.
func TestSearch_FollowNeedsTemporaryFileOnlyForArchive(t *testing.T) {
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	if out, message, code := zlog(t, numberedRecords("", 0, 5), "search", "-f", "error"); code != exitOK {
		t.Errorf("exit status %d: %s%s", code, out, message)
	}

	archive, err := os.ReadFile("../testdata/one-fault/expired-ca/controller.log.gz")
	must(t, err)
	if _, message, code := zlog(t, string(archive), "search", "-f", "error"); code != exitError || !strings.Contains(message, "TMPDIR") {
		t.Errorf("exit status %d: %s", code, message)
	}
}

func TestSearch_ExplainsWaitOnlyWhilePipeIsOpen(t *testing.T) {
	t.Parallel()
	var message strings.Builder
	s := &search{env: newEnv(nil, &message, &message, builtinPack), flags: &searchFlags{}}
	ended := make(chan struct{})
	close(ended)
	if s.explainWait(nil, ended); message.Len() > 0 {
		t.Errorf("after the end: %s", &message)
	}

	late := make(chan time.Time)
	close(late)
	if s.explainWait(late, nil); !strings.Contains(message.String(), "add -f") {
		t.Errorf("before the end: %s", &message)
	}
}

func TestSearch_WarnsOfUnparsedLines(t *testing.T) {
	t.Parallel()
	const noise = "<<garbled>>\n"
	for _, test := range []struct {
		records, unparsed int
		want              string
	}{
		{10, 40, "40 of 50 lines in a.log were not parsed"},
		{80, 20, "not parsed: 20 of 100 lines in a.log"},
		{0, 3, "no line in the input was parsed"},
		{99, 1, ""},
	} {
		dir := writeSearchLogs(t, "a.log", strings.Repeat(noise, test.unparsed)+numberedRecords("", 0, test.records))
		_, message, _ := zlog(t, "", "search", "error", filepath.Join(dir, "a.log"))
		if !strings.Contains(message, test.want) || test.want == "" && message != "" {
			t.Errorf("%+v: %s", test, message)
		}
	}
}

func TestSearch_RuleAcceptsRenamedID(t *testing.T) {
	t.Parallel()
	const logs = "../testdata/logs/two-bootstrapped-join"
	former, _, _ := zlog(t, "", "search", "-c", "rule:apply-error", logs)
	current, _, _ := zlog(t, "", "search", "-c", "rule:cluster-change-failed-here", logs)
	if former != current || current == "0\n" {
		t.Errorf("the former ID finds %s, and the current one %s", former, current)
	}
}
