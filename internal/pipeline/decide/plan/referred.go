package plan

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/fill"
)

// referredSteps returns the steps of the recipe that a step refers to, with the nodes, paths and version of the
// incident. It returns none if they depend on a version that is unknown.
func (d *draft) referredSteps(reference diagnosis.Step) []diagnosis.Step {
	arguments := d.argumentsOf(reference)
	target := d.adapter.targetOf(reference, d.Nodes)
	kind := d.set.Overview(reference.RefersTo).Kind

	planner := *d.Planner
	planner.adapter = d.adapter.forRecipe(target, kind)

	// The recipe may be about a peer, so the finding's own nodes say nothing about its hosts.
	part := &draft{Planner: &planner, Described: d.Described, use: d.use, guarded: reference.Guarded, actsOn: kind}
	part.Nodes = nil
	part.Confirm = nil
	if target.isNamed {
		part.Nodes = []string{target.nodes[0].Name}
	}

	expand := func(installation string) []diagnosis.Step {
		at := rules.LineContext{
			Installation: installation, Nameless: diagnosis.OnlyNameless(d.nodes), Shows: d.showsInRecipe,
			Names: d.Finding.KnownAs,
		}
		steps := d.set.ReferredSteps(d.set.Recipe(reference.RefersTo), textutil.SortedKeys(arguments),
			d.withMemberProperties(arguments), at)
		return fitVersions(steps, d.versionsOf(target.nodes, reference))
	}

	part.Remediation = expand(target.installation.ID())
	if needsInstallation(part.Remediation, kind) {
		part.Remediation = assumingPackage(expand(rules.PackageInstallation))
	}
	if diagnosis.BranchesByVersion(part.Remediation) {
		return nil
	}

	if d.Finding != nil {
		part.Remediation = withoutCompletedRemovals(part.Remediation, d.Finding.Scope.History)
	}
	applyEdits(asParts, part)
	return part.Remediation
}

// showsInRecipe returns what the logs show about a shared cause in a recipe that a step refers to. The recipe may be
// about a peer of the finding's nodes, so only what is true of the whole network counts.
func (d *draft) showsInRecipe(cause rules.SharedCause, _ []string) logic.Truth {
	if cause == rules.Clustered && d.Advice.IsStandalone {
		return logic.No
	}
	return logic.Unknown
}

// argumentsOf returns the known values of the placeholders of the recipe that a step refers to.
func (d *draft) argumentsOf(reference diagnosis.Step) map[string]string {
	arguments := map[string]string{}
	if node := d.adapter.nodeArgument(reference, d.Nodes); node != "" {
		arguments["node"] = node
	}
	for _, argument := range reference.Arguments {
		if argument.Value != "" {
			arguments[argument.Name] = argument.Value
		}
	}

	// With two clusters, the leader may be on either side, so the rule must name the other controller.
	if d.Finding == nil || len(d.adapter.nodesNamed(arguments["node"])) == 0 || len(d.Finding.Choice().Sides) > 0 {
		return arguments
	}
	if now := d.Finding.Scope.History.Now(); now.Leader != "" && now.Leader != arguments["node"] {
		arguments["other"] = cmp.Or(arguments["other"], now.Leader)
		arguments["has-leader"] = "yes"
	}
	return arguments
}

// withMemberProperties returns arguments as values, with what the history shows about the controllers among them.
func (d *draft) withMemberProperties(arguments map[string]string) fill.ValueFunc {
	value := func(name string) string { return arguments[name] }
	if d.Finding == nil {
		return value
	}
	return withClusterState(d.Finding, value)
}

// versionsOf returns the versions that the targets of a reference may run.
func (d *draft) versionsOf(targets []diagnosis.Node, reference diagnosis.Step) (possible []rules.VersionRange) {
	if reference.Versions != "" { // the logs have left that condition to the reader
		only, _ := rules.ParseVersionRange(reference.Versions)
		return []rules.VersionRange{only}
	}

	// Members that do not show their version are taken to run that of the others.
	for _, n := range targets {
		if n.Version != "" || !slices.ContainsFunc(targets, func(o diagnosis.Node) bool { return o.Version != "" }) {
			possible = append(possible, d.Finding.Scope.PossibleVersions(n.Name))
		}
	}
	if len(possible) == 0 {
		return []rules.VersionRange{d.set.PossibleVersions(d.givenVersion, nil)}
	}
	return possible
}

// needsInstallation reports whether the steps of a recipe for a kind of node must be those of one installation. Even a
// short recipe for a controller must, if its other commands would be the package's anyway.
func needsInstallation(steps []diagnosis.Step, kind diagnosis.Kind) bool {
	open := generic.Filter(steps, func(st diagnosis.Step) bool { return st.OpenPlatform })
	isMixed := len(open) > 0 && len(open) < len(steps)
	return diagnosis.BranchesByInstallation(steps) || isMixed && kind == diagnosis.Controller
}

func assumingPackage(steps []diagnosis.Step) []diagnosis.Step {
	for i := range steps {
		steps[i].AssumesPackage = steps[i].Command != ""
	}
	return steps
}

// nameUnknownTarget keeps a procedure from calling its target "the affected host", which would be the finding's node.
// Nor can it be "that controller", because the previous step may have been on the leader.
func (d *draft) nameUnknownTarget() {
	place := "the " + string(d.actsOn) + " that this procedure is for"
	for i := range d.Remediation {
		st := &d.Remediation[i]
		if d.actsOn != "" && len(d.Nodes) == 0 && d.set.MeansAffectedNode(st.RunOn.Place) {
			st.SetRunOn(diagnosis.RunOn{Place: place, Manner: st.RunOn.Manner})
		}
	}
}
