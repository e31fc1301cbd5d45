package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/rules"
)

func purposes(steps []diagnosis.Step) (all []diagnosis.Purpose) {
	for _, st := range steps {
		all = append(all, st.Purpose)
	}
	return all
}

func TestPlan_FitsTheStatusOfEveryFixture(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	clusters, _ := filepath.Glob(filepath.Join("testdata", "raft", "*", "answer.golden"))
	dirs := fixtureDirs(t)
	for _, golden := range clusters {
		dirs = append(dirs, filepath.Dir(golden))
	}
	counted := map[bool]int{}
	for _, dir := range dirs {
		findings := summary.Findings(zlogtest.DiagnoseFixture(t, dir))
		if len(findings) == 0 || findings[0].Role != diagnosis.RootCause {
			continue
		}
		d := findings[0]
		// The confirmation of a likely repair is a copy of the final one.
		plan := purposes(slices.DeleteFunc(slices.Clone(d.Remediation), func(st diagnosis.Step) bool {
			return st.Purpose == diagnosis.ToConfirm && strings.HasPrefix(st.Next, "If so, stop here")
		}))
		counted[d.Past()]++
		changes := slices.Contains(plan, diagnosis.ToRestore) || slices.Contains(plan, diagnosis.ToRepair)
		switch {
		case d.Past() && (changes || len(plan) == 0):
			t.Errorf("%s is resolved, and has the plan %q", dir, plan)
		case !d.Past() && (len(plan) < 2 || !endsInOrder(plan)):
			t.Errorf("%s is ongoing, and has the plan %q", dir, plan)
		}
	}
	if counted[true] < 5 || counted[false] < 30 {
		t.Errorf("%d resolved and %d ongoing incidents were checked", counted[true], counted[false])
	}
}

func TestPlan_HostsErrorExplainsRejectedDials(t *testing.T) {
	t.Parallel()
	const rejected = "failed to establish connection with terminator address t1. error: (rejected by application)"
	for reason, fix := range map[string]string{
		"address not available": "ephemeral ports",
		"too many open files":   "limit",
	} {
		logs := workingNetwork()
		for second := 600; second < 1800; second += 30 {
			at := secondsAfterEight(second)
			logs["router-b.log"] += zlogtest.GoLine(at, "error", "failure while handling route update", "error", rejected,
				"circuitId", fmt.Sprint("c", second), "serviceId", "sv1")
		}
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(1770), "ERROR",
			"hosted_service[billing] client[anna]: connect to 10.1.1.5:5432 failed: "+reason)
		steps := fmt.Sprint(firstFinding(t, logs).Remediation)
		if !strings.Contains(steps, fix) || strings.Contains(steps, "add it to the host config") {
			t.Errorf("%s: %s", reason, steps)
		}
	}
}

// The controller's API does not depend on the routers, so the two are separate incidents with their own steps.
func TestPlan_OfflineRouterDoesNotExplainRejectedTokens(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs["ctrl1.log"] += zlogtest.GoLine("08:10:00", "info", "connected router disabled, disconnecting router", "routerId", "rb")
	for second := 600; second < 1800; second += 30 {
		at := secondsAfterEight(second)
		logs["ctrl1.log"] += zlogtest.GoLine(at, "error", "router disabled", "routerId", "rb") +
			zlogtest.GoLine(at, "error", "failed to validate candidate JWT at index 0", "error",
				"audience validation failed: audience value is invalid, no audiences matched the expected audience")
		logs["router-b.log"] += zlogtest.GoLine(at, "error", "unable to connect controller", "error", "error connecting ctrl (EOF)")
	}
	r := diagnoseFiles(t, logs)
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "idp-token-audience-wrong" })
	if i < 0 || r.Diagnoses[i].ExplainedBy != "" || len(summary.Findings(r)) != 2 {
		t.Error(describeDecision(r))
	}
}

func TestPlan_FileNameIsNoIdentity(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for log, name := range map[string]string{"ci-runner": "export-0313", "er-ams": "router"} {
		_, data := readLog(t, filepath.Join("testdata", "checks", "router-policy-narrowed", log+".log.gz"))
		putFile(t, filepath.Join(dir, name+".log"), string(data))
	}
	steps := zlogtest.Diagnose(t, "", dir).Diagnoses[0].Remediation
	if zlogtest.StepWith(steps, "create edge-router-policy") < 0 || zlogtest.StepWith(steps, "export-0313") >= 0 {
		t.Errorf("%+v", steps)
	}
}

