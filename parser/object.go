package parser

import (
	"bytes"
	"time"
	"unsafe"

	"zlog/internal/event"
)

// plainObject is the fast path: an object of one line that ends in logrus's time, in no wrapper.
func (a *account) plainObject(p []byte, at stamp, m *meta) {
	st := a.root
	if st.held {
		a.flush(st)
	}
	a.source.Events++
	a.countJSON(formatPfxlogJSON, p)
	at, silence := a.clock(st, at, stamp{})
	a.beats.see(at, p)
	if m.wanted || silence > 0 {
		a.give(st, p, at, silence, m, false)
		a.tell(&a.ev, st, false)
		a.emit(&a.ev)
	}
}

// passOver counts n objects as plainObject does, if nothing is to be told of them: none is wanted, each follows the one
// before it, and the first what was read last. text begins with the first. It says whether it did. Most lines of
// most logs are such.
func (a *account) passOver(first, at stamp, n int, text []byte) bool {
	last := &a.root.time.last
	if a.zone != nil || !first.follows(*last) || last.clock != event.ClockLocal || a.gaps.last.clock != last.clock || a.pause < followPause ||
		a.root.held || a.mends || a.export.active || a.objects() || !a.sure() || a.source.Lines < a.close ||
		a.source.Lines/closeEvery != (a.source.Lines+n)/closeEvery {
		return false
	}
	a.source.Lines += n
	a.source.Events += n
	a.countPlain(n)
	a.root.time.pfxlog.anchored = false
	*last, a.root.time.dated = at, at
	a.gaps.seen(at)
	a.beats.see(first, text)
	return true
}

// object counts an object, and parses and emits it if it is wanted.
func (a *account) object(st *stream, p []byte, s shape, wrap stamp, m *meta, torn bool) {
	if st.held {
		a.flush(st)
	}
	if len(s.source) > 0 { // an OpenZiti event names its node
		st = a.stream(s.source)
		if st.held {
			a.flush(st)
		}
	}
	a.source.Events++
	a.countJSON(s.format, p)
	at, silence := a.clock(st, s.at, wrap)
	a.beats.see(at, p)
	emit, learn := m.wanted || silence > 0 || torn, a.learns(st, m.line)
	if !emit && !learn {
		return
	}
	a.give(st, p, at, silence, m, torn)
	a.tell(&a.ev, st, learn)
	if emit {
		a.emit(&a.ev)
	}
}

// give makes an event of an object. Each part of ev is set by itself: most of them seldom change,
// and while the collector marks, the writing of a whole event costs more than parsing it.
func (a *account) give(st *stream, p []byte, at stamp, silence time.Duration, m *meta, torn bool) {
	ev := &a.ev
	if ev.Source != a.source.Name {
		ev.Source = a.source.Name
	}
	if ev.Stream != st.name {
		ev.Stream = st.name
	}
	ev.Line, ev.Lines, ev.Cut, ev.Torn, ev.Silence = m.line, m.lines, m.cut, torn, silence
	ev.Time, ev.Clock, ev.Text = at.time(), at.clock, a.text(withoutEnd(p))
	ev.Marks, ev.Marked = m.marks, m.marked
	ev.Level, ev.Msg, ev.Func, ev.File, ev.Fields = event.LevelUnknown, "", "", "", a.fields[:0]
	a.json.text = a.json.text[:0]
	a.json.parse(ev)
	a.fields = ev.Fields
}

// withoutEnd gives a line without the bytes that end it.
func withoutEnd(p []byte) []byte {
	if n := len(p); n > 0 && p[n-1] == '}' {
		return p
	}
	return bytes.TrimRight(p, "\r\n")
}

// text gives the bytes of a record as a string: of their own, or those in the reader's buffer, if they are lent. A storm
// of errors would have most of its lines copied only to be counted.
func (a *account) text(p []byte) string {
	if a.lend {
		return lent(p)
	}
	return string(p)
}

// lent gives bytes of the reader's buffer as a string.
func lent(p []byte) string {
	if len(p) == 0 {
		return ""
	}
	return unsafe.String(&p[0], len(p)) //nolint:gosec // audited: valid until the buffer is filled again, as Options.Lend says
}

// torn looks at the first or last line of a source: JSON that was cut is a record, but not one to rely on. What is
// left of a first line ends like an object, what is left of a last one starts like one.
func (a *account) torn(p []byte, s *shape, m *meta) bool {
	p = bytes.TrimSpace(p)
	switch {
	case s.kind != kindJSON && s.kind != kindUnknown:
		return false
	case len(p) > 1 && p[0] == '{' && (p[1] == '"' || s.kind == kindJSON):
		return !event.IsJSONBytes(p)
	case !m.first || s.kind != kindUnknown || len(p) == 0 || p[len(p)-1] != '}' || !bytes.Contains(p, []byte(`":`)):
		return false
	}
	if at, ok := a.stamps.keyStamp(p, bytes.LastIndex(p, []byte(`"time":"`)), len(`"time":"`)); ok {
		s.at, s.format = at, formatPfxlogJSON
	}
	return true
}

// clock gives a record's time and the silence before it.
func (a *account) clock(st *stream, own, wrap stamp) (stamp, time.Duration) {
	a.year(st, wrap)
	before := st.time.before(own, wrap)
	at := st.time.at(own, wrap)
	before, at = a.zoned(before), a.zoned(at)
	a.undated = a.undated || own.clock < event.ClockLocal && wrap.clock == event.ClockNone
	if own.clock == event.ClockNone && wrap.clock == event.ClockNone {
		return at, 0
	}
	a.gaps.record(at, before)
	if d := at.since(before); before.clock == at.clock && d >= a.pause {
		return at, d
	}
	return at, 0
}

// year finds out of which year the times of a stream are, if its wrapper leaves the year out.
func (a *account) year(st *stream, wrap stamp) {
	if wrap.clock == event.ClockDay && st.time.wall.clock == event.ClockNone && a.near != nil {
		if near := a.near(); !near.IsZero() {
			st.time.wall = stamp{sec: near.Unix(), clock: event.ClockLocal}
		}
	}
}
