package pack

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/base/textutil"
	"zlog/internal/pipeline/decide"
	"zlog/rules"
)

// posixInstallations returns each type of installation that has a POSIX shell, for a unit or container with the given
// name.
func posixInstallations(pack *rules.Set, name string) map[string]rules.DetectedInstallation {
	all := pack.InstallationDetector()
	return map[string]rules.DetectedInstallation{"package": all.ByWrapper("journald-short", name), "compose": all.ByWrapper("compose", name),
		"docker": all.ByWrapper("docker-json", name), "kubernetes": all.ByWrapper("kubectl", name)}
}

func TestPackCommands_AdaptToInstallation(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	at := posixInstallations(pack, "ziti-router-7d9c6bb5f4-x2x9k")
	at["compose"] = pack.InstallationDetector().ByWrapper("compose", "ziti-router-1")
	at["windows"] = pack.InstallationDetector().ByText(`ztx[C:\Windows\system32\config\systemprofile\AppData\Roaming\NetFoundry\anna.json] loaded`)
	at["macos"] = pack.InstallationDetector().ByText(`loading identity: "/Users/anna/billing.json"`)
	// The commands without @ are those of a rule file that does not use actions.
	for _, c := range []struct{ in, command, want string }{
		{"package", "sudo systemctl restart ziti-router", "sudo systemctl restart ziti-router"},
		{"package", "@cluster list", `systemctl is-active ziti-controller && sudo nsenter --target "$(systemctl show -p MainPID --value ziti-controller)" --mount -- ziti agent cluster list --app-type controller`},
		{"package", "@agent stack > dump.txt", `sudo nsenter --target "$(systemctl show -p MainPID --value ziti-controller)" --mount -- ziti agent stack > dump.txt`},
		{"package", "@agent stats -t router", "sudo ziti agent stats -t router"},
		{"compose", "sudo systemctl restart ziti-router", "docker compose restart ziti-router"},
		{"compose", "@log-recent ziti-router 10m | grep 'a; b'", "docker compose logs --since 10m ziti-router 2>&1 | grep 'a; b'"},
		{"compose", "@list-data ziti-router", "docker compose run --rm --no-deps -T --entrypoint env ziti-router ls -la /ziti-router/"},
		{"compose", "@log-since ziti-router '2026-03-02 08:00 UTC' > er.log", "docker compose logs --since '2026-03-02T08:00:00Z' ziti-router > er.log 2>&1"},
		{"compose", "@restore-owner ziti-router && @restart ziti-router", "docker compose restart ziti-router"},
		{"windows", "@log-last ziti-edge-tunnel 50 | @search 'a | b'", `Get-Content "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\service\ziti-tunneler.log*" -Tail 50 | Select-String -SimpleMatch 'a | b'`},
		{"windows", "@restart ziti-router", ""},
		{"windows", `ziti edge delete service "${MY_NAME:?}"`, "ziti edge delete service <name>"},
		{"compose", "ziti agent stack > dump.txt", "docker compose exec ziti-router ziti agent stack > dump.txt"},
		{"compose", "sudo systemctl edit ziti-router", ""},
		{"kubernetes", "sudo systemctl restart ziti-router", `kubectl -n "${MY_NAMESPACE:?the namespace}" rollout restart deployment/ziti-router`},
		{"kubernetes", "sudo ss -ltnp", `kubectl -n "${MY_NAMESPACE:?the namespace}" get services,endpoints`},
		{"kubernetes", "sudo ss -ltunp sport = :1280", ""},
		{"windows", "sudo systemctl restart ziti-edge-tunnel", "Restart-Service ziti"},
		{"windows", "nc -vz -w 5 10.0.0.5 5432", "Test-NetConnection 10.0.0.5 -Port 5432"},
		{"windows", "sudo systemctl restart ziti-edge-tunnel && sleep 5; zlog", "Restart-Service ziti; if ($?) { sleep 5 }; zlog"},
		{"windows", `: "${MY_T:?t}" && zrok disable && zrok enable "${MY_T}"`, "zrok disable; if ($?) { zrok enable <t> }"},
		{"windows", `ziti edge update x -a @web -b '#''a b' -c '@'"${MY_T:?}"`, "ziti edge update x -a '@web' -b '#a b' -c '@<t>'"},
		{"windows", `ziti edge list x 'name="'"${MY_T:?}"'"'`, ""}, // PowerShell 5.1 would remove the quotes
		{"windows", `ziti edge update identity x -x ''`, ""},
		{"windows", `docker inspect x | @search-pattern '"User"'`, `docker inspect x | Select-String '"User"'`},
		{"windows", `ziti edge update x -a @"Al's PC" 'a b':/c`, `ziti edge update x -a "@Al's PC" 'a b:/c'`},
		{"windows", `ziti edge update x "a'b"'c!'`, ""},
		{"windows", `zrok config set apiEndpoint https://"${MY_T:?}"`, ""}, // it would run with the blank
		{"macos", "getent hosts db.example", "dscacheutil -q host -a name db.example"},
		{"macos", "sudo systemctl restart ziti-edge-tunnel", ""},
	} {
		if at[c.in].ID() == "" {
			t.Fatalf("%s is not known", c.in)
		}
		if got, _ := at[c.in].Command(c.command, "v1.6.8"); zlogtest.OneLine(got) != c.want {
			t.Errorf("%s: %s\nbecomes %s\nwant    %s", c.in, c.command, got, c.want)
		}
	}
}

