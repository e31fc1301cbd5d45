package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// An Outage summarizes the failed attempts in a span in which one member could not reach another.
type Outage struct {
	*health.Span
	Node        *nodes.Node
	peer        *nodes.Node // nil if its log was not provided
	ID, Address string
	From, To    time.Time
	timeouts    int
	refused     int
	errors      map[string]int // the number of lines, by the name of their error
	Evidence    []*event.Match
	recovery    *event.Match // the line that shows recovery, or nil
}

// MinOutage is how long two members must be out of contact for a fact and for a timeline event.
const MinOutage = 5 * time.Second

// addLinkFacts adds the fact link-down for each outage of at least five seconds between two members, and link-up when
// it ends. The captures record whether the peer was running and whether a path through other voters remained. It
// adds dialed-while-down for an outage of any length that the peer's own log explains.
func (raft *Raft) addLinkFacts() {
	var all []*Outage
	for _, n := range raft.set.Nodes {
		all = append(all, raft.Outages(n)...)
	}

	for _, o := range all {
		if o.isExplainedByPeer() {
			captures := nodes.Fields("peer", o.ID, "address", cmp.Or(o.Address, o.peer.Address))
			nodes.ExtendFact(raft.set.AddFact(fact.DialedWhileDown, o.Node.Name, o.From, captures, o.Evidence[0]), o.To)
		}

		if o.To.Sub(o.From) < MinOutage {
			continue
		}

		peerState := "unseen" // its log was not provided
		if o.peer != nil {
			peerState = "down"
			if o.peer.RanThroughout(o.From, o.To) {
				peerState = "up"
			}
		}

		scope := "one" // "one" for a single link, "all" for a partition
		seats := raft.roster.configurationAt(o.From).seats
		voters := generic.Filter(seats, func(s seat) bool { return s.suffrage == diagnosis.Voter })
		if len(voters) < 3 || !hasAlternatePath(all, o, voters) {
			scope = "all"
		}

		addr := o.Address
		for _, v := range voters {
			if addr == "" && v.id == o.ID {
				addr = v.address
			}
		}

		why := "other"
		if o.refused+o.timeouts > 0 {
			why = o.Cause()
		}

		captures := nodes.Fields("peer", o.ID, "address", addr, "for", textutil.ParsableDuration(o.To.Sub(o.From)),
			"why", why, "peer-state", peerState, "scope", scope)
		f := raft.set.AddFact(fact.LinkDown, o.Node.Name, o.From, captures, o.Evidence...)
		nodes.ExtendFact(f, o.confirmedUntil())
		if o.recovery != nil {
			raft.set.AddFact(fact.LinkUp, o.Node.Name, o.To, nodes.Fields("peer", o.ID, "address", addr), o.recovery)
		}
	}
}

// isExplainedByPeer reports whether the peer's own log shows that it was down, or had only just started, during each
// failed attempt of o.
func (o *Outage) isExplainedByPeer() bool {
	isDown := func(at time.Time) bool {
		around := []time.Time{at, at.Add(event.Simultaneous), at.Add(-raftlog.MaxListenDelay)}
		return slices.ContainsFunc(around, func(t time.Time) bool { return o.peer.Periods.At(t).State.IsDown() })
	}
	return o.peer != nil &&
		generic.Every(o.Attempts, func(m *event.Match) bool { return isDown(m.At) && isDown(m.LastAt) })
}

// FirstLine returns the line at which the views start o. A node dials a lost peer only when it next needs it.
func (o *Outage) FirstLine() *event.Match {
	if o.From.Sub(o.Time) <= event.Nearby {
		return o.Match
	}
	return o.Evidence[0]
}

// LooksLikeRestartOf reports whether n is the peer of o, refused connections and was then reached again.
func (o *Outage) LooksLikeRestartOf(n *nodes.Node) bool {
	return o.peer == n && o.refused != 0 && o.recovery != nil
}

// EndsInTimeout reports whether the last connection attempt in s timed out.
func EndsInTimeout(s *health.Span) bool {
	return len(s.Attempts) > 0 && s.Attempts[len(s.Attempts)-1].Capture(capture.Why) == "timeout"
}

