package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// Errors as arguments of a log entry.
const (
	alpnError     = "remote_error:_tls:_no_application_protocol"
	otherCAError  = "tls:_failed_to_verify_certificate:_x509:_certificate_signed_by_unknown_authority"
	notTLSError   = "tls:_first_record_does_not_look_like_a_TLS_handshake"
	noCertError   = "tls:_client_didn't_provide_a_certificate"
	badCertAlert  = "remote_error:_tls:_bad_certificate"
	timeoutError  = "dial_tcp_192.0.2.3:6262:_i/o_timeout"
	refusedError  = "dial_tcp_192.0.2.3:6262:_connect:_connection_refused"
	otherAnswers  = "answered-by-another-server"
	foreignAnswer = "wrong-protocol-answers"
	limitedByPath = "connection-lifetime-limited"
)

// A connectionCase is some logs, and what the first finding must say about them.
type connectionCase struct {
	logs  map[string][]string
	fault string // its label, which is its ID if it has no fault
	says  string // a pattern for its headline, summary and steps
	omits string // a pattern for the same, apart from the branch for a refuted inference
	// literal is a pattern for that branch, which must then exist.
	literal string
}

func checkConnectionCases(t *testing.T, cases map[string]connectionCase) {
	t.Helper()
	messages := readRowFile[string](t, "messages")
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := diagnoseFiles(t, rowFixture{Logs: c.logs}.files(t, messages))
			if len(r.Diagnoses) == 0 {
				if c.fault != "" {
					t.Fatalf("no finding, want %s", c.fault)
				}
				return
			}

			d := &r.Diagnoses[0]
			steps, literal := splitLiteralBranch(t, d.Remediation)
			if c.literal != "" {
				zlogtest.CheckText(t, zlogtest.StepsText(literal), c.literal, "")
			}

			text := strings.Join([]string{d.Headline, d.Title, d.Summary, zlogtest.StepsText(steps)}, "\n")
			if d.Label() != c.fault {
				t.Errorf("got %s, want %s\n%s", d.Label(), c.fault, text)
			}
			zlogtest.CheckText(t, text, c.says, c.omits)
		})
	}
}

// cutOffRouter returns the log of er1, which loses ctrl1 at 09:00, with further entries.
func cutOffRouter(entries ...string) []string {
	return append([]string{"08:00 router-starts er1", "08:00..09:30 router-runs", "09:00 control-lost ctrl1"}, entries...)
}

// runningController returns the log of ctrl1 until 09:30, with further entries.
func runningController(entries ...string) []string {
	return append([]string{"07:59 starts-standalone ctrl1", "08:00..09:30 controller-runs", "09:00 router-disconnected er1"},
		entries...)
}

