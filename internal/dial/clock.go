package dial

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/event"
)

// Clocks differ between hosts, and some logs have no dates. Two logs write their lines about one dial at nearly the
// same moment, so the most common time difference between such lines is the offset between the clocks.

const (
	maxLinesPerSubject = 40               // lines compared per log and subject
	maxLogDelay        = 2 * time.Second  // between two processes' lines about one dial
	routerWait         = 35 * time.Second // how long a router keeps waiting after its client timed out

	maxReferenceLogs = 4         // logs per subject that are compared with all the others
	maxComparedPairs = 5_000_000 // pairs of lines in total
)

// alignmentSubject returns a key (a circuit, connection or service) for pairing o with lines in other logs to align
// their clocks, and a weight that is higher for more reliable keys. It returns "", 0 if there is none.
func (o *observation) alignmentSubject() (string, int) {
	switch {
	case o.circuit != "":
		return "circuit " + o.circuit, 100
	case o.service != "" && !o.ok && o.reason == "unanswered":
		return "", 0
	case o.capture("conn") != "":
		return "connection " + o.capture("conn"), 3
	case o.loggedBy == "host" && o.service != "":
		return "service " + o.service, 1
	}
	return "", 0
}

// clockOffset is an estimate of the offset between the clocks of two logs.
type clockOffset struct {
	a, b   *processLog
	ahead  time.Duration // b's clock minus a's
	weight int
}

// fillYears fills in the year of timestamps that lack one, from the other logs. Only followed logs need this; the
// parser does it for logs that are read to the end.
func (n *Network) fillYears() {
	for _, l := range n.orderedLogs {
		if last := len(l.observations) - 1; l.dated && last >= 0 && l.observations[last].time.Year() > 1970 {
			n.year = l.observations[last].time
			break
		}
	}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			k.time = n.withInferredYear(l, k.time)
		}
	}
}

func (n *Network) withInferredYear(l *processLog, t time.Time) time.Time {
	if n.year.IsZero() || !l.dated || t.Year() != 1970 {
		return t
	}
	return moveToNearestYear(t, n.year)
}

// moveToNearestYear moves t to the year in which it is closest to near.
func moveToNearestYear(t, near time.Time) time.Time {
	best := t
	for year := near.Year() - 1; year <= near.Year()+1; year++ {
		if at := t.AddDate(year-t.Year(), 0, 0); at.Sub(near).Abs() < best.Sub(near).Abs() {
			best = at
		}
	}
	return best
}

// alignClocks estimates the offsets between the logs' clocks.
func (n *Network) alignClocks() {
	n.fillYears()
	if len(n.orderedLogs) < 2 {
		return
	}
	subjects := map[string]map[*processLog][]*observation{}
	weights := map[string]int{}
	var order []string
	note := func(subject string, weight int, k *observation) {
		if subjects[subject] == nil {
			subjects[subject], weights[subject] = map[*processLog][]*observation{}, weight
			order = append(order, subject)
		}
		if of := subjects[subject][k.log]; len(of) < maxLinesPerSubject {
			subjects[subject][k.log] = append(of, k)
		}
	}
	for _, l := range n.orderedLogs {
		for i := len(l.observations) - 1; i >= 0; i-- { // prefer recent lines
			k := l.observations[i]
			if k.time.IsZero() {
				continue
			}
			if subject, weight := k.alignmentSubject(); subject != "" {
				note(subject, weight, k)
			}
			if k.loggedBy == "egress-router" && k.ok && k.service != "" { // a host logs no circuit IDs
				note("service "+k.service, 1, k)
			}
		}
	}
	votes, left := map[[2]*processLog]map[int64]*offsetVote{}, maxComparedPairs
	for _, subject := range order {
		logs := slices.SortedFunc(maps.Keys(subjects[subject]), func(a, b *processLog) int {
			return cmp.Compare(a.order, b.order)
		})
		for i, a := range logs[:min(len(logs), maxReferenceLogs)] {
			for _, b := range logs[i+1:] {
				as, bs := subjects[subject][a], subjects[subject][b]
				if as[0].circuit == "" && as[0].loggedBy == bs[0].loggedBy { // two routers do not see the same dial
					continue
				}
				if left -= len(as) * len(bs); left > 0 {
					addOffsetVotes(votes, a, b, as, bs, weights[subject])
				}
			}
		}
	}
	n.applyOffsets(bestOffsets(votes))
}

// offsetVote counts the pairs of lines with about the same time difference.
type offsetVote struct {
	weight    int
	first     time.Duration
	deviation time.Duration // sum of the deviations from first
	count     int
}

