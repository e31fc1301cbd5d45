package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestAnswer_UsesWhatTheInputStates(t *testing.T) {
	t.Parallel()
	const (
		oomKilled = "Name:             ziti-router-5b7d9c6f48-k2m8p\nNamespace:        ziti\n" +
			"Containers:\n  ziti-router:\n    State:          Waiting\n" +
			"    Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137\n" +
			"      Finished:     Tue, 06 Oct 2026 09:14:00 +0000\n    Restart Count:  2\n"
		requests = "    Requests:\n      memory:  64Mi\n"
		journal  = "Jul 19 05:41:10 pi "
		skipped  = "(7)[        0.045]   DEBUG ziti-edge-tunnel:ziti-edge-tunnel.c:412 load_identities() " +
			"skipping file in config dir as it's not the proper type. type: 3. file: till.json\n"
		frame      = "  File \"/env/openziti/zitilib.py\", line 253, in check_error\n    raise OSError(err, msg)\n"
		noDatabase = "error starting transaction: dial tcp 192.0.2.4:5432: connect: connection refused"
	)
	zrokError := func(clock, msg string) string {
		return zlogtest.GoLine(clock, "error", msg, "func", "github.com/openziti/zrok/controller.(*shareHandler).Handle")
	}
	duplicate := zrokError("09:00:00", "error executing frontend_mappings insert statement: "+
		"pq: duplicate key value violates unique constraint frontend_mappings_key")
	loaded := func(second, file string) string {
		return "(7)[      " + second + "]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() " +
			"identity[/etc/ids/" + file + "] loaded\n"
	}

	for name, c := range map[string]struct{ input, want, not string }{
		"a memory limit": {oomKilled + "    Limits:\n      memory:  200Mi\n" + requests, "its 200Mi limit", "Look up"},
		"only a request": {oomKilled + requests, "its memory limit.*Look up", "64Mi"},
		"the address of a rejected client": {
			zlogtest.GoLine("09:00:00", "error", "failed to find authenticator by fingerprint",
				"changeContext", "map[src.remote:192.0.2.58:41000]"),
			"latest attempt came from 192.0.2.58", ""},
		"the port in the next line": {
			"(7)[       12.001]   ERROR ziti-sdk:ziti_ctrl.c:155 ctrl_resp_cb() ctrl[c.test] request failed: " +
				"-103(software caused connection abort)\n" +
				"(7)[       12.001]   ERROR ziti-sdk:ziti.c:1052 update_services() ztx[0] failed to get service updates " +
				"err[CONTROLLER_UNAVAILABLE/software caused connection abort] from ctrl[https://c.test:8441]\n",
			"-connect c.test:8441", "<port>"},
		"a command's error before its unit exits": {
			journal + "zrok2[9]: [ERROR]: agent aborted (listen unix /a/agent.socket: bind: address already in use)\n" +
				journal + "systemd[1]: zrok2-agent.service: Main process exited, code=exited, status=1/FAILURE\n" +
				journal + "systemd[1]: zrok2-agent.service: Failed with result 'exit-code'.\n",
			"stale socket", ""},
		"a command's error before another unit exits": {
			journal + "zrok2[9]: [ERROR]: agent aborted (listen unix /a/agent.socket: bind: address already in use)\n" +
				journal + "systemd[1]: ziti-router.service: Main process exited, code=exited, status=1/FAILURE\n" +
				journal + "systemd[1]: ziti-router.service: Failed with result 'exit-code'.\n",
			"Service exited with status 1", "exited abnormally"},
		"a duplicate key, and its commit": {
			duplicate + zrokError("09:00:00", "error committing share record: pq: "+
				"Could not complete operation in a failed transaction"),
			"already exists", "database error"},
		"a duplicate key, and then no database": {
			duplicate + zrokError("09:01:00", noDatabase) + zrokError("09:02:00", noDatabase) +
				zrokError("09:03:00", noDatabase) + zrokError("09:04:00", noDatabase),
			"database error: connection refused", ""},
		"a file that Helm cannot read": {
			"Error: UPGRADE FAILED: failed parsing --set-file data: open er.jwt: no such file or directory\n",
			"Correct that path", "kubectl"},
		"policies that the quickstart cannot create": {
			"ERROR: failed to create access control policies after retries\n", "access-control.init", "down -v"},
		"a Python error without a code": {frame + "OSError: [Errno 0] Success\n", "Python SDK", ""},
		"that of another library":       {"OSError: [Errno 0] Success\n", "without an error code", "Python SDK"},
		"a Python error with a reason": {
			frame + "Exception: (-18, 'service not available')\n", "Service is not available", "Python"},
		"an identity that is a link":     {skipped, "symbolic link.*till.json", ""},
		"a link, and later its file":     {skipped + loaded("500.000", "till.json"), "Resolved.*symbolic link", ""},
		"a link, and later another file": {skipped + loaded("500.000", "shop.json"), "symbolic link", "Resolved"},
		"a link beside another file":     {skipped + loaded("  0.100", "shop.json"), "skipped till.json", "Resolved"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, out, _ := zlogtest.Run(t, c.input)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.not)
		})
	}
}

