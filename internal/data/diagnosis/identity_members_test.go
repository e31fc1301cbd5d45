package diagnosis

import (
	"slices"
	"testing"
)

func TestIdentity_NamesMemberByItsAddress(t *testing.T) {
	table := &MemberTable{Members: []Member{
		{Name: "ctrl1", Address: "tls:one.test:6262"},
		{Name: "ctrl2", Address: "tls:shared.test:6262"}, {Name: "ctrl3", Address: "tls:shared.test:6263"},
	}}
	for place, want := range map[string]string{
		"one.test": "ctrl1", "shared.test:6263": "ctrl3", "shared.test": "shared.test", "one": "one",
	} {
		d := Diagnosis{Members: table, Place: []string{place}}
		if got := d.Identity().Members; !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %v, want %s", place, got, want)
		}
	}
}
