package parser

import (
	"time"

	"zlog/internal/data/event"
)

// streamClock assigns absolute times to the records of one stream, including those that only have relative seconds.
type streamClock struct {
	last   timestamp // time of the last record that had one
	dated  timestamp // time of the last record that had a date
	wall   timestamp // the last wall-clock time that a line printed alongside its relative seconds
	zoned  timestamp // last, converted from the zone that the user gave
	pfxlog relativeClock
	cSDK   relativeClock // for the C SDK, whose lines may be interleaved with pfxlog's
	pid    int           // the process whose start cSDK was last anchored at
	inRun  bool          // the process with that ID wrote the last record
	writer int           // the process that wrote the last record with an uptime

	east      time.Duration // the offset of the records' zone, if a wrapper with a zone has shown it
	knowsEast bool
}

// relativeClock converts one program's relative timestamps, in seconds since midnight or since startup, to absolute
// times:
//
//	dated   … 23:59:58          the next line has [71611.203]: it is on that day or the next
//	day     [86399.9] [0.1]     back by more than 12h: midnight has passed
//	start   [812.4]   [0.003]   back by more than 2s: a new process, continuing from the last record's time
type relativeClock struct {
	origin   event.TimestampKind
	value    timestamp // the last relative timestamp, as printed
	base     timestamp // the time that it counts from
	anchored bool      // base was set after the last dated record
}

// maxStartupSeconds is the largest first timestamp that is read as seconds since startup rather than since midnight.
// Only 1 log in 860 starts this close to midnight.
const maxStartupSeconds = 100

// resolve returns a record's time, given its own timestamp and its wrapper's. own.clock is ClockNone if the record has
// no time, ClockDay for pfxlog's relative seconds, and ClockStart for the C SDK's. In those cases, wrap must come
// from timeOfPrefix.
func (sc *streamClock) resolve(own, wrap timestamp) timestamp {
	resolved := own
	switch own.clock {
	case event.ClockNone:
		if wrap.clock == event.ClockNone {
			return sc.last
		}
		resolved = wrap
	case event.ClockDay, event.ClockStart:
		relative := &sc.pfxlog
		if own.clock == event.ClockStart {
			relative = &sc.cSDK
		}
		resolved = relative.resolve(own, sc.last)
		if wrap.clock != event.ClockNone { // an absolute time is better
			resolved = wrap
		}
	case event.ClockLocal:
		if wrap.clock == event.ClockZoned {
			resolved = sc.inferZone(own, wrap)
		}
		sc.pfxlog.anchored = false
	default:
		sc.pfxlog.anchored = false
	}

	sc.last = resolved
	if hasAbsoluteTime(own, wrap) {
		sc.dated = resolved
	}
	return resolved
}

// isBorrowed reports whether the time at, which resolve returned for own and wrap, is that of an earlier record.
func isBorrowed(at, own, wrap timestamp) bool {
	return own.ifPlausible().clock == event.ClockNone && wrap.ifPlausible().clock == event.ClockNone &&
		at.clock != event.ClockNone
}

// hasAbsoluteTime reports whether a record can be timed without counting seconds since midnight or startup: its own
// timestamp is not of that kind, or its wrapper supplies the time wrap.
func hasAbsoluteTime(own, wrap timestamp) bool {
	return own.clock != event.ClockDay && own.clock != event.ClockStart || wrap.clock != event.ClockNone
}

// silenceStart returns the time from which the silence before a record is measured. That is normally the last record's
// time. If a dated record follows relative timestamps that resolved to the past, because another program wrote them, it
// is the last dated record's time:
//
//	10:46:31.431   [1307.650]   10:46:31.451    not a ten-hour silence
func (sc *streamClock) silenceStart(own, wrap timestamp) timestamp {
	if hasAbsoluteTime(own, wrap) && sc.dated.clock == sc.last.clock && sc.last.before(sc.dated) {
		return sc.dated
	}
	return sc.last
}