func TestAttempts_TheirErrorDecides(t *testing.T) {
	t.Parallel()
	const sends = "09:01..09:30 metrics-not-sent ctrl1"
	checkConnectionCases(t, map[string]connectionCase{
		"a handshake error outweighs timed-out sends": {
			logs:  map[string][]string{"er1": cutOffRouter("09:00:01..09:30/10s control-error ctrl1 "+alpnError, sends)},
			fault: foreignAnswer, says: "no matching ALPN(?s:.*)pass TLS through", omits: "deadline|dropped",
		},
		"so does an unknown error": {
			logs: map[string][]string{
				"er1":   cutOffRouter("09:00:01..09:30/10s control-error ctrl1 gazebo_ledger_is_not_walnut", sends),
				"ctrl1": runningController(),
			},
			fault: "connection-attempts-failing", says: "gazebo ledger is not walnut", omits: "deadline|dropped",
		},
		"an error of the host brings its own steps": {
			logs: map[string][]string{"er1": cutOffRouter(
				"09:00:01..09:30/10s control-error ctrl1 dial_tcp_192.0.2.3:6262:_connect:_cannot_assign_requested_address")},
			fault: "connection-attempts-failing", says: "ephemeral ports", omits: "firewall",
		},
		"one router is refused by a running controller": {
			logs: map[string][]string{
				"er1":   cutOffRouter("09:00:01..09:30/10s control-error ctrl1 "+refusedError, sends),
				"ctrl1": runningController(),
			},
			fault: "address-refuses-connections",
		},
		"the current error leads": {
			logs: map[string][]string{"ctrl1": runningController(), "er1": cutOffRouter(
				"09:00:01..09:25/10s control-error ctrl1 "+timeoutError, "09:25:11..09:30/10s control-error ctrl1 "+alpnError)},
			fault: otherAnswers, says: "no matching ALPN",
		},
		"a stray error at the end does not": {
			logs: map[string][]string{"er1": cutOffRouter(
				"09:00:01..09:29:45/10s control-error ctrl1 "+otherCAError, "09:29:55 control-error ctrl1 "+timeoutError)},
			fault: "router-cannot-reach-controller", says: "unknown authority", omits: "timed out",
		},
		"after a repair, the longest does": {
			logs: map[string][]string{"ctrl1": runningController(), "er1": cutOffRouter(
				"09:00:01..09:03/3s control-error ctrl1 "+refusedError, "09:03:30..09:20/1m control-error ctrl1 "+alpnError,
				"09:21 control-back ctrl1")},
			fault: otherAnswers, says: "answered in place of .* no matching ALPN",
		},
		"a logged shutdown still leads": {
			logs: map[string][]string{
				"er1":   cutOffRouter("09:00:01..09:30/10s control-error ctrl1 EOF"),
				"ctrl1": {"07:59 starts-standalone ctrl1", "08:00..08:59 controller-runs", "09:00 controller-stops"},
			},
			fault: "process-stopped", omits: "proxy",
		},
		"so does a rule about the target's lines": {
			logs: map[string][]string{
				"er1": cutOffRouter("09:00:01..09:30/30s control-error ctrl1 EOF"),
				"ctrl1": runningController("09:00:01..09:30/1m router-is-connected er1 192.0.2.7",
					"09:00:31..09:30/1m router-is-connected er1 192.0.2.8"),
			},
			fault: "router-identity-shared",
		},
		"a member without a leader": {
			logs: map[string][]string{"ctrl2": {
				"08:00..08:59 controller-runs", "09:00..09:06/10s peer-dial-error ctrl1 EOF", "09:01 leaderless",
				"09:06:10 follows ctrl1", "09:07..09:30 controller-runs",
			}},
			fault: "handshakes-failing", says: "EOF",
		},
	})
}

func TestAttempts_FailedLinkDialsOutrankMissingLink(t *testing.T) {
	t.Parallel()
	logs := func(peer ...string) map[string][]string {
		return map[string][]string{
			"er1": {
				"08:00 router-starts er1", "08:00:01 link-back er2", "08:00..08:59 router-runs", "09:00 router-stops",
				"09:00:05 router-starts er1", "09:01..09:30 router-runs",
			},
			"er2":  append([]string{"08:00 router-starts er2", "08:00..09:30 router-runs"}, peer...),
			"anna": {"09:01..09:30/1m dial-fails wiki can't_route_from_er1_->_er2"},
		}
	}

	checkConnectionCases(t, map[string]connectionCase{
		"no router dials it": {logs: logs(), fault: "router-without-links"},
		"the dials of its peer are refused": {
			logs:  logs("09:00:06..09:30/1m link-error er1 dial_tcp_127.0.0.1:3022:_connect:_connection_refused"),
			fault: "address-refuses-connections", says: "127.0.0.1:3022",
		},
	})
}

