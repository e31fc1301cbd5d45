package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/connection"
)

const (
	maxLogDelay = 2 * time.Second  // the longest delay between the lines of two logs about one dial
	routerWait  = 35 * time.Second // how long a router keeps waiting after its client timed out

	maxLinesPerSubject = 40          // limits the lines that are compared for each log and subject
	maxPairsPerLog     = 12_800      // 40 lines, paired with 40 in each of eight other logs
	offsetBucket       = time.Second // many logs have only whole seconds
)

// SharedEvents lets package clock compare the clocks of two logs. It calls yield for each circuit and each router link
// that both mention, with how far the first line in b is ahead of the first line in a. exact is false if either line
// may have been written after a timeout.
func (n *Network) SharedEvents(yield func(a, b streams.Key, ahead time.Duration, exact bool)) {
	if len(n.orderedLogs) < 2 {
		return
	}
	type sighting struct {
		log, pairedWith *processLog
		at              time.Time
		exact           bool
	}
	first := map[string]*sighting{}
	see := func(id string, s sighting) {
		switch known := first[id]; {
		case s.at.IsZero() || !s.log.hasDates:
		case known == nil:
			first[id] = &s
		case known.log != s.log && known.pairedWith != s.log:
			known.pairedWith = s.log
			yield(known.log.key(), s.log.key(), s.at.Sub(known.at), known.exact && s.exact)
		}
	}
	for _, l := range n.orderedLogs {
		latest := map[uint64]time.Time{} // in a replayed log, an ID can recur
		for _, o := range l.observations {
			latest[o.circuit] = o.time
		}
		for _, o := range l.observations {
			if o.circuit != 0 && latest[o.circuit].Sub(o.time) < time.Hour {
				see(o.circuitName(), sighting{log: l, at: o.time, exact: o.ok})
			}
		}
		for _, e := range l.connections.Events() {
			// A controller may learn of a link long after it was established.
			linkEstablished := e.Kind == diagnosis.RouterLink && e.State == connection.Up
			if linkEstablished && e.Instance != "" && e.Iteration != "" {
				see(e.Instance+" "+e.Iteration, sighting{log: l, at: e.Time, exact: true})
			}
		}
	}
	n.sharedSeries(yield)
}

// sharedSeries is SharedEvents for the dials that a router and another node both logged without a circuit ID. Such a
// dial is identified by its service, error or connection number, and by its place in a series: the intervals between
// the dials must be the same in both logs, and must match at only one offset.
func (n *Network) sharedSeries(yield func(a, b streams.Key, ahead time.Duration, exact bool)) {
	routers := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		if l.hasDates && l.isRouter() {
			l.addBySubject(routers)
		}
	}
	found := make([][]pairing, len(n.orderedLogs))
	panics.Each(len(found), len(found), func() func(int) {
		return func(i int) {
			if l := n.orderedLogs[i]; l.hasDates && !l.isRouter() && len(routers) > 0 {
				found[i] = l.offsetsFrom(routers)
			}
		}
	})
	for i, l := range n.orderedLogs {
		for _, p := range found[i] {
			for range p.weight {
				yield(p.other.key(), l.key(), p.ahead, true)
			}
		}
	}
}

// offsetsFrom returns, for each router with which l shares a series of dials, the offset between their clocks. The
// weight is the number of dials that match at that offset.
func (l *processLog) offsetsFrom(routers map[string][]*observation) (offsets []pairing) {
	byRouter := map[*processLog][]pairing{}
	for _, p := range l.pairWith(routers) {
		if p.weight < byCircuit {
			p.weight = 1
			byRouter[p.other] = append(byRouter[p.other], p)
		}
	}
	byOrder := func(a, b *processLog) int { return a.order - b.order }
	for _, router := range slices.SortedFunc(maps.Keys(byRouter), byOrder) {
		ahead, dials := bestOffset(byRouter[router])
		_, rival := bestOffset(slices.DeleteFunc(byRouter[router], func(p pairing) bool {
			return (p.ahead - ahead).Abs() <= maxLogDelay
		}))
		// Two dials suffice only for an offset as unlikely as a whole number of hours.
		wholeHours := (ahead - ahead.Round(time.Hour)).Abs() <= time.Second
		twoSuffice := dials == 2 && rival < 2 && wholeHours
		if dials > 2*max(rival, 1) || twoSuffice {
			offsets = append(offsets, pairing{router, ahead, dials})
		}
	}
	return offsets
}

func (l *processLog) isRouter() bool { return l.steps["ingress-router"] || l.steps["egress-router"] }

func (l *processLog) key() streams.Key { return streams.Key{Source: l.source, Stream: l.stream} }

// The weights of the subjects by which lines are paired. A more reliable one is higher.
const (
	byCircuit    = 100
	byConnection = 3
	byService    = 1
)

// pairingSubjects returns the keys by which o can be paired with the observations in other logs, such as its circuit or
// its service. The weight of each key says how reliable it is.
func (o *observation) pairingSubjects() map[string]int {
	subjects := map[string]int{}
	if conn := o.capture("conn"); o.circuit != 0 {
		subjects[o.circuitName()] = byCircuit
	} else if conn != "" && (o.reason != "unanswered" || o.service == "") {
		subjects["connection "+conn] = byConnection
	}
	reachedHost := o.loggedBy == "host" || o.loggedBy == "egress-router" && o.ok
	if o.service != "" && reachedHost { // a host logs no circuit
		subjects["service "+o.service] = byService
		subjects["hosted"] = byService // the router may know only the ID of the service, and the host only its name
	}
	failedWithoutCircuit := o.circuit == 0 && o.reason != ""
	if failedWithoutCircuit && (o.loggedBy == "controller" || o.loggedBy == "ingress-router") {
		subjects["failure "+o.reason+" "+o.service] = byService
	}
	return subjects
}

