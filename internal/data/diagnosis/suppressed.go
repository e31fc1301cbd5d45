package diagnosis

import "slices"

// RecordSuppressed adds to r.Hidden the findings of severity warning or higher that a rule file removes or downgrades.
// without is the result for the same logs without that file.
func (r *Result) RecordSuppressed(file string, without *Result) {
	for i := range without.Diagnoses {
		d := &without.Diagnoses[i]
		if d.Severity.Rank() < Warning.Rank() {
			continue
		}

		switch shown := r.severityOf(d); {
		case shown == "":
			r.Hidden.hide(d, file)
		case shown.Rank() < d.Severity.Rank():
			r.Hidden.addFinding(d, shown, file)
		}
	}
}

// severityOf returns the highest severity with which r reports d on any of d's nodes, or "" if r does not report it.
func (r *Result) severityOf(d *Diagnosis) Severity {
	found := Severity("")
	for i := range r.Diagnoses {
		o := &r.Diagnoses[i]
		sharesNode := len(d.Nodes) == 0 || len(o.Nodes) == 0 ||
			slices.ContainsFunc(d.Nodes, func(n string) bool { return slices.Contains(o.Nodes, n) })
		if o.ID != d.ID || !sharesNode {
			continue
		}
		if found == "" || o.Severity.Rank() > found.Rank() {
			found = o.Severity
		}
	}
	return found
}
