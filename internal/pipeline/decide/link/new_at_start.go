package link

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// savedEndpointID is the circumstance whose reasons are the errors of a name that a controller has given up.
const savedEndpointID = "saved-endpoint"

// newAddress is the circumstance that a node began to advertise another address as the failures began.
const newAddress = "new-address"

// savedEndpoint returns the circumstance that a router loaded d from its endpoints file, if a controller was running or
// the router later reached one elsewhere.
func (n *network) savedEndpoint(g *group, d *destination) []finding.Circumstance {
	node := n.History.Node(d.dialer)
	if d.layer != diagnosis.ControlLayer || node == nil {
		return nil
	}
	if g.OwnHandshake != nil && !n.isGivenUpName(d, g.start) {
		return nil
	}

	if d.class == rules.Silence && !n.isReachedElsewhere(d, g.start) && !n.isLeftBehind(g, d) {
		return nil // a firewall is more likely than a move
	}

	isRunning := func(name string) bool { return n.History.PeriodsOf(name).At(g.midpoint()).IsProven() }
	if !slices.ContainsFunc(n.Inventory.Nodes().OfKind(inventory.Controller).Names(), isRunning) &&
		n.reachedElsewhere(d, d.At, n.History.End()) == "" {
		return nil
	}

	for _, m := range node.MatchesBetween(n.lastStart(d.Match), d.At) {
		if file := m.Capture(capture.EndpointsFile); file != "" {
			c := d.circumstance(savedEndpointID)
			c.Values["file"], c.Proof = file, m
			return []finding.Circumstance{c}
		}
	}
	return nil
}

// isLeftBehind reports whether a controller may have moved away from d: it started after the failures began, and
// another router then reached it, but none at the same host.
func (n *network) isLeftBehind(g *group, d *destination) bool {
	if d.layer != diagnosis.ControlLayer || g.Status == diagnosis.Resolved {
		return false
	}

	reachedSameHost := func(router string) bool { return n.reachedHost(router, d, g.start) }
	if slices.ContainsFunc(n.Inventory.Nodes().OfKind(inventory.Router).Names(), reachedSameHost) {
		return false
	}

	return slices.ContainsFunc(n.History.Controllers(), func(controller *nodes.Node) bool {
		starts := controller.StartedBetween(g.start.Add(-event.Nearby), d.At)
		return len(starts) > 0 && slices.ContainsFunc(controller.Connections.At(d.At), func(s *health.Span) bool {
			return s.Kind == diagnosis.ControlChannel && s.State == connection.Up && s.Peer != d.dialer
		})
	})
}

// reachedHost reports whether a router connected to a controller at the host of d, between a time and d. A reconnection
// logs no address, and keeps that of the earlier connection or attempts.
func (n *network) reachedHost(router string, d *destination, since time.Time) bool {
	node := n.History.Node(router)
	if node == nil {
		return false
	}

	prefix := "tls:" + d.host + ":"
	dialsHost := false
	for _, s := range node.Connections {
		if s.Kind != diagnosis.ControlChannel || s.Time.After(d.At) {
			continue
		}
		if s.Instance != "" {
			dialsHost = strings.HasPrefix(s.Instance, prefix)
		} else if len(s.Attempts) > 0 {
			dialsHost = strings.Contains(s.Attempts[0].Text, prefix)
		}
		if dialsHost && s.State == connection.Up && s.Time.After(since) {
			return true
		}
	}
	return false
}

// isGivenUpName reports whether the controller's certificate lacks the name of d, while a router has reached it by
// another since a time.
func (n *network) isGivenUpName(d *destination, since time.Time) bool {
	return n.listsReason(savedEndpointID, n.readings[d.Match].reason) && n.isReachedElsewhere(d, since)
}

// isReachedElsewhere reports whether, since a time, a router has reached a controller at another address than d.
func (n *network) isReachedElsewhere(d *destination, since time.Time) bool {
	usesAnother := func(router string) bool {
		other := &destination{dialer: router, host: d.host}
		return n.reachedElsewhere(other, since, n.History.End()) != ""
	}
	return slices.ContainsFunc(n.Inventory.Nodes().OfKind(inventory.Router).Names(), usesAnother)
}

// otherEndpoint returns the circumstance that an earlier process of a router had dialed another address than d.
func (n *network) otherEndpoint(d *destination) []finding.Circumstance {
	old := n.reachedElsewhere(d, time.Time{}, d.At)
	if old == "" || d.layer != diagnosis.ControlLayer {
		return nil
	}

	c := d.circumstance("other-endpoint")
	c.Values["old"] = old
	return []finding.Circumstance{c}
}

// reachedElsewhere returns the last address at which the dialer of d reached a controller in a period, or "" if any was
// d.
func (n *network) reachedElsewhere(d *destination, from, to time.Time) (address string) {
	for _, s := range n.History.Connected(d.dialer, from, to) {
		if s.Kind != diagnosis.ControlChannel || s.State != connection.Up || s.Instance == "" {
			continue
		}
		if address = strings.TrimPrefix(s.Instance, "tls:"); strings.HasPrefix(address, d.host+":") {
			return ""
		}
	}
	return address
}

// newAtStart returns what differs from the previous start, for each node whose connections began to fail as it started.
func (n *network) newAtStart(g *group) (all []finding.Circumstance) {
	lead := g.Lead()
	if lead.Of.IsClusterRule() {
		return nil
	}

	for _, e := range inventory.Union(g.Place, lead.Targets, involvedObservers(lead)).Sorted() {
		node := n.History.Node(e.Name)
		if node == nil {
			continue
		}
		add := func(id, old, now string, proof *event.Match) {
			all = append(all, finding.Circumstance{
				ID: id, Line: lead.Lines[len(lead.Lines)-1], Proof: proof,
				Values: map[string]string{"place": e.Name, "old": old, "new": now},
			})
		}

		for _, l := range node.StartedBetween(g.start.Add(-event.Related), g.start.Add(event.Nearby)) {
			isAtOnset := g.start.Sub(l.From()) <= event.Nearby // an address matters only once a peer dials it
			if c := node.VersionChangeAt(l.From()); isAtOnset && c != nil && c.From != "" && c.Start == l.StartLine() {
				add("new-version", c.From, c.To, nil)
			}

			old, now := advertised(node, time.Time{}, l.From().Add(-1)), advertised(node, l.From(), l.To())
			isKept := func(m *event.Match) bool { return addressOf(m) == addressOf(old[len(old)-1]) }
			if len(old) > 0 && len(now) > 0 && !slices.ContainsFunc(now, isKept) {
				add(newAddress, addressOf(old[len(old)-1]), addressOf(now[0]), now[0])
			}
		}
	}
	return all
}

// advertised returns the lines of a period in which a node logs an address that it advertises.
func advertised(node *nodes.Node, from, to time.Time) []*event.Match {
	return generic.Filter(node.SetupLinesBetween(from, to), func(m *event.Match) bool { return addressOf(m) != "" })
}

func addressOf(m *event.Match) string { return m.Capture(capture.Advertises) }
