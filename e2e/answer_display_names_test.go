package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

const chartName = "ziti-controller1"

func chartLog(t *testing.T) string {
	t.Helper()
	return writeLog(t, "ctrl.log", stockInstallations["helm"].fullDisk(chartID))
}

func TestDisplayNames_TextHasTheShortName(t *testing.T) {
	t.Parallel()
	log := chartLog(t)
	for _, command := range []string{
		"timeline", "timeline -q", "timeline -v", "state", "state -q", "preflight", "search level=error",
		"search --count-by node level=error",
	} {
		_, out, _ := zlogtest.Run(t, "", append(strings.Fields(command), log)...)
		if !strings.Contains(out, chartName) || strings.Contains(out, chartID) {
			t.Errorf("zlog %s:\n%s", command, out)
		}
	}
}

func TestDisplayNames_ProgramsGetTheFullName(t *testing.T) {
	t.Parallel()
	log := chartLog(t)
	for command, want := range map[string]string{
		"diagnose -o json":            `"name": "` + chartID + `"`,
		"diagnose -o prometheus":      `node="` + chartID + `"`,
		"timeline -o json":            `"node": "` + chartID + `"`,
		"state -o json":               `"node": "` + chartID + `"`,
		"search -o jsonl level=error": `"node":"` + chartID + `"`,
	} {
		if _, out, _ := zlogtest.Run(t, "", append(strings.Fields(command), log)...); !strings.Contains(out, want) {
			t.Errorf("zlog %s lacks %s:\n%s", command, want, out)
		}
	}
}

func TestDisplayNames_EitherNameSelectsTheNode(t *testing.T) {
	t.Parallel()
	log := chartLog(t)
	for _, command := range []string{
		"diagnose -q --node NAME", "timeline --node NAME", "state --node NAME", "search --node NAME level=error",
		"search node=NAME", "search NAME", "preflight -q --joiner NAME",
	} {
		run := func(name string) string {
			args := strings.Fields(strings.Replace(command, "NAME", name, 1))
			_, out, _ := zlogtest.Run(t, "", append(args, log)...)
			return out
		}
		if short, full := run(chartName), run(chartID); short == "" || short != full {
			t.Errorf("zlog %s with the short name:\n%s\nwith the full name:\n%s", command, short, full)
		}
	}
}

func TestDisplayNames_Follow(t *testing.T) {
	t.Parallel()
	log := stockInstallations["helm"].fullDisk(chartID)

	_, text, _ := zlogtest.Run(t, log, "--follow")
	_, events, _ := zlogtest.Run(t, log, "--follow", "-o", "json")

	zlogtest.CheckText(t, text, "OPEN .* · "+chartName+" · ", chartID+"[^\"]")
	zlogtest.CheckText(t, events, `"event":"open".*"nodes":\["`+chartID, "")
}

func TestDisplayNames_MCP(t *testing.T) {
	t.Parallel()
	a := connect(t, zlogPath(t), "--level=off", chartLog(t))

	evidence := a.call("diagnose", "{}").Findings[0].Evidence

	zlogtest.CheckText(t, a.transcript.String(), chartName+" has a full disk", chartID+" has")
	if evidence[0].Node != chartID {
		t.Errorf("the evidence is from %q", evidence[0].Node)
	}
}

func TestDisplayNames_AreRedacted(t *testing.T) {
	t.Parallel()
	log := writeLog(t, "ctrl.log", stockInstallations["helm"].fullDisk("quillfeather-ctrl-plane-client-identity"))
	a := connect(t, zlogPath(t), "--level=strict", log)

	a.call("diagnose", "{}")
	_, report, _ := zlogtest.Run(t, "", "report", "--level=strict", "-o", "markdown", log)

	zlogtest.CheckText(t, a.transcript.String(), "has a full disk", "quillfeather")
	zlogtest.CheckText(t, report, "has a full disk", "quillfeather")
}
