package tui

import (
	tea "github.com/charmbracelet/bubbletea"
)

// historyEntry is something that Esc can undo: a page change, a filter, a search or an ignored finding.
type step struct {
	page viewID // page to return to; -1 if undo is set
	undo func(*Model) tea.Cmd
}

// maxHistory limits how many steps Esc can undo.
const mostSteps = 50

// pushUndo records a function for Esc to call.
func (m *Model) did(undo func(*Model) tea.Cmd) {
	m.trail = append(m.trail, step{-1, undo})
	if len(m.trail) > mostSteps {
		m.trail = m.trail[1:]
	}
}

// showPage switches to page v and records the change for Esc.
func (m *Model) show(v viewID) tea.Cmd {
	m.beside = nil
	if v == viewAnswer {
		m.openNews()
	}
	if v == m.view {
		return nil
	}
	if n := len(m.trail); n > 0 && m.trail[n-1].page == v && m.trail[n-1].undo == nil {
		m.trail = m.trail[:n-1]
	} else {
		m.trail = append(m.trail, step{page: m.view})
		if len(m.trail) > mostSteps {
			m.trail = m.trail[1:]
		}
	}
	m.view = v
	m.page().enter(m)
	return nil
}

// selectUnseenFinding selects the newly appeared finding, if there is one, and marks it as seen.
func (m *Model) openNews() {
	if m.fresh() != nil {
		m.answer.chosen = incidentKey{m.news, ""}
		m.answer.sync(m)
		m.answer.decide(m)
	}
	m.news = ""
}

// openSelected opens the row under the cursor on the current page.
func (m *Model) into() tea.Cmd {
	return m.page().into(m)
}

// openLine switches to the Log page and moves the cursor to the given line.
func (m *Model) open(source string, line int) tea.Cmd {
	id, ok := m.locate(source, line)
	for n := 1; !ok && line == 1 && n < 1000; n++ { // a source may start with unparsed lines
		id, ok = m.locate(source, n)
	}
	if !ok {
		if len(m.now.Loading) > 0 {
			return m.refuse("that line has not been loaded yet")
		}
		return m.refuse(clean(source) + ":" + itoa(line) + " is not in the log")
	}
	m.beside = nil
	if m.view != viewLog {
		m.trail = append(m.trail, step{page: m.view})
	}
	m.view = viewLog
	m.log.jump(m, id)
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
	if m.beside != nil {
		m.beside = nil
		return nil
	}
	if m.view == viewLog && m.log.anchor {
		m.log.anchor = false
		return nil
	}
	if m.view == viewLog && m.log.whole {
		m.log.whole = false
		return nil
	}
	if n := len(m.trail); n > 0 {
		s := m.trail[n-1]
		m.trail = m.trail[:n-1]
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
	m.say("press q to quit")
	return nil
}

// quit exits the TUI from the Answer page. Elsewhere it acts like Esc.
func (m *Model) quit() tea.Cmd {
	if m.view != viewAnswer || m.beside != nil {
		return m.escape()
	}
	m.done = true
	return tea.Quit
}

// hasSelection reports whether the current page has a row under its cursor.
func (m *Model) something() bool {
	switch m.view {
	case viewAnswer:
		return m.answer.unit() != nil
	case viewLog:
		return m.log.count(m) > 0
	case viewTime:
		return len(m.now.Story) > 0
	}
	return m.page().row() < len(m.result.Sources)
}

// handleMouse handles wheel and click events, which arrive only while mouse capture is on.
func (m *Model) mouse(e tea.MouseMsg) tea.Cmd {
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
		for _, c := range m.click {
			if c.y == e.Y && e.X >= c.x0 && e.X < c.x1 {
				return c.do(m)
			}
		}
	}
	return nil
}

// toggleMouse turns mouse capture on or off. While it is off, the terminal selects text on drag.
func (m *Model) takeMouse() tea.Cmd {
	if m.mouseOn = !m.mouseOn; m.mouseOn {
		m.say("mouse capture on: click and scroll; press F2 to select text again")
		return tea.EnableMouseCellMotion
	}
	m.say("mouse capture off: drag to select text")
	return tea.DisableMouse
}
