package parser

import (
	"time"

	"zlog/internal/data/event"
)

// timestamp is a pointer-free time for the fast path. It covers the years 0 to 9999.
type timestamp struct {
	sec   int64 // since the Unix epoch
	nsec  int32
	clock event.TimestampKind
}

func (t timestamp) time() time.Time {
	if t.clock == event.ClockNone {
		return time.Time{}
	}
	return time.Unix(t.sec, int64(t.nsec)).UTC()
}

// fromTime converts t to a timestamp that has a date but no zone.
func fromTime(t time.Time) timestamp {
	return timestamp{sec: t.Unix(), nsec: int32(t.Nanosecond()), clock: event.ClockLocal}
}

func (t timestamp) hasDate() bool { return t.clock >= event.ClockLocal }

// ifPlausible returns t, or no time if no clock shows such a date, as with Go's zero time in the year 1. Any two
// plausible times differ by less than the largest time.Duration.
func (t timestamp) ifPlausible() timestamp {
	const earliest, latest = -86400, 250 * 365 * 86400
	if t.sec < earliest || t.sec > latest {
		return timestamp{}
	}
	return t
}

func (t timestamp) before(o timestamp) bool {
	return t.sec < o.sec || t.sec == o.sec && t.nsec < o.nsec
}

// maxFollowGap exceeds the difference between any two timestamps that are in the same second or in consecutive seconds.
const maxFollowGap = 2 * time.Second

// isSameOrNextSecondAfter reports whether t is not before o, and in the same second or the next.
func (t timestamp) isSameOrNextSecondAfter(o timestamp) bool {
	return t.sec == o.sec && t.nsec >= o.nsec || t.sec == o.sec+1
}

// since returns t - o, clamped to about 285 years in either direction.
func (t timestamp) since(o timestamp) time.Duration {
	const maxSeconds = 9_000_000_000
	d := min(max(t.sec-o.sec, -maxSeconds), maxSeconds)
	return time.Duration(d)*time.Second + time.Duration(t.nsec-o.nsec)
}

func (t timestamp) addSeconds(seconds int64) timestamp {
	t.sec += seconds
	return t
}

// minus returns the timestamp d before t.
func (t timestamp) minus(d time.Duration) timestamp {
	n := int64(t.nsec) - int64(d%time.Second)
	t.sec -= int64(d / time.Second)
	if n < 0 {
		t.sec, n = t.sec-1, n+1e9
	}
	t.nsec = int32(n)
	return t
}

// zoneKind is the kind of zone suffix that a timestamp has.
type zoneKind byte

const (
	zoneNone zoneKind = iota
	zoneZ
	zoneOffset
)

// classifier determines the shape and time of lines. It caches the last second that it parsed, which consecutive lines
// usually share.
type classifier struct {
	hasRecords bool // the start of the source has records without a wrapper

	cachedText    [19]byte
	cachedSec     int64
	dateOrder     string // order of day and month; see DateOptions
	ambiguousDate string // the first date in which day and month could not be distinguished
}

// parseTimestamp parses 2006-01-02T15:04:05, with a T or a space, an optional fraction and an optional zone (Z, +01:00
// or +0100). n is the number of bytes consumed, or 0 if b does not start with a timestamp. The clock is ClockZoned if
// there is a zone, and ClockLocal otherwise.
func (c *classifier) parseTimestamp(b []byte) (s timestamp, n, digits int, z zoneKind) {
	if len(b) < 19 {
		return s, 0, 0, zoneNone
	}
	if string(b[:19]) != string(c.cachedText[:]) {
		sec, ok := parseDateTime(b)
		if !ok {
			return s, 0, 0, zoneNone
		}
		copy(c.cachedText[:], b)
		c.cachedSec = sec
	}
	s = timestamp{sec: c.cachedSec, clock: event.ClockLocal}
	s.nsec, n, digits = parseFraction(b, 19)
	z, off, n := parseZone(b, n)
	if z != zoneNone {
		s.clock = event.ClockZoned
		s.sec -= off
	}
	return s, n, digits, z
}

// parseFraction parses .123 or ,123 at b[n]. Digits beyond nanoseconds are skipped.
func parseFraction(b []byte, n int) (nsec int32, next, digits int) {
	if n+1 >= len(b) {
		return 0, n, 0
	}
	isDecimalMark := b[n] == '.' || b[n] == ','
	if !isDecimalMark || !isDigit(b[n+1]) {
		return 0, n, 0
	}
	scale := int32(100_000_000)
	for n++; n < len(b) && isDigit(b[n]); n++ {
		nsec += int32(b[n]-'0') * scale
		scale /= 10
		digits++
	}
	return nsec, n, digits
}

