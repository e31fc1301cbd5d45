package cmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

// tieTime returns the time of a line, some seconds into a scenario.
func tieTime(second int) string {
	return time.Date(2026, 5, 4, 10, 0, second, 250e6, time.UTC).Format("2006-01-02T15:04:05.000Z")
}

// tieLine returns a JSON line from a source file of OpenZiti. fields is "", or ends with a comma.
func tieLine(second int, file, level, msg, fields string) string {
	return fmt.Sprintf(`{%s"file":"github.com/openziti/ziti/%s:1","level":"%s","msg":"%s","time":"%s"}`+"\n",
		fields, file, level, msg, tieTime(second))
}

func routerIdles(second int) string {
	return tieLine(second, "router/forwarder/scanner.go", "warning", "sent confirmation for circuits", `"circuitCount":1,"ctrlId":"ctrl",`)
}

func routerStops(second int) string {
	return tieLine(second, "router/router.go", "info", "shutting down ziti router", "")
}

func routerStarts(second int, id string) string {
	return tieLine(second, "router/run.go", "info", "starting ziti router", `"routerId":"`+id+`","version":"v1.6.14",`) +
		tieLine(second+1, "router/env/ctrls.go", "info", "successfully connected to controller", `"endpoint":"tls:ctrl.example:1280",`)
}

// routerRetries loses a control channel, and fails to reconnect for ten minutes.
func routerRetries(second int, connection string) string {
	context := `"_context":"u{reconnecting}->i{ctrl/` + connection + `}`
	text := tieLine(second, "router/channel.go", "error", "rx error. closed peer and starting reconnection process", context+`","error":"EOF",`)
	for i := range 20 {
		text += tieLine(second+1+30*i, "router/channel.go", "error",
			fmt.Sprintf("reconnection attempt [#%d] failed (dial tcp 192.0.2.4:1280: i/o timeout)", i+1), context+` @tls:ctrl.example:1280",`)
	}
	return text
}

func routerDrops(second int, terminator string) string {
	return tieLine(second, "router/xgress_edge/hosted.go", "info", "terminator removed from router set", `"terminatorId":"`+terminator+`",`)
}

// The router er-NAME has the ID id-NAME.
func controllerNames(second int, name string) string {
	return tieLine(second, "controller/env/broker.go", "info", "broker detected router with id id-"+name+" connecting",
		`"routerId":"id-`+name+`","routerName":"er-`+name+`",`)
}

func controllerLoses(second int, name string) string {
	return tieLine(second, "controller/handler_ctrl/close.go", "warning", "disconnected",
		`"func":"github.com/openziti/ziti/controller/handler_ctrl.(*closeHandler).HandleClose","routerId":"id-`+name+`",`)
}

func controllerCloses(second int, name, connection string) string {
	return tieLine(second, "controller/handler_ctrl/close.go", "info", "closing Xctrl instances",
		`"_context":"ch{id-`+name+`}->u{classic}->i{id-`+name+`/`+connection+`}",`)
}

func controllerCreates(second int, name, terminator string) string {
	return tieLine(second, "controller/handler_edge_ctrl/create_terminator_v2.go", "info", "created terminator",
		`"routerId":"id-`+name+`","serviceId":"sv1","terminatorId":"`+terminator+`",`)
}

// controllerLog knows the routers er-a and er-b, and has some lines within its hour.
func controllerLog(lines ...string) string {
	return controllerNames(0, "a") + controllerNames(1, "b") + strings.Join(lines, "") + controllerCreates(3600, "c", "unrelated-terminator")
}

// tunnelerIsRefused fails to reach er-a for ten minutes.
func tunnelerIsRefused(second int) (text string) {
	for i := range 10 {
		text += "(977)[" + tieTime(second+60*i) + "]   ERROR ziti-sdk:channel.c:1124 on_tls_connect() ch[0] failed to connect to ER[er-a] [-111/connection refused]\n"
	}
	return text
}

type logFiles map[string]string

