package history

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// replayConnections sets the connections of each node, and returns them by node together with those that it reports.
func (hist *History) replayConnections() map[string]health.Spans {
	byNode := map[string]health.Spans{}
	for _, n := range hist.Nodes {
		events := slices.Clone(n.ConnectionEvents)
		for i := range events {
			events[i].Time = events[i].Time.Add(-n.Offset)
			hist.namePeer(&events[i])
		}
		hist.nameControllersByAddress(events)

		slices.SortStableFunc(events, func(a, b connection.Event) int { return a.Time.Compare(b.Time) })
		events = slices.DeleteFunc(resolveUnnamedControllers(events), func(e connection.Event) bool {
			return closesAtShutdown(n, e)
		})
		byNode[n.Name] = health.Replay(events, exits(n))
		n.IdentityReplacements = replacementTimes(events)
	}

	health.AddWitnesses(byNode)
	for _, n := range hist.Nodes {
		n.Connections = slices.DeleteFunc(slices.Clone(byNode[n.Name]), func(s *health.Span) bool {
			return s.Kind == connection.ReportedLink || s.Peer == "" && s.Channel != ""
		})
	}
	return byNode
}

func replacementTimes(events []connection.Event) (times []time.Time) {
	for i := range events {
		if events[i].Replaces {
			times = append(times, events[i].Time)
		}
	}
	return times
}

// namePeer replaces the peer of e by the name of its node, if its log was provided. The peer of a link that a
// controller reports is the pair of its routers.
func (hist *History) namePeer(e *connection.Event) {
	switch routers := hist.routers; e.Kind {
	case diagnosis.HostedService:
	case diagnosis.ControlChannel:
		if diagnosis.IsRunID(e.Peer) {
			e.Peer = hist.Inventory.ControllerOfRun(e.Peer)
		} else {
			e.Peer = cmp.Or(hist.FindNode(e.Peer, ""), &nodes.Node{Name: e.Peer}).Name
		}
	case connection.FromRouter:
		e.Kind = diagnosis.ControlChannel
		e.Peer = routers.NodeName(e.Peer)
	case connection.ReportedLink:
		ends := routers.LinkEnds[e.Instance]
		a, b := routers.NodeName(ends[0]), routers.NodeName(ends[1])
		e.Ends = [2]string{a, b}
		e.Peer = min(a, b) + " " + max(a, b)
	default:
		e.Peer = routers.NodeName(e.Peer)
	}
}

// closesAtShutdown reports whether e is a loss that follows the line with which its process began to exit.
func closesAtShutdown(n *nodes.Node, e connection.Event) bool {
	run := n.LifetimeAt(e.Time)
	exiting := run != nil && run.End() != nil && !e.Time.Before(run.End().At)
	return e.State != connection.Up && exiting
}

func exits(n *nodes.Node) (all []health.Exit) {
	for i, run := range n.Lifetimes {
		if i+1 < len(n.Lifetimes) {
			all = append(all, health.Exit{At: run.To(), Next: n.Lifetimes[i+1].From()})
		} else if run.End() != nil {
			all = append(all, health.Exit{At: run.To(), Next: run.To()})
		}
	}
	return all
}

// nameControllersByAddress tells apart the control channels of a router that dials several controllers and logs the ID
// of none, as it does at startup before 2.0.
func (hist *History) nameControllersByAddress(events []connection.Event) {
	byAddress := map[string][]*connection.Event{}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind != diagnosis.ControlChannel:
		case e.Peer != "":
			return
		case e.Instance != "":
			byAddress[e.Instance] = append(byAddress[e.Instance], e)
		}
	}
	if len(byAddress) < 2 {
		return
	}

	for address, all := range byAddress {
		peer := cmp.Or(hist.FindNode("", address), &nodes.Node{Name: address})
		for _, e := range all {
			e.Peer = peer.Name
		}
	}
}

// resolveUnnamedControllers resolves control channel events that do not name the controller, as some versions log them.
// With one controller they refer to that one. With several they are dropped, and if one of them is a disconnect, so are
// all other control channel events, since any of the channels may be the one that is down.
func resolveUnnamedControllers(events []connection.Event) []connection.Event {
	only := ""
	several := false
	unnamedDown := false
	for _, e := range events {
		switch {
		case e.Kind != diagnosis.ControlChannel:
		case e.Peer == "":
			unnamedDown = unnamedDown || e.State == connection.Down
		default:
			several = several || only != "" && only != e.Peer
			only = e.Peer
		}
	}

	if several {
		return slices.DeleteFunc(events, func(e connection.Event) bool {
			ambiguous := e.Peer == "" && e.State != connection.Failed
			return e.Kind == diagnosis.ControlChannel && (ambiguous || unnamedDown)
		})
	}

	for i := range events {
		if events[i].Kind == diagnosis.ControlChannel && events[i].State != connection.Failed {
			events[i].Peer = only
		}
	}
	return events
}

// NextConnect returns when two nodes were next connected after a time, according to either of them, or the zero time.
// hist may be nil.
func (hist *History) NextConnect(a, b string, after time.Time) (at time.Time) {
	if hist == nil {
		return at
	}

	for node, peer := range map[*nodes.Node]string{hist.Node(a): b, hist.Node(b): a} {
		if node == nil {
			continue
		}
		if next := node.Connections.NextUp(peer, after); !next.IsZero() {
			at = event.Earlier(cmp.Or(at, next), next)
		}
	}
	return at
}

// StayedConnected reports whether a node's log shows a connection to a peer that was up within a period and until its
// end. hist may be nil.
func (hist *History) StayedConnected(node, peer string, from, to time.Time) bool {
	if hist == nil || hist.Node(node) == nil || hist.EndOf(node).Before(from) {
		return false
	}
	return slices.ContainsFunc(hist.Node(node).Connections, func(c *health.Span) bool {
		return c.Peer == peer && c.State == connection.Up && c.Covers(to)
	})
}
