package dial

import (
	"math/bits"
	"slices"
	"sort"
)

// Correlating logs takes individual lines, but only recent ones. Counting dials and finding the start of an incident
// takes all of them, but only their times. So when there are too many observations, each long series of similar
// observations keeps its latest ones, and folds the others into one observation per time interval.
//
// Totals stay exact, and every folded observation is the first line of its interval, so start times are real. Memory
// depends on the number of series, not on the number of dials.

const (
	maxObservations = 10_000 // a failure takes about 1 kB
	minPerSeries    = 8
)

// A fate is what a compaction does with an observation.
type fate uint8

const (
	stays fate = iota
	folds
	goes
)

// compact reduces the number of observations to half of maxObservations, or as far as the number of series allows.
func (n *Network) compact() {
	all := n.groupIntoSeries()
	allowance := minPerSeries + sort.Search(maxObservations, func(extra int) bool {
		total := 0
		for _, series := range all {
			total += min(len(series), minPerSeries+extra+1)
		}
		return total > maxObservations/2
	})
	all = slices.DeleteFunc(all, func(series []*observation) bool { return len(series) <= allowance })
	for i, series := range all {
		all[i] = series[:len(series)-allowance/2]
		for _, k := range all[i] {
			k.fate = folds
		}
	}
	for _, l := range n.orderedLogs {
		dedupeBeforeFolding(l, n.counted)
	}
	isGone := func(k *observation) bool { return k.fate == goes }
	for _, series := range all {
		foldSeries(slices.DeleteFunc(series, isGone), allowance/2)
	}

	n.observationCount = 0
	for _, l := range n.orderedLogs {
		l.observations = slices.DeleteFunc(l.observations, isGone)
		n.observationCount += len(l.observations)
	}
	n.compactAt = max(maxObservations, 2*n.observationCount)
}

// groupIntoSeries groups the observations of each log that differ only in time and circuit.
func (n *Network) groupIntoSeries() (all [][]*observation) {
	type filledKind struct {
		*kind
		service string
	}
	filled := map[filledKind]*kind{}
	var kinds []*kind
	for _, l := range n.orderedLogs {
		fillServices(l)
		for _, k := range l.observations {
			of := k.kind
			if key := (filledKind{of, k.service}); k.service != of.loggedService { // it came from another line
				if of = filled[key]; of == nil {
					of = &kind{}
					filled[key] = of
				}
			}
			if of.series = append(of.series, k); len(of.series) == 1 {
				kinds = append(kinds, of)
			}
		}
	}
	for _, of := range kinds {
		all, of.series = append(all, of.series), nil
	}
	return all
}

// A sighting is the outcome of a circuit as one kind of log saw it.
type sighting struct {
	place, circuit string
	ok             bool
}

// dedupeBeforeFolding prepares the old observations of a log for folding, which discards their circuit IDs. It drops
// those that another line overrules, and makes sure that each circuit is counted once. counted is scratch space.
func dedupeBeforeFolding(l *processLog, counted map[sighting]bool) {
	overruled := supersededObservations(l.observations)
	clear(counted)
	for _, k := range l.observations {
		if k.fate == stays && k.circuit != "" {
			counted[sighting{k.vantagePoint(), k.circuit, k.ok}] = true
		}
	}
	for _, k := range l.observations {
		if k.fate == stays {
			k.refuted = overruled[k] && k.loggedBy == "host"
			continue
		}
		if overruled[k] {
			k.fate = goes
		} else if s := (sighting{k.vantagePoint(), k.circuit, k.ok}); k.circuit != "" {
			if counted[s] {
				k.dials = 0
			}
			counted[s] = true
		}
		k.circuit, k.folded = "", true
	}
}

// foldSeries merges the observations that fall in the same interval. The intervals are a power of two seconds long, the
// shortest that leaves at most limit observations.
func foldSeries(series []*observation, limit int) {
	slices.SortStableFunc(series, func(a, b *observation) int { return a.time.Compare(b.time) })
	var pairs [65]int // the number of neighbors by their separation
	for i := 1; i < len(series); i++ {
		pairs[separation(series[i-1], series[i])]++
	}
	power := 0
	for left := len(series) - pairs[0]; left > limit; left -= pairs[power] {
		power++
	}
	var first *observation
	for _, k := range series {
		if first == nil || separation(first, k) > power {
			first, k.fate = k, stays
			continue
		}
		first.dials += k.dials
		first.span = max(first.span, k.time.Sub(first.time)+k.span)
		if first.match != nil {
			first.match.Count += k.match.Count
			first.match.Last = first.match.Time.Add(first.span)
		}
		k.fate = goes
	}
}

// separation returns the smallest n for which a and b fall in the same interval of 2ⁿ seconds.
func separation(a, b *observation) int {
	const yearOne = -62135596800 // intervals count from the zero time, as in time.Time.Truncate
	return bits.Len64(uint64((a.time.Unix() - yearOne) ^ (b.time.Unix() - yearOne)))
}