func (files logFiles) write(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for name, text := range files {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return dir
}

func (files logFiles) diagnose(t *testing.T) (r diagnosis.Result) {
	t.Helper()
	out, _, _ := zlog(t, "", files.write(t), "-o", "json")
	must(t, json.Unmarshal([]byte(out), &r))
	return r
}

func routerNames(r diagnosis.Result) string {
	var names []string
	for _, n := range r.Nodes {
		if n.Kind == diagnosis.Router {
			names = append(names, n.Name)
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

const (
	tiedPod      = "er-a-6c9f7d5b8-4xk2p"
	tiedOtherPod = "er-a-6c9f7d5b8-9zq7w"
)

func TestTies_NameRouterLogs(t *testing.T) {
	t.Parallel()
	const t1, t2 = "1MgWAl0ZR0MY56mm", "DlkYgDi04eYxWBeP"
	idle, otherIdle := routerIdles(10)+routerIdles(900), routerIdles(17)+routerIdles(907)
	stops := routerIdles(10) + routerStops(600)

	for name, c := range map[string]struct {
		files logFiles
		want  string
	}{
		"a terminator": {logFiles{"c.log": controllerLog(controllerCreates(5, "a", t1)), "x.log": idle + routerDrops(950, t1)}, "er-a"},
		"a terminator in a list": {logFiles{
			"c.log": controllerLog(tieLine(951, "controller/handler_ctrl/remove.go", "info", "removed terminators", `"routerId":"id-a","terminatorIds":["other-terminator","`+t1+`"],`)),
			"x.log": idle + routerDrops(950, t1)}, "er-a"},
		"an error about a terminator": {logFiles{
			"c.log": controllerLog(controllerCreates(5, "a", t1)),
			"x.log": idle + tieLine(950, "router/xgress_edge/hosted.go", "error", "error establishing terminator", `"error":"timeout","terminatorId":"`+t1+`",`)}, "er-a"},
		"another terminator": {logFiles{"c.log": controllerLog(controllerCreates(5, "a", t2)), "x.log": idle + routerDrops(950, t1)}, "x"},
		"terminators of two routers": {logFiles{
			"c.log": controllerLog(controllerCreates(5, "a", t1), controllerCreates(6, "b", t2)),
			"x.log": idle + routerDrops(950, t1) + routerDrops(951, t2)}, "x"},
		"two logs with terminators of one router": {logFiles{
			"c.log": controllerLog(controllerCreates(5, "a", t1), controllerCreates(6, "a", t2)),
			"x.log": idle + routerDrops(950, t1), "y.log": otherIdle + routerDrops(960, t2)}, "x y"},
		"a tie joins no logs": {logFiles{
			"c.log": controllerLog(controllerCreates(5, "a", t1)),
			"x.log": idle + routerDrops(950, t1), "y.log": routerStarts(1000, "id-a")}, "er-a x"},

		"a connection ID":       {logFiles{"c.log": controllerLog(controllerCloses(100, "a", "W6LD")), "x.log": routerRetries(100, "W6LD")}, "er-a"},
		"another connection ID": {logFiles{"c.log": controllerLog(controllerCloses(100, "a", "W6LD")), "x.log": routerRetries(100, "tHM3")}, "x"},
		"a connection ID of two routers": {logFiles{
			"c.log": controllerLog(controllerCloses(100, "a", "W6LD"), controllerCloses(3000, "b", "W6LD")), "x.log": routerRetries(100, "W6LD")}, "x"},

		"an exit":           {logFiles{"c.log": controllerLog(controllerLoses(600, "a")), "x.log": stops}, "er-a"},
		"an earlier exit":   {logFiles{"c.log": controllerLog(controllerLoses(610, "a")), "x.log": stops}, "x"},
		"two losses":        {logFiles{"c.log": controllerLog(controllerLoses(600, "a"), controllerLoses(601, "b")), "x.log": stops}, "x"},
		"two exits":         {logFiles{"c.log": controllerLog(controllerLoses(600, "a")), "x.log": stops, "y.log": routerIdles(17) + routerStops(601)}, "x y"},
		"two exits in turn": {logFiles{"c.log": controllerLog(controllerLoses(600, "a"), controllerLoses(630, "b")), "x.log": stops, "y.log": routerIdles(17) + routerStops(630)}, "er-a er-b"},
		"an exit of a router that was disconnected": {logFiles{
			"c.log": controllerLog(controllerLoses(900, "a")), "x.log": routerRetries(100, "tHM3") + routerStops(900)}, "x"},

		"a deployment":               {logFiles{"c.log": controllerLog(), tiedPod + ".log": idle}, "er-a"},
		"a release of the chart":     {logFiles{"c.log": controllerLog(), "er-a-ziti-router-6c9f7d5b8-4xk2p.log": idle}, "er-a"},
		"a name from a tunneler":     {logFiles{"t.log": tunnelerIsRefused(603), tiedPod + ".log": stops}, "er-a"},
		"another deployment":         {logFiles{"c.log": controllerLog(), "er-x-6c9f7d5b8-4xk2p.log": idle}, "er-x-6c9f7d5b8-4xk2p"},
		"two pods at once":           {logFiles{"c.log": controllerLog(), tiedPod + ".log": idle, tiedOtherPod + ".log": otherIdle}, tiedPod + " " + tiedOtherPod},
		"a deployment, another exit": {logFiles{"c.log": controllerLog(controllerLoses(600, "b")), tiedPod + ".log": stops}, tiedPod},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := routerNames(c.files.diagnose(t)); got != c.want {
				t.Errorf("routers %q, want %q", got, c.want)
			}
		})
	}
}

func TestTies_ShutdownExplainsPeers(t *testing.T) {
	t.Parallel()
	stops := routerIdles(10) + routerStops(600)
	const lookup = "(977)[2026-05-04T10:00:05.000Z]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1129 on_ziti_event() ztx[desk] router er-a connected\n"

	for name, c := range map[string]struct{ tunneler, want, wantNot string }{
		"it fails at once":            {tunnelerIsRefused(603), "process-stopped", "connections-refused"},
		"its log begins hours later":  {tunnelerIsRefused(8000), "process-stopped", "logged no shutdown"},
		"it had connected in between": {strings.Replace(lookup, "10:00:05", "11:00:05", 1) + tunnelerIsRefused(8000), "shut down long before", "logged no shutdown"},
		"it had failed before":        {tunnelerIsRefused(100), "shut down only after", "logged no shutdown"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := logFiles{tiedPod + ".log": stops, "t.log": c.tunneler}.write(t)
			out, _, _ := zlog(t, "", dir, "--verbose")
			out = strings.Join(strings.Fields(out), " ")
			if !strings.Contains(out, c.want) || strings.Contains(out, c.wantNot) {
				t.Errorf("want %q and not %q:\n%s", c.want, c.wantNot, out)
			}

			asks, scales := strings.Index(out, "why the pod is missing"), strings.Index(out, "scale --replicas=1")
			if c.want == "process-stopped" && (asks < 0 || scales < asks) {
				t.Errorf("the plan does not inspect the pod before it scales:\n%s", out)
			}
		})
	}
}

// Without the controller's line about the connection, the router has the name of its file.
func TestTies_RouterAnswersToItsFile(t *testing.T) {
	const file = "gateway-6c9f7d5b8-4xk2p"
	router := routerRetries(100, "W6LD")
	before := logFiles{"c.log": controllerLog(), file + ".log": router}
	after := logFiles{"c.log": controllerLog(controllerCloses(100, "a", "W6LD")), file + ".log": router}
	earlier := before.diagnose(t)
	if was, is := routerNames(earlier), routerNames(after.diagnose(t)); was != file || is != "er-a" {
		t.Fatalf("the router was %q and is %q", was, is)
	}
	dir, saved := after.write(t), t.TempDir()

	for _, name := range []string{file, "gateway", "er-a"} {
		expectExit(t, exitFound, dir, "--node", name)
		if out, _, _ := zlog(t, "", "search", "node="+name, dir); !strings.Contains(out, "reconnection attempt") {
			t.Errorf("the filter node=%s finds nothing:\n%s", name, out)
		}
	}

	expectExit(t, exitFound, before.write(t), "-o", saved+"/baseline.json")
	if _, _, code := zlog(t, "", dir, "--baseline", saved+"/baseline.json"); code == exitFound {
		t.Error("the baseline does not accept the finding")
	}

	resume := func(input string) string {
		run := startFollow(t, strings.NewReader(input), "-o", "json", "--resume", saved+"/state.json")
		run.waitForExit(t)
		events, _ := run.events(t)
		return formatEvents(events)
	}
	prefixed := func(prefix, text string) (out string) {
		for line := range strings.Lines(text) {
			out += prefix + "  | " + line
		}
		return out
	}
	if got := resume(prefixed("c", controllerLoses(2, "b")+controllerNames(3, "a")) + prefixed("gateway", router)); !strings.Contains(got, "open") {
		t.Errorf("events before the tie: %q", got)
	}
	if got := resume(prefixed("c", controllerCloses(100, "a", "W6LD"))); strings.Contains(got, "open") || strings.Contains(got, "resolved") {
		t.Errorf("events after the tie: %q", got)
	}

	t.Chdir(saved)
	var ids []string
	for _, d := range earlier.Diagnoses {
		ids = append(ids, d.ID)
	}
	must(t, os.WriteFile(ignoreFile, []byte(strings.Join(ids, "\n")), 0o600))
	if out, _, code := zlog(t, "", dir); code == exitFound {
		t.Errorf("%s does not hide the finding:\n%s", ignoreFile, out)
	}
}

func TestRouterCopies_RejectedHostIsBlamed(t *testing.T) {
	t.Parallel()
	var rejections string
	for i := range 20 {
		rejections += tieLine(101+30*i, "controller/listener.go", "error", "connection handler error for [tls:198.51.100.74:44695] "+
			"(incorrect fingerprint/unenrolled router, routerId: id-a, given fingerprints: [abb7d4e82afe84c0f02add05476f3e3d6bc8778f])", "")
	}
	rejected := strings.ReplaceAll(routerRetries(100, "W6LD"), "dial tcp 192.0.2.4:1280: i/o timeout", "EOF")
	connected := routerStarts(99, "id-a") + routerIdles(500)

	for name, c := range map[string]struct {
		files      logFiles
		fails, not string
	}{
		"only the connected host states the ID": {logFiles{"east.log": rejected, "west.log": connected}, "east", "west"},
		"both state it":                         {logFiles{"east.log": connected, "west.log": routerStarts(5, "id-a") + rejected}, "west", "east"},
		"the other log is missing":              {logFiles{"west.log": connected}, "id-a", "west"},
		"the router itself is rejected":         {logFiles{"west.log": routerStarts(5, "id-a") + rejected}, "west", "id-a"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c.files["c.log"] = rejections
			m := c.files.diagnose(t).Diagnoses[0].Map
			if m == nil {
				t.Fatal("there is no map")
			}

			var failing []string
			for _, connection := range m.Connections {
				if connection.State == diagnosis.MapFailed {
					failing = append(failing, m.Elements[connection.From].Name)
				}
			}
			if !slices.Contains(failing, c.fails) || slices.Contains(failing, c.not) {
				t.Errorf("the connections of %q fail; want %s and not %s", failing, c.fails, c.not)
			}
		})
	}
}

