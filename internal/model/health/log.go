package health

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// A Log is what is known about the log of one node, apart from its failures.
type Log struct {
	Begin, End time.Time
	NetworkEnd time.Time   // when most logs end; zero if there are too few
	Starts     []time.Time // when the program started, in order
	Wakings    Periods     // when the host woke from sleep

	HidesSuccesses bool // the log has only warnings and errors
	IsController   bool
	SilentWhenWell bool // the program logs nothing while all is well

	idle Periods
}

// AddIdle records that the program was stopped, or its host asleep, for a period. Periods must be added in order.
func (l *Log) AddIdle(from, to time.Time) {
	if n := len(l.idle); n > 0 {
		from = event.Later(from, l.idle[n-1].Last)
	}
	if to.After(from) {
		l.idle = append(l.idle, Outage{From: from, Last: to})
	}
}

// idleBetween returns how long the program did not run between two times.
func (l *Log) idleBetween(from, to time.Time) time.Duration {
	var total time.Duration
	i, _ := slices.BinarySearchFunc(l.idle, from, func(v Outage, t time.Time) int { return v.Last.Compare(t) })
	for _, v := range l.idle[i:] {
		if !v.From.Before(to) {
			break
		}
		total += min(v.Last.Sub(from), to.Sub(from)) - max(0, v.From.Sub(from))
	}
	return total
}

// splitAtIdle returns the parts of an episode in which the program ran. The time in which a client logged nothing does
// not count toward a problem, so it must not count toward an interruption either.
func (l *Log) splitAtIdle(e Outage) []Outage {
	var parts []Outage
	i, _ := slices.BinarySearchFunc(l.idle, e.From, func(v Outage, t time.Time) int { return v.From.Compare(t) })
	for _, idle := range l.idle[i:] {
		if !idle.From.Before(event.Later(e.Last, e.Until)) {
			break
		}

		part := Outage{From: e.From, Last: e.From, End: Silence}
		for len(e.Lines) > 0 && e.Lines[0].At.Before(idle.Last) {
			if m := e.Lines[0]; !m.LastAt.After(idle.From) {
				part.Last = event.Later(part.Last, m.LastAt)
			}
			part.Lines = append(part.Lines, e.Lines[0])
			e.Lines = e.Lines[1:]
		}
		parts = append(parts, part)

		if len(e.Lines) == 0 {
			return parts
		}
		e.From = e.Lines[0].At
	}
	return append(parts, e)
}
