package views

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// Disconnected returns the peers that a controller or router lost, if nothing shows or implies a reconnect. Clients are
// left out, because they come and go. So is the last minute, in which a whole network may be shutting down.
func (v *Views) Disconnected() (all []diagnosis.Disconnection) {
	byPeer := map[string]diagnosis.Disconnection{}
	for _, part := range v.clusters() {
		for _, n := range part.Nodes {
			for _, c := range part.openLosses(n) {
				peer := cmp.Or(part.Inventory.ControllerName(c.Peer), c.Peer)
				d := byPeer[peer]
				d.Peer = peer
				d.Nodes = slices.Compact(append(d.Nodes, n.Name))
				d.Since.Time = event.Later(d.Since.Time, c.Time)
				byPeer[peer] = d
			}
		}
	}

	for _, peer := range textutil.SortedKeys(byPeer) {
		all = append(all, byPeer[peer])
	}
	return all
}

func (v *Views) openLosses(n *nodes.Node) health.Spans {
	if n.Kind() != diagnosis.Controller && n.Kind() != diagnosis.Router {
		return nil
	}
	return slices.DeleteFunc(slices.Concat(n.Connections.At(v.End()), v.RaftSpans(n).At(v.End())),
		func(c *health.Span) bool {
			isLoss := c.State == connection.Down && c.Peer != "" && v.End().Sub(c.Time) > event.Nearby
			return !isLoss || v.IsRemoved(c.Peer) || v.endOf(loss{c, n}).Why != ""
		})
}

// connectionsAt returns a node's connections at a time, sorted by kind and peer.
func (v *Views) connectionsAt(n *nodes.Node, at time.Time) []diagnosis.Link {
	var links []diagnosis.Link
	for _, c := range n.Connections.At(at) {
		link := diagnosis.Link{Kind: c.Kind, Peer: c.Peer, Up: "yes", Why: "since " + timeSeenFrom(c.Time, at)}
		if c.State == connection.Down {
			v.describeLoss(&link, loss{c, n}, at)
		} else if c.Kind == diagnosis.HostedService {
			v.doubtHosting(&link, at)
		} else {
			v.doubtByPeer(&link, n, c, at)
		}
		link.Why += attribution(c)
		links = append(links, link)
	}

	if n.Kind() == diagnosis.Router {
		links = append(links, v.unloggedControlChannels(n, links, at)...)
	}

	slices.SortFunc(links, func(a, b diagnosis.Link) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Peer, b.Peer))
	})
	return links
}

// unloggedControlChannels returns the control channels of a router that a controller has lost at a time, and that are
// not among the known ones because the router's log starts after they were established.
func (v *Views) unloggedControlChannels(
	n *nodes.Node, known []diagnosis.Link, at time.Time,
) (links []diagnosis.Link) {
	for _, peer := range v.Nodes {
		if peer.Kind() != diagnosis.Controller || slices.ContainsFunc(known, func(l diagnosis.Link) bool {
			return l.Kind == diagnosis.ControlChannel && (l.Peer == peer.Name || l.Peer == "")
		}) {
			continue
		}

		up := health.Span{
			Kind: diagnosis.ControlChannel,
			Peer: peer.Name,
			Time: n.First,
		}
		if run := n.LifetimeAt(at); run != nil && run.LastStartupLine() != nil {
			up.Time = run.From()
		}

		link := diagnosis.Link{Kind: up.Kind, Peer: up.Peer}
		v.doubtByPeer(&link, n, &up, at)
		if link.Up != "" {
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
func (v *Views) doubtByPeer(link *diagnosis.Link, n *nodes.Node, up *health.Span, at time.Time) {
	peer := v.Node(up.Peer)
	for i := 0; peer != nil && i < len(peer.Connections); i++ {
		c := peer.Connections[i]
		lostByPeer := c.Kind == up.Kind && c.Peer == n.Name && c.State == connection.Down
		if lostByPeer && c.Time.Sub(up.Time) > event.Nearby && c.Covers(at) {
			link.Up = "unknown"
			link.Lost.Time = c.Time
			link.Why = "lost by " + peer.Name + " at " + timeSeenFrom(c.Time, at) + ", but not yet noticed here"
			return
		}
	}
}

// doubtHosting makes a hosted service unknown if an incident at a time left it without terminators. A tunneler logs
// that it hosts a service before the bind has succeeded.
func (v *Views) doubtHosting(link *diagnosis.Link, at time.Time) {
	for i := range v.incidents {
		in := &v.incidents[i]
		isOver := in.Status == diagnosis.Resolved && !at.Before(in.End())
		if slices.Contains(in.Services, link.Peer) && in.Overlaps(at, at) && !isOver {
			link.Up = "unknown"
			link.Incident = in.Finding
			link.Why = "configured " + link.Why + ", but it is unavailable"
			return
		}
	}
}

// addConnectionMoments adds a node's connection changes to the timeline. The first time that a connection comes up is
// shown only in the full timeline, and so is a routine reconnect if there are incidents to show instead.
func (v *Views) addConnectionMoments(l *momentList, n *nodes.Node) {
	minor := map[connection.Key]bool{} // the latest loss was shown only in the full timeline
	for _, span := range n.Connections {
		weight := routine
		note := ""
		link := diagnosis.Link{Kind: span.Kind, Peer: span.Peer, Up: "no"}
		switch {
		case span.State == connection.Up && (span.Previous == "" || minor[span.Key]):
			link.Up = "yes"
			weight = detail
		case span.State == connection.Up:
			link.Up = "yes"
		case span.State == connection.Removed && span.Previous != connection.Up:
			continue
		case span.Kind == diagnosis.RouterLink:
			weight = notable
		}

		minor[span.Key] = false
		if span.State == connection.Down {
			lost := loss{span, n}
			end := v.endOf(lost)
			minor[span.Key] = len(v.incidents) > 0 && lost.isRoutine(end)
			if minor[span.Key] {
				weight = detail
			}
			if end.Unknown || end.Why != "" {
				note = "; no reconnect is logged"
			}
		}

		what := link.Describe()
		if span.Kind == diagnosis.HostedService && span.State == connection.Up {
			v.doubtHosting(&link, span.Time)
			if link.Incident != "" {
				what = "configured to host " + span.Peer + ", but it is unavailable"
			}
		}
		m := l.add(weight, span.Time, n.Name, what+attribution(span)+note, nil)
		m.Source, m.Line = span.Source, span.Line
	}
}