func TestStatements_RouterDropsController(t *testing.T) {
	t.Parallel()
	router := draftLog{}.routerStarts(sevenAM-12, "er1").idle(sevenAM, eightAM).
		at(sevenAM, "info", "controller is no longer known, not reconnecting", "ctrlId", "hub")
	hub := draftLog{}.controllerStarts(sevenAM-12, "hub").idle(sevenAM, eightAM).
		at(sevenAM, "warning", "disconnected", "routerId", "er1",
			"func", "github.com/openziti/ziti/controller/handler_ctrl.(*closeHandler).HandleClose")
	refuses := func(log draftLog) draftLog {
		return log.every(sevenAM+40, eightAM, 120, "error", "responded with error", "operation", "create.circuit",
			"error", "service s1 has no online terminators for instanceId ")
	}
	other := refuses(draftLog{}.controllerStarts(sevenAM-12, "east").idle(sevenAM, eightAM))

	checkRefutations(t, []refutation{
		{"its services fail", draftLogs{"hub": refuses(hub), "er1": router},
			"stopped dialing controller hub", "firewall"},
		{"they fail on another controller", draftLogs{"hub": hub, "east": other, "er1": router}, "", "stopped dialing"},
		{"nothing fails", draftLogs{"hub": hub, "er1": router}, "", "stopped dialing"},
	})
}

func TestStatements_ScanAccountsOnlyForItsOwnRejections(t *testing.T) {
	t.Parallel()
	fails := func(log draftLog, from, to, interval int, host, err string) draftLog {
		return log.every(from, to, interval, "error", "handshake failed", "remote", host+":4000", "error", err)
	}
	const rejected = "remote error: tls: bad certificate"
	clients := func(log draftLog, from, count int) draftLog {
		for i := range count {
			log = fails(log, from+i, from+i+1, 1, fmt.Sprint("192.0.2.", i), rejected)
		}
		return log
	}
	scan := func(log draftLog) draftLog {
		log = fails(log, sevenAM, sevenAM+240, 7, "198.51.100.9", rejected)
		return fails(log, sevenAM+3, sevenAM+243, 7, "198.51.100.9", "tls: unsupported SSLv2 handshake received")
	}
	router := draftLog{}.routerStarts(sixAM, "er1")
	running := router.idle(sixAM, eightAM)

	const alarm = "reject(ing|ed) the server certificate"
	checkRefutations(t, []refutation{
		{"many before a scan", draftLogs{"er1": scan(clients(running, sevenAM-120, 25))}, alarm, ""},
		{"many during it", draftLogs{"er1": clients(scan(running), sevenAM+60, 25)}, alarm, ""},
		{"many as the log ends", draftLogs{"er1": clients(router, sevenAM, 25)}, alarm, ""},
		{"many as the log ends, long after a scan", draftLogs{"er1": clients(scan(router), tenAM, 25)}, alarm, ""},
	})
}

