package plan

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/logtest"
)

func TestRestoreLeaderFirst(t *testing.T) {
	// ctrl1 leads three voters until minute 2, and then holds one election after another.
	cluster := list("became-leader@ctrl1 2s", "became-follower@ctrl2 3s leader=ctrl1", "became-follower@ctrl3 3s leader=ctrl1")
	for _, name := range list("ctrl1", "ctrl2", "ctrl3") {
		cluster = append(list("started@"+name+" 0s id="+name, "configured@"+name+" 1s servers=["+logtest.ThreeVoters+"]"), cluster...)
	}
	cluster = append(cluster, "became-follower@ctrl1 2", "became-candidate@ctrl1 125s 600s 5s")

	stopped := func(name string) string { return "stopping@" + name + " 2; stopped@" + name + " 2" }
	runsUnreached := func(name string) string {
		return "became-candidate@" + name + " 125s 600s 5s; unreachable@ctrl1 121s 600s 5s peer=" + name + " why=timeout"
	}
	planned := func(lines ...string) string {
		inCluster := func(d *draft) { d.Finding.Scope.History = newHistory(slices.Concat(cluster, lines)...) }
		return after((*draft).restoreLeaderFirst)("failed 0", inCluster, having(step{Do: "Add.", Does: diagnosis.AddMember}))
	}

	check(t, []row{
		{"both are stopped", planned(stopped("ctrl2"), stopped("ctrl3")), "Bring back ctrl2 and ctrl3. Add."},
		{"one runs", planned(stopped("ctrl2"), runsUnreached("ctrl3")), "Bring back ctrl2. Add."},
		{"both run", planned(runsUnreached("ctrl2"), runsUnreached("ctrl3")), "Repair the elections. Add."},
		{"there is a leader again", planned(stopped("ctrl2"), "became-leader@ctrl1 601s", "noise@ctrl1 12"), "Add."},
	})
}

func TestFirstInNeedOfLeader(t *testing.T) {
	recipe := &diagnosis.Recipe{ID: "recipe-join"}
	add := step{Does: diagnosis.AddMember}

	check(t, []row{
		{"in a recipe", firstInNeedOfLeader([]step{{Recipe: recipe}, {Recipe: recipe, Does: diagnosis.AddMember}}), 0},
		{"after a recipe", firstInNeedOfLeader([]step{{Recipe: recipe}, add}), 1},
		{"after a start", firstInNeedOfLeader([]step{{Does: diagnosis.StartProcess}, add}), -1},
	})
}
