package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// Connections collects the lines in which a node reports that a control channel, link, API session or hosted service
// went up or down. pack/shared/connection-state.yaml defines them. They are shown by state and timeline views and
// play no part in diagnosis. The zero value is ready to use.
type Connections struct {
	events      map[streamKey][]connectionEvent
	routerIDs   map[streamKey]string // of the router that wrote each stream
	routerNames map[string]string    // by router ID
}

// connection identifies what a node is connected to.
type connection struct {
	kind diagnosis.LinkKind
	peer string
}

// connectionEvent is one line about a connection.
type connectionEvent struct {
	connection
	instance string // distinguishes parallel links to one peer
	state    connectionState
	at       time.Time
	source   string
	line     int
}

type connectionState string

const (
	connectionUp      connectionState = "up"
	connectionDown    connectionState = "down"
	connectionRemoved connectionState = "removed" // no longer configured, so neither up nor down
)

// connectionChange is an event that changed the state of a connection.
type connectionChange struct {
	connectionEvent
	previous connectionState // "" for the first event of a process
	until    time.Time       // when the next change happened or the process restarted; zero if neither did
}

const (
	maxConnectionEvents = 4000 // per stream
	maxRouterNames      = 10_000
)

// Add records m if it is about a connection or names a router. It copies what it keeps.
func (c *Connections) Add(m *event.Match) {
	kind, routerID := m.Capture("connection-type"), m.Capture("router-id")
	if kind == "" && routerID == "" {
		return
	}
	if c.events == nil {
		c.events = map[streamKey][]connectionEvent{}
		c.routerIDs, c.routerNames = map[streamKey]string{}, map[string]string{}
	}
	get := func(name string) string { return strings.Clone(m.Capture(name)) }
	stream := streamKey{strings.Clone(m.Source), strings.Clone(m.Stream)}
	switch {
	case kind != "":
		events := append(c.events[stream], connectionEvent{
			connection: connection{diagnosis.LinkKind(get("connection-type")), get("remote")},
			instance:   m.Capture("instance") + "/" + m.Capture("iteration"),
			state:      connectionState(get("state")),
			at:         m.Time, source: stream.source, line: m.Line,
		})
		if len(events) > maxConnectionEvents {
			events = compactConnectionEvents(events)
		}
		c.events[stream] = events
	case m.Capture("self") == "router":
		c.routerIDs[stream] = get("router-id")
	case m.Capture("router") != "" && len(c.routerNames) < maxRouterNames:
		c.routerNames[get("router-id")] = get("router")
	}
}

// compactConnectionEvents keeps the latest half of events. Of the older half it keeps the last event of up to half as
// many connections, so that a stable connection is not forgotten because another one flaps.
func compactConnectionEvents(events []connectionEvent) []connectionEvent {
	half := len(events) / 2
	seen := map[connection]bool{}
	var kept []connectionEvent
	for _, e := range slices.Backward(events[:half]) {
		if !seen[e.connection] && len(kept) < half/2 {
			seen[e.connection] = true
			kept = append(kept, e)
		}
	}
	slices.Reverse(kept)
	return append(kept, events[half:]...)
}

// Attach adds the connections to the nodes of s. It must be called before s is used.
func (c *Connections) Attach(s *History) {
	names := map[string]string{} // of routers, by ID and by OpenZiti name
	for id, name := range c.routerNames {
		names[id] = name
	}
	for _, n := range s.Nodes {
		for _, st := range n.streams {
			if id := c.routerIDs[st.key]; id != "" {
				names[id], names[cmp.Or(c.routerNames[id], id)] = n.Name, n.Name
			}
		}
	}
	for _, n := range s.Nodes {
		var events []connectionEvent
		for _, st := range n.streams {
			for _, e := range c.events[st.key] {
				if e.at = e.at.Add(-n.Offset); e.kind != diagnosis.HostedService {
					e.peer = cmp.Or(names[e.peer], e.peer)
				}
				events = append(events, e)
			}
		}
		slices.SortStableFunc(events, func(a, b connectionEvent) int { return a.at.Compare(b.at) })
		n.connections = n.replayConnections(resolveUnnamedControllers(events))
	}
}

