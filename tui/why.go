package tui

import (
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// showReasoning lists why zlog believes the selected finding.
func (m *Model) showReasoning() tea.Cmd {
	d := m.answer.finding
	var items []promptItem
	add := func(kind, text, source string, line int) {
		items = append(items, lineItem(fitWidth(kind, len("not checked "))+text, source, line, time.Time{}))
	}
	for _, a := range d.Reasoning {
		text := m.overallSummary().Clock.RewriteTimestamps(a.Text)
		add(summary.Words(a.Kind), text, a.Source, a.Line)
	}
	quote := func(kind string, lines []diagnosis.Evidence) {
		for _, e := range lines {
			text := e.Label
			if id, ok := m.locate(e.Source, e.Line); ok && text == "" {
				text = qualifiedMessage(m.withNames(&m.opt.Log.Events([]uint32{id})[0]))
			}
			add(kind, m.formatTime(e.Time.Time)+" "+e.Node+": "+text, e.Source, e.Line)
		}
	}
	quote("change", d.Changes)
	quote("new message", d.NewMessages)
	quote("evidence", d.Evidence)
	m.openList(lineList{title: "Reasoning", subtitle: summary.ForFinding(m.result, d).Headline}, items, 0)
	return nil
}
