package dial

import (
	"math"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// Some servers end a part of their connections with a reset, so the number of resets says little. Their share of each
// service's connections does, and so does a rise in it. A reset names no service, so it is counted for the latest
// connection that arrived within resetDelay before it. A busy service thus takes the resets of a quiet one, so the
// share is unknown if another way to count them would show a fault.
const (
	minConnections   = 20   // that a log must show for a share to be known
	minResets        = 3    // of one service, for its share to count
	maxOrdinaryShare = 0.22 // one broken server of four is above it
	maxUnclearShare  = 0.1  // of the resets, that may follow no connection
	latestSampled    = 10   // connections; see mayAllBeReset
	maxRiseWindow    = 1280 // connections
	riseOdds         = 50   // how many logs with a steady share it takes for one to show a rise by chance, at least

	slowResetDelay = 30 * time.Second // of a server that waits before it resets each connection
)

// A ResetShare says how many connections of a hosting tunneler its backend servers reset. In the zero value, the share
// is unknown.
type ResetShare struct {
	IsOrdinary bool // the share of each service is small and steady

	// Resets and Connections are those of the service whose share is too large or has risen, if there is one.
	Resets, Connections int
	// IsRegular is set if, whatever their share, resets keep coming about Delay after a connection to one service.
	IsRegular bool
	Delay     time.Duration
}

// A backendConn is the arrival of one connection for a backend server.
type backendConn struct {
	at      time.Time
	service string
	client  string
	isReset bool
}

// ResetShareOf returns the share of some lines about broken backend connections, which are all from one node.
func (n *Network) ResetShareOf(lines []*event.Match) ResetShare {
	isOtherError := func(m *event.Match) bool { return m.Capture(capture.Reset) == "" || m.At.IsZero() }
	if len(lines) == 0 || slices.ContainsFunc(lines, isOtherError) {
		return ResetShare{}
	}

	arrivals, resets := n.arrivalsAt(lines[0].Node), occurrenceTimes(lines)
	share := resetShare(arrivals, resets)
	if share.Resets == 0 {
		share.Delay, share.IsRegular = regularDelay(arrivals, resets)
		share.IsOrdinary = share.IsOrdinary && !share.IsRegular
	}
	return share
}

// QuickResets counts the resets among some lines of one node, and its connections, from a time on. It returns zeros
// unless many resets come so soon after a connection that a fast server cannot be told from a broken one.
func (n *Network) QuickResets(lines []*event.Match, since time.Time) (resets, connections int) {
	times := occurrenceTimes(generic.Filter(lines, func(m *event.Match) bool { return m.Capture(capture.Reset) != "" }))
	times = slices.DeleteFunc(times, since.After)
	if len(times) < minRegularResets {
		return 0, 0
	}

	arrivals := slices.DeleteFunc(n.arrivalsAt(lines[0].Node), func(a backendConn) bool { return a.at.Before(since) })
	if slow := markResets(arrivals, times, quickDelay); 2*slow > len(times) {
		return 0, 0
	}
	return len(times), len(arrivals)
}

// arrivalsAt returns the connections that a hosting tunneler logged, in order of their refined times.
func (n *Network) arrivalsAt(node string) (all []backendConn) {
	for _, l := range n.orderedLogs {
		if l.node.Name != node {
			continue
		}
		for _, o := range l.observations {
			if !o.isArrival() || o.superseded || o.time.IsZero() {
				continue
			}
			for i, at := range o.appendTimes(nil, o.firstTime()) {
				all = append(all, backendConn{at: o.refinementOf(i).Apply(at), service: o.service, client: o.client})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b backendConn) int { return a.at.Compare(b.at) })
	return all
}

// occurrenceTimes returns a refined time for each occurrence of some lines, in order. Those of which only the first and
// the last time were kept are spread evenly.
func occurrenceTimes(lines []*event.Match) (times []time.Time) {
	spread := func(from time.Time, span time.Duration, count int) {
		for i := range count {
			times = append(times, from.Add(span/time.Duration(max(1, count-1))*time.Duration(i)))
		}
	}

	for _, m := range lines {
		count, span := m.Count, m.LastAt.Sub(m.At)
		for _, r := range m.Repeats {
			spread(r.Refinement.Apply(m.At.Add(r.After)), r.Span, int(r.Count))
			count -= int(r.Count)
			span = min(span, r.After)
		}
		spread(m.Refinement.Apply(m.At), span, count)
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}

// resetShare judges some resets by the connections of their log. Both are in order.
func resetShare(arrivals []backendConn, resets []time.Time) (share ResetShare) {
	unclear := markResets(arrivals, resets, resetDelay)
	if len(arrivals) < minConnections || float64(unclear) > maxUnclearShare*float64(len(resets)) {
		return share
	}

	perSecond := float64(len(resets)) / max(1, arrivals[len(arrivals)-1].at.Sub(arrivals[0].at).Seconds())
	isOrdinary, isClear := true, true
	for _, own := range generic.Group(arrivals, func(a backendConn) string { return a.service }) {
		count := countResets(own)
		switch {
		case isLargeShare(own) || hasRise(own):
			if count > share.Resets {
				share.Resets, share.Connections = count, len(own)
			}
			isOrdinary = false
		case mayBeFault(own, resets, perSecond):
			isOrdinary, isClear = false, false
		case endsWithResets(own):
			isOrdinary = false
		}

		for _, ofClient := range generic.Group(own, func(a backendConn) string { return a.client }) {
			isOrdinary = isOrdinary && (len(ofClient) <= latestSampled || !mayAllBeReset(ofClient, resets))
		}
	}
	if !isClear {
		return ResetShare{}
	}
	share.IsOrdinary = isOrdinary
	return share
}

func isLargeShare(arrivals []backendConn) bool {
	count := countResets(arrivals)
	return count >= minResets && float64(count) > maxOrdinaryShare*float64(len(arrivals))
}

// mayBeFault reports whether one service would have a fault if it took every reset that can be its own. Where resets
// are frequent, many connections are followed by one anyway, so the share must also be above chance.
func mayBeFault(own []backendConn, resets []time.Time, perSecond float64) bool {
	for _, delay := range []time.Duration{resetDelay, slowResetDelay} {
		worst := slices.Clone(own)
		markResets(worst, resets, delay)

		chance := 1 - math.Exp(-perSecond*delay.Seconds())
		isAboveChance := surprise(countResets(worst), len(worst), chance) > math.Log(riseOdds)
		if isLargeShare(worst) && isAboveChance {
			return true
		}
		if delay == resetDelay && hasRise(worst) {
			return true
		}
	}
	return mayAllBeReset(own, resets)
}

// markResets gives each reset to the latest arrival that has none, and returns how many resets follow no such arrival.
func markResets(arrivals []backendConn, resets []time.Time, delay time.Duration) (unclear int) {
	for i := range arrivals {
		arrivals[i].isReset = false
	}

	var open []*backendConn
	next := 0
	for _, at := range resets {
		for ; next < len(arrivals) && !arrivals[next].at.After(at); next++ {
			open = append(open, &arrivals[next])
		}

		last := len(open) - 1
		if last < 0 || at.Sub(open[last].at) > delay {
			unclear++
			continue
		}
		open[last].isReset = true
		open = open[:last]
	}
	return unclear
}

func countResets(arrivals []backendConn) (count int) {
	for _, a := range arrivals {
		if a.isReset {
			count++
		}
	}
	return count
}

// endsWithResets reports whether the latest arrivals were all reset, which may be the start of a rise.
func endsWithResets(arrivals []backendConn) bool {
	return countResets(arrivals[max(0, len(arrivals)-minResets):]) == minResets
}

// hasRise reports whether some consecutive arrivals have more resets than chance explains, given those of the others.
func hasRise(arrivals []backendConn) bool {
	total := countResets(arrivals)
	limit := math.Log(riseOdds * float64(len(arrivals)))
	for size := sampledDials; size < len(arrivals) && size <= maxRiseWindow; size *= 2 {
		count := countResets(arrivals[:size])
		most := count
		for i, a := range arrivals[size:] {
			if a.isReset {
				count++
			}
			if arrivals[i].isReset {
				count--
			}
			most = max(most, count)
		}

		usual := float64(total-most+1) / float64(len(arrivals)-size+2)
		if most >= sampledDials && surprise(most, size, usual) > limit {
			return true
		}
	}
	return false
}

// surprise returns how unlikely so many resets among some connections are at the usual share, as the negative logarithm
// of Chernoff's bound.
func surprise(resets, connections int, usual float64) float64 {
	share := float64(resets) / float64(connections)
	if share <= usual {
		return 0
	}

	sum := float64(resets) * math.Log(share/usual)
	if resets < connections {
		sum += float64(connections-resets) * math.Log((1-share)/(1-usual))
	}
	return sum
}

// mayAllBeReset reports whether each of the latest arrivals has a reset of its own within resetDelay. The very last
// one may not have been reset yet.
func mayAllBeReset(own []backendConn, resets []time.Time) bool {
	own = own[max(0, len(own)-1-latestSampled) : len(own)-1]
	for _, a := range own {
		i, _ := slices.BinarySearchFunc(resets, a.at, time.Time.Compare)
		if i == len(resets) || resets[i].Sub(a.at) > resetDelay {
			return false
		}
		resets = resets[i+1:]
	}
	return len(own) >= minResets
}
