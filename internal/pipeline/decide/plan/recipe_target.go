package plan

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// A recipeTarget is what a reference applies its recipe to. Its parts and its pointer are both written for it.
type recipeTarget struct {
	nodes        []diagnosis.Node // the nodes that the recipe may act on
	isNamed      bool             // the reference is for exactly one of the nodes
	installation rules.DetectedInstallation
	isPrescribed bool // the reference itself gives the installation
}

// targetOf returns the target of the recipe that a step refers to. about are the finding's nodes.
func (a *stepAdapter) targetOf(reference diagnosis.Step, about []string) recipeTarget {
	kind := a.set.Overview(reference.RefersTo).Kind
	target := recipeTarget{nodes: a.nodesNamed(a.nodeArgument(reference, about))}
	target.isNamed = len(target.nodes) > 0
	if !target.isNamed {
		target.nodes = generic.Filter(a.nodes, func(n diagnosis.Node) bool { return kind != "" && n.Kind == kind })
	}

	name, _ := reference.Argument(rules.InstallationFlag)
	prescribed, err := a.detector.ByID(name)
	switch {
	case err == nil:
		target.installation = prescribed
		target.isPrescribed = true
	case a.haveOneInstallation(target.nodes):
		target.installation = a.installations[target.nodes[0].Name]
	case len(target.nodes) == 0 && !a.given.All.IsDesktop():
		target.installation = a.unseenInstallation(kind)
	}
	return target
}

// forRecipe returns the adapter for the steps of a recipe that acts on a kind of node. A command that does not show its
// component is then written for the installation that selected the steps.
func (a *stepAdapter) forRecipe(target recipeTarget, kind diagnosis.Kind) *stepAdapter {
	if target.isPrescribed {
		return newStepAdapter(a.set, rules.GivenInstallations{All: target.installation})
	}

	inRecipe := *a
	if target.installation.ID() != "" {
		inRecipe.recipeKind = kind
	}
	return &inRecipe
}

// nodeArgument returns the node that a reference passes to its recipe, or else the controller on which it declares an
// impact, or "". A step with neither may be about a peer, and a procedure that resets a controller must not guess.
func (a *stepAdapter) nodeArgument(reference diagnosis.Step, about []string) string {
	if node, _ := reference.Argument(rules.NodeFlag); node != "" {
		return node
	}

	member := reference.Member
	if member == "" && len(about) == 1 {
		member = about[0]
	}
	if reference.Impact == "" || !slices.ContainsFunc(a.nodesNamed(member), a.canName) {
		return ""
	}
	return member
}

// canName reports whether a node is a controller whose name can stand in a command. A lone controller without an ID is
// only named after its file.
func (a *stepAdapter) canName(n diagnosis.Node) bool {
	isNamedAfterFile := n.ID == "" && len(a.nodes) == 1
	return n.Kind == diagnosis.Controller && !isNamedAfterFile && rules.IsPlainName(diagnosis.Unmarked(n.Name))
}

func (a *stepAdapter) nodesNamed(name string) []diagnosis.Node {
	return generic.Filter(a.nodes, func(n diagnosis.Node) bool { return n.Name == name })
}