// parseZone parses Z, +01:00 or +0100 at b[n] and returns the offset in seconds east of UTC.
func parseZone(b []byte, n int) (z zoneKind, east int64, next int) {
	if n >= len(b) {
		return zoneNone, 0, n
	}
	switch b[n] {
	case 'Z':
		return zoneZ, 0, n + 1
	case '+', '-':
		m := n + 3
		if m < len(b) && b[m] == ':' {
			m++
		}
		if m+2 > len(b) {
			return zoneNone, 0, n
		}
		h, ok1 := parseTwoDigits(b, n+1)
		minutes, ok2 := parseTwoDigits(b, m)
		if !ok1 || !ok2 || h > 24 || minutes > 60 { // the same limits as package time
			return zoneNone, 0, n
		}
		east = int64(h)*3600 + int64(minutes)*60
		if b[n] == '-' {
			east = -east
		}
		return zoneOffset, east, m + 2
	}
	return zoneNone, 0, n
}

// parseDateTime parses 2006-01-02T15:04:05 as Unix seconds. The date may use slashes, and a space may replace the T.
func parseDateTime(b []byte) (int64, bool) {
	if len(b) < len("2006-01-02T15:04:05") {
		return 0, false
	}
	if b[10] != 'T' && b[10] != ' ' {
		return 0, false
	}
	days, ok := parseDate(b)
	if !ok {
		return 0, false
	}
	seconds, ok := parseTimeOfDay(b[11:19])
	if !ok {
		return 0, false
	}
	return days*86400 + seconds, true
}

// parseDate parses the first ten bytes of b, 2006-01-02 or 2006/01/02, as days since 1970.
func parseDate(b []byte) (int64, bool) {
	isSeparator := b[4] == '-' || b[4] == '/'
	if !isSeparator || b[7] != b[4] {
		return 0, false
	}
	century, hasCentury := parseTwoDigits(b, 0)
	year, hasYear := parseTwoDigits(b, 2)
	month, hasMonth := parseTwoDigitsBetween(b, 5, 1, 12)
	if !hasCentury || !hasYear || !hasMonth {
		return 0, false
	}
	year += 100 * century
	day, hasDay := parseTwoDigitsBetween(b, 8, 1, daysInMonth(year, month))
	if !hasDay {
		return 0, false
	}
	return daysSinceEpoch(year, month, day), true
}

// parseTimeOfDay parses 15:04:05 as seconds since midnight. It accepts a leap second.
func parseTimeOfDay(b []byte) (int64, bool) {
	if len(b) < 8 || b[2] != ':' || b[5] != ':' {
		return 0, false
	}
	hour, hasHour := parseTwoDigitsBetween(b, 0, 0, 23)
	minute, hasMinute := parseTwoDigitsBetween(b, 3, 0, 59)
	second, hasSecond := parseTwoDigitsBetween(b, 6, 0, 60)
	if !hasHour || !hasMinute || !hasSecond {
		return 0, false
	}
	return int64(hour)*3600 + int64(minute)*60 + int64(second), true
}

// parseTwoDigitsBetween parses the two digits at b[i], and reports whether they are a number from least to most.
func parseTwoDigitsBetween(b []byte, i, least, most int) (int, bool) {
	n, ok := parseTwoDigits(b, i)
	return n, ok && n >= least && n <= most
}

// daysSinceEpoch returns the days from 1970-01-01 to a Gregorian date, using Howard Hinnant's days_from_civil.
func daysSinceEpoch(y, m, d int) int64 {
	if m <= 2 {
		y--
	}
	era := (y + 400) / 400
	yoe := y + 400 - era*400
	doy := (153*((m+9)%12)+2)/5 + d - 1
	doe := yoe*365 + yoe/4 - yoe/100 + doy
	return int64(era-1)*146097 + int64(doe) - 719468
}

func daysInMonth(y, m int) int {
	switch m {
	case 2:
		if y%4 == 0 && (y%100 != 0 || y%400 == 0) {
			return 29
		}
		return 28
	case 4, 6, 9, 11:
		return 30
	}
	return 31
}

func parseTwoDigits(b []byte, i int) (int, bool) {
	hi, lo := b[i]-'0', b[i+1]-'0'
	return int(hi)*10 + int(lo), hi <= 9 && lo <= 9
}
