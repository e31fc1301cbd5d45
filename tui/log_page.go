package tui

import (
	"sort"
	"time"

	"zlog/internal/search/query"

	tea "github.com/charmbracelet/bubbletea"
)

// logPage is page 2. It shows the merged records of all nodes, with filtering, search, marks and jumps.
type logPage struct {
	list
	id              uint32 // record that the cursor tracks as rows move; a filter may hide it
	hasID           bool
	version         uint64
	scrollX         int // horizontal scroll offset in cells
	wraps           bool
	showStates      bool // each row has a column for the state of each node
	pageRows        int  // rows that PgUp and PgDn move by while lines are wrapped
	fold            foldState
	follow          bool
	seenCount       int // length of the log when follow mode was paused
	showDetails     bool
	detailScroll    scroll
	cursorTime      time.Time
	marks           map[uint32]bool
	searchJob       scanJob
	filterJob       scanJob
	query           *query.Query // the filter, or nil
	emptyingTerm    string       // the term that made the filter match nothing
	disabledQuery   *query.Query // the filter that x turned off
	activeSearch    *search      // nil if there is no search
	selecting       bool         // the rows from selectionStart to the cursor are selected
	selectionStart  uint32
	savedID         uint32 // cursor record and viewport offset before the filter was set
	savedOffset     int
	timeCacheID     uint32 // see cachedTime
	timeCache       time.Time
	filteredHits    []uint32 // search matches that pass the filter
	filteredHitsKey [4]int
	evidenceCache   []uint32 // see evidenceIDs; nil until computed
}

// currentID returns the ID of the record under the cursor.
func (l *logPage) currentID(m *Model) uint32 {
	if n := l.rowCount(m); n > 0 {
		return l.idAt(m, min(l.cur, n-1))
	}
	return l.id
}

func newLogPage() *logPage { return &logPage{marks: map[uint32]bool{}, follow: true} }

// shownIDs returns the records that have a row. ok is false if every record has one.
func (l *logPage) shownIDs() (ids []uint32, ok bool) {
	if f := l.folded(); f != nil {
		return f.ids, true
	}
	return l.filterJob.ids, l.query != nil
}

// rowCount returns the number of rows that remain after filtering and folding.
func (l *logPage) rowCount(m *Model) int {
	if ids, ok := l.shownIDs(); ok {
		return len(ids)
	}
	return m.opt.Log.Len()
}

func (l *logPage) idAt(m *Model, row int) uint32 {
	if ids, ok := l.shownIDs(); ok {
		return ids[row]
	}
	return m.opt.Log.At(row)
}

// rowOf returns the row of record id or, if it is hidden, the next row.
func (l *logPage) rowOf(m *Model, id uint32) int {
	if m.opt.Log.Len() == 0 {
		return 0
	}
	ids, ok := l.shownIDs()
	if !ok {
		return m.opt.Log.Row(id)
	}
	row, _ := m.searchRecords(ids, id)
	return min(row, max(0, len(ids)-1))
}

// isFilteredOut reports whether the filter hides record id.
func (l *logPage) isFilteredOut(m *Model, id uint32) bool {
	if l.query == nil {
		return false
	}
	_, found := m.searchRecords(l.filterJob.ids, id)
	return !found
}

// searchRecords returns the position that id has or would have in ids, which are in log order, and whether it is there.
func (m *Model) searchRecords(ids []uint32, id uint32) (int, bool) {
	row := m.opt.Log.Row(id)
	i := sort.Search(len(ids), func(i int) bool { return m.opt.Log.Row(ids[i]) >= row })
	return i, i < len(ids) && ids[i] == id
}

// goTo moves the cursor to row and shares its line and time with the other pages.
func (l *logPage) goTo(m *Model, row int, centered bool) {
	l.n = l.rowCount(m)
	if l.n == 0 {
		l.hasID = false
		return
	}

	row = max(0, min(row, l.n-1))
	if centered && (row < l.top || row >= l.top+l.h) {
		l.center(row)
	} else {
		l.moveTo(row)
	}
	l.id, l.hasID = l.idAt(m, l.cur), true
	l.detailScroll.top = 0

	t, e := m.opt.Log.CorrectedTime(l.id), m.opt.Log.Head(l.id)
	if !t.IsZero() {
		l.cursorTime = t
	}
	m.selectLine(e.Source, e.Line, t)
}

// enter moves the cursor to the line, or else the time, that was selected on another page.
func (l *logPage) enter(m *Model) {
	l.n = l.rowCount(m)
	if l.n == 0 || l.follow && m.latest.Live {
		return
	}

	id, found := m.locate(m.selected.source, m.selected.line)
	switch {
	case found && m.selected.at.Equal(m.cursorTime):
		if l.hasID && id == l.id {
			return
		}
	case m.cursorTime.IsZero() || m.cursorTime.Equal(l.cursorTime):
		return
	default:
		id = m.opt.Log.At(m.opt.Log.RowAtTime(m.cursorTime))
	}

	l.stopFollowing(m)
	l.showDetails = false
	at := m.cursorTime
	row := l.reveal(m, id)
	l.h = max(l.h, m.h/2, 8) // the page may not have been drawn yet
	l.center(row)
	l.goTo(m, row, true)
	m.cursorTime, l.cursorTime = at, at
}

