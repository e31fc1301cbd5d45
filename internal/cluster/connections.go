package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// connectionChange is an event that changed the state of a connection.
type connectionChange struct {
	connection.Event
	previous    connection.State // "" for the first event of a process
	until       time.Time        // when the next change happened or the process restarted; zero if neither did
	restored    bool             // the next change is that it came up
	lastFailure time.Time        // the last line that shows it down
	witness     string           // the node that logged it, if that is not the node whose connection it is
}

// A connectionEnd is a connection as one of its ends sees it.
type connectionEnd struct {
	node string
	connection.Key
}

// AttachConnections adds the connections that eventsOf returns for each log to the nodes. It must be called before the
// history is used.
func (hist *History) AttachConnections(eventsOf func(source, stream string) []connection.Event) {
	witnessed := map[connectionEnd][]connectionChange{}
	for _, n := range hist.Nodes {
		var events, reports []connection.Event
		for _, p := range n.pieces() {
			logged := eventsOf(p.Source, p.ID)
			events = slices.Grow(events, len(logged))
			for _, e := range logged {
				if e.Peer == "" && (e.State == connection.Failed || e.Channel != "") {
					continue
				}
				if e.Time = e.Time.Add(-n.Offset); e.State == connection.Failed {
					e.State = connection.Down
				}
				switch e.Kind {
				case connection.ReportedLink:
					reports = append(reports, e)
					continue
				case connection.FromRouter:
					e.Kind = diagnosis.ControlChannel
				case diagnosis.ControlChannel:
					if peer := hist.findNode(e.Peer, ""); peer != nil && len(hist.parts) == 0 {
						e.Peer = peer.Name
					}
				}
				events = append(events, e)
			}
		}
		slices.SortStableFunc(events, func(a, b connection.Event) int { return a.Time.Compare(b.Time) })
		n.connections = n.replayConnections(resolveUnnamedControllers(events))
		n.addWitnessed(witnessed, reports)
	}
	for _, changes := range witnessed {
		slices.SortStableFunc(changes, byTime)
	}
	for _, n := range hist.Nodes {
		n.completeConnections(witnessed)
	}
}

func byTime(a, b connectionChange) int { return a.Time.Compare(b.Time) }

// addWitnessed adds what n logged about the connections of other nodes: the far ends of its own, and the links that
// routers reported to it.
func (n *Node) addWitnessed(witnessed map[connectionEnd][]connectionChange, reports []connection.Event) {
	add := func(node string, kind diagnosis.LinkKind, peer string, e connection.Event) {
		e.Key = connection.Key{Kind: kind, Peer: peer}
		end := connectionEnd{node, e.Key}
		witnessed[end] = append(witnessed[end], connectionChange{Event: e, lastFailure: e.Time, witness: n.Name})
	}
	for _, c := range n.connections {
		switch c.Kind {
		case diagnosis.ControlChannel:
			add(c.Peer, c.Kind, "", c.Event) // for a router that does not name its only controller
			fallthrough
		case diagnosis.RouterLink:
			add(c.Peer, c.Kind, n.Name, c.Event)
		}
	}
	routers := map[string][2]string{} // by link ID, because a fault names only one of them
	for _, e := range reports {
		if e.State == connection.Up {
			routers[e.Instance] = [2]string{e.Origin, e.Peer}
		}
		if r, known := routers[e.Instance]; known {
			add(r[0], diagnosis.RouterLink, r[1], e)
			add(r[1], diagnosis.RouterLink, r[0], e)
		}
	}
}

