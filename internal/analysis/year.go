package analysis

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/event"
	"zlog/parser"
)

// Limits on the search for a year. A client's journal shows the year within its first lines; other logs show it on
// every line or never.
const (
	maxSourcesSearched = 20
	maxRecordsSearched = 1000 // per source
)

// yearReference returns a function that supplies the year for a log that omits it, as syslog and journalctl do. The
// logs of one incident cover about the same time, and those in the closest directory are likeliest to belong to it.
func yearReference(ctx context.Context, sources []*parser.Source, limits parser.Limits) func(source string) time.Time {
	var mu sync.Mutex
	known := map[string]time.Time{} // by directory
	return func(source string) time.Time {
		mu.Lock()
		defer mu.Unlock()
		var searched []string
		var at time.Time
		for dir, found := filepath.Dir(source), false; at.IsZero() && !found; dir = filepath.Dir(dir) {
			if at, found = known[dir]; found {
				break
			}
			searched, found = append(searched, dir), dir == filepath.Dir(dir)
			at = firstTimestampWithYear(ctx, slices.DeleteFunc(slices.Clone(sources), func(s *parser.Source) bool {
				return !found && !strings.HasPrefix(filepath.Clean(s.Name), dir+string(filepath.Separator))
			}), limits)
		}
		for _, dir := range searched {
			known[dir] = at
		}
		return at
	}
}

// firstTimestampWithYear returns the first timestamp with a year in any of the sources.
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