// refresh updates the page after the log has changed. The cursor stays on its record, or at the end in follow mode.
func (l *logPage) refresh(m *Model) tea.Cmd {
	v := m.opt.Log.Version()
	if v == l.version {
		return nil
	}
	l.version = v
	l.evidenceCache = nil

	var cmds []tea.Cmd
	if l.query != nil {
		cmds = append(cmds, l.filterJob.rerun(m, jobFilter))
	}
	if l.activeSearch != nil {
		cmds = append(cmds, l.searchJob.rerun(m, jobSearch))
	}
	l.restoreCursor(m)
	return tea.Batch(cmds...)
}

// restoreCursor moves the cursor back to its record after the rows have changed.
func (l *logPage) restoreCursor(m *Model) {
	l.n = l.rowCount(m)
	if l.n == 0 {
		l.cur, l.top = 0, 0
		return
	}

	switch {
	case m.latest.Live && l.follow:
		l.moveTo(l.n - 1)
		l.id, l.hasID = l.idAt(m, l.cur), true
		l.seenCount = m.opt.Log.Len()
	case l.hasID:
		row := l.reveal(m, l.id)
		off := l.cur - l.top
		l.cur, l.top = row, row-off
		l.resize(l.n, l.h)
	}

	if t := m.opt.Log.CorrectedTime(l.currentID(m)); m.view == viewLog && !t.IsZero() { // a filter may hide l.id
		l.cursorTime, m.cursorTime = t, t
	}
}

// stopFollowing pauses follow mode.
func (l *logPage) stopFollowing(m *Model) {
	if l.follow && m.latest.Live {
		l.seenCount = m.opt.Log.Len()
	}
	l.follow = false
}

func (l *logPage) unseenCount(m *Model) int {
	return max(0, m.opt.Log.Len()-l.seenCount)
}

func (l *logPage) move(m *Model, d int) {
	if l.showDetails {
		l.detailScroll.move(d)
		return
	}
	if d < 0 {
		l.stopFollowing(m)
	}

	top := l.top
	l.goTo(m, l.cur+d, false)
	if l.wraps {
		l.top = top // rows differ in height, so fitWrapped does the scrolling
	}
}

func (l *logPage) moveToEdge(m *Model, end bool) {
	if end {
		l.follow = m.latest.Live
		l.goTo(m, l.rowCount(m)-1, false)
		l.seenCount = m.opt.Log.Len()
		return
	}
	l.stopFollowing(m)
	l.goTo(m, 0, false)
}

func (l *logPage) height() int {
	if l.showDetails {
		return l.detailScroll.h
	}
	if l.wraps {
		return max(1, l.pageRows)
	}
	return l.h
}
func (l *logPage) row() int                 { return l.cur }
func (l *logPage) rowTexts(*Model) []string { return nil }

func (l *logPage) openSelected(m *Model) tea.Cmd {
	if l.rowCount(m) > 0 {
		l.showDetails = !l.showDetails
		l.detailScroll.top = 0
	}
	return nil
}

// filterBy sets the log filter to q, or clears it if q is nil. Esc restores the previous filter.
func (m *Model) filterBy(q *query.Query) tea.Cmd {
	previous := m.log.query
	isSame := previous != nil && q != nil && previous.Text == q.Text && previous.Records == nil
	if isSame || previous == nil && q == nil {
		return nil
	}
	m.pushUndo(func(m *Model) tea.Cmd { return m.log.applyFilter(m, previous) })
	return m.log.applyFilter(m, q)
}

func (l *logPage) applyFilter(m *Model, q *query.Query) tea.Cmd {
	l.filterJob.stop()
	if l.query == nil {
		l.savedID, l.savedOffset = l.id, l.cur-l.top
	}

	l.query = q
	l.disabledQuery = nil
	l.filterJob.ids = nil
	if q == nil {
		l.restoreCursor(m)
		if l.id == l.savedID { // the cursor did not move, so restore the viewport too
			l.top = l.cur - l.savedOffset
			l.resize(l.n, l.h)
		}
		return nil
	}
	return l.filterJob.start(m, jobFilter, q) // follow mode stays on
}

// toggleFilter turns the filter off or back on, keeping the cursor on its record.
func (l *logPage) toggleFilter(m *Model) tea.Cmd {
	q, off := l.disabledQuery, l.query
	cmd := l.applyFilter(m, q)
	l.disabledQuery = off
	return cmd
}

// toggleSelection starts a selection at the cursor, or cancels it.
func (l *logPage) toggleSelection(m *Model) tea.Cmd {
	l.selecting = !l.selecting
	if l.selecting {
		l.selectionStart = l.currentID(m)
	}
	return nil
}

// selection returns the first and last selected rows.
func (l *logPage) selection(m *Model) (from, to int) {
	from, to = l.rowOf(m, l.selectionStart), l.cur
	if from > to {
		from, to = to, from
	}
	return from, to
}

// isSelected reports whether record id is within the selection.
func (l *logPage) isSelected(m *Model, id uint32) bool {
	from, to := l.selection(m)
	row := l.rowOf(m, id)
	return row >= from && row <= to
}
