package tui

import tea "github.com/charmbracelet/bubbletea"

// pageID identifies a page, in the order of the keys 1 to 4.
type pageID int

const (
	viewAnswer pageID = iota
	viewLog
	viewTime
	viewFiles
	viewCount
)

var pageNames = [viewCount]string{"Answer", "Log", "Time", "Files"}

// page is the main area of the screen, below the time strip.
type page interface {
	draw(m *Model, w, h int) []string // returns at most h lines of at most w cells
	enter(m *Model)                   // called when the page becomes visible
	move(m *Model, rows int)
	moveToEdge(m *Model, end bool) // moves to the first or last row
	height() int                   // rows that PgUp and PgDn move by
	row() int
	openSelected(m *Model) tea.Cmd // handles Enter
	rowTexts(m *Model) []string    // the rows as text, for saving; nil for the Log page
	status(m *Model) string
}

// listPage implements the navigation methods of page for a plain list.
type listPage struct{ list }

func (p *listPage) enter(*Model)         {}
func (p *listPage) move(_ *Model, d int) { p.list.move(d) }
func (p *listPage) moveToEdge(_ *Model, end bool) {
	if end {
		p.moveTo(p.n - 1)
	} else {
		p.moveTo(0)
	}
}
func (p *listPage) height() int { return p.h }
func (p *listPage) row() int    { return p.cur }

// clipToViewport trims the lines in out to h lines that include the one at index cursor, and makes them clickable,
// starting at screen row y. rowAt holds the list row of each line, or -1 for a separator.
func (m *Model) clipToViewport(out []string, rowAt []int, cursor, y, w, h int) []string {
	if h <= 0 {
		return nil
	}
	if over := len(out) - h; over > 0 {
		from := min(over, max(0, cursor-h+3)) // leave room for separators below the cursor
		out, rowAt = out[from:from+h], rowAt[from:from+h]
	}
	for i, row := range rowAt {
		if row >= 0 {
			m.addRowClickTarget(row, y+i, w)
		}
	}
	return out
}

// addRowClickTarget makes a click on screen row y select the list row, or open it if it is already selected.
func (m *Model) addRowClickTarget(row, y, w int) {
	m.clickTargets = append(m.clickTargets, clickTarget{y, 0, w, func(m *Model) tea.Cmd {
		if d := row - m.page().row(); d != 0 {
			m.page().move(m, d)
			return nil
		}
		return m.openSelected()
	}})
}
