package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// hardCommand finds a hazard by its text, in case an action fails to declare what it does.
var hardCommand = regexp.MustCompile(`mv ctrl-ha\.db|-from-db|cluster recover|re-enroll edge-router|mv -T pki\.new|disable --now ziti-controller`)

func TestPackGuards_PrecedeEveryHazard(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)

	var seen diagnosis.CommandKind
	for _, l := range packStepLists(pack) {
		steps := pack.ExpandSteps(l.steps)
		for i, st := range steps {
			seen |= st.Hazard
			guards := func(check diagnosis.Step) bool {
				return check.Guards&st.Hazard != 0 && (check.Case == "" || check.Case == st.Case)
			}

			switch {
			case st.Hazard == 0 && hardCommand.MatchString(st.Command):
				t.Errorf("%s: %q is not known as a hazard", l.id, st.Do)
			case st.Hazard == diagnosis.StopProcess:
				if !slices.ContainsFunc(steps[:i], guards) && !strings.Contains(st.Danger, "quorum") {
					t.Errorf("%s: %q has neither a guard nor a warning about quorum", l.id, st.Do)
				}
			case st.Hazard != 0 && !slices.ContainsFunc(steps[:i], guards):
				t.Errorf("%s: no guard precedes %q", l.id, st.Do)
			case st.IsGuard() && (st.Hazard != 0 || !strings.Contains(st.Expect, "Otherwise")):
				t.Errorf(`%s: the guard %q must only look, and expect something with an "Otherwise"`, l.id, st.Do)
			}
		}
	}

	if seen&diagnosis.StopProcess == 0 || seen&diagnosis.RemoveMember == 0 || seen&diagnosis.ReplaceCertificate == 0 {
		t.Errorf("only the hazards %b were found", seen)
	}
}

// A rule that restates a restore, a reset, a migration or an empty start loses the precautions of its recipe.
func TestPackGuards_OnlyRecipesSpellOutDangerousOperations(t *testing.T) {
	t.Parallel()
	spelledOut := regexp.MustCompile(`-from-db |@(move-data|replace-database|recover-cluster|replace-pki|unset-db)|` +
		`--set cluster\.mode=cluster-(migrate|join)|dataDir: <new|Replace .db:?. (in|with those)`)

	for _, l := range packStepLists(zlogtest.Rules(t)) {
		for _, st := range l.steps {
			if found := spelledOut.FindString(st.Do + st.Command + st.Write); found != "" && !l.recipe {
				t.Errorf("%s: %q belongs to a recipe; use that", l.id, found)
			}
		}
	}
}

func TestPackGuards_OrderInProcedures(t *testing.T) {
	t.Parallel()
	tests := []struct{ recipe, version, installation, want, not string }{
		{"recipe-restore-alone", "1.6.8", "package", `db du.*disable --now.*To go back`, `disable --now.*db du`},
		{"recipe-keep-joiner-data", "1.1.15", "package", `init-from-db.*list identities.*create identity.*mv ctrl-ha`, `has restarted`},
		{"recipe-reset-in-place", "2.0.3", "docker", `for a leader.*compose stop`, `heck the voters`},
		{"recipe-rejoin-node", "1.6.8", "package", `shows no leader.*reset it in place.*ist the members`, ``},
		{"recipe-fresh-data", "1.6.8", "package", `systemctl edit.*cluster add.*-enddate`, ``},
		{"recipe-migrate-controller", "1.6.8", "docker", `snapshot-db.*recipe-keep-certificates.*compose up.*create identity`, `mv ctrl-ha`},
		{"recipe-leave-standalone", "2.0.3", "docker", `snapshot-db.*ZITI_PWD.*compose start`, ``},
	}

	for _, test := range tests {
		t.Run(test.recipe, func(t *testing.T) {
			steps := recipeBranch(t, test.recipe, test.version, test.installation)
			zlogtest.CheckText(t, zlogtest.StepsText(steps), test.want, test.not)
		})
	}
}
