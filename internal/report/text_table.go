package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/report/summary"
)

// notesColumn is the name of a column whose phrases a terminal shows below each row.
const notesColumn = "Notes"

// TableLines lays out the header, the rows and the notes of t in a width. A cell that does not fit goes below its row.
// Columns without any value are omitted.
func TableLines(t summary.Table, width int) (lines []string) {
	widths, header := make([]int, len(t.Columns)), summary.Row{}
	room := width + columnGap
	for i, c := range t.Columns {
		for _, row := range t.Rows {
			if row.Cells[i] != "" && c.Name != notesColumn {
				widths[i] = min(width, max(widths[i], len(c.Name), textutil.Width(textutil.Escape(row.Cells[i]))))
			}
		}
		if header.Cells = append(header.Cells, ""); widths[i] > 0 && widths[i]+columnGap <= room {
			header.Cells[i] = strings.ToUpper(c.Name)
			room -= widths[i] + columnGap
		}
	}

	for _, row := range slices.Concat([]summary.Row{header}, t.Rows) {
		var line strings.Builder
		var below []string
		for i, cell := range generic.Map(row.Cells, textutil.Escape) {
			if header.Cells[i] != "" {
				line.WriteString(textutil.Pad(textutil.Clip(cmp.Or(cell, "-"), widths[i]), widths[i]+columnGap))
			} else if cell != "" {
				below = append(below, strings.TrimPrefix(strings.ToLower(t.Columns[i].Name)+": ", "notes: ")+cell)
			}
		}
		lines = append(lines, strings.TrimRight(line.String(), " "))
		for _, l := range textutil.Wrap(strings.Join(below, "; "), width-2*columnGap) {
			lines = append(lines, strings.TrimRight(indentBy(2*columnGap).text+l, " "))
		}
	}
	for _, note := range t.Notes {
		lines = append(lines, textutil.Wrap(textutil.Escape(note), width)...)
	}
	return slices.DeleteFunc(lines, isEmpty)
}

// tableLines writes t at an indent, with the symbol of each row in its color.
func (tw *termWriter) tableLines(t summary.Table, indent int) {
	for _, line := range TableLines(t, tw.width-indent) {
		var mark span
		for _, symbol := range statusSymbols {
			if strings.HasPrefix(line, symbol.text) {
				mark = symbol
			}
		}
		tw.line(indentBy(indent), mark, span{line[len(mark.text):], plain})
	}
}

// columnGap is the number of spaces before each cell.
const columnGap = 2

// table writes the cells of a table, and then the notes on its rows.
func (tw *termWriter) table(t summary.Table) {
	tw.heading(t.Title, t.Caption)

	widths := fitColumns(t, tw.width)
	var names []string
	for _, c := range t.Columns {
		names = append(names, strings.ToLower(c.Name))
	}
	if len(t.Rows) > 0 {
		tw.line(tableRow(t.Columns, widths, names, dim)...)
	}

	var firstCells []string
	for _, row := range t.Rows {
		firstCells = append(firstCells, row.Cells[0])
	}
	for i, first := range textutil.ShortenDistinct(firstCells, widths[0]) {
		tw.line(tableRow(t.Columns, widths, append([]string{first}, t.Rows[i].Cells[1:]...), plain)...)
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
	const clippedWidth = 20
	full, widths := make([]int, len(t.Columns)), make([]int, len(t.Columns))
	for i, c := range t.Columns {
		full[i] = len(c.Name)
		for _, row := range t.Rows {
			full[i] = max(full[i], textutil.Width(textutil.Escape(row.Cells[i])))
		}
		widths[i] = min(full[i], clippedWidth)
		if c.Whole {
			widths[i] = full[i]
		}
		room -= columnGap + widths[i]
	}

	for i := len(widths) - 1; i > 0 && room < 0; i-- {
		if !t.Columns[i].Numeric {
			room += columnGap + widths[i]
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

// tableRow returns each cell that has a width, after a gap.
func tableRow(columns []summary.Column, widths []int, cells []string, st style) (line []span) {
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
		line = append(line, indentBy(columnGap), cell)
	}
	return line
}