// completeConnections adds the changes that other logs show while a connection is down according to the node's own.
// Those just before the node's own next change are left out, because the clocks may differ.
func (n *Node) completeConnections(witnessed map[connectionEnd][]connectionChange) {
	for i := range len(n.connections) {
		own, latest := n.connections[i], i
		if own.State != connection.Down {
			continue
		}
		others := witnessed[connectionEnd{n.Name, own.Key}]
		first := sort.Search(len(others), func(k int) bool { return others[k].Time.After(own.lastFailure) })
		for _, c := range others[first:] {
			if !own.until.IsZero() && own.until.Sub(c.Time) <= event.Nearby {
				break
			}
			if before := &n.connections[latest]; c.State != before.State {
				c.previous, c.until, c.restored = before.State, own.until, own.restored
				before.until, before.restored = c.Time, c.State == connection.Up
				n.connections, latest = append(n.connections, c), len(n.connections)
			}
		}
	}
	slices.SortStableFunc(n.connections, byTime)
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
	changes := make([]connectionChange, 0, len(events)/2)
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
		change := connectionChange{Event: e, lastFailure: e.Time}
		i, known := latest[e.Key]
		switch {
		case known && changes[i].State == e.State:
			changes[i].lastFailure = e.Time
			continue
		case !known && e.State == connection.Removed:
			continue
		case known:
			change.previous, changes[i].until = changes[i].State, e.Time
			changes[i].restored = e.State == connection.Up
		}
		latest[e.Key] = len(changes)
		changes = append(changes, change)
	}
	advance(n.Last)
	return changes
}

// connectedSinceLastStart reports whether the node's last process established a connection.
func (n *Node) connectedSinceLastStart() bool {
	return slices.ContainsFunc(n.connections, func(c connectionChange) bool {
		return c.State == connection.Up && !c.Time.Before(lastLifetime(n).From)
	})
}

// lossAfter returns the loss that begins with a change of one of the node's connections.
func (n *Node) lossAfter(c *connectionChange) *loss {
	l := &loss{
		node: n, kind: c.Kind, peer: c.Peer, from: c.Time, lastFailure: c.lastFailure, until: c.until,
		restored: c.restored,
	}
	if l.until.IsZero() {
		l.until = n.exitAfter(c.Time)
	}
	return l
}

// connectionsAt returns a node's connections at a time, sorted by kind and peer.
func (hist *History) connectionsAt(n *Node, at time.Time) []diagnosis.Link {
	var links []diagnosis.Link
	for i := range n.connections {
		c := &n.connections[i]
		if c.Time.After(at) || !c.until.IsZero() && !c.until.After(at) || c.State == connection.Removed {
			continue
		}
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "yes", Why: "since " + timeSeenFrom(c.Time, at)}
		if c.State == connection.Down {
			hist.describeLoss(&link, n.lossAfter(c), at)
		} else if c.Kind == diagnosis.HostedService {
			hist.doubtHosting(&link, at)
		} else {
			hist.doubtByPeer(&link, n, c, at)
		}
		link.Why += c.attribution()
		links = append(links, link)
	}
	if hist.kind(n) == diagnosis.Router {
		links = append(links, hist.unloggedControlChannels(n, links, at)...)
	}
	slices.SortFunc(links, func(a, b diagnosis.Link) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Peer, b.Peer))
	})
	return links
}

// unloggedControlChannels returns the control channels of a router that a controller has lost at a time, and that are
// not among the known ones because the router's log starts after they were established.
func (hist *History) unloggedControlChannels(n *Node, known []diagnosis.Link, at time.Time) (links []diagnosis.Link) {
	for _, peer := range hist.Nodes {
		if hist.kind(peer) != diagnosis.Controller || slices.ContainsFunc(known, func(l diagnosis.Link) bool {
			return l.Kind == diagnosis.ControlChannel && (l.Peer == peer.Name || l.Peer == "")
		}) {
			continue
		}
		up := connectionChange{}
		up.Kind, up.Peer, up.Time = diagnosis.ControlChannel, peer.Name, n.First
		if run := n.lifetimeAt(at); run != nil && run.lastStartupLine != nil {
			up.Time = run.From
		}
		link := diagnosis.Link{Kind: up.Kind, Peer: up.Peer}
		if hist.doubtByPeer(&link, n, &up, at); link.Up != "" {
			links = append(links, link)
		}
	}
	return links
}

// attribution returns the clause that names the log of a change, if that is another node's.
func (c *connectionChange) attribution() string {
	if c.witness == "" {
		return ""
	}
	return ", according to " + c.witness
}