func TestPackCommands_WindowsFallsBackToGitBash(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	windows, _ := pack.InstallationDetector().ByID("windows")
	for script, want := range map[string]string{
		"@inspect-certificate er1 443": `^In Git Bash, look\. \$ timeout 10 openssl s_client .* a result`,
		"sudo ls -l {file}":            `^In Git Bash, look\. \$ ls -l `,
		`ziti edge list cas 'id="a"'`:  `^In Git Bash, look\. \$ ziti edge list cas 'id="a"'`,
		"sudo ls -l /opt/openziti":     `^Look\. \$\s+!\s*$`,
	} {
		written := []rules.RemediationStep{{Do: "Look.", Command: script, Expect: "a result"}}
		steps := pack.Steps(written, noneSet, rules.LineContext{})
		steps[0], _ = windows.AdaptStep(steps[0], "")
		zlogtest.CheckText(t, zlogtest.StepsText(steps), want, "")
	}
}

func TestPack_HasNoMisspelledPlaceholders(t *testing.T) {
	t.Parallel()
	for _, err := range slices.Concat(zlogtest.Rules(t).Misspellings(decide.Placeholders())) {
		t.Error(err)
	}
}

// A rule file from before actions may have its own installation types, with rewrites.
func TestRules_FormerRewritesStillApply(t *testing.T) {
	t.Parallel()
	set, err := rules.Load([]rules.File{{Name: "mine.yaml", Text: `version: 1
installations:
  types:
    - id: jail
      pattern: /jails/
      rewrites: [{match: 'sudo systemctl restart (?P<unit>.*)', replace: 'jexec ziti service ${unit} restart'}]
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	got, _ := set.InstallationDetector().ByText("/jails/ziti").Command("sudo systemctl restart ziti-router; uptime", "")
	if want := "jexec ziti service ziti-router restart; uptime"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPackCommands_AddressTunnelerPod(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack := zlogtest.Rules(t)
	pod := pack.InstallationDetector().ByWrapper("kubectl", "ziti-edge-tunnel-q4w8z")
	for _, c := range plainCommands(t) {
		got, _ := pod.Command(c.step.Script, "")
		if strings.Contains(got, "deployment/") && zlogtest.Matches(`ziti-edge-tunnel|@tunneler|@resolve`, c.step.Script) ||
			strings.Contains(got, "deployment/ziti-edge") || strings.Contains(got, "delete pod/") && strings.Count(got, "q4w8z") > 1 {
			t.Errorf("%s: %s", c.ruleID, got)
		}
	}
	for _, c := range []struct{ pod, script, want string }{
		{"ziti-edge-tunnel-q4w8z", "@restart ziti-edge-tunnel", `delete pod/ziti-edge-tunnel-q4w8z$`},
		{"ziti-edge-tunnel-q4w8z", "@stop ziti-edge-tunnel", `^$`},
		{"ziti-host-7d9c6bb5f4-q4w8z", "@stop ziti-edge-tunnel", `deployment/ziti-host$`},
		{"ziti-router-q4w8z", "@restart ziti-router", `MY_DEPLOYMENT`},
	} {
		got, _ := pack.InstallationDetector().ByWrapper("kubectl", c.pod).Command(c.script, "")
		zlogtest.CheckText(t, got, c.want, "")
	}
}

func TestInstallationBlank_ListsTypesOfPack(t *testing.T) {
	t.Parallel()
	isDesktop := func(name string) bool { return name == "windows" || name == "macos" }
	want := textutil.Or(slices.DeleteFunc(zlogtest.Rules(t).InstallationDetector().Names(), isDesktop))
	_, got, _ := zlogtest.Run(t, "", "rules", "show", "recipe-rejoin-node")
	if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
		t.Errorf("%q does not list %s", got, want)
	}
}
