package plan

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/cluster"
)

// leaderRecipe has the step that precedes those which need a leader, if the plan does not restore one.
const leaderRecipe = "recipe-restore-leader"

// needLeader are the actions that only a leader can perform.
const needLeader = diagnosis.AddMember | diagnosis.RemoveMember | diagnosis.TransferLeader

// restoreLeaderFirst makes sure that, in a cluster without a leader, a step that restores one precedes any that needs
// one.
func (d *draft) restoreLeaderFirst() {
	loss := d.Finding.Scope.History.LostQuorum()
	at := firstInNeedOfLeader(d.Remediation)
	if loss == nil || at < 0 || d.Past() {
		return
	}

	// A voter that provably runs needs no bringing back, even if the others miss it, as with too short timeouts.
	away := generic.Filter(loss.Members, func(st *cluster.Status) bool { return st.State.IsAway() })
	values := map[string]string{"missing": listNames(cluster.Names(away))}
	d.Remediation = slices.Insert(d.Remediation, at, d.recipeSteps(leaderRecipe, values)...)
}

// firstInNeedOfLeader returns where the first step that needs a leader begins, with its choice or its recipe. It
// returns -1 if there is none, or an earlier step brings back a controller.
func firstInNeedOfLeader(steps []diagnosis.Step) int {
	for i, st := range steps {
		restores := func(earlier diagnosis.Step) bool {
			isOtherAlternative := earlier.Case != "" && earlier.Case != st.Case
			return !isOtherAlternative && bringsBack(earlier)
		}
		if !st.Calls(needLeader) || slices.ContainsFunc(steps[:i], restores) {
			continue
		}

		for i > 0 && (diagnosis.InSameChoice(steps[i-1].Case, steps[i].Case) || steps[i-1].SharesRecipeWith(steps[i])) {
			i--
		}
		return i
	}
	return -1
}
