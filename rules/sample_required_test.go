package rules

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// exemptFromSamples lists the built-in texts signatures that have no sample. Do not add to it.
const exemptFromSamples = "testdata/signatures-without-samples.txt"

func TestPack_NewTextsSignaturesHaveSamples(t *testing.T) {
	data, err := os.ReadFile(exemptFromSamples)
	if err != nil {
		t.Fatal(err)
	}
	exempt := strings.Fields(string(data))
	for _, sig := range loadPack(t).Signatures {
		if len(sig.Texts) > 0 && len(sig.Samples.Get().Match) == 0 && !slices.Contains(exempt, sig.ID) {
			t.Errorf("%s: rule %q: %s", sig.Position(), sig.ID, missingSampleMessage)
		}
	}
}
