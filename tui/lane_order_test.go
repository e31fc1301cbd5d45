package tui

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestChooseLanes(t *testing.T) {
	r := &diagnosis.Result{}
	for name := range strings.FieldsSeq("app ctrl1 ctrl2 ctrl3 er1 er2 laptop") {
		n := diagnosis.Node{Name: name}
		if strings.HasPrefix(name, "ctrl") {
			n.Kind = diagnosis.Controller
		}
		spans := map[string][]diagnosis.IncidentSpan{
			"er2":    {{Finding: "site", Part: diagnosis.AtFault}},
			"laptop": {{Finding: "site", Part: diagnosis.AffectedClient}},
			"app":    {{Finding: "hosting", Part: diagnosis.AffectedHost}},
		}
		r.Nodes, r.Timeline.Lanes = append(r.Nodes, n), append(r.Timeline.Lanes, diagnosis.Lane{Node: name, Incidents: spans[name]})
	}

	link := func(d diagnosis.Diagnosis, effects ...*chainLink) *chainLink {
		return &chainLink{finding: &d, effects: effects}
	}
	site := link(diagnosis.Diagnosis{ID: "site", Nodes: []string{"er1"}}, link(diagnosis.Diagnosis{Nodes: []string{"ctrl2"}}))
	hosting := link(diagnosis.Diagnosis{ID: "hosting", Nodes: []string{"ctrl1", "ctrl2", "ctrl3"}})

	tests := []struct {
		name string
		root *chainLink
		room int
		want string
	}{
		{"uninvolved nodes are left out", site, 5, "er2 er1 laptop ctrl2"},
		{"all nodes fit", site, 7, "er2 er1 laptop ctrl2 app ctrl1 ctrl3"},
		{"an affected node gets the last lane", hosting, 3, "ctrl1 ctrl2 app"},
		{"a controller has peers", link(diagnosis.Diagnosis{Nodes: []string{"ctrl3"}}), 5, "ctrl3 ctrl1 ctrl2"},
		{"no incident", nil, 4, "ctrl1 ctrl2 ctrl3 app"},
		{"no room", site, 0, ""},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			m := New(Options{})
			m.answer.lanes = rankLanes(r, test.root)
			for _, l := range m.chooseStripRows(test.room, sampleStart, sampleStart).nodes {
				got = append(got, l.Node)
			}

			if strings.Join(got, " ") != test.want {
				t.Errorf("got %v, want %s", got, test.want)
			}
		})
	}
}
