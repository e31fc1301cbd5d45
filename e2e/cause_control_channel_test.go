package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const routineMessage = "subscribed to new controller for router data model changes"

// routerLog composes the log of a router that runs 1.6, 2.0 or 2.1.
type routerLog struct {
	strings.Builder
	version string
	routine int // the second of the last routine line
}

// line logs a line, after the routine ones that are due every five minutes.
func (l *routerLog) line(second int, level, function, message, fields string) {
	for l.routine+300 < second {
		l.routine += 300
		l.line(l.routine, "info", "ziti/router/state.subscribe", routineMessage, "")
	}
	at := time.Date(2026, 4, 2, 8, 0, second, 0, time.UTC).Format("2006-01-02T15:04:05.000Z")
	fmt.Fprintf(l, `{"time":%q,"level":%q,"func":"github.com/openziti/%s","msg":%q%s}`+"\n", at, level, function, message, fields)
}

func newRouterLog(version string, controllers ...string) *routerLog {
	l := &routerLog{version: version}
	l.line(0, "info", "ziti/ziti/run.(*RouterAction).Run", "starting ziti router", `,"version":"v`+version+`.3"`)
	for _, ctrl := range controllers {
		l.connect(1, ctrl)
	}
	return l
}

func (l *routerLog) connect(second int, ctrl string) {
	l.line(second, "info", "ziti/router/link.NotifyOfReconnect", "resending link states after reconnect", `,"ctrlId":"`+ctrl+`"`)
	l.line(second, "info", "ziti/router/xgress_edge.NotifyOfReconnect", "control channel reconnected, re-establishing hosted services", "")
}

func (l *routerLog) disconnect(second int, ctrl string) {
	if l.version == "1.6" {
		l.line(second, "error", "channel/v4.(*reconnectingImpl).Rx", "rx error. closed peer and starting reconnection process",
			`,"error":"EOF","_context":"u{reconnecting}->i{`+ctrl+`/aaaa}"`)
		return
	}
	l.line(second, "info", "ziti/v2/common/ctrlchan.(*DialCtrlChannel).UnderlayRemoved", "underlay closed",
		fmt.Sprintf(`,"id":"ch{ctrl/%s}->u{classic}->i{%[1]s/aaaa}","underlays":{},"channelClosed":false`, ctrl))
}

// failToRedial logs a failed attempt to reach ctrl1, about which 2.0 is silent.
func (l *routerLog) failToRedial(second int, reason string) {
	switch fields := fmt.Sprintf(`,"underlayType":"ctrl.default","error":%q`, reason); l.version {
	case "1.6":
		l.line(second, "error", "channel/v4.(*reconnectingDialer).Reconnect", "reconnection attempt [#1] failed ("+reason+")",
			`,"_context":"u{reconnecting}->i{ctrl1/aaaa} @tls:ctrl1:6262"`)
	case "2.1":
		l.line(second, "info", "channel/v5.(*BackoffDialPolicy).Dial", "dial failed", fields)
		l.line(second, "error", "channel/v5.(*channelImpl).dialUnderlay", "dial of new underlay failed",
			fields+`,"_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}"`)
	}
}

// findings ends the log at a second, and returns the ID, status and headline of each alarm that is not a consequence.
func (l *routerLog) findings(t *testing.T, end int) string {
	t.Helper()
	l.line(end, "info", "ziti/router/state.subscribe", routineMessage, "")
	_, out, errOut := zlogtest.Run(t, l.String(), "diagnose", "-o", "json")
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%v: %s", err, errOut)
	}
	var found []string
	for _, d := range r.Diagnoses {
		if d.Role != diagnosis.Consequence && d.Severity.Rank() > 0 {
			found = append(found, fmt.Sprint(d.ID, " ", d.Status, " ", d.Headline))
		}
	}
	return strings.Join(found, "; ")
}

