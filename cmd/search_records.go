package cmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"iter"
	"regexp"
	"strconv"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report"
	"zlog/internal/search/query"
)

// jsonRecord is a line of "zlog search -o jsonl".
type jsonRecord struct {
	Source  string         `json:"source"`
	Line    int            `json:"line"`
	Node    string         `json:"node"`
	Time    diagnosis.Time `json:"time"`
	Level   string         `json:"level"`
	Msg     string         `json:"msg"`
	Fields  map[string]any `json:"fields"`
	Service string         `json:"service,omitempty"`
	Client  string         `json:"client,omitempty"`
	Peer    string         `json:"peer,omitempty"`
	Address string         `json:"address,omitempty"`
	Context bool           `json:"context,omitempty"` // it is a neighbor of a match
}

// printRecords prints some matches, which must be in order of time, with their neighbors.
func (s *search) printRecords(ctx context.Context, q *query.Query, ids []uint32) error {
	if s.flags.format == "raw" {
		return s.printOriginals(ctx, ids)
	}

	keys := query.NewKeys(s.names)
	style := recordStyle{match: q.Highlight}
	style.color = s.flags.format == "text" && s.enableColorIfWanted(s.env.out)
	if len(ids) > 0 {
		s.nameZone()
	}

	for rows := range inBatches(s.context.Rows(s.logs.Index(), ids)) {
		for i, e := range s.events(ctx, generic.Map(rows, func(r query.Row) uint32 { return r.ID })) {
			var err error
			if node := s.nodeOf(e.Source, e.Stream); s.flags.format == "jsonl" {
				err = report.EncodeJSON(s.out, newJSONRecord(e, node, keys, rows[i]), "")
			} else {
				_, err = s.out.WriteString(style.format(e, s.timestamp(e.Time, timefmt.Milli), node, rows[i]))
			}
			if err != nil {
				return err
			}
		}
	}
	return cmp.Or(ctx.Err(), s.out.Flush())
}

// printOriginals is printRecords for the lines as they are in the logs. The output escapes their controls.
func (s *search) printOriginals(ctx context.Context, ids []uint32) error {
	log := s.logs.Index()
	var last event.Event
	for row := range s.context.Rows(log, ids) {
		text, err := log.Original(row.ID)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return err
		}

		head := log.Head(row.ID)
		if head.Source == last.Source && head.Line == last.Line && string(text) == last.Text {
			continue // a shipper's message can hold several records
		}
		last = head
		last.Text = string(text)

		if _, err := s.out.Write(bytes.ReplaceAll(append(text, '\n'), []byte("\r\n"), []byte("\n"))); err != nil {
			return err
		}
	}
	return s.out.Flush()
}

// inBatches yields rows in slices that are long enough to be read efficiently.
func inBatches(rows iter.Seq[query.Row]) iter.Seq[[]query.Row] {
	const size = 16384
	return func(yield func([]query.Row) bool) {
		var batch []query.Row
		for row := range rows {
			if batch = append(batch, row); len(batch) < size {
				continue
			}
			if !yield(batch) {
				return
			}
			batch = batch[:0]
		}
		yield(batch)
	}
}

func newJSONRecord(e *event.Event, node string, keys *query.Keys, row query.Row) jsonRecord {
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

	return jsonRecord{
		Source: e.Source, Line: e.Line, Node: node, Time: diagnosis.Time{Time: e.Time},
		Level: e.Level.String(), Msg: messageOf(e), Fields: fields,
		Service: keys.Value(e, query.ServiceKey), Client: keys.Value(e, query.ClientKey),
		Peer: keys.Value(e, query.PeerKey), Address: keys.Value(e, query.AddressKey),
		Context: row.IsNeighbor,
	}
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

// The SGR codes of a record's parts. Those of the match and the position are grep's.
const (
	matchColor    = "1;31"
	positionColor = "35"
	neighborColor = "2"
)

// A recordStyle formats records as text.
type recordStyle struct {
	color bool
	match *regexp.Regexp // the text to highlight; may be nil
}

// format returns a record as a line of text. Further lines of its message are indented, so that none can pass for a
// record. As in grep, a neighbor has a hyphen before its line number, and a line of two hyphens marks a gap.
func (st recordStyle) format(e *event.Event, at, node string, row query.Row) string {
	source := e.Source
	if source == "-" {
		source = "stdin"
	}
	mark, color := ":", positionColor
	if row.IsNeighbor {
		mark, color = "-", neighborColor
		st.match = nil
	}
	position := textutil.Escape(source) + mark + strconv.Itoa(e.Line)
	first, below, _ := strings.Cut(strings.TrimRight(messageOf(e), "\n"), "\n")

	var b strings.Builder
	if row.AfterGap {
		b.WriteString("--\n")
	}
	b.WriteString(st.paint(color, textutil.Pad(position, len(source)+len(":9999"))))
	b.WriteString("  " + at + "  " + textutil.Escape(cmp.Or(node, "-")))
	b.WriteString("  " + textutil.Pad(cmp.Or(e.Level.String(), "-"), len("warning")))
	b.WriteString("  " + st.highlight(textutil.Escape(first)))
	for _, f := range e.Fields {
		b.WriteString("  " + st.highlight(textutil.Escape(f.Key+"="+f.Value)))
	}
	for line := range strings.Lines(below) {
		b.WriteString("\n    " + st.highlight(textutil.EscapeLines(strings.TrimRight(line, "\r\n"))))
	}
	return b.String() + "\n"
}

func (st recordStyle) paint(color, text string) string {
	if !st.color || text == "" {
		return text
	}
	return "\x1b[" + color + "m" + text + "\x1b[0m"
}

// highlight colors the matches in text, which must have been escaped.
func (st recordStyle) highlight(text string) string {
	if !st.color || st.match == nil {
		return text
	}
	return st.match.ReplaceAllStringFunc(text, func(found string) string { return st.paint(matchColor, found) })
}
