package tui

import (
	"strconv"

	tea "github.com/charmbracelet/bubbletea"
)

// historyEntry is something that Esc can undo: a page change, a filter, a search or an ignored finding.
type historyEntry struct {
	page pageID // page to return to; -1 if undo is set
	undo func(*Model) tea.Cmd
}

// maxHistory limits how many steps Esc can undo.
const maxHistory = 50

// pushUndo records a function for Esc to call.
func (m *Model) pushUndo(undo func(*Model) tea.Cmd) {
	m.history = append(m.history, historyEntry{-1, undo})
	if len(m.history) > maxHistory {
		m.history = m.history[1:]
	}
}

// showPage switches to page v and records the change for Esc.
func (m *Model) showPage(v pageID) tea.Cmd {
	m.compare = nil
	if v == viewAnswer {
		m.selectUnseenFinding()
	}
	if v == m.view {
		return nil
	}
	if n := len(m.history); n > 0 && m.history[n-1].page == v && m.history[n-1].undo == nil {
		m.history = m.history[:n-1]
	} else {
		m.history = append(m.history, historyEntry{page: m.view})
		if len(m.history) > maxHistory {
			m.history = m.history[1:]
		}
	}
	m.view = v
	m.page().enter(m)
	return nil
}

// selectUnseenFinding selects the newly appeared finding, if there is one, and marks it as seen.
func (m *Model) selectUnseenFinding() {
	if m.unseenFinding() != nil {
		m.answer.chosen = incidentKey{m.unseenKey, ""}
		m.answer.sync(m)
		m.answer.selectBestEvidence(m)
	}
	m.unseenKey = ""
}

// openSelected opens the row under the cursor on the current page.
func (m *Model) openSelected() tea.Cmd {
	return m.page().openSelected(m)
}

// openLine switches to the Log page and moves the cursor to the given line.
func (m *Model) openLine(source string, line int) tea.Cmd {
	id, ok := m.locate(source, line)
	for n := 1; !ok && line == 1 && n < 1000; n++ { // a source may start with unparsed lines
		id, ok = m.locate(source, n)
	}
	if !ok {
		if len(m.latest.Loading) > 0 {
			return m.notifyError("that line has not been loaded yet")
		}
		return m.notifyError(sanitize(source) + ":" + strconv.Itoa(line) + " is not in the log")
	}
	m.compare = nil
	if m.view != viewLog {
		m.history = append(m.history, historyEntry{page: m.view})
	}
	m.view = viewLog
	m.log.jumpToRecord(m, id)
	return nil
}

// locate returns the ID of the record at the given line, and whether there is one.
func (m *Model) locate(source string, line int) (uint32, bool) {
	if source == "" || m.opt.Log.Len() == 0 {
		return 0, false
	}
	return m.opt.Log.Find(source, line)
}

// escape closes the current overlay or selection, or else undoes the last history entry.
func (m *Model) escape() tea.Cmd {
	if m.compare != nil {
		m.compare = nil
		return nil
	}
	if m.view == viewLog && m.log.selecting {
		m.log.selecting = false
		return nil
	}
	if m.view == viewLog && m.log.showDetails {
		m.log.showDetails = false
		return nil
	}
	if n := len(m.history); n > 0 {
		s := m.history[n-1]
		m.history = m.history[:n-1]
		if s.undo != nil {
			return s.undo(m)
		}
		m.view = s.page
		m.page().enter(m)
		return nil
	}
	if m.view != viewAnswer {
		m.view = viewAnswer
		return nil
	}
	m.notify("press q to quit")
	return nil
}

// canGoBack reports whether anything other than the Answer page is in view.
func (m *Model) canGoBack() bool { return m.view != viewAnswer || m.compare != nil }

// quitOrGoBack exits the TUI from the Answer page. Elsewhere it acts like Esc.
func (m *Model) quitOrGoBack() tea.Cmd {
	if m.canGoBack() {
		return m.escape()
	}
	m.done = true
	return tea.Quit
}

// hasRowUnderCursor reports whether the current page has a row under its cursor.
func (m *Model) hasRowUnderCursor() bool {
	switch m.view {
	case viewAnswer:
		return m.answer.currentItem() != nil
	case viewLog:
		return m.log.rowCount(m) > 0
	case viewTime:
		return len(m.latest.Events) > 0
	}
	return m.page().row() < len(m.result.Sources)
}

// handleMouse handles wheel and click events, which arrive only while mouse capture is on.
func (m *Model) handleMouse(e tea.MouseMsg) tea.Cmd {
	if m.tooSmall() {
		return nil
	}

	rows := 0
	switch e.Button {
	case tea.MouseButtonWheelDown:
		rows = 3
	case tea.MouseButtonWheelUp:
		rows = -3
	}

	switch {
	case m.prompt != nil:
		m.prompt.step(rows)
	case rows != 0:
		m.note = ""
		m.page().move(m, rows)
	case e.Action == tea.MouseActionPress && e.Button == tea.MouseButtonLeft:
		m.note = ""
		for _, c := range m.clickTargets {
			if c.y == e.Y && e.X >= c.x0 && e.X < c.x1 {
				return c.do(m)
			}
		}
	}
	return nil
}

// toggleMouse turns mouse capture on or off. While it is off, the terminal selects text on drag.
func (m *Model) toggleMouse() tea.Cmd {
	m.mouseOn = !m.mouseOn
	if m.mouseOn {
		m.notify("mouse capture on: click and scroll; press F2 to select text again")
		return tea.EnableMouseCellMotion
	}
	m.notify("mouse capture off: drag to select text")
	return tea.DisableMouse
}
