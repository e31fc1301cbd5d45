package diagnose

import (
	"cmp"

	"zlog/internal/diagnosis"
	"zlog/rules"
)

// findReason sets t.reason to the known error, such as "connection refused", that the finding's last line reports.
// t.matches must not be empty.
func (t *findingBuilder) findReason() {
	last := t.matches[len(t.matches)-1]
	t.reason = t.set.ReasonFor(t.Signature, cmp.Or(last.Capture("error"), last.Text))
}

// describe returns a finding with its title, summary, causes and steps. The caller adds evidence, nodes and times.
func (t *findingBuilder) describe(sv *solver) diagnosis.Diagnosis {
	last := t.matches[len(t.matches)-1]
	value := last.Capture
	if t.stack != nil {
		value = func(name string) string { return cmp.Or(last.Capture(name), t.stack.Capture(name)) }
	}
	node := sv.nodes[last.Node]
	at := rules.LineContext{Text: last.Text, Kind: node.Kind, Version: node.Version}
	m := t.set.Describe(t.Signature, t.reason, at, value)
	d := diagnosis.Diagnosis{
		ID: t.ID, Title: m.Title, Role: diagnosis.Contributing, Severity: t.Severity, Confidence: diagnosis.Likely,
		Summary: m.Summary, Remediation: append([]diagnosis.Step{}, m.Steps...), Confirm: []diagnosis.Confirm{},
		Explains: []string{}, References: append([]string{}, m.References...), Defect: t.Bug.ForReport(),
	}
	d.Cause, d.Rivals = rules.SplitCauses(m)
	if len(m.Steps) == 0 && m.Remedy != "" {
		d.Remediation = append(d.Remediation, diagnosis.Step{Do: m.Remedy})
	}
	switch {
	case t.Bug != nil && t.Bug.RuledOut(node.Version):
		t.Bug.RewriteAsUnaffected(&d, node.Version)
	case t.Bug != nil:
		t.Bug.Annotate(&d, node.Version)
	case t.confirmedBug != nil:
		t.attributeToBug(&d, t.set.Describe(t.confirmedBug, nil, at, value), node.Version)
	default:
		t.listPossibleBugs(&d)
	}
	return d
}
