package parser

import (
	"time"

	"zlog/internal/event"
)

// timeline is what one stream knows of time: that of the last record, and how seconds are to be read that count from something.
type timeline struct {
	last   stamp // of the last record that had a time
	dated  stamp // of the last whose time was not made of seconds
	wall   stamp // the last wall clock that a line told beside its seconds
	pfxlog seconds
	client seconds // of another program, whose lines may stand between

	own, wrap stamp // the last record's own time and its wrapper's, both without a zone; see beside
}

// seconds is what is known of one program's:
//
//	dated   … 23:59:58          the next line says [71611.203]: it is on that day, or on the next
//	day     [86399.9] [0.1]     back by more than 12 h: midnight
//	start   [812.4]   [0.003]   back by more than 2 s: a new process; its time goes on from the last record
type seconds struct {
	from     event.Clock
	value    stamp // the last seconds as printed
	base     stamp // what they count from
	anchored bool  // base was set after the last dated record
}

// youngProcess: a log whose first seconds are below this began with its process. A day's log begins within
// this time of midnight once in 860 times.
const youngProcess = 100

// at gives a record's time from its own and its wrapper's. own.clock is ClockNone for a record without a time and
// ClockDay for pfxlog's bare seconds, and ClockStart for a client's.
func (t *timeline) at(own, wrap stamp) stamp {
	s := own
	switch own.clock {
	case event.ClockNone:
		if wrap.clock == event.ClockNone {
			return t.last
		}
		s = t.beside(wrap)
	case event.ClockDay, event.ClockStart:
		c := &t.pfxlog
		if own.clock == event.ClockStart {
			c = &t.client
		}
		s = c.read(own, t.last)
		if wrap.clock != event.ClockNone { // it counts from no start
			s = t.inYear(wrap)
		}
	case event.ClockLocal:
		if wrap.clock == event.ClockZoned {
			s = inZone(own, wrap)
		} else if wrap.clock != event.ClockNone {
			t.own, t.wrap = own, wrap
		}
		t.pfxlog.anchored = false
	default:
		t.pfxlog.anchored = false
	}
	t.last = s
	if hasDate(own, wrap) {
		t.dated = s
	}
	return s
}

// hasDate says whether a record's time is not made of seconds.
func hasDate(own, wrap stamp) bool {
	return own.clock != event.ClockDay && own.clock != event.ClockStart || wrap.clock != event.ClockNone
}

// before gives the time that a silence before a record counts from: that of the last record, or of the last with a date, if this one
// has a date and the seconds between were read as of long ago, because something else wrote them.
//
//	10:46:31.431   [1307.650]   10:46:31.451    no silence of ten hours
func (t *timeline) before(own, wrap stamp) stamp {
	if hasDate(own, wrap) && t.dated.clock == t.last.clock && t.last.before(t.dated) {
		return t.dated
	}
	return t.last
}

// inYear gives a wrapper's time without a year the year that puts it nearest to the last dated record, or else to the wall clock that a line told.
func (t *timeline) inYear(wrap stamp) stamp {
	near := t.last
	if near.clock < event.ClockLocal {
		near = t.wall
	}
	if wrap.clock != event.ClockDay || near.clock < event.ClockLocal {
		return wrap
	}
	w, year := wrap.time(), near.time().Year()
	best := wrap
	for y := year - 1; y <= year+1; y++ {
		d := time.Date(y, w.Month(), w.Day(), w.Hour(), w.Minute(), w.Second(), 0, time.UTC)
		s := stamp{sec: d.Unix(), nsec: wrap.nsec, clock: event.ClockLocal}
		if best.clock == event.ClockDay || s.since(near).Abs() < best.since(near).Abs() {
			best = s
		}
	}
	return best
}

// beside gives a wrapper's time in the zone of the records beside it: a container may live in UTC, and its host not.
func (t *timeline) beside(wrap stamp) stamp {
	s, w := t.inYear(wrap), t.inYear(t.wrap)
	if s.clock != event.ClockLocal || w.clock != event.ClockLocal {
		return s
	}
	return s.add(t.own.sec - inZone(t.own, w).sec)
}

// inZone corrects a time without a zone by its wrapper's: if the two differ by whole quarters of an hour, give or
// take 5 s, then that is the zone, and the record's own milliseconds are the better ones.
func inZone(own, wrap stamp) stamp {
	const quarter = 15 * 60
	d := wrap.since(own)
	q := int64(d.Round(quarter*time.Second) / time.Second)
	if rest := d - time.Duration(q)*time.Second; rest > 5*time.Second || rest < -5*time.Second {
		return own
	}
	s := own.add(q)
	s.clock = event.ClockZoned
	return s
}

// read reads seconds since midnight or since the start of the process. last is the time of the last record.
func (c *seconds) read(v, last stamp) stamp {
	back := c.value.since(v)
	switch {
	case c.from == event.ClockNone:
		c.from = event.ClockDay
		if v.clock == event.ClockStart || v.sec < youngProcess || v.sec >= 86400 {
			c.from = event.ClockStart
		}
		c.anchor(v, last)
	case !c.anchored:
		c.anchor(v, last)
	case c.from == event.ClockDay && back > 12*time.Hour:
		c.base.sec += 86400
	case c.from == event.ClockDay && back > 2*time.Second && v.sec < youngProcess,
		c.from == event.ClockDay && v.sec >= 86400,
		c.from == event.ClockStart && back > 2*time.Second:
		c.from = event.ClockStart
		c.anchor(v, last)
	}
	c.value = v
	s := stamp{sec: c.base.sec + v.sec, nsec: c.base.nsec + v.nsec, clock: c.base.clock}
	if s.nsec >= 1e9 {
		s.sec, s.nsec = s.sec+1, s.nsec-1e9
	}
	return s
}

// place sets base by a client's line that tells the wall clock beside its seconds v. It also dates what a wrapper gives no year.
func (t *timeline) place(v, wall stamp) {
	if wall.clock != event.ClockNone {
		t.wall = wall
		t.client = seconds{from: event.ClockStart, value: v, base: wall.add(-v.sec).back(time.Duration(v.nsec)), anchored: true}
	}
}

// anchor sets base so that v comes right after the last record.
func (c *seconds) anchor(v, last stamp) {
	c.anchored = true
	if last.clock == event.ClockNone {
		c.base = stamp{clock: c.from}
		return
	}
	if last.clock == event.ClockDay {
		last.clock = event.ClockStart
	}
	if c.from == event.ClockStart {
		c.base = stamp{sec: last.sec - v.sec, nsec: last.nsec - v.nsec, clock: last.clock}
		if c.base.nsec < 0 {
			c.base.sec, c.base.nsec = c.base.sec-1, c.base.nsec+1e9
		}
		return
	}
	midnight := last.sec - (last.sec%86400+86400)%86400
	c.base = stamp{sec: midnight, clock: last.clock}
	if midnight+v.sec < last.sec-12*3600 {
		c.base.sec += 86400
	}
}
