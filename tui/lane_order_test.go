package tui

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestChooseLanes(t *testing.T) {
	r := &diagnosis.Result{}
	for _, name := range strings.Fields("app ctrl1 ctrl2 ctrl3 er1 er2 laptop") {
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
	for _, test := range []struct {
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
	} {
		var got []string
		for _, l := range chooseLanes(rankLanes(r, test.root), test.room) {
			got = append(got, l.Node)
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: got %v, want %s", test.name, got, test.want)
		}
	}
}

func TestCountLanesWorthShowing(t *testing.T) {
	for states, want := range map[string]int{
		"up up up up up": 2, "up up down up up": 3, "up up up leader up": 4, "up up up up down": 2, "up up up up": 4,
	} {
		var lanes []rankedLane
		for state := range strings.FieldsSeq(states) {
			lanes = append(lanes, rankedLane{Lane: &diagnosis.Lane{Spans: []diagnosis.Span{{State: state}}}})
		}
		if got := countLanesWorthShowing(lanes, 2, 4); got != want {
			t.Errorf("%s: got %d, want %d", states, got, want)
		}
	}
}
