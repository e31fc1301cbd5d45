package tui

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// status returns the cursor position and the number of rows.
func (l *logPage) status(m *Model) string {
	n := l.rowCount(m)
	if n == 0 {
		return ""
	}
	unit := "line "
	if l.folded() != nil {
		unit = "row "
	}
	return unit + textutil.Thousands(l.cur+1) + " of " + textutil.Thousands(n)
}

// filterStatus describes the filter's result, as in "12 of 4,813 lines, 2 terms".
func (l *logPage) filterStatus(m *Model) string {
	t := textutil.Thousands(len(l.filterJob.ids)) + " of " + plural(m.opt.Log.Len(), "line") + ", " +
		plural(len(l.query.Terms), "term")
	if l.filterJob.isPartial() {
		t += " (" + strconv.Itoa(l.filterJob.percent()) + "%)"
	}
	return t
}

// minLogRows is the number of rows that hold log lines on a screen of 24 rows.
const minLogRows = 16

// isLogCramped reports whether the Log page is showing, and needs the rows that the lanes would take.
func (m *Model) isLogCramped() bool { return m.view == viewLog && m.h < 32 }

// draw renders the log rows, with an explanation of the current record below or beside them.
func (l *logPage) draw(m *Model, w, h int) []string {
	var out []string
	if head := l.queryHeader(m); head != "" {
		out = append(out, truncate(head, w))
	}
	if l.rowCount(m) == 0 {
		return append(out, l.emptyMessage(m, w)...)
	}

	if !l.showDetails {
		out = append(out, l.stateLegend(m, w)...)
	}
	h -= len(out)
	y := m.bodyTop + len(out)
	if l.showDetails {
		return append(out, l.drawDetails(m, w, h)...)
	}

	switch {
	case m.hideExplanation || h < 13:
		return append(out, l.drawRows(m, w, h, y)...)
	case w >= 200:
		side := min(w/3, 80)
		left := l.drawRows(m, w-side-3, h, y)
		return append(out, m.joinColumns(left, w-side-3, m.explanation(l.currentID(m), side, h), side, h)...)
	}

	paneHeight := max(2, min(h-minLogRows, 6))
	if l.rowCount(m)+3 <= h-9 {
		paneHeight = max(paneHeight, 9)
	}
	rows := l.drawRows(m, w, h-paneHeight, y)
	for len(rows) < h-paneHeight {
		rows = append(rows, "")
	}
	return slices.Concat(out, rows, m.explanation(l.currentID(m), w, paneHeight))
}

// queryHeader returns the line that shows the current filter, search and folding, or "" if there are none.
func (l *logPage) queryHeader(m *Model) string {
	var parts []string
	if l.query != nil {
		text := truncate(sanitize(l.query.Text), m.w/2)
		parts = append(parts, m.styles.accent.Render("filter ")+text+m.styles.dim.Render("  "+l.filterStatus(m)))
	} else if l.disabledQuery != nil {
		parts = append(parts, m.styles.dim.Render("filter off (x): "+sanitize(l.disabledQuery.Text)))
	}
	if l.activeSearch != nil {
		text := truncate(sanitize(l.activeSearch.Text), m.w/2)
		parts = append(parts, m.styles.accent.Render("search ")+text+m.styles.dim.Render("  "+l.searchStatus(m)))
	}
	if l.fold.on {
		parts = append(parts, m.styles.accent.Render("repeats folded")+m.styles.dim.Render("  "+l.foldStatus(m)))
	}
	return strings.Join(parts, "  ")
}

// drawRows renders the visible records, with separator rows for gaps, outages and date changes.
func (l *logPage) drawRows(m *Model, w, h, y int) []string {
	n := l.rowCount(m)
	if l.wraps {
		heights := map[int]int{}
		l.fitWrapped(n, h, func(row int) int {
			if heights[row] == 0 {
				e := m.opt.Log.Events([]uint32{l.idAt(m, row)})[0]
				heights[row] = len(l.separatorsAbove(m, row)) + len(l.formatRow(m, &e, row, w, h))
			}
			return heights[row]
		})
	} else {
		l.resize(n, h)
	}

	if !l.hasID {
		l.id, l.hasID = l.idAt(m, l.cur), true
		l.cursorTime = m.opt.Log.CorrectedTime(l.id)
	}

	ids := make([]uint32, 0, h)
	for r := l.top; r < min(l.top+h, l.top+l.h+1, n); r++ { // a wrapped row may be partly visible
		ids = append(ids, l.idAt(m, r))
	}

	var out []string
	var rowAt []int // log row of each output line; -1 for a separator
	cursor := 0
	addSeparators := func(texts []string) {
		for _, s := range texts {
			out = append(out, m.styles.dim.Render(truncate(strings.Repeat(" ", 13)+s, w)))
			rowAt = append(rowAt, -1)
		}
	}
	for i, e := range m.opt.Log.Events(ids) {
		row := l.top + i
		addSeparators(l.separatorsAbove(m, row))
		for _, text := range l.formatRow(m, &e, row, w, h) {
			out = append(out, l.highlightLine(m, text, ids[i], row == l.cur, w))
			rowAt = append(rowAt, row)
		}
		if row == l.cur {
			cursor = len(out) - 1
		}
	}
	if l.top+len(ids) == n {
		addSeparators(l.separators(m, m.opt.Log.CorrectedTime(l.idAt(m, n-1)), time.Time{}))
	}

	if l.wraps { // the viewport already holds the cursor, so clip only the end
		end := min(len(out), max(h, cursor+1))
		out, rowAt = out[:end], rowAt[:end]
	}
	return m.clipToViewport(out, rowAt, cursor, y, w, h)
}

