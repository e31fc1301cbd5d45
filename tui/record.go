package tui

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// errorFields lists the fields that hold the reason for a failure.
var errorFields = []string{"error", "err", "reason", "cause"}

// formatMessage formats a record on one line: the message, its error, then the other fields.
func (m *Model) formatMessage(e *event.Event) string {
	var errs, rest strings.Builder
	for _, f := range e.Fields {
		key := "  " + sanitize(f.Key) + "="
		if slices.Contains(errorFields, f.Key) {
			errs.WriteString(key + sanitize(truncateBytes(f.Value, 8<<10)))
		} else if f.Key != "_context" && f.Key != "_channels" {
			rest.WriteString(key + sanitize(truncateBytes(f.Value, 400)))
		}
	}
	return qualifiedMessage(e) + errs.String() + rest.String()
}

// qualifiedMessage returns the message of e. A message of one word gets the name of the function that logged it,
// because next to a node's name it would read as a statement about the node.
func qualifiedMessage(e *event.Event) string {
	if e.Func == "" || e.Msg == "" || strings.Contains(e.Msg, " ") {
		return sanitize(e.Msg)
	}
	return sanitize(path.Base(e.Func) + ": " + e.Msg)
}

// fitMessage formats a record for a row of w cells. A failure that is too long gives up its other fields, and then the
// middle of its error chain, because the end names the cause. Any other record loses its end.
func (m *Model) fitMessage(e *event.Event, w int) string {
	text := qualifiedMessage(e)
	i := slices.IndexFunc(e.Fields, func(f event.Field) bool {
		return f.Value != "" && slices.Contains(errorFields, f.Key)
	})
	if i >= 0 {
		text += "  " + e.Fields[i].Key + "=" + sanitize(truncateBytes(e.Fields[i].Value, 8<<10))
	}
	isFailure := i >= 0 || e.Level >= event.LevelWarning
	if !isFailure || width(text) <= w || w < minWrapWidth {
		return truncate(m.formatMessage(e), w)
	}
	return fitErrorChain(text, w)
}

// chainSeparator matches what precedes the next error in a chain.
var chainSeparator = regexp.MustCompile(`: |\b(?:` + strings.Join(errorFields, "|") + `)=`)

// fitErrorChain shortens a chain of errors to w cells. It keeps the start of the message, which says what failed, and
// as many of the last errors as fit. Each part starts where an error or its address does, because leaving out the first
// words of an error could reverse its meaning.
func fitErrorChain(text string, w int) string {
	const gap = " … "
	separators := chainSeparator.FindAllStringIndex(text, maxChainErrors)
	if width(text) <= w || len(separators) == 0 {
		return truncate(text, w)
	}

	message := strings.TrimSpace(text[:separators[0][0]])
	cause := strings.TrimSpace(text[separators[len(separators)-1][1]:])
	head := firstWords(message, max(w-width(gap+cause), w*2/5))
	room := w - width(head+gap)

	tail := cause
	var starts []int
	for _, at := range separators {
		starts = append(starts, at[1])
	}
	for _, at := range addressWord.FindAllStringIndex(text, maxChainErrors) {
		starts = append(starts, at[0])
	}
	for _, start := range starts {
		longer := strings.TrimSpace(text[start:])
		if start > len(head) && len(longer) > len(tail) && width(longer) <= room {
			tail = longer
		}
	}
	return head + gap + truncate(tail, room)
}

// firstWords returns the words at the start of text that fit in w cells, or as much of the first word as fits.
func firstWords(text string, w int) string {
	if width(text) <= w {
		return text
	}

	start := ansi.Truncate(text, w+1, "")
	if space := strings.LastIndexByte(start, ' '); space > w/2 {
		return strings.TrimRight(start[:space], " ,;")
	}
	return ansi.Truncate(text, w, "")
}

// addressWord matches a host and port, with any scheme, as in "read tcp 10.0.0.7:41022->10.0.1.4:3022: read: EOF".
var addressWord = regexp.MustCompile(`(?:[a-z]+:/*)?(?:[\w.-]*[a-zA-Z.][\w-]*|\[[\da-f:]+\]):\d+\b`)

// maxChainErrors bounds the work on a very long line.
const maxChainErrors = 32

func truncateBytes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return s[:n] + "…"
}

// recordDetailLines renders the detail view of e: its message, fields, explanation, origin and raw text.
func (m *Model) recordDetailLines(e *event.Event, id uint32, w int) []string {
	s := &labeledText{m: m, w: w, indent: 11}
	for _, f := range e.Fields {
		s.indent = max(s.indent, min(width(sanitize(f.Key))+2, 17))
	}

	plain := m.styles.plain.Render
	level := m.styles.level(e.Level).Render(levelName(e.Level))
	head := m.formatTimestamp(m.opt.Log.CorrectedTime(id)) + "  " + m.nodeName(e.Source, e.Stream) + "  " + level
	if e.Untimed {
		head = "after " + head
	}
	s.lines = append(s.lines, " "+head)

	s.addParagraph("Clock", m.describeCorrection(id), plain)
	s.addParagraph("Message", truncateBytes(e.Msg, 16<<10), m.styles.plain.Render)
	for _, f := range e.Fields {
		k := sanitize(f.Key)
		if width(k)+1 < s.indent {
			s.addParagraph(k, truncateBytes(f.Value, 8<<10), plain)
		} else {
			s.lines = append(s.lines, m.styles.accent.Render(truncate(" "+k, w)))
			s.addParagraph("", truncateBytes(f.Value, 8<<10), plain)
		}
	}

	k := m.cachedMeaning(id, e)
	for _, t := range m.explanationParts(e, k) {
		s.addParagraph(t.label, t.text, t.style)
	}

	s.addParagraph("Rule", k.ID, m.styles.dim.Render)
	if e.Func != "" || e.File != "" {
		s.addParagraph("Code", strings.TrimSpace(e.Func+"  "+e.File), m.styles.dim.Render)
	}
	where := m.sourceLabel(e.Source) + ":" + strconv.Itoa(e.Line)
	if e.Lines > 1 {
		where += fmt.Sprintf(" (%d lines)", e.Lines)
	}
	if host := diagnosis.StreamHost(e.Stream); host != "" {
		where += ", stream " + sanitize(host)
	}
	s.addParagraph("Line", where, m.styles.dim.Render)
	if e.Cut > 0 {
		s.addParagraph("Truncated", plural(e.Cut, "byte")+" omitted", m.styles.warning.Render)
	}

	s.lines = append(s.lines, "", m.heading("Raw line", "", w))
	for _, part := range sanitizeLines(truncateBytes(strings.TrimRight(e.Text, "\n"), 64<<10)) {
		s.lines = append(s.lines, wrap(part, w)...)
	}
	return s.lines
}
