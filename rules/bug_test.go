package rules

import (
	"testing"
)

func TestBug_RuledOutInFixedVersion(t *testing.T) {
	d := &Bug{Issue: "openziti/ziti#1", Fixed: []string{"1.6.0"}, Conclusive: False}
	for version, want := range map[string]bool{"1.5.9": false, "1.6.0": true, "v1.18.8": true, "": false, "v0.0.0": false} {
		if new(Set).RulesOut(d, version, "") != want {
			t.Errorf("RulesOut(%q) = %v, want %v", version, !want, want)
		}
	}

}
