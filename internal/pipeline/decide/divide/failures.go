package divide

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// A workingInterval is the time from the proven recovery of an operation to its next failure.
type workingInterval struct{ from, until time.Time }

// A Cutter cuts the candidates of one cluster into failures.
type Cutter struct {
	End   time.Time // of the logs
	Dials *dial.Conclusions
	// Characterize sets the nodes and the error of a new failure, given its lines and occurrences.
	Characterize func(*finding.Failure)
}

// cuts divide a failure by what the other failures show, in this order.
var cuts = []func(Cutter, []*finding.Failure) []*finding.Failure{Cutter.AtRelapses, Cutter.IntoTurns}

// Apart applies every cut to the failures that AtPauses returned.
func (cut Cutter) Apart(all []*finding.Failure) []*finding.Failure {
	for _, apply := range cuts {
		all = apply(cut, all)
	}
	return all
}

// AtPauses splits the occurrences of c into failures at each proven recovery and wherever they pause for 40 minutes,
// because each part may belong to a different incident.
func (cut Cutter) AtPauses(c *finding.Linked) []*finding.Failure {
	var runs []*finding.Failure
	var closes []time.Time // for each run, the last time of a line that belongs to it
	var next time.Time     // an occurrence after this time begins another run
	for _, o := range c.Occurrences {
		if len(runs) == 0 || o.From.After(next) {
			runs = append(runs, &finding.Failure{Of: c, Start: o.From.Time})
			closes = append(closes, time.Time{})
		}

		f := runs[len(runs)-1]
		f.Occurrences = append(f.Occurrences, o)
		f.Last = event.Later(f.Last, o.Last.Time)

		end, margin := f.Last, finding.Lag
		switch {
		case c.Disruption() != nil: // the history of the cluster shows exactly when each occurrence ended
			end, margin = o.End(), 0
		case f.HasRecovered() && o.Until.Sub(f.Last) < finding.Lag:
			end, margin = o.Until.Time, dial.MinRecovery/2
		}
		closes[len(closes)-1] = end.Add(margin)
		next = end.Add(2 * margin)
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
		cut.Characterize(f)
	}
	return runs
}

// AtRelapses splits the failures that paused while another had provably recovered, and returned with it. They log
// no success of their own, so they would join a fault and its relapse into one incident. The failures of each candidate
// must be adjacent and in order.
func (cut Cutter) AtRelapses(all []*finding.Failure) (out []*finding.Failure) {
	var intervals []workingInterval
	for i := 1; i < len(all); i++ {
		f, next := all[i-1], all[i]
		returnsSoon := f.Of == next.Of && next.Start.Sub(f.Last) <= 2*finding.Lag
		if returnsSoon && f.HasRecovered() {
			intervals = append(intervals, workingInterval{f.LastOccurrence().Until.Time, next.Start})
		}
	}
	slices.SortFunc(intervals, func(a, b workingInterval) int { return a.from.Compare(b.from) })

	for _, f := range all {
		if f.IsFromHistory() { // the history has dated it exactly
			out = append(out, f)
			continue
		}

		i := sort.Search(len(intervals), func(i int) bool { return intervals[i].from.After(f.Start) })
		var attempts []time.Time
		for ; i < len(intervals) && intervals[i].from.Before(f.Last); i++ {
			if attempts == nil {
				attempts = health.Attempts(f.Lines)
			}
			if before, after := cut.splitAt(f, attempts, intervals[i]); after != nil {
				out = append(out, before)
				f = after
				attempts = nil
			}
		}
		out = append(out, f)
	}
	return out
}

// splitAt returns the parts of f before and after a workingInterval, or nil if its attempts did not pause during it.
func (cut Cutter) splitAt(
	f *finding.Failure, attempts []time.Time, r workingInterval,
) (before, after *finding.Failure) {
	i := sort.Search(len(attempts), func(i int) bool { return attempts[i].Sub(r.from) > finding.Together })
	if i == 0 || i == len(attempts) || r.until.Sub(attempts[i]) > event.Nearby {
		return nil, nil
	}
	return cut.splitBetween(f, attempts[i-1], attempts[i])
}

// splitBetween returns the parts of f up to one of its attempts and from the next, or nil if it has no two such parts.
func (cut Cutter) splitBetween(f *finding.Failure, last, start time.Time) (before, after *finding.Failure) {
	before = &finding.Failure{Of: f.Of, Start: f.Start, Last: last}
	after = &finding.Failure{Of: f.Of, Start: start, Last: f.Last}
	before.Lines = generic.Filter(f.Lines, func(m *event.Match) bool { return m.At.Before(start) })
	after.Lines = generic.Filter(f.Lines, func(m *event.Match) bool { return !m.LastAt.Before(start) })

	for _, o := range f.Occurrences {
		if o.From.Before(start) {
			early := o
			if !o.Last.Before(start) || o.Status != diagnosis.Resolved {
				early = health.Ended(o, last)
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

	cut.Characterize(before)
	cut.Characterize(after)
	return before, after
}
