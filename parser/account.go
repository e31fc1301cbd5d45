package parser

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/parser/format"
)

// lineInfo describes a line, or the lines of one record: their position in the file and the filter's verdict.
type meta struct {
	line   int // first physical line
	lines  int
	cut    int
	wanted bool
	first  bool  // the first line of the source
	last   bool  // the last line of the source
	framed bool  // the line is inside a box drawn by a terminal UI
	marks  []int // IDs of the literals that the filter found in the line
	marked bool  // marks is complete, so the record need not be searched again
}

// recordAssembler turns the lines of one source into records. It counts every line exactly once and emits the wanted
// records as events.
type account struct {
	source     diagnosis.Source
	emit       func(*event.Event)
	limit      int
	filter     Filter
	alarms     bool
	tellLoose  bool
	handed     int    // number of unstructured lines emitted so far
	mends      bool   // color codes or non-breaking spaces were seen, so the fast path is off
	mended     []byte // buffer for the last normalized line
	lend       bool
	marked     bool // a filter searches every line
	pause      time.Duration
	near       func() time.Time // see Options.Near
	stamps     secondCache
	unwrap     unwrapper
	export     export
	properties properties
	crash      crash
	streams    map[string]*stream
	recent     *stream
	root       *stream
	ev         event.Event
	fields     []event.Field // backing array for ev.Fields
	json       *objectReader
	beats      beats
	gaps       gaps
	formats    map[string]int
	wraps      [wrapCount]int
	omitted    int                       // lines whose text the collector left out
	plain      int                       // count of pfxlog JSON records, kept out of formats for speed
	slog       int                       // count of slog JSON records, likewise
	files      map[string]int            // cache for programNumber, by source code location
	kinds      map[string]diagnosis.Kind // kind of program by stream name, including evicted streams
	versions   map[string]string         // program version by stream name
	close      int                       // JSON lines up to this line number are inspected in full
	zone       *time.Location            // see DateOptions
	undated    bool                      // some record had no date, neither its own nor its wrapper's
}

func newAccount(name string, opt Options, emit func(*event.Event)) *account {
	a := &account{emit: emit, close: closeFirst, limit: opt.Limits.Line, filter: opt.Filter, alarms: opt.Alarms, tellLoose: opt.Loose, lend: opt.Lend, marked: opt.Filter != nil, pause: opt.Silence, formats: map[string]int{}, files: map[string]int{}, kinds: map[string]diagnosis.Kind{}, versions: map[string]string{}, streams: map[string]*stream{}}
	a.source = diagnosis.Source{Name: name, Gaps: []diagnosis.Gap{}}
	a.zone, a.stamps.order, a.unwrap.stamps.order = opt.Limits.Dates.Zone, opt.Limits.Dates.Order, opt.Limits.Dates.Order
	a.near = opt.Near
	a.json = a.unwrap.reader(len(objectReaders{}) - 1)
	a.json.lend = opt.Lend
	a.root = a.stream(nil)
	return a
}

// addLine processes the next physical line. raw has no newline, cut is the number of bytes truncated from it, and marks
// is what the filter found in it.
func (a *account) line(raw []byte, cut int, marks []int, x *extent, last bool) {
	a.source.Lines++
	a.source.CutBytes += int64(cut)
	m := meta{line: a.source.Lines, lines: 1, cut: cut, wanted: x.wanted, first: a.source.Lines == 1, last: last, marks: marks, marked: a.marked}
	if a.export.active {
		a.exportLine(raw, &m)
		return
	}
	if x.plain && !m.last && !m.first && !a.objects() && !a.mends && !a.closely(m.line) {
		m.wanted = x.likely
		a.plainObject(raw, x.at, &m)
		return
	}
	if m.first {
		raw = bytes.TrimPrefix(raw, []byte("\xef\xbb\xbf"))
	}
	raw = bytes.TrimSuffix(withoutHole(raw), []byte("\r"))
	a.slow(a.mend(raw, &m), &m)
	if m.line%overtakeLines == 0 {
		a.sweep(m.line)
	}
}

