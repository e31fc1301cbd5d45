package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A strength says how surely one group of failures explains another. The groups with the strongest ties are merged
// first.
type strength int8

const (
	undecided strength = -1
	unrelated strength = 0
	byFit     strength = 1 // the effect names no cause of its own, and the cause is of a kind that produces it
	byOnset   strength = 2
	byEntity  strength = 3
	byOrigin  strength = 6 // a relation links their candidates
)

// onlyIf returns s if a condition holds, and otherwise unrelated.
func (s strength) onlyIf(holds bool) strength { return s * strength(generic.Btoi(holds)) }

// A causalPair is the question whether one group of failures, the causes, explains another, the effects. The lead of
// the causes ranks first in precedence, whichever began first.
type causalPair struct {
	causes, effects *group
	cause, effect   *finding.Failure // the leads of causes and of effects
}

// isShared reports whether the effect depends on a node or service that the cause is about.
func (p causalPair) isShared() bool { return p.causes.core.Intersects(p.effects.reach) }

// groupingTable decides whether two groups of failures are one incident, whichever rules they come from. Each Try
// returns the strength of their tie, and whether the row applies. If no row applies, the groups are unrelated.
var groupingTable = table.New([]table.Row[causalPair, strength]{
	// A tunneler whose clock is a year ahead rejects ctrl1's certificate, and ctrl1 logs its failed handshakes today.
	{Name: "wrong-clock", Says: "The times of one log cannot be trusted, so only a shared node or service links them.",
		Try: func(p causalPair) (strength, bool) {
			isDisplaced := p.cause.Displaced || p.effect.Displaced
			return byEntity.onlyIf(isDisplaced && p.isShared()), isDisplaced
		}},
	// A backend refuses a dial at 09:00 and the next one at 13:00, and none succeeded in between.
	{Name: "same-request", Says: "The same request failed again with the same error, and had not worked in between.",
		Try: func(p causalPair) (strength, bool) { return byEntity, isSameFailure(p.cause, p.effect) }},
	// ctrl1 lost er1 at 09:00. The log of er1 has only a failed start at 10:00.
	{Name: "cannot-come-back", Says: "A node was lost, and has failed from its next logged start on.",
		Try: func(p causalPair) (strength, bool) {
			return byEntity, p.causes.keepsAwayFrom(p.effects) || p.effects.keepsAwayFrom(p.causes)
		}},
	// Clients reject ctrl1's certificate from 09:00. The log of er1 begins at 10:00, and has the same error at once.
	{Name: "error-opens-log", Says: "A log begins with an error that other logs had been showing for the same node.",
		Try: func(p causalPair) (strength, bool) {
			return byEntity, p.causes.continuesOneOf(p.effects, repeatsError) ||
				p.effects.continuesOneOf(p.causes, repeatsError)
		}},
	// Dials to wiki fail from 09:00. The log of its host begins at 10:00, and has an error about wiki at once.
	{Name: "cause-opens-log", Says: "A log begins with a fault of a service whose dials had been failing.",
		Try: func(p causalPair) (strength, bool) {
			return byEntity, p.causes.continuesOneOf(p.effects, failsItsDials)
		}},
	// A router is down from 09:00 to 09:10, and dials fail from 10:00.
	{Name: "apart-in-time", Says: "One had ended before the other began, or kept failing after the other's recovery.",
		Try: func(p causalPair) (strength, bool) { return unrelated, p.isApart() }},
	// ctrl1 logs "bad certificate" from 09:00. From 09:30, er1 logs in the same seconds that a certificate has expired.
	{Name: "same-handshake", Says: "They are the two ends of the same failed handshakes.",
		Try: func(p causalPair) (strength, bool) {
			return byEntity, areEndsOfHandshakes(p.cause, p.effect) || areEndsOfHandshakes(p.effect, p.cause)
		}},
	// Clients reject ctrl1's expired certificate from 09:00, and from 09:40 its new certificate lacks its hostname.
	{Name: "later-defect", Says: "A node logs one defect of a certificate long after another, so it is a new fault.",
		Try: func(p causalPair) (strength, bool) {
			namesDefect := func(f *finding.Failure) bool { return f.Layer == diagnosis.TrustLayer && f.Reason != nil }
			differ := namesDefect(p.cause) && namesDefect(p.effect) && p.cause.Reason != p.effect.Reason
			return unrelated, differ && p.cause.Observers.Intersects(p.effect.Observers) &&
				p.cause.Start.Sub(p.effect.Start) > event.Related
		}},
	// A backend refuses connections until 09:10. From then on it accepts them, and resets each one.
	{Name: "later-backend-error", Says: "One error at a backend server had ended before the other began.",
		Try: func(p causalPair) (strength, bool) { return unrelated, p.isLaterBackendError() }},
	{Name: finding.Declared, Says: "A rule or their own lines show that one is a consequence of the other.",
		Try: func(p causalPair) (strength, bool) { return byOrigin, p.causes.hasOriginOf(p.effects) }},
	// Dials to wiki find no terminator until 09:10. From then on, its host rejects them.
	{Name: "other-reach", Says: "A dial that finds no terminator reaches no host, so neither failure causes the other.",
		Try: func(p causalPair) (strength, bool) {
			a, b := p.cause.Reach, p.effect.Reach
			return unrelated, min(a, b) == dial.ReachedController && max(a, b) == dial.ReachedHost
		}},
	// An enrollment fails with a truncated token at 09:00, and with an expired one at 09:05.
	{Name: "separate-attempts", Says: "Each is the error of its own attempt at an operation, such as an enrollment.",
		Try: func(p causalPair) (strength, bool) { return unrelated, areSeparateAttempts(p.cause, p.effect) }},
	// ctrl1 and ctrl2 fail to start with an invalid configuration from 09:00, and the cluster has no quorum.
	{Name: "members-cannot-run", Says: "Every member that the cluster is missing logs why it cannot run.",
		Try: func(p causalPair) (strength, bool) { return byEntity, p.keepsMembersDown() }},
	// ctrl2 rejects a certificate at 09:00, and ctrl3 is stopped at 09:05.
	{Name: "cluster-history", Says: "The cluster's history has already weighed the lines of all controllers.",
		Try: func(p causalPair) (strength, bool) {
			isSameEvent := !p.effect.Own && p.cause.Of.ID != p.effect.Of.ID &&
				p.cause.Observers.Intersects(p.effect.Observers) &&
				p.cause.Start.Sub(p.effect.Start).Abs() <= event.Simultaneous
			return byEntity.onlyIf(isSameEvent), p.effect.IsFromHistory() && p.cause.IsFromHistory()
		}},
	// A router's disk is full at 09:00, and the cluster loses quorum at 09:01.
	{Name: "names-own-cause", Says: "The supposed effect has a known cause of its own.",
		Try: func(p causalPair) (strength, bool) {
			return unrelated, p.effectHasOwnCause()
		}},
	// er1 has had no controller since 09:00. It is restarted at 09:30, and exits because it finds none.
	{Name: "exits-for-outage", Says: "A process exited for lack of a connection that had been failing already.",
		Try: func(p causalPair) (strength, bool) { return byEntity, p.exitsForOutage() }},
	// A client has been offline since 09:00. er1 is stopped at 09:15, and the logs end two seconds later.
	{Name: "just-stopped", Says: "A shutdown at the end of the logs does not explain what failed minutes before it.",
		Try: func(p causalPair) (strength, bool) {
			return unrelated, p.causes.start.Sub(p.effects.start) > together && isFreshShutdown(p.cause)
		}},
	// Logins fail from 08:00, and a router is stopped at 09:00.
	{Name: "earlier-explains-later", Says: "A cause does not begin long after its effect.",
		Try: func(p causalPair) (strength, bool) {
			isOwnOnSharedNode := p.effect.Own && p.isShared()
			showsLate := p.cause.OnDemand || p.effect.Vague || isOwnOnSharedNode
			return unrelated, p.causes.start.Sub(p.effects.start) > lag && !showsLate
		}},
	// A backend has been down since Monday, and other dials fail for an hour on Wednesday.
	{Name: "came-and-went", Says: "One began more than a day into the other, and ended while the other went on.",
		Try: func(p causalPair) (strength, bool) {
			isWellInside := p.effects.start.Sub(p.causes.start) > 24*time.Hour &&
				p.causes.last.Sub(p.effects.firstEnd) > lag
			return unrelated, isWellInside && len(p.effect.Targets) == 0 && !p.effect.Vague
		}},
	// A site's resolver fails at 09:00: its tunneler loses the controller, and cannot resolve its backend either.
	{Name: "only-host-reaches-backend", Says: "Only the network of its host stands between a service and its backend.",
		Try: func(p causalPair) (strength, bool) {
			applies := p.effect.Layer == diagnosis.BackendLayer && isIndependent(p.cause.Layer, p.effect.Layer)
			isAtHost := applies && p.hasOneNetworkError() && p.causes.core.Intersects(p.effect.Observers)
			return byEntity.onlyIf(isAtHost), applies
		}},
	// Links fail from 09:00, and a client loses its edge router at 09:30.
	{Name: "no-dependency", Says: "The operation of the supposed effect does not use that of the cause.",
		Try: func(p causalPair) (strength, bool) { return unrelated, p.lacksDependency() && !p.hasOneNetworkError() }},
	// The host of wiki loses its router at 09:00. At another site, the host of crm is stopped at 09:02.
	{Name: "off-the-path", Says: "The dials of the supposed effect do not pass the place of the cause.",
		Try: func(p causalPair) (strength, bool) { return unrelated, p.isOffPath() }},
	// er1 loses its control channel at 09:00, and dials to the services that it hosts fail from 09:01.
	{Name: "entity-or-onset", Says: "They share a node or service, or began together in operations that are linked.",
		Try: func(p causalPair) (strength, bool) {
			s := byEntity.onlyIf(p.isShared()) + byOnset.onlyIf(p.causes.startsWith(p.effects))
			return s, s > unrelated
		}},
	// The only controller is down from 09:00, and a client logs "dial failed" at 09:40.
	{Name: "fits", Says: "One failure names no cause, and the other is of a kind that produces it.",
		Try: func(p causalPair) (strength, bool) { return byFit, p.causes.fits(p.effect) }},
})

