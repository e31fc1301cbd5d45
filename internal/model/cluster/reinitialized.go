package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
)

// A first setup may be repeated without loss. It is over once changes have been made for longer than maxSetupTime, or
// once a network with routers or several members has had more than maxSetupWrites.
const (
	maxSetupTime   = time.Hour
	maxSetupWrites = 25
)

// What an initialization replaced, as the fact initialized tells it.
const (
	replacedNetwork = "network"
	replacedSetup   = "setup"
)

// addInitializationFacts adds the fact initialized for each time that n started empty and bootstrapped a new network.
func (raft *Raft) addInitializationFacts(n *nodes.Node) {
	for _, g := range raft.generations[n.Name] {
		if g.Origin != Initialized || g.Emptied == nil {
			continue
		}

		captures := nodes.Fields("replaced", raft.replacedAt(n, g.Emptied),
			"holders", textutil.And(raft.otherHolders(n.Name, g.Emptied.At)))
		f := raft.set.AddFact(fact.Initialized, n.Name, g.Emptied.At, captures, g.Emptied, g.Line)
		nodes.ExtendFact(f, g.Line.At)
	}
}

// replacedAt says what n gave up at an empty start. It returns "" if no log shows earlier Raft data, or n had left its
// cluster.
func (raft *Raft) replacedAt(n *nodes.Node, emptied *event.Match) string {
	mb := raft.roster.byNode[n]
	before := emptied.At.Add(-1)
	data := raft.GenerationAt(n.Name, before)
	if mb == nil || data.Origin == Standalone || raft.roster.removalOf(mb, before) != nil {
		return ""
	}

	index := int(indexBefore(n, before))
	members := len(raft.membersApartFrom(n, nil, before))
	switch {
	case data.Origin == Unlogged && index == 0 && members == 0:
		return ""
	case data.Origin != Initialized && data.Origin != Joined: // the data is older than the logs show
		return replacedNetwork
	case index == 0:
		return replacedSetup
	}

	hasRouters := len(raft.routersOf(n, before)) > 0
	usedUntil := mb.writes[mb.writesUntil(before)-1]
	if hasRouters {
		usedUntil = before
	}

	wasUsedLong := usedUntil.Sub(data.From) > maxSetupTime && (hasRouters || index > initialIndex)
	wasUsedMuch := index > initialIndex+maxSetupWrites && (hasRouters || members > 1)
	if wasUsedLong || wasUsedMuch {
		return replacedNetwork
	}
	return replacedSetup
}

// otherHolders returns the other members at a time that no log shows to have lost their data since.
func (raft *Raft) otherHolders(name string, at time.Time) (names []string) {
	for _, s := range raft.roster.configurationAt(at.Add(-1)).seats {
		data := raft.GenerationAt(s.name, nodes.Never)
		lostData := data.Origin == Empty || data.Emptied != nil && data.From.After(at)
		if s.name != name && !lostData {
			names = append(names, s.name)
		}
	}
	return names
}

// RejoinedOwnNetwork reports whether a join only gave a controller the network that it had last initialized itself,
// because every other member had joined that network.
func (raft *Raft) RejoinedOwnNetwork(name string, joined Generation) bool {
	mb := raft.roster.named(name)
	if mb == nil || mb.foundedBefore(joined.From).IsZero() {
		return false
	}

	founded := mb.foundedBefore(joined.From)
	others := generic.Filter(raft.roster.configurationAt(joined.From).seats, func(s seat) bool { return s.member != mb })
	return len(others) > 0 && generic.Every(others, func(s seat) bool {
		data := raft.GenerationAt(s.name, joined.From)
		return data.Origin == Joined && data.From.After(founded)
	})
}

// isRebuiltOnPurpose reports whether an empty start of n is part of a restore, or of a first setup that began again. In
// both, every member gives up its data.
func (raft *Raft) isRebuiltOnPurpose(n *nodes.Node, emptied *event.Match) bool {
	next := raft.GenerationsAfter(n.Name, emptied.At)
	if len(next) == 0 || len(raft.otherHolders(n.Name, emptied.At)) > 0 {
		return false
	}

	if next[0].Origin == Imported {
		return next[0].From.Sub(emptied.At) <= event.Related
	}
	startsOver := slices.Contains([]Origin{Initialized, Joined}, next[0].Origin)
	return startsOver && raft.replacedAt(n, emptied) == replacedSetup
}

// addAwaitsDataFact adds the fact awaits-data if the log of n ends halfway through a reset.
func (raft *Raft) addAwaitsDataFact(n *nodes.Node) {
	data := raft.GenerationAt(n.Name, nodes.Never)
	mb := raft.roster.byNode[n]
	if data.Origin != Empty || n.LastPeriod().State.IsDown() || raft.set.End().Sub(data.From) < event.Nearby {
		return
	}

	if removal := raft.roster.removalOf(mb, nodes.Never); removal != nil && removal.At.Before(data.From) {
		f := raft.set.AddFact(fact.AwaitsData, n.Name, data.From, nil, data.Line, removal)
		nodes.ExtendFact(f, n.Last)
	}
}
