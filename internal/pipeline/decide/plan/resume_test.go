package plan

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestWithoutOfferedRemoval_KeepsRemovalOfNamedMember(t *testing.T) {
	guard := diagnosis.Step{
		Do:            "Check.",
		StandardGuard: diagnosis.RemoveMember,
	}
	offered := diagnosis.Step{
		Do:     "Remove.",
		Hazard: diagnosis.RemoveMember,
	}
	named := offered
	named.Member = "ctrl2"
	start := diagnosis.Step{Do: "Start."}

	for name, c := range map[string]struct{ steps, want []diagnosis.Step }{
		"any member":   {list(start, guard, offered), list(start)},
		"named member": {list(start, guard, named), list(start, guard, named)},
	} {
		if got, want := instructions(withoutOfferedRemoval(c.steps)), instructions(c.want); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}
