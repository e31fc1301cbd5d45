package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

func diagnoseOneFault(t *testing.T, name string) *diagnosis.Result {
	t.Helper()
	return zlogtest.DiagnoseFixture(t, filepath.Join("testdata", "one-fault", name))
}

func TestOneFault_IsOneFinding(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"expired-certificate":              "cert-remote-expired",
		"expired-certificate-router-exits": "cert-remote-expired",
		"expired-ca":                       "signing-ca-expired",
		"expired-ca-one-login":             "signing-ca-expired",
		"expired-ca-routers-later":         "signing-ca-expired",
		"expired-ca-renewed":               "signing-ca-expired",
		"expired-ca-router-stays-out":      "dial-router-disconnected signing-ca-expired",
		"expired-ca-then-router":           "router-certificate-expired signing-ca-expired",
		"rejections-and-one-probe":         "certificate-refused-by-many",
		"rejections-behind-nat":            "certificate-refused-by-many",
		"rejections-beside-monitor":        "certificate-refused-by-many",
		"rejections-outlast-probe":         "certificate-refused-by-many",
		"scan":                             "",
		"rejections-during-scan":           "certificate-refused-by-many",
		"nameless-router-cannot-start":     "router-address-not-in-certificate",
		"rollback-cannot-start":            "database-too-new",
		"shared-identity":                  "router-identity-shared",
		"member-list":                      "quorum-loss",
		"routers-fail-alike":               "router-cannot-reach-controller",
		"removal-costs-quorum":             "quorum-loss",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			current, earlier := diagnoseOneFault(t, name).Incidents()
			var ids []string
			for _, d := range slices.Concat(current, earlier) {
				ids = append(ids, d.ID)
			}
			if got := strings.Join(ids, " "); got != want {
				t.Errorf("incidents %q, want %q", got, want)
			}
		})
	}
}

func TestOneFault_ExpiryTimeIsQuoted(t *testing.T) {
	t.Parallel()
	hasExpiry := func(e diagnosis.Evidence) bool { return e.Key && strings.Contains(e.Text, " is after 2026-") }
	for _, name := range []string{"expired-certificate", "expired-certificate-router-exits"} {
		if !slices.ContainsFunc(diagnoseOneFault(t, name).Diagnoses[0].Evidence, hasExpiry) {
			t.Errorf("%s: no key evidence has the expiry time", name)
		}
	}
}

func TestOneFault_RemovalDatesLostQuorum(t *testing.T) {
	t.Parallel()
	d := &diagnoseOneFault(t, "removal-costs-quorum").Diagnoses[0]
	if got := d.From.UTC().Format(time.TimeOnly); got != "14:31:41" {
		t.Errorf("quorum is lost at %s, want the time of the removal", got)
	}
	checkInOrder(t, planOf(d), []string{"zc-03: systemctl start", `zc-01: cluster add "${MY_REMOVED_ADDRESS`})
}

func TestOneFault_JournalCommandCoversTheStop(t *testing.T) {
	t.Parallel()
	if plan := planOf(&diagnoseOneFault(t, "host-stopped").Diagnoses[0]); !strings.Contains(plan, `02:16"`) {
		t.Errorf("no command reads the journal from before the stop at 02:17:38:\n%s", plan)
	}
}

