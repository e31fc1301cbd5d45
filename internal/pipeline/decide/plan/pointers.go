package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// A reference that a plan does not include, such as a withheld reset, remains a pointer: a command that prints its
// recipe.

// referToBranches replaces a long recipe that has branches for several versions or installations by a reference to it.
func (d *draft) referToBranches() { d.Remediation = diagnosis.ReferToBranches(d.Remediation) }

// completePointers gives each pointer the flags that fit its recipe to the incident.
func (d *draft) completePointers() {
	assumes := func(st diagnosis.Step) bool { return st.AssumesPackage && st.Level == 0 }
	assumesPackage := d.use&analyzed != 0 && slices.ContainsFunc(d.Remediation, assumes)

	for i := range d.Remediation {
		st := &d.Remediation[i]
		if d.set.Recipe(st.RefersTo) != nil {
			d.adapter.completePointer(st, d.adapter.targetOf(*st, d.Nodes), assumesPackage)
		}
		st.Arguments = nil // redaction does not know these values
	}
}

// passGivenInstallation gives each pointer the installation that the reader asked for, even that of a desktop, and a
// blank for each flag that its recipe still needs.
func (d *draft) passGivenInstallation() {
	for i := range d.Remediation {
		if st := &d.Remediation[i]; d.set.Recipe(st.RefersTo) != nil {
			d.set.CompletePointer(st, rules.Target{Installation: d.adapter.given.All})
		}
	}
}

// completePointer passes what is known about a target to a recipe, and asks the reader for the rest. If the other steps
// assume the package, so does the pointer, unless a log shows otherwise.
func (a *stepAdapter) completePointer(st *diagnosis.Step, target recipeTarget, assumesPackage bool) {
	known := rules.Target{Version: diagnosis.CommonVersion(target.nodes), Installation: target.installation}
	if target.isNamed && a.canName(target.nodes[0]) {
		known.Node = target.nodes[0].Name
	}

	needsInstallation := known.Installation.ID() == "" &&
		diagnosis.BranchesByInstallation(a.set.Overview(st.RefersTo).Steps)
	isOtherType := func(n diagnosis.Node) bool {
		return n.Installation != "" && n.Installation != rules.PackageInstallation
	}
	st.AssumesPackage = needsInstallation && assumesPackage && !slices.ContainsFunc(target.nodes, isOtherType)
	if st.AssumesPackage {
		known.Installation, _ = a.detector.ByID(rules.PackageInstallation)
	}
	noteAssumption(st, known.Installation)

	a.set.CompletePointer(st, known)
}
