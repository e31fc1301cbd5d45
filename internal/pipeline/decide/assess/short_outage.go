package assess

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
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
	slices.SortStableFunc(r.ShortOutages, func(a, b diagnosis.ShortOutage) int { return a.First.Compare(b.First.Time) })
}

// shortOutages returns the interruptions during which dials kept failing, to one service or to all, apart from the
// failures that may belong to some incidents or to a hidden problem.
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
		own := slices.DeleteFunc(dials.KeptFailing(e.From, e.Last), isReported)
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
			all = append(all, diagnosis.ShortOutage{
				First: t.First, Last: t.Last, Failed: t.Failed,
				Signature: lines[0].Signature, Because: c.reasonOf(lines).Summary,
			})
		}
	}
	return all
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
// over a message that did not repeat, or was not logged while they failed.
func (c *Open) closestToCause(lines []*event.Match, t diagnosis.DialTally) []*event.Match {
	isDuring := func(m *event.Match) bool { return !m.LastAt.Before(t.First.Time) && !m.At.After(t.Last.Time) }
	bySignature := groupBySignature(lines)
	var repeated [][]*event.Match
	for _, id := range textutil.SortedKeys(bySignature) {
		own := bySignature[id]
		isRepeated := len(health.Attempts(own)) >= minAttempts
		if c.Scope.Rules.Signature(id) != nil && isRepeated && slices.ContainsFunc(own, isDuring) {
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