// explains returns how strongly g explains a group whose lead comes later in precedence, and the row that decided.
func (g *group) explains(effects *group) (strength, table.Rule) {
	return groupingTable.Decide(causalPair{g, effects, g.Lead(), effects.Lead()})
}

// isLaterBackendError reports whether both failures are at a backend server, and the effect is a different message that
// began after the cause was over and has not ended.
func (p causalPair) isLaterBackendError() bool {
	areAtBackend := p.cause.Layer == diagnosis.BackendLayer && p.effect.Layer == diagnosis.BackendLayer
	if !areAtBackend || p.cause.Of == p.effect.Of {
		return false
	}

	gaveWay := p.cause.LastOccurrence().Status == diagnosis.Resolved && p.effect.Start.After(p.cause.Last)
	return gaveWay && !p.effect.Vague && p.effect.LastOccurrence().Status == diagnosis.Ongoing
}

// keepsMembersDown reports whether the effect is the absence of some members, and the cause is a recognized fault of
// their processes that they all had from its start to its end.
func (p causalPair) keepsMembersDown() bool {
	disruption := p.effect.Of.Disruption()
	isRecognized := p.cause.Layer == diagnosis.ProcessLayer && !p.cause.Of.Symptom && p.cause.Of.Disruption() == nil
	if disruption == nil || len(disruption.Members) == 0 || !isRecognized {
		return false
	}

	for _, member := range disruption.Members {
		if !member.State.IsDown() || !slices.Contains(p.cause.Observers.Names(), member.Name) {
			return false
		}
	}
	return p.cause.Start.Sub(p.effect.Start) <= together && p.effect.Last.Sub(p.causes.firstEnd) <= together
}

