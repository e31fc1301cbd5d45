package tui

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// status returns the cursor position and the number of rows.
func (l *logPage) status(m *Model) string {
	n := l.count(m)
	if n == 0 {
		return ""
	}
	return "line " + count(l.cur+1) + " of " + count(n)
}

// filterStatus describes the filter's result, as in "12 of 4,813 lines, 2 terms".
func (l *logPage) filtered(m *Model) string {
	t := count(len(l.filter.ids)) + " of " + plural(m.opt.Log.Len(), "line") + ", " + plural(len(l.query.terms), "term")
	if l.filter.running && !l.filter.again {
		t += " (" + itoa(l.filter.percent()) + "%)"
	}
	return t
}

// draw renders the log rows, with an explanation of the current record below or beside them.
func (l *logPage) draw(m *Model, w, h int) []string {
	var out []string
	if head := l.headline(m); head != "" {
		out = append(out, cut(head, w))
	}
	if l.count(m) == 0 {
		return append(out, l.empty(m, w)...)
	}
	h -= len(out)
	y := m.bodyTop + len(out)
	if l.whole {
		return append(out, l.wholeRecord(m, w, h)...)
	}
	switch {
	case m.unexplained || h < 13:
		return append(out, l.rows(m, w, h, y)...)
	case w >= 140:
		side := min(w/3, 80)
		left := l.rows(m, w-side-3, h, y)
		return append(out, m.side(left, w-side-3, m.explanation(l.under(m), side, h), side, h)...)
	}
	low := max(5, h/4)
	if l.count(m)+3 <= h-9 {
		low = max(low, 9)
	}
	top := l.rows(m, w, h-low, y)
	for len(top) < h-low {
		top = append(top, "")
	}
	return append(append(out, top...), m.explanation(l.under(m), w, low)...)
}

// queryHeader returns the line that shows the current filter and search, or "" if there are none.
func (l *logPage) headline(m *Model) string {
	var parts []string
	if l.query != nil {
		parts = append(parts, m.st.accent.Render("filter ")+cut(clean(l.query.text), m.w/2)+m.st.dim.Render("  "+l.filtered(m)))
	} else if l.off != nil {
		parts = append(parts, m.st.dim.Render("filter off (x): "+clean(l.off.text)))
	}
	if l.find != nil {
		parts = append(parts, m.st.accent.Render("search ")+cut(clean(l.find.text), m.w/2)+m.st.dim.Render("  "+l.found(m)))
	}
	return strings.Join(parts, "  ")
}

// drawRows renders the visible records, with separator rows for gaps, outages and date changes.
func (l *logPage) rows(m *Model, w, h, y int) []string {
	n := l.count(m)
	l.show(n, h)
	if !l.has {
		l.id, l.has = l.at(m, l.cur), true
		l.moment = m.opt.Log.Moment(l.id)
	}
	ids := make([]uint32, 0, h)
	for r := l.top; r < min(l.top+h, n); r++ {
		ids = append(ids, l.at(m, r))
	}
	nw := m.nodeWidth()
	var out []string
	var rowAt []int // log row of each output line; -1 for a separator
	cursor := 0
	before := time.Time{}
	if l.top > 0 {
		before = m.opt.Log.Moment(l.at(m, l.top-1))
	}
	say := func(a, b time.Time) {
		for _, s := range l.between(m, a, b) {
			out, rowAt = append(out, m.st.dim.Render(cut(strings.Repeat(" ", 13)+s, w))), append(rowAt, -1)
		}
	}
	for i, e := range m.opt.Log.Events(ids) {
		t := l.momentOf(m, ids[i])
		say(before, t)
		if !t.IsZero() {
			before = t
		}
		row := l.top + i
		if row == l.cur {
			cursor = len(out)
		}
		out, rowAt = append(out, l.line(m, &e, ids[i], row == l.cur, w, nw)), append(rowAt, row)
	}
	if l.top+len(ids) == n {
		say(before, time.Time{})
	}
	return m.inSight(out, rowAt, cursor, y, w, h)
}

// cachedTime returns the time of record id. The last lookup is cached because the log may block while it is written.
func (l *logPage) momentOf(m *Model, id uint32) time.Time {
	if l.asked != id || l.told.IsZero() {
		l.asked, l.told = id, m.opt.Log.Moment(id)
	}
	return l.told
}

// outage is a period during which a node was down.
type silence struct {
	from, to time.Time
	text     string
}

// minGap is the shortest time without log lines that is shown as a gap.
const leastSilence = time.Minute

// outages returns the periods during which a node was down, sorted by start time. They are cached per result.
func (m *Model) silences() []silence {
	if m.quietOf == m.changes && m.quiet != nil {
		return m.quiet
	}
	m.quiet, m.quietOf = []silence{}, m.changes
	end := m.result.Timeline.To
	for i := range m.result.Timeline.Lanes {
		l := &m.result.Timeline.Lanes[i]
		for _, s := range l.Spans {
			if s.State != "down" || !s.From.After(m.result.Timeline.From.Time) {
				continue
			}
			text := clean(l.Node) + " was down for " + spell(s.To.Sub(s.From.Time))
			if !s.To.Before(end.Time) {
				text = clean(l.Node) + " is down from here on"
			}
			m.quiet = append(m.quiet, silence{s.From.Time, s.To.Time, text})
		}
	}
	slices.SortStableFunc(m.quiet, func(a, b silence) int { return a.from.Compare(b.from) })
	return m.quiet
}