func TestControlChannel_RedialErrorIsReadAsOn16(t *testing.T) {
	t.Parallel()
	const verify = "tls: failed to verify certificate: x509: certificate "
	reasons := []string{
		"dial tcp 192.0.2.1:6262: connect: connection refused", "dial tcp 192.0.2.1:6262: i/o timeout",
		"dial tcp 192.0.2.1:6262: connect: no route to host", "dial tcp 192.0.2.1:6262: connect: network is unreachable",
		"dial tcp: lookup ctrl1 on 127.0.0.53:53: no such host", "dial tcp: lookup ctrl1 on 127.0.0.53:53: server misbehaving",
		verify + "has expired or is not yet valid: current time 2026-04-02T08:30:01Z is after 2026-04-02T08:00:00Z",
		verify + "has expired or is not yet valid: current time 2026-04-02T08:30:01Z is before 2026-05-02T08:00:00Z",
		verify + "is valid for localhost, not ctrl1", verify + "signed by unknown authority",
		"remote error: tls: bad certificate", "remote error: tls: expired certificate",
		"EOF", "tls: first record does not look like a TLS handshake",
	}
	for _, reason := range testscope.Sample(t, reasons, 1) {
		got := map[string]string{}
		for _, version := range []string{"1.6", "2.0", "2.1"} {
			l := newRouterLog(version, "ctrl1")
			l.disconnect(1800, "ctrl1")
			for second := 1801; second < 3600; second += 30 {
				l.failToRedial(second, reason)
			}
			got[version] = l.findings(t, 3600)
		}
		if got["1.6"] == "" || !strings.HasPrefix(got["2.1"], got["1.6"]) || strings.Count(got["2.1"], ";") != strings.Count(got["1.6"], ";") {
			t.Errorf("%s:\n1.6: %s\n2.1: %s", reason, got["1.6"], got["2.1"])
		}
		zlogtest.CheckText(t, got["2.0"], `^router-control-channel-closed (ongoing|unknown) [^;]*ctrl1( .may be temporary.)?$`, "")
	}
}

func TestControlChannel_Flapping(t *testing.T) {
	t.Parallel()
	flap := func(version string) *routerLog {
		l := newRouterLog(version, "ctrl1")
		for second := 400; second <= 4000; second += 400 {
			l.disconnect(second, "ctrl1")
			l.connect(second+2, "ctrl1")
		}
		return l
	}
	for _, version := range []string{"1.6", "2.0", "2.1"} {
		zlogtest.CheckText(t, flap(version).findings(t, 4100), `^router-connection-unsteady ongoing[^;]*$`, "")

		l := flap(version) // and then it stays down
		l.disconnect(4400, "ctrl1")
		for second := 4401; second < 12000; second += 60 {
			l.failToRedial(second, "dial tcp 192.0.2.1:6262: connect: connection refused")
		}
		zlogtest.CheckText(t, l.findings(t, 12000), `^\S+ ongoing`, " over")
	}
}

func TestControlChannel_ReconnectToAnotherControllerIsNoRecovery(t *testing.T) {
	t.Parallel()
	l := newRouterLog("2.0", "ctrl1", "ctrl2")
	l.disconnect(600, "ctrl1")
	l.disconnect(600, "ctrl2")
	l.connect(601, "ctrl2")
	zlogtest.CheckText(t, l.findings(t, 3600), `^router-control-channel-closed (ongoing|unknown) [^;]*ctrl1( .may be temporary.)?$`, "")
}

// From 2.0, a router logs each dial that succeeds, but not its service.
func TestRouter_SuccessOfAnotherDialDoesNotRestoreARoute(t *testing.T) {
	t.Parallel()
	const function = "ziti/v2/router/xgress_edge.(*nonXgConnectHandler).FinishConnect"
	const client = `,"_context":"ch{edge}->u{classic}->i{ziti-sdk-c[0]@laptop/aaaa}","type":"EdgeConnectType"`
	l := newRouterLog("2.0", "ctrl1")
	for second := 600; second <= 9000; second += 420 {
		l.line(second, "warning", function, "failed to dial fabric", client+`,"error":"can't route from Aa1bbbbbbb -> Cc2ddddddd"`)
		l.line(second+100, "info", function, "sending connected response with legacy edge data flow",
			fmt.Sprintf(`%s,"circuitId":"circuit%d"`, client, second))
	}
	zlogtest.CheckText(t, l.findings(t, 9200), `^dial-no-path-between-routers ongoing`, "")
}
