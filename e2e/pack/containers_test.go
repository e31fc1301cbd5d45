package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules"
)

// containerPlan returns some steps as they are given for a type of installation.
func containerPlan(t *testing.T, typ string, written []rules.RemediationStep) []diagnosis.Step {
	t.Helper()
	pack := zlogtest.Rules(t)
	in, err := pack.InstallationDetector().ByID(typ)
	if err != nil {
		t.Fatal(err)
	}
	steps := pack.Steps(written, plainValues, rules.LineContext{Installation: typ})
	for i := range steps {
		steps[i].SetRunOn(diagnosis.RunOn{Place: "the affected host"})
	}
	return plan.ForInstallation(pack, steps, in)
}

// A command that is added for the Linux package must neither reach a container's plan nor cut it short.
func TestPackPlans_FitContainers(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	packageOnly := regexp.MustCompile(`sudoedit|(?:system|journal)ctl [^;|&]*ziti-|sudo .*/(?:lib/|opt/open)ziti`)
	usesHost := func(st rules.RemediationStep) bool { return zlogtest.Matches(`sudo|ctl |@`, st.Command) }
	// Only the package has a renewal service, and the others lack a stop or a backup.
	withheld := map[string][]string{
		"docker":     {"certificate-renewal-failed"},
		"kubernetes": {"certificate-renewal-failed", "database-locked", "database-unusable"},
	}
	for typ, known := range withheld {
		for _, list := range packStepLists(zlogtest.Rules(t)) {
			if !slices.ContainsFunc(list.steps, usesHost) {
				continue
			}
			for _, st := range containerPlan(t, typ, list.steps) {
				if packageOnly.MatchString(st.Command) {
					t.Errorf("%s, %s: %s", list.id, typ, st.Command)
				}
				isCut := !list.recipe && strings.Contains(st.Do, "omits the steps")
				if isCut && !slices.Contains(known, list.id) {
					t.Errorf("%s: %s", list.id, st.Do)
				}
			}
		}
	}
}

func TestContainerPlan_ContinuesAfterEditButNotAfterMissingBackup(t *testing.T) {
	t.Parallel()
	const editConfig = "sudoedit /var/lib/ziti-controller/config.yml"
	for _, c := range []struct{ typ, command, write, want, refused string }{
		{"kubernetes", editConfig, "", `helm .*upgrade.*reset`, "sudo"},
		{"docker", editConfig, "", `--entrypoint vi .*config.yml.*reset`, "sudo"},
		{"kubernetes", "@edit-config ziti-controller", "db: ctrl.db", `helm .*upgrade.*db: ctrl.db.*reset`, "sudo"},
		{"docker", "@set-open-files ziti-controller 9", "", `nofile: 9.*reset`, `\[Service`},
		{"docker", "sudo systemctl edit ziti-controller", "[Service]\nLimitNOFILE=9", `Compose file.*reset`, "sudo"},
		{"docker", "sudo cp -n /backup/ctrl.db /srv/ctrl.db", "", `cp -n /backup/ctrl.db /srv/ctrl.db`, "docker cp"},
		{"kubernetes", "sudo openssl x509 -noout -in /etc/ziti/a.crt", "", `-- cat /etc/ziti/a.crt . openssl x509 -noout.*reset`, "sudo"},
		{"kubernetes", "sudo grep db: /etc/ziti/a.yaml", "", `describe configmap .*grep db:.*reset`, "sudo"},
		{"kubernetes", "@back-up-data /data /safe", "", `flock.*tar .*reset`, "sudo"},
		{"kubernetes", "sudo tar -cf /safe/data.tar /data", "", "omits the steps", "reset"},
		{"kubernetes", "sudo kill 7", "", "omits the steps", "reset"},
		{"docker", "sudo cp -a /var/lib/ziti-controller /safe", "", "omits the steps", "reset"},
	} {
		steps := containerPlan(t, c.typ, []rules.RemediationStep{
			{Do: "Prepare.", Command: c.command, Write: c.write},
			{Do: "Reset.", Impact: "reset"},
		})
		zlogtest.CheckText(t, zlogtest.StepsText(steps), c.want, c.refused)
	}
}

func TestContainerPlan_PointerWithOwnFlagsGetsInstallation(t *testing.T) {
	t.Parallel()
	const line = `{"file":"github.com/openziti/ziti/controller/raft/fsm.go:1","level":"error",` +
		`"msg":"failed to create command","time":"2026-03-02T08:00:00.000Z"}`
	_, out, _ := zlogtest.Run(t, line+"\n", "--verbose", "--installation", "docker")
	zlogtest.CheckText(t, out, `recipe-rejoin-node.*--installation docker`, "<type>")
}
