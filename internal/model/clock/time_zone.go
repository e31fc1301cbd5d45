package clock

import (
	"slices"
	"time"

	"zlog/internal/input/streams"
)

// Many logs are in local time without saying so: syslog has no zone, and Go's JSON formatter appends Z to local time.
const (
	ZoneStep = 15 * time.Minute
	MaxZone  = 26 * time.Hour // between UTC-12 and UTC+14
)

// IsTimeZone reports whether two clocks that differ by offset may both be right.
func IsTimeZone(offset time.Duration) bool {
	return offset.Abs() > ZoneStep/2 && offset.Abs() <= MaxZone && distanceFromTimeZone(offset) <= 2*time.Second
}

// IsZoned reports whether the node's timestamps are known to be UTC.
func (log *Log) IsZoned() bool {
	return !slices.ContainsFunc(log.Pieces(), func(p *streams.Piece) bool { return p.Records > 0 && !p.Zoned })
}

// distanceFromTimeZone returns how far offset is from the nearest multiple of 15 minutes.
func distanceFromTimeZone(offset time.Duration) time.Duration {
	return (offset - offset.Round(15*time.Minute)).Abs()
}

// IsPlausibleOffset reports whether two clocks could differ by offset: a few minutes of drift, or a time zone.
func IsPlausibleOffset(offset time.Duration) bool {
	return offset.Abs() <= 5*time.Minute ||
		offset.Abs() <= 26*time.Hour && distanceFromTimeZone(offset) <= 2*time.Second
}
