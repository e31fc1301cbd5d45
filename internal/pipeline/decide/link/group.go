package link

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
)

// A group is an incident while it is being assembled.
type group struct {
	finding.Incident
	start, last time.Time
	onsets      []time.Time   // of its failures, in order; dials fail for any cause, so they count only as the lead
	firstEnd    time.Time     // what end returned when the group was formed, for the strength of every pair
	lastTurn    *group        // the last incident of its schedule; nil without a schedule
	core        inventory.Set // the nodes and services that its earliest layers are about
	reach       inventory.Set // core, and the nodes that the core depends on

	related []*finding.Linked // those of its candidates that a relation has linked to another

	number        int        // identifies the group during one call of merge
	groupingTable []strength // how strongly each other group explains this group, by number
}

// newGroup returns the group of some failures, with its lead first. The lead is the first failure in precedence that
// did not begin long after the others, or the failure that the relations name as its cause.
func newGroup(members ...*finding.Failure) *group {
	g := &group{Members: members, core: inventory.Set{}}
	slices.SortStableFunc(g.Members, precedence)

	dated := datedMembers(members)
	onset := earliest(dated, func(f *finding.Failure) bool { return !f.Vague })
	g.start = earliest(dated, func(f *finding.Failure) bool { return onset.Sub(f.Start) <= lag })

	// An effect never precedes its cause, unless the cause shows only on demand or takes time to be noticed.
	i := slices.IndexFunc(members, func(f *finding.Failure) bool {
		exits := f.Of.Symptom && (f.Own || f.Of.Severity == diagnosis.Critical)
		// A process that exits minutes into an outage was probably restarted, and failed to start because of it.
		if exits && f.Start.Sub(g.start) > together && !f.Displaced {
			return false
		}
		mayShowLate := f.Own || f.OnDemand || f.Layer.Depth() <= diagnosis.RaftLayer.Depth()
		return f.Start.Sub(onset) <= lag || mayShowLate || f.Displaced || beganUnseen(f, members)
	})
	lead := members[max(i, 0)]
	if i := slices.IndexFunc(members, func(f *finding.Failure) bool { return saysWhy(f, lead) }); i >= 0 {
		lead = members[i]
	}
	lead = originOf(lead, members)
	g.Members = slices.Insert(slices.DeleteFunc(members, func(f *finding.Failure) bool { return f == lead }), 0, lead)

	for _, f := range dated {
		g.last = event.Later(g.last, f.Last)
	}
	for _, f := range g.Members {
		if c := f.Of; (c.Origin != nil || len(c.Explains) > 0) && !slices.Contains(g.related, c) {
			g.related = append(g.related, c)
		}
		if f.Layer != diagnosis.DialLayer || f == lead {
			g.onsets = append(g.onsets, f.Start)
		}
		if f.Layer.Depth() <= max(lead.Layer.Depth(), diagnosis.TrustLayer.Depth()) {
			maps.Copy(g.core, f.Targets)
			maps.Copy(g.core, involvedObservers(f))
		}
	}

	slices.SortFunc(g.onsets, time.Time.Compare)
	g.reach = g.core.WithProviders()
	g.firstEnd = g.end()
	return g
}

// datedMembers returns the failures whose times can be trusted, or all of them if there are none.
func datedMembers(all []*finding.Failure) []*finding.Failure {
	if dated := slices.DeleteFunc(slices.Clone(all),
		func(f *finding.Failure) bool { return f.Displaced }); len(dated) > 0 {
		return dated
	}
	return slices.Clone(all)
}

// earliest returns the first start among the failures for which counts is true or, if there are none, among all.
func earliest(all []*finding.Failure, counts func(*finding.Failure) bool) time.Time {
	return slices.MinFunc(all, func(a, b *finding.Failure) int {
		return cmp.Or(generic.Btoi(!counts(a))-generic.Btoi(!counts(b)), a.Start.Compare(b.Start))
	}).Start
}

// involvedObservers returns the observers of f that may themselves be at fault. A controller that reports a failing
// peer is only a witness, and so is any node that passes on the error of a dial.
func involvedObservers(f *finding.Failure) inventory.Set {
	switch {
	case f.Layer.Depth() <= diagnosis.RaftLayer.Depth():
		return f.Observers
	case f.Of.Kind == finding.Rule && f.Layer == diagnosis.EdgeLayer: // the client itself has no router
		return f.Observers.OfKind(inventory.Tunneler)
	case len(f.Targets.OfKind(inventory.Service)) > 0 && (f.Layer == diagnosis.DialLayer || f.Of.Kind == finding.Rule):
		return nil
	case len(f.Targets) == 0:
		return f.Observers
	}
	return f.Observers.Without(f.Observers.OfKind(inventory.Controller))
}

// end returns when the last failure of g ended, or a time after all logs if a failure is ongoing. Requests log no
// recovery of their own, so once the lead is resolved, the other failures count as ended.
func (g *group) end() time.Time {
	if g.isOngoing() {
		return g.last.AddDate(100, 0, 0)
	}

	end := g.last
	for _, f := range g.Members {
		if o := f.LastOccurrence(); !f.Displaced {
			end = event.Later(end, o.End())
		}
	}
	return end
}