func TestAttempts_TargetShowsWhoAnswered(t *testing.T) {
	t.Parallel()
	const during = "09:00:01..09:30/13s "
	failing := func(err string) []string { return cutOffRouter(during + "control-error ctrl1 " + err) }
	with := func(err string, target ...string) map[string][]string {
		return map[string][]string{"er1": failing(err), "ctrl1": target}
	}
	const plain, proxy = "router-cannot-reach-controller", "answer\\w+ in place of|[Pp]roxy (sends|ends)"

	checkConnectionCases(t, map[string]connectionCase{
		"it logs none": {
			logs:  with(otherCAError, runningController()...),
			fault: otherAnswers, says: "pass TLS through", omits: "(?i)re-enroll|reissue|append that root",
			literal: "append that intermediate(?s:.*)re-enroll(?s:.*)invalidates",
		},
		"it logs only health checks, a stale client and a scanner": {
			logs: with(otherCAError, runningController("08:00..09:30/5s handshake-fails EOF",
				"08:00..09:30/3s handshake-fails "+notTLSError, "08:00:07..09:30/1m handshake-fails "+badCertAlert,
				"09:10..09:10:20/1s handshake-fails tls:_client_offered_only_unsupported_versions")...),
			fault: otherAnswers,
		},
		"it logs the alerts": {
			logs:  with(otherCAError, runningController(during+"handshake-fails "+badCertAlert)...),
			fault: plain, says: "ctrl1 logged the same handshakes", omits: "pass TLS through",
		},
		"it logs only hang-ups, as an inspecting proxy causes": {
			logs:  with(otherCAError, runningController(during+"handshake-fails EOF")...),
			fault: plain, says: "proxy", omits: "logged the same handshakes",
		},
		"it logs them beside those of a stale client": {
			logs: with(otherCAError, runningController(during+"handshake-fails "+badCertAlert,
				"08:00:07..09:30/1m handshake-fails "+badCertAlert)...),
			fault: plain, omits: proxy,
		},
		"it logs them by a slow clock": {
			logs:  with(otherCAError, runningController("08:52:06..09:22/13s handshake-fails "+badCertAlert)...),
			fault: plain, omits: proxy,
		},
		"it logs data that is not TLS": {
			logs:  with("EOF", runningController(during+"handshake-fails "+notTLSError)...),
			fault: "proxy-alters-connections", says: "PROXY protocol",
		},
		"it logs a flood of such data, and a scanner's before": {
			logs: with("EOF", runningController("08:58 handshake-fails "+notTLSError,
				"09:00:01..09:30/1s handshake-fails "+notTLSError)...),
			fault: "proxy-alters-connections",
		},
		"it logs such data only after a futile repair": {
			logs:  with("EOF", runningController("09:21:41..09:30/13s handshake-fails "+notTLSError)...),
			fault: "proxy-alters-connections",
		},
		"a health check has sent such data all along": {
			logs:  with("EOF", runningController("08:00..09:30/3s handshake-fails "+notTLSError)...),
			fault: otherAnswers,
		},
		"it logs no client certificate": {
			logs:  with("EOF", runningController(during+"handshake-fails "+noCertError)...),
			fault: "proxy-ends-tls", says: "pass TLS through",
		},
		"the dialer is told so itself": {
			logs: with("remote_error:_tls:_certificate_required",
				runningController(during+"handshake-fails "+noCertError)...),
			fault: "handshakes-failing", omits: proxy,
		},
		"it hangs up with a message that no rule knows": {
			logs:  with("EOF", runningController(during+"unknown-error")...),
			fault: "handshakes-failing", omits: proxy,
		},
		"a scanner is no echo of a few attempts": {
			logs: map[string][]string{
				"er1":   cutOffRouter("09:27..09:30/10s control-error ctrl1 " + alpnError),
				"ctrl1": runningController("08:10..08:11/1m handshake-fails tls:_client_offered_only_unsupported_versions"),
			},
			fault: otherAnswers,
		},
		"its log ends at the onset": {
			logs:  with(alpnError, "07:59 starts-standalone ctrl1", "08:00..09:00 controller-runs"),
			fault: "possibly-answered-by-another-server", says: "may be answering",
		},
		"its log lacks the loss of the router": {
			logs:  with(otherCAError, "07:59 starts-standalone ctrl1", "08:00..09:30 controller-runs"),
			fault: "possibly-answered-by-another-server",
		},
		"it rejects the router, beside a health check": {
			logs: with("EOF", runningController(during+"router-is-unknown er1",
				"09:00..09:30/3s handshake-fails "+notTLSError)...),
			fault: "router-unknown", omits: proxy,
		},
		"its log ends earlier": {
			logs:  with(alpnError, "07:59 starts-standalone ctrl1", "08:00..08:45 controller-runs"),
			fault: foreignAnswer, omits: proxy,
		},
		"its log has only warnings": {
			logs:  with(alpnError, "08:00..09:30/10m handshake-fails EOF", "09:00 router-disconnected er1"),
			fault: foreignAnswer, omits: proxy,
		},
		"an expired certificate is no proxy's": {
			logs: with("tls:_failed_to_verify_certificate:_x509:_certificate_has_expired_or_is_not_yet_valid:_"+
				"current_time_2026-11-22T09:00:01Z_is_after_2026-11-22T09:00:00Z", runningController()...),
			fault: plain, omits: proxy,
		},
		"a failed start, toward a controller that is known only by its address": {
			logs: map[string][]string{
				"hub": {"07:59 starts-standalone hub", "08:00..09:30 controller-runs"},
				"er1": {
					"09:00 router-starts-alone er1 7",
					"09:00:01..09:00:29/9s unit-logs er1 error unable_to_connect_controller " + alpnError,
					"09:00:30 router-finds-no-controller er1",
				},
			},
			fault: foreignAnswer, says: "a proxy may be answering", omits: "hub",
		},
		"one client with every router": {
			logs: map[string][]string{
				"er1": {"08:00 router-starts er1", "08:00..09:30 router-runs"},
				"er2": {"08:00 router-starts er2", "08:00..09:30 router-runs"},
				"er3": {
					"08:00 router-starts er3", "08:00..09:30 router-runs",
					during + "link-error er1 " + otherCAError, during + "link-error er2 " + otherCAError,
				},
			},
			fault: "tls-intercepted", says: "exempt",
		},
		"a failed join is repeated": {
			logs: map[string][]string{
				"ctrl1": {"08:00 starts-alone ctrl1", "08:01..09:30 controller-runs", "09:00 join-error ctrl2 " + otherCAError},
				"ctrl2": {"08:50 starts-empty ctrl2", "08:51..09:30/30s waits"},
			},
			fault: otherAnswers, says: "pass TLS through(?s:.*)cluster add", omits: "(?i)reissue",
		},
	})
}

