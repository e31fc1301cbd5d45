package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// An answerCase is a log, and phrases that its answer must and must not have.
type answerCase struct {
	log       string
	args      []string // flags, or paths that are read instead of the log
	want, not []string
}

func checkAnswers(t *testing.T, cases map[string]answerCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log+"\n", append([]string{"diagnose"}, c.args...)...)

			flat := zlogtest.Unwrap(out)
			for _, text := range c.want {
				if !strings.Contains(flat, text) {
					t.Errorf("%q is missing:\n%s", text, out)
				}
			}
			for _, text := range c.not {
				if strings.Contains(flat, text) {
					t.Errorf("unexpected %q:\n%s", text, out)
				}
			}
		})
	}
}

func TestAnswer_FitsTheLines(t *testing.T) {
	t.Parallel()

	const (
		tunneler = "(7)[2026-03-02T08:00:00.000Z]   ERROR "
		router   = `{"level":"error","msg":"unable to connect controller","endpoint":"tls:ctrl.test:6262","time":"2026-03-02T08:00:00.000Z","error":"error connecting ctrl (`
	)
	checkAnswers(t, map[string]answerCase{
		"the error is quoted once, in the evidence": {
			log:  router + `dial tcp 192.0.2.1:6262: connect: connection refused)"}`,
			want: []string{"connect: connection refused", "A longer log"}, not: []string{"reported"},
		},
		"a restart does not explain a permanent error, and the steps reach the fix on the peer": {
			log:  router + `x509: certificate has expired or is not yet valid: current time 2026-03-02T08:00:00Z is after 2026-03-01T00:00:00Z)"}`,
			want: []string{"restart ctrl.test", "renew the certificate", "-alpn ziti-ctrl"}, not: []string{"A longer log", "unconfirmed", "restart ziti-router"},
		},
		"the line before gives the reason, and excludes the other causes": {
			log: tunneler + "ziti-sdk:config.c:41 load_config_file() /srv/ids/kiosk.json - No such file or directory\n" +
				tunneler + "ziti-edge-tunnel:ziti-edge-tunnel.c:533 load_id_cb() identity[/srv/ids/kiosk.json] failed to load: failed to initialize ziti",
			want: []string{"does not exist", "Correct the path"}, not: []string{"chown", "unrecognized"},
		},
		"the last failed command of a session leads, whatever its rule's severity": {
			log: "$ ziti pki create client --ca-name lab --key-file kiosk\nUsing CA name:  lab\n" +
				"error: cannot sign: failed fetching private key: open lab/keys/kiosk.key: no such file or directory\n" +
				"$ ziti pki create key --ca-name lab --key-file kiosk\nUsing CA name:  lab\nSuccess\n" +
				"$ ziti pki create client --ca-name lab --key-file kiosk\nUsing CA name:  lab\n" +
				"error: cannot sign: a bundle already exists for the name kiosk within CA lab",
			want: []string{"· pki-name-exists", "--allow-overwrite"}, not: []string{"ot parsed"},
		},
		"an inconclusive excerpt starts with a read-only check": {
			log:  `{"level":"error","msg":"handshake failed","error":"remote error: tls: bad certificate","remote":"192.0.2.7:4100","time":"2026-03-02T08:00:00.000Z"}`,
			want: []string{"not enough data", "1. On a host that rejects it, check", "reissue", "4. Export"}, not: []string{"5. "},
		},
		"a notice needs no longer log": {
			log:  `{"level":"warning","msg":"'db' is set but this clustered controller is already initialized; the 'db' setting is ignored and should be removed from the configuration","time":"2026-03-02T08:00:00.000Z"}`,
			want: []string{"Remove `db:`"}, not: []string{"Export"},
		},
		"a relative time is no time of day": {
			log:  "(7)[       65.120]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:533 load_id_cb() identity[a.json] failed to load: bad",
			want: []string{"+1m5s"}, not: []string{"00:01:05"},
		},
		"a stack trace without its tabs is parsed, and its top frame is named": {
			log:  "panic: gadget table is missing\n\ngoroutine 1 [running]:\nmain.(*gadgets).load(0x0)\ncmd/gadgets.go:38 +0x10b\nmain.main()\ncmd/main.go:9 +0x1a",
			want: []string{"main.(*gadgets).load"}, not: []string{"ot parsed"},
		},
	})
}

