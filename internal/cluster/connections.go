package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// connectionChange is an event that changed the state of a connection.
type connectionChange struct {
	connection.Event
	previous connection.State // "" for the first event of a process
	until    time.Time        // when the next change happened or the process restarted; zero if neither did
}

// AttachConnections adds the connections that eventsOf returns for each log to the nodes. It must be called before the
// history is used.
func (hist *History) AttachConnections(eventsOf func(source, stream string) []connection.Event) {
	for _, n := range hist.Nodes {
		var events []connection.Event
		for _, st := range n.streams {
			for _, e := range eventsOf(st.key.source, st.key.name) {
				if e.Peer == "" && (e.State == connection.Failed || e.Channel != "") {
					continue
				}
				if e.Kind == connection.FromRouter {
					e.Kind = diagnosis.ControlChannel
				}
				if e.Time = e.Time.Add(-n.Offset); e.State == connection.Failed {
					e.State = connection.Down
				}
				events = append(events, e)
			}
		}
		slices.SortStableFunc(events, func(a, b connection.Event) int { return a.Time.Compare(b.Time) })
		n.connections = n.replayConnections(resolveUnnamedControllers(events))
	}
}

// resolveUnnamedControllers resolves control channel events that do not name the controller, as some versions log them.
// With one controller they refer to that one. With several they are dropped, and if one of them is a disconnect, so are
// all other control channel events, since any of the channels may be the one that is down.
func resolveUnnamedControllers(events []connection.Event) []connection.Event {
	only, several, unnamedDown := "", false, false
	for _, e := range events {
		switch {
		case e.Kind != diagnosis.ControlChannel:
		case e.Peer == "":
			unnamedDown = unnamedDown || e.State == connection.Down
		default:
			only, several = e.Peer, several || only != "" && only != e.Peer
		}
	}
	if several {
		return slices.DeleteFunc(events, func(e connection.Event) bool {
			return e.Kind == diagnosis.ControlChannel && (e.Peer == "" || unnamedDown)
		})
	}
	for i := range events {
		if events[i].Kind == diagnosis.ControlChannel {
			events[i].Peer = only
		}
	}
	return events
}

// replayConnections returns the events that changed a connection's state. A connection is up while any of its
// instances is. A restart resets all connections, and those that close during a shutdown are not reported.
func (n *Node) replayConnections(events []connection.Event) []connectionChange {
	var changes []connectionChange
	latest := map[connection.Key]int{} // index into changes
	open := map[connection.Key]map[string]bool{}
	run := 0
	advance := func(to time.Time) {
		for ; run+1 < len(n.Lifetimes) && !n.Lifetimes[run+1].From.After(to); run++ {
			for _, i := range latest {
				changes[i].until = event.Later(n.Lifetimes[run].To, changes[i].Time)
			}
			clear(latest)
			clear(open)
		}
	}
	for _, e := range events {
		advance(e.Time)
		if run < len(n.Lifetimes) && n.Lifetimes[run].End != nil && e.State != connection.Up &&
			!e.Time.Before(n.Lifetimes[run].End.At) {
			continue
		}
		if open[e.Key] == nil {
			open[e.Key] = map[string]bool{}
		}
		if e.State == connection.Up {
			open[e.Key][e.Instance+e.Iteration] = true
		} else if delete(open[e.Key], e.Instance+e.Iteration); len(open[e.Key]) > 0 {
			continue
		}
		change := connectionChange{Event: e}
		i, known := latest[e.Key]
		switch {
		case known && changes[i].State == e.State, !known && e.State == connection.Removed:
			continue
		case known:
			change.previous, changes[i].until = changes[i].State, e.Time
		}
		latest[e.Key] = len(changes)
		changes = append(changes, change)
	}
	advance(n.Last)
	return changes
}

// connectionsAt returns the node's connections at a time, sorted by kind and peer.
func (n *Node) connectionsAt(at time.Time) []diagnosis.Link {
	var links []diagnosis.Link
	for _, c := range n.connections {
		if c.Time.After(at) || !c.until.IsZero() && !c.until.After(at) || c.State == connection.Removed {
			continue
		}
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "no", Why: "since " + timeOfDay(c.Time)}
		if c.State == connection.Up {
			link.Up = "yes"
		}
		links = append(links, link)
	}
	slices.SortFunc(links, func(a, b diagnosis.Link) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Peer, b.Peer))
	})
	return links
}

// downLinks returns the periods in which one of the node's connections was down.
func (n *Node) downLinks() []diagnosis.DownLink {
	var out []diagnosis.DownLink
	for _, c := range n.connections {
		if c.State == connection.Down {
			out = append(out, diagnosis.DownLink{
				From: diagnosis.Time{Time: c.Time},
				To:   diagnosis.Time{Time: event.Later(c.Time, cmp.Or(c.until, n.Last))},
				Peer: cmp.Or(c.Peer, "the controller"), Why: "closed",
			})
		}
	}
	return out
}

// addConnections adds the node's connection changes to the timeline. The first time that a connection comes up is shown
// only in the full timeline.
func (l *momentList) addConnections(n *Node) {
	for _, c := range n.connections {
		weight := routine
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "no"}
		switch {
		case c.State == connection.Up && c.previous == "":
			link.Up, weight = "yes", detail
		case c.State == connection.Up:
			link.Up = "yes"
		case c.State == connection.Removed && c.previous != connection.Up:
			continue
		case c.Kind == diagnosis.RouterLink:
			weight = notable
		}
		m := l.add(weight, c.Time, n.Name, link.Describe(), nil)
		m.Source, m.Line = c.Source, c.Line
	}
}
