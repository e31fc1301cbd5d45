package health

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
)

// A connectionEnd is a connection as one of its ends sees it.
type connectionEnd struct {
	node string
	connection.Key
}

// AddWitnesses completes the spans of each node with those that other logs show while a connection is down according
// to its own: those of the far end, and the links that routers report to a controller.
func AddWitnesses(byNode map[string]Spans) {
	witnessed := map[connectionEnd]Spans{}
	for _, node := range textutil.SortedKeys(byNode) {
		for _, s := range byNode[node] {
			add := func(to string, kind diagnosis.LinkKind, peer string) {
				seen := &Span{Event: s.Event, Last: s.Time, Witness: node}
				seen.Key = connection.Key{Kind: kind, Peer: peer}
				end := connectionEnd{to, seen.Key}
				witnessed[end] = append(witnessed[end], seen)
			}

			switch s.Kind {
			case diagnosis.ControlChannel:
				add(s.Peer, s.Kind, node)
				add(s.Peer, s.Kind, "") // for a router that does not name its only controller
			case diagnosis.RouterLink:
				add(s.Peer, s.Kind, node)
			case connection.ReportedLink:
				add(s.Ends[0], diagnosis.RouterLink, s.Ends[1])
				add(s.Ends[1], diagnosis.RouterLink, s.Ends[0])
			}
		}
	}

	for _, spans := range witnessed {
		slices.SortStableFunc(spans, byTime)
	}
	for node, spans := range byNode {
		for _, own := range spans {
			if own.State == connection.Down {
				byNode[node] = append(byNode[node], own.split(witnessed[connectionEnd{node, own.Key}])...)
			}
		}
		slices.SortStableFunc(byNode[node], byTime)
	}
}

// split ends s at the first change that a witness saw, and returns the spans for the rest of its time. Changes just
// before its own end are left out, because the clocks may differ.
func (s *Span) split(witnessed Spans) (rest Spans) {
	for _, seen := range witnessed.After(s.Last) {
		if !s.Until.IsZero() && s.Until.Sub(seen.Time) <= event.Nearby {
			break
		}
		if seen.State != s.State {
			seen.Until = s.Until
			seen.Recovery = s.Recovery
			s.endWith(seen)
			s = seen
			rest = append(rest, seen)
		}
	}
	return rest
}

func byTime(a, b *Span) int { return a.Time.Compare(b.Time) }
