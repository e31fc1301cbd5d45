package tui

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const factLabelWidth = 11

var statusWords = map[diagnosis.Status]string{diagnosis.Ongoing: "ongoing", diagnosis.Resolved: "resolved"}

// An incidentFact is one property of an incident. What is empty if the logs do not show it.
type incidentFact struct {
	label string
	diagnosis.Moment
}

// compareIncidents shows the facts in which two incidents differ, those that they share, and the events around each.
func (m *Model) compareIncidents(x, y *diagnosis.Diagnosis) tea.Cmd {
	var facts []eventPair
	left, right := m.factsOf(x), m.factsOf(y)
	for i := range left {
		if a, b := &left[i].Moment, &right[i].Moment; a.What != "" || b.What != "" {
			a.What, b.What = cmp.Or(a.What, "(unknown)"), cmp.Or(b.What, "(unknown)")
			facts = append(facts, eventPair{a, b, left[i].label})
		}
	}
	slices.SortStableFunc(facts, func(p, q eventPair) int {
		return generic.Btoi(p.a.What == p.b.What) - generic.Btoi(q.a.What == q.b.What)
	})

	a, b := m.incidentEvents(x), m.incidentEvents(y)
	xFrom, xTo := latestOccurrenceRange(x)
	yFrom, yTo := latestOccurrenceRange(y)
	if overlap := !xFrom.After(yTo) && !yFrom.After(xTo); overlap { // each event would be compared with itself
		a.events, b.events = nil, nil
	}
	return m.openCompareView(a, b, facts...)
}

// factsOf returns the same properties, in the same order, for any incident.
func (m *Model) factsOf(d *diagnosis.Diagnosis) []incidentFact {
	a := m.summaryOf(d)
	impact := cmp.Or(d.Impact, &diagnosis.Impact{})
	fact := func(label string, values ...string) incidentFact {
		return incidentFact{label, diagnosis.Moment{What: strings.Join(slices.Sorted(slices.Values(values)), ", ")}}
	}

	evidence, lasted := fact("Evidence"), fact("Lasted")
	if lines := a.DecidingFirst(a.Evidence); len(lines) > 0 {
		q := m.cite().Quote(lines[0])
		evidence.What = q.Message.String()
		evidence.Source, evidence.Line = q.Source, q.Line
	}
	if from, to := latestOccurrenceRange(d); d.Status == diagnosis.Resolved && to.After(from) {
		lasted.What = textutil.Duration(to.Sub(from))
	}

	return []incidentFact{
		fact("Incident", summary.Title(d)), fact("At fault", d.Place...), evidence,
		fact("Began", a.Clock.At(incidentStart(d))), lasted, fact("Status", statusWords[d.Status]),
		fact("Services", impact.Services...), fact("Clients", impact.Clients...), fact("Nodes", d.Nodes...),
		fact("Severity", string(d.Severity)), fact("Rule", d.Label()),
	}
}

// drawFact renders both sides of a fact at the full width w.
func (m *Model) drawFact(q *eventPair, w int) []string {
	out := []string{m.heading(q.fact, "d: next difference", w)}
	add := func(label, text string) {
		for _, l := range wrapAtMost(sanitize(text), w-factLabelWidth-2, 2) {
			out = append(out, " "+m.styles.accent.Render(fitWidth(label, factLabelWidth))+l)
			label = ""
		}
	}
	add("Left", q.a.What)
	add("Right", q.b.What)
	return out
}
