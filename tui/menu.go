package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// A dialog takes the place of the footer, and gets the keys until it closes.
type dialog interface {
	handleKey(m *Model, k tea.KeyMsg) tea.Cmd
	draw(m *Model) []string
}

// menu is a one-line list of choices, each selected by a single key.
type menu struct {
	title    string
	items    []menuItem
	optional bool // any other key closes the menu and has its usual effect
}

type menuItem struct {
	key, label string // an item without a label is not listed
	run        func(*Model) tea.Cmd
}

func (me *menu) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	m.dialog = nil
	for _, i := range me.items {
		if i.key == k.String() {
			return i.run(m)
		}
	}
	if k.String() == "esc" {
		return nil
	}
	if me.optional {
		return m.handleKey(k)
	}
	return m.notifyError(sanitize(k.String()) + " is not an option: " + stripANSI(me.line(m)))
}

func (me *menu) draw(m *Model) []string { return append(m.noteLines(m.note), me.line(m)) }

func (me *menu) line(m *Model) string {
	parts := []string{m.styles.accent.Render(me.title)}
	for _, i := range me.items {
		if i.label != "" {
			parts = append(parts, m.styles.accent.Render(i.key)+" "+i.label)
		}
	}
	return strings.Join(parts, "  ")
}

// openCopyMenu opens the menu of things that can be copied. If the cursor is on a command, it copies that at once.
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

	var copied tea.Cmd
	if m.isOnCommand() {
		n.title = "or copy"
		n.optional = true
		copied = m.copyCommand()
		add("c", "", func(*Model) tea.Cmd { return nil }) // out of habit, y is followed by c
	} else if m.answer.nextCommand() >= 0 {
		add("c", "command", (*Model).copyCommand)
	}
	add("p", "link", (*Model).copyReopenCommand)
	if m.answer.finding != nil {
		add("f", "finding", (*Model).copyFinding)
	}
	add("v", "screen", (*Model).copyView)

	m.dialog = n
	return copied
}
