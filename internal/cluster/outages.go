package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/health"
	"zlog/internal/textutil"
)

// An outage summarizes the failed attempts in a span in which one member could not reach another.
type outage struct {
	loss
	peer     *Node // nil if its log was not provided
	id, addr string
	from, to time.Time
	timeouts int
	refused  int
	errors   map[string]int // the number of lines, by the name of their error
	evidence []*event.Match
	recovery *event.Match // the line that shows recovery, or nil
}

// minOutage is how long two members must be out of contact for a fact and for a timeline event.
const minOutage = 5 * time.Second

// addLinkFacts adds the fact link-down for each outage of at least five seconds between two members, and link-up when
// it ends. The captures record whether the peer was running and whether a path through other voters remained.
func (hist *History) addLinkFacts() {
	var all []*outage
	for _, n := range hist.Nodes {
		all = append(all, hist.outages(n)...)
	}
	for _, o := range all {
		if o.to.Sub(o.from) < minOutage {
			continue
		}
		peer := "unseen" // its log was not provided
		if o.peer != nil {
			peer = "down"
			if o.peer.ranThroughout(o.from, o.to) {
				peer = "up"
			}
		}
		scope := "one" // "one" for a single link, "all" for a partition
		voters := hist.votersAt(o.node.Name, o.from)
		if len(voters) < 3 || !hasAlternatePath(all, o, voters) {
			scope = "all"
		}
		addr := o.addr
		for _, v := range voters {
			if addr == "" && v.id == o.id {
				addr = v.address
			}
		}
		why := "other"
		switch {
		case o.refused > 0:
			why = "refused"
		case o.timeouts > 0:
			why = "timeout"
		}
		captures := fields("peer", o.id, "address", addr, "for", formatParsableDuration(o.to.Sub(o.from)), "why", why,
			"peer-state", peer, "scope", scope)
		extendFact(hist.addFact("link-down", o.node.Name, o.from, captures, o.evidence...), o.confirmedUntil())
		if o.recovery != nil {
			hist.addFact("link-up", o.node.Name, o.to, fields("peer", o.id, "address", addr), o.recovery)
		}
	}
}

// firstLine returns the line at which the views start o. A node dials a lost peer only when it next needs it.
func (o *outage) firstLine() *event.Match {
	if o.from.Sub(o.Time) <= event.Nearby {
		return o.Match
	}
	return o.evidence[0]
}

// outageEnd returns how an outage ended. It is never later than the outage's own end, because a follower stops
// dialing when it no longer needs the peer.
func (hist *History) outageEnd(o *outage) lossEnd {
	end := hist.endOf(o.loss)
	if end.At.IsZero() || end.At.After(o.to) {
		end.At = o.to
	}
	return end
}

func endsInTimeout(s *health.Span) bool {
	return len(s.Attempts) > 0 && s.Attempts[len(s.Attempts)-1].Capture("why") == "timeout"
}

// minDialTimeout is the shortest time that a dial takes to time out.
const minDialTimeout = 5 * time.Second

// confirmedUntil returns the latest time at which the outage is known to have lasted. A dial timeout is logged when the
// dial is abandoned, but only shows that the peer was unreachable when it began.
func (o *outage) confirmedUntil() time.Time {
	if o.recovery == nil && endsInTimeout(o.Span) {
		return event.Later(o.from, o.to.Add(-minDialTimeout))
	}
	return o.to
}

// addAbandonedAddressFacts adds the fact address-left: a member keeps refusing connections at an address where n had
// reached it before, although its own log shows it running. It must have restarted with a different address.
func (hist *History) addAbandonedAddressFacts(n *Node) {
	type refusal struct {
		from, to time.Time
		why      []*event.Match
	}
	reached, refusing := map[string]bool{}, map[string]*refusal{}
	for _, m := range n.significant {
		at := m.Capture("address")
		switch {
		case at == "":
		case m.Effect == effect.PeerConnected:
			reached[at] = true
			delete(refusing, at)
		case m.Effect == effect.Unreachable && m.Capture("why") != "refused":
			delete(refusing, at)
		case m.Effect == effect.Unreachable && reached[at]:
			c := refusing[at]
			if c == nil {
				c = &refusal{from: m.At}
				refusing[at] = c
			}
			c.to = event.Later(c.to, m.LastAt)
			c.why = append(c.why[:min(len(c.why), 3)], m)
		}
	}
	for _, at := range textutil.SortedKeys(refusing) {
		c, o := refusing[at], hist.findNode("", at)
		if o != nil && o != n && o.ID != n.ID && c.to.Sub(c.from) >= maxListenDelay &&
			o.ranThroughout(c.from.Add(-time.Second), c.to) {
			captures := fields("member", o.ID, "old", at, "for", formatParsableDuration(c.to.Sub(c.from)))
			extendFact(hist.addFact("address-left", n.Name, c.from, captures, c.why...), c.to)
		}
	}
}

