package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

func TestStart_NodeLostItsFiles(t *testing.T) {
	t.Parallel()
	const during = "09:01:01..09:30/13s "
	distrusts := func(err string) []string { return cutOffRouter(during + "control-error ctrl1 " + err) }
	returns := func(start ...string) []string {
		return append([]string{
			"07:59 starts-standalone ctrl1", "07:59 generates-domain aaa",
			"09:00 controller-stops", during + "handshake-fails " + badCertAlert,
		}, start...)
	}
	const sameName = otherCAError + "_(possibly_because_of_crypto/rsa:_verification_error_while_trying_to_verify_" +
		"candidate_authority_certificate_root)"

	checkConnectionCases(t, map[string]connectionCase{
		"a new database, and its CA is rejected": {
			logs: map[string][]string{
				"er1": distrusts(otherCAError), "ctrl1": returns("09:01 starts-without-database ctrl1"),
			},
			fault: "controller-lost-its-files", says: "PKI and database(?s:.*)last resort",
		},
		"its log begins with that start": {
			logs: map[string][]string{
				"er1":   distrusts(otherCAError),
				"ctrl1": {"09:01 starts-without-database ctrl1", during + "handshake-fails " + badCertAlert},
			},
			fault: "controller-lost-its-files", says: "unknown authority", literal: "earlier database",
		},
		"another trust domain": {
			logs: map[string][]string{
				"er1": distrusts(otherCAError), "ctrl1": returns("09:01 starts-standalone ctrl1", "09:01 generates-domain bbb"),
			},
			fault: "controller-lost-its-pki", omits: "age of",
		},
		"a CA of the same name, without the controller's log": {
			logs: map[string][]string{"er1": distrusts(sameName)}, fault: "controller-lost-its-pki", literal: "re-enroll",
		},
		"only rejections": {
			logs:  map[string][]string{"er1": distrusts(otherCAError), "ctrl1": returns("09:01 starts-standalone ctrl1")},
			fault: "controller-came-back-untrusted", says: "may have(?s:.*)intermediate", literal: "CA bundle",
		},
		"the same trust domain": {
			logs: map[string][]string{
				"er1": distrusts(otherCAError), "ctrl1": returns("09:01 starts-standalone ctrl1", "09:01 generates-domain aaa"),
			},
			fault: "router-cannot-reach-controller",
		},
		"other routers have used the new CA": {
			logs: map[string][]string{
				"er1": {"07:00 router-starts er1", "07:30 router-stops", "09:01 router-boots er1 v1.6.8",
					during + "router-dials ctrl1.test " + sameName},
				"ctrl1": {"08:00 starts-without-database ctrl1", "08:05 router-accepted er2", during + "handshake-fails " + badCertAlert},
			},
			fault: "router-cannot-reach-controller",
		},
		"a stale router meets a first setup": {
			logs: map[string][]string{
				"er1":   {"09:01 router-boots er1 v1.6.8", during + "router-dials ctrl1.test " + otherCAError},
				"ctrl1": {"09:00 starts-without-database ctrl1", during + "handshake-fails " + badCertAlert},
			},
			fault: "router-cannot-reach-controller",
		},
		"a new database rejects a router of its own PKI": {
			logs: map[string][]string{
				"ctrl1": {"09:00 starts-without-database ctrl1", during + "router-is-unknown er1"},
			},
			fault: "standalone-database-lost",
		},
		"its setup is not logged, and one router has been enrolled again": {
			logs: map[string][]string{"ctrl1": {
				"09:01 starts-standalone ctrl1", during + "router-is-unknown er1", during + "router-is-unknown er2",
				"09:01:01..09:15/13s router-is-unknown er3", "09:16 router-accepted er4",
			}},
			fault: "controller-rejects-all-routers", omits: "create edge-router",
		},
		"both of its routers are unknown after a start": {
			logs: map[string][]string{"ctrl1": {
				"08:00 starts-standalone ctrl1", "08:01 router-accepted er1", "08:01 router-accepted er2", "09:00 controller-stops",
				"09:01 starts-standalone ctrl1", during + "router-is-unknown er1", during + "router-is-unknown er2",
			}},
			fault: "controller-rejects-all-routers",
		},
		"two routers that it never had are unknown": {
			logs: map[string][]string{"ctrl1": {
				"09:01 starts-standalone ctrl1", during + "router-is-unknown er1", during + "router-is-unknown er2",
			}},
			fault: "router-unknown",
		},
		"the only member starts empty, and rejects its router": {
			logs: map[string][]string{"ctrl1": {
				"08:00 starts-alone ctrl1", "08:01 router-accepted er1", "09:00 controller-stops", "09:01 starts-empty ctrl1",
				during + "router-is-unknown er1",
			}},
			fault: "data-dir-lost", omits: "create edge-router",
		},
		"a router enrolls again": {
			logs: map[string][]string{
				"er1": {"08:00 router-starts er1", "08:59 router-stops", "09:00..09:10 router-token-used"},
			},
			fault: "router-lost-its-identity", says: "logged error is(?s:.*)ZITI_BOOTSTRAP_ENROLLMENT(?s:.*)earlier volume", literal: "token",
		},
		"a new router has a used token": {
			logs: map[string][]string{"er1": {"09:00..09:10 router-token-used"}}, fault: "enrol-token-not-known",
		},
	})
}

