package rules

import (
	"cmp"
	"fmt"
	"slices"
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
	at := situation{text: last.Text, kind: node.Kind, version: node.Version}
	m := t.set.meaning(t.Signature, t.reason, at, value)
	d := diagnosis.Diagnosis{
		ID: t.ID, Title: m.Title, Role: diagnosis.Contributing, Severity: t.Severity, Confidence: diagnosis.Likely,
		Summary: m.What, Remediation: append([]diagnosis.Step{}, m.Steps...), Confirm: []diagnosis.Confirm{},
		Explains: []string{}, References: append([]string{}, m.References...), Defect: t.Defect.Known(),
	}
	d.Cause, d.Rivals = explainCause(m)
	if len(m.Steps) == 0 && m.Remedy != "" {
		d.Remediation = append(d.Remediation, diagnosis.Step{Do: m.Remedy})
	}
	switch {
	case t.Defect != nil && t.Defect.ruledOut(node.Version):
		t.Defect.deny(&d, node.Version)
	case t.Defect != nil:
		t.Defect.describe(&d, node.Version)
	case t.defect != nil:
		t.attributeToDefect(&d, t.set.meaning(t.defect, nil, at, value), node.Version)
	default:
		t.listDefects(&d)
	}
	return d
}

// SplitCauses returns the cause that the line confirms and the causes that remain possible. If none is confirmed, cause
// enumerates the most common ones, for outputs that have no room for a list.
func explainCause(m *Meaning) (cause string, rivals []diagnosis.Rival) {
	rivals = []diagnosis.Rival{}
	confirmed := slices.IndexFunc(m.Causes, func(c Cause) bool { return c.Confirmed })
	for i, c := range m.Causes {
		if i == confirmed {
			cause = sentence(c.Cause)
		} else {
			rivals = append(rivals, diagnosis.Rival{Cause: capital(c.Cause), Tell: c.Check})
		}
	}
	if confirmed >= 0 || len(rivals) == 0 {
		return cause, rivals
	}
	const maxListed = 3
	cause = diagnosis.PossibleCauses
	for i, r := range rivals[:min(len(rivals), maxListed)] {
		cause += fmt.Sprintf(" (%d) %s", i+1, sentence(r.Cause))
	}
	return cause, rivals
}

// sentence capitalizes text and ends it with a period.
func sentence(text string) string {
	return capital(strings.TrimSuffix(strings.TrimSpace(text), ".")) + "."
}
