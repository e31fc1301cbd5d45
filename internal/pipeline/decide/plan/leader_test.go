package plan

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestFirstInNeedOfLeader(t *testing.T) {
	recipe := &diagnosis.Recipe{ID: "recipe-join"}
	add := step{Does: diagnosis.AddMember}

	check(t, []row{
		{"in a recipe", firstInNeedOfLeader([]step{{Recipe: recipe}, {Recipe: recipe, Does: diagnosis.AddMember}}), 0},
		{"after a recipe", firstInNeedOfLeader([]step{{Recipe: recipe}, add}), 1},
		{"after a start", firstInNeedOfLeader([]step{{Does: diagnosis.StartProcess}, add}), -1},
	})
}
