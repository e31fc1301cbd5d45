package pack

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

const leaderless = "cluster running without leader for longer than configured threshold"

// linePrefixes has, for each installation type, the start of a log line that reveals it.
var linePrefixes = map[string]string{
	"package":    "2026-03-02T08:00:00+0000 ctrl1 ziti[7]: ",
	"docker":     "ctrl1-1  | ",
	"kubernetes": "2026-03-02T08:00:00.000000000Z stderr F ",
}

// quorumRecovery returns the steps for a controller without a leader. The installation may be unknown.
func quorumRecovery(t *testing.T, version, installation string) []diagnosis.Step {
	t.Helper()
	prefix, path := linePrefixes[installation], filepath.Join(t.TempDir(), "ctrl1.log")
	log := prefix + `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","version":"` + version + `","time":"2026-03-02T08:00:00Z"}` + "\n" +
		prefix + `{"level":"warning","msg":"` + leaderless + `","time":"2026-03-02T08:10:00Z"}` + "\n"
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	return zlogtest.Remediation(t, path)
}

// recipeBranch returns the steps of a recipe for one version and installation.
func recipeBranch(t *testing.T, id, version, installation string) []diagnosis.Step {
	t.Helper()
	pack := zlogtest.Rules(t)
	in, err := pack.InstallationDetector().ByID(installation)
	if err != nil {
		t.Fatal(err)
	}
	return pack.Procedure(pack.Recipe(id), rules.Target{Version: version, Installation: in}).Steps
}

func TestQuorumRecovery_AsksForWhatIsUnknown(t *testing.T) {
	t.Parallel()
	const both, procedure = `without-quorum --ziti-version <version> --installation <type>`, `snapshot-db`
	const asks = `recover the cluster\. The commands depend on the OpenZiti version.* ! if the missing members can be`
	zlogtest.CheckText(t, zlogtest.StepsText(quorumRecovery(t, "v0.0.0", "")), asks, procedure)
	zlogtest.CheckText(t, zlogtest.StepsText(quorumRecovery(t, "v0.0.0", "docker")), asks, procedure+`|systemctl`)

	// The other steps of this plan assume the package.
	zlogtest.CheckText(t, zlogtest.StepsText(quorumRecovery(t, "v2.0.3", "")),
		procedure+`.*systemctl disable.*openziti=2\.0\.2.*restore-from-db`, `--ziti-version|docker|kubectl`)

	for _, subject := range []string{leaderless, "leaderless-threshold", "recipe-recover-without-quorum"} {
		_, out, _ := zlogtest.Run(t, "", "explain", subject)
		zlogtest.CheckText(t, out, both, procedure)
	}
}

// The backup leaves the container before that stops, and the vulnerable version is replaced before the ports open.
func TestQuorumRecovery_ShowsOneCompleteBranch(t *testing.T) {
	t.Parallel()
	foreign := map[string]string{"package": "docker|kubectl", "docker": "sudo|kubectl", "kubernetes": "sudo|docker"}
	cases := []struct{ version, installation, want string }{
		{"v2.0.3", "package", `restore-from-db.*apt-get install.*agent list.*unblock`},
		{"v2.0.3", "docker", `compose cp .*COPY.*compose stop.*restore-from-db.*compose up -d.*ziti version.*unblock`},
		{"v2.0.3", "kubernetes", `-- cat .*COPY.*replicas=0.*restore-from-db.*set image.*rollout status.*ziti version.*unblock`},
		{"v1.6.20", "docker", `compose cp .*COPY.*compose stop.*restore-from-db`},
		{"v2.1.0", "docker", `compose stop.*cp -a.*ops cluster recover.*compose start`},
		{"v2.1.0", "kubernetes", `replicas=0.*cp -a.*"cluster","recover".*replicas=1`},
	}
	for _, c := range testscope.Sample(t, cases, 2) {
		for _, steps := range [][]diagnosis.Step{
			quorumRecovery(t, c.version, c.installation),
			recipeBranch(t, "recipe-recover-without-quorum", c.version, c.installation),
		} {
			zlogtest.CheckText(t, zlogtest.StepsText(steps), c.want, foreign[c.installation]+`|\(OpenZiti |the platform is`)
			checkOneVariablePerValue(t, c.version+" "+c.installation, steps)
		}
	}
}

// checkOneVariablePerValue requires that a procedure writes each unknown value in one way.
func checkOneVariablePerValue(t *testing.T, name string, steps []diagnosis.Step) {
	t.Helper()
	text := zlogtest.StepsText(steps)
	for _, m := range requiredVariable.FindAllStringSubmatch(text, -1) {
		others := []string{"${MY_" + m[1] + ":", "<" + strings.ToLower(strings.TrimPrefix(m[1], "MY_")) + ">"}
		if m[1] == "MY_COMPOSE" {
			others = append(others, "${MY_CONTAINER", "<container", "${SERVICE")
		}
		if i := slices.IndexFunc(others, func(other string) bool { return strings.Contains(text, other) }); i >= 0 {
			t.Errorf("%s has both %s and %s", name, m[1], others[i])
			return
		}
	}
}

