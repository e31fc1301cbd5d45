// Package clock puts the logs of different hosts on a common clock. It compares events that two of them logged to find
// offsets, time zones and jumps.
//
// It owns whether a zone is stated or assumed: Node.ZoneBasis (time_zone.go).
package clock

import (
	"fmt"
	"iter"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/intake"
)

// A Log is what one node wrote, with what is known about its clock.
type Log struct {
	intake.Writer
	Offset time.Duration // its clock minus the common clock
	Pairs  int           // number of Raft events that support Offset
	Jump   Jump
	Skew   Skew
	// IsUnplaced is set if the log has no dates, and its dials do not show where it lies on the common clock.
	IsUnplaced bool

	dialPairs int // number of circuits and links that support Offset

	alignsWithUTC bool // shared events tie it to a log that states its zone
}

// Witnesses holds, for each log, the other logs that it is compared with.
type Witnesses map[*Log][]*Log

// IsMeasured reports whether any event that the log shares with another supports its offset.
func (log *Log) IsMeasured() bool { return log.Pairs+log.dialPairs > 0 }

// IsSkewed reports whether the clock is off by more than two seconds. A time zone does not count, and neither does an
// offset that only circuits and links support. A log without dates may count from its startup, so any offset is normal.
func (log *Log) IsSkewed() bool {
	if hasOnlyDialPairs := log.Pairs == 0 && log.dialPairs > 0; hasOnlyDialPairs {
		return false
	}
	return distanceFromTimeZone(log.Offset) > 2*time.Second && log.logsDates()
}

// Applied yields the applied Raft entries of one stream after another, each with its time on the common clock.
func (log *Log) Applied() iter.Seq2[time.Time, intake.Entry] {
	return func(yield func(time.Time, intake.Entry) bool) {
		for _, st := range log.Streams {
			for _, a := range st.Applied {
				if !yield(a.At().Add(-log.Offset), a) {
					return
				}
			}
		}
	}
}

// DescribeClock describes how a node's clock compares with those of the other nodes.
func (log *Log) DescribeClock() string {
	off := log.Offset.Abs()
	pairs := log.Pairs + log.dialPairs
	offset := log.Offset.Round(100 * time.Millisecond)
	shared := textutil.Count(pairs, "shared event", "shared events")

	switch {
	case pairs > 0 && off != 0 && !log.logsDates():
		return "without dates, and aligned by " + shared
	case pairs == 0 && off != 0:
		return fmt.Sprintf("assumed to be off by %s, as in later lines or another process with its ID",
			offset)
	case pairs == 0:
		return "not compared: no events shared with another node, so timestamps are used as logged"
	case off == 0:
		return "in sync within 1s, based on " + shared
	case distanceFromTimeZone(off) <= 2*time.Second && off > 10*time.Minute:
		return fmt.Sprintf("off by %s, probably a different time zone, based on %s",
			log.Offset.Round(time.Second), shared)
	}
	return fmt.Sprintf("off by %s, based on %s", offset, shared)
}

// Comparable reports whether the clocks of two distinct nodes are aligned well enough to compare their
// timestamps.
func Comparable(a, b *Log) bool {
	aligned := func(log *Log) bool { return log.Pairs > 0 && log.Jump.By == 0 }
	return a != b && aligned(a) && aligned(b)
}

// logsDates reports whether any of the log's timestamps has a date.
func (log *Log) logsDates() bool {
	return slices.ContainsFunc(log.Streams, func(st *intake.Stream) bool { return event.HasDate(st.Last) })
}

// isDated reports whether any of the log's times has a date once it is on the common clock.
func (log *Log) isDated() bool {
	isDated := func(st *intake.Stream) bool { return event.HasDate(st.Last.Add(-log.Offset)) }
	return slices.ContainsFunc(log.Streams, isDated)
}
