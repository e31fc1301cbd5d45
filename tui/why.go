package tui

import (
	"cmp"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/report/summary"
)

// showReasoning lists why zlog believes the selected finding.
func (m *Model) showReasoning() tea.Cmd {
	d := m.answer.finding
	var items []promptItem
	add := func(kind, text, source string, line int) {
		items = append(items, lineItem(fitWidth(kind, len("not checked "))+text, source, line, time.Time{}))
	}
	for _, s := range m.cite().Reasoning(d) {
		for _, item := range s.Items {
			add(strings.ToLower(cmp.Or(item.Label, s.Label)), item.Text, item.Source, item.Line)
		}
	}
	for _, q := range m.cite().FullEvidence(d.Evidence) {
		add("evidence", m.formatTime(q.Time.Time)+" "+q.Node+": "+cmp.Or(q.Label, q.Message.Text), q.Source, q.Line)
	}
	m.openList(lineList{title: "Reasoning", subtitle: summary.ForFinding(m.result, d).Headline}, items, 0)
	return nil
}
