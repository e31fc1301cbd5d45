package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/event"
)

// minWrapWidth is the narrowest column in which a message is wrapped. If less is left, it goes below its time and node.
const minWrapWidth = 30

// toggleWrap turns the wrapping of long lines on or off.
func (l *logPage) toggleWrap(*Model) tea.Cmd {
	l.wraps = !l.wraps
	l.scrollX = 0
	return nil
}

// wrapRecord is like formatRecord, but wraps the message. It takes at most h lines of w cells.
func (l *logPage) wrapRecord(m *Model, e *event.Event, lead string, w, h int) []string {
	var out []string
	margin := width(lead)
	if w-1-margin < minWrapWidth && h > 1 {
		out = []string{lead}
		lead = "  "
		margin = 2
	}

	room := w - 1 - margin
	message := m.formatMessage(m.withNames(e))
	lines := wrapAtMost(message, room, h-len(out))
	if s := l.activeSearch; s != nil && s.Highlight != nil && !s.Highlight.MatchString(message) {
		if excerpt := stripANSI(s.highlightRow(m, "", e.Text, room)); excerpt != "" && len(out)+len(lines) < h {
			lines = append(lines, excerpt) // the match is in a part of the raw line that is not shown
		}
	}

	for _, text := range lines {
		if l.activeSearch != nil {
			text = l.activeSearch.highlightMatches(m, text)
		} else if e.Level >= event.LevelWarning {
			text = m.styles.level(e.Level).Render(text)
		}
		out = append(out, lead+text)
		lead = strings.Repeat(" ", margin)
	}
	return out
}

// fitWrapped sets the viewport to the rows around the cursor that fit in h lines. heightOf returns the number of lines
// of a row, and is called only for rows within a screen of the cursor.
func (l *logPage) fitWrapped(n, h int, heightOf func(row int) int) {
	// countFitting returns how many rows fit in room lines, going from one row towards another, which is excluded.
	countFitting := func(from, to, step, room int) (rows, left int) {
		for row := from; row != to && heightOf(row) <= room; row += step {
			rows, room = rows+1, room-heightOf(row)
		}
		return rows, room
	}

	l.n = n
	l.cur = max(0, min(l.cur, n-1))
	above, room := countFitting(l.cur-1, max(0, min(l.top, l.cur))-1, -1, h-heightOf(l.cur))
	below, room := countFitting(l.cur+1, n, 1, room)
	if l.cur+below == n-1 { // fill the screen at the end of the log
		more, _ := countFitting(l.cur-above-1, -1, -1, room)
		above += more
	}
	l.top, l.h = l.cur-above, above+1+below

	// A page must not skip a row in either direction.
	l.pageRows = h
	if rows, _ := countFitting(l.cur+1, n, 1, h); l.cur+rows < n-1 {
		l.pageRows = rows
	}
	if rows, _ := countFitting(l.cur-1, -1, -1, h); rows < l.cur {
		l.pageRows = min(l.pageRows, rows)
	}
}
