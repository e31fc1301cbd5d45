package intake

import (
	"path"
	"slices"
	"sort"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
)

// Stream holds the matches that one process wrote to one source, in log order.
type Stream struct {
	Key        streams.Key
	Pieces     []*streams.Piece // its own and those that resume it; set by Arrange
	Matches    []*event.Match   // likewise
	Applied    []Entry          // in log order; see Entry.Omitted
	failed     map[uint64]bool  // Raft indexes that failed to apply
	Supervisor bool             // it has no OpenZiti records, only supervisor output such as systemd's
	Continues  bool             // the source has lines after the time range
	Stub       bool             // the source ends exactly at the startup line with the ID of the process
	First      time.Time
	Last       time.Time
	// WatchedUntil is how far the journal that the stream is part of goes on, or zero; see nodes.Node.
	WatchedUntil time.Time
	// Unassigned names the failing units and pods whose lines were left out, although they may run OpenZiti.
	Unassigned []string

	isOtherWriter bool // it overlaps the stream from which it was split, so their runs are not one node's

	entryState
}

// Log returns the log that the stream is part of.
func (s *Stream) Log() streams.Log { return s.Pieces[0].Log }

// Workload returns the unit or process that all lines of the stream are about, if any.
func (s *Stream) Workload() diagnosis.Workload { return s.Pieces[0].Workload }

// Path returns the file name of the stream's log, with forward slashes.
func (s *Stream) Path() string { return strings.ReplaceAll(s.Log().File, `\`, "/") }

// IsCompanion reports whether another program than the tunneler of its device wrote s.
func (s *Stream) IsCompanion() bool { return s.Pieces[0].Device.Role == diagnosis.CompanionLog }

// AnyRun stands for every ID that lasts for only one run, so that such runs can be one node's.
const AnyRun = diagnosis.RunIDPrefix

// lastingID returns the ID in m, or AnyRun.
func lastingID(m *event.Match) string {
	if id := m.Capture(capture.ID); !diagnosis.IsRunID(id) {
		return id
	}
	return AnyRun
}

// StatedID returns the ID that a stream's writer logs for itself, AnyRun or "".
func (s *Stream) StatedID() string {
	for _, m := range s.Matches {
		if m.Effect == effect.Started || m.Effect == effect.Named {
			if s.isOtherWriter && m.Capture(capture.ID) != "" {
				return m.Capture(capture.ID)
			}
			if id := lastingID(m); id != "" {
				return id
			}
		}
	}
	return ""
}

// endsAtStartup reports whether the stream's source ends exactly at the startup line with the process's ID.
func (s *Stream) endsAtStartup() bool {
	if len(s.Matches) == 0 || len(s.Applied) > 0 {
		return false
	}
	last := s.Matches[len(s.Matches)-1]
	return last.Effect == effect.Started && last.LastLoggedAt.Equal(s.Pieces[len(s.Pieces)-1].Last)
}

// SteadySpan returns the first and the last time of s on a clock that was never set back.
func (s *Stream) SteadySpan() (first, last time.Time) {
	head, tail := s.Pieces[0], s.Pieces[len(s.Pieces)-1]
	if tail.SetBack == 0 {
		return s.First, s.Last
	}
	return head.First.Add(head.SetBack), tail.Last.Add(tail.SetBack)
}

// Precedes reports whether s ends before o begins, apart from jitter.
func (s *Stream) Precedes(o *Stream) bool {
	_, last := s.SteadySpan()
	first, _ := o.SteadySpan()
	return last.Sub(first) <= streams.Jitter
}

// SortStreams sorts streams by their first timestamp. Streams without one come last, and then companions. If a rotated
// file is too short for its times to show its place in the log, its name does.
func SortStreams(all []*Stream) {
	sort.SliceStable(all, func(i, j int) bool {
		if all[i].IsCompanion() != all[j].IsCompanion() {
			return all[j].IsCompanion()
		}
		a, _ := all[i].SteadySpan()
		b, _ := all[j].SteadySpan()
		return !a.IsZero() && (b.IsZero() || a.Before(b))
	})

	for i := range all {
		for ; i > 0 && all[i].Pieces[0].IsInOlderFile(all[i-1].Pieces[0]) && all[i].Precedes(all[i-1]); i-- {
			all[i-1], all[i] = all[i], all[i-1]
		}
	}
}

// TrimFileSuffixes removes the rotation suffix and the extension from a file name.
func TrimFileSuffixes(file string) string {
	file = streams.RotationStem(file)
	return strings.TrimSuffix(file, path.Ext(file))
}

// minSilence is the shortest pause that the parser reports; see event.Event.Silence.
const minSilence = 3 * time.Second

// Continue makes s go on from the previous piece of its log, as if both were in one file.
func (s *Stream) Continue(previous *Stream) {
	s.continueTime(previous.Last)
	s.continueSilence(previous)
	s.orderAfter(previous)

	if previous.Key.Source != s.Key.Source {
		end := &event.Position{Source: previous.Key.Source, Line: previous.Pieces[0].SourceLines}
		for _, m := range s.Matches {
			m.Rotation = end
		}
	}
}

// continueTime gives the first lines of s, if they have no time, that of the line before them.
func (s *Stream) continueTime(last time.Time) {
	for _, m := range s.Matches {
		if !m.LoggedAt.IsZero() {
			return
		}
		m.LoggedAt = last
		m.LastLoggedAt = last
		m.Untimed = !last.IsZero()
	}
}

// continueSilence gives the first record of s the silence since the last record of the previous piece. As within a
// file, the lines of a supervisor do not end a silence.
func (s *Stream) continueSilence(previous *Stream) {
	first := s.Pieces[0]
	_, last := previous.Pieces[len(previous.Pieces)-1].RecordSpan()
	for _, m := range s.Matches {
		isFirst := m.Line == first.FirstLine && m.Stream == first.ID
		onOneClock := !last.IsZero() && event.HasDate(last) == event.HasDate(m.LoggedAt)
		if silence := m.LoggedAt.Sub(last); isFirst && onOneClock && silence >= minSilence {
			m.Silence = silence
		}
	}
}

// orderAfter makes the first lines of s follow the last lines of the piece before it that have the same time. Such
// lines are ordered by arrival, and the newer of two rotated files is usually read first.
func (s *Stream) orderAfter(previous *Stream) {
	from, to := len(previous.Matches), 0
	if from == 0 || len(s.Matches) == 0 || previous.Matches[from-1].Seq < s.Matches[0].Seq {
		return
	}

	at := s.Matches[0].LoggedAt
	for from > 0 && previous.Matches[from-1].LoggedAt.Equal(at) {
		from--
	}
	for from < len(previous.Matches) && to < len(s.Matches) && s.Matches[to].LoggedAt.Equal(at) {
		to++
	}

	tied := slices.Concat(previous.Matches[from:], s.Matches[:to])
	arrivals := make([]int, len(tied))
	for i, m := range tied {
		arrivals[i] = m.Seq
	}
	slices.Sort(arrivals)
	for i, m := range tied {
		m.Seq = arrivals[i]
	}
}

// Unassigned returns the sorted names in Stream.Unassigned, which are known once the nodes have been found.
func (c *Collector) Unassigned() (names []string) {
	for _, st := range c.order {
		names = append(names, st.Unassigned...)
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}
