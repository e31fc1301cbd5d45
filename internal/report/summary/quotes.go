package summary

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A Quote is a line of evidence as it is shown. Its texts are not escaped.
//
//	ctrl2.log:49  19:32:20  applying log resulted in error (index=11) ×3
type Quote struct {
	EvidenceLine
	Location string // empty for an event that has no line
	At       string
	Author   string // the node that wrote the line, unless that is obvious
	Message  Message
	Repeats  string // follows the message, as in " ×3 through 19:32:25"
}

// Attribute returns text, a form of the message, after its author.
func (q Quote) Attribute(text string) string { return join(": ", q.Author, text) }

// Annotate returns text with the author, the count and what the line proves.
func (q Quote) Annotate(text string) string {
	return join(" ← ", q.Attribute(text)+q.Repeats, q.Note)
}

// String returns the whole message, annotated.
func (q Quote) String() string { return q.Annotate(q.Message.String()) }

// Quote returns l with its time to the second, on the common clock.
func (c *Citer) Quote(l EvidenceLine) Quote {
	l = l.corrected(c.r)
	q := Quote{EvidenceLine: l, At: l.Qualify(c.Clock.At(l.Time)), Repeats: CountSuffix(l.Count)}
	q.Location = c.Location(l.Source, l.Line)
	q.Message = ParseMessage(l.Text)
	if l.Text == "" {
		q.Message.Text = cmp.Or(l.Description, l.Label)
	}

	named := strings.Contains(c.Source(l.Source), l.Node) && !c.SharesSource(&l.Evidence)
	if l.Source != "" && len(c.r.Nodes) > 1 && !named {
		q.Author = l.Node
	}
	return q
}

// SharesSource reports whether another node also wrote to the source of e.
func (c *Citer) SharesSource(e *diagnosis.Evidence) bool {
	return slices.ContainsFunc(c.r.Nodes,
		func(n diagnosis.Node) bool { return n.Name != e.Node && slices.Contains(n.Sources, e.Source) })
}

// KeyEvidence quotes the evidence of a.
func (c *Citer) KeyEvidence(a *Answer) (quotes []Quote) {
	for _, l := range a.Evidence {
		quotes = append(quotes, c.Quote(l))
	}
	return quotes
}

// FullEvidence quotes lines in order, with their exact times on the common clock. A time that was corrected is also
// given as it was logged.
func (c *Citer) FullEvidence(lines []diagnosis.Evidence) (quotes []Quote) {
	for _, e := range lines {
		q := c.Quote(EvidenceLine{Evidence: e})
		q.At = e.Qualify(c.Time(q.Time))
		q.Repeats = c.Clock.asLogged(&q.EvidenceLine) + q.Repeats + c.Clock.lastRepeat(&q.Evidence)
		quotes = append(quotes, q)
	}

	slices.SortStableFunc(quotes, func(a, b Quote) int {
		if a.Time.IsZero() || b.Time.IsZero() {
			return 0
		}
		byTime := a.Time.Compare(b.Time.Time)
		if byTime == 0 && a.Source == b.Source {
			return cmp.Compare(a.Line, b.Line)
		}
		return byTime
	})
	return quotes
}

// UnknownErrors quotes the errors in a that match no rule.
func (c *Citer) UnknownErrors(a *Answer) (quotes []Quote) {
	for _, u := range a.Unrecognized {
		if u.Level != "warning" {
			quotes = append(quotes, c.QuoteUnknown(&u))
		}
	}
	return quotes
}

// QuoteUnknown quotes the example of u.
func (c *Citer) QuoteUnknown(u *diagnosis.Unknown) Quote {
	e := diagnosis.Evidence{Source: u.Source, Line: u.Line, Time: u.First, Text: u.Text, Count: u.Count}
	return c.Quote(EvidenceLine{Evidence: e})
}

// QuoteContext returns the text whose words decide which fields a short quote keeps. a must have a finding.
func (a *Answer) QuoteContext() string {
	return a.Headline + " " + a.Explanation + " " + strings.Join(a.Finding.Nodes, " ")
}

// An Event is an entry in the list of key events. Location is empty if no line shows it.
type Event struct{ At, Node, What, Location string }

// Events returns the key events in time order.
func (c *Citer) Events() (events []Event) {
	for _, m := range c.r.Events {
		what := m.What + CountSuffix(m.Count)
		events = append(events, Event{c.Time(m.Time), m.Node, what, c.Location(m.Source, m.Line)})
	}
	return events
}

// EventsNote says where to find the events beyond the number shown, or returns "" if there are none.
func (c *Citer) EventsNote(shown int) string {
	n := len(c.r.Events) + c.r.OmittedEvents - shown
	if n == 0 {
		return ""
	}
	return "Run zlog timeline for at least " + textutil.Count(n, "more event", "more events") + "."
}
