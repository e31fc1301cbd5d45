package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// planOf returns the hosts and commands of a finding's steps, one step to a line.
func planOf(d *diagnosis.Diagnosis) string {
	var lines []string
	for _, st := range d.Remediation {
		lines = append(lines, st.Machine+": "+zlogtest.Unwrap(st.Command))
	}
	return strings.Join(lines, "\n")
}

// checkInOrder requires that a plan has a line for each of some "HOST: TEXT" pairs, in that order.
func checkInOrder(t *testing.T, plan string, want []string) {
	t.Helper()
	rest := want
	for line := range strings.SplitSeq(plan, "\n") {
		if len(rest) == 0 {
			break
		}

		host, text, _ := strings.Cut(rest[0], ": ")
		if strings.HasPrefix(line, host+": ") && strings.Contains(line, text) {
			rest = rest[1:]
		}
	}
	if len(rest) > 0 {
		t.Errorf("no step %q in order:\n%s", rest[0], plan)
	}
}

func TestOperations_PlanRepairsRepeatsAndConfirms(t *testing.T) {
	t.Parallel()
	const addCtrl2 = "ctrl1: cluster add tls:ctrl2.ziti.example.com:6262 --voter=false"
	firewalled := []string{"ctrl1: nc -vz -w 5 ctrl2.ziti.example.com 6262", addCtrl2, "ctrl1: cluster list"}

	for _, x := range []struct {
		input, id, headline string
		steps               []string
	}{
		{"join-firewalled", "cluster-join-failed", "ctrl2 failed to join", firewalled},
		{"join-firewalled/ctrl1.log.gz", "cluster-join-failed", "ctrl2 failed to join", firewalled},
		{"join-firewalled/ctrl2.log.gz", "cluster-join-failed", "ctrl2 failed to join", nil},
		{"add-on-follower-name-unresolved", "cluster-join-failed", "ctrl1 cannot resolve ctrl3", []string{
			"ctrl1: getent hosts ctrl3", "ctrl1: cluster add tls:ctrl3", "ctrl1: cluster list",
		}},
		{"add-joiner-not-started", "identity-file-missing", "ctrl3 failed to join", []string{
			"ctrl3: systemctl restart", "ctrl1: cluster add tls:ctrl3", "ctrl1: cluster list",
		}},
		{"remove-without-quorum", "quorum-loss", "lost quorum", []string{
			"ctrl2: systemctl start", `ctrl1: cluster remove "${`, "ctrl1: cluster list",
		}},
		{"transfer-to-non-voter", "leadership-transfer-failed", "transfer to ctrl4", []string{"ctrl1: transfer-leadership"}},
		{"demote-leader", "leader-removed-itself", "ctrl1 removed itself", []string{
			"ctrl1: systemctl restart", "ctrl2: cluster add tls:ctrl1",
		}},
		{"restore-wrong-path", "database-restore-failed", "backups/ctrl-0412.db", []string{
			"hq-ctrl1: snapshot-db", "hq-ctrl1: restore-from-db",
		}},
		{"backup-read-only-path", "database-backup-failed", "/srv/backup/ctrl.db", []string{"ctrl2: snapshot-db"}},
		{"init-password-too-short", "cluster-init-failed", "password", []string{`ctrl1: cluster init "${`}},
		{"join-through-alias", "joined-through-alias", "ctl02", []string{"ctl02: systemctl restart"}},
	} {
		t.Run(x.input, func(t *testing.T) {
			t.Parallel()
			d := &zlogtest.Diagnose(t, "", filepath.Join("testdata", "membership", x.input)).Diagnoses[0]
			if d.ID != x.id || !strings.Contains(d.Headline, x.headline) {
				t.Fatalf("%s: %s", d.ID, d.Headline)
			}

			plan := planOf(d)
			checkInOrder(t, plan, x.steps)
			if d.ID != "cluster-init-failed" && strings.Contains(plan, " init ") {
				t.Errorf("the plan initializes a controller:\n%s", plan)
			}
		})
	}
}

func TestOperations_CorrectedTypoIsHealthy(t *testing.T) {
	t.Parallel()
	if r := zlogtest.Diagnose(t, "", "testdata/membership/add-typo-then-success"); r.Verdict != diagnosis.Healthy {
		t.Error(describeDecision(r))
	}
}

