package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/process"
)

// UnlinkingRestart returns the line about the start of a router, if the dials that found no route within a period have
// that router at one end, and its restart left it without links. Otherwise it returns nil. The services of those dials
// need not be known.
func (n *Network) UnlinkingRestart(from, to time.Time) *event.Match {
	d := &Dial{}
	for _, l := range n.orderedLogs {
		d.failing = append(d.failing, generic.Filter(failedDials(l.observations, from, to),
			func(o *observation) bool { return o.reason == dialreason.NoPath })...)
	}
	if len(d.failing) == 0 {
		return nil
	}

	sortByTime(d.failing)
	last := d.lastFailure()
	for _, end := range []string{capture.To, capture.From} {
		for _, l := range n.logsOfRouter(n.routers.Name(last.capture(end))) {
			if !last.isComparableWith(l) {
				continue
			}
			if start := (serviceAnalysis{n, d}).unlinkingStart(l, last.lastTime()); start != nil {
				return n.cite(start)
			}
		}
	}
	return nil
}

// unlinkingStart returns the line about the start of the router process that ran at a time, if the failures began with
// that restart, and the router had a link until then and none since. It returns nil if the former peers were offline.
func (a serviceAnalysis) unlinkingStart(l *processLog, at time.Time) *event.Match {
	current := l.node.Periods.At(at).Process
	i := slices.Index(l.node.Lifetimes, current)
	if i < 1 || at.Sub(current.From()) < minIncidentDuration {
		return nil
	}
	previous := l.node.Lifetimes[i-1]
	start := current.StartLine()
	if start == nil || a.logOf(start) == nil || a.Since().Before(previous.To().Add(-maxLogDelay)) {
		return nil
	}

	workedSince := func(p Period) bool { return !p.IsFailing() && p.Last.After(current.From()) && p.From.Before(at) }
	services := map[string]bool{}
	for _, o := range a.failing {
		services[o.service] = true
	}
	for service := range services {
		if slices.ContainsFunc(a.Periods(service), workedSince) {
			return nil
		}
	}

	isOnline := func(peer string) bool {
		name := a.routers.Name(peer)
		return !a.outageOf(a.Dial, name, a.logsOfRouter(name)).offline()
	}
	if !slices.ContainsFunc(a.linkPeersAtExit(l.node.Name, previous), isOnline) {
		return nil
	}

	for node, all := range a.around.Connections {
		if slices.ContainsFunc(all, func(s *health.Span) bool {
			cameUp := s.State == connection.Up && !s.Time.Before(current.From()) && !s.Time.After(at)
			return cameUp && peerOfLink(s, node, l.node.Name) != ""
		}) {
			return nil
		}
	}
	return start
}

// linkPeersAtExit returns the routers to which a router had a link as one of its processes exited.
func (n *Network) linkPeersAtExit(router string, p *process.Lifetime) (peers []string) {
	for node, all := range n.around.Connections {
		for _, s := range all {
			wasUp := s.State == connection.Up && s.Covers(p.To().Add(-event.Nearby))
			// A link that is older than the logs shows only as it closes.
			closed := s.State == connection.Down && s.Previous == "" && len(s.Attempts) == 0 &&
				s.Time.Sub(p.To()).Abs() <= event.Nearby
			if peer := peerOfLink(s, node, router); peer != "" && (wasUp || closed) {
				peers = append(peers, peer)
			}
		}
	}
	return peers
}

// peerOfLink returns the other end of a link of a router, if the span s of some node is about one, and otherwise "".
func peerOfLink(s *health.Span, node, router string) string {
	ends := s.Ends
	if s.Kind == diagnosis.RouterLink {
		ends = [2]string{node, cmp.Or(s.Peer, "?")}
	}
	if i := slices.Index(ends[:], router); i >= 0 {
		return ends[1-i]
	}
	return ""
}
