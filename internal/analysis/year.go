package analysis

import (
	"context"
	"time"

	"zlog/internal/event"
	"zlog/parser"
)

// How far firstDate looks. A client's journal tells the year within its first lines, any other log in each line or never.
const (
	mostHeads   = 20   // logs
	mostUndated = 1000 // records of a log
)

// firstDate gives the first time with a year that a log tells. Logs of one incident are of nearly one time, so it is also that of logs that
// leave the year out, as syslog and journalctl do.
func firstDate(ctx context.Context, sources []*parser.Source, limits parser.Limits) (at time.Time) {
	for _, src := range sources[:min(len(sources), mostHeads)] {
		if !src.Lasting() { // what a pipe gives is gone then
			continue
		}
		head, stop := context.WithCancel(ctx)
		records := 0
		src.Read(head, parser.Options{Limits: limits, Lend: true}, func(e *event.Event) {
			if records++; at.IsZero() && e.Clock >= event.ClockLocal {
				at = e.Time
			}
			if !at.IsZero() || records == mostUndated {
				stop()
			}
		})
		stop()
		if !at.IsZero() {
			break
		}
	}
	return at
}
