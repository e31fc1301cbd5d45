package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestKubernetes_AgentAddressDependsOnModeAndVersion(t *testing.T) {
	home := builtInPack(t).InstallationDetector().ByWrapper("kubectl", "ctrl1")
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
		if got, _ := home.Command(c.command, c.version); !strings.HasSuffix(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

// TestPackCommands_KnownPitfalls checks every command for mistakes that a shell would accept.
func TestPackCommands_KnownPitfalls(t *testing.T) {
	variable := regexp.MustCompile(`--[a-z]+-port "\$\{(\w+):`)
	for _, c := range packCommands(t, builtInPack(t), func(string) string { return "" }) {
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
			problem = "the message contains the literal word IP"
		case len(slices.Compact(slices.Clone(ports))) < len(ports):
			problem = "two ports use the same variable"
		}
		if problem != "" {
			t.Errorf("%s: %s: %s", c.ruleID, problem, c.command)
		}
	}
}
