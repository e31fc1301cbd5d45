package event

import (
	"cmp"
	"time"

	"zlog/internal/base/timefmt"
)

// The meanings of "at about the same time".
const (
	// Simultaneous is how far apart the lines about one failure can be, in one log or in two with aligned clocks.
	Simultaneous = 2 * time.Second
	// Adjacent is the same distance in lines, for logs without timestamps.
	Adjacent = 5
	// Nearby is how far outside a period a line can be and still count as during it. Peers notice failures late.
	Nearby = time.Minute
	// Related is the longest delay between a failure and its consequence, such as a timeout or a backoff.
	Related = 10 * time.Minute
)

// The meanings of silence.
const (
	// Settled is how long a log must continue without a message to show that the message has stopped.
	Settled = 15 * time.Minute
	// Unrelated separates two occurrences of a failure whose retry interval is not known.
	Unrelated = 90 * time.Minute
)

// ByTime orders matches by their corrected time, and then by arrival.
func ByTime(a, b *Match) int {
	if by := a.At.Compare(b.At); by != 0 {
		return by
	}
	return cmp.Compare(a.Seq, b.Seq)
}

// HasDate reports whether t has a real date. See timefmt.HasDate.
func HasDate(t time.Time) bool { return timefmt.HasDate(t) }

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// Earlier returns the earlier of two times.
func Earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// TimeOfDay formats the time of day in UTC.
func TimeOfDay(t time.Time) string { return timefmt.UTC.Format(t, timefmt.Second) }

// JournalTime formats t for journalctl's --since and --until, or returns "" if t has no real date.
func JournalTime(t time.Time) string {
	if !HasDate(t) {
		return ""
	}
	return timefmt.UTC.Labeled(t)
}
