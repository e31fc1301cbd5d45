package parser

import (
	"bytes"
	"strings"

	"zlog/internal/event"
	"zlog/parser/format"
)

// lookText gives the shape of a line in one of the text formats.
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

// readTime reads a time as a text format has it, and says whether it is one:
//
//	2026-11-22T19:32:09.476Z    2026-11-22 19:32:09.476 +0100    2026-11-22T19:32:09:476Z    11-22 19:32:09.476    71611.203    0012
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

// readSeconds reads 71611.203.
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

// monthDay reads 11-22 19:32:09.476 and gives the number of bytes read, as readStamp does. The year is 1970.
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

// wallClock reads the wall clock that a line gives at its end: "… starting at (2026-11-22T19:32:09.476)". What counts from the
// program's start can be placed by it.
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

// isOurs says whether a line of a log that a whole device writes to is of a process that has a part of OpenZiti in it, or speaks of one.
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
