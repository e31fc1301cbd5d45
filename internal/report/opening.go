package report

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const (
	maxOpeningProse = 700 // bytes of one paragraph
	maxOpeningItems = 5   // of the versions, the other incidents or the limits
)

// writeOpening writes the summary that opens every ticket: the leading incident with its evidence and impact, the
// versions, and the observations against which the reader can check it.
func (m *markdownBuilder) writeOpening(r *diagnosis.Result) {
	a := summary.ForResult(r)
	evidence := issueEvidence(r, a)
	if a.CountsIncidents() {
		lead := a.About(r, a.Finding)
		a.Headline, a.Subtitle = lead.Headline, lead.Subtitle
	}

	m.writeHeadline(r, a)
	m.writeLabeled("Versions", versionGroups(r.Nodes), " · ")
	m.writeParagraphs(a.Shorten(cmp.Or(a.Cause, a.Explanation), maxOpeningProse))

	var block strings.Builder
	for _, q := range evidence {
		q.Repeats += lastTime(m.cite, q.Time, q.Last)
		block.WriteString(issueQuote(q, a.QuoteContext()))
	}
	for _, u := range a.Unrecognized[:min(len(a.Unrecognized), maxOpeningItems)] {
		q := m.cite.QuoteUnknown(&u)
		q.Repeats += lastTime(m.cite, q.Time, summary.LineTime(r, &diagnosis.Evidence{Source: u.Source, Time: u.Last}))
		q.Note = "not recognized"
		evidence = append(evidence, q)
		block.WriteString(issueQuote(q, ""))
	}
	if block.Len() > 0 {
		m.writeCodeBlock(block.String(), "", "text")
	}

	if d := a.Finding; d != nil {
		if impact := cmp.Or(a.Impact, summary.ImpactStatement(d), listImpact(d)); impact != "" {
			m.writeLabeled("Impact", []string{impact}, "")
		}
		m.writeParagraphs(failingDial(r, d).String())
		m.writeTurns(a.TurnsBelowHeadline())
		m.writeMembers(a.Members)
	}

	changes, messages, states := observedLists(r, m.cite, evidence)
	for _, list := range []observedList{changes, messages, states, otherIncidents(a)} {
		m.writeObserved(list)
	}
	m.writeLabeled("Limits", a.Limitations, " ")
	if r.Redaction != nil && slices.Contains([]string{"standard", "strict"}, r.Redaction.Mode) {
		m.writeParagraphs(strings.TrimSpace("Names of the form service-N or identity-N are aliases. " +
			"Please use them unchanged in replies. " + addressOwners(r, m.b.String())))
	}
	m.printf("%s\n\n", provenanceLine(r))
}

func otherIncidents(a *summary.Answer) observedList {
	list := observedList{Title: "Other incidents"}
	for _, row := range a.Rows {
		switch {
		case row.Finding == a.Finding:
		case len(list.Entries) == maxOpeningItems:
			list.Omitted++
		default:
			title := summary.ElideMiddleBytes(row.Title, maxObservedBytes)
			when := statusEmoji[row.Status] + " " + row.When
			list.Entries = append(list.Entries, observedEntry{Lead: when, Text: title})
		}
	}
	return list
}

// writeLabeled writes the first few items, if there are any, as one paragraph.
func (m *markdownBuilder) writeLabeled(label string, items []string, separator string) {
	items, note := summary.Limit(items, maxOpeningItems, strings.ToLower(label))
	var texts []string
	for _, item := range append(slices.Clip(items), note) {
		if item != "" {
			texts = append(texts, escapeProse(summary.ElideMiddleBytes(item, maxOpeningProse)))
		}
	}
	if len(texts) > 0 {
		m.printf("**%s:** %s\n\n", label, strings.Join(texts, separator))
	}
}

func (m *markdownBuilder) writeObserved(l observedList) {
	if len(l.Entries) == 0 {
		return
	}
	if l.Omitted > 0 {
		l.Title += " (" + l.OmittedNote() + ")"
	}
	m.printf("### %s\n%s\n", l.Title, strings.Join(l.markdown(), ""))
}
