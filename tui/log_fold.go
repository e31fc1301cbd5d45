package tui

import (
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/search/query"
)

// maxRepeatPause is the longest pause within a run of repeats. It spans routine messages that come every five
// minutes, such as the renewal of a router's data model subscription.
const maxRepeatPause = 10 * time.Minute

// A repeatRun is the records that one row stands for.
type repeatRun struct{ count, lastID uint32 }

// foldedRows is the log with each run of repeats reduced to its first record.
type foldedRows struct {
	input foldInput
	ids   []uint32    // in log order
	runs  []repeatRun // parallel to ids
}

// foldInput identifies the records that were folded.
type foldInput struct {
	logVersion uint64
	filter     *query.Query
	matches    int
}

// foldState is the state of folding on the Log page. Rows are folded in the background, like filters are applied.
type foldState struct {
	on, running bool
	latest      *foldedRows
}

// foldRepeats folds the n records that idAt returns. A record repeats an earlier one if the same stream logged both,
// with the same level and type of message. Other records may come between them, because the logs are merged and a
// retry tends to log several messages. It reads nothing from disk.
func foldRepeats(log Log, n int, idAt func(row int) uint32) *foldedRows {
	type kind struct {
		source, stream string
		messageType    uint32
		level          event.Level
	}
	type openRun struct {
		row  int
		last time.Time
	}

	f := &foldedRows{}
	open := map[kind]*openRun{}
	for row := range n {
		id := idAt(row)
		e := log.Head(id)
		k := kind{e.Source, e.Stream, log.Type(id), e.Level}

		run := open[k]
		if run == nil || e.Time.Sub(run.last).Abs() > maxRepeatPause {
			run = &openRun{row: len(f.ids)}
			open[k] = run
			f.ids = append(f.ids, id)
			f.runs = append(f.runs, repeatRun{})
		}
		run.last = e.Time
		f.runs[run.row].count++
		f.runs[run.row].lastID = id
	}
	return f
}

// folded returns the folded rows, or nil if folding is off or has not caught up with the filter.
func (l *logPage) folded() *foldedRows {
	if f := l.fold.latest; l.fold.on && f != nil && f.input.filter == l.query {
		return f
	}
	return nil
}

// toggleFold folds or unfolds repeats, keeping the cursor on its record.
func (l *logPage) toggleFold(m *Model) tea.Cmd {
	l.fold.on = !l.fold.on
	l.fold.latest = nil
	l.restoreCursor(m)
	return nil
}

// requestFold returns a command that folds the rows if they have changed, or else nil.
func (l *logPage) requestFold(m *Model) tea.Cmd {
	if !l.fold.on || l.fold.running {
		return nil
	}
	if l.filterJob.isPartial() {
		return nil
	}

	log := m.opt.Log
	input := foldInput{log.Version(), l.query, log.Len()}
	idAt := log.At
	if ids := l.filterJob.ids; l.query != nil {
		input.matches = len(ids)
		idAt = func(row int) uint32 { return ids[row] }
	}
	if l.fold.latest != nil && l.fold.latest.input == input {
		return nil
	}

	l.fold.running = true
	return func() tea.Msg {
		f := foldRepeats(log, input.matches, idAt)
		f.input = input
		return f
	}
}

// applyFold shows the rows that requestFold computed.
func (l *logPage) applyFold(m *Model, f *foldedRows) {
	l.fold.running = false
	if !l.fold.on {
		return
	}
	l.fold.latest = f
	l.restoreCursor(m)
}

// reveal returns the row of record id, like rowOf. If the record is folded into another, it first gets its own row.
func (l *logPage) reveal(m *Model, id uint32) int {
	if f := l.folded(); f != nil && !l.isFilteredOut(m, id) {
		if row, found := m.searchRecords(f.ids, id); !found {
			f.ids = slices.Insert(f.ids, row, id)
			f.runs = slices.Insert(f.runs, row, repeatRun{1, id})
			l.n = len(f.ids)
		}
	}
	return l.rowOf(m, id)
}

// repeatsAt returns the run that a row stands for. Its count is 0 if the rows are not folded.
func (l *logPage) repeatsAt(row int) repeatRun {
	if f := l.folded(); f != nil {
		return f.runs[row]
	}
	return repeatRun{}
}

// foldStatus describes the folded rows and the run under the cursor.
func (l *logPage) foldStatus(m *Model) string {
	f := l.folded()
	if f == nil {
		return "folding" + m.symbols.ellipsis
	}
	if l.cur < len(f.runs) && f.runs[l.cur].count > 1 {
		run := f.runs[l.cur]
		text := "this row stands for " + plural(int(run.count), "line")
		if last := m.opt.Log.CorrectedTime(run.lastID); !last.IsZero() {
			text += " through " + m.formatTime(last)
		}
		return text
	}
	return plural(f.input.matches, "line") + " in " + plural(len(f.ids), "row")
}

// repeatCount returns the prefix of the message in a row that hides other records. It does not use the sign of a
// quote's count, which covers one peer and one incident.
func (m *Model) repeatCount(run repeatRun) string {
	if run.count < 2 {
		return ""
	}
	return m.styles.accent.Render("+"+textutil.Thousands(int(run.count-1))) + " "
}
