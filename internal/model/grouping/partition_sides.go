package grouping

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/raftlog"
	"zlog/rules/fill"
)

// If a partition began before the logs, each side names only the other, and the side without a leader applies no
// entries. Their logs then have no key in common.
//
//	leader    fails to reach ctrl3, applies entries
//	follower  applies entries
//	ctrl3     fails to reach ctrl1 and ctrl2, starts elections

// joinPartitionSides merges each pair of groups that can only be the two sides of one partition. Unrelated clusters may
// fail together, so it leaves alone a side that has two possible counterparts.
func joinPartitionSides(groups []*logGroup) []*logGroup {
	sides := generic.Filter(groups, (*logGroup).mayBeSide)
	if len(sides) > raftlog.MaxNodesToIdentify {
		return groups
	}

	counterparts := map[*logGroup][]*logGroup{}
	for _, g := range sides {
		counterparts[g] = generic.Filter(sides, g.mayFace)
	}

	isMerged := map[*logGroup]bool{}
	for _, g := range sides {
		if isMerged[g] || len(counterparts[g]) != 1 {
			continue
		}
		if other := counterparts[g][0]; len(counterparts[other]) == 1 {
			for _, l := range other.logs {
				g.addLog(l)
			}
			isMerged[other] = true
		}
	}
	return slices.DeleteFunc(groups, func(g *logGroup) bool { return isMerged[g] })
}

// addCut records what m shows about a partition.
func (l *logSummary) addCut(m *event.Match) {
	l.campaigned = l.campaigned || m.Effect == effect.BecameCandidate
	isSilence := m.Effect == effect.Unreachable && m.Capture(capture.Why) == "timeout"
	if isSilence && len(l.silent) < raftlog.MaxClues {
		for _, trait := range traitsOf(m.Capture(capture.Peer), m.Capture(capture.Address)) {
			textutil.AppendUnique(&l.silent, trait)
		}
	}
}

// mayBeSide reports whether a group's dials to a peer time out, and none of its logs states an ID. The other side would
// name that ID, which would have joined them.
func (g *logGroup) mayBeSide() bool {
	statesID := func(l *logSummary) bool { return len(l.ids) > 0 }
	return len(g.silentTraits()) > 0 && !slices.ContainsFunc(g.logs, statesID)
}

// silentTraits returns the traits of the peers to which the group's dials time out.
func (g *logGroup) silentTraits() (traits []string) {
	for _, l := range g.logs {
		traits = append(traits, l.silent...)
	}
	return traits
}

// neverHadLeader reports whether the group's logs have elections, but neither a leader nor an entry.
func (g *logGroup) neverHadLeader() bool {
	return generic.Every(g.logs, func(l *logSummary) bool { return l.campaigned && !l.hadLeader && l.index == 0 })
}

// mayFace reports whether two groups may be the sides of one partition: only one of them lacks a leader, they ran at
// the same time, and the peers that they miss are alike.
func (g *logGroup) mayFace(o *logGroup) bool {
	if g.neverHadLeader() == o.neverHadLeader() || archiveOf(g.logs[0].dir) != archiveOf(o.logs[0].dir) {
		return false
	}

	overlaps := func(l *logSummary) bool {
		return slices.ContainsFunc(o.logs, func(k *logSummary) bool {
			return l.first.Before(k.last) && k.first.Before(l.last)
		})
	}
	return slices.ContainsFunc(g.logs, overlaps) && textutil.Intersect(g.silentTraits(), o.silentTraits())
}

// traitsOf returns what a member probably has in common with the others of its cluster: its subnet or domain, or else
// its ID without a number, together with the kind of its address.
func traitsOf(id, address string) (traits []string) {
	const digits = "0123456789"
	host, _ := fill.SplitEndpoint(address)
	labels := strings.Split(host, ".")
	kind := ""
	if isIP := len(labels) == 4 && strings.Trim(host, digits+".") == ""; isIP {
		traits = append(traits, strings.Join(labels[:3], "."))
		kind = labels[0]
	} else if len(labels) > 2 {
		traits = append(traits, strings.Join(labels[1:], "."))
		kind = strings.Join(labels[len(labels)-2:], ".")
	}

	if stem := strings.TrimRight(id, digits); stem != id {
		traits = append(traits, stem+" at "+kind)
	}
	return traits
}
