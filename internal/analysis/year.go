package analysis

import (
	"context"
	"time"

	"zlog/internal/event"
	"zlog/parser"
)

// Limits on firstDate's search. A client's journal shows the year within its first lines; other logs show it on every
// line or never.
const (
	maxSourcesSearched = 20
	maxRecordsSearched = 1000 // per source
)

// firstTimestampWithYear returns the first timestamp with a year in any of the sources. It supplies the year for logs
// that omit it, as syslog and journalctl do, since the logs of one incident cover about the same time.
func firstTimestampWithYear(ctx context.Context, sources []*parser.Source, limits parser.Limits) (at time.Time) {
	for _, src := range sources[:min(len(sources), maxSourcesSearched)] {
		if !src.Rereadable() { // a pipe can be read only once
			continue
		}
		head, stop := context.WithCancel(ctx)
		records := 0
		src.Read(head, parser.Options{Limits: limits, ReuseBuffers: true}, func(e *event.Event) {
			if records++; at.IsZero() && e.Clock >= event.ClockLocal {
				at = e.Time
			}
			if !at.IsZero() || records == maxRecordsSearched {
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
