package summary

import (
	"fmt"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Reasoning returns how d was reached, and the clues, changes and new messages that came with it. It quotes no line
// twice, and none that the caller has quoted.
func (c *Citer) Reasoning(d *diagnosis.Diagnosis, quoted ...Quote) []Section {
	arguments := Section{Kind: KindQuotes, Title: "Reasoning"}
	for _, a := range d.Reasoning {
		item := Item{Label: textutil.Capitalize(Words(a.Kind)), Text: c.Clock.RewriteTimestamps(a.Text)}
		if a.Source != "" {
			item.Source = a.Source
			item.Line = a.Line
			item.See = "See " + c.Location(a.Source, a.Line) + "."
		}
		arguments.add(item)
	}

	changes := Section{Kind: KindQuotes, Title: "Changes shortly before", Label: "Change"}
	for _, e := range d.Changes {
		changes.add(Item{Text: c.DescribeChange(&e), Source: e.Source, Line: e.Line})
	}

	shown := generic.Map(quoted, func(q Quote) diagnosis.Evidence { return q.Evidence })
	clues := Section{Kind: KindQuotes, Title: "Clues", Label: "Clue"}
	for _, e := range d.Clues {
		if hasLine(shown, e) {
			continue
		}
		q := c.Quote(EvidenceLine{Evidence: e})
		clues.add(Item{Text: q.At + " " + q.Location + ": " + q.String(), Source: e.Source, Line: e.Line})
	}

	messages := Section{Kind: KindQuotes, Title: "New messages at the start", Label: "New message"}
	shown = slices.Concat(shown, d.Clues, d.Changes)
	for _, e := range d.NewMessages {
		if hasLine(shown, e) {
			continue
		}
		q := c.Quote(EvidenceLine{Evidence: e})
		text := q.Attribute(ElideMiddleBytes(q.Message.String(), MaxWholeQuote))
		messages.add(Item{Text: q.At + " " + q.Location + ": " + text, Source: e.Source, Line: e.Line})
	}

	return nonEmpty(arguments, clues, changes, messages)
}

func hasLine(lines []diagnosis.Evidence, e diagnosis.Evidence) bool {
	isSame := func(o diagnosis.Evidence) bool { return o.Source == e.Source && o.Line == e.Line }
	return slices.ContainsFunc(lines, isSame)
}

// DescribeChange says what changed before an incident, and whether it is known to be related.
func (c *Citer) DescribeChange(e *diagnosis.Evidence) string {
	text := fmt.Sprintf("%s %s (%s)", c.Clock.At(LineTime(c.r, e)), e.Label, c.Location(e.Source, e.Line))
	if e.Key {
		text += "; related"
	}
	return text + "."
}
