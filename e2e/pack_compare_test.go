package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/rules"
)

// Two controllers that started from one database have the same names and IDs, whatever was edited since.
func TestCompareClusters_ShowsEdits(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	if _, err := exec.LookPath("jq"); err != nil {
		t.Skip("jq is not installed")
	}
	dir := t.TempDir()
	for name, rows := range map[string]string{
		"first-identities": `{"id":"i1","name":"anna","disabled":false},{"id":"i2","name":"ben","updatedAt":"1","hasApiSession":true,` +
			`"type":{"id":"Default","_links":{"self":"a"}}},{"id":"i3","name":"carl"}`,
		"second-identities": `{"name":"ben","id":"i2","updatedAt":"2","hasApiSession":false,"type":{"_links":{"self":"b"},"id":"Default"}},` +
			`{"id":"i1","name":"anna","disabled":true}`,
		"first-authenticators":    `{"id":"a1","identity":{"name":"ben"},"fingerprint":"aa"}`,
		"second-authenticators":   `{"id":"a1","identity":{"name":"ben"},"fingerprint":"bb"}`,
		"first-service-policies":  `{"id":"p1","name":"wiki","identityRoles":["#all"]}`,
		"second-service-policies": `{"id":"p1","name":"wiki","identityRoles":["#all"],"postureCheckRoles":["#mfa"]}`,
		"first-terminators":       ``,
		"second-terminators":      `{"id":"t1","identity":"","service":{"name":"wiki"}}`,
	} {
		if err := os.WriteFile(filepath.Join(dir, name+".json"), []byte(`{"data":[`+rows+`]}`), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	steps := recipeBranch(t, "recipe-compare-clusters", "2.0.3", "package")
	checkText(t, stepsText(steps), ` authenticators .* > first.* authenticators .* > second`, "")
	compare := exec.Command("sh", "-c", steps[len(steps)-1].Command)
	compare.Dir = dir
	got, err := compare.CombinedOutput()
	const want = `< authenticators ben (a1): fingerprint = "aa"
> authenticators ben (a1): fingerprint = "bb"
< identities anna (i1): disabled = false
> identities anna (i1): disabled = true
< identities carl (i3)
< service-policies wiki (p1): postureCheckRoles = null
> service-policies wiki (p1): postureCheckRoles = ["#mfa"]
> terminators wiki (t1)
`
	if err != nil || string(got) != want {
		t.Errorf("%v\n%s", err, got)
	}
}

// In the chart, a clustered controller's agent listens only on TCP.
func TestRecipes_ReachTheAgentInKubernetes(t *testing.T) {
	t.Parallel()
	pack := builtInPack(t)
	in, _ := pack.InstallationDetector().ByID("kubernetes")
	for _, r := range pack.Recipes() {
		p := pack.Procedure(r, rules.Target{Version: "2.0.3", Installation: in})
		requires := strings.Join(p.Requires, "\n")
		checkText(t, requires, "", "`ziti agent \\w")
		for _, st := range append(p.Setup, p.Steps...) {
			if matchesPattern(`ziti agent (cluster|controller)`, st.Command) && !strings.Contains(st.Command+requires, "--app-addr") {
				t.Errorf("%s: %s", r.ID, st.Command)
			}
		}
	}
}

func TestRecovery_AcceptsBackupFromBeforeTheDowngrade(t *testing.T) {
	t.Parallel()
	const older, newer = `the running version or an older one`, `2.0.2 can read a backup from 2.0.3`
	checkText(t, stepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.3", "docker")), newer, older)
	checkText(t, stepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.2", "docker")), older, newer)
	checkText(t, stepsText(recipeBranch(t, "recipe-restore-cluster", "2.0.3", "docker")), older, newer)
}
