package parser

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

// A csvLayout describes a log console's CSV export. Either a cell holds the whole log line, or each of a record's
// fields has a column:
//
//	"@timestamp","host.name","message"
//	"2026-11-22T19:32:09.476Z","ctrl1","{""level"":…}"
//
//	time,level,msg,error
//	2026-11-22T19:32:09.476Z,error,handshake failed,EOF
type csvLayout struct {
	preface int // lines above the table, such as a title
	comma   rune
	padded  bool        // a space follows each separator
	names   []string    // of the columns; nil if there is no header
	fields  *csvColumns // nil if a cell holds the whole line
}

// Limits for recognizing a CSV export.
const (
	maxCSVPreface = 5  // lines above the table
	maxCSVSample  = 50 // rows that are searched for a record
)

// separatorLine matches the line that tells Excel the separator. A spreadsheet that saves it again may pad it.
var separatorLine = textutil.LazyRegexp(`^"?(?i:sep)=([,;\t|^~:])"?[,;\t]*\r?$`)

// detectCSV returns the layout of an input that starts with head, or nil if it is no CSV export of a log.
func detectCSV(head []byte) *csvLayout {
	var declared rune
	for preface := range maxCSVPreface + 1 {
		line, rest, _ := bytes.Cut(head, []byte("\n"))
		var c classifier
		if len(rest) == 0 || bytes.HasPrefix(line, []byte("{")) || c.classify(line).kind > kindBlank {
			return nil
		}

		if m := separatorLine().FindSubmatch(line); m != nil {
			declared = rune(m[1][0])
			head = rest
			continue
		}

		layout := &csvLayout{preface: preface, comma: declared}
		if declared == 0 {
			layout.comma = mostFrequentSeparator(line)
		}
		hasSpaces := layout.comma != '\t' && bytes.Contains(line, []byte{byte(layout.comma), ' '})
		layout.padded = hasSpaces && !hasRecord(line)
		if first, _ := layout.newParser(bytes.NewReader(line)).Read(); !isTitle(first) {
			if layout.inspect(head) {
				return layout
			}
			if declared != 0 {
				return nil
			}
		}

		if hasRecord(line) {
			return nil
		}
		head = rest
	}
	return nil
}

func mostFrequentSeparator(line []byte) rune {
	count := func(comma rune) int { return bytes.Count(line, []byte{byte(comma)}) }
	return slices.MaxFunc([]rune(",;\t"), func(a, b rune) int { return count(a) - count(b) })
}

// isTitle reports whether a row can be neither a header nor data: it has at most one value, which does not name a
// column of log lines.
func isTitle(row []string) bool {
	values := slices.DeleteFunc(slices.Clone(row), func(cell string) bool { return cell == "" })
	if len(values) != 1 {
		return len(values) == 0
	}
	return !isShipperLineField([]byte(strings.TrimPrefix(values[0], "@")))
}

// inspect completes l from the first rows of a table, and reports whether they hold records.
func (l *csvLayout) inspect(table []byte) bool {
	rows := l.sample(table)
	if len(rows) < 2 {
		return false
	}

	var u unwrapper
	defer u.release()

	// Plain lines with commas also split into cells, of which one may be a wrapped record in a text format.
	line, _, _ := bytes.Cut(table, []byte("\n"))
	mayBeHeader := !hasRecord(line)
	holdsRecord := func(cell string) bool {
		kind := u.innermostKind([]byte(cell))
		return kind == kindJSON || kind == kindText && mayBeHeader
	}

	if mayBeHeader && !slices.ContainsFunc(rows[0], holdsRecord) && !rowHasBareRecord(&u.classifier, rows[0]) {
		l.names = rows[0]
	}

	data := rows[1:]
	whole := 0
	for _, row := range data {
		if slices.ContainsFunc(row, holdsRecord) {
			whole++
		}
	}
	if 2*whole < len(data) && (whole > 0 || slices.ContainsFunc(data, rowShowsZiti)) {
		l.fields = findCSVColumns(l.names, data)
	}
	return l.fields != nil || whole > 0 ||
		slices.ContainsFunc(data[:min(len(data), 5)], func(row []string) bool {
			return rowHasBareRecord(&u.classifier, row)
		})
}

