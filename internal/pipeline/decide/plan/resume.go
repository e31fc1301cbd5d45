package plan

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
)

// resumeOperations finishes the operations that fail because of an ongoing finding. Their steps follow its repair, and
// their confirmation replaces its own, since it shows both.
func (d *draft) resumeOperations() {
	if d.Past() || d.Finding.Origin != nil || d.emptiedSurvivor() != "" {
		return
	}

	if t := d.Finding.Disruption(); t != nil && t.Removed != nil {
		return // the commands that failed were meant to undo that removal, which the plan does
	}

	var resumed []diagnosis.Step
	for _, effect := range d.all {
		// The plan of a finding about several clusters joins them in its own way.
		isBlocked := effect.Finding.IsConsequenceOf(d.Finding, len(d.all)) && effect.Finding.Scope == d.Finding.Scope
		if effect.Finding.Kind == finding.Signature && (len(resumed) > 0 || d.isAboutOperationOf(effect)) {
			continue // an operation has one ending
		}
		if isBlocked && effect.Finding.IsProblem() && !effect.Past() {
			resumed = append(resumed, generic.Filter(effect.Remediation, resumesOperation)...)
		}
	}
	if len(resumed) == 0 {
		return
	}

	// The plan ends with the confirmation, and then with advice for the future, which would now be a distraction.
	repair := d.Remediation
	if end := slices.IndexFunc(repair, diagnosis.Step.ConfirmsPlan); end >= 0 {
		repair = repair[:end+1]
	}
	if slices.ContainsFunc(resumed, diagnosis.Step.ConfirmsPlan) {
		repair = slices.DeleteFunc(repair, diagnosis.Step.ConfirmsPlan)
	}
	if slices.ContainsFunc(resumed, removesMember) {
		repair = withoutOfferedRemoval(repair)
	}
	d.Remediation = slices.Concat(repair, d.withoutRepeatedResets(resumed, repair))
}

// withoutRepeatedResets drops the resumed steps and choices that reset a controller which the repair has reset. That
// reset ends by adding the controller, so a second one would discard a member of the repaired cluster.
func (d *draft) withoutRepeatedResets(resumed, repair []diagnosis.Step) []diagnosis.Step {
	resets := generic.Filter(repair, d.resetsMember)
	isRepeated := func(st diagnosis.Step) bool {
		return d.resetsMember(st) && slices.ContainsFunc(resets, func(earlier diagnosis.Step) bool {
			if earlier.Member == "" || st.Member == "" {
				return !earlier.Conditional || earlier.IsPreference()
			}
			return earlier.Member == st.Member
		})
	}

	parts := slices.DeleteFunc(diagnosis.Numbered(resumed), func(part []diagnosis.Step) bool {
		return slices.ContainsFunc(part, isRepeated)
	})
	return slices.Concat(parts...)
}

// resetsMember reports whether a step resets a controller's data, or refers to a procedure that does.
func (d *draft) resetsMember(st diagnosis.Step) bool {
	if st.Impact == diagnosis.ImpactReset {
		return true
	}
	return d.set.Recipe(st.RefersTo) != nil &&
		diagnosis.HasImpact(d.set.Overview(st.RefersTo).Steps, diagnosis.ImpactReset)
}

// isAboutOperationOf reports whether the finding's own plan already finishes the operation of effect.
func (d *draft) isAboutOperationOf(effect *draft) bool {
	operation := effect.Finding.Operation()
	isSame := operation != "" && operation == d.Finding.Operation()
	isRetry := d.Finding.Operation() != "" && d.Finding.Follows(effect.Finding)
	return isSame || isRetry || len(d.Finding.Echoes) > 0 || slices.ContainsFunc(d.Remediation, resumesOperation)
}

func resumesOperation(st diagnosis.Step) bool { return st.Resumes }

func removesMember(st diagnosis.Step) bool { return st.Hazard == diagnosis.RemoveMember }

// withoutOfferedRemoval drops the removal of a member that the reader would have to choose, with its guard. A removal
// that names its member, or is part of a procedure, stays.
func withoutOfferedRemoval(steps []diagnosis.Step) []diagnosis.Step {
	removal := slices.IndexFunc(steps, func(st diagnosis.Step) bool {
		return removesMember(st) && st.Member == "" && st.Recipe == nil
	})
	if removal < 0 {
		return steps
	}

	first := removal
	for first > 0 && steps[first-1].StandardGuard == diagnosis.RemoveMember {
		first--
	}
	return slices.Delete(steps, first, removal+1)
}
