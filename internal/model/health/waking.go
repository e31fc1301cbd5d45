package health

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// Wakings are the moments, by node, at which a laptop woke. Its failures then are isolated.
type Wakings map[string]Periods

// FindWakings returns the moments, up to a time, at which one client alone briefly lacked DNS. failures has the lines,
// in order, of each signature of a failing connection on each client.
func FindWakings(failures [][]*event.Match, until time.Time, lacksDNS func(*event.Match) bool) Wakings {
	byNode := map[string][]Outage{}
	for _, lines := range failures {
		for _, episode := range SplitAtGaps(Failures(lines), RetryGap) {
			if first := episode[0].Lines[0]; lacksDNS(first) {
				byNode[first.Node] = append(byNode[first.Node], Merge(episode))
			}
		}
	}

	var spells []Outage
	for _, episodes := range byNode {
		slices.SortFunc(episodes, ByStart)
		for _, series := range SplitAtGaps(episodes, event.Settled) {
			spells = append(spells, Merge(series))
		}
	}
	spells = slices.DeleteFunc(spells, func(e Outage) bool { return e.Last.Sub(e.From) > event.Nearby })
	slices.SortFunc(spells, ByStart)

	wakings := Wakings{}
	for _, atOnce := range SplitAtGaps(spells, event.Simultaneous) {
		if e := atOnce[0]; len(atOnce) == 1 && !e.Last.After(until) {
			node := e.Lines[0].Node
			around := Outage{From: e.From.Add(-event.Nearby), Last: e.Last.Add(event.Nearby)}
			wakings[node] = append(wakings[node], around)
		}
	}
	return wakings
}
