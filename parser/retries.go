package parser

import (
	"time"

	"zlog/internal/data/event"
)

// The Go SDK retries, so a failure that lasts is logged again and again. A person who mistypes a password causes the
// same message in another program, but tries only a few times in quick succession.
const (
	minRetries      = 3
	minRetrySpan    = 2 * time.Minute
	minQuickRetries = 5                // within less than minRetrySpan
	maxRetryGap     = 10 * time.Minute // twice the interval at which the SDK refreshes its services by default
	scheduleJitter  = time.Minute      // longer gaps count if they differ by this or a tenth, as with an hourly job
)

// A failureSeries is a run of failures, each of which followed the previous one closely or on a schedule.
type failureSeries struct {
	count    int
	times    timeRange
	previous timestamp
	gap      time.Duration // the last that was longer than maxRetryGap
}

// add adds a failure to the series, or starts a new series with it.
func (s *failureSeries) add(at timestamp) {
	var gap time.Duration
	if at.clock != event.ClockNone && s.previous.clock != event.ClockNone {
		gap = at.since(s.previous).Abs()
	}

	isOnSchedule := (gap - s.gap).Abs() <= max(scheduleJitter, min(gap/10, maxRetryGap))
	switch {
	case gap <= maxRetryGap:
	case isOnSchedule:
		s.count = max(s.count, 2) // the failure before the first gap belongs to the schedule too
	default:
		*s = failureSeries{}
	}

	s.count++
	s.times.add(at)
	s.previous = at
	if gap > maxRetryGap { // each run of a job may fail several times
		s.gap = gap
	}
}

// looksLikeRetries reports whether a program, rather than a person, seems to repeat the attempt. Without times, only
// the count can tell.
func (s *failureSeries) looksLikeRetries() bool {
	isBrief := s.previous.clock != event.ClockNone && s.times.last.since(s.times.first) < minRetrySpan
	if isBrief {
		return s.count >= minQuickRetries
	}
	return s.count >= minRetries
}
