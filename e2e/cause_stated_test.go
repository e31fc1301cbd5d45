package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestStatedCause_LeadsHeadline(t *testing.T) {
	t.Parallel()
	for fixture, want := range map[string]string{
		"intercept-and-healthy-host":    "intercepts its own controller",
		"join-at-api-port":              "not a control port",
		"member-imports-again":          "imported a database into a second cluster",
		"removal-beside-two-bootstraps": "^Controllers may have bootstrapped separate clusters",
	} {
		t.Run(fixture, func(t *testing.T) {
			r := zlogtest.DiagnoseFixture(t, "e2e/testdata/causes/"+fixture)

			zlogtest.CheckText(t, r.Diagnoses[0].Headline, want, "")
		})
	}
}

func TestStatedCause_OutranksUnrelatedWrite(t *testing.T) {
	t.Parallel()
	const missingClaim = "claims property [email] was not found in the claims"
	cases := map[string]struct {
		entity, err string
		wantUndo    bool
	}{
		"a policy before a missing claim":  {"AuthPolicy", missingClaim, false},
		"a policy before a wrong audience": {"AuthPolicy", "audience validation failed: audience value is invalid", false},
		"a signer before a missing claim":  {"ExternalJwtSigner", missingClaim, true},
		"a policy before a mere symptom":   {"AuthPolicy", "rejected", true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			write := "*command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model." + c.entity + "]"
			log := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1") +
				zlogtest.GoLine("07:58:00", "info", "apply log with type "+write, "index", "7")
			for minute := range 12 {
				clock := fmt.Sprintf("08:%02d:00", minute)
				log += zlogtest.GoLine(clock, "error", "failed to validate candidate JWT at index 0", "error", c.err)
			}

			first := zlogtest.Diagnose(t, log, "-").Diagnoses[0].Remediation[0].Do

			if strings.Contains(first, "undo the change") != c.wantUndo {
				t.Errorf("the first step is %q", first)
			}
		})
	}
}

func TestStatedCause_ChoosesSteps(t *testing.T) {
	t.Parallel()
	invalid := func(reason string) string {
		return `{"error":{"cause":{"field":"name","reason":"` + reason + `","value":"payroll"},` +
			`"code":"COULD_NOT_VALIDATE","message":"The supplied request contains an invalid document or no valid ` +
			`accept content were available, see cause","requestId":"a"}}`
	}
	refused := func(host string) (log string) {
		for minute := range 8 {
			log += zlogtest.GoLine(fmt.Sprintf("08:%02d:00", minute), "error",
				"dial tcp "+host+":3022: connect: connection refused",
				"func", "github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter")
		}
		return log
	}
	unwritable := func(file string) string {
		return zlogtest.GoLine("08:00:00", "error", "could not extend enrollment: cannot set 'cert' certificate, "+
			"cannot extend enrollment: open "+file+": permission denied")
	}
	const mount = `3m   Warning   FailedMount   pod/hub-6b7c9d5f4-x2k8q   MountVolume.SetUp failed for volume "v" : `
	const noBundle = mount + `configmap "hub-ctrl-plane-cas" not found` + "\n"
	const noSecret = mount + `secret "hub-edge-signer-secret" not found` + "\n"

	cases := map[string]struct{ log, want, not string }{
		"a name is taken":           {invalid("name must be unique"), `name="payroll"`, "config-types"},
		"a name is invalid":         {invalid("too long"), "config-types", "another name"},
		"a router on loopback":      {refused("[::1]"), "different hosts", "address is wrong"},
		"a router elsewhere":        {refused("192.0.2.1"), "nc -vz", "different hosts"},
		"no bundle and no secret":   {noBundle + noSecret, "get certificate", "trust.namespace"},
		"only no bundle":            {noBundle, "trust.namespace", ""},
		"a file in /etc":            {unwritable("/etc/er1.cert"), `chown \S+ /etc/er1.cert`, "chown -R"},
		"a file in the usual place": {unwritable("/var/lib/ziti-router/er1.cert"), `chown -R \S+ /var/lib/ziti-router/`, ""},
		"a file of the system":      {unwritable("/etc/ssl/er1.cert"), "copy /etc/ssl/er1.cert", "chown"},
		"a path with a space":       {unwritable("/opt/my er/er1.cert"), `chown \S+ '/opt/my er/er1.cert'`, "chown -R"},
		"another pod's secret":      {noBundle + strings.ReplaceAll(noSecret, "hub", "lab"), "trust.namespace", ""},
		"one dial of loopback": {
			refused("192.0.2.1") + strings.SplitAfter(refused("[::1]"), "\n")[7], "nc -vz", "different hosts",
		},
		"a Raft log in /etc": {
			zlogtest.GoLine("08:00:00", "error", "failed to initialize raft bolt storage",
				"error", "open /etc/raft.db: permission denied"),
			`chown -R \S+ /etc/raft.db`, `chown -R \S+ /etc/? `,
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log, "diagnose", "-")

			zlogtest.CheckText(t, out, c.want, c.not)
		})
	}
}

