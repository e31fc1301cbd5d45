package status

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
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
		if isPeerImplied || isSameNode(hist.Inventory, span.Peer, peer) {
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

func isSameNode(inv *inventory.Inventory, a, b string) bool {
	if a == b || isHostOf(a, b) || isHostOf(b, a) {
		return true
	}
	return slices.ContainsFunc([]inventory.Kind{inventory.Router, inventory.Controller}, func(k inventory.Kind) bool {
		e := inv.Find(k, a)
		return e != nil && (e == inv.Find(k, b) || e.Name == b)
	})
}

// isHostOf reports whether a hostname is named after a node, as ctrl1.example.com is. Failures log the hostname, and
// successes the ID.
func isHostOf(hostname, node string) bool {
	label, _, isQualified := strings.Cut(hostname, ".")
	return isQualified && label == node
}
