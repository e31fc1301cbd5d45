package parser

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/data/event"
)

// csvColumns rebuilds records from a CSV export that has one column for each of their fields.
type csvColumns struct {
	keys                 []string // in the record, by column
	message, level, time int      // indexes of columns, or -1
	node                 int      // the column in which the exporter names the writer, or -1
	nodeKey              string
}

// The names that exporters give the columns of a record's own fields, as columnName returns them. The first is best.
var (
	messageColumns = []string{"msg", "message", "short_message", "body", "content"}
	levelColumns   = []string{"level", "severity", "severity_text", "severitytext", "loglevel", "log_level", "status"}
	timeColumns    = []string{"time", "timestamp", "ts", "timegenerated", "datetime", "date"}
)

// columnName returns the last part of a column's name, in lowercase and without an exporter's marks: "msg" for both
// "jsonPayload.msg" and "@Msg".
func columnName(name string) string {
	return strings.ToLower(strings.Trim(name[strings.LastIndexByte(name, '.')+1:], "@_ "))
}

// findCSVColumns returns the meaning of the named columns, or nil if the rows lack a message and a level.
func findCSVColumns(names []string, rows [][]string) *csvColumns {
	c := &csvColumns{
		message: bestColumn(names, messageColumns, rows, func(cell string) bool { return !isEmptyCell(cell) }),
		level:   bestColumn(names, levelColumns, rows, isLevelName),
		time:    bestColumn(names, timeColumns, rows, isTimeCell),
		node:    -1,
	}
	if c.message < 0 || c.level < 0 {
		return nil
	}

	// An exporter may put the record's fields below one of its own, such as jsonPayload.
	parent := names[c.message][:strings.LastIndexByte(names[c.message], '.')+1]
	for _, name := range names {
		key := strings.TrimPrefix(strings.TrimPrefix(strings.TrimSpace(name), parent), "@")
		if lower := strings.ToLower(key); slices.Contains([]string{"error", "file", "func"}, lower) {
			key = lower
		}
		c.keys = append(c.keys, key)
	}

	// Only OpenZiti's keys make a record of a routine line. Any program's export has a column named "message".
	isZiti := columnName(names[c.message]) == "msg" || slices.Contains(c.keys, "func")
	c.setKey(c.level, "level")
	if isZiti {
		c.setKey(c.message, "msg")
		c.setKey(c.time, "time")
		c.findNodeColumn(names, rows)
	} else {
		c.setKey(c.message, "message")
		c.setKey(c.time, "timestamp")
	}
	return c
}

// bestColumn returns the index of the column with the best of the wanted names, among those in which at least half of
// the rows have a valid value. It returns -1 if there is none.
func bestColumn(names, wanted []string, rows [][]string, isValid func(cell string) bool) int {
	for _, want := range wanted {
		for i, name := range names {
			if columnName(name) == want && 2*countCells(rows, i, isValid) >= len(rows) {
				return i
			}
		}
	}
	return -1
}

func countCells(rows [][]string, column int, matches func(cell string) bool) (n int) {
	for _, row := range rows {
		if matches(row[column]) {
			n++
		}
	}
	return n
}

// isEmptyCell reports whether a cell stands for a missing field. Kibana writes a dash.
func isEmptyCell(cell string) bool { return cell == "" || cell == "-" }

func isLevelName(cell string) bool {
	return event.ParseLevel(strings.TrimSpace(cell)) != event.LevelUnknown
}

// isTimeCell reports whether a cell may be a time. Whether a date is ambiguous is decided, and reported, later.
func isTimeCell(cell string) bool {
	return strings.Contains(cell, ":") || parseUnixTime(cell).clock != event.ClockNone
}

// setKey gives a key to one column, and takes it from any other.
func (c *csvColumns) setKey(column int, key string) {
	for i := range c.keys {
		if i == column {
			c.keys[i] = key
		} else if c.keys[i] == key && column >= 0 {
			c.keys[i] = "exporter." + key
		}
	}
}

// findNodeColumn looks for the host or pod. Some records have such a field of their own, but only an exporter's is in
// every row.
func (c *csvColumns) findNodeColumn(names []string, rows [][]string) {
	best := len(event.ShipperNodeFields)
	isName := func(cell string) bool { return !isEmptyCell(cell) && isValidHostOrServiceName([]byte(cell)) }
	for i, name := range names {
		rank := fieldNameRank(event.ShipperNodeFields, strings.TrimSpace(name))
		if rank < best && countCells(rows, i, isName) == len(rows) {
			best = rank
			c.node = i
			c.nodeKey = event.ShipperNodeFields[rank]
		}
	}
}

// toRecord returns the record of a row, inside a shipper's document if the row names its writer. A row without a level
// is a line that the exporter could not parse, such as one of a panic, and is returned as that text.
func (c *csvColumns) toRecord(row []string) []byte {
	cell := func(column int) string {
		if column < 0 || column >= len(row) || isEmptyCell(row[column]) {
			return ""
		}
		return row[column]
	}

	record := []byte("{")
	for i := range row {
		switch value := cell(i); {
		case value == "", i == c.node, i == c.time:
		case i == c.level:
			record = appendMember(record, "level", jsonString(strings.ToLower(strings.TrimSpace(value))))
		case i == c.message:
			record = appendMember(record, c.keys[i], jsonString(value))
		case i < len(c.keys) && c.keys[i] != "":
			record = appendMember(record, c.keys[i], cellToJSON(value))
		default:
			record = appendMember(record, strconv.Itoa(i), jsonString(value))
		}
	}
	if at := cell(c.time); at != "" { // last, as OpenZiti writes it
		record = appendMember(record, c.keys[c.time], jsonString(at))
	}
	record = append(record, '}')

	key := "record"
	if cell(c.level) == "" && cell(c.message) != "" {
		if cell(c.node) == "" {
			return []byte(cell(c.message))
		}
		key = "message"
		record = jsonString(cell(c.message))
	}

	if cell(c.node) == "" {
		return record
	}
	document := appendMember([]byte("{"), c.nodeKey, jsonString(cell(c.node)))
	return append(appendMember(document, key, record), '}')
}

// cellToJSON returns the value that a cell had in the record, as far as its text shows. A long number stays a string,
// which redaction does not take for a count.
func cellToJSON(cell string) []byte {
	const maxDigits = 8
	var compact bytes.Buffer
	mayBeLiteral := strings.IndexByte("{[tf", cell[0]) >= 0 || isDigit(cell[0]) && len(cell) <= maxDigits
	if mayBeLiteral && json.Compact(&compact, []byte(cell)) == nil {
		return compact.Bytes()
	}
	return jsonString(cell)
}
