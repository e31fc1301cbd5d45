package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

const procedureRules = `version: 1
recipes:
  - id: recipe-swap-widget
    title: Swap the widget
    steps:
      - {do: Stop the controller., command: '@stop ziti-controller', run-on: "the controller's host"}
      - {do: Move the widget., command: sudo mv /var/lib/widget /var/lib/widget.old, run-on: "the controller's host"}
      - {do: Fit a new widget.}
      - {do: Start the controller., command: '@start ziti-controller', run-on: "the controller's host"}
signatures:
  - id: widget-broken
    title: Widget is broken
    category: startup
    severity: error
    program: controller
    texts: [widget is broken]
    meaning: The widget is broken.
    steps:
      - do: If it is merely loose, see ` + "`zlog rules show recipe-swap-widget`" + `.
      - do: If it is burnt, swap it at once.
        command: zlog rules show recipe-swap-widget
        warning: its data is lost.
        impact: reset
      - recipe: recipe-swap-widget
      - do: Celebrate.
`

// A procedure is complete or withheld, in every output, and a reference to one keeps what the logs show.
func TestAnswer_ProcedureFitsTheInstallation(t *testing.T) {
	t.Parallel()

	rules := filepath.Join(t.TempDir(), "rules.yaml")
	if err := os.WriteFile(rules, []byte(procedureRules), 0o600); err != nil {
		t.Fatal(err)
	}
	log := func(prefix string) string {
		return prefix + `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","version":"v1.6.8","time":"2026-03-02T08:00:00.000Z"}` + "\n" +
			prefix + `{"level":"error","msg":"widget is broken","time":"2026-03-02T08:10:00.000Z"}` + "\n"
	}

	const cri = "2026-03-02T08:00:00.000000000Z stderr F "
	tests := map[string]struct {
		log           string
		args          []string
		want, refused []string
	}{
		"default":    {log(""), nil, []string{"recipe-swap-widget`", "4 steps, which --verbose shows"}, []string{"sudo mv"}},
		"member":     {log(""), []string{"-v"}, []string{"2.1 On ctrl1, "}, []string{"--node ctrl1"}},
		"emphasis":   {log(""), []string{"--color", "always"}, []string{"\x1b[1;31mWarning: its data is lost"}, nil},
		"complete":   {log(""), []string{"-v"}, []string{"sudo mv", "systemctl start", "Celebrate"}, []string{"no complete procedure"}},
		"withheld":   {log(cri), []string{"-v"}, []string{"no complete procedure for this installation (kubernetes)", "netfoundry.io/docs"}, []string{"--replicas", "Celebrate"}},
		"in reports": {log(cri), []string{"-o", "markdown"}, []string{"no complete procedure"}, []string{"--replicas", "Celebrate"}},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			_, out, errs := zlogtest.Run(t, c.log, append([]string{"diagnose", "--rules", rules}, c.args...)...)

			for _, want := range c.want {
				if !strings.Contains(zlogtest.Unwrap(out), want) {
					t.Errorf("no %q in\n%s%s", want, out, errs)
				}
			}
			for _, refused := range c.refused {
				if strings.Contains(zlogtest.Unwrap(out), refused) {
					t.Errorf("%q is in\n%s", refused, out)
				}
			}
		})
	}
}

func TestAnswer_ShortRecipeKeepsTheWarningOfItsStep(t *testing.T) {
	t.Parallel()
	rules := filepath.Join(t.TempDir(), "rules.yaml")
	putFile(t, rules, strings.NewReplacer(
		"      - {do: Fit a new widget.}\n", "",
		"- recipe: recipe-swap-widget", "- {do: Swap it., recipe: recipe-swap-widget, warning: the widget is hot.}",
	).Replace(procedureRules))
	for _, view := range []string{"--verbose=false", "--verbose"} {
		_, out, _ := zlogtest.Run(t, zlogtest.GoLine("08:00:00", "error", "widget is broken"), "diagnose", "--rules", rules, view)
		zlogtest.CheckText(t, out, "Warning: the widget is hot.*systemctl stop.*sudo mv", "is hot.*is hot")
	}
}

func TestAnswer_ProcedureWarnsOfQuorumUnlessStandalone(t *testing.T) {
	t.Parallel()
	const fails = ", 09:00 controller-stops, 09:01 controller-lacks-san"
	const reissue = `{version: 1, recipes: [{id: recipe-controller-certificate, title: Reissue, steps: [
  {do: Reissue it., command: ziti pki create server, warning: it restarts., cluster-warning: Take care to preserve quorum.}]}]}`
	rules := filepath.Join(t.TempDir(), "site.yaml")
	putFile(t, rules, reissue)

	for before, wantsWarning := range map[string]bool{"router-accepted er1": false, "controller-runs": true} {
		logs := writeEntries(t, "ctrl1: 08:00 controller-starts ctrl1, 08:01 "+before+fails)
		_, out, _ := zlogtest.Run(t, "", "diagnose", "-v", "--rules", rules, logs)

		hasWarning := strings.Contains(zlogtest.Unwrap(out), "preserve quorum")
		if hasWarning != wantsWarning || !strings.Contains(out, "pki create server") {
			t.Errorf("after %s, want a reissue with warning=%v:\n%s", before, wantsWarning, out)
		}
	}
}
