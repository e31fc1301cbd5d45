package judge

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// outagesBySubject returns the outages of the failures of op on one node, for each of their subjects. Only a
// success of the same subject ends one: the login of office.json does not show that laptop.json has enrolled.
func (j *judge) outagesBySubject(c *finding.Judged, op *rules.Operation, ms []*event.Match) (out [][]health.Outage) {
	node := ms[0].Node
	naming := j.linesOn(node, op.NamedBy)
	failures := map[string][]*event.Match{}
	for _, m := range ms {
		subject := m.Capture(op.Subject)
		if line := lineOfAttempt(naming, m); subject == "" && line != nil {
			subject = line.Capture(op.Subject)
			if len(failures[subject]) == 0 { // --after finds the subject in the evidence
				c.Supporting = append(c.Supporting, line)
			}
		}
		failures[subject] = append(failures[subject], m)
	}

	var lastSuccess time.Time
	successes := map[string][]time.Time{}
	for _, m := range j.linesOn(node, op.Success) {
		subject := m.Capture(op.Subject)
		successes[subject] = append(successes[subject], m.At)
		lastSuccess = m.At
	}

	_, end := j.Span(node)
	for _, subject := range textutil.SortedKeys(failures) {
		lastFailure := failures[subject][len(failures[subject])-1]
		own := j.withoutSuccessesElsewhere(op.Success, successes[subject], lastFailure)
		outages := health.PersistentOutages(health.Failures(failures[subject]), own, len(own) > 0, end)

		// A typed command names no subject, so a later success may or may not be its own.
		if subject == "" && len(own) == 0 && lastSuccess.After(lastFailure.LastAt) {
			outage := health.Merge(health.Failures(failures[subject]))
			outage.End = health.Unobserved
			outages = []health.Outage{outage}
		}
		out = append(out, outages)
	}
	return out
}

// linesOn returns the lines of some signatures on a node, in order.
func (j *judge) linesOn(node string, ids []string) (lines []*event.Match) {
	for _, id := range ids {
		for _, m := range j.Of(id) {
			if m.Node == node {
				lines = append(lines, m)
			}
		}
	}
	slices.SortStableFunc(lines, event.ByTime)
	return lines
}

// lineOfAttempt returns the one of some sorted lines that directly follows a failure or, if there is none, the last in
// the minute before it. It may return nil.
func lineOfAttempt(lines []*event.Match, failure *event.Match) *event.Match {
	next := sort.Search(len(lines), func(i int) bool { return event.ByTime(lines[i], failure) >= 0 })
	switch {
	case next < len(lines) && lines[next].Coincides(failure):
		return lines[next]
	case next > 0 && failure.At.Sub(lines[next-1].LastAt) <= event.Nearby:
		return lines[next-1]
	}
	return nil
}