// hasAlternatePath reports whether the two ends of an outage were still connected through other voters. If so, a single
// link failed; otherwise the cluster was partitioned.
func hasAlternatePath(all []*outage, o *outage, voters []server) bool {
	reached, queue := map[string]bool{o.node.ID: true}, []string{o.node.ID}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		for _, v := range voters {
			if reached[v.id] || at == o.node.ID && v.id == o.id || hasConcurrentOutage(all, at, v.id, o) {
				continue
			}
			reached[v.id] = true
			queue = append(queue, v.id)
		}
	}
	return reached[o.id]
}

// hasConcurrentOutage reports whether there was an outage between nodes a and b, in either direction, during o.
func hasConcurrentOutage(all []*outage, a, b string, o *outage) bool {
	for _, x := range all {
		if (x.node.ID == a && x.id == b || x.node.ID == b && x.id == a) && x.from.Before(o.to) && x.to.After(o.from) {
			return true
		}
	}
	return false
}

// raftStates holds what a line says about the connection to the member that it names.
var raftStates = map[effect.Effect]connection.State{
	effect.ContactMissed: connection.Failed, effect.Unreachable: connection.Failed,
	effect.PeerDisconnected: connection.Down,
	effect.PeerConnected:    connection.Up, effect.Replicating: connection.Up, effect.BecameFollower: connection.Up,
}

var exitEffects = effectSet(effect.Started, effect.Stopping, effect.Panicked, effect.Aborted)

// raftSpans returns the states of n's connections to other members. The instance of each is the member's ID, if that is
// known. The result is cached, so all nodes must be identified first.
func (hist *History) raftSpans(n *Node) health.Spans {
	if n.raftPeers != nil {
		return n.raftPeers
	}
	idOf := map[string]string{}
	for _, m := range hist.memberships {
		for _, sv := range m.servers {
			idOf[sv.address] = sv.id
		}
	}
	var events []connection.Event
	var exits []health.Exit
	for _, m := range n.significant {
		if exitEffects[m.Effect] {
			exits = append(exits, health.Exit{At: m.At, Next: m.At})
		}
		if raftStates[m.Effect] == "" {
			continue
		}
		id, address := cmp.Or(m.Capture("peer"), m.Capture("leader")), m.Capture("address")
		if id == "" || strings.Contains(id, ":") {
			id = cmp.Or(idOf[address], cmp.Or(hist.findNode("", address), &Node{}).ID, id)
		}
		e := connection.Event{
			Key: connection.Key{Kind: diagnosis.RaftPeer, Peer: cmp.Or(id, address)}, Instance: id,
			State: raftStates[m.Effect], Time: m.At, Repeated: m.LastAt.Sub(m.At), Match: m,
		}
		if peer := hist.findNode(id, address); peer != nil && peer != n {
			e.Peer = peer.Name
		}
		if dialsItself := id != "" && id == n.ID; e.Peer != "" && !dialsItself { // at its own former address
			events = append(events, e)
		}
	}
	n.raftPeers = append(health.Spans{}, health.Replay(events, exits)...)
	return n.raftPeers
}

// outages returns the spans in which n failed to reach a known member.
func (hist *History) outages(n *Node) []*outage {
	if n.outages != nil {
		return n.outages
	}
	n.outages = []*outage{}
	for _, s := range hist.raftSpans(n) {
		if len(s.Attempts) == 0 || s.Instance == "" {
			continue
		}
		first := s.Attempts[0]
		o := &outage{
			loss: loss{s, n}, peer: hist.node(s.Peer), id: s.Instance, addr: first.Capture("address"), from: first.At,
			errors: map[string]int{},
		}
		for _, m := range s.Attempts {
			o.addFailure(m)
		}
		o.to = minTime(o.to, cmp.Or(s.Until, o.to))
		// Raft logs no recovery after a stall, so a much later connection does not date the end.
		if s.Recovery != nil && (o.refused+o.timeouts > 0 || s.Until.Sub(o.to) <= health.MaxRedialPause) {
			o.to, o.recovery = s.Until, s.Recovery.Match
		}
		n.outages = append(n.outages, o)
	}
	return n.outages
}

func minTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// addFailure extends o to a further line that reports it.
func (o *outage) addFailure(m *event.Match) {
	o.to = m.LastAt
	if len(o.evidence) < 8 {
		o.evidence = append(o.evidence, m)
	}
	name := m.Capture("error-name")
	switch m.Capture("why") {
	case "timeout":
		o.timeouts, name = o.timeouts+m.Count, cmp.Or(name, "timeout")
	case "refused":
		o.refused, name = o.refused+m.Count, "connection refused"
	}
	if name != "" {
		o.errors[name] += m.Count
	}
}

// describeErrors lists the known errors of o, the most frequent first. A host that reboots is unreachable for longer
// than it refuses connections, and a refusal alone would suggest that it stayed up.
func (o *outage) describeErrors() string {
	names := textutil.SortedKeys(o.errors)
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(o.errors[b], o.errors[a]) })
	return strings.Join(names, ", ")
}