// separatorsAbove returns the separators between a row and the one before it.
func (l *logPage) separatorsAbove(m *Model, row int) []string {
	at := l.cachedTime(m, l.idAt(m, row))
	if row == 0 || at.IsZero() {
		return nil
	}
	return l.separators(m, m.opt.Log.CorrectedTime(l.idAt(m, row-1)), at)
}

// cachedTime returns the time of record id. The last lookup is cached because the log may block while it is written.
func (l *logPage) cachedTime(m *Model, id uint32) time.Time {
	if l.timeCacheID != id || l.timeCache.IsZero() {
		l.timeCacheID, l.timeCache = id, m.opt.Log.CorrectedTime(id)
	}
	return l.timeCache
}

// outage is a period during which a node was down.
type outage struct {
	from, to time.Time
	text     string
}

// minGap returns the shortest time without log lines that is shown as a gap: twice the 98th percentile of a sample of
// the pauses between lines, and at least a minute.
func (m *Model) minGap() time.Duration {
	const samples = 2000
	if log := m.opt.Log; m.unusualGap == 0 {
		pauses := []time.Duration{0}
		for row := 1; row < log.Len(); row += 1 + log.Len()/samples {
			pauses = append(pauses, log.CorrectedTime(log.At(row)).Sub(log.CorrectedTime(log.At(row-1))))
		}
		slices.Sort(pauses)
		m.unusualGap = max(time.Minute, 2*pauses[(len(pauses)-1)*98/100])
	}
	return m.unusualGap
}

// outages returns the periods during which a node was down, sorted by start time. They are cached per result.
func (m *Model) outages() []outage {
	if m.outagesVersion == m.resultVersion && m.cachedOutages != nil {
		return m.cachedOutages
	}
	m.cachedOutages, m.outagesVersion = []outage{}, m.resultVersion
	end := m.result.Timeline.To
	for i := range m.result.Timeline.Lanes {
		l := &m.result.Timeline.Lanes[i]
		for _, s := range l.Spans {
			if s.State != diagnosis.LaneDown || !s.From.After(m.result.Timeline.From.Time) {
				continue
			}
			text := sanitize(l.Node) + " was down for " + textutil.Duration(s.To.Sub(s.From.Time))
			if !s.To.Before(end.Time) {
				text = sanitize(l.Node) + " is down from here on"
			}
			m.cachedOutages = append(m.cachedOutages, outage{s.From.Time, s.To.Time, text})
		}
	}
	slices.SortStableFunc(m.cachedOutages, func(a, b outage) int { return a.from.Compare(b.from) })
	return m.cachedOutages
}

// separators returns the rows to insert between records at times a and b: node outages, a gap or a date change.
func (l *logPage) separators(m *Model, a, b time.Time) []string {
	var out []string
	wrapped := func(s string) string { return m.symbols.gap + " " + s + " " + m.symbols.gap }
	if a.IsZero() {
		return nil
	}
	for _, s := range m.outages() {
		if l.query != nil && s.from.Sub(a) > time.Minute { // between filtered lines, it may be days away
			continue
		}
		if !s.from.Before(a) && (b.IsZero() || s.from.Before(b)) {
			out = append(out, wrapped(s.text))
		}
	}
	if b.IsZero() {
		return out
	}
	sameClock := (m.formatDay(a) == "") == (m.formatDay(b) == "")
	if d := b.Sub(a); d >= m.minGap() && l.query == nil && !l.fold.on && len(out) == 0 && sameClock {
		out = append(out, wrapped("no log lines for "+textutil.Duration(d)))
	}
	if m.formatDay(a) != m.formatDay(b) && m.spansDays() {
		out = append(out, m.symbols.rule+m.symbols.rule+" "+m.formatDay(b)+" "+m.symbols.rule+m.symbols.rule)
	}
	return out
}

