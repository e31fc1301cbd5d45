package nodes

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/connection"
)

// If a router's files are copied to a second host, both have its ID, and the controllers reject one of them. What peers
// log about that ID are then the failures of the rejected host, although often only the other log states it.

// A RouterCopy is a router that stays connected while the controllers reject another process with its ID.
type RouterCopy struct {
	Connected *Node
	Rejected  *Node // nil if its log is missing, or is one of several
}

// A rejection is a period in which a controller rejects a router, on the common clock.
type rejection struct{ from, to time.Time }

// RouterCopies returns the routers of s that share their ID with a rejected process.
func (s *Set) RouterCopies() (copies []RouterCopy) {
	rejections := map[string][]rejection{}
	for _, m := range s.Matches {
		if id := m.Capture(capture.RejectedRouter); id != "" {
			rejections[id] = append(rejections[id], rejection{m.At, m.LastAt})
		}
	}

	for _, n := range s.Nodes {
		since, isConnected := n.connectedSince()
		if !isConnected {
			continue
		}
		// For a minute, a controller also rejects a router that has just restarted or lost its connection.
		isLater := func(r rejection) bool { return r.to.Sub(since) > event.Nearby }
		later := generic.Filter(rejections[n.RouterID], isLater)
		if len(later) == 0 {
			continue
		}

		first := event.Later(later[0].from, since.Add(event.Nearby))
		rejected := s.disconnectedBeside(n, first)
		if _, showsConnect := n.lastControlEvent(); rejected != nil || showsConnect && n.Last.After(first) {
			copies = append(copies, RouterCopy{n, rejected})
		}
	}
	return copies
}

// connectedSince returns from when a router with a known ID ran without a loss of a control channel, to the end of its
// log.
func (n *Node) connectedSince() (since time.Time, isConnected bool) {
	if n.RouterID == "" || n.Kind() != diagnosis.Router || n.LastPeriod().State.IsDown() {
		return since, false
	}

	last, found := n.lastControlEvent()
	if !found {
		return n.First, true
	}
	since = last.Time.Add(-n.Offset)
	return since, last.State == connection.Up && !since.Before(n.LastLifetime().From())
}

// disconnectedBeside returns the only other router that may have the ID of n, and whose log shows it without a control
// channel from a time on. It returns nil if there is none.
func (s *Set) disconnectedBeside(n *Node, at time.Time) *Node {
	found := generic.Filter(s.Nodes, func(o *Node) bool {
		last, hasEvent := o.lastControlEvent()
		mayHaveID := o.RouterID == n.RouterID || o.RouterID == "" && o.ZitiName == ""
		return o != n && mayHaveID && hasEvent && last.State != connection.Up && !o.Last.Before(at)
	})
	if i := slices.IndexFunc(found, func(o *Node) bool { return o.RouterID != "" }); i >= 0 {
		return found[i]
	}
	if len(found) != 1 {
		return nil
	}
	return found[0]
}
