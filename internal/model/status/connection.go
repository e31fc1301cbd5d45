package status

import (
	"net/netip"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
)

// A Connection is the control channel, link, edge connection or API session between two nodes. Each is given by its
// name, its ID or its hostname.
type Connection struct {
	Kind     diagnosis.LinkKind
	From, To string
}

// ControlChannels returns the control channels that the log of a node shows.
func ControlChannels(hist *history.History, name string) (all []Subject) {
	node := hist.Node(name)
	if node == nil {
		return nil
	}
	seen := map[string]bool{}
	for _, span := range node.Connections {
		if span.Kind == diagnosis.ControlChannel && !seen[span.Peer] {
			seen[span.Peer] = true
			all = append(all, Connection{span.Kind, name, span.Peer})
		}
	}
	return all
}

func (c Connection) stateIn(hist *history.History, since time.Time) State {
	state := later(c.seenBy(hist, c.From, c.To, since), c.seenBy(hist, c.To, c.From, since))
	switch {
	case state.Condition == Failing:
		state.Says = c.From + " is not connected to " + c.To
	case state.Condition == Working && c.Kind == diagnosis.Authentication:
		state.Says = c.From + " authenticated"
	case state.Condition == Working:
		state.Says = c.From + " connected to " + c.To
	}
	return state
}

// seenBy returns the state of the connection according to the log of one of its ends.
func (c Connection) seenBy(hist *history.History, name, peer string, since time.Time) State {
	node := hist.Node(name)
	if node == nil {
		return State{}
	}
	for _, span := range slices.Backward(node.Connections) {
		if span.Kind != c.Kind {
			continue
		}
		// A client has one API session for all controllers, and a router with one controller does not name it.
		hasOnePeer := c.Kind == diagnosis.Authentication || (c.Kind == diagnosis.ControlChannel && span.Peer == "")
		isPeerImplied := hasOnePeer && name == c.From
		if isPeerImplied || leadsTo(hist.Inventory, span, peer) {
			return stateOfSpan(hist, name, span, since)
		}
	}
	return State{}
}

// stateOfSpan returns what the last span of a connection in the log of a node shows after since.
func stateOfSpan(hist *history.History, node string, span *health.Span, since time.Time) State {
	line := lineAt(hist, node, span.Source, span.Line, span.Time)
	if m := span.Match; m != nil {
		if m.InShutdown { // a process that is stopped closes its connections
			return State{}
		}
		line.Source, line.Line, line.Text, line.Signature, line.Like = m.Source, m.Line, m.Text, m.Signature, m.Like
	}
	switch {
	case span.State == connection.Up && span.Time.After(since):
		return State{Condition: Working, Line: line}
	case span.State == connection.Down && span.Last.After(since) && span.Until.IsZero():
		line.LastAt = span.Last
		return State{Condition: Failing, Line: line}
	}
	return State{}
}

// leadsTo reports whether the other end of a span is a node, given by its name, its ID or its hostname.
func leadsTo(inv *inventory.Inventory, span *health.Span, node string) bool {
	if span.Peer == node || isNamedAfter(span.Peer, node) || isHostOfPeer(node, span) {
		return true
	}
	return slices.ContainsFunc([]inventory.Kind{inventory.Router, inventory.Controller}, func(k inventory.Kind) bool {
		e := inv.Find(k, span.Peer)
		return e != nil && (e == inv.Find(k, node) || e.Name == node)
	})
}

// isHostOfPeer reports whether the other end of a span runs on a host. Failures log the hostname, and many successes
// only the ID. A logged address must agree, because ctrl.a.example and ctrl.b.example are named alike.
func isHostOfPeer(hostname string, span *health.Span) bool {
	address := span.Instance
	if span.Kind == diagnosis.RaftPeer {
		address = span.Match.Capture(capture.Address)
	}
	host, _, hasPort := strings.Cut(strings.TrimPrefix(address, "tls:"), ":")
	if hasPort && host != hostname {
		return false
	}
	return isNamedAfter(hostname, span.Peer)
}

// isNamedAfter reports whether the first label of a hostname is the name of a node, as in ctrl1.example.com.
func isNamedAfter(hostname, node string) bool {
	host, _, _ := strings.Cut(hostname, ":")
	if _, err := netip.ParseAddr(host); err == nil {
		return false
	}
	label, _, isQualified := strings.Cut(host, ".")
	return isQualified && label == node
}
