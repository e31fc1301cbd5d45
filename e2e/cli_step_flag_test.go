package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestStepFlag_PrintedCommandsShowTheirProcedures(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	_, answer, _ := zlogtest.Run(t, "", "testdata/demo", "--installation", "docker")
	commands := regexp.MustCompile(`(?m)^ +zlog (--step (\w+)@.*)$`).FindAllStringSubmatch(answer, -1)
	if len(commands) != 3 {
		t.Fatalf("want a command for each of three procedures:\n%s", answer)
	}

	parts := regexp.MustCompile(`(?m)^ +(\d+[a-z]?)\.\d+ `)
	for _, command := range commands {
		code, out, errs := zlogtest.Run(t, "", strings.Fields(command[1])...)
		found := parts.FindAllStringSubmatch(out, -1)
		if code != 1 || len(found) < 4 || !strings.Contains(out, "docker ") || strings.Contains(out, "systemctl") {
			t.Errorf("zlog %s: exit status %d, want the parts for Docker:\n%s%s", command[1], code, out, errs)
		}
		for _, part := range found {
			if part[1] != command[2] {
				t.Errorf("zlog %s prints a part of step %s", command[1], part[1])
			}
		}
	}
}

func TestStepFlag_UnknownStepListsTheOthers(t *testing.T) {
	t.Parallel()
	code, _, errs := zlogtest.Run(t, "", "--step", "9", "testdata/demo")
	if code != 2 || !strings.Contains(errs, "use 1, 2, 2a, 2b, 3, 4 or 5") {
		t.Errorf("exit status %d: %s", code, errs)
	}
}

func TestStepFlag_MarkDecidesOverNumber(t *testing.T) {
	t.Parallel()
	_, answer, _ := zlogtest.Run(t, "", "testdata/demo")
	ofBackup := regexp.MustCompile(`--step 1(@\w+)`).FindStringSubmatch(answer)[1]

	_, out, _ := zlogtest.Run(t, "", "--step", "3"+ofBackup, "testdata/demo")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), `step 3 is now step 1.*snapshot-db`, `mv ctrl-ha`)

	code, out, errs := zlogtest.Run(t, "", "--step", "3@gone", "testdata/demo")
	if code != 2 || out != "" || !strings.Contains(errs, "the plan has changed") {
		t.Errorf("a step that is gone: exit status %d: %s%s", code, out, errs)
	}
}
