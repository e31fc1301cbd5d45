package report

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const maxQuoteWidth = summary.MaxWholeQuote

// briefEvidence quotes the n most informative lines of the leading finding.
func (t *textReport) briefEvidence(a *summary.Answer, n int) {
	if len(a.Evidence) == 0 {
		return
	}

	lines := a.WithoutEchoes(a.StrongestEvidence(n))
	t.quoted = lines

	clock := t.cite.Clock
	if clock.Date(lines[0].Time) == clock.Date(lines[len(lines)-1].Time) &&
		strings.Contains(a.Subtitle, clock.Date(lines[0].Time)) {
		clock.Days = false // the status line already shows the day
	}

	rows := make([]summary.Quote, len(lines))
	for i, l := range lines {
		rows[i] = t.briefQuote(l, clock)
	}

	t.heading("Evidence", "")
	t.evidenceRows(rows, maxQuoteWidth, a.QuoteContext())
}

// briefQuote shortens the quote of l for the default output. It names the node only in a source that has several, and
// counts only log lines.
func (t *textReport) briefQuote(l summary.EvidenceLine, clock summary.Clock) summary.Quote {
	q := t.cite.Quote(l)
	q.At = q.Qualify(clock.At(q.Time))
	if !t.cite.SharesSource(&q.Evidence) {
		q.Author = ""
	}
	if q.Source == "" {
		q.Repeats = ""
	}
	return q
}

// maxMessageWidth limits a message in the verbose output.
const maxMessageWidth = 1000

// allEvidence quotes every line of evidence with its fields.
func (t *textReport) allEvidence(all []diagnosis.Evidence) {
	rows := t.cite.FullEvidence(all)
	for i := range rows {
		rows[i].Message = summary.Message{Text: rows[i].Message.Format(maxMessageWidth)}
	}
	t.evidenceRows(rows, maxMessageWidth, "")
}

// timestampPattern matches the times in a message, which do not make it a different message.
var timestampPattern = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+`)

// incidentalText matches what differs between reports of one error: times, a client's ephemeral port, and the
// parentheses that each hop adds when it wraps the error.
var incidentalText = regexp.MustCompile(timestampPattern.String() + `|:\d{5}\]|\)*$`)

// evidenceRows writes rows in aligned columns, each whole unless it is wider than maxWidth. Fields whose value appears
// in context are quoted with the message.
func (t *textReport) evidenceRows(rows []summary.Quote, maxWidth int, context string) {
	rows = slices.Clone(rows)
	placeWidth, timeWidth := 0, 0
	for i := range rows {
		row := &rows[i]
		if textutil.Width(row.Location) > t.width/3 {
			row.Location = t.cite.ShortLocation(row.Source, row.Line, row.Node)
		}
		if width := textutil.Width(textutil.Escape(row.Location)); width <= t.width/2 { // a longer one sticks out
			placeWidth = max(placeWidth, width)
		}
		timeWidth = max(timeWidth, textutil.Width(row.At))
	}

	previous := ""
	previousNote := ""
	firstShown := map[string]string{} // the place of the first row with each long quote
	for _, row := range rows {
		lead := "  " + textutil.Pad(textutil.Escape(row.Location), placeWidth) + "  "
		if timeWidth > 0 {
			lead += textutil.Pad(row.At, timeWidth) + "  "
		}
		const minRoom, indent = 36, "    "
		room := max(1, t.width-textutil.Width(lead))

		quote := textutil.Escape(strings.ReplaceAll(row.Message.WithFieldsMentionedIn(context), "\n", " "))
		if shape := timestampPattern.ReplaceAllString(quote, ""); shape == previous && textutil.Width(quote) > room {
			quote = "(same message)"
		} else {
			previous = shape
		}
		quote = textutil.Escape(row.Attribute(summary.FitQuote(quote, row.Phrase, maxWidth)))

		if brief := context != ""; brief && textutil.Width(quote) > room { // --verbose quotes every error in full
			shown := incidentalText.ReplaceAllString(quote, "")
			if place := firstShown[shown]; place != "" {
				quote = "(same error as " + textutil.Escape(place) + ")"
			} else {
				firstShown[shown] = row.Location
			}
		}

		lines := textutil.Wrap(quote+row.Repeats, room)
		below := textutil.Wrap(quote+row.Repeats, t.width-len(indent))
		if room < minRoom || len(below)+2 < len(lines) {
			t.placeAndTime(lead, &row)
			lead, lines = indent, below
		}

		if row.Note == previousNote {
			row.Note = ""
		}
		previousNote = cmp.Or(row.Note, previousNote)
		t.quotedLines(lead, lines, row.Note)
	}
}

// placeAndTime writes lead, the place and time of q, above the quote. A place is never cut, so that it can be
// pasted into zlog explain.
func (tw *termWriter) placeAndTime(lead string, q *summary.Quote) {
	lead = strings.TrimRight(lead, " ")
	if textutil.Width(lead) <= tw.width {
		tw.line(span{lead, dim})
		return
	}
	for _, part := range []string{q.Location, q.At} {
		if part != "" {
			tw.wrapped(indentBy(2), part, dim)
		}
	}
}

// quotedLines writes the lines of one quote after its place and time. A note follows on the last line if it fits.
func (tw *termWriter) quotedLines(lead string, lines []string, note string) {
	if note != "" {
		note = "← " + textutil.Escape(note)
	}

	for i, l := range lines {
		if i == len(lines)-1 && note != "" && textutil.Width(lead+l+"  "+note) <= tw.width {
			tw.line(span{lead, dim}, span{l, plain}, span{"  " + note, cyan})
			return
		}
		tw.line(span{lead, dim}, span{l, plain})
		lead = strings.Repeat(" ", textutil.Width(lead))
	}

	if note != "" {
		tw.wrapped(span{lead, dim}, note, cyan)
	}
}