// effectHasOwnCause reports whether something other than the supposed cause explains the effect.
func (p causalPair) effectHasOwnCause() bool {
	if p.effect.Of.IsConclusiveBug() || p.effect.Of.Signature.StandsAlone() || p.followsOrderlyStop() {
		return true
	}

	// The cluster's history explains its own findings, unless a node that they depend on logged a fault in itself.
	dependencyFailed := p.cause.Own && p.isShared()
	return p.effect.IsFromHistory() && !dependencyFailed
}

// exitsForOutage reports whether the supposed cause says only that some processes exited, and each one's last line is
// about a connection that was failing in the other group. newGroup does not let such a late exit lead.
func (p causalPair) exitsForOutage() bool {
	isBareExit := p.cause.Own && p.cause.Of.Symptom && len(p.cause.Observers) > 0
	if !isBareExit || p.cause.Start.Sub(p.effects.start) <= together {
		return false
	}

	return generic.Every(p.cause.Observers.Sorted(), func(node *inventory.Entity) bool {
		return slices.ContainsFunc(p.effects.Members, func(f *finding.Failure) bool {
			isItsConnection := f.Layer.IsConnection() && (f.Observers[node] || f.Targets[node])
			return isItsConnection && exitedAtLayer(p.cause.Of.Scope, node.Name, p.cause.Start, f.Layer)
		})
	})
}

