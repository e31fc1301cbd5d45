package e2e

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"zlog/rules"
)

// checkText requires that text, with its lines joined, matches the pattern want and does not match the pattern not.
func checkText(t *testing.T, text, want, not string) {
	t.Helper()
	if !matchesPattern(want, unwrap(text)) || not != "" && matchesPattern(not, unwrap(text)) {
		t.Errorf("want %q and not %q in\n%s", want, not, text)
	}
}

func TestKnownBug_IsNotClaimedInFixedVersion(t *testing.T) {
	t.Parallel()
	for _, s := range builtInPack(t).Signatures {
		for i := 0; s.Bug != nil && i < len(s.Bug.Fixed); i++ {
			if fixed := s.Bug.Fixed[i]; rules.IsVersion(fixed) {
				checkText(t, s.Bug.DescribeCauseAndFix(fixed), "resembles", "fixed in")
			}
		}
	}
	const log = `(7)[2026-03-02T08:00:00.000Z]    INFO tunnel-sdk:ziti_tunnel.c:60 create_tunneler_ctx() Ziti Tunneler SDK (VERSION)
(7)[2026-03-02T08:10:00.000Z]   ERROR ziti-edge-tunnel:config-utils.c:77 update_file() op[write new config] failed: -28(no space left on device)
`
	_, out, _ := runZlog(t, strings.Replace(log, "VERSION", "v1.18.6", 1), "diagnose")
	checkText(t, out, "will not load.*Upgrade", "intact")
	_, out, _ = runZlog(t, strings.Replace(log, "VERSION", "v1.18.7", 1), "diagnose")
	checkText(t, out, "not saved.*intact", `loses|will not load|Upgrade|\.bak`)
}

func TestPackCommands_SearchMatchesWholeIndex(t *testing.T) {
	t.Parallel()
	pack := builtInPack(t)
	steps := stepList{steps: pack.Signature("cluster-change-failed-here").Steps.Get()}
	_, filter, _ := strings.Cut(steps.expand(pack, func(string) string { return "11" })[0].Command, " | ")
	for _, field := range []string{`"index":N,`, `index=N`, `{index=[N]}`} {
		for index, want := range map[string]bool{"11": true, "19": false, "110": false, "211": false} {
			line := "2026-11-11T11:11:11Z applying log resulted in error " + strings.Replace(field, "N", index, 1)
			search := exec.CommandContext(t.Context(), "sh", "-c", filter)
			search.Stdin = strings.NewReader(line + "\n")
			if found := search.Run() == nil; found != want {
				t.Errorf("%s: found is %v in %s", filter, found, line)
			}
		}
	}
}

// A value that is used as a plain pattern also matches parts of dates and of other values.
func TestPackCommands_SearchForValueIsExact(t *testing.T) {
	t.Parallel()
	loose := regexp.MustCompile(`grep (-[^wF ]+ )*["']?` + regexp.QuoteMeta(plainValue))
	for _, c := range plainCommands(t) {
		if loose.MatchString(c.command) {
			t.Errorf("%s: %s needs -w or -F", c.ruleID, c.command)
		}
	}
}

func TestPack_MissingPathNamesEveryCause(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"circuit-no-path", "dial-no-path", "dial-no-path-between-routers"} {
		_, out, _ := runZlog(t, "", "rules", "show", id)
		checkText(t, out, "no-traversal.*disconnected from this controller", "")
	}
}

func TestPack_OnlyMissingConfigurationMeansUnconfigured(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]bool{"config.yml": true, "/srv/ctrl.yaml": true, "JWT file /srv/a.jwt": false} {
		_, out, _ := runZlog(t, "ERROR: "+file+" does not exist\n", "diagnose")
		if strings.Contains(out, "package-not-configured") != want {
			t.Errorf("%s:\n%s", file, out)
		}
	}
}

func TestPack_MessageOfCustomBuildIsNotExpected(t *testing.T) {
	t.Parallel()
	for _, s := range builtInPack(t).Signatures {
		if strings.Contains(s.Meaning.Get(), "No official version") && s.HarmlessNote != "" {
			t.Errorf("%s: %s", s.ID, s.HarmlessNote)
		}
	}
}
