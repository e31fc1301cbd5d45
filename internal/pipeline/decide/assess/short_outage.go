package assess

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
)

// shortOutages returns the interruptions during which dials kept failing, to one service or to all.
func (c *Open) shortOutages(dials *dial.Network) (all []diagnosis.ShortOutage) {
	services := append(dials.Services(), "")
	for _, e := range c.Bursts {
		keptFailing := func(service string) bool {
			t := dials.Tally(service, e.From, e.Last)
			return t.Failed >= minAttempts && 2*t.Failed > t.Dials && t.Last.Sub(t.First.Time) >= time.Minute
		}
		if e.Last.Sub(e.From) < time.Minute || !slices.ContainsFunc(services, keptFailing) {
			continue
		}
		t := dials.Tally("", e.From, e.Last)
		if lines := c.closestToCause(e.Lines); lines != nil {
			all = append(all, diagnosis.ShortOutage{
				First: t.First, Last: t.Last, Failed: t.Failed,
				Signature: lines[0].Signature, Because: c.reasonOf(lines).Summary,
			})
		}
	}
	return all
}

// closestToCause returns those of some lines whose signature says most about their cause. It passes over a message
// that did not repeat, which may be a coincidence.
func (c *Open) closestToCause(lines []*event.Match) []*event.Match {
	bySignature := groupBySignature(lines)
	var repeated [][]*event.Match
	for _, id := range textutil.SortedKeys(bySignature) {
		if own := bySignature[id]; c.Scope.Rules.Signature(id) != nil && len(health.Attempts(own)) >= minAttempts {
			repeated = append(repeated, own)
		}
	}
	if len(repeated) == 0 {
		return nil
	}
	return slices.MinFunc(repeated, c.byDistanceFromCause)
}

// groupBySignature returns the lines of each signature, in order of time.
func groupBySignature(lines []*event.Match) map[string][]*event.Match {
	groups := map[string][]*event.Match{}
	for _, m := range slices.SortedStableFunc(slices.Values(lines), event.ByTime) {
		groups[m.Signature] = append(groups[m.Signature], m)
	}
	return groups
}
