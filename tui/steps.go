package tui

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/report/summary"
)

// firstStep returns the item index of the first step of the plan, or -1.
func (p *answerPage) firstStep() int {
	return slices.IndexFunc(p.items, func(u answerItem) bool { return u.inPlan })
}

// selectFirstStep moves the cursor to the first step. If the plan does not fit below it, its heading moves to the top.
func (p *answerPage) selectFirstStep() {
	p.cur = p.firstStep()
	p.atInitialCursor = false
	p.scrolled = false

	start, _ := p.cursorLineRange()
	end := start
	for _, u := range p.items {
		if u.inPlan {
			end += len(u.lines)
		}
	}
	if start <= p.top || end >= p.top+p.h {
		p.top = start - 1
	}
}

// nextCommand returns the index of the first item from the cursor on that has or hides a command. If there is none, it
// starts again at the top. It returns -1 if the page has no command.
func (p *answerPage) nextCommand() int {
	hasCommand := func(step summary.Item) bool { return step.Command != "" }
	for n := range p.items {
		i := (p.cur + n) % len(p.items)
		u := &p.items[i]
		hidesCommand := !u.open && slices.ContainsFunc(u.procedure, hasCommand)
		if hidesCommand || hasCommand(u.step) {
			return i
		}
	}
	return -1
}

// isOnCommand reports whether the cursor is on a step with a command.
func (m *Model) isOnCommand() bool {
	u := m.answer.currentItem()
	return onPage(viewAnswer)(m) && u != nil && u.step.Command != ""
}

// copyCommand copies the command under the cursor, or else selects and copies the next one. Either way, it brings the
// command and its warning into view.
func (m *Model) copyCommand() tea.Cmd {
	m.showPage(viewAnswer)
	p := m.answer
	next := p.nextCommand()
	if next < 0 {
		return m.notifyError("this finding has no command; press y, then f to copy the finding")
	}

	p.cur = next
	if p.items[next].folds {
		p.setUnfolded(m, true)
		p.cur = p.nextCommand()
	}

	u := p.currentItem()
	p.atInitialCursor = false
	p.scrolled = false
	p.copiedKey = u.key
	first, _ := p.cursorLineRange()
	p.top = min(p.top, first)

	if u.step.Warning != "" {
		return m.copy("the selected command and its warning", u.step.Paste)
	}
	return m.copy("the selected command", u.step.Paste)
}