// doubtByPeer makes a connection unknown if its other end has lost it. One end can take minutes longer to notice.
func (hist *History) doubtByPeer(link *diagnosis.Link, n *Node, up *connectionChange, at time.Time) {
	peer := hist.node(up.Peer)
	for i := 0; peer != nil && i < len(peer.connections); i++ {
		c := &peer.connections[i]
		if c.Kind == up.Kind && c.Peer == n.Name && c.State == connection.Down &&
			c.Time.Sub(up.Time) > event.Nearby && !c.Time.After(at) && (c.until.IsZero() || c.until.After(at)) {
			link.Up, link.Lost.Time = "unknown", c.Time
			link.Why = "lost by " + peer.Name + " at " + timeSeenFrom(c.Time, at) + ", but not yet noticed here"
			return
		}
	}
}

// doubtHosting makes a hosted service unknown if an incident at a time left it without terminators. A tunneler logs
// that it hosts a service before the bind has succeeded.
func (hist *History) doubtHosting(link *diagnosis.Link, at time.Time) {
	for i := range hist.incidents {
		if in := &hist.incidents[i]; slices.Contains(in.Services, link.Peer) && in.Overlaps(at, at) {
			link.Up, link.Incident = "unknown", in.Finding
			link.Why = "configured " + link.Why + ", but it is unavailable"
			return
		}
	}
}

// addConnectionMoments adds a node's connection changes to the timeline. The first time that a connection comes up is
// shown only in the full timeline, and so is a routine reconnect if there are incidents to show instead.
func (hist *History) addConnectionMoments(l *momentList, n *Node) {
	minor := map[connection.Key]bool{} // the latest loss was shown only in the full timeline
	for i := range n.connections {
		c, weight, note := &n.connections[i], routine, ""
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "no"}
		switch {
		case c.State == connection.Up && (c.previous == "" || minor[c.Key]):
			link.Up, weight = "yes", detail
		case c.State == connection.Up:
			link.Up = "yes"
		case c.State == connection.Removed && c.previous != connection.Up:
			continue
		case c.Kind == diagnosis.RouterLink:
			weight = notable
		}
		if minor[c.Key] = false; c.State == connection.Down {
			lost := n.lossAfter(c)
			end := hist.endOf(lost)
			if minor[c.Key] = len(hist.incidents) > 0 && lost.isRoutine(end); minor[c.Key] {
				weight = detail
			}
			if end.unknown || end.why != "" {
				note = "; no reconnect is logged"
			}
		}
		what := link.Describe()
		if c.Kind == diagnosis.HostedService && c.State == connection.Up {
			if hist.doubtHosting(&link, c.Time); link.Incident != "" {
				what = "configured to host " + c.Peer + ", but it is unavailable"
			}
		}
		m := l.add(weight, c.Time, n.Name, what+c.attribution()+note, nil)
		m.Source, m.Line = c.Source, c.Line
	}
}

// NextConnect returns when two nodes were next connected after a time, according to either of them, or the zero time.
// hist may be nil.
func (hist *History) NextConnect(a, b string, after time.Time) (at time.Time) {
	if hist == nil {
		return at
	}
	for node, peer := range map[*Node]string{hist.node(a): b, hist.node(b): a} {
		if node == nil {
			continue
		}
		first := sort.Search(len(node.connections), func(i int) bool { return node.connections[i].Time.After(after) })
		for i := first; i < len(node.connections); i++ {
			if c := &node.connections[i]; c.State == connection.Up && c.Peer == peer {
				at = minTime(cmp.Or(at, c.Time), c.Time)
				break
			}
		}
	}
	return at
}

// StayedConnected reports whether a node's log shows a connection to a peer that was up within a period and until its
// end. hist may be nil.
func (hist *History) StayedConnected(node, peer string, from, to time.Time) bool {
	if hist == nil || hist.node(node) == nil || hist.EndOf(node).Before(from) {
		return false
	}
	return slices.ContainsFunc(hist.node(node).connections, func(c connectionChange) bool {
		return c.Peer == peer && c.State == connection.Up && c.Time.Before(to) &&
			(c.until.IsZero() || c.until.After(to))
	})
}