const offsetBucket = 500 * time.Millisecond

func addOffsetVotes(
	votes map[[2]*processLog]map[int64]*offsetVote,
	a, b *processLog,
	as, bs []*observation,
	weight int,
) {
	of := votes[[2]*processLog{a, b}]
	if of == nil {
		of = map[int64]*offsetVote{}
		votes[[2]*processLog{a, b}] = of
	}
	for _, x := range as {
		for _, y := range bs {
			d := y.time.Sub(x.time)
			// Two staggered sets of buckets, so that a bucket boundary cannot split the vote.
			aligned := int64(d.Round(offsetBucket) / offsetBucket)
			staggered := int64((d+offsetBucket/2).Round(offsetBucket)/offsetBucket) + 1<<40
			for _, at := range []int64{aligned, staggered} {
				v := of[at]
				if v == nil {
					v = &offsetVote{first: d}
					of[at] = v
				}
				v.weight += weight
				v.deviation += d - v.first
				v.count++
			}
		}
	}
}

// bestOffsets returns the best estimate for each pair of logs, the most reliable first.
func bestOffsets(votes map[[2]*processLog]map[int64]*offsetVote) []clockOffset {
	var out []clockOffset
	for pair, of := range votes {
		var best clockOffset
		for _, v := range of {
			d := v.first + v.deviation/time.Duration(v.count)
			smaller := cmp.Or(cmp.Compare(best.ahead.Abs(), d.Abs()), cmp.Compare(best.ahead, d))
			if cmp.Or(cmp.Compare(v.weight, best.weight), smaller) > 0 {
				best = clockOffset{pair[0], pair[1], d, v.weight}
			}
		}
		if best.weight >= 3 || !pair[0].dated || !pair[1].dated {
			out = append(out, best)
		}
	}
	slices.SortFunc(out, func(a, b clockOffset) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), a.a.order-b.a.order, a.b.order-b.b.order)
	})
	return out
}

// applyOffsets puts the logs on a common clock, adding each log by its most reliable difference.
func (n *Network) applyOffsets(ds []clockOffset) {
	for _, l := range n.orderedLogs {
		l.clockOffset, l.aligned = l.nodeOffset, false
	}
	for {
		var root *processLog
		for _, d := range ds { // start with a pair that is not aligned yet
			if !d.a.aligned && !d.b.aligned {
				if root = d.a; !root.dated {
					root = d.b
				}
				break
			}
		}
		if root == nil {
			return
		}
		group := []*processLog{root}
		for root.aligned = true; ; {
			i := slices.IndexFunc(ds, func(d clockOffset) bool { return d.a.aligned != d.b.aligned })
			if i < 0 {
				break
			}
			if d := ds[i]; d.a.aligned {
				d.b.clockOffset, d.b.aligned = d.a.clockOffset+d.ahead, true
				group = append(group, d.b)
			} else {
				d.a.clockOffset, d.a.aligned = d.b.clockOffset-d.ahead, true
				group = append(group, d.a)
			}
		}
		useMajorityClock(group)
	}
}

// useMajorityClock makes the clock that most dated logs agree on the common one. Logs outside the group are not
// corrected, so one wrong clock must not shift the whole group away from them. Nor are those that agree with it: so
// small a difference may be the time that a dial takes.
func useMajorityClock(group []*processLog) {
	residual := func(l *processLog) time.Duration { return l.clockOffset - l.nodeOffset }
	var offset time.Duration
	most := 0
	for _, l := range group {
		agree := 0
		for _, other := range group {
			if l.dated && other.dated && (residual(l)-residual(other)).Abs() < offsetBucket {
				agree++
			}
		}
		if agree > most {
			offset, most = residual(l), agree
		}
	}
	for _, l := range group {
		if l.clockOffset -= offset; l.dated && residual(l).Abs() < offsetBucket {
			l.clockOffset = l.nodeOffset
		}
	}
}

// commonTime converts a time in l to the common clock.
func (n *Network) commonTime(l *processLog, t time.Time) time.Time {
	return n.withInferredYear(l, t).Add(-l.clockOffset)
}

// timeOf returns the time of a line on the common clock.
func (n *Network) timeOf(m *event.Match) time.Time { return n.commonTime(n.logOf(m), m.Time) }

// firstTime returns the time of an observation on the common clock. It is zero if the log has no dates and could not be
// aligned.
func (o *observation) firstTime() time.Time {
	if o.time.IsZero() || !o.log.dated && !o.log.aligned {
		return time.Time{}
	}
	return o.time.Add(-o.log.clockOffset)
}
