package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// crashedRouter returns the path of er1's log, which has the given first line and error, and a prefix on every line.
func crashedRouter(t *testing.T, prefix, first, failure string) string {
	t.Helper()
	const from = `{"file":"github.com/openziti/ziti/ziti/run/run_router.go:79","time":"2026-07-21T09:00:00.000Z",`
	lines := []string{
		first, from + `"level":"info","msg":"starting ziti router","routerId":"AAKapMd4Jq","version":"v1.6.8"}`,
		from + `"level":"fatal","msg":"error starting","error":"` + failure + `"}`,
	}
	name := filepath.Join(t.TempDir(), "er1.log")
	must(t, os.WriteFile(name, []byte(prefix+strings.Join(lines, "\n"+prefix)+"\n"), 0o600))
	return name
}

const (
	portInUse      = "error listening [edge] (listen tcp 0.0.0.0:3022: bind: address already in use)"
	assumedPackage = "Commands assume the Linux package"
)

func TestInstallation_Detected(t *testing.T) {
	t.Parallel()
	const journal, found = "Jul 21 09:00:00 er1 ziti[7]: ", "INFO: config file exists in "
	const lookup = "dial tcp: lookup ctrl.ziti.svc.cluster.local on "
	for _, c := range []struct{ name, prefix, first, failure, want string }{
		{"no sign", "", "", portInUse, ""},
		{"the image's entrypoint", "", found + "/ziti-router/config.yml", portInUse, "docker"},
		{"the package's entrypoint", "", found + "/var/lib/ziti-router/config.yml", portInUse, "package"},
		{"a journal", journal, "", portInUse, "package"},
		{"Docker's journald driver", journal, found + "/ziti-router/config.yml", portInUse, "docker"},
		{"the quickstart image", "", "", "open /persistent/er1.yaml: permission denied", "docker"},
		{"Docker's resolver", "", "", lookup + "127.0.0.11:53: no such host", "docker"},
		{"the cluster's resolver", "", "", lookup + "10.96.0.10:53: no such host", "kubernetes"},
		{"a host outside the cluster", "", "", lookup + "127.0.0.53:53: no such host", ""},
		{"another node's lookup", "", "", "on [r/abc] " + lookup + "127.0.0.11:53: no such host", ""},
	} {
		out, _, _ := zlog(t, "", crashedRouter(t, c.prefix, c.first, c.failure), "-o", "json")
		_, rest, _ := strings.Cut(out, `"installation": "`)
		if got, _, _ := strings.Cut(rest, `"`); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestInstallation_AssumptionIsStated(t *testing.T) {
	t.Parallel()
	log := crashedRouter(t, "", "", portInUse)
	for _, view := range []string{"-otext", "--verbose", "-omarkdown"} {
		if out, errs, _ := zlog(t, "", log, view); strings.Count(out, assumedPackage) != 1 {
			t.Errorf("%s must state the assumption once:\n%s%s", view, out, errs)
		}
	}
	if out, _, _ := zlog(t, "", "report", log, "-o", "html"); !strings.Contains(out, assumedPackage) {
		t.Error("the HTML report does not state the assumption")
	}
}

func TestInstallation_Given(t *testing.T) {
	t.Parallel()
	log := crashedRouter(t, "", "", portInUse)
	for values, want := range map[string]string{
		"package":               "systemctl ",
		"docker":                "  docker ",
		"er1=kubernetes docker": "  kubectl ",
		"podman":                `unknown installation type "podman"; use one of package, docker`,
		"er2=docker":            "no such node; these logs contain er1",
		"=docker":               "want TYPE or NODE=TYPE",
		"docker package":        "conflicts with docker",
	} {
		args := []string{log}
		for value := range strings.FieldsSeq(values) {
			args = append(args, "--installation", value)
		}
		out, errs, _ := zlog(t, "", args...)
		if !strings.Contains(out+errs, want) || strings.Contains(out, assumedPackage) {
			t.Errorf("%s: want %q and no assumption:\n%s%s", values, want, out, errs)
		}
	}
}
