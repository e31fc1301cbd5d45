package diagnosis

import (
	"strings"
	"testing"
)

func TestNumberSteps(t *testing.T) {
	step := func(outline Outline, condition string) Step {
		if outline.Level > 0 {
			outline.OwnCase = condition
		}
		return Step{Do: "Act.", Outline: outline}.WithCase(condition)
	}
	plan := []Step{
		step(Outline{}, "to keep a"),
		step(Outline{Replaces: RestOfRepair, Procedure: 1}, "to keep b"),
		step(Outline{Level: 1}, ""),
		step(Outline{Level: 1}, ""),
		step(Outline{}, ""),
		step(Outline{Level: 1, IsOptional: true, Replaces: RestOfProcedure}, ""),
		step(Outline{Level: 2}, ""),
		step(Outline{Level: 1, SameAs: 1}, "it is old"),
		step(Outline{Level: 1}, Otherwise),
		{Do: "Wait."},
		{Do: "Confirm.", Purpose: ToConfirm},
	}

	NumberSteps(plan)
	NumberSteps(plan) // which must change nothing

	var got strings.Builder
	for _, st := range plan {
		got.WriteString("\n" + strings.TrimSpace(st.Number+" "+st.Do+" "+st.Next))
	}
	const want = `
1a To keep a, act.
1b To keep b, act. Afterward, skip to step 4.
1b.1 To keep b, act.
1b.2 To keep b, act. Afterward, skip to step 4.
2 Act.
2.1 Act. Afterward, skip to step 3.
2.1.1 If step 2.1 applies, act. Afterward, skip to step 3.
2.2a If it is old, act. Follow steps 1b.1 to 1b.2.
2.2b Otherwise, act.
3 Wait.
4 Confirm.`
	if got.String() != want {
		t.Errorf("got%s\nwant%s", &got, want)
	}
}

func TestNumberSteps_OtherwiseWithinOtherwise(t *testing.T) {
	part := func(condition, do string) Step {
		return Step{Do: do, Level: 1, OwnCase: condition}.WithCase(condition)
	}
	steps := []Step{
		Step{Do: "Wait."}.WithCase("it is new"), Step{Do: "Reissue it."}.WithCase(Otherwise),
		part("it has data", "Reset it."), part(Otherwise, "Start it."),
	}

	NumberSteps(steps)
	NumberSteps(steps)
	if got := steps[3].InProcedure(); got.Do != "Otherwise, start it." || got.Number != "1b.1b" {
		t.Errorf("step %s is %q", got.Number, got.Do)
	}
}
