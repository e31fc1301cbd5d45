package analysis

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
)

const (
	// An input is an excerpt if it has no more records than a person pastes, or covers less time than an election.
	maxExcerptRecords = 60
	minLogSpan        = 10 * time.Second
)

// detectExcerpt describes the input if it is only a fragment of a log, and returns nil otherwise. writers are the
// nodes that wrote the sources.
func (sess *Session) detectExcerpt(sources []diagnosis.Source, writers []*nodes.Node) *diagnosis.Excerpt {
	excerpt := &diagnosis.Excerpt{}
	records := 0
	warnings := 0
	var span time.Duration // of the longest log, which may have been rotated
	for _, n := range writers {
		span = max(span, n.Last.Sub(n.First))
	}

	onlySessions := true // commands print little but errors, without any filter
	for i := range sources {
		s := &sources[i]
		if s.IsIgnored() {
			continue
		}

		excerpt.Lines += s.OwnLines() - s.Blank
		records += max(s.Events, int(s.Stored))
		warnings += sess.countWarnings(&sources[i])
		onlySessions = onlySessions && s.Session

		span = max(span, s.Last.Sub(s.First.Time))
		if !s.First.IsZero() && (excerpt.From.IsZero() || s.First.Before(excerpt.From.Time)) {
			excerpt.From = s.First
		}
		if s.Last.After(excerpt.To.Time) {
			excerpt.To = s.Last
		}
	}
	if excerpt.Lines == 0 {
		return nil
	}

	onlyWarnings := records > 0 && warnings >= records
	excerpt.Filtered = onlyWarnings && !sess.unfiltered && !onlySessions
	isBrief := !excerpt.From.IsZero() && span < minLogSpan
	if excerpt.Filtered || isBrief || records <= maxExcerptRecords {
		return excerpt
	}

	// A search for "error" also finds a few lines of lower levels.
	mostlyWarnings := warnings*10 >= records*8
	if mostlyWarnings && span < event.Related && !slices.ContainsFunc(writers, logsStartup) {
		return excerpt
	}
	return nil
}

// logsStartup reports whether the log of n has the routine line of a startup, which a search for errors would not find.
func logsStartup(n *nodes.Node) bool {
	for _, l := range n.Lifetimes {
		if m := l.StartLine(); m != nil && m.Effect != effect.StartFailed {
			return true
		}
	}
	return false
}

// hasOnlyWarnings reports whether every record of some sources is a warning or worse.
func (sess *Session) hasOnlyWarnings(sources []diagnosis.Source) bool {
	var records, warnings int
	for i := range sources {
		records += sources[i].Events
		warnings += sess.countWarnings(&sources[i])
	}
	return records > 0 && warnings == records
}

func (sess *Session) countWarnings(src *diagnosis.Source) (n int) {
	for _, s := range src.Streams {
		n += sess.History.CountWarnings(streams.Key{Source: src.Name, Stream: s.ID}, s.Records)
	}
	return n
}
