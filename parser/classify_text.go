package parser

import (
	"strings"

	"zlog/internal/data/event"
	"zlog/parser/format"
)

// classifyAs reports whether a line without trailing space is in format f and, if so, fills in shape, which must be
// zero.
func (c *classifier) classifyAs(shape *lineShape, f *format.Format, p []byte) bool {
	line := unsafeString(p)
	h, ok := f.CutHeader(line)
	if !ok {
		return false
	}

	shape.kind = kindText
	shape.format = f.Name
	shape.textFormat = f
	shape.unambiguous = f.IsUnambiguous(h)
	if h.Time != "" && !c.parseTextTime(shape, []byte(strings.TrimLeft(h.Time, " "))) {
		*shape = lineShape{}
		return false
	}
	shape.unfiltered = h.Time == "" && h.Level >= event.LevelWarning

	if f == &format.Logcat {
		if h, _ := format.CutLogcatHeader(line); h.Process != "" {
			shape.headerLen = h.End
		}
	}
	if shape.headerLen > 0 || shape.at.clock == event.ClockStart {
		shape.wall = c.parseStartingAtTime(p)
	}
	return true
}

// parseTextTime stores the timestamp p of a text record in shape, and reports whether it is valid. These forms are
// accepted:
//
//	2026-11-22T19:32:09.476Z    2026-11-22 19:32:09.476 +0100    2026-11-22T19:32:09:476Z
//	11-22 19:32:09.476          71611.203                        0012
func (c *classifier) parseTextTime(shape *lineShape, p []byte) bool {
	// Some programs put a colon before the fraction.
	var dotted [40]byte
	if len(p) > 20 && len(p) <= len(dotted) && p[19] == ':' {
		p = append(dotted[:0], p...)
		p[19] = '.'
	}

	at, n, _, _ := c.parseTimestamp(p)
	yearless := n == 0
	if yearless {
		at, n = parseMonthDayTime(p)
	}
	if n == 0 {
		var valid bool
		shape.at, valid = parseRelativeSeconds(p)
		if !shape.textFormat.SinceMidnight {
			shape.at.clock = event.ClockStart
		}
		return valid
	}

	if n < len(p) && p[n] == ' ' {
		var east int64
		_, east, n = parseZone(p, n+1)
		if !yearless {
			at.clock = event.ClockZoned
		}
		at.sec -= east
	}

	if yearless {
		shape.yearless = at
	} else {
		shape.at = at
	}
	return n == len(p)
}

// parseRelativeSeconds parses a relative timestamp such as 71611.203.
func parseRelativeSeconds(b []byte) (timestamp, bool) {
	s := timestamp{clock: event.ClockDay}
	n := 0
	for ; n < len(b) && n < 10 && isDigit(b[n]); n++ {
		s.sec = s.sec*10 + int64(b[n]-'0')
	}
	if n == 0 {
		return s, false
	}

	s.nsec, n, _ = parseFraction(b, n)
	return s, n == len(b)
}

// parseMonthDayTime parses 11-22 19:32:09.476 as a time in 1970. It also returns the number of bytes consumed, which is
// 0 on failure.
func parseMonthDayTime(p []byte) (timestamp, int) {
	if len(p) < len("11-22 19:32:09.476") || p[2] != '-' || p[5] != ' ' {
		return timestamp{}, 0
	}

	month, hasMonth := parseTwoDigitsBetween(p, 0, 1, 12)
	day, hasDay := parseTwoDigitsBetween(p, 3, 1, 31)
	sec, hasTime := parseTimeOfDay(p[6:])
	if !hasMonth || !hasDay || !hasTime {
		return timestamp{}, 0
	}

	nsec, n, _ := parseFraction(p, len("11-22 19:32:09"))
	return timestamp{sec: daysSinceEpoch(1970, month, day)*86400 + sec, nsec: nsec, clock: event.ClockDay}, n
}

// parseStartingAtTime parses the time at the end of a line like "… starting at (2026-11-22T19:32:09.476)", which
// anchors timestamps that count from startup.
func (c *classifier) parseStartingAtTime(p []byte) timestamp {
	const length = len("2026-11-22T19:32:09.476")
	if len(p) < length+2 || p[len(p)-1] != ')' || p[len(p)-length-2] != '(' {
		return timestamp{}
	}

	at, n, _, _ := c.parseTimestamp(p[len(p)-length-1 : len(p)-1])
	if n != length {
		return timestamp{}
	}
	at.clock = event.ClockZoned // ziti_log_init in the SDK's utils.c prints it in UTC
	return at
}