// placeUndatedLogs sets the clock offset of every log. A log that only counts seconds since startup is placed by its
// dials, because two logs write their lines about one dial at nearly the same moment.
func (n *Network) placeUndatedLogs() {
	var undated []*processLog
	for _, l := range n.orderedLogs {
		l.clockOffset = l.nodeOffset
		l.isPlaced = l.hasDates
		if !l.hasDates && len(l.observations) > 0 {
			undated = append(undated, l)
		}
	}
	if len(undated) == 0 {
		return
	}
	placed := map[string][]*observation{} // by subject
	for _, l := range n.orderedLogs {
		if l.hasDates {
			l.addBySubject(placed)
		}
	}
	if len(placed) == 0 { // no log has dates, so the first undated log is the reference
		undated[0].addBySubject(placed)
	}
	for range 2 { // a log may share dials only with another undated one
		for _, l := range undated {
			if !l.isPlaced && l.placeAmong(placed) {
				l.addBySubject(placed)
			}
		}
	}
}

// addBySubject adds the latest observations of l to an index, under each of their pairingSubjects. The retries of a
// dial are left out.
func (l *processLog) addBySubject(index map[string][]*observation) {
	const maxLines, maxLogsPerSubject = 1000, 8
	added := map[string]int{}
	for _, o := range slices.Backward(l.observations[max(0, len(l.observations)-maxLines):]) {
		if o.time.IsZero() || o.folded {
			continue
		}
		for subject := range o.pairingSubjects() {
			list := index[subject]
			if added[subject] > 0 && list[len(list)-1].time.Sub(o.time).Abs() <= maxLogDelay {
				list[len(list)-1] = o
			} else if added[subject] < maxLinesPerSubject && len(list) < maxLogsPerSubject*maxLinesPerSubject {
				added[subject]++
				index[subject] = append(list, o)
			}
		}
	}
}

// A pairing is a line of one log and a line of another that may be about the same dial.
type pairing struct {
	other  *processLog
	ahead  time.Duration // how far the first line is ahead of the line in other
	weight int
}

// pairWith returns each way in which an observation of l and one in the index of other logs could be the same dial.
func (l *processLog) pairWith(index map[string][]*observation) []pairing {
	own := map[string][]*observation{}
	l.addBySubject(own)
	since := pairingStart(own, index)
	var pairs []pairing
	paired := map[[2]*observation]bool{}
	for _, subject := range textutil.SortedKeys(own) { // the most reliable first
		lines := own[subject]
		weight := lines[0].pairingSubjects()[subject]
		for _, o := range lines {
			if o.time.Before(since) {
				continue
			}
			for _, other := range index[subject] {
				pair := [2]*observation{o, other}
				isCounterpart := other.log != l && o.loggedBy != other.loggedBy
				if isCounterpart && !paired[pair] {
					paired[pair] = true
					pairs = append(pairs, pairing{other.log, o.time.Sub(other.time), weight})
				}
			}
		}
	}
	return pairs
}

// pairingStart returns the time from which the observations in own can be paired with those in index without exceeding
// maxPairsPerLog. The latest are preferred, because index has only the latest of the other logs.
func pairingStart(own, index map[string][]*observation) time.Time {
	type cost struct {
		at    time.Time
		pairs int
	}
	var costs []cost
	for subject, lines := range own {
		for _, o := range lines {
			costs = append(costs, cost{o.time, len(index[subject])})
		}
	}
	slices.SortFunc(costs, func(a, b cost) int { return b.at.Compare(a.at) })
	total := 0
	for _, c := range costs {
		if total += c.pairs; total > maxPairsPerLog {
			return c.at
		}
	}
	return time.Time{}
}

// bestOffset returns the clock offset on which the most weight of pairs agrees, within a second, and that weight. It
// sorts pairs.
func bestOffset(pairs []pairing) (best time.Duration, most int) {
	slices.SortFunc(pairs, func(a, b pairing) int { return cmp.Compare(a.ahead, b.ahead) })
	sum := 0
	end := 0
	for i, p := range pairs {
		for ; end < len(pairs) && pairs[end].ahead-p.ahead <= offsetBucket; end++ {
			sum += pairs[end].weight
		}
		if sum > most {
			best = pairs[(i+end)/2].ahead
			most = sum
		}
		sum -= p.weight
	}
	return best, most
}

// placeAmong gives l the clock offset at which most of its observations coincide with those of the placed logs. It
// reports whether l shares any dial with them.
func (l *processLog) placeAmong(placed map[string][]*observation) bool {
	pairs := l.pairWith(placed)
	for i := range pairs {
		pairs[i].ahead += pairs[i].other.clockOffset
	}
	l.clockOffset, _ = bestOffset(pairs)
	l.isPlaced = len(pairs) > 0
	return l.isPlaced
}

// commonTime converts a time in l to the common clock.
func (n *Network) commonTime(l *processLog, t time.Time) time.Time { return t.Add(-l.clockOffset) }

// timeOf returns the time of a line on the common clock.
func (n *Network) timeOf(m *event.Match) time.Time { return n.commonTime(n.logOf(m), m.Time) }

// firstTime returns the time of the first dial of o on the common clock. It is zero if the log has no dates and could
// not be placed.
func (o *observation) firstTime() time.Time {
	if o.time.IsZero() || !o.log.isPlaced {
		return time.Time{}
	}
	return o.time.Add(-o.log.clockOffset)
}

// circuitName returns the circuit of o as a key that cannot collide with the other pairingSubjects.
func (o *observation) circuitName() string { return "circuit " + strconv.FormatUint(o.circuit, 16) }
