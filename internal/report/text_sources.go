package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// writeSourcesSection writes the section that lists every input log, with notes on how it was read.
func (t *textReport) writeSourcesSection() {
	t.heading("Sources", strings.TrimSpace(t.cite.CommonDir+"  "+t.cite.Date))
	t.sourceTable()
	for i := range t.r.Sources {
		t.sourceNotes(&t.r.Sources[i])
	}
	t.clockNotes()
	if total, byKind := summary.RedactionSummary(t.r.Redaction); total != "" {
		t.wrapped(indentBy(2), total, dim)
		for _, s := range byKind {
			t.wrapped(indentBy(4), s, dim)
		}
	}
	z := t.r.Zlog
	t.wrapped(indentBy(2), fmt.Sprintf("zlog %s, %s, %s", z.Version,
		textutil.Count(z.Rules.Signatures, "signature", "signatures"),
		textutil.Count(z.Rules.Diagnoses, "diagnosis", "diagnoses")), dim)
}

// The columns of the source table.
const (
	colSource = iota
	colNode
	colVersion
	colFormat
	colLines
	colUnparsed
	colFrom
	colTo
)

// sourceTable lists the sources that have lines. It drops the least important columns to fit the width.
func (t *textReport) sourceTable() {
	rows := [][]string{{"source", "node", "version", "format", "lines", "unparsed", "from", "to"}}
	for _, s := range t.r.Sources {
		if s.Error == "" || s.Lines > 0 {
			rows = append(rows, t.sourceRow(&s))
		}
	}
	if len(rows) == 1 {
		return
	}
	columns := []int{colSource, colNode, colVersion, colFormat, colLines, colUnparsed, colFrom, colTo}
	width := make([]int, len(rows[0]))
	total := func() int {
		n := 0
		for _, c := range columns {
			n += 2 + width[c]
		}
		return n
	}
	for _, row := range rows {
		for c, cell := range row {
			width[c] = max(width[c], textutil.Width(cell))
		}
	}
	for _, c := range []int{colSource, colNode, colVersion, colFormat} {
		if over := total() - t.width; over > 0 && width[c] > 20 {
			width[c] = max(20, width[c]-over)
		}
	}
	for _, drop := range []int{colTo, colFrom, colFormat, colVersion, colNode} {
		if total() > t.width {
			columns = slices.DeleteFunc(columns, func(c int) bool { return c == drop })
		}
	}
	for i, row := range rows {
		var line []span
		for _, c := range columns {
			cell := row[c]
			switch {
			case c == colLines || c == colUnparsed:
				cell = strings.Repeat(" ", max(0, width[c]-textutil.Width(cell))) + cell
			case c == colSource:
				cell = textutil.Pad(textutil.ClipLeft(cell, width[c]), width[c])
			default:
				cell = textutil.Pad(textutil.Clip(cell, width[c]), width[c])
			}
			st := plain
			if i == 0 {
				st = dim
			} else if c == colUnparsed && strings.TrimSpace(cell) != "0" {
				st = yellow
			}
			line = append(line, indentBy(2), span{cell, st})
		}
		t.line(line...)
	}
}

func (t *textReport) sourceRow(s *diagnosis.Source) []string {
	version := "-"
	for _, n := range t.r.Nodes {
		if n.Name == s.Node && n.Version != "" {
			version = n.Version
		}
	}
	cells := []string{t.cite.Source(s.Name), s.Node, version, summary.SourceFormat(s),
		textutil.Thousands(s.Lines), textutil.Thousands(s.Unparsed), t.cite.Clock.At(s.First), t.cite.Clock.At(s.Last)}
	for i := range cells {
		if cells[i] = textutil.Escape(cells[i]); cells[i] == "" {
			cells[i] = "-"
		}
	}
	return cells
}

// sourceNotes reports a source's read error, duplicates, gaps and line counts.
func (t *textReport) sourceNotes(s *diagnosis.Source) {
	name := t.cite.Source(s.Name)
	if s.Error != "" {
		t.wrapped(span{"  ! ", yellow}, summary.SourceError(s, t.cite.CommonDir), plain)
	}
	if s.Repeats != "" {
		t.wrapped(span{"  - ", plain}, fmt.Sprintf("%s overlaps %s; duplicate lines were counted once.",
			name, t.cite.Source(s.Repeats)), plain)
	}
	for _, loss := range summary.SourceLosses(s, t.cite.Time) {
		t.wrapped(span{"  ! ", yellow}, name+": "+loss, plain)
	}
	if s.Lines > 0 {
		t.wrapped(span{"  - ", plain}, name+": "+FormatBytes(s.Bytes)+", "+summary.SourceLines(s), dim)
	}
}

// clockNotes says how far the timestamps can be trusted.
func (t *textReport) clockNotes() {
	if note := summary.TimeZoneNote(t.r); note != "" {
		t.wrapped(indentBy(2), note, dim)
	}
	for _, n := range t.r.Nodes {
		offset := time.Duration(n.ClockOffsetMS) * time.Millisecond
		if offset.Abs() < 500*time.Millisecond {
			continue
		}
		direction := "ahead of"
		if offset < 0 {
			direction = "behind"
		}
		t.wrapped(span{"  ! ", yellow}, fmt.Sprintf("The clock of %s is %s %s the others. Times are shown as logged.",
			n.Name, offset.Abs().Round(10*time.Millisecond), direction), plain)
	}
}

// FormatBytes formats a size as reports do.
func FormatBytes(n int64) string { return summary.FormatBytes(n) }
