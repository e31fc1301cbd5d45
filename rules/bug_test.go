package rules

import (
	"testing"
)

func TestBug_RuledOutInFixedVersion(t *testing.T) {
	d := &Bug{Issue: "openziti/ziti#1", Fixed: []string{"1.6.0"}, Conclusive: False}
	for version, want := range map[string]bool{"1.5.9": false, "1.6.0": true, "v1.18.8": true, "": false, "v0.0.0": false} {
		if d.RuledOut(version) != want {
			t.Errorf("RuledOut(%q) = %v, want %v", version, !want, want)
		}
	}
	if (&Bug{Fixed: d.Fixed}).RuledOut("1.6.0") {
		t.Error("a conclusive bug was ruled out")
	}
}
