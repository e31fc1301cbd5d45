package tui

import (
	"fmt"
	"strconv"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

func itoa(n int) string { return strconv.Itoa(n) }

// message is what a record says in one line: the message, then its data, and of that first why something failed: a row may end soon.
func (m *Model) message(e *event.Event) string {
	var why, rest strings.Builder
	for _, f := range e.Fields {
		switch f.Key {
		case "_context", "_channels":
			continue
		case "error", "err", "reason", "cause":
			why.WriteString("  " + clean(f.Key) + "=" + clean(clip(f.Value, 400)))
		default:
			rest.WriteString("  " + clean(f.Key) + "=" + clean(clip(f.Value, 400)))
		}
	}
	return clean(e.Msg) + why.String() + rest.String()
}

func clip(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return s[:n] + "…"
}

// recordLines shows a whole record: what it says, its data, all that is known of it, where it comes from.
func (m *Model) recordLines(e *event.Event, w int) []string {
	s := &sheet{m: m, w: w, ind: 11}
	for _, f := range e.Fields {
		s.ind = max(s.ind, min(width(clean(f.Key))+2, 17))
	}
	plain := m.st.plain.Render
	head := full(e.Time) + "  " + m.node(e.Source, e.Stream) + "  " + m.st.level(e.Level).Render(levelName(e.Level))
	s.lines = append(s.lines, " "+head)
	s.para("Says", clip(e.Msg, 16<<10), m.st.bold.Render)
	for _, f := range e.Fields {
		k := clean(f.Key)
		if width(k)+1 < s.ind {
			s.para(k, clip(f.Value, 8<<10), plain)
		} else {
			s.lines = append(s.lines, m.st.accent.Render(cut(" "+k, w)))
			s.para("", clip(f.Value, 8<<10), plain)
		}
	}
	k := m.meaning(m.log.under(m), e)
	for _, t := range m.sayings(e, k) {
		s.para(t.label, t.text, t.style)
	}
	s.para("Rule", k.ID, m.st.dim.Render)
	if e.Func != "" || e.File != "" {
		s.para("Code", strings.TrimSpace(e.Func+"  "+e.File), m.st.dim.Render)
	}
	where := m.source(e.Source) + ":" + itoa(e.Line)
	if e.Lines > 1 {
		where += fmt.Sprintf(" (%d lines)", e.Lines)
	}
	if e.Stream != "" {
		where += ", stream " + clean(e.Stream)
	}
	s.para("Line", where, m.st.dim.Render)
	if e.Cut > 0 {
		s.para("Cut", plural(e.Cut, "byte")+" more are in the file", m.st.danger.Render)
	}
	s.lines = append(s.lines, "", m.heading("As in the file", "", w))
	for _, part := range cleanLines(clip(strings.TrimRight(e.Text, "\n"), 64<<10)) {
		s.lines = append(s.lines, wrap(part, w)...)
	}
	return s.lines
}

// evidenceText is what a line of evidence says, as the log shows it.
func (m *Model) evidenceText(e *diagnosis.Evidence) string {
	if id, ok := m.locate(e.Source, e.Line); ok {
		ev := m.opt.Log.Events([]uint32{id})[0]
		return m.message(&ev)
	}
	return clean(e.Text)
}
