package pack

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// repeated returns a router's start, followed by a line in each of ten minutes.
func repeated(level, msg string, fields ...string) string {
	log := zlogtest.GoLine("09:00:00", "info", "starting ziti router", "routerId", "Qx7pLm2Ra", "version", "v1.6.14",
		"file", "github.com/openziti/ziti/ziti/run/run_router.go:76")
	for minute := range 10 {
		log += zlogtest.GoLine(fmt.Sprintf("09:1%d:00", minute), level, msg, fields...)
	}
	return log
}

func TestRename_KeepsOldNameAndNewCertificate(t *testing.T) {
	t.Parallel()
	const pinned = `dnsNames: \[<any old name>\] ctrlPlane: advertisedHost: .* advertisedPort: `
	for _, c := range []struct{ rule, installation, want, not string }{
		{"recipe-advertise-api-address", "kubernetes", pinned, `pki create|recipe-controller-certificate`},
		{"recipe-advertise-api-address", "kubernetes", `routers and members share.*publish the old port`, ""},
		{"recipe-correct-token-address", "kubernetes", pinned, `--set clientApi`},
		{"recipe-advertise-api-address", "docker", `keep the old name.*recipe-controller-certificate.*edge\.api\.address`, ""},
		{"recipe-correct-token-address", "package", `recipe-controller-certificate.*edge\.api\.address`, ""},
		{"recipe-controller-certificate", "docker", `ZITI_AUTO_RENEW_CERTS=false.*replace the server certificate`, ""},
		{"recipe-controller-certificate", "kubernetes", "With `ctrlPlane.ingress`", `--set "ctrlPlane`},
		{"certificate-hostname-mismatch", "kubernetes", `dnsNames: \[<old name>\] ctrlPlane: dnsNames: `, `--set clientApi`},
		{"recipe-renew-certificates", "package", `keeps only the name from the installation`, ""},
		{"recipe-rename-router", "kubernetes", `csr\.sans\.ip.*--set edge\.advertisedHost=`, `--set linkListeners`},
	} {
		_, page, _ := zlogtest.Run(t, "", "rules", "show", c.rule, "--installation", c.installation, "--ziti-version", "2.0.3")
		zlogtest.CheckText(t, page, c.want, c.not)
	}
}

func TestBootstrap_AddsVotersFirstOnlyInV11(t *testing.T) {
	t.Parallel()
	const waits = "the Ziti Edge has not been initialized, no default admin exists. " +
		"Please run 'ziti agent controller init' to configure the default admin'"
	const votersFirst = `cluster add "\$\{MY_PEER:\?\}" --app-type.* controller init `
	failedInit := zlogtest.GoLine("09:20:00", "error",
		"agent error performing init.edge: (unable to execute command, cluster has no leader)", "operation", "init.edge")

	for _, c := range []struct{ version, end, want, not string }{
		{"v1.1.15", "", votersFirst, ""},
		{"v1.1.15", failedInit, votersFirst, `agent cluster init|controllers that are down`},
		{"v1.3.3", failedInit, `cluster list.*start them.*do not remove.* controller init `, `minClusterSize`},
		{"v1.3.3", "", `controller init .* cluster add `, `minClusterSize`},
	} {
		log := zlogtest.GoLine("09:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", c.version)
		for minute := range 10 {
			log += zlogtest.GoLine(fmt.Sprintf("09:0%d:05", minute), "warning", waits)
		}
		_, answer, _ := zlogtest.Run(t, log+c.end)
		zlogtest.CheckText(t, answer, c.want, c.not)
	}
}

func TestBootstrap_AsksAboutEarlierDataBeforeInit(t *testing.T) {
	t.Parallel()
	const waits = "the controller has not been initialized, no default admin exists. Add this node to a cluster " +
		"using 'ziti agent cluster add tls:ctrl1:6262' against an existing cluster member, or if this is the bootstrap " +
		"node, run 'ziti agent cluster init' to configure the default admin and bootstrap the cluster"
	log := zlogtest.GoLine("09:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", "v1.6.8")
	for minute := range 10 {
		log += zlogtest.GoLine(fmt.Sprintf("09:0%d:05", minute), "warning", waits)
	}
	_, answer, _ := zlogtest.Run(t, log)
	zlogtest.CheckText(t, answer, `If ctrl1 had data before.* agent cluster init "`, "")
}

