package redact

import (
	"regexp"
	"strings"
	"testing"
)

// joinedAliases matches the aliases of the parts of one secret.
var joinedAliases = regexp.MustCompile(`secret-\d+(?:[&'\\]+secret-\d+)*`)

func TestSecretTails_AreReplaced(t *testing.T) {
	forms := map[string]string{
		"a variable":           `ZITI_PWD=@ next`,
		"a quoted variable":    `ZITI_PWD='@' next`,
		"YAML":                 `password: @`,
		"quoted YAML":          `password: '@'`,
		"a form":               `password=@&method=password`,
		"a flag":               `ziti edge login -p @ && ls`,
		"a quoted flag":        `ziti edge login -p '@' -y`,
		"another tool":         `tool --password '@' -y`,
		"an attached value":    `tool --password=@ -y`,
		"curl":                 `curl -u 'admin:@' -k`,
		"a sentence":           `the password '@' was rejected`,
		"a list":               `args: [edge, login, -p, '@']`,
		"attached in a list":   `args: [edge, login, '-p=@']`,
		"a block list":         "args:\n- edge\n- login\n- '-p=@'\n- -y",
		"a record":             `{"level":"info","msg":"using ZITI_PWD=@ now"}`,
		"two lines":            "args: ['edge', 'login',\n  '-p', '@']",
		"the first line":       "args: ['edge', 'login', '-p', '@',\n  '-y']",
		"indented JSON":        "\"Args\": [\n  \"edge\",\n  \"login\",\n  \"-p\",\n  \"@\"\n],",
		"a position":           "args:\n  [agent, cluster, init,\n\n  admin,\n  '@', Default Admin]",
		"comments":             "args: [ # it's new\n  edge, login, -p, # flag\n  # value\n  '@',\n]",
		"a prefix":             "init-1  | args: [edge, login, -p,\ninit-1  |   '@']",
		"a Dockerfile":         "CMD [\"edge\", \"login\", \\\n  \"-p\", \"@\"]",
		"lines of any tool":    "args: [tool, --password,\n  '@']",
		"lines in a record":    `{"level":"info","msg":"args: [edge, login,\n -p,\n '@']"}`,
		"a Kubernetes setting": "- name: ZITI_PWD\n  value: '@'",
	}
	for name, form := range forms {
		t.Run(name, func(t *testing.T) {
			for _, password := range []string{"plum&T4rt", "pl''um&&T4rt"} {
				got := learnAndRedact(t, Secrets, strings.Replace(form, "@", password, 1))

				if joinedAliases.ReplaceAllString(got, "@") != form {
					t.Errorf("%s: got %s, want %s", password, got, form)
				}
			}
		})
	}
}

func TestSecretTails_EndWithTheSecret(t *testing.T) {
	tests := map[string]struct{ text, secret string }{
		"a shell's trace":      {`+ ziti edge login -p 'plum'\''tart' -y`, `plum'\''tart`},
		"like a parameter":     {`ZITI_PWD=plum&a=tart next`, "plum&a=tart"},
		"a query":              {`GET /a?token=plumtart&limit=5`, "plumtart"},
		"the next command":     {`ZITI_PWD=plumtart&& ls`, "plumtart"},
		"an empty value":       {`password='' token=plumtart`, "plumtart"},
		"a closed list":        {"args: [edge, login,\n -p, plumtart]\nports: [\n -p, 1280]", "plumtart"},
		"a list that is cut":   {"args: [edge, login, -p, plumtart,\nimage: busybox\n-p, 1280", "plumtart"},
		"a bracket as a value": {"args: [edge, login,\n -p, 'plum]#tart', -y]", "plum]#tart"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got := learnAndRedact(t, Secrets, tt.text)

			if want := strings.Replace(tt.text, tt.secret, "@", 1); joinedAliases.ReplaceAllString(got, "@") != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

func TestSecretTails_ExposeNothing(t *testing.T) {
	const login = "args:\n- edge\n- login\n"
	tests := map[string]string{
		"the next variable":     `ZITI_PWD=Xk7mqpl&&TOKEN="vorqelat"`,
		"the next field":        `body: PASSWORD=Xk7mqpl&SECRET="vorqelat"`,
		"the next command":      `set ZITI_PWD=Xk7mqpl&&mysql -pvorqelat`,
		"the next quoted value": `password='Xk7mqpl''token='vorqelat'`,
		"a repeated start":      "set ZITI_PWD=vorqelat&&echo ok\nrejected vorqelat again",
		"a repeated whole":      "ZITI_PWD=Xk7mqpl&vorqelat\nrejected Xk7mqpl&vorqelat again",
		"an item with &":        login + `- "-pXk7mqpl&vorqelat"`,
		"an item with ;":        login + `- "-pXk7mqpl;vorqelat"`,
		"an item with a comma":  login + `- "--password=Xk7mqpl,vorqelat"`,
		"a truncated item":      login + "- -p\n- \"Xk7mqpl,vorqelat",
		"a truncated flag":      login + "- '-pXk7mqpl",
		"a key in brackets":     "[edge, login, -p, Xk7mqpl&token=vorqelat]\nrejected vorqelat again",
		"a key within an item":  login + "- -p\n- Xk7mqpl&token=vorqelat\nrejected vorqelat again",
	}
	for name, text := range tests {
		t.Run(name, func(t *testing.T) {
			for _, mode := range []Mode{Secrets, Standard, Strict} {
				got := learnAndRedact(t, mode, text)

				if strings.Contains(got, "Xk7mqpl") || strings.Contains(got, "vorqelat") {
					t.Errorf("%s: got %s", mode, got)
				}
			}
		})
	}
}