// isOngoing reports whether a failure of g is ongoing, and its lead is not resolved.
func (g *group) isOngoing() bool {
	goesOn := func(f *finding.Failure) bool { return f.LastOccurrence().Status == diagnosis.Ongoing }
	return g.Lead().LastOccurrence().Status != diagnosis.Resolved && slices.ContainsFunc(g.Members, goesOn)
}

// groupFailures returns the incidents that some failures form. Periods that no failure spans are grouped separately,
// which keeps the time linear in the length of the logs. A displaced failure can join a group from any period.
func groupFailures(all []*finding.Failure) []*group {
	var done, period, displaced []*group
	var end time.Time
	byStart := func(a, b *finding.Failure) int { return a.Start.Compare(b.Start) }
	for _, f := range slices.SortedStableFunc(slices.Values(all), byStart) {
		g := newGroup(f)
		if f.Displaced {
			displaced = append(displaced, g)
			continue
		}

		if f.Start.Sub(end) > lag {
			done = append(done, merge(period)...)
			period = nil
		}
		period = append(period, g)
		end = event.Later(end, g.end())
	}
	done = append(done, merge(period)...)

	if len(displaced) > 0 {
		return merge(append(done, displaced...))
	}
	return done
}

// merge joins each group to the group that explains it best, and returns those that remain. It exhausts the stronger
// ties before it tries weaker ones, and starts again after any change, because a merged group can explain more.
func merge(groups []*group) []*group {
	for i, g := range groups {
		g.number = i
		g.groupingTable = nil
	}
	next := len(groups)

	for threshold := byOrigin; threshold >= byFit; {
		slices.SortStableFunc(groups, func(a, b *group) int { return precedence(a.Lead(), b.Lead()) })
		before := len(groups)
		for e := 1; e < len(groups); e++ {
			best := -1
			strongest := threshold - 1
			for c, cause := range groups[:e] {
				// Few pairs have the strongest tie, and the next leaves few groups, so most pairs are never weighed.
				if threshold == byOrigin && !cause.hasOriginOf(groups[e]) {
					continue
				}

				s := cause.explainsCached(groups[e])
				winsTie := s == strongest && best >= 0 && cause.beganAtBackendWith(groups[e], groups[best])
				if s > strongest || winsTie {
					best, strongest = c, s
				}
			}

			if best >= 0 {
				_, groups[e].Lead().JoinedBy = groups[best].explains(groups[e])
				groups[best] = newGroup(slices.Concat(groups[best].Members, groups[e].Members)...)
				groups[best].number = next
				next++
				groups = slices.Delete(groups, e, e+1)
				e--
			}
		}

		if len(groups) == before {
			threshold--
		} else {
			threshold = byOrigin
		}
	}
	return groups
}

// beganAtBackendWith reports whether g is a fault at a backend server that began with some effects, whereas a rival
// cause began only later.
func (g *group) beganAtBackendWith(effects, rival *group) bool {
	beganTogether := g.start.Sub(effects.start).Abs() <= event.Nearby
	return g.Lead().Layer == diagnosis.BackendLayer && beganTogether && rival.start.Sub(effects.start) > event.Nearby
}

// explainsCached is explains for merge, which asks about most pairs many times.
func (g *group) explainsCached(effects *group) strength {
	for len(effects.groupingTable) <= g.number {
		effects.groupingTable = append(effects.groupingTable, undecided)
	}
	if effects.groupingTable[g.number] == undecided {
		effects.groupingTable[g.number], _ = g.explains(effects)
	}
	return effects.groupingTable[g.number]
}

// midpoint returns the time halfway between the first and the last failure of g.
func (g *group) midpoint() time.Time { return g.start.Add(g.last.Sub(g.start) / 2) }

// beginsAfter reports whether g began too long after the end of an earlier group to continue it. A proven recovery
// leaves less room than a pause, and the history of the cluster proves the end of even a short disruption.
func (g *group) beginsAfter(end time.Time, earlier *group) bool {
	pause := g.start.Sub(end)
	if lead := earlier.Lead(); lead.HasRecovered() || lead.Of.Disruption() != nil {
		return pause > dial.MinRecovery
	}
	return pause > lag
}

// wasRepairedBefore reports whether a line had proven the repair of the lead of g before another group began, and
// neither group holds a relapse of it.
func (g *group) wasRepairedBefore(later *group) bool {
	lead := g.Lead().Of
	isOpen := func(f *finding.Failure) bool {
		o := f.LastOccurrence()
		return f.Of == lead && !o.EndedBefore(later.start, later.Lead().Of.IsExit())
	}
	isProven := lead.HasClaim || lead.IsExit()
	return isProven && !slices.ContainsFunc(g.Members, isOpen) && !slices.ContainsFunc(later.Members, isOpen)
}