// minDialTimeout is the shortest time that a dial takes to time out.
const minDialTimeout = 5 * time.Second

// confirmedUntil returns the latest time at which the outage is known to have lasted. A dial timeout is logged when the
// dial is abandoned, but only shows that the peer was unreachable when it began.
func (o *Outage) confirmedUntil() time.Time {
	if o.recovery == nil && EndsInTimeout(o.Span) {
		return event.Later(o.From, o.To.Add(-minDialTimeout))
	}
	return o.To
}

// hasAlternatePath reports whether the two ends of an outage were still connected through other voters. If so, a single
// link failed; otherwise the cluster was partitioned.
func hasAlternatePath(all []*Outage, o *Outage, voters []seat) bool {
	reached := map[string]bool{o.Node.ID: true}
	queue := []string{o.Node.ID}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		for _, v := range voters {
			isFailedLink := at == o.Node.ID && v.id == o.ID
			if reached[v.id] || isFailedLink || hasConcurrentOutage(all, at, v.id, o) {
				continue
			}
			reached[v.id] = true
			queue = append(queue, v.id)
		}
	}
	return reached[o.ID]
}

// hasConcurrentOutage reports whether there was an outage between nodes a and b, in either direction, during o.
func hasConcurrentOutage(all []*Outage, a, b string, o *Outage) bool {
	for _, other := range all {
		forward := other.Node.ID == a && other.ID == b
		backward := other.Node.ID == b && other.ID == a
		sameEnds := forward || backward
		if sameEnds && other.From.Before(o.To) && other.To.After(o.From) {
			return true
		}
	}
	return false
}

// raftStates holds what a line says about the connection to the member that it names.
var raftStates = map[effect.Effect]connection.Status{
	effect.ContactMissed: connection.Failed, effect.Unreachable: connection.Failed,
	effect.PeerDisconnected: connection.Down,
	effect.PeerConnected:    connection.Up, effect.Replicating: connection.Up, effect.BecameFollower: connection.Up,
}

var exitEffects = effect.SetOf(effect.Started, effect.Stopping, effect.Panicked, effect.Crashed, effect.Aborted)

// RaftSpans returns the states of n's connections to other members. The instance of each is the member's ID, if that is
// known.
func (raft *Raft) RaftSpans(n *nodes.Node) health.Spans { return raft.members[n].spans }

func (raft *Raft) replayPeerLines(n *nodes.Node) health.Spans {
	var events []connection.Event
	var exits []health.Exit
	for _, m := range n.Significant {
		if exitEffects[m.Effect] {
			exits = append(exits, health.Exit{At: m.At, Next: m.At})
		}
		if raftStates[m.Effect] == "" {
			continue
		}

		id := cmp.Or(m.Capture(capture.Peer), m.Capture(capture.Leader))
		address := m.Capture(capture.Address)
		if mb := raft.roster.find("", address); mb != nil && (id == "" || strings.Contains(id, ":")) {
			id = cmp.Or(mb.id, id)
			if id == "" && mb.node == nil {
				id = mb.name
			}
		}
		if raftStates[m.Effect] == connection.Failed && raft.roster.isFormerAddress(id, address, m.At) {
			continue
		}

		e := connection.Event{
			Kind: diagnosis.RaftPeer, Peer: cmp.Or(id, address), Instance: id,
			State: raftStates[m.Effect], Time: m.At, Repeated: m.LastAt.Sub(m.At), Match: m,
		}
		if peer := raft.set.FindNode(id, address); peer != nil && peer != n {
			e.Peer = peer.Name
		}

		if dialsItself := id != "" && id == n.ID; e.Peer != "" && !dialsItself { // at its own former address
			events = append(events, e)
		}
	}
	return health.Replay(events, exits)
}

// Outages returns the spans in which n failed to reach a known member.
func (raft *Raft) Outages(n *nodes.Node) []*Outage { return raft.members[n].outages }

