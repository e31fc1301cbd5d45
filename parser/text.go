package parser

import (
	"bytes"
	"strings"

	"zlog/internal/event"
	"zlog/parser/format"
)

// classifyText returns the shape of a line that is in one of the text formats.
func (c *secondCache) lookText(p []byte) (shape, bool) {
	line := lent(p)
	for _, f := range format.First(p[0]) {
		h, ok := f.Cut(line)
		if !ok {
			continue
		}
		s := shape{kind: kindText, format: f.Name, text: f, sure: f.Sure(&h)}
		if h.Time != "" && !c.readTime(&s, []byte(strings.TrimLeft(h.Time, " "))) {
			continue
		}
		s.unfiltered = h.Time == "" && h.Level >= event.LevelWarning
		if h.Process != "" {
			s.head, s.foreign = h.End, !c.isOurs(&h, line[h.End:])
		}
		if h.Process != "" || s.at.clock == event.ClockStart {
			s.wall = c.wallClock(p)
		}
		return s, true
	}
	return shape{}, false
}

// parseTextTime stores the timestamp p of a text record in s, and reports whether it is valid. These forms are
// accepted:
//
//	2026-11-22T19:32:09.476Z    2026-11-22 19:32:09.476 +0100    2026-11-22T19:32:09:476Z
//	11-22 19:32:09.476          71611.203                        0012
func (c *secondCache) readTime(s *shape, p []byte) bool {
	var dotted [40]byte
	if len(p) > 20 && len(p) <= len(dotted) && p[19] == ':' {
		p = append(dotted[:0], p...)
		p[19] = '.'
	}
	at, n, _, _ := c.readStamp(p)
	yearless := n == 0
	if yearless {
		at, n = monthDay(p)
	}
	if n == 0 {
		s.at, yearless = readSeconds(p)
		if !s.text.Midnight {
			s.at.clock = event.ClockStart
		}
		return yearless
	}
	if n < len(p) && p[n] == ' ' {
		var east int64
		if _, east, n = readZone(p, n+1); !yearless {
			at.clock = event.ClockZoned
		}
		at.sec -= east
	}
	if yearless {
		s.yearless = at
	} else {
		s.at = at
	}
	return n == len(p)
}

// parseRelativeSeconds parses a relative timestamp such as 71611.203.
func readSeconds(b []byte) (stamp, bool) {
	s := stamp{clock: event.ClockDay}
	n := 0
	for ; n < len(b) && n < 10 && isDigit(b[n]); n++ {
		s.sec = s.sec*10 + int64(b[n]-'0')
	}
	if n == 0 {
		return s, false
	}
	s.nsec, n, _ = readFraction(b, n)
	return s, n == len(b)
}

// parseMonthDayTime parses 11-22 19:32:09.476 as a time in 1970. It also returns the number of bytes consumed, which is
// 0 on failure.
func monthDay(p []byte) (stamp, int) {
	if len(p) < len("11-22 19:32:09.476") || p[2] != '-' || p[5] != ' ' {
		return stamp{}, 0
	}
	m, ok1 := two(p, 0)
	d, ok2 := two(p, 3)
	sec, ok3 := readClock(p[6:])
	if !ok1 || !ok2 || !ok3 || m < 1 || m > 12 || d < 1 || d > 31 {
		return stamp{}, 0
	}
	nsec, n, _ := readFraction(p, len("11-22 19:32:09"))
	return stamp{sec: days(1970, m, d)*86400 + sec, nsec: nsec, clock: event.ClockDay}, n
}

// parseWallClock parses the time at the end of a line like "… starting at (2026-11-22T19:32:09.476)", which anchors
// timestamps that count from startup.
func (c *secondCache) wallClock(p []byte) stamp {
	const length = len("2026-11-22T19:32:09.476")
	p = bytes.TrimRight(p, " \r")
	if len(p) < length+2 || p[len(p)-1] != ')' || p[len(p)-length-2] != '(' {
		return stamp{}
	}
	at, n, _, _ := c.readStamp(p[len(p)-length-1 : len(p)-1])
	if n != length {
		return stamp{}
	}
	return at
}

// isZitiProcess reports whether a line in a device-wide log, such as logcat, comes from a process that contains
// OpenZiti or mentions it.
func (c *secondCache) isOurs(h *format.Head, text string) bool {
	place, _, _ := strings.Cut(h.Tag, " ")
	if format.IsPlace(place) || writerOf(place) > 0 {
		if c.device != h.Process {
			c.device = strings.Clone(h.Process)
		}
		return true
	}
	inner, _ := format.Of(text)
	return h.Process == c.device || inner == &format.Client || namesOurs([]byte(strings.ToLower(h.Tag))) || namesOurs([]byte(text))
}
