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

// The prereleases of 2.0.0 have its module path too.
func TestBug_ModulePathDoesNotRuleOutPrerelease(t *testing.T) {
	set := &Set{}
	set.clues.Versions = Terms{{Name: ">=2.0", Value: "ziti/v2/"}}
	for _, c := range []struct {
		bug  Bug
		want bool
	}{
		{Bug{Fixed: []string{"2.0.0"}}, false},
		{Bug{Fixed: []string{"1.6.9"}}, true},
		{Bug{Fixed: []string{"2.0.0"}, Conclusive: False}, true},
	} {
		c.bug.Product = "OpenZiti"
		if got := set.RulesOut(&c.bug, "", "github.com/openziti/ziti/v2/controller.Run()"); got != c.want {
			t.Errorf("%+v: ruled out = %v", c.bug, got)
		}
	}
}
