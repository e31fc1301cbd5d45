package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// outage is a period in which one node could not reach another.
type outage struct {
	node          *Node
	peer          *Node // nil if its log was not provided
	id, addr      string
	from, to      time.Time
	lastFailure   time.Time
	timeouts      int
	refused       int
	errors        map[string]int // the number of lines, by the name of their error
	evidence      []*event.Match
	disconnect    *event.Match // the loss of the connection shortly before the first failure, or nil
	recovery      *event.Match // the line that shows recovery, or nil
	endsInTimeout bool         // the last failure was a dial timeout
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
func (o *outage) firstLine() *event.Match { return cmp.Or(o.disconnect, o.evidence[0]) }

// outageEnd returns how an outage ended. It is never later than the outage's own end, because a follower stops
// dialing when it no longer needs the peer.
func (hist *History) outageEnd(o *outage) lossEnd {
	l := &loss{
		node: o.node, kind: diagnosis.RaftPeer, peer: o.peerName(), from: o.from,
		lastFailure: minTime(o.lastFailure, o.to), timedOut: o.endsInTimeout, restored: o.recovery != nil,
	}
	if l.until = o.node.exitAfter(o.from); l.restored {
		l.until = o.to
	}
	end := hist.endOf(l)
	if end.at.IsZero() || end.at.After(o.to) {
		end.at = o.to
	}
	return end
}

// exitAfter returns when the process that ran at a time exited, or the zero time if the log ends before it did.
func (n *Node) exitAfter(at time.Time) time.Time {
	for i, r := range n.Lifetimes {
		if last := i == len(n.Lifetimes)-1; !r.To.Before(at) && (!last || r.End != nil) {
			return r.To
		}
	}
	return time.Time{}
}

func (o *outage) peerName() string {
	if o.peer != nil {
		return o.peer.Name
	}
	return o.id
}

// minDialTimeout is the shortest time that a dial takes to time out.
const minDialTimeout = 5 * time.Second

// confirmedUntil returns the latest time at which the outage is known to have lasted. A dial timeout is logged when the
// dial is abandoned, but only shows that the peer was unreachable when it began.
func (o *outage) confirmedUntil() time.Time {
	if o.recovery == nil && o.endsInTimeout {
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

// outages returns the outages in n's log. The result is cached, so all nodes must be identified first.
func (hist *History) outages(n *Node) []*outage {
	if n.outages == nil {
		n.outages = hist.findOutages(n)
	}
	return n.outages
}

// maxRedialPause is longer than any pause between two attempts to reach a peer that is down. A longer silence ends an
// outage.
const maxRedialPause = 15 * time.Minute

func (hist *History) findOutages(n *Node) []*outage {
	open, disconnects := map[string]*outage{}, map[string]*event.Match{}
	out := []*outage{}
	idOf := map[string]string{}
	for _, m := range hist.memberships {
		for _, sv := range m.servers {
			idOf[sv.address] = sv.id
		}
	}
	endOutage := func(id string, at time.Time, by *event.Match) {
		if o := open[id]; o != nil {
			// Raft logs no recovery after a stall, so a much later connection does not date the end.
			if by == nil || o.refused+o.timeouts > 0 || at.Sub(o.to) <= maxRedialPause {
				o.to, o.recovery = at, by
			}
			out = append(out, o)
			delete(open, id)
		}
	}
	for _, m := range n.significant {
		id := m.Capture("peer")
		if id == "" || strings.Contains(id, ":") {
			if v := idOf[m.Capture("address")]; v != "" {
				id = v
			} else if o := hist.findNode("", m.Capture("address")); o != nil && o != n && o.ID != "" {
				id = o.ID
			}
		}
		switch m.Effect {
		case effect.ContactMissed, effect.Unreachable:
			if id == "" || id == n.ID { // the node dialed its own former address
				continue
			}
			if o := open[id]; o != nil && m.At.Sub(o.to) > maxRedialPause {
				endOutage(id, o.to, nil)
			}
			o := open[id]
			if o == nil {
				o = &outage{
					node:   n,
					id:     id,
					addr:   m.Capture("address"),
					from:   m.At,
					errors: map[string]int{},
					peer:   hist.findNode(id, m.Capture("address")),
				}
				if d := disconnects[id]; d != nil && m.At.Sub(d.At) <= event.Nearby {
					o.disconnect = d
				}
				open[id] = o
			}
			o.addFailure(m)
		case effect.PeerDisconnected:
			disconnects[id] = m
		case effect.PeerConnected, effect.Replicating:
			delete(disconnects, id)
			endOutage(id, m.At, m)
		case effect.BecameFollower:
			if l := m.Capture("leader"); l != "" {
				endOutage(l, m.At, m)
			}
		case effect.Started, effect.Stopping, effect.Panicked, effect.Aborted:
			clear(disconnects)
			for _, k := range textutil.SortedKeys(open) {
				open[k].to = minTime(open[k].to, m.At)
				endOutage(k, open[k].to, nil)
			}
		}
	}
	for _, k := range textutil.SortedKeys(open) {
		endOutage(k, open[k].to, nil)
	}
	return out
}

func minTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// addFailure extends o to a further line that reports it.
func (o *outage) addFailure(m *event.Match) {
	o.to, o.lastFailure, o.endsInTimeout = m.LastAt, m.LastAt, m.Capture("why") == "timeout"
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
