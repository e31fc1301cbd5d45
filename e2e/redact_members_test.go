package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"zlog/e2e/zlogtest"
)

// A member list does not say whose it is, or whether it is the latest. Only the command before it does.
func TestRedact_MemberListsKeepTheirCommands(t *testing.T) {
	t.Parallel()
	list := func(options, connected string) string {
		return "anna@hera-db:~$ ziti agent cluster list" + options + " --password Tr0ub4dor\n" +
			"│ ID    │ ADDRESS            │ VOTER │ LEADER │ VERSION │ CONNECTED │\n" +
			"│ ctrl1 │ tls:192.0.2.1:6262 │ true  │ false  │ v1.6.8  │ " + connected + " │\n" +
			"│ ctrl2 │ tls:192.0.2.2:6262 │ true  │ true   │ v1.6.8  │ true      │\n" +
			"│ ctrl3 │ tls:192.0.2.3:6262 │ true  │ false  │ v1.6.8  │ true      │\n"
	}
	for name, c := range map[string]struct{ session, want string }{
		"the leader's":      {list(" --app-id ctrl2", "false"), `^✘ Voter ctrl1 is not connected`},
		"repeated":          {list("", "false") + list("", "true"), `^✔`},
		"a private program": {list(" -i kappa-crm-prod", "true"), `^✔`},
	} {
		t.Run(name, func(t *testing.T) {
			original, copies := filepath.Join(t.TempDir(), "terminal.txt"), t.TempDir()
			if err := os.WriteFile(original, []byte(c.session), 0o600); err != nil {
				t.Fatal(err)
			}
			zlogtest.Run(t, "", "redact", original, "-o", copies)
			for _, path := range []string{original, copies} {
				_, answer, _ := zlogtest.Run(t, "", path)
				zlogtest.CheckText(t, answer, c.want, "")
			}

			_, copied, _ := zlogtest.Run(t, "", "redact", original, "-o", "-")
			zlogtest.CheckText(t, copied, `cluster list`, `anna|hera|Tr0ub4dor|kappa|192\.0\.2`)
		})
	}
}
