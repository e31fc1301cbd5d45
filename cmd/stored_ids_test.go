package cmd

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// reportWithID returns a file with the JSON report of a log, in which one ID has replaced another.
func reportWithID(t *testing.T, log, current, stored string) string {
	report := expectExit(t, exitFound, log, "-o", "json")
	if !strings.Contains(report, `"id": "`+current+`"`) {
		t.Fatalf("no finding %s:\n%s", current, report)
	}
	return writeTemp(t, "report.json", strings.ReplaceAll(report, `"`+current+`"`, `"`+stored+`"`))
}

// splitRules has two signatures that were one.
const splitRules = `signatures:
  - {id: site-open, aliases: [site-door], title: Open, severity: error, meaning: M., when: [{msg: door is open}]}
  - {id: site-stuck, aliases: [site-door], title: Stuck, severity: error, meaning: M., when: [{msg: door is stuck}]}
`

func TestStoredIDs_RenamedIDAppliesToEachSuccessor(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, os.WriteFile("zlog.rules.yaml", []byte(splitRules), 0o600))
	log := writeTemp(t, "a.log", `{"level":"error","msg":"door is stuck","time":"2026-11-22T03:00:04.000Z"}`+"\n")
	report := reportWithID(t, log, "site-stuck", "site-door")

	for _, args := range [][]string{{"--baseline", report}, {"--skip", "site-door"}} {
		if out, errOut, code := zlog(t, "", append(args, log)...); code == exitFound || errOut != "" {
			t.Errorf("%v: exit code %d\n%s%s", args, code, out, errOut)
		}
	}

	must(t, os.WriteFile(ignoreFile, []byte("site-door\n"), 0o600))
	if out, errOut, code := zlog(t, "", log); code == exitFound || errOut != "" {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
}

func TestStoredIDs_UnknownIDIsReportedWithItsLine(t *testing.T) {
	log, err := filepath.Abs(releasedLog)
	must(t, err)
	t.Chdir(t.TempDir())
	report := reportWithID(t, log, "disk-full", "no-such-rule")
	must(t, os.WriteFile(ignoreFile, []byte("# accepted\nquorum-*\ndisk-ful\n"), 0o600))

	_, errOut, code := zlog(t, "", log, "--baseline", report)

	want := regexp.MustCompile(`^zlog: .zlogignore:3: no rule has the ID "disk-ful"; did you mean "disk-full"\?\n` +
		`zlog: .*report.json:\d\d+: no rule has the ID "no-such-rule".*\n$`)
	if code != exitFound || !want.MatchString(errOut) {
		t.Errorf("exit code %d\n%s", code, errOut)
	}
}

func TestFilters_HeadlineAdmitsExcludedProblem(t *testing.T) {
	t.Parallel()
	for flag, id := range map[string]string{"--only": "quorum-loss", "--skip": "disk-full"} {
		want := "✔ 1 current problem is excluded by " + flag + "; no other problems found\n"
		if out := expectExit(t, exitOK, releasedLog, flag, id); !strings.HasPrefix(out, want) {
			t.Errorf("want %q:\n%s", want, out)
		}
	}
}
