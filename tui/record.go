package tui

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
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
		s.lines = append(s.lines, textutil.WrapVerbatim(part, w)...)
	}
	return s.lines
}
