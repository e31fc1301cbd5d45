package pack

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/rules"
)

func TestRouterPlan_RestartsBeforeValidationThatCanCrash(t *testing.T) {
	t.Parallel()
	const line = `{"error":"token is unverifiable: public key not found","level":"error","msg":"JWT validation failed",` +
		`"file":"github.com/openziti/ziti/router/state/manager.go:716","time":"2026-03-02T08:0M:00.000Z"}` + "\n"
	var log strings.Builder
	for _, minute := range "0123456789" {
		log.WriteString(strings.Replace(line, "M", string(minute), 1))
	}

	for _, c := range []struct{ version, want, refused string }{
		{"1.2.2", `restart ziti-router`, `fabric validate`},
		{"2.0.0", `restart ziti-router.*can crash.*--fix`, `fabric validate.*restart ziti-router`},
		{"2.0.1", `fabric validate.*--fix`, `restart ziti-router`},
	} {
		_, out, _ := zlogtest.Run(t, log.String(), "--ziti-version", c.version)
		zlogtest.CheckText(t, out, c.want, c.refused)
	}
}

func TestContainerActions_KeepListsAndSecrets(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ typ, command, want, refused string }{
		{"kubernetes", "@allow-raw-sockets ziti-router", `get values.*NET_RAW`, `--set`},
		{"kubernetes", "@allow-interception ziti-router", `get values.*NET_ADMIN`, `--set`},
		{"kubernetes", "@allow-low-ports ziti-router", `get values.*sysctls`, `--set`},
		{"kubernetes", "@set-default-dns-range", `get values.*dns-ip-range`, `--set`},
		{"kubernetes", "@edit-values ziti-edge-tunnel", `install -m 600 .*get values`, ""},
		{"kubernetes", "@show-unit ziti-edge-tunnel -p User", `del\(.*_JSON`, `-o yaml`},
		{"docker", "@show-unit ziti-edge-tunnel -p User; @apply-compose-file", `grep -v.*_JSON`, `(?i)inspect \S*compose`},
	} {
		steps := containerPlan(t, c.typ, []rules.RemediationStep{{Do: "Run this.", Command: c.command}})
		zlogtest.CheckText(t, zlogtest.StepsText(steps), c.want, c.refused)
	}
}

func TestRulesShow_FitsRuleToInstallation(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ id, typ, want, refused string }{
		// The copy may be a replica of the original.
		{"router-identity-shared", "docker", `docker stop .*new Compose service`, `compose stop|router enroll|sudo`},
		{"router-identity-shared", "kubernetes", `MY_REPLICAS.*helm .* install`, `--replicas=0|router enroll|sudo`},
		{"router-identity-shared", "package", `disable --now.*router enroll.*enable --now`, `replica`},
		// A chart generates the configuration.
		{"link-dial-fails", "kubernetes", `helm .*linkListeners`, `systemctl`},
		{"router-link-config-invalid", "kubernetes", `helm .*linkListeners`, `systemctl|MY_CONFIGURATION`},
	} {
		_, out, _ := zlogtest.Run(t, "", "rules", "show", c.id, "--installation", c.typ)
		zlogtest.CheckText(t, out, c.want, c.refused)
	}
}
