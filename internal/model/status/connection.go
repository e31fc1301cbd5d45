package status

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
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

func (c Connection) stateIn(hist *history.History, since time.Time) subject.Sign {
	return indexedConnection{c, peerIndexes{}}.stateIn(hist, since)
}

// An indexedConnection is a Connection that may share its indexes with others.
type indexedConnection struct {
	Connection
	indexes peerIndexes
}

func (c indexedConnection) stateIn(hist *history.History, since time.Time) subject.Sign {
	state := later(c.seenBy(hist, c.From, c.To, since), c.seenBy(hist, c.To, c.From, since))
	switch {
	case state.Condition == subject.Failing:
		state.Says = c.From + " is not connected to " + c.To
	case state.Condition == subject.Working && c.Kind == diagnosis.Authentication:
		state.Says = c.From + " authenticated"
	case state.Condition == subject.Working:
		state.Says = c.From + " connected to " + c.To
	}
	return state
}

// seenBy returns the state of the connection according to the log of one of its ends.
func (c indexedConnection) seenBy(hist *history.History, name, peer string, since time.Time) subject.Sign {
	node := hist.Node(name)
	if node == nil {
		return subject.Sign{}
	}

	keys := keysOfNode(hist.Inventory, peer)
	if name == c.From {
		keys = append(keys, peerKey{isImplied: true})
	}

	span := c.indexes.of(node, c.Kind).lastSpan(hist.Inventory, keys)
	if span == nil {
		return subject.Sign{}
	}
	return stateOfSpan(hist, name, span, since)
}

// stateOfSpan returns what the last span of a connection in the log of a node shows after since.
func stateOfSpan(hist *history.History, node string, span *health.Span, since time.Time) subject.Sign {
	line := lineAt(hist, node, span.Source, span.Line, span.Time)
	if m := span.Match; m != nil {
		if m.InShutdown { // a process that is stopped closes its connections
			return subject.Sign{}
		}
		line.Source = m.Source
		line.Line = m.Line
		line.Text = m.Text
		line.Signature = m.Signature
		line.Like = m.Like
	}

	switch {
	case span.State == connection.Up && span.Time.After(since):
		return subject.Works(line, "")
	case span.State == connection.Down && span.Last.After(since) && span.Until.IsZero():
		line.LastAt = span.Last
		return subject.Fails(line, "")
	}
	return subject.Sign{}
}
