package clock

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/event/dialstep"
)

// Many lines about a dial have no circuit ID, so any two with the same subject, such as a service, may be about the
// same dial. Only at the true offset do many such pairs coincide.
//
//	router   ·  x · · x x · · · · x
//	host     ·  · · x · · x x · · · · x      two ahead
const (
	// MaxDials is how many of the latest dials of a log are compared.
	MaxDials = 1000
	// MaxLogDelay is the longest delay between the lines of two logs about one dial.
	MaxLogDelay = 2 * time.Second

	maxLinesPerSubject = 40          // limits the lines that are compared for each log and subject
	maxPairsPerLog     = 12_800      // 40 lines, paired with 40 in each of eight other logs
	offsetBucket       = time.Second // many logs have only whole seconds
)

// A Dial is a line about a dial.
type Dial struct {
	At       time.Time
	Step     dialstep.Step // the step whose node logged the line; two lines about one dial are from different steps
	Subjects []Subject
}

// A Subject is something that the lines of different logs about one dial have in common.
type Subject struct {
	Key    string
	Weight int
}

// The weights of subjects. A more reliable one is higher.
const (
	ByCircuit    = 100
	ByConnection = 3
	ByService    = 1
)

// A loggedDial is a Dial with its log.
type loggedDial struct {
	*Dial
	in *Traffic
}

// A dialIndex holds the dials of some logs by subject.
type dialIndex map[Subject][]loggedDial

// add adds the dials of one log under each of their subjects. The retries of a dial are left out.
func (index dialIndex) add(t *Traffic) {
	const maxLogsPerSubject = 8
	added := map[Subject]int{}
	for i := range t.Dials {
		d := loggedDial{&t.Dials[i], t}
		for _, subject := range d.Subjects {
			list := index[subject]
			if added[subject] > 0 && list[len(list)-1].At.Sub(d.At).Abs() <= MaxLogDelay {
				list[len(list)-1] = d
			} else if added[subject] < maxLinesPerSubject && len(list) < maxLogsPerSubject*maxLinesPerSubject {
				added[subject]++
				index[subject] = append(list, d)
			}
		}
	}
}

// A pairing is a line of one log and a line of another that may be about the same dial.
type pairing struct {
	other  *Traffic
	ahead  time.Duration // how far the first line is ahead of the line in other
	weight int
}

// isAt reports whether the two lines coincide if their clocks differ by offset.
func (p pairing) isAt(offset time.Duration) bool { return (p.ahead - offset).Abs() <= MaxLogDelay }

// pair returns each way in which a line of t and a line of another log in the index could be about the same dial.
func (index dialIndex) pair(t *Traffic) []pairing {
	own := dialIndex{}
	own.add(t)
	since, expected := pairingStart(own, index)

	pairs := make([]pairing, 0, expected)
	paired := map[[2]*Dial]bool{}
	mostReliableFirst := func(a, b Subject) int { return cmp.Or(b.Weight-a.Weight, cmp.Compare(a.Key, b.Key)) }
	for _, subject := range slices.SortedFunc(maps.Keys(own), mostReliableFirst) {
		for _, d := range own[subject] {
			if d.At.Before(since) {
				continue
			}
			for _, other := range index[subject] {
				pair := [2]*Dial{d.Dial, other.Dial}
				isCounterpart := other.in != t && d.Step != other.Step
				if !isCounterpart || paired[pair] {
					continue
				}

				if mayRecur := len(d.Subjects) > 1 && len(other.Subjects) > 1; mayRecur {
					paired[pair] = true
				}
				pairs = append(pairs, pairing{other.in, d.At.Sub(other.At), subject.Weight})
			}
		}
	}
	return pairs
}

// pairingStart returns the time from which the dials in own can be paired with those in index without exceeding
// maxPairsPerLog, and about how many pairs that makes. The latest are preferred, because index has only the latest of
// the other logs.
func pairingStart(own, index dialIndex) (since time.Time, total int) {
	type cost struct {
		at    time.Time
		pairs int
	}
	var costs []cost
	for subject, lines := range own {
		for _, d := range lines {
			costs = append(costs, cost{d.At, len(index[subject])})
		}
	}

	slices.SortFunc(costs, func(a, b cost) int { return b.at.Compare(a.at) })
	for _, c := range costs {
		total += c.pairs
		if total > maxPairsPerLog {
			return c.at, total
		}
	}
	return time.Time{}, total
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

// bestOffsetAndRival is bestOffset, and also returns the weight of the best offset among the remaining pairs. It
// overwrites pairs.
func bestOffsetAndRival(pairs []pairing) (best time.Duration, weight, rival int) {
	best, weight = bestOffset(pairs)
	_, rival = bestOffset(slices.DeleteFunc(pairs, func(p pairing) bool { return p.isAt(best) }))
	return best, weight, rival
}

// differencesBySeries compares the dials that a router and another node both logged without a circuit ID.
func differencesBySeries(traffic []*Traffic) []difference {
	routers := dialIndex{}
	for _, t := range traffic {
		if t.IsRouter {
			routers.add(t)
		}
	}

	found := make([][]difference, len(traffic))
	panics.Each(len(found), len(found), func() func(int) {
		return func(i int) {
			if t := traffic[i]; !t.IsRouter && len(routers) > 0 {
				found[i] = matchSeries(t, routers.pair(t))
			}
		}
	})
	return slices.Concat(found...)
}

// matchSeries returns a difference for each dial of a series that t shares with a router. The intervals between the
// dials must be the same in both logs, and must match at only one offset.
func matchSeries(t *Traffic, pairs []pairing) (all []difference) {
	counts := map[*Traffic]int{}
	for _, p := range pairs {
		counts[p.other]++
	}

	var routers []*Traffic
	byRouter := map[*Traffic][]pairing{}
	for _, p := range pairs {
		if p.weight >= ByCircuit {
			continue
		}
		if byRouter[p.other] == nil {
			routers = append(routers, p.other)
			byRouter[p.other] = make([]pairing, 0, counts[p.other])
		}
		p.weight = 1
		byRouter[p.other] = append(byRouter[p.other], p)
	}

	for _, router := range routers {
		ahead, dials, rival := bestOffsetAndRival(byRouter[router])
		// Two dials suffice only for an offset as unlikely as a whole number of hours.
		wholeHours := (ahead - ahead.Round(time.Hour)).Abs() <= time.Second
		twoSuffice := dials == 2 && rival < 2 && wholeHours
		if dials > 2*max(rival, 1) || twoSuffice {
			all = append(all, slices.Repeat([]difference{{router.Log, t.Log, ahead, true}}, dials)...)
		}
	}
	return all
}
