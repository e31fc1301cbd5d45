package pack

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestPackPlans_FitWhatTheLogsShow(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ fixture, want, not string }{
		{"e2e/testdata/second-router-restarts", `Confirm that edge-ghent-01 and edge-gru-01`, `router's host`},
		{"e2e/testdata/restart-in-pause", `current key`, `update identity`},
		{"e2e/testdata/login-completed", `Log in as soon`, `what changed`},
		{"testdata/raft/slow-crash-loop", `memory limit`, `systemctl start`},
		{"testdata/raft/only-voter-stopped", `three voters`, `OOM|one voter at a time`},
		{"testdata/claims/moved-before-logs", `do not continue while the controller leads.*cluster add `, `rules show`},
		{"testdata/frequent/router-certificate-expired", `On router1, copy`, `container`},
		{"testdata/frequent/identity-never-loads", `chown ziti:ziti /opt/`, `SDK application`},
	} {
		zlogtest.CheckText(t, zlogtest.StepsText(zlogtest.DiagnoseFixture(t, c.fixture).Diagnoses[0].Remediation), c.want, c.not)
	}
}

func TestPackPlans_BlockedPortStartsNothing(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	zlogtest.CheckText(t, zlogtest.StepsText(pack.ExpandSteps(pack.FaultText("port-blocked").Steps.Get())), `firewall`, `systemctl start`)
}

func TestPackPlans_MigrationWarnsBeforeRemovingDB(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	steps := pack.ExpandSteps(pack.Diagnosis("migration-without-database").Remedy.Get())
	zlogtest.CheckText(t, zlogtest.StepsText(steps), "(emove `db`[^!]*![^$]*ZITI_BOOTSTRAP_DATABASE=false.*ExecStartPre=.*){2}", "")
}

func TestPackPlans_BackupCopiesStandaloneDatabase(t *testing.T) {
	t.Parallel()
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-copy-data", "1.6.8", "package")), `cp -n "\$\{MY_DB_FILE`, "")
}

func TestPackPlans_RepairTheCausesThatTheErrorLeaves(t *testing.T) {
	t.Parallel()
	const oidc = "failed to configure OIDC[https://mgmt.internal:8441/oidc] (no more URLs to try): "
	const rebind = `edge-oidc.*do not open the management port`
	for _, c := range []struct{ msg, want, not string }{
		{oidc + "-110/connection timed out", rebind + `.*make that port reachable`, `DNS record`},
		{oidc + "-3008/unknown node or service", rebind + `.*DNS record`, `make that port reachable`},
		{
			"ctrl[https://ctrl.test:1280] request[/services] failed: -103(software caused connection abort)",
			`Correct the address and port.*cuts connections.*Verify the server's chain`, ``,
		},
	} {
		log := zlogtest.CLine("10:00:00", "ERROR", c.msg) + zlogtest.CLine("10:20:00", "ERROR", c.msg)
		r, _ := zlogtest.DiagnosePasted(t, log)
		zlogtest.CheckText(t, zlogtest.StepsText(r.Diagnoses[0].Remediation), "(?i)"+c.want, c.not)
	}
}
