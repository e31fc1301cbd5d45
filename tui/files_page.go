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
		t := "reading " + m.sourceLabel(l.Source) + ": " + summary.FormatBytes(l.Done)
		if l.Total > 0 {
			t += " of " + summary.FormatBytes(l.Total) + " " + progressBar(m, l.Done, l.Total, 20)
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

	for _, l := range p.drawDetails(m, w) {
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

// drawDetails renders the selected source, its node and the notes on the clocks.
func (p *filesPage) drawDetails(m *Model, w int) []string {
	sources, nodes := m.cite().SourceTable(), summary.NodeTable(m.result.Nodes)
	row, plain := sources.Rows[p.cur], m.styles.plain.Render
	text := &labeledText{m: m, w: w, indent: 9}
	for _, warning := range row.Warnings {
		text.addParagraph("Warning", warning, m.styles.warning.Render)
	}

	text.addParagraph("File", row.Detail, plain)
	for i, column := range sources.Columns {
		if i > 0 && !column.Numeric { // the detail has the name and the numbers
			text.addParagraph(column.Name, row.Cells[i], plain)
		}
	}
	text.addParagraph("Logs", sources.Caption, plain)
	for i, n := range diagnosis.WithoutOutputs(m.result.Nodes) {
		if slices.Contains(n.Sources, m.result.Sources[p.cur].Name) {
			text.addParagraph("State", describeRow(nodes, nodes.Rows[i]), plain)
		}
	}

	for _, note := range sources.Notes {
		text.addParagraph("Note", note, m.styles.dim.Render)
	}
	return append([]string{m.heading("Selected file", "Enter: show in log", w)}, text.lines...)
}

// describeRow lays out a row of t on one line, with the name of its column before each known value.
func describeRow(t summary.Table, row summary.Row) string {
	parts := []string{row.Cells[0]}
	for i, cell := range row.Cells {
		if i > 0 && cell != "" {
			parts = append(parts, t.Columns[i].Name+": "+cell)
		}
	}
	return strings.Join(parts, ". ") + "."
}

// describeUnreadSources returns one line for each of the first ten sources that failed or yielded no records.
func (m *Model) describeUnreadSources() string {
	t, n := "", 0
	for i := range m.result.Sources {
		s := &m.result.Sources[i]
		if s.Error == "" && s.Events > 0 {
			continue
		}
		n++
		if n <= 10 {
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
