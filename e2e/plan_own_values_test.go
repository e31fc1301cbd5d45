package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// checkAnswer fails unless an answer has every phrase, except those that begin with "!", which it must not have.
func checkAnswer(t *testing.T, answer string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		text, unwanted := strings.CutPrefix(phrase, "!")
		if strings.Contains(strings.Join(strings.Fields(answer), " "), text) == unwanted {
			t.Errorf("want %q in:\n%s", phrase, answer)
		}
	}
}

func TestOwnValues_PodAndNamespaceOfPastedOutput(t *testing.T) {
	t.Parallel()
	const pull = `   Back-off pulling image "router:9"` + "\n"
	for text, want := range map[string]string{
		"2m   Warning   Failed   pod/er1-0" + pull:                                       `-n "${MY_NAMESPACE}" describe pod er1-0`,
		"edge   2m (x3 over 4m)   Warning   Failed   Pod/er1-0" + pull:                   "-n edge describe pod er1-0",
		"edge   2m   Warning   Failed   node/worker1" + pull:                             `-n edge describe pod "${MY_POD}"`,
		"$(id)   2m   Warning   Failed   pod/er1-0" + pull:                               `-n "${MY_NAMESPACE}" describe`,
		"$ kubectl -n edge get events\n2m   Warning   Failed   pod/er1-0" + pull:         "-n edge describe pod er1-0",
		"$ kubectl --context b -n edge get events\n2m   Warning   Failed   pod/a" + pull: `-n "${MY_NAMESPACE}" describe pod "${MY_POD}"`,
		"ok-0   1/1   Running   0   4m\ner1-0   0/1   ImagePullBackOff   0   9m\n":       "describe pod er1-0",
		"Name:   ctrl1-0\nNamespace:   core\n      Reason:       OOMKilled\n":            "-n core describe pod ctrl1-0",
	} {
		_, out, _ := zlogtest.Run(t, text)
		checkAnswer(t, out, want)
	}
	_, out, _ := zlogtest.Run(t, "quuxco   2m   Warning   Failed   pod/quuxgate-0"+pull, "report", "-o", "json")
	checkAnswer(t, out, "describe pod", "!quux")
}

// failingLog returns a record at 08:00, and then a failure every minute. wrap receives the minute and the record.
func failingLog(first, failure string, wrap func(int, string) string) string {
	var log strings.Builder
	for minute := range 20 {
		fields := `"level":"error",` + failure
		if minute == 0 {
			fields = `"level":"info",` + first
		}
		log.WriteString(wrap(minute, fmt.Sprintf(`{%s,"time":"2026-04-02T08:%02d:00.000Z"}`, fields, minute)) + "\n")
	}
	return log.String()
}

func unwrapped(_ int, record string) string { return record }

const (
	inRouter      = `"file":"github.com/openziti/ziti/router/router.go:1",`
	routerStartup = inRouter + `"msg":"starting ziti router","routerId":"Xq7fTb2Lw","configFile":"/srv/quuxco/er.yml"`
	modelGap      = inRouter + `"msg":"gap detected in data model events, triggering resubscribe"`
	invalidProxy  = inRouter + `"msg":"invalid proxy configuration, must be map"`
)

func TestOwnValues_FromTheStartupLine(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ first, failure, want string }{
		{routerStartup, modelGap, `'id="Xq7fTb2Lw"' --fix`},
		{inRouter + `"msg":"link already known","routerId":"Xq7fTb2Lw"`, modelGap, "!Xq7fTb2Lw"},
		{routerStartup, invalidProxy, "'^proxy' /srv/quuxco/er.yml"},
		{strings.Replace(routerStartup, "/srv/quuxco/", "", 1), invalidProxy, "'^proxy' <configuration>"},
	} {
		log := failingLog(c.first, c.failure, unwrapped)
		_, out, _ := zlogtest.Run(t, log)
		checkAnswer(t, out, "Next steps", c.want)
		_, out, _ = zlogtest.Run(t, log, "report", "-o", "json")
		checkAnswer(t, out, `"command"`, "!quuxco")
		_, out, _ = zlogtest.Run(t, log, "report", "-o", "json", "--level", "strict")
		checkAnswer(t, out, `"command"`, "!Xq7fTb2Lw", "!quuxco")
	}
}

