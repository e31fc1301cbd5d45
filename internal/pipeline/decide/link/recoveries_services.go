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
	"zlog/internal/model/subject"
)

// hostRecoveries lists each host that failed to reach the backend server of a service, if that has several hosts.
func (n *network) hostRecoveries(g *group) (recoveries health.Recoveries) {
	key := func(m *event.Match) string { return m.Node + " " + m.Capture(capture.Service) }
	failures := lastLines(g.Lead().Lines, key)
	isShared := func(m *event.Match) bool { return n.Dials.IsOneOfSeveralHosts(m.Node, m.Capture(capture.Service)) }
	if g.Lead().Layer != diagnosis.BackendLayer || !slices.ContainsFunc(failures, isShared) {
		return nil
	}

	for _, last := range failures {
		host, service := last.Node, last.Capture(capture.Service)
		e := n.recoveryOfDials(host, service, dial.Failed{From: g.start, Last: last.LastAt, Host: host}, last)
		e.IsNeeded = true
		if address, port := n.Rules.AddressIn(last.Text); address != "" && !inventory.IsLoopback(address) {
			e.Server = address + ":" + port
		}
		if line := n.Dials.Withdrawal(host, service); e.Line == nil && line != nil && line.At.After(g.start) {
			e.Status, e.Line, e.Says = health.Retired, line, host+" stopped hosting "+service
		}
		recoveries = append(recoveries, n.unlessRetired(e, last.LastAt, true))
	}
	return recoveries.WithUntried()
}

// serviceRecoveries lists the services whose dials failed, and any of their ports that nobody has dialed again.
func (n *network) serviceRecoveries(g *group) (recoveries health.Recoveries) {
	services := g.Services.Names()
	if g.Lead().Layer == diagnosis.BackendLayer {
		services = slices.Compact(slices.Sorted(slices.Values(append(n.Dials.ServicesOf(g.Lead().Lines), services...))))
	}

	for _, service := range services {
		tally := n.Dials.Tally(service, g.start, g.last)
		if tally.Failed == 0 {
			continue
		}

		failed := dial.Failed{From: tally.First.Time, Last: tally.Last.Time}
		e := n.recoveryOfDials(service, service, failed, n.Dials.LastFailure(service))
		if e.Repair = n.Dials.TerminatorAfter(service, failed.Last); e.Line == nil && e.Repair != nil {
			e.Status, e.Line, e.Says = health.Back, e.Repair, "Service "+service+" got a terminator"
		}
		emptied := n.Dials.LastRemoval(service)
		if emptied != nil && emptied.At.After(failed.Last) && emptied.At.Sub(failed.Last) <= event.Unrelated {
			e.NoteRelapse(emptied.At, "Service "+service+" lost its last terminator again")
		}

		// Too few dials may have failed again to be an incident of their own.
		after := event.Later(g.last, cmp.Or(e.Line, &event.Match{}).At).Add(event.Nearby)
		if state := status.Of(n.History, status.Service{Name: service}, after); state.Condition == subject.Failing {
			e.NoteRelapse(state.Line.LastAt, "The last dial to "+service+" failed again")
		}
		recoveries = append(recoveries, e)
		for _, port := range n.Dials.ProofOf(service, failed).UntriedPorts {
			name := "port " + port + " of " + service
			recoveries = append(recoveries, health.Recovery{Name: name, Status: health.Untried})
		}
	}

	// Each service has its own backend server. If no dial at all has succeeded, the logs may not show successes.
	showsSuccesses := len(recoveries.With(health.Back, health.Relapsed)) > 0
	for i := range recoveries {
		recoveries[i].IsNeeded = g.Lead().Layer == diagnosis.BackendLayer && (showsSuccesses || recoveries[i].IsNeeded)
	}
	return recoveries.WithUntried()
}

// recoveryOfDials returns what became of a service, or of one of its hosts, after some failed dials. last is their
// line.
func (n *network) recoveryOfDials(name, service string, failed dial.Failed, last *event.Match) health.Recovery {
	e := health.Recovery{Name: name, Says: "A dial to " + service + " succeeded"}
	if failed.Host != "" {
		e.Says += " through " + failed.Host
	}

	proof := n.Dials.ProofOf(service, failed)
	switch {
	case proof.Holds():
		e.Status, e.Line = health.Back, proof.Line
	case failed.Last.After(failed.From):
		e.Status, e.IsNeeded = health.Missing, proof.Doubt == dial.OtherPort
	}

	// The end of a log that stops during the failures does not show that the dials stopped too.
	if _, end := n.Span(last.Node); proof.Line == nil && end.Sub(failed.Last) > event.Related {
		e.IdleSince = failed.Last
	}
	return e
}