func TestRelayedError_StepsRunWhereItArose(t *testing.T) {
	t.Parallel()
	const full = "write /var/lib/ziti-controller/bbolt.db: no space left on device"
	const onController = `the controller reported .*1\. On the controller's host`
	const inRouter = "github.com/openziti/ziti/router/xgress_edge/hosted.go:51"
	dial := func(failure string) string {
		return repeated("error", "tunnel failed", "error", failure, "service", "pay",
			"file", "github.com/openziti/ziti/tunnel/tunnel.go:51")
	}

	for name, c := range map[string]struct{ log, want, not string }{
		"a dial":      {dial(full), onController + `.*never delete the database`, ""},
		"a disk":      {dial("write /persistent/raft/ctrl-ha.db: input/output error"), onController, ""},
		"in Compose":  {dial("write /ziti-controller/bbolt.db: no space left on device"), `docker compose`, `journalctl -u`},
		"no path":     {dial("no space left on device"), `On the host where the error arose`, `controller reported`},
		"a bind":      {repeated("error", "error creating terminator", "error", full, "file", inRouter), onController, `disk of the router`},
		"the CLI":     {"error: UNHANDLED - An unhandled error occurred: " + full + "\n", onController, ""},
		"a local one": {dial("dial tcp 192.0.2.4:3022: socket: too many open files"), `too many open`, `controller|arose`},
		"its own file": {
			repeated("error", "unable to save", "error", "write /srv/endpoints.yml: no space left on device", "file", inRouter),
			`disk of the router is full`, `controller's host`},
	} {
		t.Run(name, func(t *testing.T) {
			_, answer, _ := zlogtest.Run(t, c.log)
			zlogtest.CheckText(t, answer, c.want, c.not)
		})
	}
}

func TestKeep_NeedsOriginOfDiscardedSide(t *testing.T) {
	t.Parallel()
	stamp := regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`)
	shift := func(by time.Duration) func(string) string {
		return func(log string) string {
			return stamp.ReplaceAllStringFunc(log, func(text string) string {
				const layout = "2006-01-02T15:04:05"
				at, _ := time.Parse(layout, text)
				return at.Add(by).Format(layout)
			})
		}
	}
	without := func(pattern string) func(string) string {
		return func(log string) string { return regexp.MustCompile(`(?m)^.*`+pattern+`.*\n`).ReplaceAllString(log, "") }
	}

	const unsettled = `The logs do not (settle|show) whose data to keep`
	for name, c := range map[string]struct {
		fixture, file string
		edit          func(string) string
		want          string
	}{
		"nothing is missing":       {"migrated-joins-cluster", "prod1-ctrl.log", shift(0), `steps keep prod2-ctrl's data`},
		"a clock is ahead":         {"migrated-joins-cluster", "prod1-ctrl.log", shift(30 * time.Second), `steps keep prod2-ctrl's data`},
		"an entry is missing":      {"migrated-joins-cluster", "prod1-ctrl.log", without(`"index":[56],.*apply log`), unsettled},
		"the bootstrap is missing": {"migrated-joins-cluster", "prod1-ctrl.log", without(`bootstrap complete`), unsettled},
		"the zones differ":         {"cluster-id-mismatch", "ctrl1.log", shift(330 * time.Minute), unsettled},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for _, path := range zlogtest.LogsIn(t, filepath.Join("testdata/logs", c.fixture)) {
				log, err := os.ReadFile(path)
				if err != nil {
					t.Fatal(err)
				}
				if filepath.Base(path) == c.file {
					log = []byte(c.edit(string(log)))
				}
				if err := os.WriteFile(filepath.Join(dir, filepath.Base(path)), log, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			_, answer, _ := zlogtest.Run(t, "", dir)
			zlogtest.CheckText(t, answer, c.want, "")
		})
	}
}

func TestPastedFailure_PlanFitsWhatTheLineShows(t *testing.T) {
	t.Parallel()
	listener := func(failure string) string {
		return zlogtest.GoLine("09:00:00", "error", failure,
			"func", "github.com/openziti/zrok/v2/endpoints/dynamicProxy.(*httpListener).Start.func1")
	}
	unreached := func(url, failure string) string {
		return zrokShareError(fmt.Sprintf(`client version error accessing api endpoint '%s': Post "%[1]s/api/v2/x": `+
			"dial tcp 192.0.2.9:443: connect: %s", url, failure)) + "\n"
	}
	status := func(text string) string {
		return "2026-04-02T09:00:00Z container has status " + text + "\n"
	}

	for name, c := range map[string]struct{ text, want, not string }{
		"unreadable key":  {listener("open /srv/a.key: permission denied"), `^✘ .*namei.*systemctl restart`, ""},
		"unknown error":   {listener("the gears are stuck"), `^✘ .*serves no public shares.*systemctl restart`, ""},
		"port in use":     {listener("listen tcp :443: bind: address already in use"), `^✘ zrok .*systemctl restart`, ""},
		"privileged port": {listener("listen tcp :443: bind: permission denied"), `systemctl restart`, `systemctl start`},
		"plain HTTP":      {unreached("http://z.test:18080", "connection refused"), `-m 10 http://z.test:18080`, `own firewall`},
		"no route":        {unreached("https://z.test", "no route to host"), `local address.*server's own firewall`, ""},
		"hosted zrok":     {unreached("https://api-v2.zrok.io", "no route to host"), `no route`, `own firewall`},
		"broken pipe":     {"failed to read from pipe: 109\n", `1\. Before you retry, read .*crash\.dmp`, ""},
		"no pipe":         {"failed to connect to pipe: 2\n", `Start-Service`, `crash`},
		"never started":   {status("created (oomKilled=false exitCode=128 restarts=0)"), `^✘ .*failed to start`, ""},
		"a child's kill":  {status("running (oomKilled=true exitCode=0 restarts=0)"), `running container`, `has restarted`},
	} {
		t.Run(name, func(t *testing.T) {
			_, answer, _ := zlogtest.Run(t, c.text)
			zlogtest.CheckText(t, answer, c.want, c.not)
		})
	}
}

