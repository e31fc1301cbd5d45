package pack

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules"
)

// Steps are chosen by the logged version, which an upgrade makes obsolete. A later repair must therefore be offered
// wherever the upgrade is, and a later procedure must ask for the version.
func TestPackPlans_UpgradeKeepsLaterRepairs(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for _, l := range packStepLists(pack) {
		i := slices.IndexFunc(l.steps, func(st rules.RemediationStep) bool { return strings.HasPrefix(st.Do, "Upgrade ") })
		if i < 0 || l.recipe {
			continue
		}
		upgrade, kept, hidden := l.steps[i], false, false
		for _, st := range l.steps[i+1:] {
			if isAlternative := upgrade.Case != "" && st.Case != "" && st.Case != upgrade.Case; isAlternative {
				continue
			}
			follows := versionsOf(st.Versions).Overlaps(versionsOf(upgrade.Versions))
			if st.Purpose == diagnosis.ToRepair {
				kept, hidden = kept || follows, hidden || !follows
			}
			if follows && takesLoggedVersion(pack, st) {
				t.Errorf("%s: %q follows an upgrade; refer to its recipe with --ziti-version {.version}", l.id, st.Do)
			}
		}
		if hidden && !kept {
			t.Errorf("%s: the repair after the upgrade is hidden from the versions that need the upgrade", l.id)
		}
	}
}

func versionsOf(text string) rules.VersionRange {
	r, _ := rules.ParseVersionRange(text)
	return r
}

// takesLoggedVersion reports whether a step includes a recipe that differs by version, or refers to one without flags.
func takesLoggedVersion(pack *rules.Set, st rules.RemediationStep) bool {
	recipe := pack.Recipe(st.Recipe + strings.TrimPrefix(st.Command, "zlog rules show "))
	return recipe != nil && slices.ContainsFunc(pack.ExpandSteps(recipe.Steps.Get()),
		func(st diagnosis.Step) bool { return st.Versions != "" })
}

func TestPackPlans_EveryVersionKeepsAFix(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack := zlogtest.Rules(t)
	for _, l := range packStepLists(pack) {
		fixes := slices.DeleteFunc(pack.ExpandSteps(l.steps), func(st diagnosis.Step) bool { return st.Purpose.Looks() })
		if l.recipe || !slices.ContainsFunc(fixes, func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToRepair }) {
			continue
		}
		for _, version := range []string{"1.1.15", "1.2.2", "1.3.3", "1.5.4", "1.6.8", "2.0.0", "2.0.3", "2.1.0"} {
			if sig := pack.Signature(l.id); sig != nil && !sig.Versions.Contains(version) {
				continue
			}
			if !slices.ContainsFunc(fixes, func(st diagnosis.Step) bool { return versionsOf(st.Versions).Contains(version) }) {
				t.Errorf("%s has no fix for %s; add one, or say which versions log the line", l.id, version)
			}
		}
	}
}

func TestPackPlans_EveryInstallationKeepsAFix(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack := zlogtest.Rules(t)
	for _, l := range packStepLists(pack) {
		hasFix := func(installation string) bool {
			in, _ := pack.InstallationDetector().ByID(installation)
			steps := pack.Steps(l.steps, noneSet, rules.LineContext{Installation: installation})
			return slices.ContainsFunc(plan.ForInstallation(pack, steps, in),
				func(st diagnosis.Step) bool { return !st.Purpose.Looks() })
		}
		if l.recipe || strings.HasPrefix(l.id, "windows-") || !hasFix("") {
			continue
		}
		for _, installation := range []string{"package", "docker", "kubernetes"} {
			if !hasFix(installation) {
				t.Errorf("%s has no fix for %s", l.id, installation)
			}
		}
	}
}

func TestPackPlans_SnapshotLoopIsResetInEveryVersion(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ version, want, not string }{
		{"v1.1.15", `Upgrade.*recipe-rejoin-node.*--ziti-version <version>`, `minClusterSize|If OpenZiti`},
		{"v1.6.8", `cluster remove|recipe-rejoin-node.*--ziti-version 1.6.8`, `Upgrade|If OpenZiti`},
		{"v0.0.0", `If OpenZiti is older than 1.2: .*Upgrade.*rename the .raft. section`, ``},
	} {
		log := zlogtest.JSONLine("info", "starting ziti-controller", `"nodeId":"ctrl1","version":"`+c.version+`",`, 0)
		for i := range 3 {
			log += zlogtest.JSONLine("info", "copied to local snapshot", "", 10*(i+1))
		}
		zlogtest.CheckText(t, zlogtest.StepsText(zlogtest.Diagnose(t, log).Diagnoses[0].Remediation), c.want, c.not)
	}
}

func TestPackPlans_UpgradeOfPossibleClusterKeepsItsPrecautions(t *testing.T) {
	t.Parallel()
	const rejected = "error receiving hello from [tls:192.0.2.7:40100] " +
		"(receive error (hello message too big. header len: 5000, body len: 8))"
	var log string
	for i := range 3 {
		log += zlogtest.JSONLine("error", rejected, "", 10*i)
	}

	steps := zlogtest.StepsText(zlogtest.Diagnose(t, log).Diagnoses[0].Remediation)

	zlogtest.CheckText(t, steps, `back up the database.*Rename the .raft. section`, ``)
}
