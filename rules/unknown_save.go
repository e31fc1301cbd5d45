package rules

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// SavedUnknowns is the serializable form of Unknowns.
type SavedUnknowns struct {
	Groups []savedGroup `json:"groups,omitempty"`
	Lost   int          `json:"lost,omitempty"`
}

type savedGroup struct {
	Group  UnknownGroup `json:"group"`
	Stream string       `json:"stream,omitempty"`
	Places [][2]string  `json:"places"` // sources and streams
}

// Save returns a copy of the groups.
func (u *Unknowns) Save() SavedUnknowns {
	out := SavedUnknowns{Lost: u.lost}
	for _, key := range textutil.SortedKeys(u.groups) {
		g := u.groups[key]
		var places [][2]string
		for p := range g.nodes {
			places = append(places, [2]string{p.source, p.stream})
		}
		slices.SortFunc(places, func(a, b [2]string) int { return slices.Compare(a[:], b[:]) })

		saved := savedGroup{*g, g.stream, places}
		saved.Group.Node = diagnosis.Unmarked(g.Node)
		saved.Group.Nodes = generic.Map(g.Nodes, diagnosis.Unmarked)
		out.Groups = append(out.Groups, saved)
	}
	return out
}

// Restore loads saved groups into an empty collection, except those whose first line isKnown to the current rules.
func (u *Unknowns) Restore(saved SavedUnknowns, isKnown func(text string) bool) {
	u.lost = saved.Lost
	for _, s := range saved.Groups[:min(len(saved.Groups), maxTemplates)] {
		g := s.Group
		if isKnown(g.Text) {
			continue
		}

		g.stream = s.Stream
		g.nodes = map[streamKey]bool{}
		for _, p := range s.Places {
			g.nodes[streamKey{p[0], p[1]}] = true
		}
		u.groups[string([]byte{byte(g.Severity)})+g.Template] = &g
	}
}
