package decide

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

// A diagnosis suppresses others on the nodes that log or are named in its lines, including their other processes.
func TestSuppress_OnlyOnInvolvedNodes(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: full, title: Full, category: site, severity: error, when: [{msg: disk full}], capture: {peer: peer}}
  - {id: slow, title: Slow, category: site, severity: error, when: [{msg: too slow}]}
diagnoses:
  - {id: is-full, title: Full, kind: fault, severity: error, summary: Full, cause: Full, hides: [is-slow], when: [{confidence: likely, steps: [{see: full}]}]}
  - {id: is-slow, title: Slow, kind: fault, severity: error, summary: Slow, cause: Slow, when: [{confidence: likely, steps: [{see: slow}]}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	line := func(signature, node string, more ...event.Field) *event.Match {
		return &event.Match{Signature: signature, Node: node, At: at, LastAt: at, Count: 1, Captures: more}
	}
	nodes := []diagnosis.Node{{Name: "ctrl1", ID: "a"}, {Name: "ctrl2", ID: "b"}, {Name: "ctrl1 (second.log)", ID: "a"}}
	whose := func(id string) string { return map[string]string{"b": "ctrl2"}[id] }
	for _, x := range []struct {
		name, slow string
		full       *event.Match
		want       int
	}{
		{"on the same node", "ctrl1", line("full", "ctrl1"), 1},
		{"on a second process of the node", "ctrl1 (second.log)", line("full", "ctrl1"), 1},
		{"on a node that the line names", "ctrl2", line("full", "ctrl1", event.Field{Key: "peer", Value: "b"}), 1},
		{"on another node", "ctrl2", line("full", "ctrl1"), 2},
	} {
		f := decideLogs(set, solve.Input{Matches: []*event.Match{x.full, line("slow", x.slow)}, Nodes: nodes, NodeName: whose})
		if len(f.Diagnoses) != x.want {
			t.Errorf("%s: %d diagnoses, want %d", x.name, len(f.Diagnoses), x.want)
		}
	}
}
