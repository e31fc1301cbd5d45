package cmd

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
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
	portInUse        = "error listening [edge] (listen tcp 0.0.0.0:3022: bind: address already in use)"
	assumedPackage   = "Commands assume the Linux package"
	assumedDocker    = "Commands assume Docker"
	chartCertificate = "x509: certificate is valid for localhost, c1-ctrl, c1-ctrl.ziti, c1-ctrl.ziti.svc, not c1.example"
)

func TestInstallation_Detected(t *testing.T) {
	t.Parallel()

	const journal, found = "Jul 21 09:00:00 er1 ziti[7]: ", "INFO: config file exists in "
	const lookup = "dial tcp: lookup ctrl.ziti.svc.cluster.local on "
	const runtime, hint = "2026-07-21T09:00:00.000123456Z ", "* Run '/opt/openziti/etc/controller/bootstrap.bash'"
	const identity = "INFO: found identity file /ziti-edge-tunnel/"
	tests := []struct{ name, prefix, first, failure, want string }{
		{"a runtime's timestamps", runtime, "", portInUse, "docker"},
		{"another program's timestamps", "2026-07-21T09:00:00.000123Z ", "", portInUse, ""},
		{"the package's path in a container", runtime, found + "/var/lib/ziti-router/config.yml", portInUse, "docker"},
		{"the chart's path with timestamps", runtime, found + "/etc/ziti/config/ziti-router.yaml", portInUse, "kubernetes"},
		{"the image's hint about the package", "", found + "/ziti-router/config.yml", hint, "docker"},
		{"Docker's syslog tag", "Jul 21 09:00:00 er1 docker/er1[7]: ", "", portInUse, "docker"},
		{"the chart's certificate files", "", "", "open /etc/ziti/ctrl-plane-identity/tls.key: permission denied", "kubernetes"},
		{"the chart's identity", "", identity + "web-ziti-host-identity.json", portInUse, "kubernetes"},
		{"the image's identity", "", identity + "my-identity.json", portInUse, "docker"},
		{"a controller's certificate", "", "", chartCertificate, ""},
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
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			out, _, _ := zlog(t, "", crashedRouter(t, c.prefix, c.first, c.failure), "-o", "json")
			_, rest, _ := strings.Cut(out, `"installation": "`)
			if got, _, _ := strings.Cut(rest, `"`); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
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
		"podman":                "  podman ",
		"docker podman":         "conflicts with docker",
		"jail":                  `unknown installation type "jail"; use one of package, docker, podman`,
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

func TestInstallation_RuntimeTimestampsAreAnAssumption(t *testing.T) {
	t.Parallel()
	log := crashedRouter(t, "2026-07-21T09:00:00.000123456Z ", "", portInUse)

	out, _, _ := zlog(t, "", log)
	if !strings.Contains(out, assumedDocker) || strings.Contains(out, "systemctl") {
		t.Errorf("want Docker's commands, and a note:\n%s", out)
	}

	out, _, _ = zlog(t, "", log, "--installation", "docker")
	if strings.Contains(out, assumedDocker) {
		t.Errorf("the given installation is called an assumption:\n%s", out)
	}
}

func TestInstallation_ShipperFields(t *testing.T) {
	t.Parallel()
	const record = `"log":{"file":"router/router.go:79","time":"2026-07-21T09:00:00.000Z","level":"fatal",` +
		`"msg":"error starting","error":"` + portInUse + `"}}`
	for fields, want := range map[string]string{
		`"kubernetes":{"pod_name":"er1"}`:     "kubernetes",
		`"container_name":"er1"`:              "docker",
		`"hostname":"er1","tag":"ziti-edge1"`: "",
	} {
		out, _, _ := zlog(t, "{"+fields+","+record+"\n", "-o", "json")
		_, rest, _ := strings.Cut(out, `"installation": "`)
		if got, _, _ := strings.Cut(rest, `"`); got != want {
			t.Errorf("%s: got %q, want %q", fields, got, want)
		}
	}
}

func TestInstallation_ChartCertificateShowsTheControllers(t *testing.T) {
	t.Parallel()
	const line = `{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:400","time":"2026-07-21T09:00:00.000Z",` +
		`"level":"error","msg":"failed to heartbeat to","peer":"tls:c1.example:443","error":"` + chartCertificate + `"}`
	for text, want := range map[string]bool{line: true, strings.ReplaceAll(line, "-ctrl", "-web"): false} {
		out, _, _ := zlog(t, text+"\n", "-o", "json")
		if got := strings.Contains(out, `"installation": "kubernetes"`); got != want {
			t.Errorf("%s: Kubernetes is detected: %v", text, got)
		}
	}
}

// collectedRouter returns a directory in which "zlog collect" has saved the log of er1, read with an engine.
func collectedRouter(t *testing.T, engine, container string) string {
	t.Helper()
	root := t.TempDir()
	name := "host/" + engine + "/" + container + "/er1.log"
	must(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
	must(t, os.Rename(crashedRouter(t, "", "", portInUse), filepath.Join(root, name)))

	manifest := `{"schema": "zlog.collection/v1", "files": [{"name": "` + name + `", "command": "` + engine + ` logs -t x"}]}`
	must(t, os.WriteFile(filepath.Join(root, "collection.json"), []byte(manifest), 0o600))
	return root
}

func TestInstallation_CollectedContainer(t *testing.T) {
	t.Parallel()
	for engine, other := range map[string]string{"docker": "podman ", "podman": "docker "} {
		dir := collectedRouter(t, engine, "quillon-1")

		out, _, _ := zlog(t, "", dir, "--verbose")
		namesContainer := regexp.MustCompile(engine + ` (?:re)?start quillon-1\n`).MatchString(out)
		if !namesContainer || strings.Contains(out, "systemctl") || strings.Contains(out, other) {
			t.Errorf("want only the commands of %s, with the container's name:\n%s", engine, out)
		}

		out, _, _ = zlog(t, "", "report", dir, "--level=standard", "-o", "json")
		if !strings.Contains(out, `"installation": "docker"`) || strings.Contains(out, "quillon") {
			t.Errorf("want the installation, but not the container's name:\n%s", out)
		}
	}
}

func TestInstallation_TypesComeFromThePack(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, args := range [][]string{
		{"diagnose", "--help"},
		{"rules", "show", "--help"},
		{"__complete", "diagnose", "--installation", ""},
		{"__complete", "diagnose", "--inst"},
		{"rules", "show", "recipe-start", "--installation", "podman"},
	} {
		if out, _, _ := zlog(t, "", args...); !strings.Contains(out, "podman") {
			t.Errorf("%s does not have podman:\n%s", args, out)
		}
	}

	file := filepath.Join(t.TempDir(), "mine.yaml")
	const text = "version: 1\nactions:\n  - {name: reload, command: a, also: [macos, nix], forms: [{in: dokcer, command: b}]}\n"
	must(t, os.WriteFile(file, []byte(text), 0o600))
	out, errs, _ := zlog(t, "", "rules", "check", file)
	if all := out + errs; strings.Count(all, "unknown installation type") != 2 || !strings.Contains(all, `"dokcer"`) {
		t.Errorf("want warnings about nix and dokcer:\n%s", all)
	}
}

func TestInstallation_EntrypointExits(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"/bootstrap.bash: line 143: ZITI_CLUSTER_NODE_NAME: unbound variable":       "container-image-moved-to-2",
		"/bootstrap.bash: line 141: ZITI_CTRL_ADVERTISED_ADDRESS: unbound variable": "entrypoint-variable-unset",
		"/entrypoint.bash: line 29: /setup.bash: No such file or directory":         "entrypoint-command-failed",
		"ERROR: failed to create default admin in database":                         "entrypoint-database-not-created",
	} {
		log := "2026-07-21T09:00:00.000123456Z " + line + "\n2026-07-21T09:00:01.000123456Z " + line + "\n"
		out, errs, _ := zlog(t, log)
		isForDocker := strings.Contains(out, "docker compose up -d") && !strings.Contains(out, "helm")
		if !strings.Contains(out, want) || !isForDocker {
			t.Errorf("%s: want %s and a new container:\n%s%s", line, want, out, errs)
		}
	}
}
