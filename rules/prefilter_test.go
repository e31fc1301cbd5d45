package rules

import (
	"testing"

	"zlog/internal/multimatch"
)

// A single literal shorter than minLongLiteral would make the prefilter scan every block twice. Such a condition must
// also require a level of warning or above.
func TestPack_HasNoShortPrefilterLiterals(t *testing.T) {
	ids := map[string]bool{}
	for _, sig := range loadPack(t).Signatures {
		for i := range sig.When {
			ids[sig.ID] = true
			if l := sig.When[i].literal(); len(l) < multimatch.MinLongLiteral && !sig.When[i].alarmsOnly() {
				t.Errorf("%s: the prefilter must look for %q", sig.ID, l)
			}
		}
	}
	if len(ids) < 300 {
		t.Errorf("%d signatures", len(ids))
	}
}
