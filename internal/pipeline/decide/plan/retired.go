package plan

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
)

// retiredRecipe replaces the plan that would start a controller which was removed from its cluster.
const retiredRecipe = "recipe-leave-retired"

// keepRetiredRecipe begins the plan of a fault that a retirement resolved.
const keepRetiredRecipe = "recipe-keep-retired"

// leaveRetiredStopped keeps a plan from starting a removed member, unless the plan also adds it back. If the finding is
// only about such members, nothing else is worth repairing either.
func (d *draft) leaveRetiredStopped() {
	h := d.Finding.Scope.History
	addsMember := func(st diagnosis.Step) bool { return st.Calls(diagnosis.AddMember) }
	choosesData := len(d.Finding.Choice().Sides) > 0 // a removed member may have the data to keep
	if !h.HasRemovals() || choosesData || slices.ContainsFunc(d.Remediation, addsMember) {
		return
	}

	areRetired := func(nodes []string) bool { return len(nodes) > 0 && generic.Every(nodes, h.IsRetired) }
	kinds := d.kindsOfPlaces()
	startsRetired := func(st diagnosis.Step) bool {
		hosts := st.RunOn.Hosts
		if st.RunOn.Place == "" || d.meansOwnNodes(st.RunOn.Place, kinds) {
			hosts = d.Nodes
		}
		return bringsBack(st) && areRetired(hosts)
	}
	if !slices.ContainsFunc(d.Remediation, startsRetired) {
		return
	}

	place := d.placeToSearch()
	if len(place) == 0 {
		place = d.Nodes
	}
	if !areRetired(place) {
		d.Remediation = slices.DeleteFunc(d.Remediation, startsRetired)
		return
	}
	d.replace(d.recipeSteps(retiredRecipe, map[string]string{"retired": listNames(place)}))
}

// warnOfRetired says, of a fault that ended only with the retirement of its controller, that it was not repaired.
func (d *draft) warnOfRetired() {
	if ending := d.Finding.Ending(); ending != nil && ending.IsRetirement && d.leads() {
		d.prepend(d.recipeSteps(keepRetiredRecipe, map[string]string{"retired": ending.Node})...)
	}
}
