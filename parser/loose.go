package parser

import (
	"bytes"
	"fmt"
	"strconv"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// maxUnstructuredLines is the number of unstructured lines per source that are emitted whatever they say. Later ones
// are emitted only if they mention an OpenZiti program.
const mostLoose = 10_000

// addUnstructured counts a line that is not a record, and emits it if it may concern an OpenZiti program. Such lines
// come from systemd, package scripts, shells and CLIs, or are partial records. They are rare, so they bypass the
// filter.
func (a *account) loose(st *stream, p, ident []byte, wrap stamp, m *meta) {
	a.status(p)
	speaks := a.speaksOf(p)
	if speaks && wrap.clock != event.ClockNone { // for example, from systemd
		a.source.Continuation++
	} else {
		a.source.Unparsed++
	}
	if speaks {
		a.dropped(st, p, wrap)
	}
	if !a.tellLoose || !speaks && (a.handed >= mostLoose || a.foreign(st, ident)) {
		return
	}
	a.handed++
	if at, n, _, _ := a.stamps.readStamp(p); n > 0 && n < len(p) && p[n] == ' ' && wrap.clock == event.ClockNone { // docker logs -t
		wrap, p = at, bytes.TrimLeft(p[n:], " ")
	}
	a.year(st, wrap)
	at := st.time.beside(wrap)
	if at.clock == event.ClockNone {
		at = st.time.last
	}
	at = a.zoned(at)
	text := a.text(p)
	a.ev = event.Event{Source: a.source.Name, Line: m.line, Lines: m.lines, Stream: st.name, Time: at.time(), Clock: at.clock,
		Msg: text, Text: text, Fields: a.fields[:0], Marks: m.marks, Marked: m.marked, Loose: true}
	a.emit(&a.ev)
	a.ev.Loose = false // the JSON fast path does not reset this field
}

// isOtherProgram reports whether a line comes from a program unrelated to OpenZiti: a process such as sshd[71], or a
// container that has logged no records although others have.
func (a *account) foreign(st *stream, ident []byte) bool {
	if bytes.HasSuffix(ident, []byte("]")) {
		return !namesOurs(ident)
	}
	return st.name != "" && st.writer.records == 0 && a.source.Events > 0 && !namesOurs([]byte(st.name))
}

// mentionsZiti reports whether p contains the name of an OpenZiti program.
func namesOurs(p []byte) bool {
	for _, name := range namesOfOurs() {
		if bytes.Contains(p, []byte(name)) {
			return true
		}
	}
	return false
}

// mentionsKnownProgram reports whether p contains the name of an OpenZiti program or of a stream that has records.
func (a *account) speaksOf(p []byte) bool {
	if namesOurs(p) {
		return true
	}
	for name, st := range a.streams {
		if len(name) > 3 && st.writer.records > 0 && bytes.Contains(p, []byte(name)) {
			return true
		}
	}
	return false
}

// checkSuppressed records a gap if p is journald's notice that it dropped lines (RateLimitBurst in journald.conf):
//
//	Suppressed 5321 messages from ziti-controller.service
func (a *account) dropped(st *stream, p []byte, wrap stamp) {
	rest, ok := bytes.CutPrefix(p, []byte("Suppressed "))
	number, of, found := bytes.Cut(rest, []byte(" messages from "))
	n, err := strconv.Atoi(string(number))
	if !ok || !found || err != nil || len(a.source.Gaps) >= gapCount {
		return
	}
	a.lose(a.zoned(st.time.last).time(), a.zoned(st.time.beside(wrap)).time(), fmt.Sprintf("journald dropped %d lines of %s because of rate limiting (RateLimitBurst in journald.conf)", n, of))
}

// recordLoss records a gap in which lines are known to be missing.
func (a *account) lose(from, to time.Time, reason string) {
	a.source.Gaps = append(a.source.Gaps, diagnosis.Gap{From: diagnosis.Time{Time: from}, To: diagnosis.Time{Time: to}, Reason: reason})
	a.source.Lost = append(a.source.Lost, reason)
}
