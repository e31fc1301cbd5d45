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

// writeOpening writes the summary that opens every ticket: the leading incident with its evidence and impact, and the
// versions. It returns the lines that it quotes.
func (m *markdownBuilder) writeOpening(r *diagnosis.Result) []summary.Quote {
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
	return evidence
}

// writeObservations writes the lists against which the reader can check the opening, and what limits both.
func (m *markdownBuilder) writeObservations(r *diagnosis.Result, quoted []summary.Quote) {
	a := summary.ForResult(r)
	changes, messages, states := observedLists(r, m.cite, quoted)
	m.writeObserved(changes)
	m.writeObserved(messages)
	m.writeObserved(otherIncidents(a))
	if len(states.Entries) > 0 {
		m.printf("<details><summary>%s</summary>\n\n%s\n</details>\n\n", states.Title, states.markdownList())
	}
	m.writeLabeled("Limits", a.Limitations, " ")
	if hasAliases(r) {
		m.writeParagraphs(strings.TrimSpace("Names of the form service-N or identity-N are aliases. " +
			"Please use them unchanged in replies. " + addressOwners(r, m.b.String())))
	}
	m.printf("%s\n\n", provenanceLine(r))
}

func hasAliases(r *diagnosis.Result) bool {
	return r.Redaction != nil && slices.Contains([]string{"standard", "strict"}, r.Redaction.Mode) &&
		slices.ContainsFunc(r.Redaction.Classes, func(c diagnosis.ClassCount) bool { return c.Count > 0 })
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
			list.Entries = append(list.Entries, observedEntry{Time: when, Text: title})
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
	if len(l.Entries) > 0 {
		m.printf("### %s\n%s\n", l.Title, l.markdownList())
	}
}

// markdownList returns the items of l, and one for those that it omits.
func (l observedList) markdownList() string {
	items := l.markdown()
	if l.Omitted > 0 {
		items = append(items, "- "+l.OmittedNote()+"\n")
	}
	return strings.Join(items, "")
}
