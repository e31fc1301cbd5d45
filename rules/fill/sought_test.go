package fill_test

import (
	"testing"

	"zlog/rules/fill"
)

func TestCommandFor_FilterWithoutValue(t *testing.T) {
	value := func(name string) string { return map[string]string{"id": "ID7"}[name] }
	known := func(_ fill.Entity, _, v string) fill.Known { return fill.Known{ID: v} }
	for command, want := range map[string]fill.Entity{
		`ziti edge list identities 'name="{client|the name}"'`:                     fill.Identity,
		`ziti edge list identities 'name="{client|the name}" or id="{id|the ID}"'`: fill.NoEntity,
		`ziti edge create identity {client|a new name}`:                            fill.NoEntity,
	} {
		if _, got := fill.CommandFor(command, value, known); got != want {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}