// resolveUnnamedControllers resolves control channel events that do not name the controller, as some versions log them.
// With one controller they refer to that one. With several they are dropped, and if one of them is a disconnect, so are
// all other control channel events, since any of the channels may be the one that is down.
func resolveUnnamedControllers(events []connectionEvent) []connectionEvent {
	only, several, unnamedDown := "", false, false
	for _, e := range events {
		switch {
		case e.kind != diagnosis.ControlChannel:
		case e.peer == "":
			unnamedDown = unnamedDown || e.state == connectionDown
		default:
			only, several = e.peer, several || only != "" && only != e.peer
		}
	}
	if several {
		return slices.DeleteFunc(events, func(e connectionEvent) bool {
			return e.kind == diagnosis.ControlChannel && (e.peer == "" || unnamedDown)
		})
	}
	for i := range events {
		if events[i].kind == diagnosis.ControlChannel {
			events[i].peer = only
		}
	}
	return events
}

// replayConnections returns the events that changed a connection's state. A connection is up while any of its
// instances is. A restart resets all connections, and those that close during a shutdown are not reported.
func (n *Node) replayConnections(events []connectionEvent) []connectionChange {
	var changes []connectionChange
	latest := map[connection]int{} // index into changes
	open := map[connection]map[string]bool{}
	run := 0
	advance := func(to time.Time) {
		for ; run+1 < len(n.Lifetimes) && !n.Lifetimes[run+1].From.After(to); run++ {
			for _, i := range latest {
				changes[i].until = event.Later(n.Lifetimes[run].To, changes[i].at)
			}
			clear(latest)
			clear(open)
		}
	}
	for _, e := range events {
		advance(e.at)
		if run < len(n.Lifetimes) && n.Lifetimes[run].End != nil && e.state != connectionUp &&
			!e.at.Before(n.Lifetimes[run].End.At) {
			continue
		}
		if open[e.connection] == nil {
			open[e.connection] = map[string]bool{}
		}
		if e.state == connectionUp {
			open[e.connection][e.instance] = true
		} else if delete(open[e.connection], e.instance); len(open[e.connection]) > 0 {
			continue
		}
		change := connectionChange{connectionEvent: e}
		i, known := latest[e.connection]
		switch {
		case known && changes[i].state == e.state, !known && e.state == connectionRemoved:
			continue
		case known:
			change.previous, changes[i].until = changes[i].state, e.at
		}
		latest[e.connection] = len(changes)
		changes = append(changes, change)
	}
	advance(n.Last)
	return changes
}

// connectionsAt returns the node's connections at a time, sorted by kind and peer.
func (n *Node) connectionsAt(at time.Time) []diagnosis.Link {
	var links []diagnosis.Link
	for _, c := range n.connections {
		if c.at.After(at) || !c.until.IsZero() && !c.until.After(at) || c.state == connectionRemoved {
			continue
		}
		link := diagnosis.Link{Kind: c.kind, Peer: c.peer, Up: "no", Why: "since " + timeOfDay(c.at)}
		if c.state == connectionUp {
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
		if c.state == connectionDown {
			out = append(out, diagnosis.DownLink{
				From: diagnosis.Time{Time: c.at}, To: diagnosis.Time{Time: event.Later(c.at, cmp.Or(c.until, n.Last))},
				Peer: cmp.Or(c.peer, "the controller"), Why: "closed",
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
		link := diagnosis.Link{Kind: c.kind, Peer: c.peer, Up: "no"}
		switch {
		case c.state == connectionUp && c.previous == "":
			link.Up, weight = "yes", detail
		case c.state == connectionUp:
			link.Up = "yes"
		case c.state == connectionRemoved && c.previous != connectionUp:
			continue
		case c.kind == diagnosis.RouterLink:
			weight = notable
		}
		m := l.add(weight, c.at, n.Name, link.Describe(), nil)
		m.Source, m.Line = c.source, c.line
	}
}
