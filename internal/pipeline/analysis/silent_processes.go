package analysis

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/nodes"
)

// minMissedLines is how many of its periodic lines a process must miss. A few can be lost to a rate limit.
const minMissedLines = 5

// silentProcessLimitations returns a limitation for each process that stopped logging even the lines that its own
// timers cause, while the journal of its host goes on. An idle process still logs those.
func silentProcessLimitations(all []*nodes.Node, sources []diagnosis.Source) (limits []diagnosis.Limitation) {
	for _, n := range all {
		run := n.LastLifetime()
		if run == nil || run.Ended().State != "" || !n.WatchedUntil.After(n.Last) {
			continue
		}

		// A timer that ended before the other lines did was turned off, as is that of a disabled identity.
		last, period := lastPeriodicLine(n.MatchesBetween(run.From(), n.Last))
		silence := n.WatchedUntil.Sub(event.Later(n.Last, lastWaking(n, sources)))
		if period == 0 || n.Last.Sub(last) > period+event.Nearby || silence < minMissedLines*period {
			continue
		}
		limits = append(limits, diagnosis.Limitation{
			ID: diagnosis.ProcessSilent, Need: "the state of that process, from `systemctl status`",
			Reason: fmt.Sprintf("%s logged a routine line every %s, but nothing after %s, although its host's journal "+
				"goes on until %s", n.Name, textutil.Duration(period), timefmt.UTC.Format(n.Last, timefmt.DayMinute),
				timefmt.UTC.Format(n.WatchedUntil, timefmt.DayMinute)),
		})
	}
	return limits
}

// lastWaking returns when the host of a node last woke from a suspend, in which no timer fires, or the zero time.
func lastWaking(n *nodes.Node, sources []diagnosis.Source) (at time.Time) {
	for i := range sources {
		for _, j := range sources[i].Journals {
			if j.Host == n.Streams[0].Log().Host {
				at = event.Later(at, j.Woke)
			}
		}
	}
	return at
}

// lastPeriodicLine returns the time of the last periodic line, and the period that it announces or that the lines
// before it show. The period is 0 if there is none.
func lastPeriodicLine(matches []*event.Match) (last time.Time, period time.Duration) {
	var later *event.Match
	var gaps []time.Duration
	for _, m := range slices.Backward(matches) {
		value := m.Capture(capture.Periodic)
		if value == "" || later != nil && m.Signature != later.Signature {
			continue
		}
		if seconds, err := strconv.Atoi(value); err == nil {
			return m.LastAt, max(event.Nearby, time.Duration(seconds)*time.Second)
		}

		if later == nil {
			last = m.LastAt
		} else if gaps = append(gaps, later.At.Sub(m.LastAt)); len(gaps) == 3 {
			break
		}
		later = m
	}

	if len(gaps) < 3 || slices.Min(gaps) < max(event.Nearby, slices.Max(gaps)/2) {
		return last, 0
	}
	return last, slices.Max(gaps)
}