func TestConnections_EndAfterTheSameTime(t *testing.T) {
	t.Parallel()
	flapping := func(times ...string) []string {
		entries := []string{"08:00 router-starts er1", "08:00..10:01 router-runs"}
		for _, at := range times {
			entries = append(entries, at+" control-lost ctrl1", at+" control-back ctrl1")
		}
		return entries
	}
	regular := flapping("09:00..10:00/5m")
	const unsteady = "router-connection-unsteady"

	checkConnectionCases(t, map[string]connectionCase{
		"a control channel": {
			logs: map[string][]string{"er1": regular}, fault: limitedByPath, says: "cut after 5m",
		},
		"an edge connection": {
			logs: map[string][]string{"anna": {
				"08:00 tunneler-starts anna er1", "09:00..09:20/50s edge-lost er1", "09:00..09:20/50s edge-back",
			}},
			fault: limitedByPath, says: "cut after 50s",
		},
		"rare cuts": {
			logs: map[string][]string{"er1": flapping("08:30..14:30/1h")}, fault: limitedByPath, says: "are cut after 1h",
		},
		"and then none": {
			logs:  map[string][]string{"er1": append(flapping("08:30..14:30/1h"), "10:02..17:00/5m router-runs")},
			fault: limitedByPath, says: "were cut after 1h",
		},
		"both ends log them": {
			logs: map[string][]string{"er1": regular, "hub": {
				"08:00..10:01 controller-runs", "09:00..10:00/5m router-disconnected er1",
				"09:00..10:00/5m router-accepted er1",
			}},
			fault: limitedByPath, says: "^The connections of router er1 to \\S+ are cut",
		},
		"a restart follows the last cut": {
			logs: map[string][]string{"er1": append(flapping("08:30..14:30/1h"),
				"14:40 router-stops", "14:40:05 router-starts er1", "14:41..20:00/5m router-runs")},
			fault: limitedByPath, says: "were cut after 1h",
		},
		"a rarely restarted router has no log": {
			logs: map[string][]string{"anna": {
				"08:00 tunneler-starts anna er1", "09:00..15:00/1h edge-lost er1", "09:00:08..15:01/1h edge-back",
			}},
		},
		"a controller never lost it, but no dial fails": {
			logs: map[string][]string{
				"anna":  {"08:00 tunneler-starts anna er1", "09:00..15:00/1h edge-lost er1", "09:00:08..15:01/1h edge-back"},
				"ctrl1": {"08:00..15:01/5m controller-runs"},
			},
		},
		"a dial fails during a cut": {
			logs: map[string][]string{"anna": {
				"08:00 tunneler-starts anna er1", "09:00..15:00/1h edge-lost er1", "09:00:08..15:01/1h edge-back",
				"11:00:01 dial-fails wiki connection_is_closed",
			}},
			fault: limitedByPath, says: "check whether er1 keeps restarting",
		},
		"two failed dials beside many cuts": {
			logs: map[string][]string{"anna": {
				"08:00 tunneler-starts anna er1", "09:00..09:46/50s edge-lost er1", "09:00..09:46/50s edge-back",
				"09:40:25 no-terminator wiki", "09:45:25 no-terminator wiki",
			}},
			fault: limitedByPath, literal: "er1|router",
		},
		"only the controller's log shows the cuts": {
			logs: map[string][]string{"hub": {
				"08:00..10:01 controller-runs", "09:00..10:00/90s router-disconnected er1", "09:00:05..10:01/90s router-accepted er1",
			}},
			fault: "dial-router-disconnected", says: "-u ziti-router", omits: "cut after",
		},
		"the times vary": {
			logs:  map[string][]string{"er1": flapping("09:00", "09:04", "09:11", "09:14", "09:22", "09:27", "09:36", "09:42")},
			fault: unsteady,
		},
		"the controller times out": {
			logs: map[string][]string{
				"er1": regular, "ctrl1": {"08:00..10:01 controller-runs", "09:00..10:00/5m router-silent er1"},
			},
			fault: "connections-unstable",
		},
		"API sessions expire": {
			logs: map[string][]string{"anna": {
				"08:00 tunneler-starts anna er1", "08:30..12:30/30m edge-lost er1", "08:30..12:30/30m edge-back",
			}},
		},
	})
}

