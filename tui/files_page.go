package tui

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// filesPage is page 4. It lists the input files and any problems with reading them.
type filesPage struct{ listPage }

func (p *filesPage) rowTexts(m *Model) []string {
	var out []string
	for _, s := range m.result.Sources {
		out = append(out, s.Name+" "+s.Node+" "+s.Error)
	}
	return out
}

func (p *filesPage) status(m *Model) string { return plural(len(m.result.Sources), "file") }

func (p *filesPage) openSelected(m *Model) tea.Cmd {
	if p.cur >= len(m.result.Sources) {
		return m.notifyError("no file to open")
	}
	return m.openLine(m.result.Sources[p.cur].Name, 1)
}

func (p *filesPage) draw(m *Model, w, h int) []string {
	var out []string
	for _, l := range m.latest.Loading {
		if len(out) >= h/2 {
			break
		}
		t := "reading " + m.sourceLabel(l.Source) + ": " + formatBytes(l.Done)
		if l.Total > 0 {
			t += " of " + formatBytes(l.Total) + " " + progressBar(m, l.Done, l.Total, 20)
		}
		out = append(out, " "+m.styles.accent.Render(t))
	}
	all := m.result.Sources
	if len(all) == 0 {
		if len(out) == 0 {
			out = append(out, " No files have been read yet.")
		}
		return out
	}
	y := len(out)
	p.resize(len(all), max(1, min(len(all), (h-y)/2)))
	for i := p.top; i < min(p.top+p.h, len(all)); i++ {
		s := &all[i]
		m.addRowClickTarget(i, m.bodyTop+y+i-p.top, w)
		sign, style := m.symbols.good, m.styles.good
		switch {
		case s.Error != "":
			sign, style = m.symbols.critical, m.styles.critical
		case s.Unparsed > 0 || len(s.Gaps) > 0 || s.CutBytes > 0:
			sign, style = m.symbols.warning, m.styles.warning
		}
		right := " " + fitWidth(sanitize(s.Node), m.nodeWidth()) + fmt.Sprintf(" %15s", plural(s.Lines, "line"))
		left := style.Render(fitWidth(sign, 2)) + " "
		room := w - 1 - width(left) - width(right)
		name := fitWidth(truncateLeft(m.sourceLabel(s.Name), room), room)
		out = append(out, m.renderRow(left+name+right, i == p.cur, w))
	}
	for _, l := range p.drawDetails(m, &all[p.cur], w) {
		if len(out) < h {
			out = append(out, l)
		}
	}
	return out
}

// truncateLeft shortens s to w cells by replacing its start with an ellipsis.
func truncateLeft(s string, w int) string {
	if width(s) <= w {
		return s
	}
	return "…" + skipCells(s, width(s)-w+1)
}

func progressBar(m *Model, done, total int64, w int) string {
	n := int(int64(w) * done / max(total, 1))
	return strings.Repeat(m.symbols.leader, min(n, w)) + strings.Repeat(m.symbols.dot, max(0, w-n))
}

func (p *filesPage) drawDetails(m *Model, s *diagnosis.Source, w int) []string {
	sh := &labeledText{m: m, w: w, indent: 9}
	plain := m.styles.plain.Render
	sh.addParagraph("Error", s.Error, m.styles.critical.Render)
	sh.addParagraph("Name", m.sourceLabel(s.Name), m.styles.bold.Render)
	sh.addParagraph("Node", s.Node, plain)
	sh.addParagraph("Format", summary.SourceFormat(s), plain)
	sh.addParagraph("Time", formatTimeRange(s.First.Time, s.Last.Time), plain)
	sh.addParagraph("Size", formatBytes(s.Bytes)+", "+summary.SourceLines(s), plain)
	for _, loss := range summary.SourceLosses(s, m.overallSummary().Clock.At) {
		sh.addParagraph("Warning", loss, m.styles.danger.Render)
	}
	return append([]string{m.heading("Selected file", "Enter: show in log", w)}, sh.lines...)
}

// describeUnreadSources returns one line for each of the first ten sources that failed or yielded no records.
func (m *Model) describeUnreadSources() string {
	t, n := "", 0
	for i := range m.result.Sources {
		s := &m.result.Sources[i]
		if s.Error == "" && s.Events > 0 {
			continue
		}
		if n++; n <= 10 {
			t += "\n" + m.symbols.danger + " " + m.sourceLabel(s.Name) + ": " + unreadReason(s)
		}
	}
	if n > 10 {
		t += "\n" + m.symbols.ellipsis + " and " + textutil.Thousands(n-10) + " more"
	}
	return t
}

// unreadReason explains why s failed or yielded no records.
func unreadReason(s *diagnosis.Source) string {
	switch {
	case s.Error != "":
		return s.Error
	case s.Lines == 0:
		return "the file is empty"
	}
	return plural(s.Lines, "line") + ", none parsed"
}

// hasParsedLines reports whether any source yielded a record.
func (m *Model) hasParsedLines() bool {
	return slices.ContainsFunc(m.result.Sources, func(s diagnosis.Source) bool { return s.Events > 0 })
}

// formatLocation returns FILE:LINE, using the shortest path suffix that distinguishes source from the other sources.
func (m *Model) formatLocation(source string, line int) string {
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
	return m.sourceLabel(short) + ":" + strconv.Itoa(line)
}

// sourceLabel returns the display name of a source.
func (m *Model) sourceLabel(name string) string {
	if name == "-" {
		return "stdin"
	}
	return sanitize(name)
}
