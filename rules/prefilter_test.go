package rules

import (
	"maps"
	"testing"

	"zlog/internal/multimatch"
)

// A literal shorter than MinLongLiteral makes the prefilter scan every block a second time, which costs about 0.3 CPU
// seconds per gigabyte and more for shorter or commoner literals. A new condition should have a longer literal or a
// hint, or require a level of warning or above.
func TestPack_ShortPrefilterLiteralsAreKnown(t *testing.T) {
	// Dial analysis needs these events and info lines.
	want := map[string]string{
		"circuit-event-created":   "circuit",
		"circuit-no-path":         "NO_PATH",
		"connection-edge-router":  "] router ",
		"dial-control-channel-up": "reconnected",
	}
	got := map[string]string{}
	for _, sig := range loadPack(t).Signatures {
		for i := range sig.When {
			if l := sig.When[i].literal(); len(l) < multimatch.MinLongLiteral && !sig.When[i].alarmsOnly() {
				got[sig.ID] += l
			}
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("short literals by signature:\n got %q\nwant %q", got, want)
	}
}
