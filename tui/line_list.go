package tui

import (
	"fmt"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A lineList is a prompt that fills the page with statements, each of which leads to its lines in the log.
type lineList struct {
	title    string
	subtitle string
	resize   func(m *Model, step int) tea.Cmd // handles ← and →; may be nil
}

// openList shows a list, with the cursor on the item at index cur.
func (m *Model) openList(l lineList, items []promptItem, cur int) {
	m.openPrompt(promptList)
	p := m.prompt
	p.list = l
	p.allItems, p.items = items, items
	p.cur = min(cur, len(items)-1)
}

// lineItem returns an item that opens a line or, if there is none, the log at a time.
func lineItem(text, source string, line int, at time.Time) promptItem {
	item := promptItem{name: sanitize(text), source: source, line: line, at: at}
	switch {
	case source != "":
		item.run = func(m *Model) tea.Cmd { return m.openLine(source, line) }
	case !at.IsZero():
		item.run = func(m *Model) tea.Cmd { return m.openLogAt(at) }
	}
	return item
}

// timedItem is like lineItem, with the time before the text.
func (m *Model) timedItem(text, source string, line int, at time.Time) promptItem {
	return lineItem(m.formatTime(at)+" "+text, source, line, at)
}

func (m *Model) formatTime(at time.Time) string {
	return m.overallSummary().Clock.At(diagnosis.Time{Time: at})
}

func sortItemsByTime(items []promptItem) {
	slices.SortStableFunc(items, func(a, b promptItem) int { return a.at.Compare(b.at) })
}

// narrowList keeps the items that contain the typed text, in their order. A leading slash only lets the text start
// with a key that would otherwise move or close the list.
func (p *prompt) narrowList() {
	text := strings.ToLower(strings.TrimSpace(strings.TrimPrefix(p.input.Value(), "/")))
	p.items = slices.DeleteFunc(slices.Clone(p.allItems), func(item promptItem) bool {
		return !strings.Contains(strings.ToLower(item.name), text)
	})
	p.cur = min(0, len(p.items)-1)
}

// openListItem opens the selected item. One Esc returns to the list, whatever the item changes.
func (p *prompt) openListItem(m *Model) tea.Cmd {
	if p.cur < 0 || p.cur >= len(p.items) || p.items[p.cur].run == nil {
		return nil
	}
	history := slices.Clone(m.history)
	view := m.view
	filter := m.log.query

	m.prompt = nil
	cmd := p.items[p.cur].run(m)
	m.history = history

	m.pushUndo(func(m *Model) tea.Cmd {
		m.view, m.prompt = view, p
		if m.log.query == filter {
			return nil
		}
		return m.log.applyFilter(m, filter)
	})
	return cmd
}

// drawList renders the items in h rows, the last of which show the selected item in full.
func (p *prompt) drawList(m *Model, w, h int) []string {
	out := []string{m.heading(sanitize(p.list.title), "Enter: open, Esc: close", w)}
	subtitle := textutil.WrapVerbatim(sanitize(p.list.subtitle), w-1)
	for _, line := range subtitle[:min(len(subtitle), h/4)] {
		out = append(out, m.styles.dim.Render(" "+line))
	}
	detailRows := min(7, h/3)
	rows := max(1, h-len(out)-detailRows)
	top := max(0, min(p.cur-rows/2, len(p.items)-rows))
	for i := top; i < top+rows; i++ {
		if i < len(p.items) {
			out = append(out, m.renderRow(p.items[i].name, i == p.cur, w))
		} else {
			out = append(out, "")
		}
	}
	if p.cur >= 0 && p.cur < len(p.items) {
		out = append(out, p.drawSelectedItem(m, w, detailRows)...)
	}
	return append(out, make([]string, max(0, h-len(out)))...)
}

// drawSelectedItem renders the text of the selected item, if its row is too short for it, and its line.
func (p *prompt) drawSelectedItem(m *Model, w, h int) []string {
	item := &p.items[p.cur]
	var lines []string
	if width(item.name) >= w && !item.isQuote {
		lines = textutil.WrapVerbatim(item.name, w-1)
	}
	title := "Selected"
	if item.run == nil {
		title = "No single line shows this"
	}
	if id, ok := m.locate(item.source, item.line); ok {
		e := m.withNames(&m.opt.Log.Events([]uint32{id})[0])
		title = m.formatLocation(e.Source, e.Line) + " " + m.symbols.dot + " " + levelName(e.Level)
		lines = append(lines, wrapAtMost(m.formatMessage(e), w-1, h-1-len(lines))...)
	}
	out := []string{m.heading(title, fmt.Sprintf("%d of %d", p.cur+1, len(p.items)), w)}
	for _, line := range lines {
		out = append(out, " "+line)
	}
	return out
}
