package link

import (
	"os"
	"slices"
	"testing"

	"zlog/internal/pipeline/builtin"
)

// A row whose fault has no text would be skipped silently.
func TestExplanations_HaveTextsInThePack(t *testing.T) {
	set, err := builtin.Load(os.DirFS("../../../.."), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range slices.Concat(explanations, observations) {
		if x.fault != "" && set.FaultText(x.fault) == nil {
			t.Errorf("pack/shared/network.yaml has no fault %q", x.fault)
		}
	}
}
