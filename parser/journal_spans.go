package parser

import (
	"bytes"
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// journalSpan is a diagnosis.Journal under construction. Its times are those of the wrappers, which are converted only
// for a summary, so that a line costs no more than an assignment.
type journalSpan struct {
	origin      Origin
	first, last timestamp
	woke        timestamp
	lastLine    int
	hasSystemd  bool
	restored    diagnosis.Journal // from LiveReader.Resume
}

// journalSpans holds the journals of the hosts in one source.
type journalSpans struct {
	byOrigin map[Origin]*journalSpan
	recent   *journalSpan
}

// of returns the span of a host in a file.
func (js *journalSpans) of(file string, host []byte) *journalSpan {
	if r := js.recent; r != nil && r.origin.Host == string(host) && r.origin.File == file {
		return r
	}
	if js.byOrigin == nil {
		js.byOrigin = map[Origin]*journalSpan{}
	}

	js.recent = js.byOrigin[Origin{File: file, Host: unsafeString(host)}]
	if js.recent == nil {
		js.recent = &journalSpan{origin: Origin{File: file, Host: string(host)}}
		if len(js.byOrigin) < maxPieces {
			js.byOrigin[js.recent.origin] = js.recent
		}
	}
	return js.recent
}

// restore continues the journals of an earlier summary.
func (js *journalSpans) restore(journals []diagnosis.Journal) {
	for _, j := range journals {
		span := js.of(j.File, []byte(j.Host))
		span.restored, span.hasSystemd = j, j.HasSystemd
	}
}

// noteJournalLine notes the time of a line that had a wrapper of kind k, whichever program wrote it.
func (a *recordAssembler) noteJournalLine(w *unwrappedLine, k wrapperKind) {
	if w.inContainer || w.at.ifPlausible().clock == event.ClockNone || !diagnosis.WrapperNamesHost(wrappers[k].name) {
		return
	}

	span := a.journals.of(a.pieces.file, w.stream)
	if span.lastLine == 0 {
		span.first = w.at
	}
	span.last, span.lastLine = w.at, a.source.Lines
	if bytes.HasPrefix(w.ident, []byte("systemd-sleep")) {
		span.woke = w.at
	}
	if !span.hasSystemd {
		tag, pid := splitIdent(w.ident, k)
		span.hasSystemd = string(tag) == "systemd" && (len(pid) == 0 || string(pid) == "1") // not a user's manager
	}
}

// summarizeJournals returns the journals in the source, in order of their files and hosts.
func (a *recordAssembler) summarizeJournals() (all []diagnosis.Journal) {
	for origin, span := range a.journals.byOrigin {
		j := span.restored
		j.File, j.Host, j.HasSystemd = origin.File, origin.Host, span.hasSystemd
		if span.lastLine > 0 {
			first, _ := a.timeInJournal(origin, span.first, 0)
			last, isLocal := a.timeInJournal(origin, span.last, span.lastLine)
			j.First, j.Last, j.IsLocal = cmp.Or(j.First, first.time()), last.time(), isLocal
			if span.woke.clock != event.ClockNone {
				j.Woke = j.Last.Add(-span.last.since(span.woke))
			}
		}
		all = append(all, j)
	}

	slices.SortFunc(all, func(x, y diagnosis.Journal) int {
		return cmp.Or(cmp.Compare(x.File, y.File), cmp.Compare(x.Host, y.Host))
	})
	return all
}

// timeInJournal gives the time in the wrapper of a line its year, and moves it to the clock of the host's records.
// isLocal is set if neither a record nor a zone shows how the two clocks differ.
func (a *recordAssembler) timeInJournal(origin Origin, at timestamp, line int) (_ timestamp, isLocal bool) {
	if !lacksZone(at) {
		return at, false
	}

	st := &stream{piece: &piece{key: pieceKey{file: origin.File, host: origin.Host}}}
	st.clock.wall = cmp.Or(a.statedDate, a.times.last)
	if !st.clock.wall.hasDate() && a.calendar != nil {
		st.clock.wall = fromTime(cmp.Or(a.calendar.near(a.source.Name), a.calendar.assumed()))
	}

	lead := cmp.Or(a.prefixClocks.hosts[origin], &journalHost{}).lead
	at = a.applyZone(st, lead.convert(st.clock.withYear(at), line, false))
	return at, lead == nil && !a.convertsTimes()
}
