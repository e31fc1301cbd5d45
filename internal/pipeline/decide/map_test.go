package decide

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/solve"
)

func TestMap_HasEveryRouterThatLogsTheFailingDials(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: episodeRules}, {Name: "b.yaml", Text: `
diagnoses:
  - {id: outage, title: Outage, layer: dial, program: any, kind: fault, severity: error, summary: Dials fail.,
     cause: No host., remedy: [{do: Start it.}], evidence: [no-server],
     when: [{confidence: likely, steps: [{see: no-host}]}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	lines := logLines(t, "no-host@r1 1h 2h 1m", "no-server@r2 1h 2h 1m")
	in := solve.Input{Matches: lines, NodeName: func(name string) string { return name },
		End: func(string) time.Time { return lines[len(lines)-1].At }}
	for _, name := range []string{"r1", "r2", "r3"} {
		in.Nodes = append(in.Nodes, diagnosis.Node{Name: name, Kind: diagnosis.Router})
	}
	d := decideLogs(set, in).Diagnoses[0]
	if d.Map == nil || !slices.ContainsFunc(d.Map.Elements, func(e diagnosis.MapElement) bool { return e.Name == "r2" }) {
		t.Errorf("%s has the map %+v, which lacks r2", d.ID, d.Map)
	}
}
