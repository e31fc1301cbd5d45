package tui

import (
	"fmt"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// minPlaceWidth is the page width from which a quote shows its file and line.
const minPlaceWidth = 60

func (c *chainBuilder) answerOf(l *chainLink) *summary.Answer {
	if c.answers[l] == nil {
		c.answers[l] = c.m.summaryOf(l.finding)
	}
	return c.answers[l]
}

// quotesOf returns the most informative evidence of l, or all of it after Space is pressed.
func (c *chainBuilder) quotesOf(l *chainLink) []summary.Quote {
	if c.page.showAllEvidence {
		return c.m.cite().FullEvidence(c.evidenceOf(l))
	}
	if l != c.root {
		return c.m.cite().KeyEvidence(c.answerOf(l))
	}
	var rows []summary.Quote
	a := c.answerOf(l)
	lines := a.ShortenProof(a.StrongestEvidence(c.size.quotes), c.cut)
	for _, line := range lines {
		if !line.Recovery || len(lines) <= c.size.quotes { // a small page needs the room for the cause
			rows = append(rows, c.m.cite().Quote(line))
		}
	}
	return rows
}

// evidenceOf returns the evidence of l, without that of its other occurrences.
func (c *chainBuilder) evidenceOf(l *chainLink) (rows []diagnosis.Evidence) {
	for _, e := range l.finding.Evidence {
		hasOneOccurrence := l == c.root && len(l.finding.Occurrences) < 2
		if hasOneOccurrence || summary.InOccurrence(l.finding, summary.LineTime(c.m.result, &e)) {
			rows = append(rows, e)
		}
	}
	return rows
}

// addQuotes adds the evidence of l in aligned columns after indent. parent is the key of the row that folds it.
func (c *chainBuilder) addQuotes(l *chainLink, indent, parent string) {
	rows := c.quotesOf(l)
	places := make([]string, len(rows))
	times := make([]string, len(rows))
	var placeWidth, timeWidth int
	for i, q := range rows {
		if q.Source != "" && c.w >= minPlaceWidth {
			places[i] = truncateLeft(sanitize(q.Location), c.w/4) + "  "
		}
		if q.Source != "" && len(c.m.result.Nodes) > 1 && !strings.Contains(places[i], q.Node) { // cut off
			rows[i].Author = q.Node
		}
		times[i] = q.Qualify(c.clock.At(q.Time))
		placeWidth = max(placeWidth, width(places[i]))
		timeWidth = max(timeWidth, width(times[i]))
	}

	context := c.answerOf(l).QuoteContext()
	heaviest := -1
	note := "" // of the last quote that has one, which the next does not repeat
	for i := range rows {
		q := &rows[i]
		key := fmt.Sprint("line ", q.Source, ":", q.Line, " ", q.Time.UnixNano())
		if l != c.root { // an effect may cite the same line as its cause
			key += parent
		} else if q.Weight > heaviest && !q.Recovery && !c.page.showAllEvidence {
			heaviest = q.Weight
			c.page.bestEvidenceKey = key
		}

		if q.Note == note {
			q.Note = ""
		} else if q.Note != "" {
			note = q.Note
		}

		lead := indent + fitWidth(places[i], placeWidth) + fitWidth(times[i], timeWidth) + "  "
		u := answerItem{key: key, parent: parent, time: q.Time, source: q.Source, line: q.Line}
		u.ignorePattern = l.finding.ID
		u.lines = c.formatQuote(q, lead, indent, context)
		c.add(u)
	}
}

// formatQuote lays out a whole message beside lead or, if that takes fewer lines, below it. Fields whose value appears
// in context are quoted with the message.
func (c *chainBuilder) formatQuote(q *summary.Quote, lead, indent, context string) []string {
	text := summary.FitQuote(q.Message.WithFieldsMentionedIn(context), q.Phrase, summary.MaxWholeQuote)
	text = sanitize(q.Attribute(text)) + q.Repeats
	margin := width(lead)
	rows := c.wrapQuote(text, q.Note, c.w-1-margin)
	if below := c.wrapQuote(text, q.Note, c.w-3-width(indent)); 1+len(below) < len(rows) {
		rows = append([]string{""}, below...)
		margin = width(indent) + 2
	}

	for i := range rows {
		rows[i] = c.m.styles.dim.Render(lead) + rows[i]
		lead = fitWidth(indent, margin)
	}
	return rows
}

// wrapQuote wraps a message, followed by the note that says what it proves, into lines of w cells.
func (c *chainBuilder) wrapQuote(text, note string, w int) []string {
	rows := textutil.WrapVerbatim(text, w)
	if len(rows) == 0 {
		rows = []string{""}
	}
	if note == "" {
		return rows
	}
	note = "← " + sanitize(note)
	if last := len(rows) - 1; width(rows[last]+"  "+note) <= w {
		rows[last] += "  " + c.m.styles.accent.Render(note)
		return rows
	}
	for _, l := range textutil.WrapVerbatim(note, w) {
		rows = append(rows, c.m.styles.accent.Render(l))
	}
	return rows
}
