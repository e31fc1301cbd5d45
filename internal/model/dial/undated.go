package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/data/event/effect"
)

// UndatedSuccesses are the last dials of a process whose lines cannot be put on the common clock.
type UndatedSuccesses struct {
	Dials    int
	Services []string
	// MayBeRestartOf is the node whose failures they follow, unless only one of the two processes hosts services.
	MayBeRestartOf string
}

// UndatedSuccessesBelow returns the successes with which an undated log ends, if it continues a file below some
// failures. Only the given services count, if there are any.
func (n *Network) UndatedSuccessesBelow(failures []*event.Match, services []string) UndatedSuccesses {
	for _, l := range n.orderedLogs {
		piece := l.node.Streams[0].Pieces[0]
		if !l.node.IsUnplaced || piece.Cut == nil {
			continue
		}

		inFile := generic.Filter(failures, func(m *event.Match) bool { return m.Source == piece.Source })
		above := slices.IndexFunc(inFile, func(m *event.Match) bool { return m.Stream == piece.Cut.After })
		failsAgain := slices.ContainsFunc(inFile, func(m *event.Match) bool {
			isOwnDial := m.Node == l.node.Name && len(services) > 0 // lastSuccesses weighs those
			return m.Line >= piece.FirstLine && !isOwnDial
		})
		isBroken := func(m *event.Match) bool { return m.Effect == effect.BackendBroke }
		if above < 0 || failsAgain || slices.ContainsFunc(l.node.Matches, isBroken) {
			continue
		}

		node := inFile[above].Node
		if later := l.lastSuccesses(services, n.pendingAfterFailuresOf(node)); later.Dials > 0 {
			if n.IsHost(node) == n.IsHost(l.node.Name) {
				later.MayBeRestartOf = node
			}
			return later
		}
	}
	return UndatedSuccesses{}
}

// pendingAfterFailuresOf returns how long a dial can take to fail in the slowest way that one did on a host.
func (n *Network) pendingAfterFailuresOf(node string) time.Duration {
	var pending time.Duration
	for _, l := range generic.Filter(n.orderedLogs, func(l *processLog) bool { return l.node.Name == node }) {
		for _, o := range l.observations {
			if !o.ok && o.loggedBy == dialstep.Host {
				pending = max(pending, o.latestError())
			}
		}
	}
	return cmp.Or(pending, connectTimeout)
}

// lastSuccesses returns the dials to some services, or to all, since the last failure in l, unless they may be chance
// or all still pending.
func (l *processLog) lastSuccesses(services []string, pending time.Duration) (last UndatedSuccesses) {
	failed, between := 0, 0
	var from, to time.Time
	for _, o := range l.observations {
		switch {
		case o.superseded || o.service == "" || len(services) > 0 && !slices.Contains(services, o.service):
		case o.ok:
			if last.Dials == 0 {
				from = o.time
			}
			to = event.Later(to, o.time.Add(o.span))
			last.Dials += o.dials
			textutil.AppendUnique(&last.Services, o.service)
		default:
			if failed > 0 {
				between += last.Dials
			}
			failed += max(1, o.dials)
			pending = max(pending, o.latestError())
			last = UndatedSuccesses{}
		}
	}

	if to.Sub(from) <= pending || failed > 0 && !isRecovery(failed, between, last.Dials) {
		return UndatedSuccesses{}
	}
	return last
}