// incidentsOfEntries returns the incidents in the logs of analysistest.Files, with lines appended to some files.
func incidentsOfEntries(t *testing.T, logs string, appended map[string]string) []*diagnosis.Diagnosis {
	t.Helper()
	dir := t.TempDir()
	files := analysistest.Files(t, logs)
	for name, lines := range appended {
		files[name] += strings.ReplaceAll(lines, "2026-04-02", "2026-11-22")
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return slices.Concat(zlogtest.Diagnose(t, "", dir).Incidents())
}

func TestTwoFaults_StayApart(t *testing.T) {
	t.Parallel()
	const (
		starts  = "ctrl1: 07:00 controller-starts ctrl1, "
		fails   = "09:00..09:20/20s control-error edge tls:_failed_to_verify_certificate:_x509:_"
		rejects = "; er1: 07:00 router-starts er1, " + fails
	)
	for name, logs := range map[string]string{
		"an expiry, and a log that opens with a missing SAN": starts + "08:10..09:20/50s controller-rejected-as-expired; er1: " +
			fails + "certificate_is_valid_for_ctrl1.test,_not_edge.test",
		"a blocked port, then a failed start": starts + "07:00 router-accepted er1, 07:01..09:59 controller-runs, " +
			"10:00 controller-stops, 10:00:10 controller-starts ctrl1, 10:00:11 controller-cannot-open-database; " +
			"er1: 07:00 router-starts er1, 08:30 control-lost ctrl1, 08:30..10:05/30s control-fails ctrl1 i/o_timeout",
		"an expiry and a missing SAN": starts + "08:10..09:20/50s controller-rejected-as-expired, " +
			"09:00..09:20/20s handshake-fails remote_error:_tls:_bad_certificate" +
			rejects + "certificate_is_valid_for_ctrl1.test,_not_edge.test",
		"alerts that would match any attempt": starts + "08:10..09:25/2s controller-rejected-as-expired" +
			rejects + "certificate_has_expired_or_is_not_yet_valid",
		"alerts that would match most attempts": starts + "08:10..09:20/5s controller-rejected-as-expired" +
			rejects + "certificate_has_expired_or_is_not_yet_valid",
	} {
		if got := incidentsOfEntries(t, logs, nil); len(got) != 2 {
			t.Errorf("%s: %d incidents, want 2", name, len(got))
		}
	}
}

func TestTwoFaults_SANsOfAnotherRouter(t *testing.T) {
	t.Parallel()
	const logs = "ctrl1: 07:00 controller-starts ctrl1, 07:00 router-accepted er1, 07:01..10:05 controller-runs, " +
		"09:00 router-disconnected er1"
	for san, want := range map[string]string{"er1.test": "er1", "er10.test": "ziti-router"} {
		exit := zlogtest.GoLine("10:00:00", "fatal", "one or more advertise addresses are invalid: "+
			"[invalid link.listeners.advertise: tls:new.test:443, error: identity is not valid for provided host: "+
			"[new.test]. is valid for: [localhost, "+san+"]]",
			"func", "github.com/openziti/ziti/router/env.LoadConfigWithOptions")
		var got []string
		for _, d := range incidentsOfEntries(t, logs, map[string]string{"ziti-router.log": exit}) {
			if d.ID == "router-address-not-in-certificate" {
				got = d.Nodes
			}
		}
		if !slices.Contains(got, want) {
			t.Errorf("%s: the failed start is on %q, want %s", san, got, want)
		}
	}
}

func TestOneFault_FailingVoterIsNotCalledWorking(t *testing.T) {
	t.Parallel()
	const (
		voter   = "{Suffrage:Voter ID:ctrlN Address:tls:ctrlN.test:6262}"
		refused = " dial_tcp_192.0.2.3:6262:_connect:_connection_refused"
		logs    = "ctrl1: 08:01..09:04 controller-runs, 09:00 peer-leaves ctrl3, " +
			"09:00..09:04:58/2s peer-fails ctrl3" + refused
		after = "ctrl1: 09:05:02..09:10/4s campaigns, 09:05:02..09:10/4s peer-dial-error ctrl3" + refused
	)
	left := strings.ReplaceAll(voter, "ctrlN", "ctrl1") + " " + strings.ReplaceAll(voter, "ctrlN", "ctrl3")
	removal := zlogtest.GoLine("09:05:00", "info", "updating configuration",
		"command", "3", "server-id", "ctrl2", "servers", "[["+left+"]]") +
		zlogtest.GoLine("09:05:00", "info", "removed peer, stopping replication", "peer", "ctrl2") +
		analysistest.Files(t, after)["ctrl1.log"]

	for failures, want := range map[string]bool{"": true, ", 09:04:55..09:04:57/2s peer-fails ctrl2" + refused: false} {
		d := incidentsOfEntries(t, logs+failures, map[string]string{"ctrl1.log": removal})[0]
		if d.ID != "quorum-loss" || strings.Contains(d.Summary, "working voter") != want {
			t.Errorf("with %q: %s: %s", failures, d.ID, d.Summary)
		}
	}
}