// withYear adds a year to a wrapper's time that lacks one. It picks the year closest to the last dated record, or else
// to the last wall-clock time that was printed.
func (sc *streamClock) withYear(wrap timestamp) timestamp {
	near := sc.last
	if near.clock < event.ClockLocal {
		near = sc.wall
	}
	if wrap.clock != event.ClockDay || near.clock < event.ClockLocal {
		return wrap
	}

	w, year := wrap.time(), near.time().Year()
	best := wrap
	for y := year - 1; y <= year+1; y++ {
		d := time.Date(y, w.Month(), w.Day(), w.Hour(), w.Minute(), w.Second(), 0, time.UTC)
		s := timestamp{sec: d.Unix(), nsec: wrap.nsec, clock: event.ClockLocal}
		if best.clock == event.ClockDay || s.since(near).Abs() < best.since(near).Abs() {
			best = s
		}
	}
	return best
}

// A wrapper's time is usually within maxWrapperDelay of its record's. A busy journal can take up to maxBacklog.
const (
	maxWrapperDelay = 5 * time.Second
	maxBacklog      = 2 * time.Minute
)

// zoneDifference returns the time of a record minus that of its wrapper, if that is about a multiple of 15 minutes.
func zoneDifference(own, wrap timestamp) (by time.Duration, ok bool) {
	d := own.since(wrap)
	by = d.Round(15 * time.Minute)
	return by, (d - by).Abs() <= maxWrapperDelay
}

// inferZone converts a record's local time to UTC, given its wrapper's time in UTC. A record that was delayed is in the
// zone of the previous one. The record's own milliseconds are kept, being more accurate.
func (sc *streamClock) inferZone(own, wrap timestamp) timestamp {
	if east, ok := zoneDifference(own, wrap); ok {
		sc.east, sc.knowsEast = east, true
	} else if delay := wrap.since(own) + sc.east; !sc.knowsEast || delay < 0 || delay > maxBacklog {
		return own
	}

	s := own.addSeconds(-int64(sc.east / time.Second))
	s.clock = event.ClockZoned
	return s
}

// resolve converts v, in seconds since midnight or since startup, to an absolute time. last is the previous record's
// time.
func (c *relativeClock) resolve(v, last timestamp) timestamp {
	back := c.value.since(v)
	switch {
	case c.origin == event.ClockNone:
		c.origin = event.ClockDay
		if v.clock == event.ClockStart || v.sec < maxStartupSeconds || v.sec >= 86400 {
			c.origin = event.ClockStart
		}
		c.anchor(v, last)
	case !c.anchored:
		c.anchor(v, last)
	case c.origin == event.ClockDay && back > 12*time.Hour:
		c.base.sec += 86400
	case c.origin == event.ClockDay && back > 2*time.Second && v.sec < maxStartupSeconds,
		c.origin == event.ClockDay && v.sec >= 86400,
		c.origin == event.ClockStart && back > 2*time.Second:
		c.origin = event.ClockStart
		c.anchor(v, last)
	}

	c.value = v
	s := timestamp{sec: c.base.sec + v.sec, nsec: c.base.nsec + v.nsec, clock: c.base.clock}
	if s.nsec >= 1e9 {
		s.sec++
		s.nsec -= 1e9
	}
	return s
}

// syncWallClock anchors the C SDK's relative clock, using a line that prints the wall-clock time alongside its relative
// seconds v. The wall-clock time also supplies the year for wrappers that omit it.
func (sc *streamClock) syncWallClock(v, wall timestamp) {
	if wall.clock != event.ClockNone {
		sc.wall = wall
		sc.cSDK = relativeClock{
			origin:   event.ClockStart,
			value:    v,
			base:     wall.addSeconds(-v.sec).minus(time.Duration(v.nsec)),
			anchored: true,
		}
	}
}

// anchor sets the clock's origin so that the relative timestamp v resolves to just after last, the previous record's
// time.
func (c *relativeClock) anchor(v, last timestamp) {
	c.anchored = true
	if last.clock == event.ClockNone {
		c.base = timestamp{clock: c.origin}
		return
	}

	if last.clock == event.ClockDay {
		last.clock = event.ClockStart
	}
	if c.origin == event.ClockStart {
		c.base = timestamp{sec: last.sec - v.sec, nsec: last.nsec - v.nsec, clock: last.clock}
		if c.base.nsec < 0 {
			c.base.sec--
			c.base.nsec += 1e9
		}
		return
	}

	midnight := last.sec - (last.sec%86400+86400)%86400
	c.base = timestamp{sec: midnight, clock: last.clock}
	if midnight+v.sec < last.sec-12*3600 {
		c.base.sec += 86400
	}
}
