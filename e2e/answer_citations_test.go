package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestCitation_CanBePastedIntoExplain(t *testing.T) {
	t.Parallel()
	citation := regexp.MustCompile(`(?m)^  (\S+:\d+)  `)
	layouts := map[string]string{
		"NODE/ziti-controller/ziti-controller.log":                 `^ctrl\d:`,
		"host-of-NODE/var/log/ziti-controller/ziti-controller.log": `^host-of-ctrl\d/ziti-controller.log:`,
		"NODE-ziti-controller-7d9f8b6c5-x2x9k.log":                 `^ctrl\d-ziti-`,
	}
	for layout, want := range testscope.SampleMap(t, layouts, 1) {
		files := map[string]string{}
		for name, text := range rewriteFixture(t, "logs/two-bootstrapped-join", unchanged) {
			path := strings.Replace(layout, "NODE", strings.TrimSuffix(name, ".log"), 1)
			files[path] = text
		}
		dir := writeLogs(t, files)
		_, answer, _ := zlogtest.Run(t, "", "diagnose", dir)
		cited := citation.FindAllStringSubmatch(answer, -1)
		if len(cited) == 0 {
			t.Errorf("%s: no citations in\n%s", layout, answer)
		}
		for _, m := range cited {
			code, _, errOut := zlogtest.Run(t, "", "explain", m[1], dir)
			if code != 0 || !regexp.MustCompile(want).MatchString(m[1]) {
				t.Errorf("%s: explain %s: exit status %d, %s", layout, m[1], code, errOut)
			}
		}
	}
}

func TestCitation_NamesTheUpperOfTwoLogs(t *testing.T) {
	t.Parallel()
	dir := writeLogs(t, map[string]string{"a.log": diskFullLine, "old/a.log": infoLine})
	if _, out, errOut := zlogtest.Run(t, "", "explain", "a.log:1", dir); !strings.Contains(out, "no space left") {
		t.Errorf("got %s%s", out, errOut)
	}
}

func TestVerbose_StepsPrecedeFoldedEvidence(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "diagnose", "-v", "testdata/networks/backend-stopped")
	if steps := strings.Index(out, "\nNext steps"); steps < 0 || steps > strings.Index(out, "\nEvidence\n") {
		t.Errorf("the steps do not precede the evidence:\n%s", out)
	}
}

func TestHTML_EveryLeadingCitationIsALink(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	unlinked := regexp.MustCompile(`<li id="p\d"><span class="where">[^<]+`)
	for _, network := range []string{"router-machine-dead", "site-uplink-down", "backend-stopped"} {
		_, page, _ := zlogtest.Run(t, "", "diagnose", "-o", "html", "testdata/networks/"+network)
		if found := unlinked.FindAllString(page, -1); found != nil || !strings.Contains(page, `<li id="p1">`) {
			t.Errorf("%s: not linked: %q", network, found)
		}
	}
}

func TestRulesList_KeywordSuggestsSearch(t *testing.T) {
	t.Parallel()
	code, _, errOut := zlogtest.Run(t, "", "rules", "list", "terminator")
	if code != 2 || !strings.Contains(errOut, `"zlog rules search terminator"`) {
		t.Errorf("exit status %d, %s", code, errOut)
	}
}