// classifyLine is the general path for a line: it removes any wrappers and passes the payload to addPayload.
func (a *account) slow(p []byte, m *meta) {
	if len(p) > 0 && exportHead(p) {
		a.export.active, a.export.meta = true, *m
		a.export.add(p, m.cut, a.limit)
		return
	}
	var w wrapped
	// avoids classifying the envelope as a record first
	if k := a.unwrap.sticky; a.objects() && len(p) > 0 && wrappers[k].take(&a.unwrap, p, &w) {
		a.take(&w, k, m)
		return
	}
	if inner, ok := bytes.CutPrefix(p, frame); ok {
		p, m.framed = inner, true
	}
	p = withoutTail(p)
	s := a.stamps.look(p)
	if a.doubtful(p, s, m.line) && (a.unwrap.document(p, &w) || s.kind == kindJSON && !a.unwrap.own && event.IsJSONBytes(p) && a.stamps.judgeJSON(p).kind != kindJSON) {
		s, a.close = shape{}, m.line+closeFirst
	}
	if w = (wrapped{}); mayBeEnvelope(p, &s, a.closely(m.line)) && a.unwrap.quoted(p, &w) {
		a.unwrap.sticky = wrapQuoted
		a.take(&w, wrapQuoted, m)
		return
	}
	if a.unwrap.relayed(p, &s, &w) {
		a.take(&w, wrapPrefix, m)
		return
	}
	if s.kind != kindUnknown || len(p) == 0 || m.cut > 0 && p[0] == '{' && !bytes.HasPrefix(p, dockerHead) {
		st := a.root
		if a.properties.lines > 0 && s.kind > kindBlank {
			st = a.stream(a.attach(false))
		}
		a.record(st, p, nil, s, stamp{}, m)
		return
	}
	k := a.unwrap.unwrap(p, &a.stamps, &w)
	if k == wrapNone {
		if a.suspect(p, m) {
			return
		}
		a.properties.see(p)
		a.record(a.root, p, nil, s, stamp{}, m)
		return
	}
	if k == wrapPrefix && a.stamps.look(w.payload).kind == kindUnknown {
		a.properties.see(p)
	}
	a.take(&w, k, m)
}

// inEnvelopes reports whether lines are currently read as a shipper's envelopes, even if they look like records.
func (a *account) objects() bool {
	k := a.unwrap.sticky
	return k == wrapJournalJSON || k == wrapDocument || k == wrapQuoted
}

// addUnwrapped processes a line whose outermost wrapper, k, has been removed.
func (a *account) take(w *wrapped, k wrapper, m *meta) {
	var s shape
	if !a.isFragment(w) {
		s = a.unwrap.peel(w, k)
	}
	if w.omitted {
		a.omitted++
	}
	st := a.stream(w.stream)
	m.wanted = m.wanted || w.always
	m.marked = m.marked && !w.decoded
	if (w.partial || len(st.pieces) > 0) && a.join(st, w, m) {
		a.wraps[k]++
		return
	}
	if k != wrapPrefix {
		a.wraps[k]++
	} else if s.kind > kindBlank {
		a.wraps[a.unwrap.prefixes.called]++
		if a.properties.lines > 0 && len(w.stream) == 0 {
			st = a.stream(a.attach(a.unwrap.prefixes.key))
		}
	}
	a.record(st, w.payload, w.ident, s, w.at, m)
}

// addExportLine processes the next line of a journalctl -o export entry.
func (a *account) exportLine(raw []byte, m *meta) {
	x := &a.export
	if x.add(raw, m.cut, a.limit) {
		a.source.Blank++
		a.endExport()
		return
	}
	a.source.Continuation++
	x.meta.lines++
	x.meta.cut += m.cut
	x.meta.wanted = x.meta.wanted || m.wanted
	x.meta.last = m.last
}

func (a *account) endExport() {
	var w wrapped
	a.export.take(&w)
	m := a.export.meta
	m.marked, m.marks = false, nil
	a.take(&w, wrapExport, &m)
	a.export.reset()
}

