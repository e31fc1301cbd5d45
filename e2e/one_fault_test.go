package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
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
		"expired-ca-then-router":           "router-certificate-expired signing-ca-expired",
		"rejections-and-one-probe":         "certificate-refused-by-many",
		"rejections-behind-nat":            "certificate-refused-by-many",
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
	if plan := planOf(&diagnoseOneFault(t, "host-stopped").Diagnoses[0]); !strings.Contains(plan, "02:16 UTC") {
		t.Errorf("no command reads the journal from before the stop at 02:17:38:\n%s", plan)
	}
}
