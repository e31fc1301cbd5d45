package history

import (
	"cmp"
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

// limitedLayers has the layer of each kind of connection that something between its ends can cut.
var limitedLayers = map[diagnosis.LinkKind]diagnosis.Layer{
	diagnosis.RaftPeer: diagnosis.RaftLayer, diagnosis.ControlChannel: diagnosis.ControlLayer,
	diagnosis.RouterLink: diagnosis.LinkLayer, diagnosis.EdgeRouter: diagnosis.EdgeLayer,
}

// LayerOfLimit returns the layer of the connection in a fact connection-limit.
func LayerOfLimit(limit *event.Match) diagnosis.Layer {
	return limitedLayers[diagnosis.LinkKind(limit.Capture(capture.ConnectionType))]
}

// addConnectionLimitFacts adds the facts connection-limit and connection-limit-lifted, once for each connection. set
// may be nil.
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

// CommonLifetime returns the time after which a node's connections at a layer kept ending in a period, or 0. It is also
// 0 if the logs show that one of the ends caused that.
func (hist *History) CommonLifetime(n *nodes.Node, layer diagnosis.Layer, from, to time.Time,
	set *rules.Set,
) time.Duration {
	isByEnd := func(c health.Cut) bool { return hist.isByEnd(n, c.Loss, set) }
	isInPeriod := func(c health.Cut) bool {
		return from.Sub(c.Loss.Time) <= event.Nearby && c.Loss.Time.Sub(to) <= event.Nearby
	}
	for _, spans := range byConnection(slices.Concat(n.Connections, hist.RaftSpans(n))) {
		if limitedLayers[spans[0].Kind] != layer {
			continue
		}
		cuts, lifetime := health.SameLifetime(generic.Filter(spans.Cuts(), isInPeriod))
		if 2*len(generic.Filter(cuts, isByEnd)) < len(cuts) {
			return roundLifetime(lifetime)
		}
	}
	return 0
}

// byConnection divides the spans of a node by their kind and peer, in order of appearance.
func byConnection(all health.Spans) (lists []health.Spans) {
	index := map[connection.Key]int{}
	for _, s := range all {
		if limitedLayers[s.Kind] == "" {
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
	key, peer := spans[0].Key, hist.Node(spans[0].Peer)
	spans = slices.Concat(spans, hist.laterSpansOfPeer(n, key))
	cuts, lifetime := health.SameLifetime(spans.Cuts())
	isSessionEnd := key.Kind == diagnosis.EdgeRouter && (lifetime-sessionLifetime).Abs() <= sessionLifetime/100
	if cuts == nil || isSessionEnd || set == nil {
		return false
	}

	first, last := cuts[0].Loss, cuts[len(cuts)-1].Loss
	holdsForHalf := func(test func(health.Cut) bool) bool { return 2*len(generic.Filter(cuts, test)) >= len(cuts) }
	restarts := func(end *nodes.Node) bool { // at any time, because its clock may be off
		return end != nil && 2*len(end.StartedBetween(first.Time.Add(-lifetime), last.Time.Add(lifetime))) >= len(cuts)
	}
	if restarts(n) || restarts(peer) || holdsForHalf(func(c health.Cut) bool { return hist.isByEnd(n, c.Loss, set) }) {
		return false
	}

	// Without the peer's log from that time, a controller that did not lose it shows that it ran, as does an instant
	// redial.
	isLogged := peer != nil && holdsForHalf(func(c health.Cut) bool { return peer.First.Before(c.Loss.Time) })
	peerRan := isLogged || n.Kind() != diagnosis.Controller && holdsForHalf(func(c health.Cut) bool {
		wouldNotice := func(other *nodes.Node) bool {
			return other.Kind() == diagnosis.Controller && other.Periods.At(c.Loss.Time).IsProven()
		}
		isWatched := key.Kind != diagnosis.ControlChannel && slices.ContainsFunc(hist.Nodes, wouldNotice)
		return isWatched || c.Loss.Recovery != nil && c.Loss.Until.Sub(c.Loss.Time) < time.Second
	})

	if !peerRan && key.Kind != diagnosis.EdgeRouter { // a peer that keeps restarting looks the same
		return false
	}

	// Clients also reconnect after sleep or for a new token, which is harmless unless a dial fails.
	isHarmful := key.Kind != diagnosis.EdgeRouter ||
		slices.ContainsFunc(cuts, func(c health.Cut) bool { return failsDialDuring(n, c.Loss, set) })

	subject := string(key.Kind) + " " + key.Peer // the peer may have no name
	captures := nodes.Fields("subject", subject, capture.Peer, key.Peer, capture.ConnectionType, string(key.Kind),
		capture.For, textutil.Duration(roundLifetime(lifetime)), "times", strconv.Itoa(len(cuts)))
	if peerRan {
		captures = append(captures, nodes.Fields("peer-ran", "yes")...)
	}
	if isHarmful {
		captures = append(captures, nodes.Fields("harmful", "yes")...)
	}
	lines := generic.Map(cuts, func(c health.Cut) *event.Match { return c.Loss.Match })
	nodes.ExtendFact(hist.AddFact(fact.ConnectionLimit, n.Name, first.Time, captures, lines...), last.Time)

	if up := hist.firstToOutlast(spans, last.Time, 2*lifetime+event.Nearby); up != nil {
		hist.AddFact(fact.ConnectionLimitLifted, n.Name, up.Time, nodes.Fields("subject", subject), up.Match)
	}
	return true
}

// laterSpansOfPeer returns what the other end logs about a connection after the log of n has ended.
func (hist *History) laterSpansOfPeer(n *nodes.Node, key connection.Key) health.Spans {
	peer := hist.Node(key.Peer)
	if peer == nil && key.Kind == diagnosis.ControlChannel && n.Kind() != diagnosis.Controller {
		if all := hist.Controllers(); len(all) == 1 { // a router may know it only by its address
			peer = all[0]
		}
	}
	if peer == nil || !peer.Last.After(n.Last) {
		return nil
	}

	return generic.Filter(slices.Concat(peer.Connections, hist.RaftSpans(peer)), func(s *health.Span) bool {
		return s.Kind == key.Kind && s.Peer == n.Name && s.Time.Sub(n.Last) > event.Simultaneous
	})
}

// failsDialDuring reports whether a dial of a client failed while it had lost a connection.
func failsDialDuring(client *nodes.Node, loss *health.Span, set *rules.Set) bool {
	from, to := loss.Time.Add(-event.Simultaneous), event.Later(loss.Time, loss.Until).Add(event.Simultaneous)
	return slices.ContainsFunc(client.MatchesBetween(from, to), func(m *event.Match) bool {
		sig := set.Signature(m.Signature)
		return sig != nil && m.Level >= event.LevelWarning && set.LayerOf(sig) == diagnosis.DialLayer
	})
}

// firstToOutlast returns the first of some spans, from a time on, in which the connection stayed up for longer than a
// limit. An idle node logs nothing, so the last span lasts as long as any log.
func (hist *History) firstToOutlast(spans health.Spans, from time.Time, limit time.Duration) *health.Span {
	for i, s := range spans {
		until := cmp.Or(s.Until, hist.End())
		if i+1 < len(spans) { // the peer's log may continue it
			until = event.Earlier(until, spans[i+1].Time)
		}
		if s.State == connection.Up && !s.Time.Before(from) && until.Sub(s.Time) > limit {
			return s
		}
	}
	return nil
}

// isByEnd reports whether one of the ends of a connection of n caused a loss: it hung up, or the peer was gone.
func (hist *History) isByEnd(n *nodes.Node, loss *health.Span, set *rules.Set) bool {
	const margin = 5 * time.Second
	from, to := loss.Time.Add(-margin), loss.Time.Add(margin)
	hangsUp := func(m *event.Match) bool { return set.IsHangUp(m.Signature) }
	failsToDial := func(m *event.Match) bool {
		sig := set.Signature(m.Signature)
		return sig != nil && sig.LoggedBy == rules.Dialer && set.LayerOf(sig) == limitedLayers[loss.Kind]
	}

	own := n.MatchesBetween(from, to)
	if slices.ContainsFunc(own, hangsUp) || slices.ContainsFunc(n.MatchesBetween(loss.Time, to), failsToDial) {
		return true
	}
	peer := hist.Node(loss.Peer)
	return peer != nil && slices.ContainsFunc(peer.MatchesBetween(from, to), hangsUp)
}

// roundLifetime returns a lifetime as it was probably configured.
func roundLifetime(d time.Duration) time.Duration {
	if minutes := d.Round(time.Minute); (d - minutes).Abs() <= event.Simultaneous+d/200 {
		return minutes
	}
	return d.Round(time.Second)
}
