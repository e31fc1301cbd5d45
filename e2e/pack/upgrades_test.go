package pack

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/rules"
)

// Since 1.4, a controller ignores the raft section.
const renamesRaftSection = "rename the `raft` section"

func TestPack_ControllerUpgradeRenamesRaftSection(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	upgradesController := regexp.MustCompile(`(?i)(?:^|[.,;] |\b(?:or|and|then) )(?:` +
		`upgrade (?:\w+ ){0,2}controllers?(?:[^'\w]|$)|` +
		`upgrade (?:them|those|everything|\{|the older (?:ones?|of))|` +
		`(?-i:Upgrade it,)|upgrade to the latest|the controller to \d|finish the upgrade|(?:re)?install the (?:newer version|version that))`)
	beforeRename, _ := rules.ParseVersionRange("<1.4")
	pack, seen := zlogtest.Rules(t), 0

	for _, l := range packStepLists(pack) {
		if sig := pack.Signature(l.id); sig != nil && sig.Bug != nil && sig.Program != "edge-tunnel" &&
			sig.Bug.Since != "" && !beforeRename.Contains(sig.Bug.Since) {
			continue
		}

		for _, st := range pack.ExpandSteps(l.steps) {
			versions, _ := rules.ParseVersionRange(st.Versions)
			isProcedure := l.id == "recipe-upgrade" || st.Recipe != nil && st.Recipe.ID == "recipe-upgrade"
			if isProcedure || !upgradesController.MatchString(st.Do) || !versions.Overlaps(beforeRename) {
				continue
			}
			seen++

			if !strings.Contains(st.Danger, renamesRaftSection) && !strings.Contains(st.Do, "raft before") {
				t.Errorf("%s: %q needs `upgrades`", l.id, st.Do)
			}
		}
	}
	for _, sig := range pack.Signatures {
		if upgradesController.MatchString(sig.Remedy.Get()) {
			t.Errorf("%s: the remedy upgrades a controller; make it a step with `upgrades`", sig.ID)
		}
	}

	if seen < 50 {
		t.Errorf("only %d steps upgrade a controller", seen)
	}
}

func TestPlan_RenamesRaftSectionOnlyIfAMemberMayHaveOne(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	line := func(level, msg, fields string) string {
		return fmt.Sprintf(`{"level":%q,"msg":%q,%s"time":"2026-11-22T19:00:00.000Z"}`+"\n", level, msg, fields)
	}
	standalone := func(version string) string {
		return line("info", "starting ziti-controller", `"version":"`+version+`",`)
	}
	leads := line("info", "entering leader state", `"file":"github.com/hashicorp/raft/raft.go",`)
	member := func(version string) string { return standalone(version) + leads }
	const bug = "bug: {issue: openziti/ziti#1, fixed: [1.6.9]}"

	for _, c := range []struct {
		name, before, keys string
		want               bool
	}{
		{"old member", member("v1.1.15"), "program: controller, " + bug, true},
		{"member of unknown version", leads, "program: controller, " + bug, true},
		{"no sign of a cluster", "", "program: controller, " + bug, false},
		{"new member", member("v1.6.8"), "program: controller, " + bug, false},
		{"standalone", standalone("v1.1.15"), "program: controller, " + bug, false},
		{"router", "", "program: router, " + bug, false},
		{"recent bug", "", "program: controller, bug: {issue: openziti/ziti#1, since: 1.5.0, fixed: [1.6.9]}", false},
		{"step for a new member", member("v1.6.8"), "steps: [{repair: Upgrade., upgrades: controller}]", false},
		{"step for an unseen peer", member("v1.6.8"), "steps: [{repair: Upgrade., upgrades: older-controller}]", true},
		{"step for an affected member", member("v1.1.15"), "steps: [{repair: Upgrade., upgrades: affected-node}]", true},
		{"step for another program", "", "steps: [{repair: Upgrade., upgrades: affected-node}]", false},
	} {
		file := filepath.Join(t.TempDir(), "rules.yaml")
		rule := "signatures: [{id: site-x, title: T, category: site, severity: error, finding: true, meaning: M., " +
			"when: [{msg: the widget jammed}], " + c.keys + "}]"
		if err := os.WriteFile(file, []byte(rule), 0o600); err != nil {
			t.Fatal(err)
		}

		_, out, errOut := zlogtest.Run(t, c.before+line("error", "the widget jammed", ""), "--rules", file, "-o", "json", "-")

		if c.before == leads { // the whole procedure takes the place of the warning
			out = strings.ReplaceAll(out, "Rename the", "rename the")
		}
		if !strings.Contains(out, `"do": "Upgrade`) || strings.Contains(out, renamesRaftSection) != c.want {
			t.Errorf("%s: want an upgrade, with the warning: %v\n%s%s", c.name, c.want, out, errOut)
		}
	}
}
