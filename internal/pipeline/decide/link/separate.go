package link

import (
	"slices"

	"zlog/internal/pipeline/decide/finding"
)

// separateFaults changes the leads of some groups, so that each fault gets a finding of its own. A finding describes
// one fault, but a message such as "router disconnected" can lead incidents with different faults. The text of a fault
// replaces that of its lead, so any other signature in the group can lead instead. groups must be in order of their
// start.
func separateFaults(groups []*group) {
	led := map[*finding.Linked][]*group{}
	for _, g := range groups {
		led[g.Lead().Of] = append(led[g.Lead().Of], g)
	}

	described := map[*finding.Linked]*finding.Fault{} // the fault that each leading candidate reports; may be nil
	for c, all := range led {
		described[c] = reported(all).Fault
	}

	for _, g := range slices.Backward(groups) {
		if g.Fault == nil {
			continue
		}

		i := slices.IndexFunc(g.Members, func(f *finding.Failure) bool { return g.Fault.Equal(described[f.Of]) })
		if i < 0 {
			i = slices.IndexFunc(g.Members, func(f *finding.Failure) bool {
				_, leads := described[f.Of]
				return !leads && f.Of.Kind == finding.Signature
			})
		}
		if i >= 0 {
			lead := g.Members[i]
			g.Members = slices.Insert(slices.Delete(g.Members, i, i+1), 0, lead)
			described[lead.Of] = g.Fault
		}
	}
}