func TestStatedCause_NeedsLineOfDialedPeer(t *testing.T) {
	t.Parallel()
	const failure = "agent error performing cluster.add-peer: (unable to dial tls:ctrl2:1280: " +
		"remote error: tls: internal error)"
	cases := map[string]struct{ peer, protocol, want string }{
		"the dialed peer":  {"ctrl2", "ziti-ctrl", "not a control port"},
		"another protocol": {"ctrl2", "h2", "aborted the TLS handshake"},
		"another peer":     {"ctrl3", "ziti-ctrl", "aborted the TLS handshake"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			dir := writeLogs(t, map[string]string{
				"ctrl1.log": zlogtest.GoLine("07:59:00", "info", "starting ziti-controller", "nodeId", "ctrl1") +
					zlogtest.GoLine("08:00:00", "error", failure),
				"peer.log": zlogtest.GoLine("07:59:10", "info", "starting ziti-controller", "nodeId", c.peer) +
					zlogtest.GoLine("08:00:00", "error", "handshake failed",
						"error", "not handler for requested protocols ["+c.protocol+"]"),
			})

			r := zlogtest.Diagnose(t, "", dir)

			zlogtest.CheckText(t, r.Diagnoses[0].Headline, c.want, "")
		})
	}
}

func TestStatedCause_LeavesIncidentalCluesToVerbose(t *testing.T) {
	t.Parallel()
	const fixture = "e2e/testdata/committed/unusable-address"
	const clue = "closing Xctrl instances"

	_, brief, _ := zlogtest.Run(t, "", fixture)
	_, verbose, _ := zlogtest.Run(t, "", fixture, "--verbose")

	zlogtest.CheckText(t, brief, "Evidence", clue)
	zlogtest.CheckText(t, verbose, clue, "")
}

func TestStatedCause_KeepsClueAboutSameTypeOfFile(t *testing.T) {
	t.Parallel()
	for file, wantShown := range map[string]bool{"/srv/real.db": true, "/srv/notes.txt": false} {
		t.Run(file, func(t *testing.T) {
			log := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1")
			for i := range 300 { // an excerpt has no clues
				log += zlogtest.GoLine(fmt.Sprintf("07:%02d:%02d", i/6, i%6*10), "info", "swept the cache")
			}
			log += zlogtest.GoLine("07:58:00", "info", "archived "+file, "func", "github.com/openziti/ziti/common.Run") +
				zlogtest.GoLine("08:00:00", "panic", "error bootstrapping raft",
					"error", "migration source db [/srv/ctrl.db] is not a valid initialized controller database")

			_, out, _ := zlogtest.Run(t, "", writeLogs(t, map[string]string{"ctrl1.log": log}))

			if strings.Contains(out, file) != wantShown {
				t.Errorf("want the clue: %t, got\n%s", wantShown, out)
			}
		})
	}
}
