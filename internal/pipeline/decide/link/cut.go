package link

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// minRecovery is how long an operation must work to divide two of its outages.
const minRecovery = event.Related / 2

// A respite is the time from the proven recovery of an operation to its next failure.
type respite struct{ from, until time.Time }

// cut divides the candidates into failures, before any of them are linked.
func (n *network) cut(all []*finding.Linked) (failures []*finding.Failure) {
	for _, c := range all {
		failures = append(failures, n.failures(c)...)
	}
	failures = n.splitAtRelapses(failures)
	n.anchorByOnset(failures)
	return n.splitPeriodic(failures)
}

// failures splits the occurrences of c into failures at each proven recovery and wherever they pause for 40 minutes,
// because each part may belong to a different incident.
func (n *network) failures(c *finding.Linked) []*finding.Failure {
	var runs []*finding.Failure
	var closes []time.Time // for each run, the last time of a line that belongs to it
	var next time.Time     // an occurrence after this time begins another run
	for _, o := range c.Occurrences {
		if len(runs) == 0 || o.From.After(next) {
			runs, closes = append(runs, &finding.Failure{Of: c, Start: o.From.Time}), append(closes, time.Time{})
		}
		f := runs[len(runs)-1]
		f.Occurrences = append(f.Occurrences, o)
		f.Last = event.Later(f.Last, o.Last.Time)
		end, margin := f.Last, lag
		switch {
		case c.Trouble() != nil: // the history of the cluster shows exactly when each occurrence ended
			end, margin = o.End(), 0
		case hasRecovered(f) && o.Until.Sub(f.Last) < lag:
			end, margin = o.Until.Time, minRecovery/2
		}
		closes[len(closes)-1], next = end.Add(margin), end.Add(2*margin)
	}
	for _, m := range slices.Concat(c.Lines, c.Supporting) {
		i, _ := slices.BinarySearchFunc(closes, m.At, time.Time.Compare)
		f := runs[min(i, len(runs)-1)]
		f.Lines = append(f.Lines, m)
	}
	for _, f := range runs {
		if len(f.Lines) == 0 { // one match stands for repeats in several failures
			f.Lines = c.Lines
		}
		slices.SortStableFunc(f.Lines, event.ByTime)
		n.characterize(f)
		n.addMissingMembers(f)
	}
	return runs
}

// hasRecovered reports whether a success ended the last occurrence of f, which had lasted too long to be one turn of a
// flapping connection.
func hasRecovered(f *finding.Failure) bool {
	o := lastOccurrence(f)
	return o.Status == diagnosis.Resolved && o.Until.After(o.Last.Time) && o.Until.Sub(o.From.Time) > minRecovery
}

// beginsAfter reports whether g began too long after the end of an earlier group to continue it. A proven recovery
// leaves less room than a pause, and the history of the cluster proves the end of even a short trouble.
func (g *group) beginsAfter(end time.Time, earlier *group) bool {
	pause := g.start.Sub(end)
	return pause > lag || pause > minRecovery && (hasRecovered(earlier.Lead()) || earlier.Lead().Of.Trouble() != nil)
}

// splitAtRelapses splits the failures that paused while another had provably recovered, and returned with it. They log
// no success of their own, so they would join a fault and its relapse into one incident. The failures of each candidate
// must be adjacent and in order.
func (n *network) splitAtRelapses(all []*finding.Failure) (out []*finding.Failure) {
	var respites []respite
	for i := 1; i < len(all); i++ {
		if f, next := all[i-1], all[i]; f.Of == next.Of && hasRecovered(f) && next.Start.Sub(f.Last) <= 2*lag {
			respites = append(respites, respite{lastOccurrence(f).Until.Time, next.Start})
		}
	}
	slices.SortFunc(respites, func(a, b respite) int { return a.from.Compare(b.from) })
	for _, f := range all {
		i := sort.Search(len(respites), func(i int) bool { return respites[i].from.After(f.Start) })
		var attempts []time.Time
		for ; i < len(respites) && respites[i].from.Before(f.Last) && !fromHistory(f); i++ {
			if attempts == nil {
				attempts = health.Attempts(f.Lines)
			}
			if before, after := n.splitAt(f, attempts, respites[i]); after != nil {
				out, f, attempts = append(out, before), after, nil
			}
		}
		out = append(out, f)
	}
	return out
}

// splitAt returns the parts of f before and after a respite, or nil if its attempts did not pause during it.
func (n *network) splitAt(f *finding.Failure, attempts []time.Time, r respite) (before, after *finding.Failure) {
	i := sort.Search(len(attempts), func(i int) bool { return attempts[i].Sub(r.from) > together })
	if i == 0 || i == len(attempts) || r.until.Sub(attempts[i]) > event.Nearby {
		return nil, nil
	}
	return n.splitBetween(f, attempts[i-1], attempts[i])
}

// splitAfter returns the parts of f up to a time and after it. Either may be nil.
func (n *network) splitAfter(f *finding.Failure, at time.Time) (before, after *finding.Failure) {
	attempts := health.Attempts(f.Lines)
	i := sort.Search(len(attempts), func(i int) bool { return attempts[i].After(at) })
	if i == 0 {
		return nil, f
	} else if i < len(attempts) {
		before, after = n.splitBetween(f, attempts[i-1], attempts[i])
	}
	return cmp.Or(before, f), after
}

// splitBetween returns the parts of f up to one of its attempts and from the next, or nil if it has no two such parts.
func (n *network) splitBetween(f *finding.Failure, last, start time.Time) (before, after *finding.Failure) {
	before = &finding.Failure{Of: f.Of, Start: f.Start, Last: last}
	after = &finding.Failure{Of: f.Of, Start: start, Last: f.Last}
	before.Lines = generic.Filter(f.Lines, func(m *event.Match) bool { return m.At.Before(start) })
	after.Lines = generic.Filter(f.Lines, func(m *event.Match) bool { return !m.LastAt.Before(start) })
	for _, o := range f.Occurrences {
		if early := o; o.From.Before(start) {
			if !o.Last.Before(start) || o.Status != diagnosis.Resolved {
				early.Status, early.Last.Time, early.Until.Time = diagnosis.Resolved, last, last
			}
			before.Occurrences = append(before.Occurrences, early)
		}
		if !o.Last.Before(start) {
			o.From.Time = event.Later(o.From.Time, start)
			after.Occurrences = append(after.Occurrences, o)
		}
	}
	if len(before.Occurrences) == 0 || len(after.Occurrences) == 0 {
		return nil, nil
	}
	n.characterize(before)
	n.characterize(after)
	return before, after
}
