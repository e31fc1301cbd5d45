package link

import (
	"cmp"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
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
	for _, last := range lastLines(g.Lead().Lines, key) {
		host, service := last.Node, last.Capture(capture.Service)
		if !n.Dials.IsOneOfSeveralHosts(host, service) {
			return nil
		}

		e := health.Return{Name: host, Says: "A dial to " + service + " succeeded through " + host, IsNeeded: true}
		proof := n.Dials.ProofOf(service, dial.Failed{From: g.start, Last: last.LastAt, Host: host})
		switch withdrawal := n.Dials.Withdrawal(host, service); {
		case proof.Holds():
			e.Fate, e.Line = health.Back, proof.Line
		case withdrawal != nil && withdrawal.At.After(g.start):
			e.Fate, e.Line, e.Says = health.Retired, withdrawal, host+" stopped hosting "+service
		case proof.Line == nil && last.LastAt.After(g.start):
			e.Fate = health.Missing
		}
		roll = append(roll, n.unlessRetired(e, last.LastAt))
	}
	return roll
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
