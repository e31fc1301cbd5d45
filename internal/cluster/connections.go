package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/health"
)

// AttachConnections replays the events that eventsOf returns for each log, and returns the spans by node. It must be
// called before the history is used.
func (hist *History) AttachConnections(
	eventsOf func(source, stream string) []connection.Event,
) map[string]health.Spans {
	byNode := map[string]health.Spans{}
	for _, n := range hist.Nodes {
		var events []connection.Event
		for _, p := range n.pieces() {
			if logged := eventsOf(p.Source, p.ID); events == nil {
				events = logged
			} else {
				events = append(events, logged...)
			}
		}
		for i := range events {
			e := &events[i]
			e.Time = e.Time.Add(-n.Offset)
			if e.Kind == connection.FromRouter {
				e.Kind = diagnosis.ControlChannel
			} else if e.Kind == diagnosis.ControlChannel && len(hist.parts) == 0 {
				e.Peer = cmp.Or(hist.findNode(e.Peer, ""), &Node{Name: e.Peer}).Name
			}
		}
		slices.SortStableFunc(events, func(a, b connection.Event) int { return a.Time.Compare(b.Time) })
		events = slices.DeleteFunc(resolveUnnamedControllers(events), n.closesAtShutdown)
		byNode[n.Name] = health.Replay(events, n.exits())
	}
	health.AddWitnesses(byNode)
	for _, n := range hist.Nodes {
		n.connections = slices.DeleteFunc(slices.Clone(byNode[n.Name]), func(s *health.Span) bool {
			return s.Kind == connection.ReportedLink || s.Peer == "" && s.Channel != ""
		})
	}
	return byNode
}

// closesAtShutdown reports whether e is a loss that follows the line with which its process began to exit.
func (n *Node) closesAtShutdown(e connection.Event) bool {
	run := n.lifetimeAt(e.Time)
	return e.State != connection.Up && run != nil && run.End != nil && !e.Time.Before(run.End.At)
}

func (n *Node) exits() (all []health.Exit) {
	for i, run := range n.Lifetimes {
		if i+1 < len(n.Lifetimes) {
			all = append(all, health.Exit{At: run.To, Next: n.Lifetimes[i+1].From})
		} else if run.End != nil {
			all = append(all, health.Exit{At: run.To, Next: run.To})
		}
	}
	return all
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
			return e.Kind == diagnosis.ControlChannel && (e.Peer == "" && e.State != connection.Failed || unnamedDown)
		})
	}
	for i := range events {
		if events[i].Kind == diagnosis.ControlChannel && events[i].State != connection.Failed {
			events[i].Peer = only
		}
	}
	return events
}

// connectedSinceLastStart reports whether the node's last process established a connection.
func (n *Node) connectedSinceLastStart() bool {
	return slices.ContainsFunc(n.connections, func(c *health.Span) bool {
		return c.State == connection.Up && !c.Time.Before(lastLifetime(n).From)
	})
}

// connectionsAt returns a node's connections at a time, sorted by kind and peer.
func (hist *History) connectionsAt(n *Node, at time.Time) []diagnosis.Link {
	var links []diagnosis.Link
	for _, c := range n.connections.At(at) {
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "yes", Why: "since " + timeSeenFrom(c.Time, at)}
		if c.State == connection.Down {
			hist.describeLoss(&link, loss{c, n}, at)
		} else if c.Kind == diagnosis.HostedService {
			hist.doubtHosting(&link, at)
		} else {
			hist.doubtByPeer(&link, n, c, at)
		}
		link.Why += attribution(c)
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
		up := health.Span{}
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
func attribution(c *health.Span) string {
	if c.Witness == "" {
		return ""
	}
	return ", according to " + c.Witness
}

// doubtByPeer makes a connection unknown if its other end has lost it. One end can take minutes longer to notice.
func (hist *History) doubtByPeer(link *diagnosis.Link, n *Node, up *health.Span, at time.Time) {
	peer := hist.node(up.Peer)
	for i := 0; peer != nil && i < len(peer.connections); i++ {
		c := peer.connections[i]
		if c.Kind == up.Kind && c.Peer == n.Name && c.State == connection.Down &&
			c.Time.Sub(up.Time) > event.Nearby && c.Covers(at) {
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
	for _, c := range n.connections {
		weight, note := routine, ""
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "no"}
		switch {
		case c.State == connection.Up && (c.Previous == "" || minor[c.Key]):
			link.Up, weight = "yes", detail
		case c.State == connection.Up:
			link.Up = "yes"
		case c.State == connection.Removed && c.Previous != connection.Up:
			continue
		case c.Kind == diagnosis.RouterLink:
			weight = notable
		}
		if minor[c.Key] = false; c.State == connection.Down {
			lost := loss{c, n}
			end := hist.endOf(lost)
			if minor[c.Key] = len(hist.incidents) > 0 && lost.isRoutine(end); minor[c.Key] {
				weight = detail
			}
			if end.Unknown || end.Why != "" {
				note = "; no reconnect is logged"
			}
		}
		what := link.Describe()
		if c.Kind == diagnosis.HostedService && c.State == connection.Up {
			if hist.doubtHosting(&link, c.Time); link.Incident != "" {
				what = "configured to host " + c.Peer + ", but it is unavailable"
			}
		}
		m := l.add(weight, c.Time, n.Name, what+attribution(c)+note, nil)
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
		if next := node.connections.NextUp(peer, after); !next.IsZero() {
			at = minTime(cmp.Or(at, next), next)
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
	return slices.ContainsFunc(hist.node(node).connections, func(c *health.Span) bool {
		return c.Peer == peer && c.State == connection.Up && c.Covers(to)
	})
}
