package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/report/summary"
)

// writeSourcesSection writes the section that lists every input log, with notes on how it was read.
func (t *textReport) writeSourcesSection() { t.writeSources(len(t.r.Sources)) }

// writeSources lists at most n input logs. It accounts for the lines of a log only if some were not used.
func (t *textReport) writeSources(n int) {
	table := t.cite.SourceTable()
	for i := range table.Rows {
		if s := &t.r.Sources[i]; s.Unparsed+s.Ignored == 0 && s.Repeats == "" {
			table.Rows[i].Detail = ""
		}
	}

	t.table(table.Limit(n, len(table.Rows)))
	t.wrapped(indentBy(2), summary.DescribeBuild(t.r), dim)
	t.sections(summary.Redaction(t.r, maxPageSources))
	if note := summary.AliasNote(t.r); note != "" {
		t.wrapped(indentBy(2), note, dim)
	}
}

// table writes the cells of a table, and then the notes on its rows.
func (tw *termWriter) table(t summary.Table) {
	tw.heading(t.Title, t.Caption)

	widths := fitColumns(t, tw.width)
	var names []string
	for _, c := range t.Columns {
		names = append(names, strings.ToLower(c.Name))
	}
	if len(t.Rows) > 0 {
		tw.tableRow(t.Columns, widths, names, dim)
	}

	var firstCells []string
	for _, row := range t.Rows {
		firstCells = append(firstCells, row.Cells[0])
	}
	for i, first := range textutil.ShortenDistinct(firstCells, widths[0]) {
		tw.tableRow(t.Columns, widths, append([]string{first}, t.Rows[i].Cells[1:]...), plain)
	}

	for _, row := range t.Rows {
		for _, warning := range row.Warnings {
			tw.wrapped(span{"  ! ", yellow}, warning, plain)
		}
		if row.Detail != "" {
			tw.wrapped(span{"  - ", plain}, row.Detail, dim)
		}
	}
	for _, note := range t.Notes {
		tw.wrapped(indentBy(2), note, plain)
	}
}

// fitColumns returns the width of each column of t, or 0 for one that does not fit into room. It keeps the first column
// and the numbers, and clips long cells before it drops a column.
func fitColumns(t summary.Table, room int) []int {
	const clippedWidth, gap = 20, 2
	full, widths := make([]int, len(t.Columns)), make([]int, len(t.Columns))
	for i, c := range t.Columns {
		full[i] = len(c.Name)
		for _, row := range t.Rows {
			full[i] = max(full[i], textutil.Width(textutil.Escape(row.Cells[i])))
		}
		widths[i] = min(full[i], clippedWidth)
		room -= gap + widths[i]
	}

	for i := len(widths) - 1; i > 0 && room < 0; i-- {
		if !t.Columns[i].Numeric {
			room += gap + widths[i]
			widths[i] = 0
		}
	}

	for i := range slices.Backward(widths) {
		if extra := min(full[i]-widths[i], room); widths[i] > 0 && extra > 0 {
			widths[i] += extra
			room -= extra
		}
	}
	return widths
}

func (tw *termWriter) tableRow(columns []summary.Column, widths []int, cells []string, st style) {
	var line []span
	for i, width := range widths {
		cell := span{cmp.Or(textutil.Escape(cells[i]), "-"), st}
		if columns[i].Warns && st == plain && cell.text != "0" {
			cell.style = yellow
		}

		switch {
		case width == 0:
			continue
		case columns[i].Numeric:
			cell.text = fmt.Sprintf("%*s", width, cell.text)
		default:
			cell.text = textutil.Pad(textutil.Clip(cell.text, width), width)
		}
		line = append(line, indentBy(2), cell)
	}
	tw.line(line...)
}
