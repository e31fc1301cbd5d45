package clock

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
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

// ZoneBasis says why the log's times are taken to be in UTC, once they are on the common clock.
func (log *Log) ZoneBasis() diagnosis.ZoneBasis {
	if log.alignsWithUTC {
		return diagnosis.StatedZone
	}
	if own := log.ownZoneBasis(); own != diagnosis.NoZone || !log.isDated() {
		return own
	}
	if slices.ContainsFunc(log.Streams, hasZonedMatch) { // as in the description of a pod
		return diagnosis.StatedZone
	}
	return diagnosis.AssumedZone // it has the dates of a log that states no zone
}

func hasZonedMatch(st *intake.Stream) bool {
	return slices.ContainsFunc(st.Matches, func(m *event.Match) bool { return m.Clock == event.ClockZoned })
}

func (log *Log) ownZoneBasis() (basis diagnosis.ZoneBasis) {
	for _, p := range log.Pieces() {
		basis = max(basis, p.ZoneBasis)
	}
	return basis
}

// showsUTC reports whether the log states its zone, and agrees with the common clock about the hour.
func (log *Log) showsUTC() bool {
	return log.ownZoneBasis() == diagnosis.StatedZone && log.Offset.Abs() < ZoneStep/2
}

// HostAhead returns how far the clock of the log's host is ahead of the common one at t, in whole zones. That is known
// only from the prefixes of a journal that names no zone.
func (log *Log) HostAhead(t time.Time) (ahead time.Duration, known bool) {
	for _, p := range log.Pieces() {
		if p.Prefix != nil && (!known || !p.First.After(t.Add(log.Offset))) {
			ahead, known = log.Offset.Round(ZoneStep)-p.Prefix.ShiftAt(t.Add(log.Offset)), true
		}
	}
	return ahead, known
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
