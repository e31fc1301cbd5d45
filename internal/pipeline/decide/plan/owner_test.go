package plan

import (
	"cmp"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

func TestUnedited_OneOwner(t *testing.T) {
	steps := func(advice finding.Advice, setups ...setup) []step {
		d := newDraft("failed 0", setups...)
		d.Advice = advice
		d.Advice.Meaning = cmp.Or(advice.Meaning, &rules.Meaning{Steps: list(repair), Remedy: "Unused."})
		return Unedited(d.Described).Remediation
	}
	from := func(advice finding.Advice) string { return instructions(steps(advice)) }
	says := func(do string) *finding.Procedure {
		return &finding.Procedure{Steps: list(rules.RemediationStep{Do: do}), Value: func(string) string { return "" }}
	}

	inner := &rules.Meaning{Steps: list(look)}
	scheduled := func(d *draft) { d.Finding.Incident.Schedule = &finding.Schedule{} }
	unstable := func(d *draft) {
		d.Finding.Incident.Fault = &finding.Fault{Observation: true, Place: inventory.NewSet(&inventory.Entity{Name: "r1"})}
	}
	stopped := says("Start.")
	stopped.Steps[0].Purpose = diagnosis.ToRestore
	whole, proven := &rules.Meaning{Steps: list(restore, repair, confirm)}, &rules.Meaning{Steps: list(repair), RepairsConfirmedCause: true}

	check(t, []row{
		{"the rule's steps", from(finding.Advice{}), "Repair."},
		{"or else its remedy", from(finding.Advice{Meaning: &rules.Meaning{Remedy: "Fix."}}), "Fix."},
		{"a fault replaces them", from(finding.Advice{Fault: says("Fault.")}), "Fault."},
		{"so does an underlying error", from(finding.Advice{Error: inner}), "Look."},
		{"but not the restore and the confirmation", from(finding.Advice{Meaning: whole, Error: inner}), "Restore. Look. Confirm."},
		{"an error without steps", from(finding.Advice{Error: &rules.Meaning{}}), "Repair."},
		{"the line that produced the incident", from(finding.Advice{Cause: says("Cause."), Fault: says("Fault.")}), "Cause."},
		{"a confirmed cause outranks that line", from(finding.Advice{Meaning: proven, Cause: says("Cause.")}), "Repair."},
		{"a change may be a coincidence", from(finding.Advice{Change: says("Change.")}), "Repair."},
		{"what it stopped is started", from(finding.Advice{Change: stopped}), "Start. Repair."},
		{"the CLI's output outranks all", from(finding.Advice{Change: says("Change."), Settled: says("Settled.")}), "Settled."},
		{"other nodes have the same fault", steps(finding.Advice{RepeatOn: list("c2")})[1].RunOn.Hosts, "[c2]"},
		{"a schedule", instructions(steps(finding.Advice{}, scheduled)), "Job."},
		{"its job is where the connections fail", steps(finding.Advice{}, scheduled, unstable)[0].RunOn.Hosts, "[r1]"},
		{"a confirmed cause outranks it", instructions(steps(finding.Advice{Meaning: proven}, scheduled)), "Repair."},
		{"a pasted message", instructions(Message(testRules(), diagnosis.Diagnosis{}, inner, rules.GivenInstallations{}, "").Remediation), "Look."},
	})
}

func TestAlone_Inconclusive(t *testing.T) {
	verbs := func(kind finding.Kind, advice finding.Advice) []any {
		d := newDraft("failed 0")
		d.Finding.Kind, d.Finding.Unknown, d.Advice = kind, &rules.UnknownGroup{Text: "odd"}, advice
		return each(d.Alone(d.Described).Remediation, func(st step) any { return strings.Fields(st.Do)[0] })
	}
	fix := &rules.Meaning{Steps: list(repair, look)}
	open := &rules.Meaning{Steps: list(look, repair), Causes: []rules.Cause{{Cause: "A", Check: "a"}, {Cause: "B", Check: "b"}}}
	checked := &rules.Meaning{Steps: list(step{Do: "Look.", Purpose: diagnosis.ToCheck}, repair)}
	asks := &rules.Meaning{Steps: list(step{Do: "Analyze.", Does: diagnosis.AnalyzeLogs}, repair)}
	check(t, []row{
		{"an unknown message", verbs(finding.Unknown, finding.Advice{}), "[Report.]"},
		{"its error has one remedy", verbs(finding.Unknown, finding.Advice{Meaning: fix}), "[Repair. Look.]"},
		{"its error has several causes", verbs(finding.Unknown, finding.Advice{Meaning: open}), "[Look. Repair. Report.]"},
		{"the full log precedes a repair", verbs(finding.Doubt, finding.Advice{Meaning: fix}), "[Export Repair. Look.]"},
		{"a look may settle it sooner", verbs(finding.Doubt, finding.Advice{Meaning: checked}), "[Look. Repair. Export]"},
		{"a rule asks for the logs itself", verbs(finding.Doubt, finding.Advice{Meaning: asks}), "[Analyze. Repair.]"},
		{"a longer log adds nothing to a notice", verbs(finding.Doubt, finding.Advice{Meaning: fix, IsNotice: true}), "[Repair. Look.]"},
		{"a retry succeeded", verbs(finding.Doubt, finding.Advice{Meaning: fix, Retried: true}), "[]"},
	})
}

func TestProcedure_AssumedInstallation(t *testing.T) {
	command := func(log string) string {
		d := newDraft("failed 1; started 0 id=c1;" + log)
		d.Finding.Rule = d.set.Diagnosis("outage")
		steps := list(rules.RemediationStep{Do: "Restart.", Command: "ctl restart"})
		return procedure(d.Finding, steps, func(string) string { return "" }, rules.LineContext{}, d.nodes)[0].Command
	}
	const dataDir = "storage-opened 0 | dbPath=/data/a.db"
	check(t, []row{
		{"a data directory would have shown another", command(dataDir), "docker restart"},
		{"none is logged", command(""), "ctl restart"},
		{"a controller's installation is known", command(dataDir + " from a package"), "ctl restart"},
	})
}
