//go:build unix

package collect

import (
	"slices"
	"strings"
	"testing"
)

// dockerMachine has a stand-in for Docker. The log of each container is the machine's file of the same name.
func dockerMachine(t *testing.T, containers string) *machine {
	m := newMachine(t).local()
	m.write("containers", "["+containers+"]")
	m.program("docker", `case "$1" in
ps) echo 0123456789ab ;;
container) show containers ;;
logs) [ -e "$ROOT/$4" ] || { echo "Error response from daemon: No such container: $4" >&2; exit 1; }; show "$4" >&2 ;;
exec) shift 2; program=${1##*/}; shift; exec "$program" "$@" ;;
cp) exec `+require(t, "tar")+` -cf - -C "$ROOT" ".${2#*:}" ;;
esac`)
	m.program("podman", `exec docker "$@"`)
	return m
}

func TestRun_Containers(t *testing.T) {
	m := dockerMachine(t, `
{"Id": "1", "Name": "/one", "Config": {"Image": "openziti/ziti-controller", "Env": ["ZITI_PWD=hush"]},
 "State": {"Running": true}},
{"Id": "2", "Name": "/two", "Config": {"Image": "sha256:0123", "Labels": {"name": "openziti/ziti-controller"}}},
{"Id": "3", "Name": "/--privileged", "Config": {"Image": "openziti/ziti-router"}},
{"Id": "4", "Name": "/db", "Config": {"Image": "postgres:16"}},
{"Id": "5", "Name": "/gone", "Config": {"Image": "registry.example:5000/mirror/ziti-host:1"}},
{"Id": "6", "Name": "/quiet", "Config": {"Image": "openziti/ziti-tunnel"}},
{"Id": "7", "Name": "/console", "Config": {"Image": "openziti/zac"}}`)
	m.controller("/ziti-controller/config.yml", "ctrl1")
	m.write("one", sampleLog(t, "ctrl1"))
	m.write("two", sampleLog(t, "ctrl2"))
	m.write("quiet", "")
	c := collect(t, Options{})
	for _, name := range []string{"docker/one/one.log", "docker/one/members.txt", "docker/two/config.yml",
		"two/certs/ziti-controller/_pki/combined.pem"} {
		c.file(t, name)
	}
	c.wantMissed(t, "a container", "not valid", true)
	c.wantMissed(t, "the log", "No such container", true)
	c.wantMissed(t, "the log", "it has no lines", true)
	c.wantMissed(t, "log", "openziti/zac", false)
	for name := range c.members {
		if strings.Contains(name, "podman") || strings.Contains(name, "/db/") || strings.Contains(name, "gone") {
			t.Errorf("unexpected file %s", name)
		}
	}
	if result := c.diagnose(t); !hasDiagnosis(result, "two-bootstrapped-clusters-joined") {
		t.Errorf("diagnoses = %+v", result.Diagnoses)
	}
}

func TestRun_OOMKilledQuickstartContainer(t *testing.T) {
	m := dockerMachine(t, `{"Id": "1", "Name": "/qs", "Path": "/var/openziti/scripts/run-controller.sh",
 "Config": {"Image": "openziti/quickstart:latest", "Env": ["ZITI_HOME=/persistent", "ZITI_CTRL_NAME=edge"]},
 "State": {"OOMKilled": true, "ExitCode": 137, "FinishedAt": "2026-11-22T19:59:00Z"}}`)
	m.controller("/persistent/edge.yaml", "ctrl1")
	m.write("qs", sampleLog(t, "ctrl1"))
	c := collect(t, Options{})
	c.file(t, "qs/edge.yaml")
	if result := c.diagnose(t); !hasDiagnosis(result, "container-killed-for-memory") || len(result.Nodes) != 1 {
		t.Errorf("nodes = %+v, diagnoses = %+v", result.Nodes, result.Diagnoses)
	}
}

func TestLastExit_KeepsDeadAndCreated(t *testing.T) {
	for status, want := range map[string]string{"dead": "dead", "created": "created", "stopped": "exited"} {
		var c container
		c.State.Status, c.State.ExitCode = status, 128
		if got := c.lastExit(router); !strings.HasPrefix(got, "container has status "+want+" ") {
			t.Errorf("%s: got %q, want the status %s", status, got, want)
		}
	}
}

func TestProcess_ProgramAndConfigs(t *testing.T) {
	env := map[string]string{"ZITI_HOME": "/persistent", "ZITI_CTRL_NAME": "c", "ZITI_ROUTER_NAME": "r"}
	for _, test := range []struct{ image, command, program, configs string }{
		{"openziti/ziti-controller", "/entrypoint.bash run config.yml", controller, "/data/config.yml"},
		{"docker.io/openziti/ziti-router@sha256:01", "run /etc/r.yaml", router, "/etc/r.yaml"},
		{"openziti/quickstart", "/scripts/run-controller.sh", controller, "/persistent/c.yaml"},
		{"openziti/quickstart", "/bin/bash /scripts/run-router.sh edge", router, "/persistent/r.yaml"},
		{"openziti/quickstart", "/scripts/run-with-ziti-cli.sh /scripts/access-control.sh", "", "default"},
		{"openziti/quickstart", "/custom.sh", quickstart, "default"},
		{"openziti/ziti-controller", "bash -- edge quickstart --home /q", controller,
			"/q/ctrl.yaml /q/instance-1/ctrl.yaml"},
		{"openziti/ziti-cli", "ziti router run $(x).yml", router, "default"},
		{"openziti/ziti-cli", "ziti edge list services", "", "default"},
		{"openziti/ziti-tunnel:1.6.8", "/entrypoint.sh tproxy", goTunneler, "default"},
		{"other/quickstart", "controller run", "", "default"},
	} {
		p := newProcess(test.image, []string{test.command}, env, "/data")
		if configs := p.configs("default"); p.program() != test.program ||
			!slices.Equal(configs, strings.Fields(test.configs)) {
			t.Errorf("%s %s: got %q with %q", test.image, test.command, p.program(), configs)
		}
	}
}
