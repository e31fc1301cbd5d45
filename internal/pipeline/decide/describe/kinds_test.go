package describe

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

func TestWithKinds_ApplicationIsNoTunneler(t *testing.T) {
	for kind, want := range map[diagnosis.Kind]string{diagnosis.Client: "client c1", diagnosis.Tunneler: "tunneler c1"} {
		scope := finding.NewScope(testRules(), solve.Input{Nodes: []diagnosis.Node{{Name: "c1", Kind: kind}}})

		got := withKinds(scope, inventory.NewSet(&inventory.Entity{Kind: inventory.Tunneler, Name: "c1"}))

		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