// addPayload counts an unwrapped line as a new record, a continuation, blank or unparsed, and holds or emits it
// accordingly. p may contain newlines if its wrapper escaped them.
func (a *account) record(st *stream, p, ident []byte, s shape, wrap stamp, m *meta) {
	head, rest := p, []byte(nil)
	if i := bytes.IndexByte(p, '\n'); i >= 0 && s.kind != kindJSON {
		head, rest = p[:i], p[i+1:]
		s = a.stamps.look(head)
	}
	head = trimEnd(head) // copying from a terminal leaves trailing spaces
	m.wanted = m.wanted || s.unfiltered
	torn := (m.first || m.last) && m.cut == 0 && a.torn(head, &s, m)
	switch {
	case torn, s.kind == kindJSON, m.cut > 0 && len(head) > 0 && head[0] == '{':
		s.kind = kindJSON
		a.object(st, p, s, wrap, m, torn)
	case s.kind == kindUnknown && st.broken(head, ident, m):
		a.source.Continuation++
		st.rejoin(head, m)
	case st.continues(&s, head, ident):
		a.source.Continuation++
		st.goOn(head, m)
		a.tail(st, rest, m)
	case s.kind == kindBlank || s.kind == kindUnknown && isNote(head):
		a.source.Blank++
	case s.kind == kindUnknown && format.IsFrame(lent(head)):
		a.source.Continuation++ // the stack trace of an error that was not logged as a record
	case s.kind == kindUnknown:
		st.ended = st.ended || bytes.Equal(ident, st.ident)
		a.loose(st, head, ident, wrap, m)
	default:
		a.flush(st)
		a.source.Events++
		a.count(s.format)
		st.hold(&s, head, ident, m)
		if wrap.clock == event.ClockNone {
			wrap = s.yearless
		}
		st.time.place(s.at, s.wall)
		if s.wall.clock != event.ClockNone { // a new process, whose version may differ
			st.writer.records = 0
		}
		st.at, st.silence = a.clock(st, s.at, wrap)
		a.beats.see(st.at, head)
		a.tail(st, rest, m)
		a.bound(st)
	}
}

// appendEmbeddedLines adds the remaining lines of a multi-line message that was escaped into one physical line.
func (a *account) tail(st *stream, rest []byte, m *meta) {
	none := *m
	none.lines, none.cut, none.marks = 0, 0, nil
	for len(rest) > 0 {
		var line []byte
		line, rest, _ = bytes.Cut(rest, []byte("\n"))
		st.goOn(line, &none)
	}
}

// flush emits the record that st is holding, unless it was already emitted, and releases it.
func (a *account) flush(st *stream) {
	if !st.held {
		return
	}
	st.held = false
	if !st.told {
		a.hand(st)
	}
}

// emitHeld parses and emits the record that st is holding, if it is wanted.
func (a *account) hand(st *stream) {
	emit, learn := st.wanted || st.silence > 0 || st.kind == kindDump, a.learns(st, st.line)
	if !emit && !learn {
		return
	}
	a.ev.Fields = a.fields
	st.event(&a.ev, a.source.Name, a.lend)
	a.fields = a.ev.Fields
	a.tell(&a.ev, st, learn)
	if emit {
		a.emit(&a.ev)
	}
}

// finish flushes all held records and returns the summary of the source.
func (a *account) end() diagnosis.Source {
	if a.export.active { // the input ended inside a journal export entry
		a.export.meta.last = true
		a.endExport()
	}
	for _, st := range a.inOrder() {
		if len(st.pieces) > 0 && !slices.Contains(a.source.Lost, IncompleteLine) {
			a.lose(st.pieces[0].at.time(), time.Time{}, IncompleteLine)
		}
		a.completeAll(st)
	}
	for _, st := range a.inOrder() {
		a.flush(st)
	}
	a.source.Format, a.source.Wrapper = a.dominant()
	a.source.Kinds, a.source.Versions = a.writers(), a.versions
	a.source.Beats = diagnosis.Beats{At: a.beats.at, Stride: a.beats.stride, Coarse: 2*a.beats.whole > len(a.beats.at)}
	a.source.Zoned = a.zone != nil
	a.gaps.into(&a.source)
	if vague := cmp.Or(a.stamps.vague, a.unwrap.stamps.vague); vague != "" && a.undated {
		a.lose(a.source.First.Time, a.source.Last.Time, fmt.Sprintf("dates were ignored because %q is ambiguous; use --date-order day or --date-order month", vague))
	}
	if a.omitted > 0 {
		a.lose(a.source.First.Time, a.source.Last.Time, fmt.Sprintf("journalctl omitted %d long messages; export the log with --all", a.omitted))
	}
	return a.source
}
