package tui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// showReasoning lists the facts that decided the selected finding. The rest of its evidence is on the Answer page, and
// what merely coincided with it is listed by showChanges.
func (m *Model) showReasoning() tea.Cmd {
	d := m.answer.finding
	a := summary.ForFinding(m.result, d)

	var items []promptItem
	add := func(kind, text, source string, line int) {
		items = append(items, lineItem(fitWidth(kind, len("not checked "))+text, source, line, time.Time{}))
	}
	for _, s := range m.cite().Reasoning(withoutCoincidences(d)) {
		for _, item := range s.Items {
			add(strings.ToLower(cmp.Or(item.Label, s.Label)), item.Text, item.Source, item.Line)
		}
	}
	for _, q := range m.decidingQuotes(a) {
		add("evidence", m.formatTime(q.Time.Time)+" "+describeQuote(q), q.Source, q.Line)
	}
	if a.Members != nil {
		for _, row := range a.Members.Rows {
			add(row.Suffrage, row.Name+": "+row.State, "", 0)
		}
	}
	for _, row := range d.DecidedBy {
		add("decided", row.Says, "", 0)
	}

	m.openList(lineList{title: "Reasoning", subtitle: cmp.Or(a.Cause, a.Headline)}, items, 0)
	return nil
}

// withoutCoincidences returns a copy of d without the changes and new messages that are not known to be related to it.
func withoutCoincidences(d *diagnosis.Diagnosis) *diagnosis.Diagnosis {
	related := *d
	related.Changes = generic.Filter(d.Changes, func(e diagnosis.Evidence) bool { return e.Key })
	related.NewMessages = nil
	return &related
}

// decidingQuotes returns the evidence that a quotes, and any other line that is known to prove something, by time.
func (m *Model) decidingQuotes(a *summary.Answer) []summary.Quote {
	quotes := m.cite().KeyEvidence(a)
	for _, e := range a.Finding.Evidence {
		isQuoted := slices.ContainsFunc(quotes, func(q summary.Quote) bool {
			return q.Source == e.Source && q.Line == e.Line
		})
		if e.Note != "" && !isQuoted && summary.InOccurrence(a.Finding, summary.LineTime(m.result, &e)) {
			quotes = append(quotes, m.cite().Quote(summary.EvidenceLine{Evidence: e}))
		}
	}

	slices.SortStableFunc(quotes, func(x, y summary.Quote) int { return x.Time.Compare(y.Time.Time) })
	return quotes
}

// describeQuote says what a line shows, starting with what it proves.
func describeQuote(q summary.Quote) string {
	text := cmp.Or(q.Label, q.Message.Text)
	if q.Source != "" && q.Node != "" {
		text = q.Node + ": " + text
	}
	if q.Note != "" {
		text = "(" + q.Note + ") " + text
	}
	return text
}