func TestAttempts_HostWithoutNetworkIsNoDNSFault(t *testing.T) {
	t.Parallel()
	for err, isDNS := range map[string]bool{"-101/network_is_unreachable": false, "-110/connection_timed_out": true} {
		r := diagnoseEntries(t, map[string][]string{
			"anna": {
				"07:00 tunneler-starts anna er1", "09:00 edge-lost er1", "09:00:10..09:30/21s edge-fails er1 " + err,
				"09:01:05..09:29:50/47s edge-fails er1 -3001/temporary_failure",
			},
			"er1": {"07:00 router-starts er1", "09:30 router-runs"},
		})
		if d := r.Diagnoses[0]; strings.Contains(d.Headline, "resolve") != isDNS {
			t.Errorf("%s: got %s (%s)", err, d.Headline, d.Fault)
		}
	}
}

// A leader cuts a controller that is no member after a minute, and only its own log says so.
func TestConnections_MemberIsCutOnlyIfItsPeerRan(t *testing.T) {
	t.Parallel()
	for _, hasPeerLog := range []bool{false, true} {
		logs := map[string][]string{"ctrl2": {
			"08:00 starts-as-member ctrl2", "09:00..09:20/2m peer-leaves ctrl1",
			"09:00:01..09:21/2m peer-connected ctrl1", "09:02:05 leaderless",
		}}
		if hasPeerLog {
			logs["ctrl1"] = []string{"08:00 starts-as-member ctrl1", "08:01..09:21 controller-runs"}
		}

		r := diagnoseEntries(t, logs)
		if slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.Fault == limitedByPath }) != hasPeerLog {
			t.Errorf("with the peer's log %t: got %q", hasPeerLog, listFindings(r))
		}
	}
}

func TestConnections_RestartingPeerIsNoLimit(t *testing.T) {
	t.Parallel()
	logs := map[string][]string{
		"er1":   {"08:00 router-starts er1", "09:00..10:00/10m control-lost ctrl1", "09:00:05..10:01/10m control-back ctrl1"},
		"ctrl1": {"08:00..10:01 controller-runs", "09:00..10:00/10m controller-stops", "09:00:03..10:01/10m starts-standalone ctrl1"},
	}
	r := diagnoseFiles(t, rowFixture{Logs: logs}.files(t, readRowFile[string](t, "messages")))
	if slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool {
		return d.Fault == limitedByPath || d.ID == "connection-cut-regularly"
	}) {
		t.Errorf("got %q", listFindings(r))
	}
}
