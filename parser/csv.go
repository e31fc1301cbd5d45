package parser

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"strconv"
)

// isCSV reports whether the input is a log console's CSV export: its rows have equal numbers of fields, and one of the
// first rows contains a record.
//
//	"@timestamp","host.name","message"
//	"2026-11-22T19:32:09.476Z","ctrl1","{""level"":…}"
func isCSV(head []byte) bool {
	line, _, _ := bytes.Cut(head, []byte("\n"))
	var c classifier
	if !bytes.ContainsAny(line, ",;\t") || line[0] == '{' || c.classify(line).kind != kindUnknown {
		return false
	}

	rows := newCSVParser(bytes.NewReader(head), head)
	first, err := rows.Read()
	for n := 0; n < 5 && err == nil; n++ {
		var row []string
		if row, err = rows.Read(); len(row) != len(first) {
			return false
		}
		if rowHasRecord(&c, row) {
			return true
		}
	}
	return false
}

// rowHasRecord reports whether a field of the row is a record or the start of one.
func rowHasRecord(c *classifier, row []string) bool {
	for _, field := range row {
		s := c.classify([]byte(field))
		isWholeRecord := s.kind == kindJSON || s.kind == kindText
		startsObject := len(field) > 2 && field[:2] == `{"`
		if isWholeRecord || startsObject {
			return true
		}
	}
	return false
}

// newCSVParser returns a CSV reader that uses the most frequent separator in the first line of head.
func newCSVParser(r io.Reader, head []byte) *csv.Reader {
	rows := csv.NewReader(r)
	rows.LazyQuotes = true
	rows.FieldsPerRecord = -1
	rows.ReuseRecord = false

	line, _, _ := bytes.Cut(head, []byte("\n"))
	best := 0
	for _, comma := range ",;\t" {
		if n := bytes.Count(line, []byte(string(comma))); n > best {
			best = n
			rows.Comma = comma
		}
	}
	return rows
}

// newCSVReader returns a reader that converts each CSV row to a JSON object, keyed by the header row.
func newCSVReader(r io.Reader, head []byte) io.Reader {
	rows := newCSVParser(r, head)
	reshaper := &reshapeReader{}
	var names []string
	var c classifier

	reshaper.next = func() error {
		row, err := rows.Read()
		if err != nil {
			return err
		}

		line, _ := rows.FieldPos(0)
		if names == nil {
			names = row
			if !rowHasRecord(&c, row) {
				return nil
			}
			names = []string{""}
		}

		reshaper.writeRecord(line-1, rowToJSON(names, row))
		return nil
	}
	return reshaper
}

// rowToJSON encodes a row as a nested object, so that no column name is mistaken for a record's own key.
func rowToJSON(names, row []string) []byte {
	out := []byte(`{"row":{`)
	for i, field := range row {
		name := strconv.Itoa(i)
		if i < len(names) && names[i] != "" {
			name = names[i]
		}
		for _, text := range []string{name, field} {
			quoted, _ := json.Marshal(text)
			out = append(append(out, quoted...), ':')
		}
		out[len(out)-1] = ','
	}

	out[len(out)-1] = '}'
	return append(out, '}')
}
