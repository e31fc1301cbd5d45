package tui

import (
	"fmt"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
)

// filesPage is page 4. It lists the input files and any problems with reading them.
type filesPage struct{ rows }

func (p *filesPage) texts(m *Model) []string {
	var out []string
	for _, s := range m.result.Sources {
		out = append(out, s.Name+" "+s.Node+" "+s.Error)
	}
	return out
}

func (p *filesPage) status(m *Model) string { return plural(len(m.result.Sources), "file") }

func (p *filesPage) into(m *Model) tea.Cmd {
	if p.cur >= len(m.result.Sources) {
		return m.refuse("no file to open")
	}
	return m.open(m.result.Sources[p.cur].Name, 1)
}

func (p *filesPage) draw(m *Model, w, h int) []string {
	var out []string
	for _, l := range m.now.Loading {
		if len(out) >= h/2 {
			break
		}
		t := "reading " + m.source(l.Source) + ": " + bytesText(l.Done)
		if l.Total > 0 {
			t += " of " + bytesText(l.Total) + " " + gauge(m, l.Done, l.Total, 20)
		}
		out = append(out, " "+m.st.accent.Render(t))
	}
	all := m.result.Sources
	if len(all) == 0 {
		if len(out) == 0 {
			out = append(out, " No files have been read yet.")
		}
		return out
	}
	y := len(out)
	p.show(len(all), max(1, min(len(all), (h-y)/2)))
	for i := p.top; i < min(p.top+p.h, len(all)); i++ {
		s := &all[i]
		m.clickRow(i, m.bodyTop+y+i-p.top, w)
		sign, style := m.g.good, m.st.good
		switch {
		case s.Error != "":
			sign, style = m.g.critical, m.st.critical
		case s.Unparsed > 0 || len(s.Gaps) > 0 || s.CutBytes > 0:
			sign, style = m.g.warning, m.st.warning
		}
		right := " " + fit(clean(s.Node), m.nodeWidth()) + fmt.Sprintf(" %15s", plural(s.Lines, "line"))
		left := style.Render(fit(sign, 2)) + " "
		room := w - 1 - width(left) - width(right)
		out = append(out, m.line(left+fit(tail(m.source(s.Name), room), room)+right, i == p.cur, w))
	}
	for _, l := range p.detail(m, &all[p.cur], w) {
		if len(out) < h {
			out = append(out, l)
		}
	}
	return out
}

// truncateLeft shortens s to w cells by replacing its start with an ellipsis.
func tail(s string, w int) string {
	if width(s) <= w {
		return s
	}
	return "…" + from(s, width(s)-w+1)
}

func gauge(m *Model, done, total int64, w int) string {
	n := int(int64(w) * done / max(total, 1))
	return strings.Repeat(m.g.leader, min(n, w)) + strings.Repeat(m.g.dot, max(0, w-n))
}

func (p *filesPage) detail(m *Model, s *diagnosis.Source, w int) []string {
	sh := &sheet{m: m, w: w, ind: 9}
	plain := m.st.plain.Render
	sh.para("Error", s.Error, m.st.critical.Render)
	format := s.Format
	if s.Wrapper != "" {
		format += " in " + s.Wrapper
	}
	sh.para("Name", m.source(s.Name), m.st.bold.Render)
	sh.para("Node", s.Node, plain)
	sh.para("Format", format, plain)
	sh.para("Time", span(s.First.Time, s.Last.Time), plain)
	lines := count(s.Lines) + ", " + bytesText(s.Bytes) + ": " + plural(s.Events, "record")
	for _, part := range []struct {
		n    int
		says string
	}{{s.Continuation, "continuation"}, {s.Blank, "blank"}, {s.Unparsed, "not parsed"}} {
		if part.n > 0 {
			lines += ", " + count(part.n) + " " + part.says
		}
	}
	sh.para("Lines", lines, plain)
	if s.CutBytes > 0 {
		sh.para("Skipped", bytesText(s.CutBytes)+" past the line length limit", m.st.danger.Render)
	}
	for i, g := range s.Gaps {
		sh.para(map[bool]string{true: "Gaps"}[i == 0], span(g.From.Time, g.To.Time)+": "+g.Reason, m.st.danger.Render)
	}
	return append([]string{m.heading("Selected file", "Enter: show in log", w)}, sh.lines...)
}

// describeUnreadSources returns one line for each of the first ten sources that failed or yielded no records.
func (m *Model) unread() string {
	t, n := "", 0
	for i := range m.result.Sources {
		s := &m.result.Sources[i]
		if s.Error == "" && s.Events > 0 {
			continue
		}
		if n++; n <= 10 {
			t += "\n" + m.g.danger + " " + m.source(s.Name) + ": " + why(s)
		}
	}
	if n > 10 {
		t += "\n" + m.g.dots + " and " + count(n-10) + " more"
	}
	return t
}

// unreadReason explains why s failed or yielded no records.
func why(s *diagnosis.Source) string {
	switch {
	case s.Error != "":
		return s.Error
	case s.Lines == 0:
		return "the file is empty"
	}
	return plural(s.Lines, "line") + ", none parsed"
}

// hasParsedLines reports whether any source yielded a record.
func (m *Model) understood() bool {
	return slices.ContainsFunc(m.result.Sources, func(s diagnosis.Source) bool { return s.Events > 0 })
}

// formatLocation returns FILE:LINE, using the shortest path suffix that distinguishes source from the other sources.
func (m *Model) place(source string, line int) string {
	short := source
	for at := len(source); at > 0; {
		at = strings.LastIndexByte(source[:at], '/')
		short = source[at+1:]
		if !slices.ContainsFunc(m.result.Sources, func(s diagnosis.Source) bool {
			return s.Name != source && (s.Name == short || strings.HasSuffix(s.Name, "/"+short))
		}) {
			break
		}
	}
	return m.source(short) + ":" + itoa(line)
}

// sourceLabel returns the display name of a source.
func (m *Model) source(name string) string {
	if name == "-" {
		return "stdin"
	}
	return clean(name)
}
