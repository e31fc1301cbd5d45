package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// Each case has what the plan of its first finding must and must not contain.
func TestPlan_RepairsItsHeadlineWithLoggedValues(t *testing.T) {
	t.Parallel()

	panicOf := func(value string) string {
		return "panic: " + value + "\n\ngoroutine 212 [running]:\n" +
			"github.com/openziti/ziti/router/handler_ctrl.(*routeHandler).HandleReceive(0xc000a1c000)\n" +
			"\tgithub.com/openziti/ziti/router/handler_ctrl/route.go:88 +0x1f\n"
	}
	unsaved := func(failure string) string {
		return zlogtest.GoLine("08:00:00", "error", "enrollment extension could not set server pem", "error",
			"could not update server certificate [/srv/tls/server.pem]: open /srv/tls/server.pem: "+failure,
			"file", "github.com/openziti/ziti/router/state/extendEnrollmentCerts.go:99")
	}

	unknown := zlogtest.GoLine("08:00:00", "fatal", "cannot sync the shares", "error", "[GET /share][404] getShareNotFound")

	c := func(level, message string) string {
		return "[2026-04-02T08:00:00.000Z] " + level + " " + message + "\n"
	}
	loaded := func(file string) string {
		return c("INFO", "ziti-edge-tunnel:ziti-edge-tunnel.c:446 load_id_cb() identity["+file+"] loaded")
	}
	tunneler := c("INFO", "ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gabc980ea(HEAD) "+
		"starting at (2026-04-02T08:00:00.000)") + loaded("/ids/work.json") +
		c("INFO", "ziti-sdk:ziti.c:646 ztx_init_controller() ztx[1] "+
			"Loading ziti context with controller[https://ctrl.example.com:1280]") +
		c("INFO", "ziti-sdk:channel.c:356 new_ziti_channel() ch[0] (er1) new channel for ztx[1] identity[anna]")
	rejected := zlogtest.CLine("08:10:00", "ERROR", "ztx[/ids/work.json] failed to connect to controller due to failed to authenticate")

	starts := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", "v1.6.8")
	served := starts + zlogtest.GoLine("07:00:10", "info", "accepted new router connection", "routerId", "ra")
	overloaded := zlogtest.GoLine("08:00:00", "error", "unable to queue dial, pool full")
	noAdmin := zlogtest.GoLine("07:59:50", "info", "shutting down ziti-controller") +
		zlogtest.GoLine("08:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1", "version", "v1.6.8") +
		zlogtest.GoLine("08:00:01", "fatal",
			"the Ziti Edge has not been initialized via 'ziti controller edge init', no default admin exists")

	for _, tc := range []struct{ name, log, want, unwanted string }{
		{"a panic on a generic error", panicOf("unexpected EOF"), "open an issue", "peer's log"},
		{"a panic on a reset", panicOf("read tcp 10.0.0.1:4->10.0.0.2:5: read: connection reset by peer"), "upgrade", "peer's log"},
		{"a panic on a path", panicOf("mkdir /srv/app: permission denied"), "namei -l /srv/app", "open an issue"},
		{"a denied write", unsaved("permission denied"), "/var/lib/ziti-router/ /srv/tls/server.pem", "disk is full"},
		{"a read-only volume", unsaved("read-only file system"), "Make /srv/tls/server.pem writable", "Give "},
		{"a known error in an unknown message", unknown, "zrok overview", "Skip this step"},
		{"a login", "error: error listing https://ctrl.example.com:8441/edge/management/v1/services in Ziti Edge " +
			"Controller. Status code: 401 Unauthorized, Server returned: {\n    \"error\": {\n" +
			"        \"code\": \"UNAUTHORIZED\",\n        \"message\": \"The request could not be completed. " +
			"The session is not authorized or the credentials are invalid\"\n    }\n}\n",
			"ziti edge login ctrl.example.com:8441", "MY_"},
		{"the only identity", tunneler + rejected, "enrollment ott anna ", "MY_IDENTITY"},
		{"its old file", tunneler + rejected, "on_off_identity -i /ids/work.json -o f", "delete identity"},
		{"its controller", tunneler + rejected, "https://ctrl.example.com:1280/edge/client", "<host>"},
		{"one of two identities", tunneler + loaded("/ids/home.json") + rejected, "MY_IDENTITY", "enrollment ott anna"},
		{"a standalone controller", served + overloaded, "restarting interrupts", "cluster list"},
		{"one without any sign of a cluster", overloaded, "restarting interrupts", "cluster list"},
		{"a new controller", starts + noAdmin, "has never been in use", "namei"},
		{"a controller that served routers", served + noAdmin, "original data", "never been in use"},
	} {
		found := diagnoseFiles(t, map[string]string{"node.log": tc.log}).Diagnoses
		if len(found) == 0 {
			t.Errorf("%s: no finding", tc.name)
			continue
		}

		var plan string
		for _, st := range found[0].Remediation {
			plan += st.Do + "\n" + st.Danger + "\n" + st.Command + "\n"
		}

		if !strings.Contains(plan, tc.want) || strings.Contains(plan, tc.unwanted) {
			t.Errorf("%s: want %q without %q in:\n%s", tc.name, tc.want, tc.unwanted, plan)
		}
	}
}
