package rules

import (
	"slices"
	"testing"
)

func TestAllIDs_FaultKeepsItsFormerName(t *testing.T) {
	if got := loadPack(t).AllIDs("hostname-unknown"); !slices.Contains(got, "dns-resolver-failing") {
		t.Errorf("got %q, want dns-resolver-failing among them", got)
	}
}
