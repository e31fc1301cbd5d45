package status

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/model/subject"
)

// A Connection is the control channel, link, edge connection or API session between two nodes. Each is given by its
// name, its ID or its hostname.
type Connection struct {
	Kind     diagnosis.LinkKind
	From, To string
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

// RecordFrom returns the record of a connection of a node, from a span in which it was down. If the log of the node has
// nothing more about it, that of the peer is read. kinds are those of the spans that can show its return.
func RecordFrom(hist *history.History, node *nodes.Node, down *health.Span, kinds []diagnosis.LinkKind) subject.Record {
	spansWith := func(of *nodes.Node, peer string, after time.Time) health.Spans {
		return generic.Filter(of.Connections.After(after), func(s *health.Span) bool {
			if !slices.Contains(kinds, s.Kind) {
				return s.Peer == peer && down.Kind == ""
			}
			return s.Peer == peer || s.Peer == "" || peer == ""
		})
	}
	writer, spans := node, spansWith(node, down.Peer, down.Time)
	if peer := hist.Node(down.Peer); len(spans) == 0 && peer != nil {
		writer, spans = peer, spansWith(peer, node.Name, event.Later(down.Time, down.Last))
	}

	name := node.Name
	if node.Kind() == diagnosis.Controller {
		name = down.Peer
	}
	fails := func(s *health.Span) subject.Sign {
		line := lineAt(hist, writer.Name, s.Source, s.Line, s.Time)
		if slices.ContainsFunc(writer.MatchesBetween(s.Time.Add(maxRedial), cmp.Or(s.Until, s.Last)), isError) {
			line.Count++ // an attempt to reconnect failed too
		}
		return subject.Fails(line, name+" lost its connection again")
	}

	const withOneDrop = 3 // the return, the drop and the next return
	signs := []subject.Sign{fails(down)}
	for _, s := range spans {
		switch {
		case s.State == connection.Up:
			signs = append(signs, subject.Works(proofOfSpan(hist, writer, s), ""))
		case s.State == connection.Removed:
			signs = append(signs, subject.Retires(s.SuccessLine(writer.Name), "The connection was removed"))
		case s.Time.Sub(signs[len(signs)-1].At) > event.Unrelated && signs[len(signs)-1].Condition == subject.Working:
			return subject.NewRecord(signs...) // a later loss is another incident
		case hist.PeriodsOf(s.Peer).At(s.Time.Add(event.Simultaneous)).State == diagnosis.MemberStopped:
		case !isRedial(writer, s) || len(spans) > withOneDrop:
			signs = append(signs, fails(s))
		}
	}
	return subject.NewRecord(signs...)
}

// maxRedial is how long a client waits before it redials. A router redials at once.
const maxRedial = 10 * time.Second

// isRedial reports whether a connection of a node dropped, and came back at the first attempt.
func isRedial(node *nodes.Node, s *health.Span) bool {
	pause := cmp.Or(s.Until, node.Last).Sub(s.Time)
	return pause <= event.Simultaneous || pause <= maxRedial && s.Kind != diagnosis.ControlChannel
}

func isError(m *event.Match) bool { return m.Level >= event.LevelError }

// proofOfSpan returns the line that best shows a connection of a node coming up. For a router's control channel, that
// is the controller's, which names the router.
func proofOfSpan(hist *history.History, node *nodes.Node, up *health.Span) *event.Match {
	for _, controller := range hist.Controllers() {
		for _, s := range controller.Connections.After(up.Time.Add(-event.Simultaneous)) {
			if up.Kind != diagnosis.ControlChannel || s.Time.Sub(up.Time) > event.Simultaneous {
				break
			}
			if s.State == connection.Up && s.Peer == node.Name && s.Success != nil {
				return s.SuccessLine(controller.Name)
			}
		}
	}
	return up.SuccessLine(node.Name)
}

// FirstUp returns the line with which the first fitting one of some spans of a node came up, or nil.
func FirstUp(hist *history.History, node *nodes.Node, spans health.Spans, fits func(*health.Span) bool) *event.Match {
	for _, s := range spans {
		if s.State == connection.Up && s.Witness == "" && fits(s) {
			return proofOfSpan(hist, node, s)
		}
	}
	return nil
}
