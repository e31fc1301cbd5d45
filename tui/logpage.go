package tui

import (
	"sort"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// logPage is page 2. It shows the merged records of all nodes, with filtering, search, marks and jumps.
type logPage struct {
	list
	id      uint32 // record that the cursor tracks as rows move; a filter may hide it
	has     bool
	version uint64
	left    int // horizontal scroll offset in cells
	follow  bool
	seen    int // length of the log when follow mode was paused
	whole   bool
	record  scroll
	moment  time.Time
	marks   map[uint32]bool
	search  job
	filter  job
	query   *query  // the filter, or nil
	blamed  string  // the term that made the filter match nothing
	off     *query  // the filter that x turned off
	find    *search // nil if there is no search
	anchor  bool    // the rows from selectionStart to the cursor are selected
	start   uint32
	kept    uint32 // cursor record and viewport offset before the filter was set
	above   int
	asked   uint32 // see cachedTime
	told    time.Time
	both    []uint32 // search matches that pass the filter
	bothOf  [4]int
	places  []uint32 // see evidenceIDs; nil until computed
}

// currentID returns the ID of the record under the cursor.
func (l *logPage) under(m *Model) uint32 {
	if n := l.count(m); n > 0 {
		return l.at(m, min(l.cur, n-1))
	}
	return l.id
}

func newLogPage() *logPage { return &logPage{marks: map[uint32]bool{}, follow: true} }

// rowCount returns the number of rows that pass the filter.
func (l *logPage) count(m *Model) int {
	if l.query != nil {
		return len(l.filter.ids)
	}
	return m.opt.Log.Len()
}

func (l *logPage) at(m *Model, row int) uint32 {
	if l.query != nil {
		return l.filter.ids[row]
	}
	return m.opt.Log.At(row)
}

// rowOf returns the row of record id or, if the filter hides it, the next row.
func (l *logPage) rowOf(m *Model, id uint32) int {
	if m.opt.Log.Len() == 0 {
		return 0
	}
	row := m.opt.Log.Row(id)
	if l.query == nil {
		return row
	}
	return min(sort.Search(len(l.filter.ids), func(i int) bool { return m.opt.Log.Row(l.filter.ids[i]) >= row }), max(0, len(l.filter.ids)-1))
}

// goTo moves the cursor to row and shares its line and time with the other pages.
func (l *logPage) goTo(m *Model, row int, centered bool) {
	l.n = l.count(m)
	if l.n == 0 {
		l.has = false
		return
	}
	row = max(0, min(row, l.n-1))
	if centered && (row < l.top || row >= l.top+l.h) {
		l.center(row)
	} else {
		l.to(row)
	}
	l.id, l.has = l.at(m, l.cur), true
	l.record.top = 0
	t, e := m.opt.Log.Moment(l.id), m.opt.Log.Head(l.id)
	if !t.IsZero() {
		l.moment = t
	}
	m.selectLine(e.Source, e.Line, t)
}

// enter moves the cursor to the line, or else the time, that was selected on another page.
func (l *logPage) enter(m *Model) {
	if l.n = l.count(m); l.n == 0 || l.follow && m.now.Live {
		return
	}
	id, found := m.locate(m.selected.source, m.selected.line)
	switch {
	case found && m.selected.at.Equal(m.at):
		if l.has && id == l.id {
			return
		}
	case m.at.IsZero() || m.at.Equal(l.moment):
		return
	default:
		id = m.opt.Log.At(m.opt.Log.Near(m.at))
	}
	l.leave(m)
	l.whole = false
	at, row := m.at, l.rowOf(m, id)
	l.h = max(l.h, m.h/2, 8) // the page may not have been drawn yet
	l.center(row)
	l.goTo(m, row, true)
	m.at, l.moment = at, at
}

// refresh updates the page after the log has changed. The cursor stays on its record, or at the end in follow mode.
func (l *logPage) refresh(m *Model) tea.Cmd {
	v := m.opt.Log.Version()
	if v == l.version {
		return nil
	}
	l.version = v
	l.places = nil
	var cmds []tea.Cmd
	if l.query != nil {
		cmds = append(cmds, l.filter.rerun(m, jobFilter))
	}
	if l.find != nil {
		cmds = append(cmds, l.search.rerun(m, jobSearch))
	}
	l.settle(m)
	return tea.Batch(cmds...)
}

// restoreCursor moves the cursor back to its record after the rows have changed.
func (l *logPage) settle(m *Model) {
	if l.n = l.count(m); l.n == 0 {
		l.cur, l.top = 0, 0
		return
	}
	switch {
	case m.now.Live && l.follow:
		l.to(l.n - 1)
		l.id, l.has = l.at(m, l.cur), true
		l.seen = m.opt.Log.Len()
	case l.has:
		row := l.rowOf(m, l.id)
		off := l.cur - l.top
		l.cur, l.top = row, row-off
		l.show(l.n, l.h)
	}
	if t := m.opt.Log.Moment(l.under(m)); m.view == viewLog && !t.IsZero() { // a filter may hide l.id
		l.moment, m.at = t, t
	}
}

// stopFollowing pauses follow mode.
func (l *logPage) leave(m *Model) {
	if l.follow && m.now.Live {
		l.seen = m.opt.Log.Len()
	}
	l.follow = false
}

func (l *logPage) unseen(m *Model) int {
	return max(0, m.opt.Log.Len()-l.seen)
}

func (l *logPage) move(m *Model, d int) {
	if l.whole {
		l.record.move(d)
		return
	}
	if d < 0 {
		l.leave(m)
	}
	l.goTo(m, l.cur+d, false)
}

func (l *logPage) edge(m *Model, end bool) {
	if end {
		l.follow = m.now.Live
		l.goTo(m, l.count(m)-1, false)
		l.seen = m.opt.Log.Len()
		return
	}
	l.leave(m)
	l.goTo(m, 0, false)
}

func (l *logPage) height() int {
	if l.whole {
		return l.record.h
	}
	return l.h
}
func (l *logPage) row() int              { return l.cur }
func (l *logPage) texts(*Model) []string { return nil }

func (l *logPage) into(m *Model) tea.Cmd {
	if l.count(m) > 0 {
		l.whole, l.record.top = !l.whole, 0
	}
	return nil
}

// filterBy sets the log filter to q, or clears it if q is nil. Esc restores the previous filter.
func (m *Model) filterBy(q *query) tea.Cmd {
	was := m.log.query
	if was == nil && q == nil || was != nil && q != nil && was.text == q.text {
		return nil
	}
	m.did(func(m *Model) tea.Cmd { return m.log.apply(m, was) })
	return m.log.apply(m, q)
}

func (l *logPage) apply(m *Model, q *query) tea.Cmd {
	l.filter.stop()
	if l.query == nil {
		l.kept, l.above = l.id, l.cur-l.top
	}
	l.query, l.off, l.filter.ids = q, nil, nil
	if q == nil {
		if l.settle(m); l.id == l.kept { // the cursor did not move, so restore the viewport too
			l.top = l.cur - l.above
			l.show(l.n, l.h)
		}
		return nil
	}
	return l.filter.start(m, jobFilter, q) // follow mode stays on
}

// toggleFilter turns the filter off or back on, keeping the cursor on its record.
func (l *logPage) toggle(m *Model) tea.Cmd {
	q, off := l.off, l.query
	cmd := l.apply(m, q)
	l.off = off
	return cmd
}

// toggleSelection starts a selection at the cursor, or cancels it.
func (l *logPage) selects(m *Model) tea.Cmd {
	if l.anchor = !l.anchor; l.anchor {
		l.start = l.under(m)
	}
	return nil
}

// selection returns the first and last selected rows.
func (l *logPage) selection(m *Model) (from, to int) {
	from, to = l.rowOf(m, l.start), l.cur
	if from > to {
		from, to = to, from
	}
	return from, to
}

// isSelected reports whether record id is within the selection.
func (l *logPage) within(m *Model, id uint32) bool {
	from, to := l.selection(m)
	row := l.rowOf(m, id)
	return row >= from && row <= to
}