// isFreshShutdown reports whether f is the loss of some nodes that were stopped in an orderly way as it began, and may
// yet turn out to be restarting.
func isFreshShutdown(f *finding.Failure) bool {
	if f.Of.ProvisionalAt.IsZero() || len(f.Targets) == 0 {
		return false
	}
	return generic.Every(f.Targets.Names(), func(node string) bool {
		p := f.Of.Scope.History.PeriodsOf(node).Last()
		return p.State == diagnosis.MemberStopped && p.From.Sub(f.Start).Abs() <= event.Nearby
	})
}

// followsOrderlyStop reports whether the cause is a fault of a process, such as a crash loop, and the effect began only
// once someone had stopped that process.
func (p causalPair) followsOrderlyStop() bool {
	isOver := p.cause.Own && p.cause.HasRecovered()
	return isOver && slices.ContainsFunc(p.cause.Observers.Names(), func(node string) bool {
		period := p.cause.Of.Scope.History.PeriodsOf(node).At(p.effect.Start.Add(event.Simultaneous))
		return period.State == diagnosis.MemberStopped && period.From.After(p.cause.Last)
	})
}

// hasOneNetworkError reports whether both failures are timeouts, or both are failed DNS lookups.
func (p causalPair) hasOneNetworkError() bool {
	return p.effect.Class == p.cause.Class && (p.effect.Class == rules.DNS || p.effect.Class == rules.Silence)
}

// lacksDependency reports whether the operation of the effect would work without that of the cause.
func (p causalPair) lacksDependency() bool {
	// A failed command does not break the next command.
	isCommand := p.cause.Of.Signature != nil && p.cause.Of.Signature.Category == "commands" &&
		len(loopsEndedBy(p.cause.Of, p.cause.Lines)) == 0 // a supervisor keeps running it, so it is a service
	// A controller serves its API whether or not a router is connected.
	isServedAlone := p.cause.Layer == diagnosis.ControlLayer && p.effect.Layer == diagnosis.APILayer &&
		p.effect.Observers.HasOnly(inventory.Controller)
	if (isCommand || isServedAlone) && !p.effect.Vague {
		return true
	}

	// No node connects to a tunneler, so a tunneler's failure cannot break the connections of another node.
	if p.effect.Layer.IsConnection() {
		core := p.causes.core
		isOnTunnelers := len(core) > 0 && core.HasOnly(inventory.Tunneler, inventory.Service)
		if isOnTunnelers && !p.isShared() {
			return true
		}
	}

	return isIndependent(p.cause.Layer, p.effect.Layer) && !p.causes.startsWith(p.effects)
}

// isOffPath reports whether the effect is about services with known hosts, and the cause is a fault at the edge of the
// network that involves neither those hosts, their routers nor the nodes that dialed. So is a controller's refusal to
// let other services be hosted.
func (p causalPair) isOffPath() bool {
	services := p.effect.Targets.OfKind(inventory.Service)
	isRefusal := p.cause.Layer == diagnosis.BindLayer && p.cause.Observers.HasOnly(inventory.Controller)
	if refused := p.causes.core.OfKind(inventory.Service); isRefusal && len(refused) > 0 {
		return len(services) > 0 && !refused.Intersects(services)
	}
	if atEdge := len(p.cause.Observers) > 0 && p.cause.Observers.HasOnly(inventory.Tunneler); !atEdge {
		return false
	}

	hasHost := func(e *inventory.Entity) bool {
		return len(inventory.NewSet(e).WithProviders().OfKind(inventory.Tunneler)) > 0
	}

	// Each SDK reports a fault in its own words, so the lead has only some of the affected clients.
	clients := inventory.Union(p.cause.Observers, p.causes.core.OfKind(inventory.Tunneler))
	if p.isShared() || clients.Intersects(p.effect.Observers) || len(p.causes.core.OfKind(inventory.Controller)) > 0 {
		return false
	}
	return len(services) > 0 && generic.Every(services.Sorted(), hasHost)
}

// isSameFailure reports whether two failures of requests have the same layer, error and target, and the earlier failure
// had not ended when the later began.
func isSameFailure(a, b *finding.Failure) bool {
	if !a.OnDemand || !b.OnDemand || a.Reason == nil || a.Reason != b.Reason || a.Layer != b.Layer {
		return false
	}

	if b.Start.Before(a.Start) {
		a, b = b, a
	}
	return a.Targets.Intersects(b.Targets) && a.LastOccurrence().Status == diagnosis.Ongoing
}

