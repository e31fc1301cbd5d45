package redact

import (
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

func learnAndRedact(t *testing.T, mode Mode, text string) string {
	t.Helper()
	return strings.Join(redactLines(t, mode, strings.Split(text, "\n")), "\n")
}

// Each command is tried with every form of secret, inside every kind of line. Nothing but the secret may change.
func TestSecretCommands(t *testing.T) {
	commands := []string{
		"ziti agent cluster init admin SECRET admin",
		"ziti agent cluster init --app-addr tcp:127.0.0.1:10001 admin SECRET admin",
		"ziti agent cluster init admin --timeout=30s -p 17 SECRET admin",
		"ziti agent controller init -i ctrl1 admin SECRET admin",
		"ziti edge create authenticator updb -j admin admin SECRET",
		"ziti edge update authenticator updb -s -n SECRET",
		"ziti edge update authenticator updb -c=SECRET -s",
		"ziti edge update authenticator updb --new-password SECRET",
		"ziti edge login localhost:1280 -y -u admin -p SECRET",
		"ziti edge login localhost:1280 -t SECRET",
		"ziti controller edge init ctrl.yml -u admin -p SECRET",
		"zrok enable SECRET",
		"zrok enable --headless -d test SECRET",
		"zrok admin create account admin SECRET",
		"zrok share public localhost:80 --basic-auth SECRET",
		"ziti ops verify ext-jwt-signer oidc --client-secret=SECRET",
	}

	lines := map[string]func(string) string{
		"trace":   func(c string) string { return "+ " + c },
		"twice":   func(c string) string { return c + " && " + c },
		"journal": func(c string) string { return "Mar 03 10:00:00 localhost bash[7]: + " + c },
		"json": func(c string) string {
			return `{"level":"info","msg":"running ` + strings.ReplaceAll(c, `"`, `\"`) + `"}`
		},
	}

	for _, command := range testscope.Sample(t, commands, 5) {
		for _, form := range [][2]string{{"plumtart", ""}, {"plum:T4rt!", ""}, {"plum tart", "'"}, {"plum tart", `"`}} {
			secret, quote := form[0], form[1]
			for name, wrap := range lines {
				line := wrap(strings.Replace(command, "SECRET", quote+secret+quote, 1))
				want := strings.ReplaceAll(line, secret, "secret-1")

				if got := learnAndRedact(t, Secrets, line); got != want {
					t.Errorf("%s:\n got %s\nwant %s", name, got, want)
				}
				if got := learnAndRedact(t, Standard, line); strings.Contains(got, "plum") || strings.Contains(got, "tart") {
					t.Errorf("%s, standard: %s", name, got)
				}
			}
		}
	}
}

func TestSecretCommands_OtherSpellings(t *testing.T) {
	for _, line := range []string{
		"ziti agent c init admin plumtart admin",
		"ziti agent cluster -i ctrl1 init admin plumtart admin",
		"ziti agent --timeout=5s cluster  -ictrl1 init admin plumtart admin",
		"ziti agent cluster \\\n>  init admin plumtart admin",
		"ssh ctrl1 'sudo ziti agent c init admin plumtart admin'",
		"ziti edge -p plumtart login localhost:1280",
		"ziti ops db add-debug-admin copy.db rescue plumtart",
	} {
		if got, want := learnAndRedact(t, Secrets, line), strings.Replace(line, "plumtart", "secret-1", 1); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestSecretCommands_KeepMentions(t *testing.T) {
	for _, line := range []string{
		"run 'ziti agent cluster init' to configure the default admin and bootstrap the cluster",
		"the agent of the cluster init job has exited",
		"zrok enable failed: unauthorized",
		"ziti agent cluster init --help | head -n 20",
		"docker login --password-stdin --no-token --verbose",
	} {
		if got := learnAndRedact(t, Secrets, line); got != line {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
}

func TestSecretVariables(t *testing.T) {
	for _, text := range []string{
		"  - name: ZITI_PWD\n    value: plum tart\n  - name: ZITI_MODE\n    value: host",
		"  - name: \"ZITI_ENROLL_TOKEN\"\r\n    value: 'plum tart'\r",
		"[pod/a/b] - name: DB_PASSWORD\n[pod/a/b]   value: \"plum tart\"",
		"  \"name\": \"ZITI_PWD\",\n  \"value\": \"plum tart\"",
	} {
		if got, want := learnAndRedact(t, Secrets, text), strings.Replace(text, "plum tart", "secret-1", 1); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}