// highlightLine adds the highlighting of the cursor or the selection to one line of record id.
func (l *logPage) highlightLine(m *Model, text string, id uint32, selected bool, w int) string {
	if selected && l.activeSearch != nil {
		plain := fitWidth(m.symbols.cursor+stripANSI(text), w)
		return l.activeSearch.highlightCursorRow(m, plain)
	}
	if l.selecting && !selected && l.isSelected(m, id) {
		return m.styles.accent.Render(m.symbols.verticalBar) + truncate(text, w-1)
	}
	return m.renderRow(text, selected, w)
}

// formatRow returns the lines of a row, whose record is e. There are at most h.
func (l *logPage) formatRow(m *Model, e *event.Event, row, w, h int) []string {
	lead := l.formatLead(m, e, l.idAt(m, row), w) + m.repeatCount(l.repeatsAt(row))
	if l.wraps {
		return l.wrapRecord(m, e, lead, w, h)
	}
	return []string{l.formatRecord(m, e, lead, w)}
}

// formatLead returns what precedes the message of a record: its time, its mark, its level and its node.
func (l *logPage) formatLead(m *Model, e *event.Event, id uint32, w int) string {
	sign := " "
	switch {
	case l.marks[id]:
		sign = m.styles.accent.Render(m.symbols.mark)
	case slices.Contains(l.evidenceIDs(m), id):
		sign = m.styles.critical.Render(m.symbols.evidence)
	}
	node := m.nodeName(e.Source, e.Stream)
	at := l.cachedTime(m, id)
	when := m.formatClock(at)
	if w < 100 { // the message matters more than the milliseconds
		when = fitWidth(m.formatClockSeconds(at), len("15:04:05"))
	}
	if e.Untimed {
		when = fitWidth("", width(when))
	}
	left := when + sign
	level, style := m.levelSymbol(e.Level.String())
	if lanes := l.stateColumns(m, w); len(lanes) > 0 {
		left += m.laneGutter(lanes, node, at, level, style)
	} else {
		left += style(level) + " "
	}
	if len(m.result.Nodes) != 1 {
		left += m.renderInNodeColor(node, fitWidth(sanitize(node), m.nodeWidth())) + " "
	}
	return left
}

// formatRecord returns lead and the message of e on one line, for a page of w cells.
func (l *logPage) formatRecord(m *Model, e *event.Event, lead string, w int) string {
	room := w - 1 - width(lead)
	e = m.withNames(e)
	text := m.fitMessage(e, room)
	if l.scrollX > 0 {
		text = truncate(skipCells(m.formatMessage(e), l.scrollX), room)
	}
	if l.activeSearch != nil {
		text = l.activeSearch.highlightRow(m, text, e.Text, room)
	}
	if e.Level >= event.LevelWarning && l.activeSearch == nil {
		text = m.styles.level(e.Level).Render(text)
	}
	return lead + text
}

// drawDetails renders the detail view of the current record.
func (l *logPage) drawDetails(m *Model, w, h int) []string {
	if !l.hasID || h < 2 {
		return nil
	}
	e := m.opt.Log.Events([]uint32{l.currentID(m)})[0]
	lines := m.recordDetailLines(&e, l.currentID(m), w)
	l.detailScroll.resize(len(lines), h-1)
	title, right := "Line details", "Enter or Esc: back"
	if len(lines) > h-1 {
		right = "Ctrl-D: more, " + right
	}
	return append([]string{m.heading(title, right, w)},
		lines[l.detailScroll.top:min(l.detailScroll.top+h-1, len(lines))]...)
}

// emptyMessage explains why the page has no rows.
func (l *logPage) emptyMessage(m *Model, w int) []string {
	text := "No lines could be parsed." + m.describeUnreadSources()
	switch {
	case m.latest.Live && m.opt.Log.Len() == 0:
		text = "Waiting for input."
	case l.query != nil && l.filterJob.running:
		text = "No matches yet; still searching."
	case l.query != nil:
		text = "No lines match the filter. "
		if l.emptyingTerm != "" {
			text += "“" + l.emptyingTerm + "” excludes all remaining lines. "
		}
		text += "Press f to edit the filter or x to turn it off."
		if doubt := sanitize(l.query.Warning(m.knownNames())); doubt != "" {
			text += "\n" + m.symbols.danger + " " + doubt
		}
	case len(m.latest.Loading) > 0 || m.resultVersion == 0:
		text = "Reading logs. Lines appear here once they are sorted."
	}
	var out []string
	for _, part := range sanitizeLines(text) {
		for _, t := range textutil.WrapVerbatim(part, w-1) {
			out = append(out, " "+t)
		}
	}
	return out
}
