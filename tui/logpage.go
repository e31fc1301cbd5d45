package tui

import (
	"sort"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// logPage is the second page: every record of all nodes in one order, filtered or not, with search, marks and jumps.
type logPage struct {
	list
	id      uint32 // the record that the cursor clings to when rows move; a filter may hide it (see under)
	has     bool
	version uint64
	left    int // columns scrolled sideways
	follow  bool
	seen    int // rows in the log when follow mode was left
	whole   bool
	record  scroll
	moment  time.Time
	marks   map[uint32]bool
	search  job
	filter  job
	query   *query  // the filter, nil for none
	blamed  string  // the term that emptied the filter
	off     *query  // the filter that x turned off
	find    *search // what is searched for, nil for nothing
	anchor  bool    // lines are selected, from start to the cursor
	start   uint32
	kept    uint32 // the cursor's record when the filter was set, and the rows above it
	above   int
	asked   uint32 // see momentOf
	told    time.Time
	both    []uint32 // hits that the filter keeps, made of bothOf
	bothOf  [4]int
	places  []uint32 // records that are evidence, in order; nil when not known
}

// under gives the record at the cursor.
func (l *logPage) under(m *Model) uint32 {
	if n := l.count(m); n > 0 {
		return l.at(m, min(l.cur, n-1))
	}
	return l.id
}

func newLogPage() *logPage { return &logPage{marks: map[uint32]bool{}, follow: true} }

// rows gives how many rows there are to show: those the filter keeps, else all.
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

// rowOf gives the row of a record, or the one that comes next.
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

// goTo puts the cursor on a row and makes its time the selected moment.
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

// refresh takes in what was added: the cursor stays on its record, or at the end in follow mode.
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

// settle finds the cursor's record again after rows moved.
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
	if t := m.opt.Log.Moment(l.under(m)); m.view == viewLog && !t.IsZero() { // a filter may hide the cursor's own line
		l.moment, m.at = t, t
	}
}

// leave ends follow mode.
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

// filterBy keeps only what a query finds; nil keeps all. Esc brings back what was before.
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
		if l.settle(m); l.id == l.kept { // nobody moved: all is where it was
			l.top = l.cur - l.above
			l.show(l.n, l.h)
		}
		return nil
	}
	return l.filter.start(m, jobFilter, q) // who follows goes on following
}

// toggle turns the filter off, or on again. The cursor comes back to its line.
func (l *logPage) toggle(m *Model) tea.Cmd {
	q, off := l.off, l.query
	cmd := l.apply(m, q)
	l.off = off
	return cmd
}

// selects begins a selection at the cursor, or ends it.
func (l *logPage) selects(m *Model) tea.Cmd {
	if l.anchor = !l.anchor; l.anchor {
		l.start = l.under(m)
	}
	return nil
}

// selection gives the rows from where the selection began to the cursor.
func (l *logPage) selection(m *Model) (from, to int) {
	from, to = l.rowOf(m, l.start), l.cur
	if from > to {
		from, to = to, from
	}
	return from, to
}

// within says whether a record is selected.
func (l *logPage) within(m *Model, id uint32) bool {
	from, to := l.selection(m)
	row := l.rowOf(m, id)
	return row >= from && row <= to
}
