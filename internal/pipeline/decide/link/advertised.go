package link

import (
	"cmp"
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
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// These faults and circumstances are about the address that a router or controller advertises.
const (
	internalName        = "internal-name"
	internalLinkAddress = "internal-link-address"
	privateAddress      = "private-address"
	edgeAddress         = "edge-address"
	apiAddress          = "api-address"
)

// An announcement is a controller's line with the edge address that a router advertises.
type announcement struct {
	*event.Match
	host, port string
	// former is the address that this one replaced, and since is when. Both are zero if the logs show no other.
	former string
	since  time.Time
}

func (a *announcement) address() string { return a.Capture(capture.EdgeAddress) }

// listAnnouncements returns the announcements of each router in order, by its name.
func (n *network) listAnnouncements() map[string][]*announcement {
	var lines []*event.Match
	for _, id := range n.IDs() {
		if sig := n.Rules.Signature(id); sig != nil && n.Rules.LayerOf(sig) == diagnosis.ControlLayer {
			lines = append(lines, generic.Filter(n.Of(id), func(m *event.Match) bool {
				return m.Capture(capture.EdgeAddress) != ""
			})...)
		}
	}
	slices.SortStableFunc(lines, event.ByTime)

	byRouter := map[string][]*announcement{}
	for _, m := range lines {
		host, port := fill.SplitEndpoint(m.Capture(capture.EdgeAddress))
		if host == "" || port == "" {
			continue
		}

		name := m.Capture(capture.Advertiser)
		a := &announcement{Match: m, host: host, port: port}
		if earlier := byRouter[name]; len(earlier) > 0 {
			last := earlier[len(earlier)-1]
			a.former, a.since = last.former, last.since
			if last.address() != a.address() {
				a.former, a.since = last.address(), m.At
			}
		}
		byRouter[name] = append(byRouter[name], a)
	}
	return byRouter
}

// announcementFor returns the announcement of the address at which a client's line fails to reach a router, or nil. A
// later one does not count, because it may be the repair. Neither does a change that the client may not have seen yet.
func (n *network) announcementFor(m *event.Match, router string) *announcement {
	all := n.announcements()[router]
	i, _ := slices.BinarySearchFunc(all, m.At.Add(1), func(a *announcement, t time.Time) int { return a.At.Compare(t) })
	if i == 0 || all[i-1].former != "" && m.LastAt.Sub(all[i-1].since) <= event.Nearby {
		return nil
	}
	return all[i-1]
}

// addAnnouncedAddress completes the reading of a client's line that has only the name of a router.
func (n *network) addAnnouncedAddress(r *reading, m *event.Match) {
	if r.layer != diagnosis.EdgeLayer {
		return
	}

	for i, ref := range r.refs {
		if ref.Kind != string(inventory.Router) || ref.Host != "" {
			continue
		}

		a := n.announcementFor(m, ref.Name)
		if a == nil {
			continue
		}
		if dialed, _ := n.Rules.AddressIn(m.Text); dialed == "" {
			r.refs = slices.Clone(r.refs)
			r.refs[i].Host, r.refs[i].Port = a.host, a.port
			r.announcement = a
		}
	}
}

// replaces reports whether d is the address that a router has advertised since it stopped advertising that of earlier.
func (d *destination) replaces(earlier *destination) bool {
	return d.announcement != nil && earlier.announcement != nil && d.target == earlier.target &&
		d.announcement.former == earlier.announcement.address()
}

// dialsInternalName asks whether a router advertises a name of an internal form, which has never worked for the dialer.
// Docker's DNS drops the name of a stopped container, so the router must not be known to be away.
func dialsInternalName(h *hypothesis) answer {
	if h.class != rules.DNS || len(h.Place) != 1 {
		return no
	}

	d := h.n.destinationOf(h.g)
	if d == nil || !d.isOfRouter() || !d.isInternalName() || h.n.Rules.ValueIn("unanswered", d.Text) != "" {
		return no
	}
	if h.n.hadReached(h.g, d) || h.n.wasDown(h.g, d) {
		return no
	}
	return yes.because(d.Match, "%s could not resolve %s, which has the form of an internal name", d.dialer, d.host)
}

// wasOffline reports whether the controllers had lost a router at some time, and none had it.
func (n *network) wasOffline(router string, at time.Time) (lost bool) {
	for _, controller := range n.History.Nodes {
		for _, s := range controller.Connections.At(at) {
			if s.Kind != diagnosis.ControlChannel || s.Peer != router {
				continue
			}
			if s.State == connection.Up {
				return false
			}
			lost = true
		}
	}
	return lost
}

// advertisedEdgeAddress returns the circumstance that d is the address in a router's announcement, if it is.
func (d *destination) advertisedEdgeAddress() []finding.Circumstance {
	a := d.announcement
	if a == nil {
		return nil
	}

	c := d.circumstance(edgeAddress)
	c.Proof = a.Match
	c.Values["new"] = a.address()
	return []finding.Circumstance{c}
}

// changedEdgeAddress returns the circumstance that a router announced d in place of another address as g began, unless
// the known circumstances have a new address. d may be nil.
func changedEdgeAddress(g *group, d *destination, known []finding.Circumstance) []finding.Circumstance {
	if d == nil || d.announcement == nil || d.announcement.former == "" {
		return nil
	}

	a := d.announcement
	isAtOnset := g.start.Sub(a.since) <= event.Related && a.since.Sub(g.start) <= event.Nearby
	if !isAtOnset || slices.ContainsFunc(known, func(c finding.Circumstance) bool { return c.ID == newAddress }) {
		return nil
	}
	return []finding.Circumstance{{
		ID: newAddress, Line: d.Match, Proof: a.Match,
		Values: map[string]string{"place": d.target, "old": a.former, "new": a.address()},
	}}
}

// routerScope returns the circumstance that a router's address d works only from some places. isDecided is false if the
// general scopes apply instead.
func (d *destination) routerScope(g *group) (all []finding.Circumstance, isDecided bool) {
	fault := cmp.Or(g.Fault, &finding.Fault{}).ID
	switch {
	case fault == internalName: // it says so itself
		return nil, true
	case fault == "refusing" && d.announcement != nil && inventory.IsLoopback(d.host):
		return []finding.Circumstance{d.circumstance("loopback-for-clients")}, true
	case d.class == rules.Silence && d.isOfRouter() && inventory.IsPrivate(d.host) && failsOnlyToRouters(g):
		c := d.circumstance(privateAddress)
		if fault == "port-blocked" { // its own plan changes the address
			delete(c.Values, "to-router")
		}
		return []finding.Circumstance{c}, true
	}
	return nil, false
}

// suppliedAPIAddress returns the circumstance that a client's requests began to fail at the address that its controller
// had just supplied.
func (n *network) suppliedAPIAddress(g *group, d *destination) []finding.Circumstance {
	if d.layer != diagnosis.APILayer || n.History.Node(d.dialer) == nil || n.wasDown(g, d) {
		return nil
	}

	for _, m := range n.History.Node(d.dialer).MatchesBetween(g.start.Add(-event.Nearby), d.At) {
		address := m.Capture(capture.APIAddress)
		if address != "" && m.At.Sub(g.start) <= event.Nearby && strings.Contains(d.Text, address) {
			c := d.circumstance(apiAddress)
			c.Values["address"], c.Proof = address, m
			return []finding.Circumstance{c}
		}
	}
	return nil
}

// internalAPIAddress returns the circumstance that a controller has sent a client to an API or OIDC address of an
// internal form, unless one of the known circumstances is about that form.
func internalAPIAddress(g *group, known []finding.Circumstance) []finding.Circumstance {
	lead := g.Lead()
	var address string
	for _, m := range slices.Concat(lead.Of.Supporting, lead.Lines) {
		address = cmp.Or(m.Capture(capture.Unreached), address)
	}
	for _, c := range known {
		if c.ID != apiAddress {
			return nil
		}
		address = c.Values["address"]
	}

	host := internalHost(address)
	if host == "" {
		return nil
	}
	return []finding.Circumstance{{
		ID: "internal-api-address", Line: lead.Lines[len(lead.Lines)-1], Values: map[string]string{"host": host},
	}}
}

// failsOnlyToRouters reports whether every connection of g that fails with an error leads to a router's listener.
func failsOnlyToRouters(g *group) bool {
	return generic.Every(g.Members, func(f *finding.Failure) bool {
		return generic.Every(f.Edges, func(e finding.Edge) bool { return !e.HasError() || e.IsToRouter() })
	})
}

// internalLinkAddresses returns a circumstance for each router without a route that advertises an internal address for
// links, and has had no link with it. It does without the log of the router that dials.
func (n *network) internalLinkAddresses(g *group) (all []finding.Circumstance) {
	lead := g.Lead()
	text := n.Rules.FaultText(internalLinkAddress)
	if text == nil || g.Fault != nil || !slices.Contains(text.Symptoms, lead.Of.ID) {
		return nil
	}

	failure := lead.Lines[len(lead.Lines)-1]
	isLink := func(s *health.Span) bool { return s.Kind == diagnosis.RouterLink }
	for _, node := range n.History.Nodes {
		isEnd := lead.Targets[n.Inventory.Node(node.Name)] ||
			node.RouterID != "" && strings.Contains(failure.Text, node.RouterID)
		if !isEnd {
			continue
		}

		lines := advertised(node, time.Time{}, failure.At)
		if len(lines) == 0 {
			continue
		}

		last := lines[len(lines)-1]
		hadLink := slices.ContainsFunc(n.History.Connected(node.Name, last.At, g.last), isLink)
		if internalHost(addressOf(last)) != "" && !hadLink {
			all = append(all, finding.Circumstance{
				ID: internalLinkAddress, Line: failure, Proof: last,
				Values: map[string]string{"place": node.Name, "address": addressOf(last)},
			})
		}
	}
	return all
}

// internalHost returns the host of an address if its form is usually internal, or else "".
func internalHost(address string) string {
	host, _ := fill.SplitEndpoint(address)
	d := destination{host: host}
	isInternalIP := inventory.IsPrivate(host) || inventory.IsLoopback(host)
	if host != "" && (d.isInternalName() || isInternalIP) {
		return host
	}
	return ""
}

func (d destination) isOfRouter() bool {
	return d.layer == diagnosis.EdgeLayer || d.layer == diagnosis.LinkLayer
}

func (d destination) isInternalName() bool {
	if d.isDockerHost() {
		return false
	}
	hasSuffix := func(suffix string) bool { return strings.HasSuffix(d.host, suffix) }
	isPrivateZone := slices.ContainsFunc([]string{".internal", ".local", ".localdomain"}, hasSuffix)
	return d.isBare() || d.isClusterName() || isPrivateZone
}
