package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// changedOwners returns the targets of the chown commands in the plan for a log, apart from an enrollment.
func changedOwners(t *testing.T, log string) string {
	t.Helper()
	chown := regexp.MustCompile(`chown (?:-h )?(?:"[^"]+"|\S+) (.+)`)

	var targets []string
	for _, st := range zlogtest.Diagnose(t, log, "-").Diagnoses[0].Remediation {
		if m := chown.FindStringSubmatch(st.Command); m != nil && !strings.Contains(st.Command, " enroll ") {
			targets = append(targets, m[1])
		}
	}
	return strings.Join(targets, " ")
}

func TestFileOwners_ChangeOnlyOwnPaths(t *testing.T) {
	t.Parallel()
	const asked = `"${BLOCKED:?its absolute path}"`
	cases := map[string]struct{ call, want string }{
		"an own directory":       {"open /srv/ziti/keys/a.key", "/srv/ziti/keys/a.key /srv/ziti/keys"},
		"a shared directory":     {"open /srv/a.key", "/srv/a.key"},
		"the package's file":     {"open /var/lib/ziti-router/a.key", "/var/lib/ziti-router/a.key"},
		"shell characters":       {"open /srv/r&d lab/a.key", "'/srv/r&d lab/a.key'"},
		"a substitution":         {"open /srv/$(id).key", `"${MY_DENIED_FILE:?the file in the error}"`},
		"a relative path":        {"open keys/a.key", asked},
		"a way out":              {"open /srv/ziti/../../etc/shadow", asked},
		"a mount point":          {"open /data", asked},
		"a new directory":        {"mkdir /var/log/ziti", ""},
		"a file of the system":   {"open /etc/hosts", ""},
		"a system directory":     {"open /var/lib/", ""},
		"doubled slashes":        {"open //etc//ssl/ziti.key", ""},
		"another program's file": {"open /etc/nginx/ziti.key", ""},
		"a certificate of ACME":  {"open /srv/letsencrypt/live/ziti/privkey.pem", ""},
		"a program":              {"open /opt/openziti/bin/ziti", ""},
		"a home directory":       {"open /home/ziti", ""},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			log := zlogtest.GoLine("08:00:00", "fatal", "error starting", "error", c.call+": permission denied")

			if got := changedOwners(t, log); got != c.want {
				t.Errorf("the plan changes %q, want %q", got, c.want)
			}
		})
	}
}

func TestFileOwners_AreTreatedAlikeByRules(t *testing.T) {
	t.Parallel()
	const denied = "open FILE: permission denied"
	cases := map[string]struct{ msg, err string }{
		"a router's identity":     {"error loading ziti router config", "unable to load identity (" + denied + ")"},
		"a controller's identity": {"error starting ziti-controller", "unable to load identity (" + denied + ")"},
		"a renewal":               {"enrollment extension could not set client pem", denied},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			logFor := func(file string) string {
				return zlogtest.GoLine("08:00:00", "error", c.msg, "error", strings.Replace(c.err, "FILE", file, 1))
			}

			own := changedOwners(t, logFor("/srv/my keys/a.key"))
			shared := changedOwners(t, logFor("/etc/pki/a.key"))
			_, report, _ := zlogtest.Run(t, logFor("/srv/zorvia&quux/ziti-plonk/a.key"),
				"report", "-", "--level", "strict", "-o", "json")

			if own != "'/srv/my keys/a.key'" || shared != "" {
				t.Errorf("the plans change %q and %q", own, shared)
			}
			zlogtest.CheckText(t, report, "chown", "zorvia|quux|plonk")
		})
	}
}
