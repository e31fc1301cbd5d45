package parser

import (
	"bytes"
	"fmt"
	"strconv"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// mostLoose is how many lines of a source that are no records are handed on, whatever they say; later ones only if they speak of OpenZiti's
// programs.
const mostLoose = 10_000

// loose hands on a line that is no record, if it may be about one of OpenZiti's programs: what systemd, a package's script, a shell or a
// command said, or half a record. They are few, so the filter is not asked.
func (a *account) loose(st *stream, p, ident []byte, wrap stamp, m *meta) {
	a.status(p)
	speaks := a.speaksOf(p)
	if speaks && wrap.clock != event.ClockNone { // systemd's, say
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
	a.ev.Loose = false // of the next event only some parts are set
}

// foreign says whether lines are of a program that is none of OpenZiti's: a process of another name, as sshd[71], or a container that
// wrote no record where others did.
func (a *account) foreign(st *stream, ident []byte) bool {
	if bytes.HasSuffix(ident, []byte("]")) {
		return !namesOurs(ident)
	}
	return st.name != "" && st.writer.records == 0 && a.source.Events > 0 && !namesOurs([]byte(st.name))
}

// namesOurs looks for the names of OpenZiti's programs.
func namesOurs(p []byte) bool {
	for _, name := range namesOfOurs() {
		if bytes.Contains(p, []byte(name)) {
			return true
		}
	}
	return false
}

// speaksOf looks for the names of OpenZiti's programs, and of the streams that have records.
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

// dropped notes what journald says that it did not keep, as beyond RateLimitBurst= in journald.conf:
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

// lose notes a gap that the collector itself tells of.
func (a *account) lose(from, to time.Time, reason string) {
	a.source.Gaps = append(a.source.Gaps, diagnosis.Gap{From: diagnosis.Time{Time: from}, To: diagnosis.Time{Time: to}, Reason: reason})
	a.source.Lost = append(a.source.Lost, reason)
}