func TestStatements_ServiceBusReconnections(t *testing.T) {
	t.Parallel()
	reconnect := func(handlers, interval int) draftLogs {
		log := draftLog{}.controllerStarts(sixAM, "hub")
		for i := range handlers {
			log = log.every(sevenAM+i, eightAM, interval, "info", "Need to attempt reconnect to service bus").
				every(sevenAM+i, eightAM, interval, "info", fmt.Sprint("connected to service bus queue: q", i))
		}
		return draftLogs{"hub": log}
	}
	checkRefutations(t, []refutation{
		{"one handler cannot send", reconnect(1, 45), "cannot send events to Service Bus", ""},
		{"many handlers are idle", reconnect(12, 610), "No problems", "cannot send"},
	})
}

func TestStatements_PortIsFreeAgain(t *testing.T) {
	t.Parallel()
	loop := draftLog{}.every(sevenAM, sevenAM+120, 10, "info", "starting ziti router", "routerId", "er1").
		every(sevenAM+1, sevenAM+120, 10, "fatal", "error listening [edge] (listen tcp 0.0.0.0:3022: bind: address already in use)")
	checkRefutations(t, []refutation{
		{"it has run for minutes", draftLogs{"er1": loop.routerStarts(sevenAM+120, "er1").idle(sevenAM+300, sevenAM+301)},
			`Retry what failed before you change anything|resolved ·|· resolved`, ""},
		{"it still exits", draftLogs{"er1": loop}, "Find the process", "Retry what failed"},
	})
}

func TestDial_NoDialFromClient(t *testing.T) {
	t.Parallel()
	// The host logs dials from anna.
	const host = "gw: 07:00 tunneler-starts gw er1, 07:00:10 hosts wiki, 08:00..09:00 dial-arrives wiki"
	for client, want := range map[string]bool{"ben": true, "anna": false} {
		logs := writeEntries(t, fmt.Sprintf("%s; %[2]s: 07:00 tunneler-starts %[2]s er1, 07:00:05 intercepts wiki", host, client))
		_, out, _ := zlogtest.Run(t, "", "dial", "wiki", "--node", client, logs)
		if zlogtest.Matches("None of these logs has a dial from it", zlogtest.Unwrap(out)) != want {
			t.Errorf("%s:\n%s", client, out)
		}
	}
}

func TestStatements_ScanIsNoRejection(t *testing.T) {
	t.Parallel()
	fails := func(log draftLog, from, to, interval int, host, err string) draftLog {
		return log.every(from, to, interval, "error", "handshake failed", "error", err, "remote", host+":40112")
	}
	const rejection, probe = "remote error: tls: bad certificate", "tls: unsupported SSLv2 handshake received"
	router := draftLog{}.routerStarts(sixAM, "er1").idle(sixAM, nineAM)
	probed := fails(router, sevenAM+120, sevenAM+360, 8, "198.51.100.9", probe)
	scanned := fails(probed, sevenAM+121, sevenAM+360, 8, "198.51.100.9", rejection)
	clients := func(log draftLog, n int) draftLogs {
		for i := range n {
			log = fails(log, sevenAM+15*i, sevenAM+15*i+1, 1, fmt.Sprint("192.0.2.", i+1), rejection)
		}
		return draftLogs{"er1": log}
	}

	checkRefutations(t, []refutation{
		{"two strays before a scan", clients(scanned, 2), "No problems found", "rejecting"},
		{"many clients during a scan", clients(scanned, 30), "reject", "No problems found"},
		{"many clients in a short log of errors", clients(nil, 30), "reject", "No problems found"},
		{"many clients beside probes", clients(probed, 30), "reject", "No problems found"},
	})
}
