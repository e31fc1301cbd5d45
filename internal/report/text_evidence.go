package report

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/rules"
)

// briefEvidence quotes the n most informative lines of the leading finding. Unless it must be compact, a few lines are
// quoted at greater length.
func (t *textReport) briefEvidence(a *summary.Answer, n int, compact bool) {
	if len(a.Evidence) == 0 {
		return
	}
	lines := slices.Clone(a.Evidence)
	for len(lines) > n {
		lightest := 0
		for i := range lines {
			if lines[i].Weight <= lines[lightest].Weight {
				lightest = i
			}
		}
		lines = slices.Delete(lines, lightest, lightest+1)
	}
	clock := t.cite.Clock
	if clock.Date(lines[0].Time) == clock.Date(lines[len(lines)-1].Time) &&
		strings.Contains(a.Subtitle, clock.Date(lines[0].Time)) {
		clock.Days = false // the status line already shows the day
	}
	rows := make([]summary.Quote, len(lines))
	for i, l := range lines {
		rows[i] = t.briefQuote(l, clock)
	}
	maxLines := 2
	if len(rows) <= 3 && !compact {
		maxLines = 6 - len(rows)
	}
	t.heading("Evidence", "")
	t.evidenceRows(rows, maxLines, a.QuoteContext())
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
	t.evidenceRows(rows, 30, "")
}