// isApart reports whether the effect ended before its supposed cause, or began or went on after it. Quorum can return
// while one member stays down, and the failures to reach that member are then a separate incident.
func (p causalPair) isApart() bool {
	if p.causes.start.Sub(p.effects.last) > together || p.effects.beginsAfter(p.causes.firstEnd, p.causes) {
		return true
	}

	if p.causes.wasRepairedBefore(p.effects) || p.effects.wasRepairedBefore(p.causes) {
		return true
	}
	if hadStartedOverBy(p.cause.Of, p.effects.start) || hadStartedOverBy(p.effect.Of, p.causes.start) {
		return true
	}

	// Neither a retried connection nor a rejected write keeps failing once the cluster has recovered.
	isRetriedConnection := p.effect.Of.Retried && len(p.effect.Edges) > 0 && p.cause.IsFromHistory()
	if !isRetriedConnection && p.cause.Of.ReadOnlyFor == 0 {
		return false
	}

	cause := p.cause.LastOccurrence()
	return cause.Status == diagnosis.Resolved && p.effect.LastOccurrence().Status == diagnosis.Ongoing &&
		p.effect.Last.Sub(cause.Until.Time) > together
}

// hasOriginOf reports whether one of the relations in relations.go has linked a candidate of g to a candidate of
// effect.
func (g *group) hasOriginOf(effect *group) bool {
	return slices.ContainsFunc(g.related, func(c *finding.Linked) bool {
		return slices.ContainsFunc(effect.Members, func(e *finding.Failure) bool {
			return c.Origin == e.Of || slices.Contains(c.Explains, e.Of.ID)
		})
	})
}

// startsWith reports whether a failure from the start of effect began within three minutes of an onset of g.
func (g *group) startsWith(effect *group) bool {
	return slices.ContainsFunc(effect.Members, func(b *finding.Failure) bool {
		i, _ := slices.BinarySearchFunc(g.onsets, b.Start.Add(-together), time.Time.Compare)
		return i < len(g.onsets) && g.onsets[i].Sub(b.Start) <= together && b.Start.Sub(effect.start) <= lag
	})
}

// isIndependent reports whether operations at the later layer work without those at the earlier layer. Router links do
// not use the API. Edge connections and binds do not use router links. A backend is reached only from its hosting
// tunneler.
func isIndependent(earlier, later diagnosis.Layer) bool {
	switch later {
	case diagnosis.LinkLayer:
		return earlier == diagnosis.APILayer
	case diagnosis.EdgeLayer, diagnosis.BindLayer:
		return earlier == diagnosis.LinkLayer
	case diagnosis.BackendLayer:
		return earlier.Depth() >= diagnosis.TrustLayer.Depth() && earlier != later
	}
	return false
}

// fits reports whether g is the kind of outage that would produce effect, although no node or service connects the two.
// For example, any failed dial fits an outage of the controller.
func (g *group) fits(effect *finding.Failure) bool {
	cause := g.Lead()
	switch effect.Layer {
	// A backend or an identity provider fails only its own service, and then the two would share that service.
	case diagnosis.DialLayer:
		return (effect.OnDemand || effect.Vague) &&
			len(cause.Targets.OfKind(inventory.Backend, inventory.IdentityProvider)) == 0
	// The error of a dial that finds no path names its two ends, and not the router between them that lost its links.
	case diagnosis.LinkLayer:
		return effect.OnDemand && slices.ContainsFunc(g.Members, isLinkFailure)
	// These operations need a working controller.
	case diagnosis.ControlLayer, diagnosis.APILayer, diagnosis.EdgeLayer, diagnosis.BindLayer:
		unexplained := effect.Class == "" && (effect.Layer == diagnosis.APILayer || effect.Layer == diagnosis.EdgeLayer)
		isDown := cause.Layer.Depth() <= diagnosis.RaftLayer.Depth()
		// Sessions expire while the controller cannot be reached, and routers then reject their clients.
		unreachable := slices.ContainsFunc(g.Members, func(f *finding.Failure) bool { return f.Class != "" })
		expired := unexplained && unreachable && effect.Observers.HasOnly(inventory.Router)
		unserved := isDown && (effect.OnDemand || unexplained)
		return (unserved || expired) && len(g.core.OfKind(inventory.Controller)) > 0
	}
	return false
}
