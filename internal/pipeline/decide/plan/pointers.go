package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// recipePointer matches a reference to a recipe, and whether it has flags already.
var recipePointer = textutil.LazyRegexp(`zlog rules show (recipe-[\w-]+)( --)?`)

// pointerWithFlags matches such a reference with all its flags, which may continue on the next line.
var pointerWithFlags = textutil.LazyRegexp(
	`zlog rules show recipe-[\w-]+(?: (?:\\\n *)?--[\w-]+ (?:"[^"]*"|'[^']*'|\\.|[^\s;|&"'])+)*`)

// askForBranch replaces a long recipe that has branches for several versions or installations by a reference to it.
func (d *draft) askForBranch() {
	d.Remediation = diagnosis.AskForBranch(d.Remediation, d.addKnownFlags)
}

// assumePackageInPointers refers to the package's form of each recipe, if the plan's commands for a controller assume
// the package anyway. The answer then says so.
func (d *draft) assumePackageInPointers() {
	unit := d.set.UnitOf(diagnosis.Controller, "")
	assumes := func(st diagnosis.Step) bool {
		return st.AssumesPackage && strings.Contains(st.Command, unit)
	}
	if !slices.ContainsFunc(d.Remediation, assumes) {
		return
	}
	for i := range d.Remediation {
		st := &d.Remediation[i]
		filled := rules.ReplaceZlogArguments(st.Command, "--installation <type>", "--installation package")
		if filled != st.Command {
			st.Command, st.AssumesPackage = filled, true
		}
	}
}

// addKnownFlags completes a reference to a recipe.
func (d *draft) addKnownFlags(reference diagnosis.Step) diagnosis.Step {
	return d.adapter.addContextToPointers(reference, d.Nodes)
}

// addContextToPointers passes what the logs show to the recipes that a step refers to. about are the finding's nodes.
func (a *stepAdapter) addContextToPointers(st diagnosis.Step, about []string) diagnosis.Step {
	for _, text := range []*string{&st.Do, &st.Command} {
		if strings.Contains(*text, "zlog rules show") {
			*text = recipePointer().ReplaceAllStringFunc(*text, func(pointer string) string {
				m := recipePointer().FindStringSubmatch(pointer)
				if m[2] != "" || a.set.Recipe(m[1]) == nil {
					return pointer
				}
				if member, ok := a.affectedMember(st, about); ok && text == &st.Command {
					return pointer + " --node " + member.Name + diagnosis.RecipeFlags([]diagnosis.Node{member})
				}
				targets := a.recipe(m[1]).targets
				if len(targets) == 0 && !a.given.All.IsDesktop() {
					in := a.unseenInstallation(a.recipe(m[1]).kind)
					targets = []diagnosis.Node{{Installation: in.ID(), Tool: in.OtherTool()}}
				}
				return pointer + diagnosis.RecipeFlags(targets)
			})
		}
	}
	// Without all its flags, the command would print only a request for them.
	st.Command = pointerWithFlags().ReplaceAllStringFunc(st.Command, func(pointer string) string {
		id := recipePointer().FindStringSubmatch(pointer)[1]
		if a.set.Recipe(id) == nil {
			return pointer
		}
		return a.fillInstallation(diagnosis.AddFlags(pointer, diagnosis.MissingFlags(a.selectedSteps(id, pointer))), id)
	})
	return st
}

// fillInstallation completes a reference to a recipe with the installation of its targets, if they have the same one.
func (a *stepAdapter) fillInstallation(pointer, id string) string {
	const flag = " --installation "
	_, known, _ := strings.Cut(diagnosis.RecipeFlags(a.recipe(id).targets), flag)
	return strings.Replace(pointer, flag+"<type>", flag+cmp.Or(known, "<type>"), 1)
}

// selectedSteps returns the steps of a recipe for one installation, if that is a reference's only flag, or else all.
func (a *stepAdapter) selectedSteps(id, pointer string) []diagnosis.Step {
	_, installation, isGiven := strings.Cut(pointer, id+" --installation ")
	in, err := a.detector.ByID(installation)
	if !isGiven || err != nil {
		return a.recipe(id).steps
	}
	return a.set.Procedure(a.set.Recipe(id), rules.Target{Installation: in}).Steps
}

// A referredRecipe is what a reference needs to know about a recipe.
type referredRecipe struct {
	steps   []diagnosis.Step // with all their branches
	kind    diagnosis.Kind   // of the nodes that it acts on; may be ""
	targets []diagnosis.Node // the nodes of that kind
}

// recipe expands a recipe once, because many findings refer to the same few.
func (a *stepAdapter) recipe(id string) *referredRecipe {
	if a.recipes == nil {
		a.recipes = map[string]*referredRecipe{}
	}
	if a.recipes[id] == nil {
		kind := a.targetKind(id)
		a.recipes[id] = &referredRecipe{
			steps:   a.set.Procedure(a.set.Recipe(id), rules.Target{}).Steps,
			kind:    kind,
			targets: generic.Filter(a.nodes, func(n diagnosis.Node) bool { return kind != "" && n.Kind == kind }),
		}
	}
	return a.recipes[id]
}

// affectedMember returns the controller on which a step declares an impact. A step without one may be about a peer, and
// a procedure that resets a controller must not guess which. A controller without an ID is only named after its file.
func (a *stepAdapter) affectedMember(st diagnosis.Step, about []string) (diagnosis.Node, bool) {
	if st.Member == "" && len(about) == 1 {
		st.Member = about[0]
	}
	i := slices.IndexFunc(a.nodes, func(n diagnosis.Node) bool { return n.Name == st.Member })
	if st.Impact == "" || i < 0 {
		return diagnosis.Node{}, false
	}
	n := a.nodes[i]
	namedAfterFile := n.ID == "" && len(a.nodes) == 1
	return n, n.Kind == diagnosis.Controller && !namedAfterFile && rules.IsPlainName(n.Name)
}

// targetKind returns the kind of node that a recipe acts on, or "".
func (a *stepAdapter) targetKind(id string) (kind diagnosis.Kind) {
	for _, st := range a.set.ExpandSteps([]rules.RemediationStep{{Recipe: id}}) {
		target, _ := a.detector.StepTargetKind(st.Command, st.Machine)
		byCommand, _ := a.detector.StepTargetKind(st.Command, "")
		kind = cmp.Or(kind, target, byCommand)
	}
	return kind
}
