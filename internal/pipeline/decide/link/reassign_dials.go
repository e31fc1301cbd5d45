package link

import (
	"slices"

	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
)

// reassignDials moves the failed dials that outlast the cause of their own incident to another that was then under way.
func (n *network) reassignDials(groups []*group) []*group {
	for i, g := range groups {
		kept := slices.Clone(g.Members)
		isCut := false
		for _, o := range n.cutter().AtEndOfCause(&g.Incident, g.last) {
			last := o.Whole.Last
			heir := slices.IndexFunc(groups, func(h *group) bool {
				wasUnderWay := !h.start.After(last) && last.Sub(h.end()) <= together
				return h != g && !h.Lead().Vague && wasUnderWay
			})
			if heir < 0 {
				continue
			}

			groups[heir] = newGroup(append(slices.Clone(groups[heir].Members), o.After)...)
			kept[slices.Index(kept, o.Whole)] = o.Before
			isCut = true
		}

		if isCut {
			groups[i] = newGroup(slices.DeleteFunc(kept, func(f *finding.Failure) bool { return f == nil })...)
		}
	}
	return groups
}

// dropUnrelatedServices removes from the impact of each incident the services that another one accounts for, and whose
// hosts and routers it does not involve.
func dropUnrelatedServices(groups []*group) {
	for _, g := range groups {
		if len(g.core.OfKind(inventory.Controller)) > 0 && len(g.core.OfKind(inventory.Router)) == 0 {
			continue
		}

		for _, service := range g.Services.Sorted() {
			path := inventory.NewSet(service).WithProviders()
			if len(path) > 1 && !g.core.Intersects(path) && slices.ContainsFunc(groups, func(o *group) bool {
				return o.core.Intersects(path) && o.Services[service] && o.start.Before(g.last) &&
					g.start.Before(o.last)
			}) {
				delete(g.Services, service)
			}
		}
	}
}