// separators returns the rows to insert between records at times a and b: node outages, a gap or a date change.
func (l *logPage) between(m *Model, a, b time.Time) []string {
	var out []string
	wrapped := func(s string) string { return m.g.gap + " " + s + " " + m.g.gap }
	if a.IsZero() {
		return nil
	}
	for _, s := range m.silences() {
		if !s.from.Before(a) && (b.IsZero() || s.from.Before(b)) {
			out = append(out, wrapped(s.text))
		}
	}
	if b.IsZero() {
		return out
	}
	if d := b.Sub(a); d >= leastSilence && l.query == nil && len(out) == 0 && (day(a) == "") == (day(b) == "") {
		out = append(out, wrapped("no log lines for "+spell(d)))
	}
	if day(a) != day(b) && m.dates() {
		out = append(out, m.g.rule+m.g.rule+" "+day(b)+" "+m.g.rule+m.g.rule)
	}
	return out
}

// drawRecord renders one log row, including cursor and selection highlighting.
func (l *logPage) line(m *Model, e *event.Event, id uint32, selected bool, w, nw int) string {
	text := l.text(m, e, id, w, nw)
	if selected && l.find != nil {
		plain := fit(m.g.cursor+bare(text), w)
		return l.find.onCursor(m, plain)
	}
	if l.anchor && !selected && l.within(m, id) {
		return m.st.accent.Render(m.g.here) + cut(text, w-1)
	}
	return m.line(text, selected, w)
}

func (l *logPage) text(m *Model, e *event.Event, id uint32, w, nw int) string {
	sign := " "
	switch {
	case l.marks[id]:
		sign = m.st.accent.Render(m.g.mark)
	case slices.Contains(l.evidence(m), id):
		sign = m.st.critical.Render(m.g.evidence)
	}
	node := m.node(e.Source, e.Stream)
	when := clock(e.Time)
	if w < 100 { // the message matters more than the milliseconds
		when = fit(seconds(e.Time), len("15:04:05"))
	}
	left := when + sign
	level, style := m.levelSign(e.Level.String())
	if lanes := m.ofCluster(); len(lanes) > 1 && len(lanes) <= 5 && (w >= 100 || w >= 72 && len(lanes) <= 3) {
		left += m.upright(lanes, node, l.momentOf(m, id), level, style)
	} else {
		left += style(level) + " "
	}
	if len(m.result.Nodes) != 1 {
		left += m.nodeStyle(node, fit(clean(node), nw)) + " "
	}
	room := w - 1 - width(left)
	text := m.fitMessage(e, room)
	if l.left > 0 {
		text = cut(from(m.message(e), l.left), room)
	}
	if l.find != nil {
		text = l.find.show(m, text, e.Text, room)
	}
	if e.Level >= event.LevelWarning && l.find == nil {
		text = m.st.level(e.Level).Render(text)
	}
	return left + text
}

// laneGutter renders one symbol per node for its state at the given time, so that two leaders appear side by side. The
// column of the node that logged the record shows the level symbol instead.
func (m *Model) upright(lanes []diagnosis.Lane, node string, at time.Time, level string, style func(...string) string) string {
	if end := m.result.Timeline.To.Time; at.After(end) { // the record is newer than the result
		at = end
	}
	found := false
	p := painted{m: m}
	for i := range lanes {
		if lanes[i].Node == node {
			p.text(style(level) + " ")
			found = true
			continue
		}
		state := laneIn(&lanes[i], at, at)
		p.state(state, m.g.upright(state)+" ")
	}
	if !found { // the node has no lane or is in another cluster
		p.text(style(level) + " ")
	} else if len(lanes) < len(m.result.Timeline.Lanes) {
		p.text("  ")
	}
	return p.String()
}

// drawDetails renders the detail view of the current record.
func (l *logPage) wholeRecord(m *Model, w, h int) []string {
	if !l.has || h < 2 {
		return nil
	}
	e := m.opt.Log.Events([]uint32{l.under(m)})[0]
	lines := m.recordLines(&e, w)
	l.record.show(len(lines), h-1)
	title, right := "Line details", "Enter or Esc: back"
	if len(lines) > h-1 {
		right = "Ctrl-D: more, " + right
	}
	return append([]string{m.heading(title, right, w)}, lines[l.record.top:min(l.record.top+h-1, len(lines))]...)
}

// emptyMessage explains why the page has no rows.
func (l *logPage) empty(m *Model, w int) []string {
	text := "No lines could be parsed." + m.unread()
	switch {
	case m.now.Live && m.opt.Log.Len() == 0:
		text = "Waiting for input."
	case l.query != nil && l.filter.running:
		text = "No matches yet; still searching."
	case l.query != nil:
		text = "No lines match the filter. "
		if l.blamed != "" {
			text += "“" + l.blamed + "” excludes all remaining lines. "
		}
		text += "Press f to edit the filter or x to turn it off."
		if doubt := l.query.doubt(m); doubt != "" {
			text += "\n" + m.g.danger + " " + doubt
		}
	case len(m.now.Loading) > 0 || m.changes == 0:
		text = "Reading logs. Lines appear here once they are sorted."
	}
	var out []string
	for _, part := range cleanLines(text) {
		for _, t := range wrap(part, w-1) {
			out = append(out, " "+t)
		}
	}
	return out
}