func TestStart_NewDatabaseIsALossOnlyWithEvidence(t *testing.T) {
	t.Parallel()
	const rejects = "09:01:05..09:30/13s router-is-unknown er1"
	besideSetup := func(afterStart ...string) map[string][]string {
		return map[string][]string{"init": {"09:00:50 creates-database"}, "ctrl1": append([]string{
			"05:00 starts-standalone ctrl1", "05:01 router-accepted er1", "09:00 controller-stops", "09:01 starts-standalone ctrl1",
		}, afterStart...)}
	}

	for name, tc := range map[string]struct {
		logs   map[string][]string
		isLoss bool
	}{
		"its init container created it":       {besideSetup(rejects), true},
		"another network's did":               {besideSetup("09:01:05 router-accepted er1"), false},
		"and a browser rejects the first one": {besideSetup("09:01:02 handshake-fails "+badCertAlert, "09:01:05 router-accepted er1"), false},
		"a stale router meets a first setup": {map[string][]string{"ctrl1": {
			"09:00 starts-without-database ctrl1", rejects, "09:15 router-accepted er2",
		}}, false},
		"two routers are locked out, and a third was enrolled again": {map[string][]string{"ctrl1": {
			"09:00 starts-without-database ctrl1", rejects, "09:01:06..09:30/13s router-is-unknown er3", "09:15 router-accepted er2",
		}}, true},
		"an empty first setup is started over": {map[string][]string{"ctrl1": {
			"08:50 starts-standalone ctrl1", "08:50 loads-index 0", "08:55 handshake-fails " + badCertAlert,
			"09:00 controller-stops", "09:01 starts-without-database ctrl1", "09:05 router-accepted er1",
		}}, false},
	} {
		got := strings.Join(listFindings(diagnoseEntries(t, tc.logs)), ", ")
		if strings.Contains(got, "standalone-database-lost") != tc.isLoss {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestStart_EntrypointErrorWithoutTimeEndsWithItsSuccess(t *testing.T) {
	t.Parallel()
	const lacksToken = "ERROR: set ZITI_ENROLL_TOKEN to enrollment token\n"
	runs := analysistest.Files(t, "er1: 09:00 router-boots er1 v1.6.8, 09:00:01 router-reaches ctrl1.test, 09:30 router-runs")["er1.log"]

	for log, isOpen := range map[string]bool{lacksToken + runs: false, runs + lacksToken: true, lacksToken: true} {
		got := strings.Join(listFindings(zlogtest.Diagnose(t, log)), ", ")
		if strings.Contains(got, "router-start-without-identity") != isOpen {
			t.Errorf("got %q for:\n%s", got, log)
		}
	}
}

func TestRouter_PresentsReplacedCertificate(t *testing.T) {
	t.Parallel()
	old, other := strings.Repeat("a", 40), strings.Repeat("b", 40)
	presents := func(fingerprint string) map[string][]string {
		return map[string][]string{"ctrl1": runningController(
			"08:10 router-renewal-sent er1 "+old, "09:01..09:30/10s router-presents er1 "+fingerprint)}
	}
	checkConnectionCases(t, map[string]connectionCase{
		"the one that a renewal replaced": {
			logs: presents(old), fault: "router-certificate-outdated", says: "stop the copy(?s:.*)re-enroll",
		},
		"another one": {logs: presents(other), fault: "router-unknown"},
	})
}

func TestStart_DiffersFromThePreviousOne(t *testing.T) {
	t.Parallel()
	restarts := func(version, host, err string, more ...string) []string {
		return append([]string{
			"08:00 router-boots er1 v1.6.8", "08:00 router-reaches ctrl1.test", "08:59:50 router-stops",
			"09:00 router-boots er1 " + version, "09:00:01..09:30/10s router-dials " + host + " " + err,
		}, more...)
	}
	const plain, unknownHost = "router-cannot-reach-controller", "dial_tcp:_lookup_old.test:_no_such_host"

	checkConnectionCases(t, map[string]connectionCase{
		"the version": {
			logs:  map[string][]string{"er1": restarts("v2.0.3", "ctrl1.test", timeoutError)},
			fault: plain, says: "v2.0.3 instead of v1.6.8",
		},
		"the dialed name, which has another certificate": {
			logs:  map[string][]string{"er1": restarts("v1.6.8", "ziti.test", otherCAError)},
			fault: plain, says: "ctrl1.test:6262 instead of ziti.test(?s:.*)alt_server_certs",
		},
		"a saved address, while the controller runs": {
			logs: map[string][]string{
				"er1":   restarts("v1.6.8", "old.test", unknownHost, "09:00 router-loads-endpoints /var/lib/ziti-router"),
				"ctrl1": runningController(),
			},
			fault: "hostname-not-resolving", says: "loaded that address from /var/lib/ziti-router/endpoints.yml",
		},
		"a saved name that the certificate has lost": {
			logs: map[string][]string{
				"er1": restarts("v1.6.8", "old.test", "tls:_failed_to_verify_certificate:_x509:_certificate_is_valid_for_new.test,_not_old.test",
					"09:00 router-loads-endpoints /var/lib/ziti-router"),
				"er2":   {"09:05 router-boots er2 v1.6.8", "09:05:01 router-reaches new.test", "09:30 router-runs"},
				"ctrl1": runningController("09:00:01..09:30/10s handshake-fails " + badCertAlert),
			},
			fault: "server-certificate-rejected", says: "loaded that address from",
		},
		"an advertised address": {
			logs: map[string][]string{
				"er1": {"08:00 router-starts er1", "09:00:05..09:30/20s link-error er2 " + refusedError},
				"er2": {
					"08:00 router-starts er2", "08:00 router-advertises er2.test", "08:59:58 router-stops",
					"09:00 router-starts er2", "09:00 router-advertises new.test", "09:01..09:30 router-runs",
				},
			},
			fault: "address-refuses-connections", says: "advertised new.test:3022 instead of er2.test:3022",
		},
	})
}

func TestAddress_IsReadFromWhereItsDialerRuns(t *testing.T) {
	t.Parallel()
	const refused, inContainer = "dial_tcp_127.0.0.1:6262:_connect:_connection_refused", "09:00 router-loads-endpoints /ziti-router"
	dials := func(host, err string, more ...string) map[string][]string {
		return map[string][]string{"er1": append([]string{
			"09:00 router-boots er1 v1.6.8", "09:01..09:30/10s router-dials " + host + " " + err,
		}, more...)}
	}
	looksUp := func(host, resolver, err string) map[string][]string {
		return dials(host, "dial_tcp:_lookup_"+host+"_on_"+resolver+":53:_"+err)
	}
	const plain = "router-cannot-reach-controller"

	stopped := looksUp("ziti-controller", "127.0.0.11", "no_such_host")
	stopped["ctrl1"] = []string{"08:00 starts-standalone ctrl1", "09:00:30 controller-stops"}

	checkConnectionCases(t, map[string]connectionCase{
		"loopback in a container": {
			logs:  dials("localhost", refused, inContainer),
			fault: plain, says: "localhost is that container itself(?s:.*)NetworkMode", literal: "nc -vz -w 5 localhost",
		},
		"loopback on a host": {logs: dials("localhost", refused), fault: plain, omits: "container"},
		"loopback that has worked": {
			logs: dials("localhost", refused, inContainer, "09:00:01 router-reaches localhost"), fault: plain, omits: "itself",
		},
		"Docker's host": {
			logs: looksUp("host.docker.internal", "127.0.0.11", "no_such_host"), fault: plain, says: "host-gateway",
		},
		"a Compose name": {
			logs: looksUp("ziti-controller", "127.0.0.11", "no_such_host"), fault: plain, says: "same Docker network",
		},
		"its container has stopped": {logs: stopped, fault: "process-stopped", omits: "Docker network"},
		"a short name outside containers": {
			logs: looksUp("ctrl1", "192.0.2.53", "no_such_host"), fault: plain, omits: "Compose",
		},
		"a Service's name at another resolver": {
			logs: looksUp("c.ziti.svc.cluster.local", "192.0.2.53", "no_such_host"), fault: plain, says: "dnsPolicy",
		},
		"the resolver is down": {
			logs:  looksUp("c.ziti.svc.cluster.local", "10.96.0.10", "read_udp_10.1.0.4:4->10.96.0.10:53:_i/o_timeout"),
			fault: plain, omits: "internal name",
		},
		"a backend at Docker's host": {
			logs: map[string][]string{"db1": {
				"08:00 tunneler-starts db1 er1", "09:00..09:30/20s backend-error host.docker.internal connection_refused",
			}},
			fault: "host-server-unreachable", says: "listens only on 127.0.0.1",
		},
	})
}
