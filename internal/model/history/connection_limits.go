package history

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/rules"
)

// sessionLifetime is the default of a controller's sessionTimeout and of its access tokens. A router closes the
// connection of a client whose API session expires, and logs nothing about that.
const sessionLifetime = 30 * time.Minute

// limitedKinds are the kinds of connection that something between their ends can cut.
var limitedKinds = []diagnosis.LinkKind{
	diagnosis.ControlChannel, diagnosis.RouterLink, diagnosis.EdgeRouter, diagnosis.RaftPeer,
}

// addConnectionLimitFacts adds the facts connection-limit and connection-limit-lifted, once for each connection. set may
// be nil.
func (hist *History) addConnectionLimitFacts(set *rules.Set) {
	type pair struct {
		kind diagnosis.LinkKind
		a, b string
	}

	// A router dials its controller, so its own log is asked first.
	ordered := slices.Clone(hist.Nodes)
	slices.SortStableFunc(ordered, func(a, b *nodes.Node) int {
		return generic.Btoi(a.Kind() == diagnosis.Controller) - generic.Btoi(b.Kind() == diagnosis.Controller)
	})

	found := map[pair]bool{}
	for _, n := range ordered {
		for _, spans := range byConnection(slices.Concat(n.Connections, hist.RaftSpans(n))) {
			key := spans[0].Key
			ends := pair{key.Kind, min(n.Name, key.Peer), max(n.Name, key.Peer)}
			if key.Kind == diagnosis.ControlChannel && n.Kind() == diagnosis.Controller {
				ends = pair{kind: key.Kind, a: key.Peer} // its router may know it by another name
			}
			if !found[ends] && hist.addConnectionLimit(n, spans, set) {
				found[ends] = true
				found[pair{kind: key.Kind, a: n.Name}] = true
			}
		}
	}
	slices.SortStableFunc(hist.Facts, event.ByTime)
}

// byConnection divides the spans of a node by their kind and peer, in order of appearance.
func byConnection(all health.Spans) (lists []health.Spans) {
	index := map[connection.Key]int{}
	for _, s := range all {
		if !slices.Contains(limitedKinds, s.Kind) {
			continue
		}
		if _, found := index[s.Key]; !found {
			index[s.Key] = len(lists)
			lists = append(lists, nil)
		}
		lists[index[s.Key]] = append(lists[index[s.Key]], s)
	}
	return lists
}

// addConnectionLimit adds a fact and reports true if something other than its ends keeps cutting one connection of n.
func (hist *History) addConnectionLimit(n *nodes.Node, spans health.Spans, set *rules.Set) bool {
	key := spans[0].Key
	cuts, lifetime := health.SameLifetime(spans.Cuts())
	isSessionEnd := key.Kind == diagnosis.EdgeRouter && (lifetime-sessionLifetime).Abs() <= sessionLifetime/100
	if cuts == nil || isSessionEnd || set == nil {
		return false
	}

	byOwnEnd := generic.Filter(cuts, func(c health.Cut) bool {
		return endsConnectionAt(n, c.Loss.Time, set) || endsConnectionAt(hist.Node(key.Peer), c.Loss.Time, set)
	})
	if 2*len(byOwnEnd) >= len(cuts) {
		return false
	}

	f := hist.AddFact(fact.ConnectionLimit, n.Name, cuts[0].Loss.Time, nodes.Fields(
		capture.Peer, key.Peer, capture.ConnectionType, string(key.Kind),
		capture.For, textutil.Duration(roundLifetime(lifetime)), "times", strconv.Itoa(len(cuts)),
	), generic.Map(cuts, func(c health.Cut) *event.Match { return c.Loss.Match })...)
	last := cuts[len(cuts)-1].Loss
	nodes.ExtendFact(f, last.Time)
	if back := last.Recovery; back != nil && n.Last.Sub(last.Until) > 2*lifetime+event.Nearby {
		hist.AddFact(fact.ConnectionLimitLifted, n.Name, last.Until, nodes.Fields(capture.Peer, key.Peer), back.Match)
	}
	return true
}

// endsConnectionAt reports whether a node, which may be nil, exited, started or hung up at about some time.
func endsConnectionAt(n *nodes.Node, at time.Time, set *rules.Set) bool {
	if n == nil {
		return false
	}

	const margin = 5 * time.Second
	if n.Periods.At(at.Add(-margin)).Process != n.Periods.At(at.Add(event.Nearby/2)).Process {
		return true
	}

	from, _ := slices.BinarySearchFunc(n.Matches, &event.Match{At: at.Add(-margin)}, event.ByTime)
	for _, m := range n.Matches[from:] {
		if m.At.Sub(at) > margin {
			break
		}
		if set.IsHangUp(m.Signature) {
			return true
		}
	}
	return false
}

// roundLifetime returns a lifetime as it was probably configured.
func roundLifetime(d time.Duration) time.Duration {
	if minutes := d.Round(time.Minute); (d - minutes).Abs() <= event.Simultaneous+d/200 {
		return minutes
	}
	return d.Round(time.Second)
}
