package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// menu is a one-line list of choices, each selected by a single key.
type menu struct {
	title string
	items []menuItem
}

type menuItem struct {
	key, label string
	run        func(*Model) tea.Cmd
}

func (me *menu) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	m.menu = nil
	for _, i := range me.items {
		if i.key == k.String() {
			return i.run(m)
		}
	}
	if k.String() == "esc" {
		return nil
	}
	return m.notifyError(sanitize(k.String()) + " is not an option: " + stripANSI(me.line(m)))
}

func (me *menu) line(m *Model) string {
	parts := []string{m.styles.accent.Render(me.title)}
	for _, i := range me.items {
		parts = append(parts, m.styles.accent.Render(i.key)+" "+i.label)
	}
	return strings.Join(parts, "  ")
}

// openCopyMenu opens the menu of things that can be copied.
func (m *Model) openCopyMenu() tea.Cmd {
	n := &menu{title: "copy"}
	add := func(key, label string, do func(*Model) tea.Cmd) { n.items = append(n.items, menuItem{key, label, do}) }
	if m.hasCursorLine() {
		add("y", "line", (*Model).copyLine)
	}
	if m.view == viewLog && m.log.selecting {
		n.items = nil
		add("y", "selected lines", (*Model).copySelected)
	}
	if _, ok := m.currentCommand(); ok {
		add("c", "command", (*Model).copyCommand)
	}
	add("p", "link", (*Model).copyReopenCommand)
	if m.answer.finding != nil {
		add("f", "finding", (*Model).copyFinding)
	}
	add("v", "screen", (*Model).copyView)
	m.menu = n
	return nil
}
