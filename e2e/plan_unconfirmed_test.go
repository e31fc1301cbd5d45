package e2e

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

const onlyIfConfirmed = "Skip this step unless the diagnosis is confirmed."

func TestUnconfirmed_BlankJoinIsNoSecondCluster(t *testing.T) {
	t.Parallel()
	blankJoin := zlogtest.JSONLine("warning", "failed to get previous log",
		`"error":"log not found","last-index":0,"previous-index":5,`, 0)
	for name, input := range map[string]string{
		"with a duplicate name": blankJoin + nameNotUnique,
		"with both errors":      blankJoin + leadershipLost + nameNotUnique,
		"later behind":          blankJoin + logNotFound + leadershipLost,
	} {
		if ids := findingIDs(zlogtest.Diagnose(t, input)); slices.Contains(ids, twoBootstraps) {
			t.Errorf("%s: findings = %q", name, ids)
		}
	}
}

func TestUnconfirmed_ResetIsOnlyNamed(t *testing.T) {
	t.Parallel()
	d := zlogtest.Diagnose(t, logNotFound+leadershipLost+nameNotUnique).Diagnoses[0]
	checkUnconfirmed(t, &d)
	namesReset := func(st diagnosis.Step) bool {
		isWithheld := strings.HasPrefix(st.Command, "zlog rules show ") && len(zlogtest.PartsOf(d.Remediation, st.Number)) == 0
		return strings.Contains(st.Do, onlyIfConfirmed) && strings.Contains(st.Do, "Reset") &&
			isWithheld && st.Danger != ""
	}
	if strings.Contains(d.Summary+d.Cause, "confirmed") || !slices.ContainsFunc(d.Remediation, namesReset) {
		t.Errorf("cause %q, steps %+v", d.Cause, d.Remediation)
	}
}

func TestUnconfirmed_TestDecidesWhetherToReplaceIdentityFile(t *testing.T) {
	t.Parallel()
	const startup = "(7)[        0.000]    INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() " +
		"Ziti Tunneler SDK (v1.18.7)\n" +
		"(7)[        0.005]    WARN ziti-edge-tunnel:instance.c:53 find_tunnel_identity() " +
		"Identity ztx[/opt/openziti/etc/identities/gw.json] is not loaded yet or already removed.\n"
	d := zlogtest.Diagnose(t, startup).Diagnoses[0]
	steps := zlogtest.StepsText(d.Remediation)
	zlogtest.CheckText(t, steps, `jq .ztAPI.*If the file is damaged.*cp -p --backup.*If it is damaged.*install --backup`, `rules show`)
	if strings.Contains(steps, onlyIfConfirmed) {
		t.Errorf("the first step's test decides the alternatives, but they have another condition:\n%s", steps)
	}
}

func TestUnconfirmed_ShortExcerpts(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"api-session-rejected", "host-udp-server-refuses"} {
		sample := zlogtest.Rules(t).Signature(id).Samples.Get().Match[0]
		checkUnconfirmed(t, &zlogtest.Diagnose(t, sample+"\n").Diagnoses[0])
	}
}

func TestUnconfirmed_PossibleVariantsHaveTheirOwnHeadline(t *testing.T) {
	t.Parallel()
	for _, rule := range zlogtest.Rules(t).Diagnoses {
		for _, v := range rule.When {
			if v.Confidence == diagnosis.Possible && !rule.Symptom && !strings.Contains(v.Headline, " may ") {
				t.Errorf("%s: variant %q has the headline %q", rule.ID, v.Name, v.Headline)
			}
		}
	}
}

func TestUnconfirmed_UsersRule(t *testing.T) {
	t.Parallel()
	const rule = `diagnoses: [{id: site-x, title: The cache is corrupt, summary: It is., cause: A crash., kind: fault,
  severity: critical, remedy: [{repair: Delete it., command: rm cache, risky: true, for: any}],
  when: [{confidence: possible, steps: [{see: duplicate-name, at: node}]}]}]`
	name := filepath.Join(t.TempDir(), "site.yaml")
	if err := os.WriteFile(name, []byte(rule), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, errOut := zlogtest.Run(t, nameNotUnique, "--rules", name)
	for _, want := range []string{
		`The problem may be "The cache is corrupt"`, "unconfirmed", "1. Confirm", "2. " + onlyIfConfirmed + " Delete it",
		"zlog rules show site-x",
	} {
		if !strings.Contains(out, want) || strings.Contains(out, "rm cache") {
			t.Fatalf("want %q, and no command that deletes:\n%s%s", want, out, errOut)
		}
	}
}

func TestUnconfirmed_DestructiveRecipeIsOnlyNamed(t *testing.T) {
	t.Parallel()
	const rule = `diagnoses: [{id: site-x, title: The data is corrupt, summary: It is., cause: A crash., kind: fault,
  severity: critical, remedy: [{recipe: recipe-move-data, with: {node: '{node}'}}],
  when: [{confidence: possible, steps: [{see: duplicate-name, at: node}]}]}]`
	name := filepath.Join(t.TempDir(), "site.yaml")
	if err := os.WriteFile(name, []byte(rule), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, _ := zlogtest.Run(t, nameNotUnique, "--verbose", "--rules", name)
	zlogtest.CheckText(t, out, "unless the diagnosis is confirmed. Move.*zlog rules show recipe-move-data", "mv ctrl-ha")
}

func checkUnconfirmed(t *testing.T, d *diagnosis.Diagnosis) {
	t.Helper()
	headline := cmp.Or(d.Headline, d.Title)
	if !strings.Contains(headline, "may ") {
		t.Errorf("%s: headline %q", d.ID, headline)
	}
	if !d.Past() && d.ExplainedBy == "" && !d.Remediation[0].Purpose.Looks() {
		t.Errorf("%s: first step %q", d.ID, d.Remediation[0].Do)
	}
	for _, st := range d.Remediation {
		destroys := st.Impact == diagnosis.ImpactReset || st.Impact == diagnosis.ImpactRemove
		isSafe := st.Command == "" || strings.HasPrefix(st.Command, "zlog rules show ")
		if destroys && (!isSafe || !strings.Contains(st.Do, onlyIfConfirmed)) {
			t.Errorf("%s: %s\n%s", d.ID, st.Do, st.Command)
		}
	}
}

// An unconfirmed finding sends the reader to its rule for the commands, so the rule must show their warning too.
func TestUnconfirmed_RuleShowsWarningOfRecipe(t *testing.T) {
	t.Parallel()
	const rule = `signatures: [{id: duplicate-name, steps: [{recipe: recipe-move-data, warning: call the owner first.}]}]`
	name := filepath.Join(t.TempDir(), "site.yaml")
	if err := os.WriteFile(name, []byte(rule), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, _ := zlogtest.Run(t, "", "rules", "show", "duplicate-name", "--rules", name)
	zlogtest.CheckText(t, out, "the owner first", "")
}
