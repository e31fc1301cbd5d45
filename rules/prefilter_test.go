package rules

import (
	"testing"

	"zlog/internal/base/multimatch"
)

// A literal shorter than MinLongLiteral makes the prefilter scan every block a second time, which costs about 0.3 CPU
// seconds per gigabyte and more for shorter or commoner literals. A new condition should have a longer literal or a
// hint, or require a level of warning or above.
func TestPack_NoShortPrefilterLiterals(t *testing.T) {
	for _, sig := range loadPack(t).Signatures {
		for i := range sig.When {
			if l := sig.When[i].requiredLiteral(); len(l) < multimatch.MinLongLiteral && !sig.When[i].requiresWarningOrCrash() {
				t.Errorf("%s: the literal %q is too short", sig.ID, l)
			}
		}
	}
}
