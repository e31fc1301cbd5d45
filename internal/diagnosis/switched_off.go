package diagnosis

import "slices"

// SwitchedOff adds to what is hidden the diagnoses of warning and above that a rule file keeps out of r, or lowers. without is
// the answer to the same logs that was made without that file.
func (r *Result) SwitchedOff(file string, without *Result) {
	for i := range without.Diagnoses {
		d := &without.Diagnoses[i]
		if d.Severity.Rank() < Warning.Rank() {
			continue
		}
		switch shown := r.severityOf(d); {
		case shown == "":
			r.Hidden.hide(d, file)
		case shown.Rank() < d.Severity.Rank():
			r.Hidden.name(d, shown, file)
		}
	}
}

// severityOf gives the highest severity that a result has a diagnosis with, on any of its nodes; "" if it lacks it.
func (r *Result) severityOf(d *Diagnosis) Severity {
	found := Severity("")
	for i := range r.Diagnoses {
		o := &r.Diagnoses[i]
		if o.ID == d.ID && (found == "" || o.Severity.Rank() > found.Rank()) && (len(d.Nodes) == 0 || len(o.Nodes) == 0 || slices.ContainsFunc(d.Nodes, func(n string) bool { return slices.Contains(o.Nodes, n) })) {
			found = o.Severity
		}
	}
	return found
}
