package timefmt

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// timeOrQuotation matches a quotation, a timestamp that states its zone, or else a time in one of the layouts. The
// groups are its date, its day, its time of day and the name of its zone.
var timeOrQuotation = regexp.MustCompile("`[^`]*`|\"[^\"]*\"|“[^”]*”|\\B'[^']*'\\B|" +
	`\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z| ?[+-]\d\d:?\d\d)|` +
	`\b(?:(\d{4}-\d\d-\d\d) |(\d\d? (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)) )?` +
	`((?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d)?)( UTC)?\b`)

// findTimes returns the offsets of the groups of timeOrQuotation for each time in text that is outside quotations, and
// no part of an address or of a longer word.
func findTimes(text string) (found [][]int) {
	if !strings.Contains(text, ":") {
		return nil
	}
	for _, m := range timeOrQuotation.FindAllStringSubmatchIndex(text, -1) {
		before, after := text[:m[0]], text[m[1]:]
		previous, _ := utf8.DecodeLastRuneInString(before)
		startsWord := before == "" || strings.ContainsRune(" (\n≥", previous)
		if m[6] >= 0 && startsWord && !continuesWord.MatchString(after[:min(len(after), 2)]) {
			found = append(found, m)
		}
	}
	return found
}

var continuesWord = regexp.MustCompile(`^[:./-]\w`)

// HasTime reports whether a text has a time that does not name its zone.
func HasTime(text string) bool { return endOfLastTime(text) > 0 }

// WithLabel returns text with the label of a zone after its last time.
func WithLabel(text, label string) string {
	if end := endOfLastTime(text); end > 0 && label != "" {
		return text[:end] + " " + label + text[end:]
	}
	return text
}

func endOfLastTime(text string) (end int) {
	for _, m := range findTimes(text) {
		if m[8] < 0 {
			end = m[1]
		}
	}
	return end
}

// A Context is what some sentences are about.
type Context struct {
	// Times supplies the date of a time that has none, which matters if the clocks change. The closest one counts.
	Times []time.Time
	// Quoted is log text that the sentences may repeat without quotation marks.
	Quoted []string
	// Names are those of services, identities, nodes and files, such as "Backup 02:30".
	Names []string
}

// quotes reports whether the time in text[start:end] comes from a log or is part of a name.
func (c Context) quotes(text string, start, end int) bool {
	const contextBytes = 12
	hasPhrase := func(line string) bool { return strings.Contains(line, text[max(0, start-contextBytes):end]) }
	coversTime := func(name string) bool {
		from, to := max(0, end-len(name)), min(len(text), start+len(name))
		return len(name) > end-start && strings.Contains(text[from:to], name)
	}
	return start > 0 && slices.ContainsFunc(c.Quoted, hasPhrase) || slices.ContainsFunc(c.Names, coversTime)
}

// Convert rewrites the UTC times in some sentences in z, and leaves log text alone. It calls getContext only if there
// are such times.
func (z Zone) Convert(text string, getContext func() Context) string {
	found := findTimes(text)
	if z.location == nil || found == nil {
		return text
	}
	context := getContext()

	var out strings.Builder
	done := 0
	for _, m := range found {
		layout := Minute
		if m[7]-m[6] > len(Minute) {
			layout = Second
		}
		switch {
		case m[2] >= 0:
			layout = Date + " " + layout
		case m[4] >= 0:
			layout = Day + " " + layout
		}

		t, err := time.Parse(layout, text[m[0]:m[7]])
		if err == nil && m[2] < 0 {
			t = complete(t, m[4] >= 0, context.Times)
		}
		if err != nil || !HasDate(t) || context.quotes(text, m[0], m[7]) {
			continue
		}

		out.WriteString(text[done:m[0]] + z.Format(t, layout))
		if m[8] >= 0 {
			out.WriteString(" " + z.Label(t))
		} else if m[2] >= 0 { // so that nothing takes it for UTC and converts it again
			out.WriteString(z.Format(t, "-07:00"))
		}
		done = m[1]
	}
	return out.String() + text[done:]
}

// complete gives t the year and, unless hasDay is set, the day that bring it closest to one of the related times.
func complete(t time.Time, hasDay bool, related []time.Time) (best time.Time) {
	var least time.Duration
	for _, near := range related {
		for step := -1; step <= 1; step++ {
			candidate := near.UTC().Truncate(day).AddDate(0, 0, step).Add(t.Sub(t.Truncate(day)))
			if hasDay {
				candidate = t.AddDate(near.UTC().Year()+step, 0, 0)
			}
			if distance := candidate.Sub(near).Abs(); HasDate(near) && (best.IsZero() || distance < least) {
				best, least = candidate, distance
			}
		}
	}
	return best
}
