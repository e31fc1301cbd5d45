package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// changedOwners returns the targets of the chown commands in the plan for a log, apart from an enrollment.
func changedOwners(t *testing.T, log string) string {
	t.Helper()
	chown := regexp.MustCompile(`chown (?:-R )?(?:"[^"]+"|\S)+ (.+)`)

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
	const asked = `"${BLOCKED:?the absolute path of that part}"`
	const above = ` "${BLOCKED:?that directory}"`
	cases := map[string]struct{ call, want string }{
		"an own directory":       {"open /srv/ziti/keys/a.key", "/srv/ziti/keys/a.key" + above},
		"a shared directory":     {"open /srv/a.key", "/srv/a.key" + above},
		"the package's file":     {"open /var/lib/ziti-router/pki/a.key", "/var/lib/ziti-router/"},
		"the package's link":     {"open /var/lib/ziti-router", "/var/lib/ziti-router/"},
		"a mkdir in the package": {"mkdir /var/lib/ziti-router/a/b", "/var/lib/ziti-router/"},
		"beside the package":     {"open /var/lib/ziti-router-2/a.key", "/var/lib/ziti-router-2/a.key" + above},
		"a file named mkdir":     {"open /etc/ziti/mkdir.key", "/etc/ziti/mkdir.key" + above},
		"shell characters":       {"open /srv/r&d lab/a.key", "'/srv/r&d lab/a.key'" + above},
		"a substitution":         {"open /srv/$(id).key", `"${MY_DENIED_FILE:?the file in the error}"` + above},
		"a relative path":        {"open keys/a.key", asked},
		"a way out":              {"open /srv/ziti/../../etc/shadow", asked},
		"a mount point":          {"open /data", asked},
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

			if !strings.HasPrefix(own, "'/srv/my keys/a.key'") || shared != "" {
				t.Errorf("the plans change %q and %q", own, shared)
			}
			zlogtest.CheckText(t, report, "chown", "zorvia|quux|plonk")
		})
	}
}

func TestFileOwners_RepairEndsTheFault(t *testing.T) {
	t.Parallel()
	failure := func(msg, format string) func(string) string {
		return func(file string) string {
			text := strings.NewReplacer("DENIED", "open "+file+": permission denied", "FILE", file).Replace(format)
			return zlogtest.GoLine("08:00:00", "error", msg, "error", text)
		}
	}
	identity := failure("error starting ziti-controller", "unable to load identity (DENIED)")
	database := failure("error starting ziti-controller", "unable to open controller database [FILE] (DENIED)")
	raft := failure("failed to initialize raft bolt storage", "DENIED")
	router := failure("error loading ziti router config", "unable to load identity (DENIED)")
	mkdir := failure("unable to initialize raft", "mkdir FILE: permission denied")
	renewal := failure("enrollment extension could not set client pem", "DENIED")

	const chown = `chown --reference=/var/lib/ziti-\w+/ `
	cases := map[string]struct{ log, installation, want, not string }{
		"a user without an account": {identity("/etc/ziti/a.key"), "package", chown + "/etc/ziti/a.key", "SERVICE_USER"},
		"a router's key":            {router("/etc/ziti/a.key"), "package", `SERVICE_USER\S+ /etc/ziti/a.key`, chown},
		"the controller's file":     {router("/var/lib/ziti-controller/a.cert"), "docker", "Copy /var/lib", "chown"},
		"the router's file":         {identity("/var/lib/ziti-router/a.cert"), "package", "Copy /var/lib", "chown"},
		"a router's relative path":  {router("a.key"), "package", "chown -R .* /var/lib/ziti-router/", "BLOCKED"},
		"a relative path":           {identity("pki/a.key"), "package", chown + `\S+BLOCKED`, "SERVICE_USER"},
		"a Raft directory":          {raft("/home/ziti/raft/raft.db"), "package", "chown -R .*/raft/snapshots", ""},
		"a new volume":              {raft("/var/lib/raft/raft.db"), "docker", `chown 2171 \.`, ""},
		"Raft files in /var/lib":    {raft("/var/lib/raft.db"), "docker", "-R .*/var/lib/snapshots", `chown 2171 \.`},
		"a database":                {database("/var/lib/ctrl/a.db"), "package", `DB_DIR\S+ /var/lib/ctrl/a.db`, ""},
		"a database in /var/lib":    {database("/var/lib/a.db"), "package", chown + "/var/lib/a.db", "DB_DIR"},
		"a new directory":           {mkdir("/var/log/ziti"), "package", `mkdir "\$2" && chown .* /var/log/ziti`, ""},
		"a renewed certificate":     {renewal("/home/ziti/er.cert"), "package", chown + "/home/ziti/er.cert", ""},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log, "-", "--installation", c.installation)

			zlogtest.CheckText(t, out, c.want, c.not)
		})
	}
}

func TestFileOwners_KeepReleasedStepsOfUsers(t *testing.T) {
	t.Parallel()
	const rule = `version: 1
signatures:
  - id: my-rule
    title: Widget failed
    category: controllers
    severity: error
    finding: true
    program: controller
    texts: [the widget has failed to load]
    capture: {denied: {shared: denied-router-file}}
    meaning: The widget failed.
    steps:
      - {repair: Change the owner., command: sudo chown --reference=/var/lib/ziti-controller/ /srv/a.key}
      - {recipe: recipe-give-router-file, with: {file: /srv/b.key}}
      - {recipe: recipe-give-router-file, with: {file: /etc/ssl/c.key}}
      - {recipe: recipe-give-router-file, with: {file: '{denied}'}}
`
	file := filepath.Join(t.TempDir(), "rules.yaml")
	if err := os.WriteFile(file, []byte(rule), 0o600); err != nil {
		t.Fatal(err)
	}
	log := zlogtest.GoLine("08:00:00", "error", "the widget has failed to load", "error", "open /d.key: permission denied")

	_, out, _ := zlogtest.Run(t, log, "-", "-v", "--rules", file, "--installation", "docker")

	zlogtest.CheckText(t, out, "2171 /srv/a.key.*configure a copy.*2171 /srv/b.key.*copy /etc/ssl/c.key.*2171 /d.key",
		"BLOCKED|2171 /etc")
}
