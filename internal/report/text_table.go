package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/report/summary"
)

// WriteTable writes rows in aligned columns, without the last columns if they do not fit into width.
func WriteTable(w io.Writer, rows [][]string, width int) error {
	var t summary.Table
	for _, name := range rows[0] {
		t.Columns = append(t.Columns, summary.Column{Name: name, Whole: true})
	}
	for _, cells := range rows {
		t.Rows = append(t.Rows, summary.Row{Cells: cells})
	}

	var tw termWriter
	widths := fitColumns(t, width+columnGap)
	for _, cells := range rows {
		tw.line(tableRow(t.Columns, widths, cells, plain)[1:]...)
	}
	_, err := tw.buf.WriteTo(w)
	return err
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
