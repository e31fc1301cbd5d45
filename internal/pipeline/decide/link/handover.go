package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// handOver moves to another incident the failed dials that outlast the cause of their own. A message such as "dial
// failed" is the same for every cause, so one failure can span two faults.
//
//	backend refuses   ├────────┤
//	dial failed       ├────────┼──────────┤
//	router is down          ├─────────────┤
func (n *network) handOver(groups []*group) []*group {
	for i, g := range groups {
		end := n.endOfCause(g)
		if end.IsZero() || g.last.Sub(end) <= together {
			continue
		}
		kept := slices.Clone(g.Members[:1])
		for _, f := range g.Members[1:] {
			heir := slices.IndexFunc(groups, func(o *group) bool {
				return o != g && !o.Lead().Vague && !o.start.After(f.Last) && f.Last.Sub(o.end()) <= together
			})
			if !passesErrorOn(f) || f.Last.Sub(end) <= together || heir < 0 {
				kept = append(kept, f)
				continue
			}
			before, after := n.cutter().After(f, end)
			if before != nil {
				kept = append(kept, before)
			}
			if after != nil {
				groups[heir] = newGroup(append(slices.Clone(groups[heir].Members), after)...)
			}
		}
		groups[i] = newGroup(kept...)
	}
	return groups
}

// passesErrorOn reports whether f only says that dials failed, as they do for any cause.
func passesErrorOn(f *finding.Failure) bool {
	return f.Of.Kind == finding.Signature && !f.Own && (f.Layer == rules.DialLayer || f.Vague && f.OnDemand)
}

// endOfCause returns when the failures of g that say more than that dials failed were over, or the zero time if the
// logs do not show that.
func (n *network) endOfCause(g *group) (end time.Time) {
	lead := g.Lead()
	if lead.Displaced || passesErrorOn(lead) {
		return end
	}
	for _, f := range generic.Filter(g.Members, func(f *finding.Failure) bool { return !passesErrorOn(f) }) {
		last := f.LastOccurrence()
		end = event.Later(end, last.End())
	}
	services := lead.Targets.OfKind(inventory.Service).Names()
	workedAgain := lead.OnDemand && len(services) > 0 && generic.Every(services, func(service string) bool {
		return !n.Dials.RecoveryOf(service, lead.Start, lead.Last).Dialed.IsZero()
	})
	if !workedAgain && lead.LastOccurrence().Status != diagnosis.Resolved {
		return time.Time{}
	}
	return end
}

// dropBystanders removes from the impact of each incident the services that another one accounts for, and whose hosts
// and routers it does not involve.
func dropBystanders(groups []*group) {
	for _, g := range groups {
		if len(g.core.OfKind(inventory.Controller)) > 0 && len(g.core.OfKind(inventory.Router)) == 0 {
			continue
		}
		for _, service := range g.Services.Sorted() {
			path := inventory.NewSet(service).WithProviders()
			if len(path) > 1 && !g.core.Meets(path) && slices.ContainsFunc(groups, func(o *group) bool {
				return o.core.Meets(path) && o.Services[service] && o.start.Before(g.last) && g.start.Before(o.last)
			}) {
				delete(g.Services, service)
			}
		}
	}
}
