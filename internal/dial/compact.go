package dial

import (
	"slices"
	"sort"
	"time"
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

// seriesKey identifies the observations of a log that differ only in time and circuit.
type seriesKey struct {
	in                              *processLog
	at, step, why, signature        string
	service, client, server, egress string
	ok, event                       bool
}

func (o *observation) series() seriesKey {
	key := seriesKey{
		in:      o.log,
		at:      o.loggedBy,
		step:    o.step,
		why:     o.reason,
		service: o.service,
		server:  o.server,
		ok:      o.ok,
		event:   o.event,
		client:  o.client + " " + o.clientID + " " + o.peer,
		egress:  o.capture("egress"),
	}
	if o.match != nil {
		key.signature = o.match.Signature
	}
	return key
}

// compact reduces the number of observations to half of maxObservations, or as far as the number of series allows.
func (n *Network) compact() {
	all := map[seriesKey][]*observation{}
	for _, l := range n.orderedLogs {
		fillServices(l)
		for _, k := range l.observations {
			key := k.series()
			all[key] = append(all[key], k)
		}
	}
	allowance := minPerSeries + sort.Search(maxObservations, func(extra int) bool {
		total := 0
		for _, series := range all {
			total += min(len(series), minPerSeries+extra+1)
		}
		return total > maxObservations/2
	})

	old := map[*observation]bool{}
	for key, series := range all {
		if len(series) <= allowance {
			delete(all, key)
			continue
		}
		all[key] = series[:len(series)-allowance/2]
		for _, k := range all[key] {
			old[k] = true
		}
	}
	dropped := map[*observation]bool{}
	for _, l := range n.orderedLogs {
		dedupeBeforeFolding(l, old, dropped)
	}
	for _, series := range all {
		foldSeries(slices.DeleteFunc(series, func(k *observation) bool { return dropped[k] }), allowance/2, dropped)
	}

	n.observationCount = 0
	for _, l := range n.orderedLogs {
		l.observations = slices.DeleteFunc(l.observations, func(k *observation) bool { return dropped[k] })
		n.observationCount += len(l.observations)
	}
	n.compactAt = max(maxObservations, 2*n.observationCount)
}

// dedupeBeforeFolding prepares the old observations of a log for folding, which discards their circuit IDs. It drops
// those that another line overrules, and makes sure that each circuit is counted once.
func dedupeBeforeFolding(l *processLog, old, dropped map[*observation]bool) {
	type sighting struct {
		place, circuit string
		ok             bool
	}
	overruled, counted := supersededObservations(l.observations), map[sighting]bool{}
	for _, k := range l.observations {
		if !old[k] && k.circuit != "" {
			counted[sighting{k.vantagePoint(), k.circuit, k.ok}] = true
		}
	}
	for _, k := range l.observations {
		if !old[k] {
			continue
		}
		if overruled[k] {
			dropped[k] = true
		} else if s := (sighting{k.vantagePoint(), k.circuit, k.ok}); k.circuit != "" {
			if counted[s] {
				k.dials = 0
			}
			counted[s] = true
		}
		k.circuit, k.folded = "", true
	}
}

// foldSeries merges the observations that fall in the same interval, using the shortest interval that leaves at most
// limit observations.
func foldSeries(series []*observation, limit int, dropped map[*observation]bool) {
	slices.SortStableFunc(series, func(a, b *observation) int { return a.time.Compare(b.time) })
	const century = 100 * 365 * 24 * time.Hour
	width := time.Second
	sameInterval := func(a, b *observation) bool { return a.time.Truncate(width).Equal(b.time.Truncate(width)) }
	for ; width < century; width *= 2 {
		intervals := 1
		for i := 1; i < len(series); i++ {
			if !sameInterval(series[i-1], series[i]) {
				intervals++
			}
		}
		if intervals <= limit {
			break
		}
	}
	var first *observation
	for _, k := range series {
		if first == nil || !sameInterval(first, k) {
			first = k
			continue
		}
		first.dials += k.dials
		first.span = max(first.span, k.time.Sub(first.time)+k.span)
		if first.match != nil {
			first.match.Count += k.match.Count
			first.match.Last = first.match.Time.Add(first.span)
		}
		dropped[k] = true
	}
}
