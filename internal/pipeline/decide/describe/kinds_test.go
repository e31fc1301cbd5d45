package describe

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

func TestWithKinds_GivesAFileNameOneRole(t *testing.T) {
	const name = "before" + diagnosis.NameMark
	nodes := []diagnosis.Node{{Name: name, Kind: diagnosis.Router, Sources: []string{"before.txt"}, Unnamed: true}}
	scope := finding.NewScope(testRules(), solve.Input{Nodes: nodes})
	routers := inventory.Set{}
	for _, c := range [][2]string{{name, "The router in before.txt"}, {"er1", "Routers before.txt and er1"}} {
		routers.Add(&inventory.Entity{Kind: inventory.Router, Name: c[0]})
		d := diagnosis.Diagnosis{Headline: upperKind(withKinds(scope, routers))}
		if got := diagnosis.ForPeople(&diagnosis.Result{Nodes: nodes}, d).Headline; got != c[1] {
			t.Errorf("got %q, want %q", got, c[1])
		}
	}
}

func TestWithKinds_ApplicationIsNoTunneler(t *testing.T) {
	for kind, want := range map[diagnosis.Kind]string{diagnosis.Client: "client c1", diagnosis.Tunneler: "tunneler c1"} {
		scope := finding.NewScope(testRules(), solve.Input{Nodes: []diagnosis.Node{{Name: "c1", Kind: kind}}})

		got := withKinds(scope, inventory.NewSet(&inventory.Entity{Kind: inventory.Tunneler, Name: "c1"}))

		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
