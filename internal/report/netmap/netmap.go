// Package netmap lays out the map of an incident for wide and narrow screens, and says in words what it shows.
package netmap

import "zlog/internal/data/diagnosis"

// The widths of the two drawings, in pixels.
const (
	WideWidth   = 1040
	NarrowWidth = 340
)

// Picture is an incident map with everything that the page shows around it.
type Picture struct {
	Drawings  []mapDrawing
	Label     string          // the text alternative of a drawing
	Sentences []string        // the whole map as text
	Legend    map[string]bool // the symbols that occur
	Past      bool
}

// Draw lays out a map. notes has a remark for some nodes, by name, and past says that the incident is over.
func Draw(m *diagnosis.IncidentMap, notes map[string]string, past bool) *Picture {
	g := groupMap(m, notes)
	p := &Picture{
		Drawings: []mapDrawing{layoutWideMap(g), layoutNarrowMap(g)}, Sentences: describeMap(m),
		Legend: map[string]bool{}, Past: past,
	}
	p.Label = "Incident map. " + p.Sentences[0]

	for _, b := range g.boxes {
		p.Legend[string(b.state)] = true
		p.Legend["others"] = p.Legend["others"] || b.others > 0
		p.Legend["nolog"] = p.Legend["nolog"] || b.noLog
	}
	for _, e := range g.edges {
		p.Legend[string(e.state)+"Line"] = true
		p.Legend["grouped"] = p.Legend["grouped"] || len(g.boxes[e.from].names)+len(g.boxes[e.to].names) > 2
	}
	return p
}