func TestPackProcedures_OneVariablePerValue(t *testing.T) {
	t.Parallel()
	for _, p := range packStepLists(zlogtest.Rules(t)) {
		if slices.ContainsFunc(p.steps, func(st rules.RemediationStep) bool { return st.Recipe != "" }) {
			checkOneVariablePerValue(t, p.id, p.expand(zlogtest.Rules(t), noneSet))
		}
	}
	for _, in := range controllerInstallations {
		checkOneVariablePerValue(t, in.name, zlogtest.Remediation(t, separateClusterCases[4].install(t, in)))
	}
}

func TestPackProcedures_VariableStaysBesideNestedQuotes(t *testing.T) {
	t.Parallel()
	steps := []diagnosis.Step{
		{Command: `curl -sk "https://localhost:${PORT:?}/login" -d '{"username":"'"${MY_ADMIN:?}"'"}'`},
		{Command: `curl -sk -X POST "https://localhost:${PORT:?}/enable"`},
	}

	zlogtest.Rules(t).SimplifySteps(steps)

	if !steps[0].ReadOnly || !strings.Contains(steps[0].Command, "${PORT:?}") {
		t.Errorf("got %+v", steps[0])
	}
}

// After its check, a repair may only undo its temporary changes, or provide for one that lasts.
func TestPackProcedures_EveryBranchEndsInCheck(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	cleanup := regexp.MustCompile("^Unblock|^Delete the test|`raft.minClusterSize` back|turned off renewal")
	check := regexp.MustCompile(`(?i)confirm that|^wait `)
	for _, r := range zlogtest.Rules(t).Recipes() {
		if !zlogtest.Matches(`^(Reset|Restore|Recover a|Renew|Reissue|Re-enroll) `, r.Title) {
			continue
		}
		for installation := range linePrefixes {
			for _, version := range releaseSeries {
				steps, name := recipeBranch(t, r.ID, version, installation), r.ID+" "+version+" "+installation
				checkOneVariablePerValue(t, name, steps)
				if diagnosis.Branches(steps) {
					t.Errorf("%s still has branches", name)
				}
				steps = slices.DeleteFunc(steps, func(st diagnosis.Step) bool { return cleanup.MatchString(st.Do) })
				if last := steps[len(steps)-1]; !check.MatchString(last.Do) && !strings.HasPrefix(last.Command, "zlog rules") {
					t.Errorf("%s ends with %q", name, last.Do)
				}
			}
		}
	}
}

func TestCertificateExpired_AlternativesAreSeparate(t *testing.T) {
	t.Parallel()
	const restartsTwice = `systemctl restart.*systemctl restart`
	const sequence = restartsTwice + `|turn off its renewal|do not do this in a cluster`
	plan := zlogtest.Remediation(t, "testdata/logs/certificate-expired-2.0")
	zlogtest.CheckText(t, zlogtest.StepsText(mainPath(plan)), `already renewed.*restart.*renew them.*Otherwise, reissue.*-dates`, sequence)

	// A reader whose package has no renewal service reissues the certificates instead, and skips the rest.
	reissue := zlogtest.FollowChoice(zlogtest.PartsOf(plan, "1b"), "1b.2", "a")
	if last := reissue[len(reissue)-1]; last.Number != "1b.2a" || !strings.HasPrefix(last.Next, "Follow steps 1c.1 to ") {
		t.Errorf("step %s ends the renewal with %q", last.Number, last.Next)
	}
	zlogtest.CheckText(t, zlogtest.StepsText(zlogtest.PartsOf(plan, "1c")),
		`pki create server.*systemctl restart`, restartsTwice+`|start ziti-controller-cert-renewal`)
	zlogtest.CheckText(t, zlogtest.StepsText(zlogtest.FollowChoice(zlogtest.PartsOf(plan, "1b"), "1b.2", "b")),
		`start ziti-controller-cert-renewal.*systemctl restart`, sequence)

	plan = zlogtest.Remediation(t, "testdata/logs/certificate-expired")
	zlogtest.CheckText(t, zlogtest.StepsText(mainPath(plan)), `already renewed.*restart.*Otherwise, reissue`, sequence)
	zlogtest.CheckText(t, zlogtest.StepsText(zlogtest.PartsOf(plan, "1c")), `pki create server.*on ctrl3, restart the controller`, restartsTwice)
}

func TestRenewal_UpgradedPackageFallsBackToReissuing(t *testing.T) {
	t.Parallel()
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-renew-certificates", "2.0.3", "package")),
		`systemctl cat.*upgraded from 1.x.*recipe-controller-certificate --ziti-version 2.0.3 --installation package.*systemctl start`, "")
}
