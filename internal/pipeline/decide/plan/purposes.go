package plan

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// investigateRecipe has the first step of a resolved incident whose rule has nothing to investigate.
const investigateRecipe = "recipe-find-past-cause"

// giveBackRecipe has the sentence that tells the reader that zlog can read the output of a step.
const giveBackRecipe = "recipe-give-output-back"

// withPurpose returns a test for the steps that have one of some purposes.
func withPurpose(purposes ...diagnosis.Purpose) func(diagnosis.Step) bool {
	return func(st diagnosis.Step) bool { return slices.Contains(purposes, st.Purpose) }
}

// notePrevention repeats the advice of the steps that prevent the problem in a field of its own.
func (d *draft) notePrevention() {
	var advice []string
	for _, st := range generic.Filter(d.Remediation, withPurpose(diagnosis.ToPrevent)) {
		if st.Command == "" {
			advice = append(advice, st.Instruction())
		}
	}
	d.Prevention = strings.Join(advice, " ")
}

// selectForResolved leaves a resolved incident what finds its cause or prevents it, and the steps without a purpose.
func (d *draft) selectForResolved() {
	if !d.Past() {
		return
	}
	d.AfterRecovery = !isForRecurrence(d.Remediation)
	check := d.checkForRecurrence()
	d.Remediation = slices.DeleteFunc(d.Remediation,
		withPurpose(diagnosis.ToRestore, diagnosis.ToCheck, diagnosis.ToRepair, diagnosis.ToConfirm))
	isExplained := d.Defect != nil || slices.ContainsFunc(d.Remediation, withPurpose(diagnosis.ToInvestigate))
	if !d.leads() || !d.AfterRecovery || isExplained {
		return
	}
	if len(d.Remediation) == 0 {
		d.prepend(check...)
	}
	if len(d.Remediation) == 0 || !d.showsWhatChanged() && !d.namesCause() {
		d.prepend(d.investigation()...)
	}
}

// checkForRecurrence returns a step for the next occurrence: the check with which the plan begins or, failing that, the
// one of the confirmed cause.
func (d *draft) checkForRecurrence() []diagnosis.Step {
	steps := slices.DeleteFunc(slices.Clone(d.Remediation), withPurpose(diagnosis.ToRestore))
	for _, st := range slices.Concat(steps[:min(1, len(steps))], d.checkOfCause()) {
		if st.Purpose == diagnosis.ToCheck && st.Recipe == nil && !st.Conditional {
			st.Do, st.Purpose = "If it recurs, "+diagnosis.LowerFirstWord(st.Do), diagnosis.ToInvestigate
			return []diagnosis.Step{st}
		}
	}
	return nil
}

// checkOfCause returns the check of a signature's confirmed cause, if that is an instruction and not an observation.
func (d *draft) checkOfCause() []diagnosis.Step {
	m := d.Advice.Meaning
	if m == nil || d.Advice.Fault != nil || len(m.Causes) == 0 || !m.Causes[0].Confirmed {
		return nil
	}
	if !m.Causes[0].CheckIsInstruction() {
		return nil
	}
	return []diagnosis.Step{{Do: m.Causes[0].Check, Purpose: diagnosis.ToCheck}}
}

// namesCause reports whether the answer says what was wrong, and not only what failed.
func (d *draft) namesCause() bool {
	c := d.Finding
	switch {
	case d.Advice.Unconfirmed:
		return false
	case c.Kind == finding.Signature && d.EstablishedCause() != "":
		return true
	case c.Incident != nil && c.Incident.Lead().Class != "":
		return c.Incident.Lead().Class.NamesCause()
	case d.Advice.Fault != nil:
		return len(d.Alternatives) == 0
	}
	return !c.Symptom
}

// showsWhatChanged reports whether the answer has the line of a known cause, or an edit as the failures ended. A
// restart alone does not say what was changed.
func (d *draft) showsWhatChanged() bool {
	inc := d.Finding.Incident
	isEdit := func(t diagnosis.Turn) bool { return t.Kind == diagnosis.Edited && t.Time.After(d.From.Time) }
	return inc != nil && (inc.Cause != nil || len(inc.LastEdits) > 0 && slices.ContainsFunc(d.WhatHappened, isEdit))
}

// isForRecurrence reports whether steps do not tell the repair from what follows a recovery. Advice on prevention does
// not change that, since the steps without a purpose beside it may still be repairs.
func isForRecurrence(steps []diagnosis.Step) bool {
	if !slices.ContainsFunc(steps, withPurpose("")) {
		return len(steps) == 0
	}
	return generic.Every(steps, withPurpose("", diagnosis.ToPrevent))
}

// orderForOngoing gives an ongoing incident what restores the service, then the other steps, and then a confirmation.
func (d *draft) orderForOngoing() {
	if d.Past() {
		return
	}
	confirmations := generic.Filter(d.Remediation, withPurpose(diagnosis.ToConfirm))
	if len(confirmations) == 0 && d.leads() {
		confirmations = d.confirmation()
	}
	restores := generic.Filter(d.Remediation, withPurpose(diagnosis.ToRestore))
	others := slices.DeleteFunc(d.Remediation, withPurpose(diagnosis.ToRestore, diagnosis.ToConfirm))
	d.Remediation = slices.Concat(restores, others, confirmations)
}

