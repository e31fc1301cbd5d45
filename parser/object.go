package parser

import (
	"bytes"
	"time"
	"unsafe"

	"zlog/internal/event"
)

// addLogrusJSON is the fast path for an unwrapped, single-line JSON record that ends with a logrus timestamp.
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

// skipRecords counts n unwanted logrus JSON records without looking at them, and reports whether it could. That
// requires them to follow the previous record without a silence. first and at are the times of the first and last
// record, and text starts with the first. Most lines of most logs take this path.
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

// addJSON counts a JSON record, and parses and emits it if it is wanted.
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

// fillJSONEvent parses a JSON record into a.ev. It assigns fields individually because most rarely change, and during
// garbage collection the write barriers for a whole event cost more than parsing it.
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

// trimNewline returns p without its line terminator.
func withoutEnd(p []byte) []byte {
	if n := len(p); n > 0 && p[n-1] == '}' {
		return p
	}
	return bytes.TrimRight(p, "\r\n")
}

// eventText returns p as a string, without copying if Options.ReuseBuffers is set. Otherwise a flood of errors would be
// copied only to be counted.
func (a *account) text(p []byte) string {
	if a.lend {
		return lent(p)
	}
	return string(p)
}

// unsafeString returns p as a string without copying. The string is valid only until p changes.
func lent(p []byte) string {
	if len(p) == 0 {
		return ""
	}
	return unsafe.String(&p[0], len(p)) //nolint:gosec // audited: valid until the buffer is filled again, as Options.Lend says
}

// isTornJSON reports whether the first or last line of a source is a JSON record that was cut off. It counts as a
// record, but its fields are unreliable. A torn first line ends like an object, and a torn last line starts like one.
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

// resolveTime returns a record's time and the length of the silence before it, or 0 if that is below Options.Silence.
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

// inferYear uses Options.Near to supply the year for a stream whose wrapper omits it.
func (a *account) year(st *stream, wrap stamp) {
	if wrap.clock == event.ClockDay && st.time.wall.clock == event.ClockNone && a.near != nil {
		if near := a.near(); !near.IsZero() {
			st.time.wall = stamp{sec: near.Unix(), clock: event.ClockLocal}
		}
	}
}
