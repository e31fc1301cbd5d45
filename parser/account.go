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

// meta is a record's place in the file.
type meta struct {
	line   int // first physical line
	lines  int
	cut    int
	wanted bool
	first  bool  // the first line of the source
	last   bool  // the last line of the source
	framed bool  // a program that draws on the terminal has put it in a frame
	marks  []int // what the filter found in the line
	marked bool  // and that is all that it would find in the record
}

// account reads the lines of one source, counts each once and emits the records.
type account struct {
	source     diagnosis.Source
	emit       func(*event.Event)
	limit      int
	filter     Filter
	alarms     bool
	tellLoose  bool
	handed     int    // lines that are no records; see loose
	mends      bool   // colours or hard blanks were found
	mended     []byte // the last line without them
	lend       bool
	marked     bool // a filter looks at every line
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
	fields     []event.Field // ev's own
	json       *objectReader
	beats      beats
	gaps       gaps
	formats    map[string]int
	wraps      [wrapCount]int
	omitted    int                       // lines whose text the collector left out
	plain      int                       // records that end in logrus's time and are pfxlog's, kept out of the map for speed
	slog       int                       // and those that are slog's
	files      map[string]int            // which program each place in the source is of; see writer
	kinds      map[string]diagnosis.Kind // of streams that are not kept any more
	versions   map[string]string         // and their programs
	close      int                       // up to this line, objects are looked at more closely
	zone       *time.Location            // see Dates
	undated    bool                      // a record has no date, neither of its own nor of its wrapper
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

// line takes the next physical line, without its line feed, and what the filter found in it.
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

// slow takes wrappers off.
func (a *account) slow(p []byte, m *meta) {
	if len(p) > 0 && exportHead(p) {
		a.export.active, a.export.meta = true, *m
		a.export.add(p, m.cut, a.limit)
		return
	}
	var w wrapped
	if k := a.unwrap.sticky; a.objects() && len(p) > 0 && wrappers[k].take(&a.unwrap, p, &w) { // spares judging it as a record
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

// objects reports whether lines are currently read as a shipper's envelopes, even if they look like records.
func (a *account) objects() bool {
	k := a.unwrap.sticky
	return k == wrapJournalJSON || k == wrapDocument || k == wrapQuoted
}

// take handles a line whose outermost wrapper, k, has been removed.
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

// exportLine takes the next line of an export block.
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

// record counts a line and keeps it, emits it, or leaves it out. p may hold line feeds if a wrapper could.
func (a *account) record(st *stream, p, ident []byte, s shape, wrap stamp, m *meta) {
	head, rest := p, []byte(nil)
	if i := bytes.IndexByte(p, '\n'); i >= 0 && s.kind != kindJSON {
		head, rest = p[:i], p[i+1:]
		s = a.stamps.look(head)
	}
	head = trimEnd(head) // copying from a terminal leaves blanks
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
		a.source.Continuation++ // of a line that is no record: an error that is printed with its stack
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
		if s.wall.clock != event.ClockNone { // a new process, maybe of another version
			st.writer.records = 0
		}
		st.at, st.silence = a.clock(st, s.at, wrap)
		a.beats.see(st.at, head)
		a.tail(st, rest, m)
		a.bound(st)
	}
}

// tail adds the further lines of a message that one physical line held.
func (a *account) tail(st *stream, rest []byte, m *meta) {
	none := *m
	none.lines, none.cut, none.marks = 0, 0, nil
	for len(rest) > 0 {
		var line []byte
		line, rest, _ = bytes.Cut(rest, []byte("\n"))
		st.goOn(line, &none)
	}
}

// flush emits the held record.
func (a *account) flush(st *stream) {
	if !st.held {
		return
	}
	st.held = false
	if !st.told {
		a.hand(st)
	}
}

// hand emits what a stream holds, if it is wanted.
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

// end hands on everything held and gives the account.
func (a *account) end() diagnosis.Source {
	if a.export.active { // the last line was in it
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
