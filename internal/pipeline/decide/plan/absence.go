package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// doubtUncoveredAbsence makes a finding unconfirmed if its plan disables, resets or removes something, and it rests on
// a line's absence from a log that is too short or filtered. It is decided here, because only the chosen steps show
// what a mistake would cost.
func (d *draft) doubtUncoveredAbsence() {
	if d.Advice.Unconfirmed || !slices.ContainsFunc(d.Remediation, d.discardsAnything) {
		return
	}
	why := d.Finding.UncoveredAbsence()
	if why == "" {
		return
	}

	d.Confidence = diagnosis.Possible
	d.Finding.Hedge(&d.Diagnosis, "", " (the full logs may show otherwise)")
	d.Advice.Unconfirmed = true
	d.Advice.HowToConfirm = "Confirm the diagnosis by running zlog on the full, unfiltered logs. " +
		"A line that rules it out may be missing, because " + why + "."
	d.needsFullLogs = true
}

// discardsAnything reports whether a step, or the recipe to which it refers, disables, resets or removes something.
// A user's step need not declare its impact, so any destructive one counts.
func (d *draft) discardsAnything(st diagnosis.Step) bool {
	if discards(st) || d.hasUsersSteps() && d.destroys(st) {
		return true
	}
	return d.set.Recipe(st.RefersTo) != nil && slices.ContainsFunc(d.set.Overview(st.RefersTo).Steps, discards)
}
