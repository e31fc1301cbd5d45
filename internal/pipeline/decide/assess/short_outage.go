package assess

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/rules"
)

// addShortOutages adds the short outages to a result that is healthy or has problems.
func addShortOutages(r *diagnosis.Result, clusters []Open) {
	assessable := []diagnosis.Reason{diagnosis.NothingFound, diagnosis.FilesSkipped, diagnosis.ProblemFound}
	if !slices.Contains(assessable, verdictReason(r)) {
		return
	}

	current, earlier := r.Incidents()
	for _, c := range clusters {
		r.ShortOutages = append(r.ShortOutages, c.shortOutages(slices.Concat(current, earlier))...)
	}
	if len(current) > 0 { // a lost connection alone would only distract from the problem
		r.ShortOutages = slices.DeleteFunc(r.ShortOutages, func(o diagnosis.ShortOutage) bool { return o.Failed == 0 })
	}
	slices.SortStableFunc(r.ShortOutages, func(a, b diagnosis.ShortOutage) int { return a.First.Compare(b.First.Time) })
}

// shortOutages returns the interruptions during which dials kept failing, to one service or to all, or a connection
// did. It leaves out the failures that may belong to some incidents or to a hidden problem.
func (c *Open) shortOutages(incidents []*diagnosis.Diagnosis) (all []diagnosis.ShortOutage) {
	if len(c.Bursts) == 0 {
		return nil
	}

	dials := c.Scope.Dials.Select(c.Client, time.Time{})
	for _, hidden := range c.Hidden {
		incidents = append(incidents, hidden.Diagnosis)
	}
	isReported := func(t diagnosis.DialTally) bool {
		return slices.ContainsFunc(incidents, func(d *diagnosis.Diagnosis) bool { return mayInclude(d, t) })
	}

	for _, e := range c.Bursts {
		failing := dials.KeptFailing(e.From, e.Last)
		if len(failing) == 0 {
			if t, lines := c.lostConnection(e); lines != nil && !isReported(t) {
				all = append(all, c.shortOutage(t, lines))
			}
			continue
		}
		own := slices.DeleteFunc(failing, isReported)
		if len(own) == 0 {
			continue
		}

		t := dials.Tally("", e.From, e.Last)
		if isReported(t) {
			t = slices.MaxFunc(own, func(a, b diagnosis.DialTally) int { return a.Failed - b.Failed })
			e.Lines = generic.Filter(e.Lines, func(m *event.Match) bool {
				return slices.Contains(dials.ServicesOf([]*event.Match{m}), t.Service)
			})
		}

		if lines := c.closestToCause(e.Lines, t); lines != nil {
			all = append(all, c.shortOutage(t, lines))
		}
	}
	return all
}

func (c *Open) shortOutage(t diagnosis.DialTally, closest []*event.Match) diagnosis.ShortOutage {
	nodes := generic.Map(closest, func(m *event.Match) string { return m.Node })
	slices.Sort(nodes)
	return diagnosis.ShortOutage{
		First: t.First, Last: t.Last, Failed: t.Failed, Nodes: slices.Compact(nodes),
		Signature: closest[0].Signature, Because: c.reasonOf(closest).Summary,
	}
}

// maxRestart is how long a peer without a log may refuse connections, and still be taken for a planned restart.
const maxRestart = 2 * time.Minute

// lostConnection returns the period in which the nodes of a burst kept failing to connect, and the lines closest to
// the cause. There are none unless a node's own attempts failed for a minute: a scanner only makes a listener log.
func (c *Open) lostConnection(burst health.Outage) (period diagnosis.DialTally, closest []*event.Match) {
	attempts := generic.Filter(burst.Lines, func(m *event.Match) bool {
		sig := c.Scope.Rules.Signature(m.Signature)
		return sig != nil && c.Scope.Rules.IsOwnConnection(sig)
	})
	if len(attempts) == 0 || burst.Last.Sub(burst.From) < event.Nearby {
		return period, nil
	}

	period.First.Time = burst.Last
	for _, m := range attempts {
		period.First.Time = event.Earlier(period.First.Time, m.At)
		period.Last.Time = event.Later(period.Last.Time, m.LastAt)
	}
	lasted := period.Last.Sub(period.First.Time)
	closest = c.closestToCause(attempts, period)
	if closest == nil || lasted < event.Nearby {
		return period, nil
	}

	mayBeRestart := lasted < maxRestart && c.reasonOf(closest).Class == rules.Refused
	if mayBeRestart {
		return period, nil
	}
	return period, closest
}

// mayInclude reports whether some failed dials may be part of the incident d. The fault of a backend server affects
// only the services that it names.
func mayInclude(d *diagnosis.Diagnosis, t diagnosis.DialTally) bool {
	isElsewhere := t.Service != "" && len(d.Identity().Services) > 0 && !d.Affects(t.Service)
	if isElsewhere && d.Layer == diagnosis.BackendLayer {
		return false
	}
	return diagnosis.AnyOverlaps(d.Occurrences, t.First.Add(-event.Nearby), t.Last.Time)
}

// closestToCause returns those of some lines whose signature says most about the cause of some failed dials. It passes
// over a message that was not logged while they failed, or that would have repeated and did not.
func (c *Open) closestToCause(lines []*event.Match, t diagnosis.DialTally) []*event.Match {
	isDuring := func(m *event.Match) bool { return !m.LastAt.Before(t.First.Time) && !m.At.After(t.Last.Time) }
	isAtOnset := func(m *event.Match) bool { return t.First.Sub(m.At).Abs() <= event.Nearby }
	bySignature := groupBySignature(lines)
	var repeated [][]*event.Match
	for _, id := range textutil.SortedKeys(bySignature) {
		own := bySignature[id]
		sig := c.Scope.Rules.Signature(id)
		if sig == nil {
			continue
		}

		isRepeated := len(health.Attempts(own)) >= minAttempts && slices.ContainsFunc(own, isDuring)
		isLoggedOnce := t.Failed > 0 && cmp.Or(c.Scope.Rules.RetrySettings(sig), &rules.Retry{}).Once
		if isRepeated || isLoggedOnce && slices.ContainsFunc(own, isAtOnset) {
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
