package link

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A group is an incident while it is being assembled.
type group struct {
	finding.Incident
	start, last time.Time
	lastTurn    *group        // of its schedule, if it has one
	core        inventory.Set // what its most fundamental failures are about
	reach       inventory.Set // core, and what that depends on
}

func newGroup(members ...*finding.Failure) *group {
	g := &group{Incident: finding.Incident{Members: members}, core: inventory.Set{}}
	slices.SortStableFunc(g.Members, precedence)
	dated := datedMembers(members)
	onset := earliest(dated, func(f *finding.Failure) bool { return !f.Vague })
	g.start = earliest(dated, func(f *finding.Failure) bool { return onset.Sub(f.Start) <= lag })
	// An effect never precedes its cause, unless the cause shows only on demand or takes time to be noticed.
	i := slices.IndexFunc(members, func(f *finding.Failure) bool {
		exits := f.Of.Symptom && (f.Own || f.Of.Severity == diagnosis.Critical)
		if exits && f.Start.Sub(g.start) > together && !f.Displaced { // it was restarted into the outage
			return false
		}
		mayShowLate := f.Own || f.OnDemand || f.Layer.Depth() <= rules.RaftLayer.Depth()
		return f.Start.Sub(onset) <= lag || mayShowLate || f.Displaced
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
		if f.Layer.Depth() <= max(lead.Layer.Depth(), rules.TrustLayer.Depth()) {
			maps.Copy(g.core, f.Targets)
			maps.Copy(g.core, involvedObservers(f))
		}
	}
	g.reach = g.core.WithProviders()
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

// earliest returns the first start among the failures that count or, if none does, among all.
func earliest(all []*finding.Failure, counts func(*finding.Failure) bool) time.Time {
	return slices.MinFunc(all, func(a, b *finding.Failure) int {
		return cmp.Or(btoi(!counts(a))-btoi(!counts(b)), a.Start.Compare(b.Start))
	}).Start
}

// involvedObservers returns the observers that a failure is about. Controllers witness everything, and any node passes
// on the error of a dial.
func involvedObservers(f *finding.Failure) inventory.Set {
	switch {
	case f.Layer.Depth() <= rules.RaftLayer.Depth():
		return f.Observers
	case f.Of.Kind == finding.Rule && f.Layer == rules.EdgeLayer: // the client itself has no router
		return f.Observers.OfKind(inventory.Tunneler)
	case len(f.Targets.OfKind(inventory.Service)) > 0 && (f.Layer == rules.DialLayer || f.Of.Kind == finding.Rule):
		return nil
	case len(f.Targets) == 0:
		return f.Observers
	}
	return f.Observers.Without(f.Observers.OfKind(inventory.Controller))
}

// The strengths of the reasons for which one group explains another. Those that hold are added up.
const (
	byFit    = 1 // the effect names no cause of its own, and the cause is of a kind that produces it
	byOnset  = 2
	byEntity = 3
	byOrigin = 6 // a relation links their candidates
)

// explains returns how strongly g explains a group with a less fundamental lead, or 0 if it does not.
func (g *group) explains(effect *group) int {
	cause, lead := g.Lead(), effect.Lead()
	shared := g.core.Meets(effect.reach)
	if cause.Displaced || lead.Displaced {
		return byEntity * btoi(shared)
	}
	if shared && isSameFailure(cause, lead) {
		return byEntity
	}
	if effect.start.Sub(g.end()) > lag || g.start.Sub(effect.last) > together || outlasts(lead, cause) {
		return 0
	}
	if g.hasOriginOf(effect) {
		return byOrigin
	}
	// The history has decided what the problems of a cluster have to do with each other.
	if fromHistory(lead) && fromHistory(cause) {
		simultaneous := cause.Start.Sub(lead.Start).Abs() <= event.Simultaneous
		if !lead.Own && cause.Observers.Meets(lead.Observers) && simultaneous {
			return byEntity
		}
		return 0
	}
	dependsOnFailedNode := cause.Own && shared
	if lead.Of.IsConclusiveBug() || fromHistory(lead) && !dependsOnFailedNode {
		return 0
	}
	// An effect never precedes its cause, unless the cause shows only on demand or the effect was noticed first.
	isEarlySign := shared && lead.Own
	noticedFirst := lead.Vague || isEarlySign
	if g.start.Sub(effect.start) > lag && !cause.OnDemand && !noticedFirst {
		return 0
	}
	return g.dependence(effect, shared)
}

// dependence returns how strongly the layers, entities and onsets of two groups that overlap in time suggest that g
// causes effect. shared means that effect depends on an entity that g is about.
func (g *group) dependence(effect *group, shared bool) int {
	cause, lead := g.Lead(), effect.Lead()
	if g.cameAndWent(effect) {
		return 0
	}
	// A command that exits with an error of its own does not cause that of another.
	if sig := cause.Of.Signature; sig != nil && sig.Category == "commands" && !lead.Vague {
		return 0
	}
	onset := g.startsWith(effect) || g.endsWith(effect)
	sameOutage := lead.Class == cause.Class && (lead.Class == rules.DNS || lead.Class == rules.Silence)
	if lead.Layer == rules.BackendLayer && isIndependent(cause.Layer, lead.Layer) {
		return byEntity * btoi(sameOutage && g.core.Meets(lead.Observers))
	}
	// No node connects to a tunneler, so its failure cannot break the connections of another.
	isOtherConnection := !shared && lead.Layer.IsConnection()
	local := isOtherConnection && len(g.core) > 0 &&
		len(g.core.OfKind(inventory.Tunneler, inventory.Service)) == len(g.core)
	unrelated := local || isIndependent(cause.Layer, lead.Layer) && !onset
	if unrelated && !sameOutage {
		return 0
	}
	return cmp.Or(byEntity*btoi(shared)+byOnset*btoi(onset), byFit*btoi(g.fits(lead)))
}

// isSameFailure reports whether two failures of requests have one error, and the earlier had not ended when the later
// began. Hours can pass between two requests.
func isSameFailure(a, b *finding.Failure) bool {
	if b.Start.Before(a.Start) {
		a, b = b, a
	}
	isAlike := a.Layer == b.Layer && a.Reason != nil && a.Reason == b.Reason && a.Targets.Meets(b.Targets)
	return isAlike && a.OnDemand && b.OnDemand && final(a).Status == diagnosis.Ongoing
}

// outlasts reports whether the retries of a connection still fail long after the cluster recovered from cause. Quorum
// returns without every member.
func outlasts(effect, cause *finding.Failure) bool {
	recovered := fromHistory(cause) && final(cause).Status == diagnosis.Resolved
	stillRetries := effect.Of.Retried && len(effect.Edges) > 0 && final(effect).Status == diagnosis.Ongoing
	return recovered && stillRetries && effect.Last.Sub(final(cause).Until.Time) > together
}

// cameAndWent reports whether a failure that names no target began more than a day into g, and ended while g went on.
func (g *group) cameAndWent(effect *group) bool {
	lead := effect.Lead()
	isWellInside := effect.start.Sub(g.start) > 24*time.Hour && g.last.Sub(effect.end()) > lag
	return !lead.Vague && len(lead.Targets) == 0 && isWellInside
}

// end returns when the last failure of g ended, or a time after all logs if one has not.
func (g *group) end() time.Time {
	end := g.last
	for _, f := range g.Members {
		// Requests log no recovery of their own, and end with their cause.
		isIncoming := f.Layer == rules.EdgeLayer && len(f.Observers.OfKind(inventory.Router)) == len(f.Observers)
		endedWithLead := (f.OnDemand || f.Vague || isIncoming) && final(g.Lead()).Status == diagnosis.Resolved
		if o := final(f); o.Status == diagnosis.Ongoing && !endedWithLead {
			return end.AddDate(100, 0, 0)
		} else if !f.Displaced {
			end = event.Later(end, o.End())
		}
	}
	return end
}

func (g *group) hasOriginOf(effect *group) bool {
	return slices.ContainsFunc(effect.Members, func(e *finding.Failure) bool {
		return slices.ContainsFunc(g.Members, func(c *finding.Failure) bool {
			return c.Of.Origin == e.Of || slices.Contains(c.Of.Explains, e.Of.ID)
		})
	})
}

// startsWith reports whether an early failure of effect began together with one of g.
func (g *group) startsWith(effect *group) bool {
	return slices.ContainsFunc(g.Members, func(a *finding.Failure) bool {
		return (a.Layer != rules.DialLayer || a == g.Lead()) &&
			slices.ContainsFunc(effect.Members, func(b *finding.Failure) bool {
				return b.Start.Sub(effect.start) <= lag && a.Start.Sub(b.Start).Abs() <= together
			})
	})
}

// endsWith reports whether a lasting group began during g and ended with it, as when sessions expire during an outage.
func (g *group) endsWith(effect *group) bool {
	if effect.Lead().Layer == rules.LinkLayer { // links need no session
		return false
	}
	isLasting := effect.last.Sub(effect.start) > together
	endedTogether := g.last.Sub(effect.last).Abs() <= event.Nearby && final(g.Lead()).Status == diagnosis.Resolved
	return isLasting && effect.start.After(g.start) && endedTogether
}

// isIndependent reports whether a layer works regardless of an earlier one. The API does not carry links, links do not
// carry edge connections or binds, and only its host stands between a service and its backend.
func isIndependent(earlier, later rules.Layer) bool {
	switch later {
	case rules.LinkLayer:
		return earlier == rules.APILayer
	case rules.EdgeLayer, rules.BindLayer:
		return earlier == rules.LinkLayer
	case rules.BackendLayer:
		return earlier.Depth() >= rules.TrustLayer.Depth() && earlier != later
	}
	return false
}

// fits reports whether g is of a kind that produces a failure which names no cause, although no entity connects them.
func (g *group) fits(effect *finding.Failure) bool {
	cause := g.Lead()
	switch effect.Layer {
	case rules.DialLayer: // a server outside the network fails only its own service, which would have been shared
		return (effect.OnDemand || effect.Vague) &&
			len(cause.Targets.OfKind(inventory.Backend, inventory.IdentityProvider)) == 0
	case rules.TrustLayer: // one more node rejects a certificate, and does not say whose
		return cause.Layer == rules.TrustLayer && !effect.Own && len(effect.Targets) == 0
	case rules.ControlLayer, rules.APILayer, rules.EdgeLayer, rules.BindLayer: // these need a working controller
		unexplained := effect.Class == "" && (effect.Layer == rules.APILayer || effect.Layer == rules.EdgeLayer)
		isDown := cause.Layer.Depth() <= rules.RaftLayer.Depth()
		// Sessions expire while the controller cannot be reached, and routers then reject their clients.
		unreachable := slices.ContainsFunc(g.Members,
			func(f *finding.Failure) bool { return f.Class != "" && f.Layer.Depth() <= rules.APILayer.Depth() })
		expired := unexplained && unreachable && len(effect.Observers.OfKind(inventory.Router)) == len(effect.Observers)
		unserved := isDown && (effect.OnDemand || unexplained)
		return (unserved || expired) && len(g.core.OfKind(inventory.Controller)) > 0
	}
	return false
}

// groupFailures returns the incidents that some failures form. Periods with no failure in common are grouped one by
// one, which keeps the time linear in the length of the logs. A displaced failure may belong to any of them.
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

// merge joins the groups of which the more fundamental one explains the other. Stronger reasons are exhausted first,
// because each merge can make a group explain more.
func merge(groups []*group) []*group {
	for threshold := byOrigin; threshold >= byFit; {
		slices.SortStableFunc(groups, func(a, b *group) int { return precedence(a.Lead(), b.Lead()) })
		before := len(groups)
		for e := 1; e < len(groups); e++ {
			best := -1
			strongest := threshold - 1
			for c, cause := range groups[:e] {
				if strength := cause.explains(groups[e]); strength > strongest {
					best = c
					strongest = strength
				}
			}
			if best >= 0 {
				groups[best] = newGroup(slices.Concat(groups[best].Members, groups[e].Members)...)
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
