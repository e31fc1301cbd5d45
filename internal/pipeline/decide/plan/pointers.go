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
	assumesPackage := d.depth > pasted && slices.ContainsFunc(d.Remediation, assumes)
	d.adapter.completePointers(d.Remediation, d.Nodes, assumesPackage)
}

// completePointers adds flags to the pointers among steps. about are the finding's nodes.
func (a *stepAdapter) completePointers(steps []diagnosis.Step, about []string, assumesPackage bool) {
	for i := range steps {
		if st := &steps[i]; a.set.Recipe(st.RefersTo) != nil {
			a.completePointer(st, a.targetOf(*st, about), assumesPackage)
		}
		steps[i].Arguments = nil // redaction does not know these values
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
	if known.Installation.Assumed {
		st.AssumesInstallation = known.Installation.ID()
	}

	a.set.CompletePointer(st, known)
}
