package dial

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Clocks differ between hosts, and some logs have no dates. Two logs write their lines about one dial at nearly the
// same moment, so the most common time difference between such lines is the offset between the clocks.

const (
	maxAlike = 40               // lines compared per log and subject
	sameTime = 2 * time.Second  // between two processes' lines about one dial
	patience = 35 * time.Second // how long a router keeps waiting after its client timed out

	maxCentral  = 4         // logs per subject that are compared with all the others
	maxCompared = 5_000_000 // pairs of lines in total
)

// about returns a subject that lines in other logs may share, and how reliably it pairs them.
func (k *mark) about() (string, int) {
	switch {
	case k.circuit != "":
		return "circuit " + k.circuit, 100
	case k.service != "" && !k.ok && k.why == "unanswered":
		return "", 0
	case k.capture("conn") != "":
		return "connection " + k.capture("conn"), 3
	case k.at == "host" && k.service != "":
		return "service " + k.service, 1
	}
	return "", 0
}

// difference is an estimate of the offset between the clocks of two logs.
type difference struct {
	a, b   *log
	ahead  time.Duration // b's clock minus a's
	weight int
}

// date fills in the year of timestamps that lack one, from the other logs. Only followed logs need this; the parser
// does it for logs that are read to the end.
func (n *Network) date() {
	for _, l := range n.order {
		if last := len(l.marks) - 1; l.dated && last >= 0 && l.marks[last].time.Year() > 1970 {
			n.year = l.marks[last].time
			break
		}
	}
	for _, l := range n.order {
		for _, k := range l.marks {
			k.time = n.inYear(l, k.time)
		}
	}
}

func (n *Network) inYear(l *log, t time.Time) time.Time {
	if n.year.IsZero() || !l.dated || t.Year() != 1970 {
		return t
	}
	return inYear(t, n.year)
}

// inYear moves t to the year in which it is closest to near.
func inYear(t, near time.Time) time.Time {
	best := t
	for year := near.Year() - 1; year <= near.Year()+1; year++ {
		if at := t.AddDate(year-t.Year(), 0, 0); at.Sub(near).Abs() < best.Sub(near).Abs() {
			best = at
		}
	}
	return best
}

// align estimates the offsets between the logs' clocks.
func (n *Network) align() {
	n.date()
	if len(n.order) < 2 {
		return
	}
	things := map[string]map[*log][]*mark{}
	weights := map[string]int{}
	var order []string
	note := func(thing string, weight int, k *mark) {
		if things[thing] == nil {
			things[thing], weights[thing] = map[*log][]*mark{}, weight
			order = append(order, thing)
		}
		if of := things[thing][k.in]; len(of) < maxAlike {
			things[thing][k.in] = append(of, k)
		}
	}
	for _, l := range n.order {
		for i := len(l.marks) - 1; i >= 0; i-- { // prefer recent lines
			k := l.marks[i]
			if k.time.IsZero() {
				continue
			}
			if thing, weight := k.about(); thing != "" {
				note(thing, weight, k)
			}
			if k.at == "egress-router" && k.ok && k.service != "" { // a host logs no circuit IDs
				note("service "+k.service, 1, k)
			}
		}
	}
	votes, left := map[[2]*log]map[int64]*vote{}, maxCompared
	for _, thing := range order {
		logs := slices.SortedFunc(maps.Keys(things[thing]), func(a, b *log) int {
			return cmp.Compare(a.order, b.order)
		})
		for i, a := range logs[:min(len(logs), maxCentral)] {
			for _, b := range logs[i+1:] {
				as, bs := things[thing][a], things[thing][b]
				if left -= len(as) * len(bs); left > 0 {
					compare(votes, a, b, as, bs, weights[thing])
				}
			}
		}
	}
	n.spread(differences(votes))
}

// vote counts the pairs of lines with about the same time difference.
type vote struct {
	weight int
	first  time.Duration
	more   time.Duration // sum of the deviations from first
	count  int
}

const slot = 500 * time.Millisecond

func compare(votes map[[2]*log]map[int64]*vote, a, b *log, as, bs []*mark, weight int) {
	of := votes[[2]*log{a, b}]
	if of == nil {
		of = map[int64]*vote{}
		votes[[2]*log{a, b}] = of
	}
	for _, x := range as {
		for _, y := range bs {
			d := y.time.Sub(x.time)
			// Two staggered sets of slots, so that a slot boundary cannot split the vote.
			for _, at := range []int64{int64(d.Round(slot) / slot), int64((d+slot/2).Round(slot)/slot) + 1<<40} {
				v := of[at]
				if v == nil {
					v = &vote{first: d}
					of[at] = v
				}
				v.weight += weight
				v.more += d - v.first
				v.count++
			}
		}
	}
}

// differences returns the best estimate for each pair of logs, the most reliable first.
func differences(votes map[[2]*log]map[int64]*vote) []difference {
	var out []difference
	for pair, of := range votes {
		var best difference
		for _, v := range of {
			d := v.first + v.more/time.Duration(v.count)
			smaller := cmp.Or(cmp.Compare(best.ahead.Abs(), d.Abs()), cmp.Compare(best.ahead, d))
			if cmp.Or(cmp.Compare(v.weight, best.weight), smaller) > 0 {
				best = difference{pair[0], pair[1], d, v.weight}
			}
		}
		if best.weight >= 3 || !pair[0].dated || !pair[1].dated {
			out = append(out, best)
		}
	}
	slices.SortFunc(out, func(a, b difference) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), a.a.order-b.a.order, a.b.order-b.b.order)
	})
	return out
}

// spread puts the logs on a common clock, adding each log by its most reliable difference.
func (n *Network) spread(ds []difference) {
	for _, l := range n.order {
		l.ahead, l.compared = 0, false
	}
	for {
		var root *log
		for _, d := range ds { // start with a pair that is not aligned yet
			if !d.a.compared && !d.b.compared {
				if root = d.a; !root.dated {
					root = d.b
				}
				break
			}
		}
		if root == nil {
			return
		}
		group := []*log{root}
		for root.compared = true; ; {
			i := slices.IndexFunc(ds, func(d difference) bool { return d.a.compared != d.b.compared })
			if i < 0 {
				break
			}
			if d := ds[i]; d.a.compared {
				d.b.ahead, d.b.compared = d.a.ahead+d.ahead, true
				group = append(group, d.b)
			} else {
				d.a.ahead, d.a.compared = d.b.ahead-d.ahead, true
				group = append(group, d.a)
			}
		}
		useMajorityClock(group)
	}
}

// useMajorityClock makes the clock that most dated logs agree on the common one. Logs outside the group are not
// corrected, so one wrong clock must not shift the whole group away from them.
func useMajorityClock(group []*log) {
	var offset time.Duration
	most := 0
	for _, l := range group {
		agree := 0
		for _, other := range group {
			if l.dated && other.dated && (l.ahead-other.ahead).Abs() < slot {
				agree++
			}
		}
		if agree > most {
			offset, most = l.ahead, agree
		}
	}
	for _, l := range group {
		l.ahead -= offset
	}
}

// at converts a time in l to the common clock.
func (n *Network) at(l *log, t time.Time) time.Time {
	return n.inYear(l, t).Add(-l.ahead)
}

// when returns the time of a mark on the common clock. It is zero if the log has no dates and could not be aligned.
func (k *mark) when() time.Time {
	if k.time.IsZero() || !k.in.dated && !k.in.compared {
		return time.Time{}
	}
	return k.time.Add(-k.in.ahead)
}
