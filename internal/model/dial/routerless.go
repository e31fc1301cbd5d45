package dial

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
)

// routerlessFacts returns a fact for each time at which the last edge router of a tunneler was removed.
func (n *Network) routerlessFacts() (facts []*event.Match) {
	for _, l := range n.orderedLogs {
		routers := n.around.Connections[l.node.Name].OfKind(diagnosis.EdgeRouter)
		for i, s := range routers {
			isLastOfBatch := i+1 == len(routers) || routers[i+1].Time.Sub(s.Time) > event.Nearby
			if s.State != connection.Removed || !isLastOfBatch || len(routers.At(s.Time)) > 0 {
				continue
			}
			// Without its startup, the log does not show the routers that stayed connected.
			if !l.hasStartup && !n.failedDialsAfter(l, s.Time) {
				continue
			}

			logged := s.Time.Add(l.node.Offset)
			facts = append(facts, &event.Match{
				Signature: fact.RoutersRemoved.ID, Node: l.node.Name, Source: s.Source, Line: s.Line, Count: 1,
				LoggedAt: logged, LastLoggedAt: logged, At: s.Time, LastAt: s.Time,
				Captures: sortedFields(map[string]string{"routers": textutil.And(removedWith(s, routers[:i+1]))}),
			})
		}
	}
	return facts
}

// removedWith returns the sorted names of the routers that some spans show to be removed together with last.
func removedWith(last *health.Span, spans health.Spans) []string {
	names := map[string]bool{}
	for _, s := range spans.After(last.Time.Add(-event.Nearby)) {
		if s.State == connection.Removed {
			names[s.Peer] = true
		}
	}
	return textutil.SortedKeys(names)
}

// failedDialsAfter reports whether, soon after a time, every dial failed of a service that the writer of l uses.
func (n *Network) failedDialsAfter(l *processLog, at time.Time) bool {
	services := map[string]bool{}
	for _, o := range l.observations {
		services[o.service] = o.service != ""
	}

	return slices.ContainsFunc(textutil.SortedKeys(services), func(service string) bool {
		if !services[service] {
			return false
		}

		tally := n.Tally(service, at, at.Add(health.LateFailure))
		return tally.Failed >= minPhaseDials && tally.Dials <= tally.Failed
	})
}
