package rules

import (
	"cmp"
	"strings"

	"zlog/internal/diagnosis"
)

// findReason sets the reason that the finding's lines report. t.all must not be empty.
func (t *telling) findReason() {
	last := t.all[len(t.all)-1]
	t.reason = t.set.reasonOf(t.Signature, cmp.Or(last.Capture("error"), last.Text))
}

// describe returns a finding with its title, summary, causes and steps. The caller adds evidence, nodes and times.
func (t *telling) describe(sv *solver) diagnosis.Diagnosis {
	last := t.all[len(t.all)-1]
	value := last.Capture
	if t.stack != nil {
		value = func(name string) string { return cmp.Or(last.Capture(name), t.stack.Capture(name)) }
	}
	node := sv.nodes[last.Node]
	m := t.set.meaning(t.Signature, t.reason, situation{text: last.Text, kind: node.Kind, version: node.Version}, value)
	d := diagnosis.Diagnosis{
		ID: t.ID, Title: m.Title, Role: diagnosis.Contributing, Severity: t.Severity, Confidence: diagnosis.Likely,
		Summary: m.What, Cause: because(m.Causes), Remediation: append([]diagnosis.Step{}, m.Steps...),
		Confirm: []diagnosis.Confirm{}, Rivals: []diagnosis.Rival{}, Explains: []string{},
		References: append([]string{}, m.References...), Defect: t.Defect.Known(),
	}
	if len(m.Steps) == 0 && m.Remedy != "" {
		d.Remediation = append(d.Remediation, diagnosis.Step{Do: m.Remedy})
	}
	for _, c := range m.Causes {
		if c.Check != "" {
			d.Rivals = append(d.Rivals, diagnosis.Rival{Cause: capital(c.Cause), Tell: c.Check})
		}
	}
	version := sv.nodes[last.Node].Version
	if t.Defect != nil && t.Defect.not(version) {
		t.Defect.deny(&d, version)
	} else if t.Defect != nil {
		t.Defect.tell(&d, version)
	}
	if t.defect != nil {
		t.suspect(&d, version)
	} else {
		t.mention(&d)
	}
	return d
}

// because tells the most frequent causes in one sentence.
func because(causes []Cause) string {
	var out []string
	for _, c := range causes[:min(len(causes), 3)] {
		out = append(out, strings.TrimSuffix(c.Cause, "."))
	}
	if len(out) == 0 {
		return ""
	}
	return "Most often: " + strings.Join(out, "; or ") + "."
}