// leads reports whether the finding is a problem in its own right.
func (d *draft) leads() bool { return d.Finding.Origin == nil && !d.Finding.Transient }

// offerToReadOutput adds to the first step whose output would decide a cause that zlog can read it.
func (d *draft) offerToReadOutput() {
	if inc := d.Finding.Incident; inc == nil || inc.Fault != nil {
		return // package settle would not use the output
	}
	i := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool { return st.AsksList && st.Command != "" })
	if i < 0 {
		return
	}
	for _, offer := range d.recipeSteps(giveBackRecipe, nil) {
		d.Remediation[i].Do = textutil.AppendSentence(d.Remediation[i].Do, offer.Do)
	}
}

// investigation returns the steps that look for the cause of any resolved incident.
func (d *draft) investigation() []diagnosis.Step {
	return d.recipeSteps(investigateRecipe, d.placeAndPeriod())
}

// placeAndPeriod returns the values that every general recipe can use.
func (d *draft) placeAndPeriod() map[string]string {
	c := d.Finding
	return map[string]string{
		"start": event.JournalTime(c.From.Add(-time.Minute)), "end": event.JournalTime(c.Until.Add(time.Minute)),
		"place": listNames(d.Place),
	}
}

// recipeSteps returns the steps of a recipe that fits any incident.
func (d *draft) recipeSteps(id string, values map[string]string) []diagnosis.Step {
	set := d.Finding.Scope.Rules
	recipe := set.Recipe(id)
	if recipe == nil {
		return nil
	}
	lists := map[string][]string{"place": d.Place, "named-hosts": d.Nodes}
	at := rules.LineContext{Lists: func(name string) []string { return lists[name] }}
	return set.Steps(recipe.Steps.Get(), func(name string) string { return values[name] }, at)
}

// restoreConsequences puts first what restores the service after the ongoing consequences of an ongoing finding.
func (d *draft) restoreConsequences() {
	if d.Past() || d.Finding.Origin != nil {
		return
	}
	var restores []diagnosis.Step
	for _, effect := range d.all {
		if !effect.Finding.IsConsequenceOf(d.Finding, len(d.all)) {
			continue
		}
		if effect.Finding.IsProblem() && !effect.Past() {
			restores = append(restores, generic.Filter(effect.Remediation, withPurpose(diagnosis.ToRestore))...)
		}
	}
	if d.cannotStart() { // starting its process again is futile before the repair
		restores = slices.DeleteFunc(restores,
			func(st diagnosis.Step) bool { return textutil.Intersect(st.RunOn.Hosts, d.Nodes) })
	}
	d.prepend(restores...)
}

// cannotStart reports whether the finding is a fault of a process that was over before it had finished starting.
func (d *draft) cannotStart() bool {
	return rules.Layer(d.Layer) == rules.ProcessLayer && slices.ContainsFunc(d.Nodes, func(name string) bool {
		n := d.Finding.Scope.History.Node(name)
		return n != nil && n.LastLifetime() != nil && n.LastLifetime().NeverRan
	})
}

// dropRepeats drops the steps that repeat an earlier one, and all confirmations but the first.
func (d *draft) dropRepeats() {
	kept := []diagnosis.Step{}
	for i, st := range d.Remediation {
		// A recipe must stay whole, and a risky step must keep the check that decides it.
		decidesNext := i+1 < len(d.Remediation) && d.Remediation[i+1].Risky
		isNeeded := st.Recipe != nil || decidesNext
		if isNeeded || !slices.ContainsFunc(kept, func(earlier diagnosis.Step) bool { return repeats(st, earlier) }) {
			kept = append(kept, st)
		}
	}
	d.Remediation = kept
}

// repeats reports whether st adds nothing to an earlier step.
func repeats(st, earlier diagnosis.Step) bool {
	if st.Purpose == diagnosis.ToConfirm {
		return earlier.Purpose == diagnosis.ToConfirm
	}
	addsNothingToStart := st.Danger == "" && (st.Command == "" || st.Command == earlier.Command)
	wasStarted := earlier.StartsStopped && earlier.Purpose == diagnosis.ToRestore &&
		(earlier.Machine == st.Machine || earlier.Machine == "")
	if st.StartsStopped && wasStarted && addsNothingToStart {
		return true // each line about a crash has its own words for this step
	}
	if earlier.Command != st.Command || earlier.Machine != st.Machine || earlier.Versions != st.Versions {
		return false
	}
	addsWarning := st.Danger != "" && st.Danger != earlier.Danger
	if addsWarning && !st.ReadOnly {
		return false
	}
	if earlier.Do == st.Do {
		return true
	}
	// In other words, the same command may serve another end, such as a restart that applies a second change.
	isOnceEnough := st.Purpose.Looks() || earlier.Purpose == diagnosis.ToRestore
	return st.Command != "" && isOnceEnough
}