// A procedure for "the router's host" must not carry the ID of one of several routers.
func TestOwnValues_RouterIDOnlyForOneRouter(t *testing.T) {
	t.Parallel()
	const certificateExpired = `"msg":"error while running certchecker","error":"client certificate has expired"`
	dir := t.TempDir()
	for _, c := range []struct{ id, want string }{{"Xq7fTb2Lw", "Xq7fTb2Lw"}, {"Hn4kPz8Rc", `"${MY_ROUTERID:?}"`}} {
		log := failingLog(strings.Replace(routerStartup, "Xq7fTb2Lw", c.id, 1), inRouter+certificateExpired, unwrapped)
		log = strings.ReplaceAll(log, ".000Z", ".00"+c.id[2:3]+"Z") // equal lines would be copies of one log
		if err := os.WriteFile(filepath.Join(dir, c.id+".log"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		_, out, _ := zlogtest.Run(t, "", "--verbose", dir)
		checkAnswer(t, out, "can no longer authenticate", "re-enroll edge-router "+c.want)
	}
}

func TestOwnValues_RouterIDBesideControllers(t *testing.T) {
	t.Parallel()
	r := diagnoseFiles(t, dialLogs{
		"er.log": failingLog(routerStartup,
			inRouter+`"msg":"error while running certchecker","error":"client certificate has expired"`, unwrapped),
		"ctrl1.log": failingLog(`"msg":"starting ziti-controller","nodeId":"ctrl1"`,
			`"msg":"connection handler error for [tls:192.0.2.22:38456] (x509: certificate has expired or is not yet `+
				`valid: current time 2026-04-02T08:01:00Z is after 2026-04-01T11:12:41Z)"`, unwrapped),
	})
	d := r.Diagnoses[0]
	zlogtest.CheckText(t, strings.Join(d.Nodes, " ")+zlogtest.StepsText(d.Remediation), "ctrl1.*re-enroll edge-router Xq7fTb2Lw", "")
}

func TestOwnValues_UnitInTheJournal(t *testing.T) {
	t.Parallel()
	short := failingLog(routerStartup, invalidProxy, func(minute int, record string) string {
		return fmt.Sprintf("Apr 02 08:%02d:00 box ziti[7]: %s", minute, record)
	})
	started := func(at, unit string) string {
		return "Apr 02 " + at + " box systemd[1]: Started " + unit + ".service - A unit.\n"
	}
	stored := func(format, unit string) string {
		return failingLog(routerStartup, invalidProxy, func(minute int, record string) string {
			return fmt.Sprintf(format, 1775116800+60*minute, unit, record)
		})
	}
	const asJSON = `{"__REALTIME_TIMESTAMP":"%d000000","_HOSTNAME":"box","_SYSTEMD_UNIT":"%s.service","MESSAGE":%q}`
	const asExport = "__REALTIME_TIMESTAMP=%d000000\n_HOSTNAME=box\n_SYSTEMD_UNIT=%s.service\nMESSAGE=%s\n"
	for name, c := range map[string]struct{ log, want string }{
		"started with the process": {started("08:00:00", "ziti-router@globex") + short, "ziti-router@globex"},
		"started earlier":          {started("07:50:00", "ziti-backup") + short, "ziti-router"},
		"one of two":               {started("08:00:00", "ziti-a") + started("08:00:00", "ziti-b") + short, "ziti-router"},
		"that of another program":  {started("08:00:00", "ziti-controller") + short, "ziti-router"},
		"beside the packaged one":  {started("07:59:50", "ziti-router") + started("08:00:00", "ziti-b") + short, "ziti-router"},
		"JSON":                     {stored(asJSON, "globex-ziti"), "globex-ziti"},
		"export":                   {stored(asExport, "globex-ziti"), "globex-ziti"},
		"one that runs anything":   {stored(asJSON, "cron"), "ziti-router"},
		"an option":                {stored(asJSON, "-Hziti"), "ziti-router"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, out, _ := zlogtest.Run(t, c.log)
			checkAnswer(t, out, "systemctl restart "+c.want+" ")
			_, out, _ = zlogtest.Run(t, c.log, "report", "-o", "json")
			checkAnswer(t, out, "systemctl restart ", "!globex")
		})
	}
}

func TestOwnValues_SharedRuleGivesTheGoTunnelerNoPackagedUnit(t *testing.T) {
	t.Parallel()
	const inTunnel = `"file":"github.com/openziti/ziti/ziti/tunnel/root.go:1",`
	log := failingLog(inTunnel+`"msg":"loading identity: a.json"`, inTunnel+`"msg":"invalid --log-* flags"`, unwrapped)
	_, out, _ := zlogtest.Run(t, log)
	checkAnswer(t, out, `systemctl cat "${MY_UNIT}"`, "!ziti-edge-tunnel")
}

func TestOwnValues_OnlyFileIsNotAHost(t *testing.T) {
	t.Parallel()
	const inController = `"file":"github.com/openziti/ziti/controller/raft/fsm.go:1",`
	log := failingLog(inController+`"msg":"running"`, inController+
		`"msg":"applying log resulted in error","error":"write /data/ctrl-ha.db: no space left on device"`, unwrapped)
	file := filepath.Join(t.TempDir(), "ticket77.txt")
	if err := os.WriteFile(file, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, _ := zlogtest.Run(t, "", file)
	checkAnswer(t, strings.ReplaceAll(out, "ticket77.txt", ""), "Controller has a full disk", "!ticket77")
	if got := zlogtest.Diagnose(t, "", file).Nodes[0].Name; got != "ticket77" {
		t.Errorf("the node is %q, which filters and baselines would not find", got)
	}
}
