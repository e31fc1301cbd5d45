package plan

import (
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// The edits before includeProcedures decide about a long procedure as a whole. includeProcedures then puts the
// procedure's steps below the step that stands for it.

const (
	askForVersion      = "The commands depend on the OpenZiti version, so run zlog again with yours to print them."
	needsVersionAsWell = "The run with `--ziti-version` above prints these commands too."
	versionBlank       = "--ziti-version <version>"
	versionCommand     = "zlog --verbose " + versionBlank + " " + inputBlank
)

// maxLevel limits how deeply procedures are nested. A user's recipes may refer to each other in a circle.
const maxLevel = 3

// includeProcedures makes each long recipe a step with parts, gives each reference the recipe's steps as its parts, and
// numbers the plan.
func (d *draft) includeProcedures() {
	b := &partsBuilder{draft: d, numbers: map[string]int{}, expanded: map[string][]diagnosis.Step{}}
	steps := diagnosis.HeadRecipes(d.Remediation)
	b.isConfirmed = slices.ContainsFunc(steps, diagnosis.Step.ConfirmsPlan)

	// A nested reference points to a procedure that the plan has anyway, even if that comes later.
	for i := range steps {
		if steps[i].Level == 0 && len(b.partsOf(steps[i])) > 0 {
			b.register(&steps[i])
		}
	}

	d.Remediation = []diagnosis.Step{}
	for _, st := range steps {
		b.add(st)
	}
	diagnosis.NumberSteps(d.Remediation)
}

// A partsBuilder writes the steps of one plan with their parts.
type partsBuilder struct {
	*draft

	numbers     map[string]int              // the Step.Procedure of each procedure in the plan, by procedureKey
	expanded    map[string][]diagnosis.Step // by procedureKey
	isConfirmed bool                        // the plan ends with a confirmation of its own
	hasAsked    bool                        // an earlier step has asked for the version
}

// procedureKey is the same for two references that have the same parts.
func (d *draft) procedureKey(reference diagnosis.Step) string {
	return fmt.Sprint(reference.RefersTo, d.argumentsOf(reference), d.guardsInherited(reference))
}

// register makes a reference the one to which later references to the same procedure point.
func (b *partsBuilder) register(reference *diagnosis.Step) {
	if key := b.procedureKey(*reference); b.numbers[key] == 0 {
		b.numbers[key] = len(b.numbers) + 1
		reference.Procedure = b.numbers[key]
	}
}

// add appends a step to the plan, followed by its parts.
func (b *partsBuilder) add(st diagnosis.Step) {
	st.RecipeArguments = nil
	if !b.includes(st) {
		b.Remediation = append(b.Remediation, st)
		return
	}

	heading, parts := b.expand(st)
	heading.RefersTo = ""
	heading.Arguments = nil
	heading.AssumesPackage = false
	b.Remediation = append(b.Remediation, heading)

	for _, part := range parts {
		part.Level = heading.Level + 1
		part.OwnCase = part.Case
		b.add(part)
	}
}

// expand returns a reference as the heading of its procedure, and the parts to put below it. It has none if the plan
// has them elsewhere, or the unknown version decides them.
func (b *partsBuilder) expand(reference diagnosis.Step) (heading diagnosis.Step, parts []diagnosis.Step) {
	heading = reference
	heading.Command = ""
	heading.IsOptional = reference.Conditional || reference.Versions != ""
	if number := b.numbers[b.procedureKey(reference)]; number != 0 && reference.Level > 0 {
		heading.SameAs = number
		return heading, nil
	}

	parts = b.partsOf(reference)
	if len(parts) == 0 {
		b.requestVersion(&heading)
		return heading, nil
	}

	b.register(&heading)
	if all := b.set.Overview(reference.RefersTo).Steps; diagnosis.HasImpact(all, diagnosis.ImpactReset) {
		heading.PartsWarning = diagnosis.ProcedureWarning(all)
	}

	last := len(parts) - 1
	endsWithConfirmation := last > 0 && parts[last].ConfirmsPlan()
	if endsWithConfirmation && (b.isConfirmed || reference.Level > 0) {
		parts = parts[:last]
	}
	return heading, parts
}

// requestVersion makes the first step that needs the version ask for it.
func (b *partsBuilder) requestVersion(st *diagnosis.Step) {
	if b.hasAsked {
		st.Do = textutil.AppendSentence(st.Do, needsVersionAsWell)
		st.Does = diagnosis.ShowPlan
		return
	}

	b.hasAsked = true
	st.Do = textutil.AppendSentence(st.Do, askForVersion)
	st.Command = versionCommand
	st.Does = diagnosis.ShowPlan
}

// partsOf returns the steps of the recipe that a step refers to. It returns none if the step is no reference to
// include, or the unknown version decides them.
func (b *partsBuilder) partsOf(reference diagnosis.Step) []diagnosis.Step {
	if !b.includes(reference) {
		return nil
	}

	key := b.procedureKey(reference) + reference.Versions
	if _, known := b.expanded[key]; !known {
		b.expanded[key] = b.referredSteps(reference)
	}
	return b.expanded[key]
}

// includes reports whether a step refers to a recipe that belongs in the plan. The other references keep their command.
func (b *partsBuilder) includes(st diagnosis.Step) bool {
	if b.set.Recipe(st.RefersTo) == nil || st.Level >= maxLevel {
		return false
	}
	if version, isGiven := st.Argument(rules.VersionFlag); isGiven {
		logged := diagnosis.CommonVersion(b.adapter.targetOf(st, b.Nodes).nodes)
		if version == "" || version != logged { // an earlier step installs another version
			return false
		}
	}
	return !b.withholds(st)
}

// withholds reports whether the evidence is too thin for the commands of the recipe that a step refers to.
func (d *draft) withholds(reference diagnosis.Step) bool {
	if isEstablished := d.use == asFinding && !d.Advice.Unconfirmed; isEstablished {
		return false
	}
	return isDestructive(reference) || slices.ContainsFunc(d.set.Overview(reference.RefersTo).Steps, isDestructive)
}
