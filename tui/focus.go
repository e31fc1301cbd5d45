package tui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/search/query"
)

// subjectsOfLine returns what the selected line is about, the most specific first: its circuit, the subjects that it
// mentions, and the node that logged it.
func (m *Model) subjectsOfLine() []diagnosis.Subject {
	id, ok := m.locate(m.selected.source, m.selected.line)
	if m.view == viewLog {
		id, ok = m.log.currentID(m), m.log.rowCount(m) > 0
	}
	if !ok {
		return nil
	}
	e := m.opt.Log.Events([]uint32{id})[0]
	var found, own []diagnosis.Subject
	if circuit := m.latest.CircuitIn(e.Text); circuit != "" {
		found = append(found, diagnosis.Subject{Kind: diagnosis.CircuitKind, Name: circuit})
	}
	for _, s := range m.latest.Subjects {
		if s.Logged && s.Name == m.received.NodeOf(e.Source, e.Stream) {
			own = append(own, s)
		} else if query.Mentions(e.Text, s.Words()...) {
			found = append(found, s)
		}
	}
	return append(found, own...)
}

// focusChoices returns an item for each subject, starting with those of the selected line.
func (m *Model) focusChoices() (items []promptItem) {
	listed := map[[2]string]bool{}
	for _, s := range append(m.subjectsOfLine(), m.latest.Subjects...) {
		if key := [2]string{s.Kind, s.Name}; !listed[key] {
			listed[key] = true
			items = append(items, promptItem{
				name: sanitize(m.displayed(s).Name), key: cmp.Or(s.Kind, "node"),
				desc:    sanitize(strings.Join(s.Words()[1:], " ")),
				enabled: true, run: func(m *Model) tea.Cmd { return m.focusOn(s) },
			})
		}
	}
	return items
}

func (m *Model) focusOnLine() tea.Cmd {
	subjects := m.subjectsOfLine()
	if len(subjects) == 0 {
		return m.notifyError("no line is selected; press a to choose by name")
	}
	return m.focusOn(subjects[0])
}

// focusOn filters the log by a subject, and lists its history. The few lines of a circuit are their own history.
func (m *Model) focusOn(s diagnosis.Subject) tea.Cmd {
	m.showPage(viewLog)
	m.log.showDetails, m.log.selecting = false, false
	cmd := m.filterBy(query.About(s))
	if s.Kind == diagnosis.CircuitKind {
		return cmd
	}
	runs := m.latest.Dials(&s)
	dials, tally := m.dialItems(&s, runs)
	shown := m.displayed(s)
	items := slices.Concat(m.incidentItems(shown, runs), m.eventItems(shown), dials)
	sortItemsByTime(items)
	cur := 0
	for i := range items {
		if !items[i].at.After(m.cursorTime) {
			cur = i
		}
	}
	m.openList(lineList{
		title:    cmp.Or(s.Kind, "node") + " " + shown.Name,
		subtitle: tally + " Esc shows all its lines.",
	}, items, cur)
	return cmd
}

// dialItems returns an item for each run of dials, and a sentence that counts them.
func (m *Model) dialItems(s *diagnosis.Subject, runs []diagnosis.DialRun) (items []promptItem, tally string) {
	failed, succeeded := 0, 0
	for _, run := range runs {
		text := plural(run.Dials, "dial")
		if run.Failed {
			failed, succeeded = failed+run.Dials, succeeded+run.Succeeded
			if run.Succeeded > 0 {
				text = textutil.Thousands(run.Dials) + " of " + plural(run.Dials+run.Succeeded, "dial")
			}
			text = m.symbols.critical + " " + text + " failed"
		} else {
			succeeded += run.Dials
			text = "  " + text + " succeeded"
		}
		if run.To.Sub(run.From) >= time.Second {
			text += " until " + m.formatTime(run.To)
		}
		if len(run.Services) > 0 && run.Services[0] != s.Name {
			text += ": " + strings.Join(run.Services, ", ")
		}
		items = append(items, m.timedItem(text, run.Source, run.Line, run.From))
	}
	if len(items) == 0 {
		return nil, "No outcome of a dial is logged."
	}
	return items, "Dials in the logs: " + textutil.Thousands(succeeded) + " succeeded, " + textutil.Thousands(failed) +
		" failed."
}

// incidentItems returns an item for each occurrence of the incidents that concern a subject.
func (m *Model) incidentItems(s *diagnosis.Subject, runs []diagnosis.DialRun) (items []promptItem) {
	for _, d := range summary.Findings(m.result) {
		if !d.Concerns(s) && !slices.ContainsFunc(runs, d.Covers) {
			continue
		}
		headline := summary.ForFinding(m.result, d).Headline
		for _, o := range summary.Spans(m.result, d) {
			item := m.timedItem(m.symbols.incident+" Incident: "+cmp.Or(o.Title, headline), "", 0, o.From.Time)
			item.run = func(m *Model) tea.Cmd {
				m.unseenKey = findingKey(d)
				return m.showPage(viewAnswer)
			}
			items = append(items, item)
		}
	}
	return items
}

// eventItems returns an item for each event of the timeline that happened on a subject or mentions it.
func (m *Model) eventItems(s *diagnosis.Subject) (items []promptItem) {
	for _, e := range m.latest.Events {
		if text := e.Node + ": " + e.What; !e.IsIncident() && query.Mentions(text, s.Name) {
			items = append(items, m.timedItem(m.symbols.bullet+" "+text, e.Source, e.Line, e.Time.Time))
		}
	}
	return items
}
