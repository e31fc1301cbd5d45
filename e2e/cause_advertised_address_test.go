package e2e

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// advertisingMessages are the messages that the tests of advertised addresses add to the shared ones.
var advertisingMessages = map[string]string{
	"hello": `{"level":"info","msg":"accepted new router connection","routerId":"er1"}` + "\n" +
		`{"level":"info","msg":"edge router sent hello","routerId":"er1","routerName":"er1",` +
		`"listeners":[{"address":{"value":"tls:0.0.0.0:3022"},"advertise":{"value":"$1"}}]}`,
	"no-route": `{"level":"error","msg":"responded with error","operation":"create.circuit",` +
		`"error":"can't route from er2 -> er1"}`,
	"loads-endpoints": `{"level":"info","msg":"loading controller endpoints from [endpoints.yml]"}`,
	"connect-fails": `{"level":"error","msg":"unable to connect controller","endpoint":"tls:192.0.2.9:1280",` +
		`"error":"error connecting ctrl (dial tcp 192.0.2.9:1280: i/o timeout)"}`,
	"api-supplied": "INFO ziti-sdk:ziti_ctrl.c:200 ctrl_resp_cb() ctrl[https://public.test:443] " +
		"controller supplied new address[https://ctrl1.test:1280]",
	"oidc-fails": "ERROR ziti-sdk:oidc.c:1145 oidc_auth_config_cb() failed to configure " +
		"OIDC[https://$1:8441/oidc] (no more URLs to try): -110/connection timed out",
	"oidc-rejects": "ERROR ziti-sdk:oidc.c:238 failed_auth_req() oidc[internal] OIDC authorization failed: Unauthorized",
	"auth-fails": "ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[/etc/web.json] " +
		"failed to connect to controller due to failed to authenticate",
}

