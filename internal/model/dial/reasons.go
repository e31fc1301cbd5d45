package dial

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
)

// FailureReasons returns the step and the reason of each kind of failure that accounts for a fifth or more of the
// failed dials in a period. The hops of one dial may give different ones.
func (n *Network) FailureReasons(from, to time.Time) map[string]bool {
	all, byWord := n.failureCounts()
	total := all.between(from, to)
	found := map[string]bool{}
	for word, counts := range byWord {
		if failed := counts.between(from, to); failed > 0 {
			found[word] = 5*failed >= total
		}
	}
	return found
}

// countFailures returns the running count of all failed dials, and one for each step and each reason.
func (n *Network) countFailures() (all runningCount, byWord map[string]runningCount) {
	var failures []*observation
	for _, l := range n.orderedLogs {
		failures = append(failures, generic.Filter(l.observations, func(o *observation) bool { return !o.ok })...)
	}

	groups := map[string][]*observation{}
	for _, o := range failures {
		groups[string(o.step)] = append(groups[string(o.step)], o)
		groups[o.reason] = append(groups[o.reason], o)
	}

	all, byWord = newRunningCount(failures), map[string]runningCount{}
	for word, group := range groups {
		byWord[word] = all
		if !slices.Equal(group, failures) {
			byWord[word] = newRunningCount(group)
		}
	}
	return all, byWord
}

// A runningCount counts the failed dials of any period in logarithmic time. When thousands of services fail at once,
// the outage of each overlaps the dials of all.
type runningCount [len(vantagePoints)][]subtotal

// A subtotal is the number of dials up to and including a time.
type subtotal struct {
	at    time.Time
	dials int
}

func newRunningCount(failures []*observation) (c runningCount) {
	seen := sightings{}
	for _, o := range failures {
		for i := range o.countedAt {
			o.eachDial(seen, func(at time.Time, count int) { c[i] = append(c[i], subtotal{at, count}) })
		}
	}

	for _, sums := range c {
		slices.SortFunc(sums, func(a, b subtotal) int { return a.at.Compare(b.at) })
		for i := 1; i < len(sums); i++ {
			sums[i].dials += sums[i-1].dials
		}
	}
	return c
}

// between returns the number of dials in [from, to].
func (c runningCount) between(from, to time.Time) int {
	var count dialCount
	for i, sums := range c {
		count.seen[i] = dialsBefore(sums, to.Add(1)) - dialsBefore(sums, from)
	}
	return count.total()
}

func dialsBefore(sums []subtotal, at time.Time) int {
	i := sort.Search(len(sums), func(i int) bool { return !sums[i].at.Before(at) })
	if i == 0 {
		return 0
	}
	return sums[i-1].dials
}
