package plan

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestPartsCommand_NeedsLastingNumber(t *testing.T) {
	ofLast := func(steps ...step) string {
		diagnosis.NumberSteps(steps)
		steps[len(steps)-1].Mark = "c0de"
		return partsCommand(steps, len(steps)-1, Input{Arguments: "a.log"})
	}
	other, asks := step{}.WithCase("it is new"), step{Does: diagnosis.ShowPlan}
	otherwise := asks.WithCase("otherwise")

	check(t, []row{
		{"any step", ofLast(step{}, step{}), "zlog --step 2@c0de a.log"},
		{"an alternative that needs the version", ofLast(other, otherwise), "zlog --step 1b@c0de --ziti-version <version> a.log"},
		{"a step that needs it may become several", ofLast(asks), ""},
		{"another step needs it too", ofLast(asks, other, otherwise), ""},
		{"it may remove an earlier step", ofLast(step{Versions: "<2.0"}, other, otherwise), ""},
	})
}
