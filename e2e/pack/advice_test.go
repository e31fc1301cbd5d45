package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestKubernetes_AgentAddressDependsOnModeAndVersion(t *testing.T) {
	t.Parallel()
	home := zlogtest.Rules(t).InstallationDetector().ByWrapper("kubectl", "ctrl1")
	for _, c := range []struct {
		command, version string
		clustered        bool
		want             string
	}{
		{"@controller snapshot-db", "v2.0.3", false, "snapshot-db --app-type controller"},
		{"@controller snapshot-db", "v2.0.3", true, "controller --app-addr tcp:127.0.0.1:10001"},
		{"@controller snapshot-db", "v1.6.7", true, "controller --tcp-addr 127.0.0.1:10001"},
		{"@cluster list", "", false, "controller --app-addr tcp:127.0.0.1:10001"},
		{"@agent stack > dump.txt", "v1.6.8", true, "stack --app-addr tcp:127.0.0.1:10001 > dump.txt"},
		{"@agent stack", "v1.6.8", false, "-- ziti agent stack"},
	} {
		home.Clustered = c.clustered
		if got, _ := home.Command(c.command, c.version); !strings.HasSuffix(zlogtest.OneLine(got), c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

var (
	// "zrok admin bootstrap" and "migrate" read the controller's configuration instead of calling its API.
	zrokAdminRequest = regexp.MustCompile(`zrok2? admin (create|delete|list|update) `)
	// longList matches an unfiltered list that is piped, or whose entities usually number more than ten.
	longList = regexp.MustCompile(
		`ziti (edge|fabric) list ((links|routers|terminators)( -j)? *($|;)|[a-z-]+( -j| --csv)? *\|)`)
	// changesAdvertise matches an instruction to change the name that a controller or router advertises.
	changesAdvertise = regexp.MustCompile(
		`(?i)\b(set|correct) [^.,]*((link\.listeners\.|ctrl\.options\.)?advertise(Address|d address)?\b|edge\.api\.address)`)
)

// A controller or router exits at startup if it advertises a name that is not in its certificate.
func TestPackSteps_ChangeOfAdvertisedNameMentionsSANs(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack, seen := zlogtest.Rules(t), 0
	for _, l := range packStepLists(pack) {
		for _, st := range l.expand(pack, plainValues) {
			if !changesAdvertise.MatchString(st.Do) {
				continue
			}
			seen++
			if text := st.Do + st.Danger; !strings.Contains(text, "SAN") && !strings.Contains(text, "certificate") {
				t.Errorf("%s: %q does not mention the certificate's SANs", l.id, st.Do)
			}
		}
	}
	if seen < 10 {
		t.Errorf("only %d steps change an advertised name", seen)
	}
}

// TestPackCommands_KnownPitfalls checks every command for mistakes that a shell would accept.
func TestPackCommands_KnownPitfalls(t *testing.T) {
	t.Parallel()
	variable := regexp.MustCompile(`--[a-z]+-port "\$\{(\w+):`)
	copiesDirectory := regexp.MustCompile(`cp -a "\$\{MY_(DATA)?DIR:[^}]*\}" `)
	for _, c := range unsetCommands(t) {
		has := func(s string) bool { return strings.Contains(c.command, s) }
		var ports []string
		for _, m := range variable.FindAllStringSubmatch(c.command, -1) {
			ports = append(ports, m[1])
		}
		problem := ""
		switch {
		case has("pki create client") && !has("--client-file"):
			problem = "the default file name is already taken"
		case has("ziti-router/endpoints.yml"):
			problem = "the file has another name before 1.5"
		case has(`grep -nP "`) && has(`\$`):
			problem = `the shell removes the backslash from \$`
		case has("dns intercept") && !has("dns intercept IP range"):
			problem = "the full message contains the literal word IP"
		case has("list terminators") && has("service.id="):
			problem = "the controller rejects this filter; use service="
		case has("update service ") && has("--encryption"):
			problem = "the controller ignores this change"
		case copiesDirectory.MatchString(c.command):
			problem = "a 1.x state directory is a symbolic link; use cp -aH"
		case zrokAdminRequest.MatchString(c.command) && !strings.Contains(c.step.Danger, "API endpoint"):
			problem = "the admin token goes to zrok.io by default; warn about the API endpoint"
		case longList.MatchString(c.command):
			problem = "only ten rows are listed; add 'true limit none'"
		case len(slices.Compact(slices.Clone(ports))) < len(ports):
			problem = "two ports use the same variable"
		}
		if problem != "" {
			t.Errorf("%s: %s: %s", c.ruleID, problem, c.command)
		}
	}
}