// timestampPattern matches the times in a message, which do not make it a different message.
var timestampPattern = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+`)

// incidentalText matches what differs between reports of one error: times, a client's ephemeral port, the count, and
// the parentheses that each hop adds when it wraps the error.
var incidentalText = regexp.MustCompile(timestampPattern.String() + `|:\d{5}\]|\)*( ×[\d,]+)?$`)

// evidenceRows writes rows in aligned columns, each in at most maxLines lines. Fields whose value appears in context
// are quoted with the message.
func (tw *termWriter) evidenceRows(rows []summary.Quote, maxLines int, context string) {
	placeWidth, timeWidth := 0, 0
	for _, r := range rows {
		placeWidth = max(placeWidth, textutil.Width(textutil.Escape(r.Location)))
		timeWidth = max(timeWidth, textutil.Width(r.At))
	}
	placeWidth = min(placeWidth, tw.width/3)
	previous := ""
	previousNote := ""
	firstShown := map[string]string{} // the place of the first row with each shortened quote
	for _, r := range rows {
		lead := "  " + textutil.Pad(textutil.ClipLeft(textutil.Escape(r.Location), placeWidth), placeWidth) + "  "
		if timeWidth > 0 {
			lead += textutil.Pad(r.At, timeWidth) + "  "
		}
		if tw.width-textutil.Width(lead) < 36 {
			tw.line(span{textutil.Clip(lead, tw.width), dim})
			lead = "    "
		}
		room := tw.width - textutil.Width(lead)
		quote := textutil.Escape(strings.ReplaceAll(r.Message.WithFieldsMentionedIn(context), "\n", " "))
		if shape := timestampPattern.ReplaceAllString(quote, ""); shape == previous && textutil.Width(quote) > room {
			quote = "(same message)"
		} else {
			previous = shape
		}
		quote = textutil.Escape(r.Attribute(quote))
		suffix := r.Repeats
		if context != "" {
			quote = rules.CondenseAPIError(quote)
		}
		lines := ShortenKeeping(quote, r.Phrase, func(quote string) []string {
			return wrapAndElideMiddle(dropMiddleCauses(quote, room*maxLines-len(suffix)-room/4), suffix, room, maxLines)
		})
		if brief := context != ""; brief && len(lines) > 1 { // --verbose quotes every error in full
			shown := incidentalText.ReplaceAllString(strings.Join(lines, " "), "")
			if place := firstShown[shown]; place != "" {
				lines = textutil.Wrap("(same error as "+textutil.Escape(place)+")"+suffix, room)
			} else {
				firstShown[shown] = r.Location
			}
		}
		if r.Note == previousNote {
			r.Note = ""
		}
		previousNote = cmp.Or(r.Note, previousNote)
		tw.quotedLines(lead, lines, r.Note)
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

// ShortenKeeping applies shorten, which keeps the end of a text, to a quote. If that loses phrase, the quote is cut off
// after phrase instead, but keeps its last error if that fits.
func ShortenKeeping(quote, phrase string, shorten func(string) []string) []string {
	lines := shorten(quote)
	at := strings.LastIndex(quote, phrase)
	if at < 0 || strings.Contains(strings.Join(lines, " "), phrase) {
		return lines
	}
	head, rest := quote[:at+len(phrase)], quote[at+len(phrase):]
	if last := strings.LastIndex(rest, ": "); last >= 0 {
		if lines = shorten(head + " …" + rest[last+1:]); strings.Contains(strings.Join(lines, " "), phrase) {
			return lines
		}
	}
	return shorten(head + " …")
}

// dropMiddleCauses shortens an error chain ("a: b: c: d") that is wider than width by dropping whole links. It keeps
// as many of the innermost links as fit, and the outermost one or its first words.
func dropMiddleCauses(chain string, width int) string {
	if before, _, has := strings.Cut(chain, " (possibly because of "); has && textutil.Width(chain) > width {
		chain = before + " …" // crypto/x509 appends a guess that is longer than its error
	}
	links := strings.Split(chain, ": ")
	if textutil.Width(chain) <= width || len(links) < 3 {
		return chain
	}
	// The last link may be a mere detail, such as the dates after "certificate has expired", so keep at least two.
	first := len(links) - 2
	tail := func() string { return "… " + strings.Join(links[first:], ": ") }
	for first > 1 && textutil.Width(links[0]+" "+links[first-1]+": "+tail()) <= width {
		first--
	}
	if first == 1 {
		return chain
	}
	if textutil.Width(links[0]+" "+tail()) <= width {
		return links[0] + " " + tail()
	}
	const headWords = 3 // enough to tell the operation
	words := strings.Fields(links[0])
	return strings.Join(words[:throughVerb(words, headWords)], " ") + " " + tail()
}

// throughVerb returns n or, if the first n words stop before their verb, as in "failed to", as many as include it.
func throughVerb(words []string, n int) int {
	beforeVerb := []string{"failed", "unable", "could", "to", "not", "cannot", "while"}
	for n < len(words) && slices.Contains(beforeVerb, words[n-1]) {
		n++
	}
	return min(n, len(words))
}

// wrapAndElideMiddle wraps quote and suffix into at most maxLines lines. It removes words from the middle, because the
// start of a message names the operation and its end names the error.
func wrapAndElideMiddle(quote, suffix string, width, maxLines int) []string {
	if lines := textutil.Wrap(quote+suffix, width); len(lines) <= maxLines {
		return lines
	}
	words := strings.Fields(quote)
	for i := range words {
		words[i] = textutil.Clip(words[i], width)
	}
	head, headWidth := 1, textutil.Width(words[0])
	for head < len(words) && headWidth+1+textutil.Width(words[head]) <= width*maxLines/3 {
		headWidth += 1 + textutil.Width(words[head])
		head++
	}
	// Words that were dropped before are part of the same gap.
	head = throughVerb(words, head)
	gap := slices.Index(words[:len(words)-1], "…")
	if gap > 0 {
		head = min(head, gap)
	}
	// No more than width*maxLines/2 words can fit, which bounds the search.
	for tail := max(head+1, gap+1, len(words)-width*maxLines/2); tail < len(words); tail++ {
		short := strings.Join(words[:head], " ") + " … " + strings.Join(words[tail:], " ")
		if lines := textutil.Wrap(short+suffix, width); len(lines) <= maxLines {
			return lines
		}
	}
	return textutil.Wrap(textutil.Clip(quote, width*maxLines*3/4)+suffix, width)
}
