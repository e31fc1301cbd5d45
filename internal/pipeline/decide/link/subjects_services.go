package link

import (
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

// hostsOf returns each host that failed to reach the backend server of a service, if that has several hosts.
func (n *network) hostsOf(g *group) (all []health.Subject) {
	key := func(m *event.Match) string { return m.Node + " " + m.Capture(capture.Service) }
	failures := lastLines(g.Lead().Lines, key)
	isShared := func(m *event.Match) bool { return n.Dials.IsOneOfSeveralHosts(m.Node, m.Capture(capture.Service)) }
	if g.Lead().Layer != diagnosis.BackendLayer || !slices.ContainsFunc(failures, isShared) {
		return nil
	}

	var servers []string
	for _, last := range failures {
		failed := dial.Failed{From: g.start, Last: last.LastAt, Host: last.Node}
		sign := status.HostAfter(n.History, last.Capture(capture.Service), failed)
		all = append(all, health.Subject{
			Name: last.Node, Record: subject.NewRecord(sign), Failed: last.LastAt, IsRequested: true, IsNeeded: true,
			WatchedUntil: n.History.EndOf(last.Node), ShowsReturn: last.LastAt.After(g.start),
		})

		servers = append(servers, "")
		if address, port := n.Rules.AddressIn(last.Text); address != "" && !inventory.IsLoopback(address) {
			servers[len(servers)-1] = address + ":" + port
		}
	}
	return excuseUntried(all, servers)
}

// servicesOf returns the services of g. One has no name if none of its own dials is known to have failed. isMixed is
// set if other dials of a service worked throughout, and no line tells them from those that failed.
func (n *network) servicesOf(g *group) (all []health.Subject, isMixed bool) {
	names := g.Services.Names()
	isAtBackend := g.Lead().Layer == diagnosis.BackendLayer
	if isAtBackend {
		names = slices.Compact(slices.Sorted(slices.Values(append(n.Dials.ServicesOf(g.Lead().Lines), names...))))
	}

	for _, name := range names {
		failed, s := dial.Failed{From: g.start, Last: g.last}, health.Subject{IsRequested: true, WatchedUntil: n.to}
		if tally := n.Dials.Tally(name, g.start, g.last); tally.Failed > 0 {
			failed = dial.Failed{From: tally.First.Time, Last: tally.Last.Time}
			s.Name, s.WatchedUntil = name, n.History.EndOf(n.Dials.LastFailure(name).Node)
		}
		s.Failed, s.Record = failed.Last, status.Service{Name: name}.RecordAfter(n.History, failed, g.last)
		doubt := n.Dials.ProofOf(name, failed).Doubt
		if doubt == dial.OthersWorked && !s.IsBack() {
			s.Record, isMixed = subject.Record{}, true
		}

		// Each service has its own backend server, so the return of one says nothing about another.
		s.Lasts = s.Name != "" && s.Record.After(s.Failed).Condition == subject.Failing
		isUndialed := s.IsOpen() && n.Dials.RecoveryOf(name, g.last, g.last).Dialed.IsZero()
		s.ShowsReturn = s.Lasts || doubt == dial.OtherPort || isUndialed && n.Dials.ShowsSuccess(name)
		s.IsNeeded = s.Lasts || isAtBackend && failed.Last.After(failed.From)
		all = append(all, s)
	}
	return excuseUntried(all, make([]string, len(all))), isMixed
}

// excuseUntried stops waiting for the services or hosts that only lack a dial, as a rare service or a standby does.
// Another must have reached the same server, or have come back after their last failure, in logs that go on. servers
// has the backend server of each, or "".
func excuseUntried(all []health.Subject, servers []string) []health.Subject {
	var lastBack subject.Sign
	isReached := map[string]bool{}
	for i, s := range all {
		if sign := s.Record.After(s.Failed); sign.Condition == subject.Working {
			isReached[servers[i]] = servers[i] != ""
			if sign.At.After(lastBack.At) {
				lastBack = sign
			}
		}
	}

	for i := range all {
		s := &all[i]
		if !s.IsOpen() || lastBack.Line == nil {
			continue
		}
		isIdle := s.WatchedUntil.Sub(s.Failed) > event.Related && s.Failed.Sub(lastBack.At) <= health.LateFailure
		isUntried := s.Record.After(s.Failed).Line == nil && (isIdle || isReached[servers[i]])
		s.ShowsReturn, s.IsNeeded = true, s.IsNeeded && !isUntried
	}
	return all
}