func TestOperations_PastedOutput(t *testing.T) {
	t.Parallel()
	const (
		add     = "$ ziti agent cluster add tls:c2.example:6262\n"
		refused = "cluster add failed: unable to dial tls:c2.example:6262: dial tcp 192.0.2.2:6262: connect: connection refused\n"
	)

	for _, x := range []struct{ name, paste, want string }{
		{"an add", add + refused, "cluster-join-failed"},
		{"without its command", refused, "cluster-join-failed"},
		{"a later success", add + refused + add + "success, added peer at tls:c2.example:6262 to cluster\n", ""},
		{
			"another controller's success",
			add + refused + "$ ziti agent cluster add tls:c3.example:6262\nsuccess, added peer at tls:c3.example:6262 to cluster\n",
			"cluster-join-failed",
		},
		{"a timeout", add + "timeout waiting for message reply: context deadline exceeded\n", "cluster-command-timed-out"},
		{"a standalone controller", add + "cluster add failed: controller not running in clustered mode\n", "cluster-command-on-standalone"},
		{"an error that no rule knows", "$ ziti agent cluster remove c2\nerror: the moon is full\n", "member-removal-failed"},
		{"a transfer", "$ ziti agent cluster transfer-leadership c9\nerror: no cluster node found with id c9\n", "leadership-transfer-failed"},
		{
			"a removal by address",
			"$ ziti agent cluster remove tls:c2:6262\nsuccess, removed tls:c2:6262 from cluster\n", "member-removal-without-effect",
		},
	} {
		got := ""
		for _, d := range zlogtest.Diagnose(t, x.paste).Diagnoses {
			if !isInfo(d) && got == "" {
				got = d.ID
			}
		}
		if got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestOperations_LaterLogsConfirmTheJoin(t *testing.T) {
	t.Parallel()
	const dir = "testdata/membership/add-typo-then-success"
	earlier := filepath.Join(t.TempDir(), "earlier.json")
	zlogtest.Run(t, "", "diagnose", dir, "--until", "06:34:30", "-o", earlier)

	if _, answer, errs := zlogtest.Run(t, "", dir, "--after", earlier); !strings.HasPrefix(answer, "✔ 1 problem is resolved") {
		t.Errorf("%s%s", answer, errs)
	}
}

func TestOperations_SignatureOfTheErrorGivesTheReason(t *testing.T) {
	t.Parallel()
	log := zlogtest.GoLine("08:00:00", "error", "agent error performing init.edge: (bootstrap only works on new clusters)")
	title := strings.ToLower(zlogtest.Rules(t).Signature("raft-cant-bootstrap").Title)

	d := zlogtest.Diagnose(t, log).Diagnoses[0]
	_, reason, _ := strings.Cut(d.Headline, ": ")
	if d.ID != "cluster-init-failed" || reason == "" || !strings.Contains(title, strings.ToLower(reason)) {
		t.Errorf("%s: %s", d.ID, d.Headline)
	}
}

func TestOperations_PointersInPlaceOfTheErrorLeadToTheAgent(t *testing.T) {
	t.Parallel()
	const paste = "$ ziti ops cluster add tls:c2.example:6262\n" +
		"Error: [POST /cluster/add-member][400] clusterMemberAddBadRequest  &{Error:0xc000010000 Meta:0xc000020000}\n"

	d := &zlogtest.Diagnose(t, paste).Diagnoses[0]

	if !strings.Contains(d.Headline, "the CLI does not show why") || !strings.Contains(planOf(d), "agent cluster add") {
		t.Errorf("%s\n%s", d.Headline, planOf(d))
	}
}

func TestOperations_OutcomeNeedsProof(t *testing.T) {
	t.Parallel()
	const (
		add   = "$ ziti agent cluster add "
		lost  = add + "tls:c2.example:6262\nerror: add peer failed: leadership lost while committing log\n"
		other = add + "tls:192.0.2.5:6262\nsuccess, added peer at tls:192.0.2.5:6262 to cluster\n"
	)
	unreachable := func(address string) string {
		return add + address + "\ncluster add failed: unable to dial " + address + ": connect: no route to host\n"
	}
	tests := []struct{ name, paste, want, never string }{
		{"another node's add", unreachable("tls:192.0.2.4:6262") + other, "192.0.2.4:6262 failed to join", "succeeded"},
		{"a possible typo", unreachable("tls:192.2.0.5:6262") + other, "add of tls:192.2.0.5:6262 failed", "Next step"},
		{"a corrected port", unreachable("tls:192.0.2.5:6226") + other, "add succeeded", "Next step"},
		{"lost leadership", lost, "not bootstrapped a cluster of its own", "unchanged"},
		{"without its command", "error: add peer failed: leadership lost while committing log\n", "outcome is unknown", "unchanged"},
		{"lost leadership and another add", lost + other, "outcome is unknown", "succeeded"},
	}

	for _, x := range tests {
		_, answer, _ := zlogtest.Run(t, x.paste, "diagnose")
		if text := strings.Join(strings.Fields(answer), " "); !strings.Contains(text, x.want) || strings.Contains(text, x.never) {
			t.Errorf("%s: want %q without %q:\n%s", x.name, x.want, x.never, answer)
		}
	}
}

func TestOperations_PlanDemotesNoVoter(t *testing.T) {
	t.Parallel()
	members := zlogtest.GoLine("08:00:00", "info", "initial configuration", "index", "5", "servers",
		"[[{Suffrage:Voter ID:c1 Address:tls:c1.example:6262} {Suffrage:Voter ID:c2 Address:tls:c2.example:6262}]]")

	for address, isNew := range map[string]bool{"c2.example:6262": false, "c2.example:6226": false, "c3.example:6262": true} {
		failure := zlogtest.GoLine("08:01:00", "error",
			"agent error performing cluster.add-peer: (unable to dial tls:"+address+": connect: connection refused)")

		plan := planOf(&zlogtest.Diagnose(t, members+failure).Diagnoses[0])
		if !strings.Contains(plan, "cluster add") || strings.Contains(plan, "--voter=false") != isNew {
			t.Errorf("%s:\n%s", address, plan)
		}
	}
}

func TestOperations_PlanTransfersOnce(t *testing.T) {
	t.Parallel()
	for _, reason := range []string{"cannot transfer leadership to itself", "cannot find peer", "the moon is full"} {
		paste := "$ ziti agent cluster transfer-leadership c1\nerror: error transferring leadership: " + reason + "\n"

		d := &zlogtest.Diagnose(t, paste).Diagnoses[0]
		if strings.Count(planOf(d), "transfer-leadership") != 1 || strings.Count(d.Headline, "failed") != 1 {
			t.Errorf("%s\n%s", d.Headline, planOf(d))
		}
	}
}

func TestOperations_OnlyARetryEndsAPastedFailure(t *testing.T) {
	t.Parallel()
	const (
		onC2        = "$ docker exec c2 "
		onC3        = "ops@h:~$ docker exec c3 "
		backupFails = "ziti agent controller snapshot-db\nerror: open /x/a.db: permission denied\n"
		backupWorks = "ziti agent controller snapshot-db\n/x/b.db\n"
		join        = "ziti agent cluster add tls:c1:6262\n"
		joinFails   = join + "cluster add failed: error dialing peer tls:c1:6262: i/o timeout\n"
		joinWorks   = join + "success, added peer at tls:c1:6262 to cluster\n"
		initialize  = "ziti agent cluster init a b c\n"
		login       = "ziti edge login\n"
		loginFails  = login + "error: unable to authenticate to https://c1. Status code: 401 Unauthorized\n"
	)
	typo := "$ ziti agent cluster add tls:x1:6262\ncluster add failed: unable to dial tls:x1:6262: no such host\n"
	tests := []struct{ name, paste, want string }{
		{"a backup is retried", onC2 + backupFails + onC2 + backupWorks, "✔"},
		{"a backup elsewhere", onC2 + backupFails + onC3 + backupWorks, "✘"},
		{"one of two backups is retried", onC2 + backupFails + onC3 + backupFails + onC3 + backupWorks, "✘"},
		{"a join is retried", onC2 + joinFails + onC2 + joinWorks, "✔"},
		{"the error names the joiner", onC2 + join + "cluster add failed: unable to dial tls:c2:6262: EOF\n" + onC2 + joinWorks, "✔"},
		{"another controller joins", onC2 + joinFails + onC3 + joinWorks, "✘"},
		{"the retry does not start", onC2 + joinFails + onC2 + join + "the input device is not a TTY\n$\n", "✘"},
		{"the retry is cut short", "$ " + joinFails + "$ timeout 1 " + join + "$\n", "✘"},
		{"an init elsewhere", onC2 + initialize + "error: too short\n" + onC3 + initialize + "success\n", "✔"},
		{"a login elsewhere", onC2 + loginFails + onC3 + login + "Saving identity 'default' to /x\n", "✘"},
		{"a typo is corrected later", typo + "$ " + strings.ReplaceAll(joinWorks, "c1", "c3") + "$ " + joinWorks, "✔"},
	}

	for _, x := range tests {
		if _, answer, _ := zlogtest.Run(t, x.paste, "diagnose"); !strings.HasPrefix(answer, x.want) {
			t.Errorf("%s: want %s:\n%s", x.name, x.want, answer)
		}
	}
}