func TestAnswer_EvidenceKeepsTheError(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, `{"level":"error","msg":"unable to connect controller","time":"2026-03-02T08:00:00.000Z","error":"error connecting ctrl `+
		strings.Repeat("after one more attempt ", 9)+`x509: certificate signed by unknown authority `+strings.Repeat("while trying another candidate ", 9)+`"}`+"\n", "diagnose")
	_, evidence, _ := strings.Cut(out, "\nEvidence\n")
	if !strings.Contains(strings.Join(strings.Fields(evidence), " "), "signed by unknown authority") {
		t.Error(out)
	}
}

func TestSimplifyReadOnly(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for command, want := range map[string]string{
		`nc -vz "${MY_HOST:?the host}" "${PEER_PORT:?its port}"`:       `nc -vz <host> <peer-port>`,
		`: "${MY_DIR:?the directory}" && ls "${MY_DIR}"; df -h`:        `ls <dir>; df -h`,
		`ziti edge list services 'name="'"${MY_NAME:?the name}"'"'`:    `ziti edge list services 'name="<name>"'`,
		`: "${MY_DIR:?the directory}" && ls "${MY_DIR}"; rm -r backup`: "",
		`sudo ip link set dev "${MY_INTERFACE:?}" mtu 1300`:            "",
		`cat template > "${MY_FILE:?}"`:                                "",
		`openssl x509 -in "${MY_FILE:?}" -out ca.pem`:                  "",
	} {
		st := diagnosis.Step{Command: command}
		if pack.SimplifyReadOnly(&st); st.ReadOnly != (want != "") || want != "" && st.Command != want || want == "" && st.Command != command {
			t.Errorf("%s became %s (read-only: %v)", command, st.Command, st.ReadOnly)
		}
	}
}

func TestQuorumLoss_CrashIsNotItsConsequence(t *testing.T) {
	t.Parallel()
	r := zlogtest.Diagnose(t, "", "testdata/logs/quorum-loss")
	for _, d := range r.Diagnoses {
		if d.ID == "killed-without-trace" {
			t.Errorf("%s is reported as a %s", d.ID, d.Role)
		}
	}
}

// A member can be removed only by a leader, so the step that restores one comes first.
func TestSteps_LeaderIsRestoredBeforeAnAddressIsCorrected(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	line := func(second int, level, fields string) {
		fmt.Fprintf(&log, `{"level":%q,%s,"time":"2026-03-04T08:%02d:%02d.000Z"}`+"\n", level, fields, second/60, second%60)
	}
	line(0, "info", `"msg":"starting ziti-controller","nodeId":"alpha","revision":"a","version":"v1.6.8"`)
	line(0, "info", `"msg":"entering leader state"`)
	line(1, "info", `"msg":"updating configuration","command":0,"server-id":"beta","server-addr":"beta:6262",`+
		`"servers":"[{Suffrage:Voter ID:alpha Address:tls:alpha:6262} {Suffrage:Voter ID:beta Address:beta:6262}]"`)
	line(4, "warning", `"msg":"failed to contact","server-id":"beta"`)
	line(4, "warning", `"msg":"failed to contact quorum of nodes, stepping down"`)
	for second := 5; second < 200; second += 5 {
		line(second, "info", `"msg":"entering candidate state","term":3`)
		line(second, "error", `"address":"beta:6262","error":"address (beta:6262) not parsed","msg":"unable to get or connect raft peer channel"`)
		line(second, "error", `"error":"address (beta:6262) not parsed","msg":"failed to make requestVote RPC",`+
			`"target":{"Suffrage":0,"ID":"beta","Address":"beta:6262"}`)
		line(second+4, "warning", `"msg":"Election timeout reached, restarting election"`)
	}
	_, out, _ := zlogtest.Run(t, log.String(), "diagnose")
	rebuild, correct := strings.Index(out, "To get a leader"), strings.Index(out, "Once the cluster has a leader")
	if rebuild < 0 || correct < rebuild {
		t.Errorf("got:\n%s", out)
	}
}
