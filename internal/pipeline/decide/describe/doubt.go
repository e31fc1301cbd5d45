package describe

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// describeDoubt says what the lines of an excerpt mean, when they are harmless, and which logs would settle it.
func describeDoubt(d *diagnosis.Diagnosis, c *finding.Linked) {
	last := c.LastLine()
	m := c.Scope.Rules.Describe(c.Signature, nil, rules.LineContext{Text: last.Text}, last.Capture)
	d.Title = m.Title
	d.Summary = m.Summary
	d.Cause = c.Signature.HarmlessNote
	d.References = append(d.References, c.Signature.References...)
	for _, cause := range m.Causes {
		if cause.Check != "" {
			d.Alternatives = append(d.Alternatives, diagnosis.AlternativeCause{Cause: cause.Cause, Check: cause.Check})
		}
	}
	if c.Rule != nil {
		d.Cause += ` It can also be a symptom of "` + c.Rule.Title + `" (` + c.Rule.ID + ")."
	}
	steps := m.Steps
	if len(steps) == 0 && m.Remedy != "" {
		steps = []diagnosis.Step{{Do: m.Remedy}}
	}
	set := c.Scope.Rules
	isAttempt := set.RetrySettings(c.Signature) != nil || c.Signature.Operation != ""
	isNotice := c.Rule == nil && !isAttempt && set.InnermostReason(last.Text) == nil
	if isNotice && len(steps) > 0 { // it says the same however long the log is
		d.Remediation = steps
		return
	}
	if succeededLater(c) {
		d.Cause = strings.TrimSpace(d.Cause + " A later line shows that a retry succeeded.")
		return
	}
	if !isNotice {
		d.Cause = strings.TrimSpace(d.Cause + " The excerpt does not show whether the problem persisted.")
	}
	if len(steps) > 0 {
		first := steps[0]
		set.SimplifyReadOnly(&first)
		if first.ReadOnly { // a look at the system may settle it sooner than a longer log
			d.Remediation = steps[:1:1]
		}
	}
	d.Remediation = append(d.Remediation, fullLogExportSteps(c.Scope.Node(d.Nodes[0]).Kind)...)
}

// fullLogExportSteps returns the steps that fetch the complete log of a kind of node.
func fullLogExportSteps(kind diagnosis.Kind) []diagnosis.Step {
	export := diagnosis.Step{Do: "Export the full log of the process that logged these lines."}
	switch kind {
	case diagnosis.Controller:
		export = journalStep("Export the full log on each controller.", "ziti-controller")
	case diagnosis.Router:
		export = journalStep("Export the router's full log.", "ziti-router")
	case diagnosis.Tunneler:
		export.Do = "Export the tunneler's full log."
	}
	return []diagnosis.Step{
		export,
		{Do: "Copy the files to one directory and analyze them together.", Command: "zlog *.log"},
	}
}

func journalStep(do, unit string) diagnosis.Step {
	return diagnosis.Step{Do: do, Command: "sudo journalctl -u " + unit + ` > "$(hostname).log"`}
}

// succeededLater reports whether the node that logged the last line of c then logged a success of the same operation.
func succeededLater(c *finding.Linked) bool {
	var successes []string
	if retry := c.Scope.Rules.RetrySettings(c.Signature); retry != nil {
		successes = retry.Success
	}
	if op := c.Scope.Rules.Operation(c.Signature.Operation); op != nil {
		successes = slices.Concat(successes, op.Success)
	}
	last := c.LastLine()
	address := last.Capture("address")
	return slices.ContainsFunc(successes, func(id string) bool {
		return slices.ContainsFunc(c.Scope.Of(id), func(m *event.Match) bool {
			laterOnSameNode := m.Node == last.Node && m.At.After(last.LastAt)
			return laterOnSameNode && (address == "" || strings.Contains(m.Text, address))
		})
	})
}
