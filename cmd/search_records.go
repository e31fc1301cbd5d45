package cmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report"
)

// jsonRecord is a line of "zlog search -o jsonl".
type jsonRecord struct {
	Source string         `json:"source"`
	Line   int            `json:"line"`
	Node   string         `json:"node"`
	Time   diagnosis.Time `json:"time"`
	Level  string         `json:"level"`
	Msg    string         `json:"msg"`
	Fields map[string]any `json:"fields"`
}

func printRecords(ctx context.Context, w io.Writer, found *foundRecords, format string) error {
	for e := range found.events(ctx) {
		var err error
		if node := found.nodeOf(e.Source, e.Stream); format == "jsonl" {
			err = report.EncodeJSON(w, newJSONRecord(e, node), "")
		} else {
			_, err = io.WriteString(w, formatRecord(e, node))
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

func newJSONRecord(e *event.Event, node string) jsonRecord {
	fields := make(map[string]any, len(e.Fields)+2)
	if e.Func != "" {
		fields["func"] = e.Func
	}
	if e.File != "" {
		fields["file"] = e.File
	}
	for _, f := range e.Fields {
		fields[f.Key] = typedValue(e, f)
	}
	return jsonRecord{e.Source, e.Line, node, diagnosis.Time{Time: e.Time}, e.Level.String(), messageOf(e), fields}
}

// typedValue returns the value of a field as a JSON number, boolean, object or array if it was logged as one, and
// otherwise as a string. The parser keeps only its text.
func typedValue(e *event.Event, f event.Field) any {
	mayBeJSON := f.Value != "" && strings.IndexByte(`-0123456789tf{[`, f.Value[0]) >= 0
	if mayBeJSON && !strings.Contains(e.Text, `"`+f.Key+`":"`) && json.Valid([]byte(f.Value)) {
		return json.RawMessage(strings.ToValidUTF8(f.Value, "\ufffd"))
	}
	return f.Value
}

// messageOf returns the message of a record. That of a panic or a dump includes the lines below it.
func messageOf(e *event.Event) string {
	if strings.Contains(strings.TrimSpace(e.Text), "\n") && !strings.Contains(e.Msg, "\n") && e.Text[0] != '{' {
		_, below, _ := strings.Cut(e.Text, "\n")
		return e.Msg + "\n" + below
	}
	return e.Msg
}

// formatRecord returns a record as a line of text. Further lines of its message are indented, so that none can pass for
// a record.
func formatRecord(e *event.Event, node string) string {
	source := e.Source
	if source == "-" {
		source = "stdin"
	}
	first, below, _ := strings.Cut(strings.TrimRight(messageOf(e), "\n"), "\n")

	var b strings.Builder
	fmt.Fprintf(&b, "%-*s  %s  %s  %-7s  %s", len(source)+len(":9999"),
		textutil.Escape(source)+":"+strconv.Itoa(e.Line), formatRecordTime(e.Time, ".000"),
		textutil.Escape(cmp.Or(node, "-")), cmp.Or(e.Level.String(), "-"), textutil.Escape(first))
	for _, f := range e.Fields {
		b.WriteString("  " + textutil.Escape(f.Key+"="+f.Value))
	}
	for line := range strings.Lines(below) {
		b.WriteString("\n    " + textutil.EscapeLines(strings.TrimRight(line, "\r\n")))
	}
	return b.String() + "\n"
}

// formatRecordTime formats t in UTC, with the given layout for its fraction, and with a date if the log has one.
func formatRecordTime(t time.Time, fraction string) string {
	switch {
	case t.IsZero():
		return "-"
	case event.HasDate(t):
		return t.Format(time.DateTime + fraction)
	}
	return t.Format(time.TimeOnly + fraction)
}
