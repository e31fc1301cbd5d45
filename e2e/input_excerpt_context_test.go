package e2e

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

var foundingErrors = regexp.MustCompile(`log not found|leadership lost|must be unique`)

// A logCut is the part of a log that a command prints.
type logCut struct{ command, text string }

// cutsAroundFoundingErrors returns the distinct results of grep with 0 to 50 lines of context, and of a head or a tail
// that has all the same errors. The first has no context.
func cutsAroundFoundingErrors(log string) (cuts []logCut) {
	lines := slices.Collect(strings.Lines(log))
	var hits []int
	for i, line := range lines {
		if foundingErrors.MatchString(line) {
			hits = append(hits, i)
		}
	}
	add := func(command string, lines []string) {
		text := strings.Join(lines, "")
		if !slices.ContainsFunc(cuts, func(c logCut) bool { return c.text == text }) {
			cuts = append(cuts, logCut{command, text})
		}
	}
	for n := 0; n <= 50 && len(hits) > 0; n++ {
		var found []string
		end := 0
		for _, hit := range hits {
			start := max(end, hit-n)
			if start > end && end > 0 && n > 0 {
				found = append(found, "--\n")
			}
			end = min(len(lines), hit+n+1)
			found = append(found, lines[start:end]...)
		}
		add(fmt.Sprint("grep -C", n), found)
		if start := max(0, hits[0]-n); n%10 == 0 {
			add(fmt.Sprint("head -n", end), lines[:end])
			add(fmt.Sprint("tail -n+", start+1), lines[start:])
		}
	}
	return cuts
}

// logsWithFoundingErrors returns the logs in the matching directories that have any of the errors.
func logsWithFoundingErrors(t *testing.T, patterns ...string) (logs []string) {
	for _, pattern := range patterns {
		logs = append(logs, zlogtest.LogsIn(t, pattern)...)
	}
	return slices.DeleteFunc(logs, func(log string) bool {
		_, data := readLog(t, log)
		return !foundingErrors.Match(data)
	})
}

// unpackRecordings returns a directory with the recordings of real controllers.
func unpackRecordings(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	out, err := exec.Command("tar", "-xf", "lab/recordings/controllers.tar.xz", "-C", dir).CombinedOutput()
	if err != nil {
		t.Skipf("NOT RUN: the recordings need tar with xz: %v: %s", err, out)
	}
	return dir
}

func findsTwoBootstraps(t *testing.T, text string) bool {
	return slices.Contains(findingIDs(zlogtest.Diagnose(t, text)), twoBootstraps)
}

func TestExcerpt_ContextKeepsTwoBootstraps(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	diagnosed := 0
	logs := logsWithFoundingErrors(t, "testdata/logs/two-bootstrapped-*", "testdata/founding/joined-*",
		filepath.Join(unpackRecordings(t), "two-bootstrapped-*"))
	for _, log := range logs {
		t.Run(filepath.Base(filepath.Dir(log))+"/"+filepath.Base(log), func(t *testing.T) {
			_, data := readLog(t, log)
			cuts := cutsAroundFoundingErrors(string(data))
			if !findsTwoBootstraps(t, cuts[0].text) {
				return // it has only one of the errors
			}
			diagnosed++
			for _, cut := range cuts[1:] {
				if !findsTwoBootstraps(t, cut.text) {
					t.Errorf("%s loses the diagnosis", cut.command)
				}
			}
		})
	}
	if diagnosed == 0 {
		t.Error("the errors alone give the diagnosis in no log")
	}
}

func TestExcerpt_ContextInventsNoTwoBootstraps(t *testing.T) {
	t.Parallel()
	logs := logsWithFoundingErrors(t, "testdata/logs/*healthy*", "testdata/logs/failover",
		"testdata/logs/leadership-transfer", "testdata/logs/quorum-loss")
	for _, log := range testscope.Sample(t, logs, 4) {
		t.Run(log, func(t *testing.T) {
			_, data := readLog(t, log)
			cuts := cutsAroundFoundingErrors(string(data))
			for _, cut := range testscope.Sample(t, cuts, 2) {
				if findsTwoBootstraps(t, cut.text) {
					t.Errorf("%s gives the diagnosis", cut.command)
				}
			}
		})
	}
}

func TestExcerpt_OnlyAnExplanationRefutesTwoBootstraps(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, c := range []struct {
		context, errors string
		want            bool
	}{
		{zlogtest.JSONLine("info", "entering leader state", "", 0), logNotFound + nameNotUnique, true},
		{zlogtest.JSONLine("info", "entering follower state", "", 0), logNotFound + nameNotUnique, false},
		{zlogtest.JSONLine("info", "entering follower state", "", 2), leadershipLost + nameNotUnique, true},
		{zlogtest.JSONLine("warning", "failed to contact quorum of nodes, stepping down", "", 0), leadershipLost + nameNotUnique, false},
		{logNotFound, zlogtest.JSONLine("error", "leadership lost", "", 240), true},
		{
			logNotFound + zlogtest.JSONLine("warning", "failed to contact quorum of nodes, stepping down", "", 239),
			zlogtest.JSONLine("error", "leadership lost", "", 240), false,
		},
	} {
		if got := findsTwoBootstraps(t, c.context+c.errors); got != c.want {
			t.Errorf("diagnosed: %v, for\n%s%s", got, c.context, c.errors)
		}
	}
}

func TestExcerpt_AnswerMentionsEachKnownError(t *testing.T) {
	t.Parallel()
	for _, gap := range []int{2, 15 * 60} {
		input := zlogtest.JSONLine("error", "log not found", "", 0) + zlogtest.JSONLine("error", "leadership lost", "", gap) +
			zlogtest.JSONLine("error", "name must be unique", "", 2*gap)
		_, out, _ := zlogtest.Run(t, input, "diagnose")
		_, verbose, _ := zlogtest.Run(t, input, "diagnose", "--verbose")
		for _, want := range []string{"log (entry )?not found", "(?i)leadership lost", "must be unique"} {
			for _, answer := range []string{out, verbose} {
				zlogtest.CheckText(t, strings.Join(strings.Fields(answer), " "), want, `not found \(2 lines`)
			}
		}
	}
}
