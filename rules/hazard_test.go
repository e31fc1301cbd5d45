package rules

import (
	"strings"
	"testing"
)

const guardedPack = `
version: 1
actions: [{name: wipe, command: wipe, does: reset}]
recipes:
  - {id: recipe-guard-reset, title: Guard, steps: [{check: unused, command: ls, expect: none, guards: [reset, stop]}]}
  - {id: recipe-reset, title: Reset, steps: [{recipe: recipe-guard-reset}, {do: stop, impact: stop}, {do: wipe, command: "@wipe"}]}
`

func TestGuardHazards(t *testing.T) {
	const own = "check: own, command: ls, expect: none, guards: [reset, stop]"
	const stopA, stopB = "do: a, impact: stop, member: a", "do: b, impact: stop, member: b"
	tests := []struct {
		name, steps, want string
		isUsers           bool
	}{
		{"a cheap step", "{do: restart, command: systemctl restart x}", "restart", false},
		{"an exempt step", "{do: a, impact: stop, unguarded: it has crashed}", "a", false},
		{"each voter", "{" + stopA + "}, {" + stopA + "}, {" + stopB + "}", "a!; a!; b!", false},
		{"its own warning", "{" + stopA + ", cluster-warning: Mind the others.}", "a", false},
		{"each reset", "{recipe: recipe-reset}, {recipe: recipe-reset}", "unused; stop; wipe; unused; stop; wipe", false},
		{"a rule's own check", "{" + own + "}, {recipe: recipe-reset}", "own; stop; wipe", false},
		{"in the same alternative", "{case: x, " + own + "}, {case: x, " + stopA + "}", "If x, own; If x, a", false},
		{"in another", "{case: x, " + own + "}, {case: z, " + stopA + "}", "If x, own; If z, a!", false},
		{"in an earlier choice", "{case: x, " + own + "}, {" + stopA + "}", "If x, own; a!", false},
		{"for some versions", "{versions: <2.0, " + own + "}, {" + stopA + "}", "own; a!", false},
		{"a user's command", "{do: wipe, command: '@wipe'}", "wipe", true},
		{"a user's call of a recipe", "{recipe: recipe-reset}", "unused; stop; wipe", true},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			plan := "version: 1\nrecipes: [{id: plan, title: Plan, steps: [" + test.steps + "]}]"
			set, err := Load([]File{
				{Name: "pack", Text: guardedPack, Builtin: true}, {Name: "plan", Text: plan, Builtin: !test.isUsers},
			}, nil)
			if err != nil {
				t.Fatal(err)
			}

			var instructions []string
			for _, st := range set.ExpandSteps(set.Recipe("plan").Steps.Get()) {
				if strings.Contains(st.Danger, "quorum") {
					st.Do += "!"
				}
				instructions = append(instructions, st.Do)
			}

			if got := strings.Join(instructions, "; "); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
