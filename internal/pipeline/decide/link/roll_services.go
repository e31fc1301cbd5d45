package link

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
)

// rollOfHosts lists each host that failed to reach the backend server of a service, if that has several hosts.
func (n *network) rollOfHosts(g *group) (roll health.Roll) {
	if g.Lead().Layer != diagnosis.BackendLayer {
		return nil
	}

	key := func(m *event.Match) string { return m.Node + " " + m.Capture(capture.Service) }
	failures := lastLines(g.Lead().Lines, key)
	isShared := func(m *event.Match) bool { return n.Dials.IsOneOfSeveralHosts(m.Node, m.Capture(capture.Service)) }
	if !slices.ContainsFunc(failures, isShared) {
		return nil
	}

	reached := map[string]bool{} // the servers of the hosts that are back
	for _, last := range failures {
		roll = append(roll, n.returnOfHost(g, last))
		if roll[len(roll)-1].Fate == health.Back {
			reached[n.remoteServerIn(last)] = true
		}
	}

	// A standby gets no dial while another host serves them. If they share their server, it keeps nothing open.
	for i, last := range failures {
		server := n.remoteServerIn(last)
		roll[i].IsNeeded = server == "" || !reached[server]
	}
	return roll
}

// returnOfHost returns what became of a host after its last failure in g to reach a backend server.
func (n *network) returnOfHost(g *group, last *event.Match) health.Return {
	host, service := last.Node, last.Capture(capture.Service)
	e := health.Return{Name: host, Says: "A dial to " + service + " succeeded through " + host}
	proof := n.Dials.ProofOf(service, dial.Failed{From: g.start, Last: last.LastAt, Host: host})
	switch withdrawal := n.Dials.Withdrawal(host, service); {
	case proof.Holds():
		e.Fate, e.Line = health.Back, proof.Line
	case withdrawal != nil && withdrawal.At.After(g.start):
		e.Fate, e.Line, e.Says = health.Retired, withdrawal, host+" stopped hosting "+service
	case proof.Line == nil && last.LastAt.After(g.start):
		e.Fate = health.Missing
	}
	return n.unlessShutDown(n.unlessRetired(e, last.LastAt), last.LastAt) // the other hosts take its dials
}

// remoteServerIn returns the address of the backend server in a line, or "" if it has none or is that of a loopback
// interface, where each host has a server of its own.
func (n *network) remoteServerIn(m *event.Match) string {
	host, port := n.Rules.AddressIn(m.Text)
	if host == "" || inventory.IsLoopback(host) {
		return ""
	}
	return host + ":" + port
}

// rollOfServices lists the services whose dials failed.
func (n *network) rollOfServices(g *group) (roll health.Roll) {
	for _, service := range g.Services.Names() {
		if e, hasFailed := n.returnOfService(g, service); hasFailed {
			roll = append(roll, e)
		}
	}

	// Each service has its own backend server. If no dial at all has succeeded, the logs may not show successes.
	isNeeded := g.Lead().Layer == diagnosis.BackendLayer && len(roll.With(health.Back, health.Relapsed)) > 0
	for i := range roll {
		roll[i].IsNeeded = isNeeded
	}
	return roll
}

// returnOfService returns what became of a service after its last failed dial in g, and whether any failed.
func (n *network) returnOfService(g *group, service string) (e health.Return, hasFailed bool) {
	tally := n.Dials.Tally(service, g.start, g.last)
	if tally.Failed == 0 {
		return e, false
	}

	e = health.Return{Name: service, Says: "A dial to " + service + " succeeded"}
	proof := n.Dials.ProofOf(service, dial.Failed{From: tally.First.Time, Last: tally.Last.Time})
	lastSuccess := cmp.Or(n.Dials.SuccessAt(service, tally.Last.Time), &event.Match{})
	if proof.Holds() {
		e.Fate, e.Line = health.Back, proof.Line
	} else if tally.Failed > 1 && lastSuccess.At.Before(tally.Last.Time) {
		e.Fate = health.Missing
	}

	// Too few dials may have failed again to be an incident of their own.
	after := event.Later(g.last, cmp.Or(proof.Line, &event.Match{}).At).Add(event.Nearby)
	if state := status.Of(n.History, status.Service{Name: service}, after); state.Condition == status.Failing {
		e.NoteRelapse(state.Line.LastAt, "The last dial to "+service+" failed again")
	}
	return e, true
}