func TestSharedAddress_UntrustedMemberIsFoundByID(t *testing.T) {
	t.Parallel()
	rejects := func(second int, peers ...string) (text string) {
		const failure = `"error":"error dialing peer tls:x.x.x.x:6262: tls: failed to verify certificate: x509: certificate signed by unknown authority",`
		for i := range 10 {
			for _, peer := range peers {
				text += tieLine(second+20*i, "controller/raft.go", "error", "failed to make requestVote RPC",
					failure+`"target":{"Suffrage":0,"ID":"`+peer+`","Address":"tls:x.x.x.x:6262"},`)
			}
			text += tieLine(second+20*i+1, "controller/raft.go", "error", "failed to heartbeat to", failure+`"peer":"tls:x.x.x.x:6262",`)
		}
		return text
	}
	starts := func(id string) string {
		return tieLine(0, "controller/run.go", "info", "starting ziti-controller", `"nodeId":"`+id+`","version":"v1.6.8",`)
	}

	r := logFiles{
		"ctrl1.log": starts("ctrl1") + rejects(10, "ctrl3"), "ctrl2.log": starts("ctrl2"),
		"ctrl3.log": starts("ctrl3") + rejects(13, "ctrl1", "ctrl2"),
	}.diagnose(t)
	if d := r.Diagnoses[0]; d.ID != "certificate-wrong-ca" || !slices.Equal(d.Place, []string{"ctrl3"}) {
		t.Errorf("%s at %q, want certificate-wrong-ca at ctrl3", d.ID, d.Place)
	}
}
