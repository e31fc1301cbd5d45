package evidence

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

// The ziti CLI prints a list as a table, which a narrow terminal wraps and a pager cuts off:
//
//	╭────────────┬──────┬────────┬────────────╮
//	│ ID         │ NAME │ ONLINE │ ATTRIBUTES │
//	├────────────┼──────┼────────┼────────────┤
//	│ Zx4Cv8Bn2M │ er1  │ true   │ public     │
//	│            │      │        │ eu         │
//	╰────────────┴──────┴────────┴────────────╯
//	results: 1-1 of 1

// separators are the vertical line, as it is and in the code pages 437 and 1252, and its replacement in ASCII.
var separators = []string{"│", "Γöé", "â”‚", "|"}

var tableMarkers = []string{"│ ID ", "Γöé ID ", "â”‚ ID ", "| ID "}

var (
	// results: 11-20 of 34
	resultsLine = textutil.LazyRegexp(`^results: (?:none|\d+-\d+ of (\d{1,9}))$`)
	pagerPrompt = textutil.LazyRegexp(`^(?:-+ ?More ?-+(?:\(\d+%\))?|\(END\)|:|lines \d+-\d+\S*)$`)
)

// maxWrappedLines is how many lines a terminal can make of one.
const maxWrappedLines = 12

// table is a parsed table.
type table struct {
	header []string // without spaces
	rows   []tableRow
	total  int // of all pages, or unknownTotal
	lines  int

	hasBadRow bool
}

type tableRow struct {
	line  int
	cells []string
}

// cell returns the text in a column, or "" if there is no such column.
func (t *table) cell(row tableRow, column string) string {
	if i := slices.Index(t.header, column); i >= 0 {
		return row.cells[i]
	}
	return ""
}

// findTable returns the kind of the table that starts at the first of lines, and its length. Both are zero if no table
// of the ziti CLI starts there.
func findTable(lines [][]byte) (Kind, int) {
	r := tableReader{lines: lines}
	kind := kindOfTable(r.readHeader())
	if kind != "" && (kind != KindWrappedMembers || r.isWrapped) { // see parseMemberTables for the others
		return kind, r.readRows().lines
	}
	return "", 0
}

// parseTable parses a table that findTable found. It drops malformed rows, so the list is then incomplete.
func parseTable(text []byte) *table {
	r := tableReader{lines: slices.Collect(bytes.Lines(text))}
	r.readHeader()
	return r.readRows()
}

// isOneTable reports whether text is a table and nothing else.
func isOneTable(text []byte) bool {
	r := tableReader{lines: slices.Collect(bytes.Lines(text))}
	return r.readHeader() != nil && r.readRows().lines == len(r.lines)
}

type tableReader struct {
	lines     [][]byte
	next      int
	separator string
	header    []string
	width     int // of the header's first line, which is the terminal's if it is wrapped
	isWrapped bool
}

// peek returns the next line without its line ending, and reports whether there is one.
func (r *tableReader) peek() (string, bool) {
	if r.next >= len(r.lines) {
		return "", false
	}
	return strings.TrimRight(string(r.lines[r.next]), "\r\n"), true
}

// isRule reports whether a line is a horizontal border, or a piece of one.
func isRule(line string) bool {
	line = strings.TrimSpace(line)
	isText := func(r rune) bool { return r < 0x80 && r != '+' && r != '-' }
	return line != "" && !strings.ContainsFunc(line, isText) && !slices.Contains(separators, line)
}

// readHeader reads the top border, if there is one, and the header. It returns nil if there is no header.
func (r *tableReader) readHeader() []string {
	first := bytes.TrimLeft(r.lines[0], " ")
	if len(first) == 0 {
		return nil
	}
	// A table is drawn with + and |, or with box-drawing characters, which are not ASCII.
	if mayBeBorder := first[0] == '+' || first[0] == '|' || first[0] >= 0x80; !mayBeBorder {
		return nil
	}

	line, _ := r.peek()
	for ; isRule(line) && r.next < maxWrappedLines; line, _ = r.peek() {
		r.next++
	}

	i := slices.IndexFunc(tableMarkers, func(m string) bool { return strings.HasPrefix(strings.TrimSpace(line), m) })
	if i < 0 {
		return nil
	}
	r.separator = separators[i]
	r.width = textutil.Width(line)
	r.next++

	// A wrapped header goes on until the border below it.
	rest := r.lines[r.next:min(len(r.lines), r.next+maxWrappedLines)]
	if n := slices.IndexFunc(rest, func(l []byte) bool { return isRule(string(l)) }); n > 0 {
		if more := string(bytes.Join(rest[:n], nil)); more == strings.ToUpper(more) {
			line += more
			r.next += n
			r.isWrapped = true
		}
	}

	cells := strings.Split(strings.Join(strings.Fields(line), ""), r.separator)
	r.header = cells[1 : len(cells)-1]
	return r.header
}

func (r *tableReader) readRows() *table {
	t := &table{header: r.header, total: unknownTotal, lines: r.next}
	for line, ok := r.peek(); ok; line, ok = r.peek() {
		trimmed := strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(trimmed, r.separator+" ID "), strings.HasPrefix(trimmed, "╭"):
			return t // the next table
		case strings.HasPrefix(trimmed, r.separator):
			t.addRow(r.next+1, r.readRow())
		case isRule(line), pagerPrompt().MatchString(trimmed):
			r.next++
		case trimmed == "":
			r.next++
			continue
		default:
			if results := resultsLine().FindStringSubmatch(trimmed); results != nil {
				t.total, _ = strconv.Atoi(results[1])
				t.lines = r.next + 1
			}
			return t
		}
		t.lines = r.next
	}
	return t
}

// readRow returns the cells of the next row, which may be wrapped, or nil if it is malformed.
func (r *tableReader) readRow() []string {
	piece, _ := r.peek()
	text := piece
	first := r.next
	for r.next++; strings.Count(text, r.separator) <= len(r.header); r.next++ {
		if textutil.Width(piece) < r.width { // the spaces at its end were trimmed
			text += " "
		}
		var ok bool
		if piece, ok = r.peek(); !ok || r.next-first == maxWrappedLines || isRule(piece) {
			break
		}
		text += piece
	}

	cells := splitCells(text, r.separator)
	if len(cells) != len(r.header)+2 {
		r.next = first + 1
		return nil
	}
	return cells[1 : len(cells)-1]
}

// addRow adds a row. One without an ID continues the cells of the previous one.
func (t *table) addRow(line int, cells []string) {
	t.hasBadRow = t.hasBadRow || cells == nil
	if len(cells) > 0 && cells[0] != "" {
		t.rows = append(t.rows, tableRow{line, cells})
	} else if len(t.rows) > 0 {
		previous := t.rows[len(t.rows)-1].cells
		for i, cell := range cells {
			if len(previous[i]) < maxCellBytes {
				previous[i] += cell
			}
		}
	}
}

// maxCellBytes bounds the cost of joining a cell with thousands of lines.
const maxCellBytes = 1 << 10