func (raft *Raft) findOutages(n *nodes.Node, spans health.Spans) []*Outage {
	var outages []*Outage
	for _, s := range spans {
		if len(s.Attempts) == 0 || s.Instance == "" {
			continue
		}

		first := s.Attempts[0]
		o := &Outage{
			Span: s, Node: n,
			peer: raft.set.Node(s.Peer), ID: s.Instance, Address: first.Capture(capture.Address), From: first.At,
			errors: map[string]int{},
		}
		for _, m := range s.Attempts {
			o.addFailure(m)
		}

		var recovered bool
		o.To, recovered = s.FailedUntil(o.refused+o.timeouts > 0)
		if recovered {
			o.recovery = s.Recovery.Match
		}
		outages = append(outages, o)
	}
	return outages
}

// addFailure counts a line that reports o.
func (o *Outage) addFailure(m *event.Match) {
	if len(o.Evidence) < 8 {
		o.Evidence = append(o.Evidence, m)
	}

	name := m.Capture(capture.ErrorName)
	switch m.Capture(capture.Why) {
	case "timeout":
		o.timeouts += m.Count
		name = cmp.Or(name, "timeout")
	case "refused":
		o.refused += m.Count
		name = "connection refused"
	}
	if name != "" {
		o.errors[name] += m.Count
	}
}

// DescribeErrors lists the known errors of o, the most frequent first. A host that reboots is unreachable for longer
// than it refuses connections, and a refusal alone would suggest that it stayed up.
func (o *Outage) DescribeErrors() string {
	names := textutil.SortedKeys(o.errors)
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(o.errors[b], o.errors[a]) })
	return strings.Join(names, ", ")
}

// Cause returns the value of DownLink.Why for o.
func (o *Outage) Cause() string {
	switch {
	case o.refused > 0:
		return "refused"
	case o.timeouts > 0:
		return "timeout"
	}
	return "missed"
}

// DescribeCause returns the errors of o in parentheses, or "" if none is known.
func (o *Outage) DescribeCause() string {
	if len(o.errors) == 0 {
		return ""
	}
	return " (" + o.DescribeErrors() + ")"
}

// logEndTolerance is how long a member must be unreachable at the end of the logs for its own log to be needed.
const logEndTolerance = 10 * time.Second

// UnexplainedOutages returns one outage for each member that stays unreachable until the end of the logs, and whose own
// log is missing or ends too early to show why.
func (raft *Raft) UnexplainedOutages() []*Outage {
	var out []*Outage
	reported := map[string]bool{}
	for _, n := range raft.set.Nodes {
		for _, o := range raft.Outages(n) {
			persists := o.recovery == nil && o.To.Sub(o.From) >= logEndTolerance
			isUnreportedMember := o.ID != "" && !reported[o.ID]
			if !persists || !isUnreportedMember || raft.outageResolved(o) {
				continue
			}
			if o.peer != nil {
				last := o.peer.LastLifetime()
				if last == nil || last.Exit() != process.ExitLogEnd || o.peer.Last.After(o.To) {
					continue
				}
			}

			reported[o.ID] = true
			out = append(out, o)
		}
	}
	return out
}

// outageResolved reports whether the unreachable peer was removed from the cluster or was later in contact with any
// node.
func (raft *Raft) outageResolved(o *Outage) bool {
	resolved, known := raft.resolvedOutages[o]
	if !known { // cached, because every diagnosis needs it
		resolved = raft.peerRemovedOrSeenLater(o)
		raft.resolvedOutages[o] = resolved
	}
	return resolved
}

func (raft *Raft) peerRemovedOrSeenLater(o *Outage) bool {
	namesPeer := func(m *event.Match) bool {
		return m.Capture(capture.Peer) == o.ID || o.Address != "" && m.Capture(capture.Address) == o.Address
	}
	if raft.IsRemoved(o.ID) {
		return true
	}

	for _, m := range raft.set.Significant {
		switch {
		case m.At.Before(o.To):
		case raftlog.ShowsPeerContact(m) && namesPeer(m):
			return true
		case m.Effect == effect.BecameFollower && m.Capture(capture.Leader) == o.ID:
			return true
		}
	}
	return false
}
