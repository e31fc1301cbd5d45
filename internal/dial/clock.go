package dial

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Clocks of machines differ, and some logs have no date at all. Lines of two logs about one thing were written at nearly one time, so the
// difference that most such pairs have is that of the clocks.

const (
	mostAlike = 40               // lines of a log about one thing that are compared
	sameTime  = 2 * time.Second  // between two programs' lines about one dial
	patience  = 35 * time.Second // after a client gives up, its router still waits

	mostCentral  = 4         // logs that are compared with all others that tell of the same thing
	mostCompared = 5_000_000 // pairs of lines in all
)

// about gives what a line is about that other logs' lines may be about, too, and how well that joins them.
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

// difference is what two logs say about their clocks.
type difference struct {
	a, b   *log
	ahead  time.Duration // b's clock less a's
	weight int
}

// date gives the times of logs that have a day but no year the year of the others, in which they are nearest to them. Logs that are read
// to their end have it already; those that are followed may not.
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

// inYear gives a time the year in which it is nearest to another.
func inYear(t, near time.Time) time.Time {
	best := t
	for year := near.Year() - 1; year <= near.Year()+1; year++ {
		if at := t.AddDate(year-t.Year(), 0, 0); at.Sub(near).Abs() < best.Sub(near).Abs() {
			best = at
		}
	}
	return best
}

// align compares the logs' clocks.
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
		if of := things[thing][k.in]; len(of) < mostAlike {
			things[thing][k.in] = append(of, k)
		}
	}
	for _, l := range n.order {
		for i := len(l.marks) - 1; i >= 0; i-- { // the last ones count
			k := l.marks[i]
			if k.time.IsZero() {
				continue
			}
			if thing, weight := k.about(); thing != "" {
				note(thing, weight, k)
			}
			if k.at == "egress-router" && k.ok && k.service != "" { // a host has no circuit
				note("service "+k.service, 1, k)
			}
		}
	}
	votes, left := map[[2]*log]map[int64]*vote{}, mostCompared
	for _, thing := range order {
		logs := slices.SortedFunc(maps.Keys(things[thing]), func(a, b *log) int { return cmp.Compare(a.order, b.order) })
		for i, a := range logs[:min(len(logs), mostCentral)] {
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

// vote is how many pairs of lines have one difference.
type vote struct {
	weight int
	first  time.Duration
	more   time.Duration // than the first, in all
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
			for _, at := range []int64{int64(d.Round(slot) / slot), int64((d+slot/2).Round(slot)/slot) + 1<<40} { // two rows of slots, so that no pair is parted by a border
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

// differences gives what each two logs say, the surest first.
func differences(votes map[[2]*log]map[int64]*vote) []difference {
	var out []difference
	for pair, of := range votes {
		var best difference
		for _, v := range of {
			d := v.first + v.more/time.Duration(v.count)
			if cmp.Or(cmp.Compare(v.weight, best.weight), cmp.Compare(best.ahead.Abs(), d.Abs()), cmp.Compare(best.ahead, d)) > 0 {
				best = difference{pair[0], pair[1], d, v.weight}
			}
		}
		if best.weight >= 3 || !pair[0].dated || !pair[1].dated {
			out = append(out, best)
		}
	}
	slices.SortFunc(out, func(a, b difference) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), cmp.Compare(a.a.order, b.a.order), cmp.Compare(a.b.order, b.b.order))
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
		for _, d := range ds { // of those that nothing joins yet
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

// at gives a time of a log's on the common clock, as far as that is known.
func (n *Network) at(l *log, t time.Time) time.Time {
	return n.inYear(l, t).Add(-l.ahead)
}

// when gives a line's time on the common clock, zero if its log's clock has no day and no other log tells.
func (k *mark) when() time.Time {
	if k.time.IsZero() || !k.in.dated && !k.in.compared {
		return time.Time{}
	}
	return k.time.Add(-k.in.ahead)
}
