package query

import (
	"slices"
	"time"

	"zlog/internal/base/timespec"
)

// pairTimeBounds makes the terms since: and until: one range, as --since and --until are.
func (q *Query) pairTimeBounds() error {
	find := func(isStart bool) int {
		return slices.IndexFunc(q.Terms, func(t Term) bool {
			return t.bound != (timespec.Spec{}) && t.isStart == isStart && !t.Negated
		})
	}
	since, until := find(true), find(false)
	if since < 0 || until < 0 {
		return nil
	}

	asked := timespec.Range{Since: q.Terms[since].bound, Until: q.Terms[until].bound}
	q.Terms[since].matchMeta = startsBy(asked)
	q.Terms[until].matchMeta = lastsTo(asked)
	return asked.Check()
}

// startsBy returns a test for the records that are not before a range.
func startsBy(r timespec.Range) func(*recordMeta) bool {
	return func(h *recordMeta) bool { return !h.e.Time.Before(h.resolveRange(r)[0]) }
}

// lastsTo returns a test for the records that are not after a range.
func lastsTo(r timespec.Range) func(*recordMeta) bool {
	return func(h *recordMeta) bool { return !h.e.Time.After(h.resolveRange(r)[1]) }
}

// resolveRange returns the start and the end of a range in the log.
func (h *recordMeta) resolveRange(r timespec.Range) [2]time.Time {
	ends, ok := h.ranges[r]
	if !ok {
		dated := r
		if !h.isLastDay {
			dated = r.On(h.day)
		}
		ends[0], ends[1], _ = dated.Resolve(h.begin, h.end) // a reversed range matches nothing
		h.ranges[r] = ends
	}
	return ends
}
