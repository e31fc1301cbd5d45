package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

const scriptMessage = "hook failed, units left stopped: backup-agent"

// checkUserRulesMatch checks that signatures of both forms, and a draft, match a line that follows some others.
func checkUserRulesMatch(t *testing.T, before, line string) {
	t.Helper()
	log := before + line + "\n"
	dir := writeLogs(t, map[string]string{
		"patch.log": log, "ctrl1.log": zlogtest.GoLine("10:19:00", "info", "starting ziti-controller"),
	})
	path := filepath.Join(dir, "patch.log")

	const form = "version: 1\nsignatures:\n  - {id: site-patch, title: Patching failed, severity: error, " +
		"finding: true, meaning: A unit is stopped., %s, samples: {match: ['%s']}}\n"
	location := fmt.Sprintf("%s:%d", path, strings.Count(log, "\n"))
	code, draft, errOut := zlogtest.Run(t, "", "rules", "new", location)
	if code != 0 {
		t.Fatalf("rules new: %s", errOut)
	}
	_, draftID, _ := strings.Cut(draft, "id: ")

	for text, id := range map[string]string{
		fmt.Sprintf(form, "when: [{msg: units left stopped}]", line): "site-patch",
		fmt.Sprintf(form, "texts: [hook failed]", line):              "site-patch",
		draft: strings.Fields(draftID)[0],
	} {
		file := writeLog(t, "site.yaml", text)
		if code, out, errOut := zlogtest.Run(t, "", "rules", "test", file); code != 0 {
			t.Errorf("%s fails its sample: %s%s", text, out, errOut)
		}
		for _, input := range []string{dir, path, "-"} {
			if _, out, _ := zlogtest.Run(t, log, "--rules", file, input); !strings.Contains(out, id) {
				t.Errorf("%s is not reported in %s:\n%s", text, input, out)
			}
		}
		for _, args := range [][]string{{"rules", "trace", id}, {"search", "rule:" + id}} {
			_, out, _ := zlogtest.Run(t, "", append(args, "--rules", file, dir)...)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), "backup-agent", "no such text")
		}
	}
}

func TestUserRule_MatchesPlainLine(t *testing.T) {
	t.Parallel()
	const journal = "2026-04-02T10:20:03+0000 gw "
	controller := journal + "ziti[7]: " + zlogtest.GoLine("10:20:03", "info", "starting ziti-controller")
	for name, c := range map[string]struct{ before, prefix string }{
		"journal of its own":     {"", journal + "patchctl[41]: ERROR "},
		"beside a controller":    {controller, journal + "patchctl[41]: "},
		"common program":         {controller, journal + "nginx[3]: "},
		"syslog":                 {"", "Apr  2 10:20:03 gw patchctl: "},
		"no prefix":              {"maintenance window opened\n", ""},
		"timestamp and severity": {"", "2026-04-02 10:20:03,123 - patch - WARNING - "},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checkUserRulesMatch(t, c.before, c.prefix+scriptMessage)
		})
	}
}

func TestRulesNew_DraftsQuotedText(t *testing.T) {
	t.Parallel()
	checkUserRulesMatch(t, "", `{"event":"`+scriptMessage+`"}`)
}

// A user's signature must not make the built-in ones match a sentence that only mentions a message.
func TestUserRule_LeavesBuiltinRulesStrict(t *testing.T) {
	t.Parallel()
	file := writeLog(t, "site.yaml", "version: 1\nsignatures:\n"+
		"  - {id: site-note, title: A note, severity: error, meaning: A note., when: [{msg: we wonder}]}\n")
	log := zlogtest.GoLine("10:19:00", "info", "starting ziti-controller") +
		"we wonder whether the service web has no terminators when we are patching\n"
	_, out, _ := zlogtest.Run(t, log, "--rules", file, "-o", "json")
	zlogtest.CheckText(t, out, `"site-note"`, "dial-service-no-terminators")
}

func TestUserRule_OfOneProgramSkipsOtherWriters(t *testing.T) {
	t.Parallel()
	const journal = "2026-04-02T10:20:03+0000 gw "
	log := journal + "ziti[7]: " + zlogtest.GoLine("10:20:03", "info", "starting ziti router") +
		journal + "sshd[9]: error: kex_exchange_identification: read: Connection reset by peer\n"
	for program, isReported := range map[string]bool{"router": false, "deployment": true} {
		file := writeLog(t, "site.yaml", "version: 1\nsignatures:\n  - {id: site-reset, title: Reset, severity: error, "+
			"meaning: A peer reset a connection., when: [{msg: reset by peer}], program: "+program+"}\n")
		if _, out, errOut := zlogtest.Run(t, log, "--rules", file); strings.Contains(out, "site-reset") != isReported {
			t.Errorf("program %s:\n%s%s", program, out, errOut)
		}
	}
}