func TestAdvertisedAddresses(t *testing.T) {
	t.Parallel()
	const (
		unresolved = "09:00..09:20 edge-fails er1 -3008/unknown_node_or_service"
		timedOut   = "09:00..09:20 edge-fails er1 -110/connection_timed_out"
		refused    = "09:00..09:20 edge-fails er1 -111/connection_refused"
		internal   = "internal-name-advertised"
		noRecord   = "hostname-not-resolving"
		noRoute    = "dial-no-path-between-routers"
		inOrder    = `csr\.sans(?s:.*)enrollment extension(?s:.*)in .advertise.`
	)
	type logs = map[string][]string
	worked := []string{"08:30 tunneler-starts anna er1", "08:59:50 edge-lost er1", unresolved}
	dials := []string{"08:00 tunneler-starts anna er1", "09:01..09:20 no-terminator wiki"}
	stranded := []string{"09:00 router-starts er1", "09:00:01 loads-endpoints", "09:00:10..09:30 connect-fails"}
	cases := map[string]connectionCase{
		"a Compose service's name": {
			logs:  logs{"hub": {"08:00 hello ziti-router:3022"}, "anna": {unresolved}},
			fault: internal, says: "advertises ziti-router:3022(?s:.*)" + inOrder,
		},
		"a public name": {
			logs:  logs{"hub": {"08:00 hello er1.example.com:3022"}, "anna": {unresolved}},
			fault: noRecord, says: "advertised er1.example.com:3022", omits: "usually",
		},
		"an internal name that used to work": {
			logs:  logs{"hub": {"08:00 hello er1.corp.internal:3022"}, "anna": worked},
			fault: noRecord, says: "lookups of er1.corp.internal", omits: "usually",
		},
		"an internal name that was replaced in vain": {
			logs:  logs{"hub": {"08:00 hello ziti-router:3022", "09:14 hello er1.example.com:3022"}, "anna": {unresolved}},
			fault: noRecord, says: "advertised er1.example.com:3022",
		},
		"another name used to work": {
			logs:  logs{"hub": {"08:00 hello er1.example.com:3022", "08:59:55 hello er1.ziti.svc:443"}, "anna": worked},
			fault: internal, says: "advertise er1.example.com:3022 again",
		},
		"a later hello may be the repair": {
			logs:  logs{"hub": {"09:25 hello er1.ziti.svc:443"}, "anna": {unresolved}},
			fault: noRecord, omits: "ziti.svc",
		},
		"the router's container is stopped": {
			logs:  logs{"hub": {"08:00 hello ziti-router:3022", "08:59:50 router-disconnected er1"}, "anna": {unresolved}},
			fault: noRecord, says: "only while that runs(?s:.*)start ziti-router",
		},
		"a private IP address": {
			logs:  logs{"hub": {"08:00 hello 172.31.4.9:3022"}, "anna": {timedOut}},
			fault: "connections-time-out", says: "172.31.4.9 is a private address(?s:.*)" + inOrder,
		},
		"a public IP address": {
			logs:  logs{"hub": {"08:00 hello 192.0.2.9:3022"}, "anna": {timedOut}},
			fault: "connections-time-out", says: "192.0.2.9:3022", omits: "is a private address",
		},
		"a loopback address": {
			logs:  logs{"hub": {"08:00 hello localhost:3022"}, "anna": {refused}},
			fault: "connections-refused", says: "advertised localhost:3022(?s:.*)" + inOrder,
		},
		"no route to an internal link address": {
			logs: logs{
				"hub": {"09:00..09:20 no-route"}, "er1": {"08:50 router-starts er1", "08:50:01 router-advertises er1.ziti.svc"},
			},
			fault: noRoute, says: "advertised er1.ziti.svc:3022 for links",
		},
		"no route to a public link address": {
			logs: logs{
				"hub": {"09:00..09:20 no-route"}, "er1": {"08:50 router-starts er1", "08:50:01 router-advertises er1.test"},
			},
			fault: noRoute, omits: "for links",
		},
		"requests fail at a supplied address": {
			logs:  logs{"anna": {"08:59:55 api-supplied", "09:00..09:20 api-fails -3008(unknown_node_or_service)"}},
			fault: "client-controller-unreachable", says: "new address ctrl1.test:1280",
		},
		"the address was supplied long before": {
			logs:  logs{"anna": {"07:00 api-supplied", "09:00..09:20 api-fails -3008(unknown_node_or_service)"}},
			fault: "client-controller-unreachable", omits: "new address",
		},
		"a host cannot reach the OIDC address": {
			logs: logs{"anna": dials, "web": {
				"08:00 tunneler-starts web er1", "08:00:01 hosts wiki", "09:00..09:20 oidc-fails ctrl1.test",
				"09:00..09:20 auth-fails",
			}},
			fault: "dial-host-cannot-reach-oidc", says: "ctrl1.test:8441", omits: "create identity|usually",
		},
		"an internal OIDC address": {
			logs:  logs{"anna": {"09:00..09:20 oidc-fails 10.0.0.5"}},
			fault: "client-oidc-login-not-served", says: "advertised https://10.0.0.5:8441/oidc.*like 10.0.0.5 usually",
		},
		"a host is rejected right after one timeout": {
			logs: logs{"anna": dials, "web": {
				"08:00 tunneler-starts web er1", "08:00:01 hosts wiki", "09:00 oidc-fails ctrl1.test",
				"09:00..09:20 auth-fails", "09:01..09:20 oidc-rejects",
			}},
			fault: "dial-host-not-logged-in",
		},
		"a host is rejected after OIDC works again": {
			logs: logs{"anna": dials, "web": {
				"08:00 tunneler-starts web er1", "08:00:01 hosts wiki", "08:40 oidc-fails ctrl1.test",
				"09:00..09:20 auth-fails",
			}},
			fault: "dial-host-not-logged-in",
		},
		"a controller came back and only another router found it": {
			logs: logs{"er1": stranded, "hub": {
				"09:05 starts-standalone ctrl1", "09:06 router-accepted er2", "09:30 controller-runs",
			}},
			fault: "connections-time-out", says: "endpoints.yml",
		},
		"a controller kept running": {
			logs: logs{"er1": stranded, "hub": {
				"08:00 starts-standalone ctrl1", "08:06 router-accepted er2", "09:30 controller-runs",
			}},
			fault: "connections-time-out", omits: "endpoints.yml",
		},
		"one end shows regular cuts": {
			logs: logs{"er1": {
				"08:00 router-starts er1", "08:00..10:01 router-runs", "09:00..10:00/302s control-lost ctrl1",
				"09:00:02..10:00:02/302s control-back ctrl1",
			}},
			fault: "router-connection-unsteady", says: "each ended 5m",
		},
	}

	messages := readRowFile[string](t, "messages")
	maps.Copy(messages, advertisingMessages)
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := cases[name]
			r := diagnoseFiles(t, rowFixture{Logs: c.logs}.files(t, messages))
			if len(r.Diagnoses) == 0 {
				t.Fatalf("no finding, want %s", c.fault)
			}

			d := &r.Diagnoses[0]
			text := strings.Join([]string{d.Headline, d.Summary, zlogtest.StepsText(d.Remediation)}, "\n")
			if d.Label() != c.fault {
				t.Errorf("got %s, want %s\n%s", d.Label(), c.fault, text)
			}
			zlogtest.CheckText(t, text, "(?i)"+c.says, c.omits)
		})
	}
}
