package tui

import (
	"sort"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/event"
)

// jumpToRecord moves the cursor to record id. If the filter hides that record, jump turns the filter off and says so.
func (l *logPage) jumpToRecord(m *Model, id uint32) {
	l.stopFollowing(m)
	if l.isFilteredOut(m, id) {
		l.disabledQuery, l.query = l.query, nil
		l.filterJob.stop()
		m.notify("turned off the filter, which hid this line; press x to restore it")
	}

	l.showDetails = false
	l.n = l.rowCount(m)
	if l.h < 2 { // the page has not been drawn yet
		l.h = max(m.h/2, 8)
	}
	l.center(l.reveal(m, id))
	l.goTo(m, l.cur, false)
}

// jumpToGap moves in direction step to the first line after the next gap in the log or the next node outage.
func (l *logPage) jumpToGap(m *Model, step int) tea.Cmd {
	if l.rowCount(m) == 0 {
		return m.notifyError("no lines")
	}

	log := m.opt.Log
	here := log.Row(l.currentID(m))
	last := log.CorrectedTime(log.At(here))
	minGap := m.minGap()
	best := log.Next(here, step, m.onCommonClock(func(e *event.Event) bool {
		quiet := !e.Time.IsZero() && !last.IsZero() && e.Time.Sub(last).Abs() >= minGap
		if !e.Time.IsZero() {
			last = e.Time
		}
		return quiet
	}))
	if best >= 0 && step < 0 { // searching backward finds the line before the gap
		best++
	}

	comesBefore := func(a, b int) bool { return (b-a)*step > 0 } // in the direction of the jump
	leadsAway := func(row int) bool { return row >= 0 && row != here }
	for _, s := range m.outages() {
		row := log.RowAtTime(s.from)
		if !comesBefore(here, row) {
			continue
		}
		if !leadsAway(best) || comesBefore(row, best) {
			best = row
		}
	}

	if !leadsAway(best) {
		return m.notifyError("no gap " + map[int]string{1: "after", -1: "before"}[step] + " this line")
	}
	l.stopFollowing(m)
	l.goTo(m, l.reveal(m, log.At(best)), true)
	return nil
}

// jumpToLevel moves in direction step to the next warning if minLevel is LevelWarning, and otherwise to the next record
// at minLevel or above.
func (l *logPage) jumpToLevel(m *Model, step int, minLevel event.Level) tea.Cmd {
	keep := func(e *event.Event) bool { return e.Level >= minLevel }
	word := "error"
	if minLevel == event.LevelWarning {
		keep = func(e *event.Event) bool { return e.Level == event.LevelWarning }
		word = "warning"
	}
	return l.jumpToNextWhere(m, step, keep, word)
}

func (l *logPage) jumpToNextWhere(m *Model, step int, keep func(*event.Event) bool, word string) tea.Cmd {
	row := -1
	if l.rowCount(m) > 0 {
		if ids, ok := l.shownIDs(); !ok {
			row = m.opt.Log.Next(l.cur, step, keep)
		} else {
			for r := l.cur + step; r >= 0 && r < len(ids); r += step {
				if h := m.opt.Log.Head(ids[r]); keep(&h) {
					row = r
					break
				}
			}
		}
	}

	if row < 0 {
		return m.notifyError("no " + word + " " + map[int]string{1: "after", -1: "before"}[step] + " this line")
	}
	l.stopFollowing(m)
	l.goTo(m, row, true)
	return nil
}

// evidenceIDs returns the records that are evidence for any finding, in log order.
func (l *logPage) evidenceIDs(m *Model) []uint32 {
	if l.evidenceCache == nil && m.opt.Log.Len() > 0 {
		l.evidenceCache = []uint32{}
		for i := range m.result.Diagnoses {
			for _, e := range m.result.Diagnoses[i].Evidence {
				if id, ok := m.opt.Log.Find(e.Source, e.Line); ok {
					l.evidenceCache = append(l.evidenceCache, id)
				}
			}
		}
		l.evidenceCache = m.opt.Log.SortByRow(l.evidenceCache)
	}
	return l.evidenceCache
}

// jumpAmong moves to the next or previous of the records in ids. noun names them, in the plural, for messages.
func (l *logPage) jumpAmong(m *Model, ids []uint32, step int, noun string) tea.Cmd {
	if len(ids) == 0 {
		return m.notifyError("no " + noun)
	}

	here := m.opt.Log.Row(l.id)
	i := sort.Search(len(ids), func(i int) bool { return m.opt.Log.Row(ids[i]) >= here })
	switch {
	case step < 0:
		i--
	case i < len(ids) && ids[i] == l.id && l.hasID:
		i++
	}

	if i < 0 || i >= len(ids) {
		m.notify("no more " + noun + "; wrapped around")
		i = (i + len(ids)) % len(ids)
	}
	l.jumpToRecord(m, ids[i])
	return nil
}

// toggleMark sets or removes the mark on the current record.
func (l *logPage) toggleMark(m *Model) tea.Cmd {
	if l.rowCount(m) == 0 {
		return m.notifyError("no line to mark")
	}
	id := l.currentID(m)
	if l.marks[id] {
		delete(l.marks, id)
		m.notify("mark removed")
		return nil
	}
	l.marks[id] = true
	m.notify(plural(len(l.marks), "mark") + "; press ' for the next one")
	return nil
}

func (l *logPage) markedIDs(m *Model) []uint32 {
	var ids []uint32
	for id := range l.marks {
		ids = append(ids, id)
	}
	return m.opt.Log.SortByRow(ids)
}
