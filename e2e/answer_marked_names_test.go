package e2e

import (
	"compress/gzip"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// anyMark matches diagnosis.NameMark, also as an output would escape it.
const anyMark = `(?i)\x1d|\\x1d|\\u001d|%1d|\x{fffd}`

// repeatedRole matches the result of a sentence that gives a name its role without diagnosis.WithRole.
const repeatedRole = `(?:controller|router|tunneler|client)s?\s+the\s+(?:controller|\w+\s+in)\s`

// markedInputs returns logs of which a node has a marked name, by that name.
func markedInputs(t *testing.T) map[string]string {
	t.Helper()
	return map[string]string{
		"before": unnamedHost(t, "before.txt", ""),
		"wiki":   unnamedHost(t, "wiki.log", ""),
		"client": writeLog(t, "today.txt", stockInstallations["helm"].fullDisk("client")),
	}
}

func TestMarkedNames_ReachNoOutput(t *testing.T) {
	t.Parallel()
	commands := []string{
		"diagnose --verbose", "diagnose --node NAME", "diagnose --node other", "diagnose --installation other=docker",
		"diagnose --step 1", "diagnose --after LOGS", "diagnose --after LOGS -o json", "timeline -v", "timeline -o json",
		"timeline --node NAME", "state -v", "state -o json", "state --node NAME", "dial wiki", "dial wiki -o json",
		"preflight --joiner NAME", "preflight --joiner NAME -o json", "preflight --joiner other", "search node=NAME",
		"search -o jsonl node=NAME", "search --count-by node level=error", "search node=other", "tui --plain",
		"diagnose --zone other=UTC", "diagnose --zone NAME=UTC", "timeline --around 08:00 --node NAME",
		"rules trace disk-full", "report --level off", "report --level secrets -o markdown",
		"report --level standard -o json", "report --level strict -o json", "report --level strict -o html",
		"report -o brief", "report --level off -o brief", "timeline -o markdown",
	}
	for format := range strings.FieldsSeq("json html markdown sarif junit prometheus svg") {
		commands = append(commands, "diagnose -o "+format)
	}

	for name, logs := range markedInputs(t) {
		for _, command := range commands {
			args := strings.Fields(strings.NewReplacer("NAME", name, "LOGS", logs).Replace(command))
			_, out, errOut := zlogtest.Run(t, "", append(args, logs)...)
			isMisused := zlogtest.Matches(`unknown (?:flag|command)|`+name+`: no such node`, errOut)
			if all := out + errOut; all == "" || isMisused || zlogtest.Matches(anyMark+"|"+repeatedRole, all) {
				t.Errorf("zlog %s, with node %s:\n%s", command, name, all)
			}
		}
	}
}

func TestMarkedNames_ReachNoBundleOrAssistant(t *testing.T) {
	t.Parallel()
	for name, logs := range markedInputs(t) {
		dir := t.TempDir()
		archive, aliases := filepath.Join(dir, "b.tar.gz"), filepath.Join(dir, "aliases.json")
		zlogtest.Run(t, "", "bundle", "-o", archive, "--map", aliases, logs)
		unzipped, err := gzip.NewReader(strings.NewReader(readText(t, archive)))
		if err != nil {
			t.Fatal(err)
		}
		files, _ := io.ReadAll(unzipped)
		zlogtest.CheckText(t, readText(t, aliases)+string(files), "zlog.report/v1", anyMark)

		a := connect(t, zlogPath(t), "--level=off", logs)
		a.call("diagnose", "{}")
		a.call("search_logs", `{"filter":"node=%s"}`, name)
		zlogtest.CheckText(t, a.transcript.String(), `"node":"`+name+`"`, anyMark)
	}
}

func TestMarkedNames_Follow(t *testing.T) {
	t.Parallel()
	log := stockInstallations["helm"].fullDisk("client")
	state := filepath.Join(t.TempDir(), "state.json")

	_, text, _ := zlogtest.Run(t, log, "--follow", "--resume", state)
	_, events, _ := zlogtest.Run(t, log, "--follow", "-o", "json")

	zlogtest.CheckText(t, text, "OPEN .* · the controller · ", anyMark)
	zlogtest.CheckText(t, events, `"event":"open".*"nodes":\["client"\]`, anyMark)
	zlogtest.CheckText(t, readText(t, state), `"nodes":\["client"\]`, anyMark)
}

func TestMarkedNames_DefaultIDOfSeveralWords(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, stockInstallations["helm"].fullDisk("NetFoundry Inc. Client"), "--verbose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "✘ The controller ", "(?i)"+repeatedRole)
}

func TestMarkedNames_SavedReportStillApplies(t *testing.T) {
	t.Parallel()
	for name, logs := range markedInputs(t) {
		_, saved, _ := zlogtest.Run(t, "", "-o", "json", logs)
		zlogtest.CheckText(t, saved, `"name": "`+name+`"`, anyMark)

		_, out, _ := zlogtest.Run(t, "", "--baseline", writeLog(t, "report.json", saved), logs)
		zlogtest.CheckText(t, zlogtest.Unwrap(out), "hides", "✘")
	}
}

func TestMarkedNames_InputHasTheMark(t *testing.T) {
	t.Parallel()
	const mark = diagnosis.NameMark
	line := "(9)[2026-04-02T07:59:00.000Z]   ERROR tunnel-cbs:ziti_hosting.c:1 on_x() gave up before" + mark + " long\n"

	r := zlogtest.Diagnose(t, "", unnamedHost(t, "before.txt", line))
	if len(r.Unrecognized) == 0 || !strings.Contains(r.Unrecognized[0].Text, "gave up before"+mark+" long") {
		t.Errorf("the text of the log changed: %+v", r.Unrecognized)
	}

	_, out, _ := zlogtest.Run(t, "", "--verbose", unnamedHost(t, "a"+mark+"b.txt", ""))
	zlogtest.CheckText(t, zlogtest.Unwrap(out), `[Tt]he tunneler in a\S*b\.txt`, mark)
}