func TestZrokStatus_SamePlanInEveryWording(t *testing.T) {
	t.Parallel()
	const unlisted = "response status code does not match any response statuses defined for this endpoint in the " +
		"swagger spec (status %d): {}"
	plan := func(detail string) string {
		_, answer, _ := zlogtest.Run(t, zrokShareError("unable to create share: "+detail)+"\n")
		_, steps, _ := strings.Cut(answer, "Next step")
		return steps
	}

	for code, name := range map[int]string{
		401: "Unauthorized", 404: "NotFound", 409: "Conflict", 422: "UnprocessableEntity", 500: "InternalServerError",
	} {
		want := plan(fmt.Sprintf("[POST /share][%d] share%s", code, name))
		for _, wording := range []string{unlisted, "[POST /share] share (status %d): {}"} {
			if got := plan(fmt.Sprintf(wording, code)); got != want || want == "" {
				t.Errorf("%s has the steps%s\nwant%s", fmt.Sprintf(wording, code), got, want)
			}
		}
	}
}

func TestRaisedSetting_HasDefaultAndCeiling(t *testing.T) {
	t.Parallel()
	raises := regexp.MustCompile("(?i)\\braise\\b.*`[\\w.-]*(maxSize|maxQueue|maxWorkers|QueueLength|bufferSize|queue-size)\\w*`")
	paths, _ := filepath.Glob("pack/*/*.yaml")

	checked := 0
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range regexp.MustCompile(`\n +(?:- )?[a-z-]+: `).Split(string(text), -1) {
			if entry = zlogtest.Unwrap(entry); raises.MatchString(entry) {
				checked++
				zlogtest.CheckText(t, entry, `default \d.*(at most \d|maximum)`, "")
			}
		}
	}
	if checked < 10 {
		t.Errorf("only %d steps were checked", checked)
	}
}

func TestNewHost_ListShowsPolicyType(t *testing.T) {
	t.Parallel()
	_, page, _ := zlogtest.Run(t, "", "rules", "show", "new-host-failing")
	zlogtest.CheckText(t, page, `list service-policies 'limit none' -j .*"type": "Bind"`, "")
}

func TestFirewall_ControllerThatOthersStillReachHasNotMoved(t *testing.T) {
	t.Parallel()
	answer := zlogtest.AnalyzeOnce(t, "e2e/testdata/causes/firewall-after-reboot").Answer
	zlogtest.CheckText(t, answer, `1\. Look for a firewall`, `endpoints\.yml`)
}

func TestKeep_TimeZoneHidesNoImport(t *testing.T) {
	t.Parallel()
	answer := zlogtest.AnalyzeOnce(t, "e2e/testdata/causes/imports-in-two-zones").Answer
	zlogtest.CheckText(t, answer, `do not settle whose data to keep`, `recommended`)
}

func TestPlans_HelmRenamesOnlyALinkListenerWithItsOwnName(t *testing.T) {
	t.Parallel()
	const failure = `{"error":"error dialing outgoing link [l/l1@1]: error dialing payload channel for [l/l1]: dial tcp: ` +
		`lookup %s on 10.43.0.10:53: no such host","key":"default->tls:hub->default","level":"error","linkId":"l1",` +
		`"file":"github.com/openziti/ziti/router/link/link_registry.go:558","msg":"error dialing link",` +
		`"time":"2026-12-02T09:%02d:00.000Z"}` + "\n"
	const link, edge = `--set linkListeners\.transport\.advertisedHost=`, `--set edge\.advertisedHost=`

	for host, c := range map[string]struct{ want, not string }{
		"hub-transport.ziti.svc": {link, edge},
		"hub-transport":          {link, edge},
		"hub-edge.ziti.svc":      {edge, link},
	} {
		var log strings.Builder
		for minute := range 30 {
			fmt.Fprintf(&log, failure, host, minute)
		}
		_, out, _ := zlogtest.Run(t, log.String(), "diagnose", "--installation", "kubernetes")
		zlogtest.CheckText(t, out, c.want, c.not)
	}
}
