package diagnose

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
	"zlog/rules"
)

// splitRetriedAndFatal drops the matches of one signature on one node that are harmless in their circumstances. It
// splits the rest into failures that are judged by episode and failures that are a problem on their own. Both are in
// order.
func (s *solver) splitRetriedAndFatal(
	set engine, sig *rules.Signature, ms []*event.Match,
) (retried, fatal []*event.Match) {
	all := set.HarmlessConditions(sig)
	holds := make([]func(*event.Match) bool, len(all))
	for i := range all {
		holds[i] = s.harmlessPredicate(&all[i], i)
	}
	allRetried := set.RetrySettings(sig) != nil &&
		!slices.ContainsFunc(all, func(c rules.HarmlessCondition) bool { return c.DependsOnEpisode() })
	for _, m := range ms {
		harmless, timed := false, allRetried
		for i := range all {
			if holds[i](m) {
				timed, harmless = timed || all[i].DependsOnEpisode(), harmless || !all[i].DependsOnEpisode()
			}
		}
		switch {
		case harmless:
		case timed:
			retried = append(retried, m)
		default:
			fatal = append(fatal, m)
		}
	}
	return retried, fatal
}

// The effects of the lines that the start, stop and restart conditions refer to.
var (
	startEffects = []string{"effect:started", "effect:starting"}
	stopEffects  = []string{"effect:stopping", "effect:stopped"}
)

// harmlessPredicate returns a function that reports whether c, the nth harmless condition of its signature, holds for a
// match. It ignores the fields of c that depend on episodes.
func (s *solver) harmlessPredicate(c *rules.HarmlessCondition, n int) func(*event.Match) bool {
	var all []func(*event.Match) bool
	near := func(want bool, ids, same []string, from, to time.Duration) {
		when := s.matchTimes(ids, same)
		all = append(all, func(m *event.Match) bool {
			return anyBetween(when[subjectKey(m, same)], m.At.Add(from), m.LastAt.Add(to)) == want
		})
	}
	within := cmp.Or(c.Within.Duration, 1<<62)
	if mark := " " + strconv.Itoa(n) + " "; c.When != nil {
		all = append(all, func(m *event.Match) bool {
			return strings.Contains(" "+m.Capture(rules.HarmlessCapture), mark)
		})
	}
	if len(c.Then) > 0 {
		near(true, c.Then, c.Same, 0, within)
	}
	if len(c.After) > 0 {
		near(true, c.After, c.Same, -within, 0)
	}
	if len(c.Without) > 0 {
		near(false, c.Without, c.Same, 0, within)
	}
	if c.Start.Duration > 0 {
		near(true, startEffects, nil, -c.Start.Duration, 0)
	}
	if c.Stop.Duration > 0 {
		near(true, stopEffects, nil, -c.Stop.Duration, c.Stop.Duration)
	}
	if d := c.Restart.Duration; d > 0 {
		all = append(all, func(m *event.Match) bool {
			return anyBetween(s.restartTimes(), m.At.Add(-d), m.LastAt.Add(d))
		})
	}
	return func(m *event.Match) bool {
		return !slices.ContainsFunc(all, func(holds func(*event.Match) bool) bool { return !holds(m) })
	}
}
