package plan

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/rules/solve"
)

// These recipes take the place of a repair that the logs show to be half done.
const (
	finishResetRecipe   = "recipe-finish-reset"
	finishRestoreRecipe = "recipe-finish-restore"
)

// continueRepair leaves out the part of a repair that has been done. The finding stays open until the data is back.
func (d *draft) continueRepair() {
	if d.Past() || !d.leads() || !d.set.HasBuiltinSteps(d.ID) {
		return
	}

	if name := d.emptiedSurvivor(); name != "" {
		d.replace(d.recipeSteps(finishResetRecipe, map[string]string{"node": name, "survivor": "yes"}))
		d.Advice.Summary = ""
		return
	}

	for _, claim := range d.claimsOfIncident() {
		if rest := d.restOfRepair(claim); len(rest) > 0 {
			d.replace(slices.Concat(d.stepsOnCause(claim), rest))
			d.Advice.Summary = ""
			return
		}
	}
}

// emptiedSurvivor returns the only controller that still runs after a loss of quorum, if it has been reset since, or
// "". That is how a rebuild of the cluster begins.
func (d *draft) emptiedSurvivor() string {
	isQuorumLoss := func(m *event.Match) bool {
		return m.Signature == fact.QuorumLost.ID || m.Signature == fact.QuorumUnreachable.ID
	}
	showsLoss := func(s *solve.Solution) bool { return slices.ContainsFunc(s.Required, isQuorumLoss) }
	if d.Finding.Rule == nil || !slices.ContainsFunc(d.Finding.Solutions(), showsLoss) {
		return ""
	}

	h := d.Finding.Scope.History
	running := generic.Filter(h.Now().Voters(), func(st *cluster.Status) bool { return !st.State.IsAway() })
	if len(running) != 1 {
		return ""
	}

	data := h.GenerationAt(running[0].Name, nodes.Never)
	if data.Origin != cluster.Empty || !data.From.After(d.From.Time) {
		return ""
	}
	return running[0].Name
}

// claimsOfIncident returns the open claims of the finding, and then those of its consequences.
func (d *draft) claimsOfIncident() []diagnosis.Claim {
	claims := slices.Clone(d.Claims)
	for _, effect := range d.all {
		if d.Finding.HasClaim && effect.Finding.IsConsequenceOf(d.Finding, len(d.all)) {
			claims = append(claims, effect.Claims...)
		}
	}
	return claims
}

// stepsOnCause returns the steps before a reset that remove what damaged the data, as by freeing disk space or
// upgrading. An empty start does not show that they were done.
func (d *draft) stepsOnCause(claim diagnosis.Claim) []diagnosis.Step {
	reset := slices.IndexFunc(d.Remediation, d.isHardToUndo)
	if reset < 0 || claim.Kind != diagnosis.CannotWrite && claim.Kind != diagnosis.WrongData {
		return nil
	}

	return generic.Filter(d.Remediation[:reset], func(st diagnosis.Step) bool {
		isPlainRepair := st.Purpose == diagnosis.ToRepair && st.Recipe == nil && st.Impact == ""
		return isPlainRepair || st.Upgrades != ""
	})
}

// restOfRepair returns the steps that remain if a controller has been emptied or restored since the fault, or none.
func (d *draft) restOfRepair(claim diagnosis.Claim) []diagnosis.Step {
	h := d.Finding.Scope.History
	var afterRestore []diagnosis.Step
	for i, name := range claim.Nodes {
		data := h.GenerationAt(name, nodes.Never)
		// A repair of lost data begins with an empty controller, and one that cannot start is not waiting.
		isLoss := claim.Kind.IsLoss() && h.GenerationAt(name, d.Last.Time) == data
		if isLoss || !data.From.After(d.From.Time) || h.Controller(name).LastPeriod().State.IsDown() {
			continue
		}

		wasRebuilt := data.Origin == cluster.Imported && data.Emptied != nil && data.Emptied.At.After(d.From.Time)
		switch {
		case data.Origin == cluster.Empty && claim.Kind.EndsWithReset():
			return d.stepsForEmpty(name, claim)
		case wasRebuilt && len(claim.Nodes) == 2:
			afterRestore = d.recipeSteps(finishRestoreRecipe, map[string]string{"keep": name, "node": claim.Nodes[1-i]})
		}
	}
	return afterRestore
}

// stepsForEmpty returns the steps that give an empty controller its data, from a leader or from a backup.
func (d *draft) stepsForEmpty(name string, claim diagnosis.Claim) []diagnosis.Step {
	h := d.Finding.Scope.History
	values := map[string]string{"node": name, "other": h.LeaderBesides(name)}
	if claim.Kind == diagnosis.SeparateData {
		values["compared"] = "yes"
		if choice := d.Finding.Choice(); len(choice.Sides) > 1 && (choice.Keep == "" || choice.Keep == name) {
			delete(values, "other") // it may have been emptied for the restore of its own backup
		}
	} else if h.WasAlone(name) {
		values["alone"] = "yes"
	}
	return d.recipeSteps(finishResetRecipe, values)
}
