package describe

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// dialedHost returns the hostname or IP address that the failing connections of c lead to, or "".
func dialedHost(c *finding.Linked) (host string) {
	if c.Incident != nil && c.Incident.Fault != nil {
		host, _ = failingAddress(c.Scope.Rules, c.Incident.Fault.Edges)
	} else if len(c.Lines) > 0 {
		host, _ = c.Scope.Rules.AddressIn(c.LastLine().Text)
	}
	return host
}

// dialsLoopback reports whether the failing connections lead to a loopback address. The last line does not decide alone
// if most recent ones are about other addresses.
func (q question) dialsLoopback() bool {
	if !inventory.IsLoopback(q.dialedHost()) {
		return false
	}
	if q.Incident != nil && q.Incident.Fault != nil { // its address is already the most frequent
		return true
	}

	const maxRead = 20
	var loopback, others int
	for _, m := range q.Lines[max(0, len(q.Lines)-maxRead):] {
		if host, _ := q.Scope.Rules.AddressIn(m.Text); inventory.IsLoopback(host) {
			loopback += m.Count
		} else if host != "" {
			others += m.Count
		}
	}
	return loopback > others
}

// hasNoIntercept reports whether none of the failing nodes has logged an intercept for the address that it dials.
func (q question) hasNoIntercept() bool {
	host := q.dialedHost()
	return !slices.ContainsFunc(q.Nodes, func(name string) bool { return q.Scope.Dials.Intercepts(name, host) })
}

// doOthersKeepRouters reports whether, for each edge router of the failing nodes, another node stayed connected to it.
func (q question) doOthersKeepRouters() bool {
	used := []string{}
	kept := map[string]bool{}
	noticed := q.From.Add(2 * event.Nearby) // a tunneler probes its routers once a minute
	for _, n := range q.Scope.History.Nodes {
		for _, s := range n.Connections.At(event.Later(noticed, q.Last.Time)).OfKind(diagnosis.EdgeRouter) {
			if slices.Contains(q.Nodes, n.Name) {
				used = append(used, s.Peer)
				continue
			}
			stayedUp := s.State == connection.Up && s.Time.Before(q.From.Time)
			if stayedUp && s.Peer != "" && n.Periods.At(noticed).IsProven() {
				kept[s.Peer] = true
			}
		}
	}
	return len(used) > 0 && generic.Every(used, func(router string) bool { return kept[router] })
}

// hasKeptAddress reports whether the router at fault lost a link to a failing peer, so that its address had worked, and
// neither restarted nor lost a control channel, as it would have with a new address.
func (q question) hasKeptAddress() bool {
	if q.Incident == nil || q.Incident.Fault == nil || len(q.Incident.Fault.Place) != 1 {
		return false
	}

	h := q.Scope.History
	fault := q.Incident.Fault
	since := q.From.Add(-event.Related)
	router := h.Node(fault.Place.Names()[0])
	if router == nil || !q.keptLogging(router.Name) || !h.NextStart(router.Name, since).IsZero() {
		return false
	}

	isRecent := func(s *health.Span) bool { return s.Time.After(since) }
	if slices.ContainsFunc(router.Connections.OfKind(diagnosis.ControlChannel), isRecent) {
		return false
	}
	return slices.ContainsFunc(router.Connections.OfKind(diagnosis.RouterLink), func(s *health.Span) bool {
		wasUp := s.Previous == connection.Up || len(s.Attempts) == 0 // the link may be older than the log
		return isRecent(s) && s.State == connection.Down && wasUp && slices.Contains(fault.Others.Names(), s.Peer)
	})
}