// rowShowsZiti reports whether a row has a source location or the name of an OpenZiti program. Columns for a level and
// a message prove nothing: a table of customers may have them, and would then be shared as a log.
func rowShowsZiti(row []string) bool {
	return slices.ContainsFunc(row, func(cell string) bool {
		return hasZitiLocation(cell) || listings().Certain.MatchString(cell)
	})
}

// sample returns the first rows of a table, for as long as they have equal numbers of cells.
func (l *csvLayout) sample(table []byte) (rows [][]string) {
	parser := l.newParser(bytes.NewReader(table))
	for len(rows) <= maxCSVSample {
		row, err := parser.Read()
		if err != nil || len(rows) > 0 && len(row) != len(rows[0]) {
			break
		}
		if !isEmptyRow(row) {
			rows = append(rows, row)
		}
	}
	return rows
}

func isEmptyRow(row []string) bool {
	return !slices.ContainsFunc(row, func(cell string) bool { return cell != "" })
}

// rowHasBareRecord reports whether a cell of the row is a record without a wrapper, or the start of one.
func rowHasBareRecord(c *classifier, row []string) bool {
	return slices.ContainsFunc(row, func(cell string) bool {
		kind := c.classify([]byte(cell)).kind
		return kind == kindJSON || kind == kindText || strings.HasPrefix(cell, `{"`)
	})
}

func (l *csvLayout) newParser(r io.Reader) *csv.Reader {
	rows := csv.NewReader(r)
	rows.Comma = l.comma
	rows.LazyQuotes = true
	rows.TrimLeadingSpace = l.padded
	rows.FieldsPerRecord = -1
	return rows
}

// newReader returns a reader that converts each row of r to a JSON object. A title stays as it is.
func (l *csvLayout) newReader(r io.Reader) io.Reader {
	lines := bufio.NewReader(r)
	rows := l.newParser(lines)
	reshaper := &reshapeReader{}
	prefaceRead := 0

	reshaper.next = func() error {
		if prefaceRead < l.preface {
			line, err := lines.ReadBytes('\n')
			if line = bytes.TrimRight(line, "\r\n"); !separatorLine().Match(line) {
				reshaper.writeRecord(prefaceRead, bytes.TrimRight(line, string(l.comma)))
			}
			prefaceRead++
			return err
		}

		row, err := rows.Read()
		if err != nil || isEmptyRow(row) || slices.Equal(row, l.names) { // joined exports repeat the header
			return err
		}

		number, _ := rows.FieldPos(0)
		for line := range bytes.SplitSeq(l.convert(row), []byte("\n")) {
			reshaper.writeRecord(l.preface+number-1, line)
		}
		return nil
	}
	return reshaper
}

func (l *csvLayout) convert(row []string) []byte {
	if l.fields != nil {
		return l.fields.toRecord(row)
	}

	// The row is nested, so that no column name is mistaken for a record's own key.
	out := []byte(`{"row":{`)
	for i, cell := range row {
		name := strconv.Itoa(i)
		if i < len(l.names) && l.names[i] != "" {
			name = l.names[i]
		}
		out = appendMember(out, name, jsonString(cell))
	}
	return append(out, "}}"...)
}

// appendMember adds a member to the JSON object that is open at the end of out.
func appendMember(out []byte, name string, value []byte) []byte {
	if out[len(out)-1] != '{' {
		out = append(out, ',')
	}
	out = append(append(out, jsonString(name)...), ':')
	return append(out, value...)
}

func jsonString(s string) []byte {
	quoted, _ := json.Marshal(s) // a string cannot fail
	return quoted
}
