package summary

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
)

// planWithChoice returns a backup, a choice whose second alternative has some parts, and a reset with two.
func planWithChoice(secondCase string, parts int) []diagnosis.Step {
	part := diagnosis.Step{Do: "Run it.", Level: 1}
	steps := slices.Concat(
		[]diagnosis.Step{
			{Do: "Back up.", Command: "nsenter -m ziti agent controller snapshot-db"},
			diagnosis.Step{Do: "Continue with the next step."}.WithCase("to keep it"),
			diagnosis.Step{Do: "Restore it."}.WithCase(secondCase),
		},
		slices.Repeat([]diagnosis.Step{part}, parts),
		[]diagnosis.Step{{Do: "Reset it."}, part, part},
	)
	diagnosis.NumberSteps(steps)
	return steps
}

func labelsOf(items []Item) string {
	return strings.Join(generic.Map(items, func(i Item) string { return i.Position.Label() }), " ")
}

func TestSplitBranches_LongAlternativeFollowsThePlan(t *testing.T) {
	path, branches := SplitBranches(StepItems(planWithChoice("to go back", 6)))
	if got := labelsOf(path); got != "1 2 2a 2b 3 3.1 3.2" || len(branches) != 1 {
		t.Fatalf("the path is %s, with %d branches", got, len(branches))
	}

	for text, ending := range map[string]string{
		path[2].Text:              "continue with step 3.",
		path[3].Text:              `See "If you chose 2b" below.`,
		branches[0].Items[5].Text: "Afterward, continue with step 3.",
	} {
		if !strings.HasSuffix(text, ending) {
			t.Errorf("%q does not end with %q", text, ending)
		}
	}
}

func TestSplitBranches_ShortAlternativeAndOtherwiseStay(t *testing.T) {
	for condition, parts := range map[string]int{"to go back": 2, diagnosis.Otherwise: 6} {
		if _, branches := SplitBranches(StepItems(planWithChoice(condition, parts))); len(branches) > 0 {
			t.Errorf("%q with %d parts is a branch", condition, parts)
		}
	}
}

func TestOneStep_BeginsWithWhatLeadsToIt(t *testing.T) {
	for number, want := range map[string]string{
		"2": "1; 2 2a 2b 2b.1 2b.2", "2b.2": "1 2b.1; 2b 2b.2", "3": "1 2a or 2b; 3 3.1 3.2", "3.2": "1 2a or 2b 3.1; 3 3.2",
	} {
		sections := OneStep(planWithChoice("to go back", 2), number)
		earlier := generic.Map(sections[0].Items, func(i Item) string { return i.Label })
		if got := strings.Join(earlier, " ") + "; " + labelsOf(sections[1].Items); got != want {
			t.Errorf("step %s shows %s, want %s", number, got, want)
		}
		if strings.Contains(sections[1].Note, "nsenter") {
			t.Errorf("step %s explains the command of another step", number)
		}
	}
}

func TestOneStep_OmitsAnAlternativeThatSkipsIt(t *testing.T) {
	steps := planWithChoice("to go back", 2)
	steps[2].Replaces = diagnosis.RestOfRepair
	if earlier := OneStep(steps, "3")[0].Items; len(earlier) != 2 {
		t.Errorf("want only steps 1 and 2a, got %v", earlier)
	}
}