// "rules check" looks for unmarked risks only in steps with a purpose.
func TestPlan_EveryStepOfThePackHasPurpose(t *testing.T) {
	t.Parallel()

	pack := zlogtest.Rules(t)
	check := func(id string, steps []rules.RemediationStep) {
		for _, st := range steps {
			if st.Recipe == rules.InnerError && st.Do == "" {
				continue // the reason's steps have their own
			}
			if r := pack.Recipe(st.Recipe); r != nil && r.Inline && st.Do == "" {
				continue // its steps are checked below
			}
			if st.Purpose == "" && (st.Recipe == "" || st.Do != "" || pack.Recipe(st.Recipe).Purpose == "") {
				t.Errorf("%s: %q has no purpose", id, st.Do+st.Recipe)
			}
		}
	}

	for _, d := range pack.Diagnoses {
		check(d.ID, d.Remedy.Get())
	}
	for _, s := range pack.Signatures {
		check(s.ID, s.Steps.Get())
	}
	for _, r := range pack.Reasons() {
		check(r.ID, r.Steps.Get())
	}
	for _, f := range pack.FaultTexts() {
		check(f.ID, f.Steps.Get())
	}
	for _, r := range pack.Recipes() {
		if r.Inline && r.Purpose == "" {
			check(r.ID, r.Steps.Get())
		}
	}
}

// endsInOrder reports whether only prevention follows the confirmation. A plan that changes nothing needs none.
func endsInOrder(plan []diagnosis.Purpose) bool {
	at := slices.Index(plan, diagnosis.ToConfirm)
	if at < 0 {
		return !slices.Contains(plan, diagnosis.ToRestore) && !slices.Contains(plan, diagnosis.ToRepair)
	}
	return !slices.ContainsFunc(plan[at+1:], func(p diagnosis.Purpose) bool { return p != diagnosis.ToPrevent })
}

func TestPlan_HasAtMostFiveStepsInEveryFixture(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	dirs := fixtureDirs(t)
	goldens, _ := filepath.Glob(filepath.Join("testdata", "*", "*", "answer.golden"))
	for _, golden := range goldens {
		dirs = append(dirs, filepath.Dir(golden))
	}
	slices.Sort(dirs)
	plans := 0
	for _, dir := range slices.Compact(dirs) {
		plan := stepsSection.FindString(zlogtest.AnalyzeOnce(t, dir).Answer)
		if strings.Contains(plan, "\n  1. ") {
			plans++
		}
		steps := regexp.MustCompile(`\n {1,2}\d+\. `).Split(plan, -1)
		isGuard := func(step string) bool {
			return zlogtest.Matches(`^[^.:]* before you .* Expect: `, zlogtest.Unwrap(step))
		}
		if len(slices.DeleteFunc(steps, isGuard)) > 1+5 { // the first is the heading
			t.Errorf("%s has more than five steps besides its guards:\n%s", dir, plan)
		}
	}
	if plans < 30 {
		t.Errorf("only %d plans were checked", plans)
	}
}

func TestPlan_ReasonActsWhereItsErrorArose(t *testing.T) {
	t.Parallel()
	const denied = "error creating route for [c/p1]: dial tcp 192.0.2.40:5432: connect: permission denied"
	set := zlogtest.Rules(t)
	for text, want := range map[string]string{
		denied: "the affected host",
		"error creating route for [s/p1] on [r/r1] (" + denied + ")": "the host where the error arose",
	} {
		at := rules.LineContext{Text: text, Error: "permission denied"}
		m := set.Describe(set.Signature("router-could-not-reach-server"), set.InnermostReason(text), at, func(string) string { return "" })
		if got := m.Steps[0].Machine; got != want {
			t.Errorf("%s: the first step is on %q, want %q", text, got, want)
		}
	}
}

func TestPlan_UsesWhatIsKnown(t *testing.T) {
	t.Parallel()
	const (
		broker  = "unable to dial amqp server at amqp://mq.example:5672: "
		backend = "hosted_service[wiki] client[pc]: connect to wiki.example:8080 failed: connection timed out"
		invalid = "error: The supplied request contains an invalid document or no valid accept content were " +
			"available, see cause\n"
	)
	for _, c := range []struct {
		args      []string
		want, not string
	}{
		{[]string{"demo", "-v"}, "Commands assume the Linux package.*systemctl stop ziti-controller", "<type>"},
		{[]string{"explain", backend}, "nc .*wiki.example 8080.*Start wiki.example", ""},
		{[]string{"explain", broker + "dial tcp 192.0.2.6:5672: connect: connection refused"},
			"start the broker", "credentials"},
		{[]string{"explain", broker + "username or password not allowed"}, "credentials.*restart", "another address"},
		{[]string{"rules", "show", "intercepted-port-not-allowed"}, "cp config.json.*update config", "an identity"},
		{[]string{"rules", "show", "router-certificate-expired"}, "Expect: an expiry date", "Look for"},
	} {
		_, out, _ := zlogtest.Run(t, "", c.args...)
		zlogtest.CheckText(t, out, c.want, c.not)
	}
	_, out, _ := zlogtest.Run(t, invalid)
	zlogtest.CheckText(t, out, "the command still fails", "appears in the log")
}
