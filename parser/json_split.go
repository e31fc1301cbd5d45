package parser

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// A response of a log service or of a remote command holds many records in one JSON value: in arrays, or as the lines
// of a string. They are found by what they are, and not by the names of the fields around them.
//
//	{"data":[{"attributes":{"timestamp":"…","message":"…"}},…]}
//	{"Status":"Success","StandardOutputContent":"…\n…\n"}

// several is the count at which a value is certainly a list. Counting stops there.
const several = 2

// How the lines start that have an entry of a list with the fields around it.
const (
	entryStart     = `{"record":`
	lokiEntryStart = `{"ts":`
)

// writeFlattened outputs v, or each entry of the lists that v contains. context has the fields around v, which may name
// the node.
func (l *jsonListReader) writeFlattened(line int, v gjson.Result, context string, depth int) {
	entries := l.probe.countEntries(v, depth)
	switch {
	case entries == 0, entries < several && !v.IsObject():
		l.writeEntry(line, v, context)
	case v.IsObject():
		l.writeListsIn(line, v, context, depth, entries)
	default:
		l.writeList(line, v, context, depth)
	}
}

// writeListsIn outputs the lists in an object that holds the given number of entries.
func (l *jsonListReader) writeListsIn(line int, v gjson.Result, context string, depth, entries int) {
	var lists []gjson.Result
	var others []string
	for key, field := range v.ForEach {
		isList := l.probe.countEntries(field, depth+1) > 0
		if entries == several {
			isList = isList || field.Type == gjson.String && l.probe.isEntry(field)
		} else {
			isList = isList && lists == nil // Kibana has each value in an array, and repeats the message
		}

		if isList {
			lists = append(lists, field)
		} else if len(field.Raw) < headBytes {
			others = append(others, "{"+key.Raw+":"+field.Raw+"}")
		}
	}

	context = strings.Trim(strings.Join(others, ",")+","+context, ",")
	written := map[string]bool{} // Ansible has both stdout and stdout_lines
	for _, list := range lists {
		if len(lists) > 1 {
			text := textOfList(list)
			if written[text] {
				continue
			}
			written[text] = true
		}

		if list.IsObject() {
			l.writeFlattened(line, list, context, depth+1)
		} else {
			l.writeList(line, list, context, depth+1)
		}
	}
}

// textOfList returns the same text for a string and for an array of its lines.
func textOfList(v gjson.Result) string {
	text := cmp.Or(v.Str, v.Raw)
	if v.IsArray() {
		text = strings.Join(generic.Map(v.Array(), gjson.Result.String), "\n")
	}
	return strings.Join(strings.Fields(text), " ")
}

// writeList outputs the elements of an array, or the lines of a string.
func (l *jsonListReader) writeList(line int, v gjson.Result, context string, depth int) {
	if v.IsArray() {
		isColumn := func(x gjson.Result) bool { return x.IsArray() && l.probe.countEntries(x, depth+1) == several }
		hasColumns := strings.HasPrefix(v.Raw, "[[") && slices.ContainsFunc(v.Array(), isColumn)
		for _, element := range v.ForEach {
			if !hasColumns || l.probe.countEntries(element, depth+1) > 0 {
				l.writeFlattened(line, element, context, depth+1)
			}
		}
		return
	}

	// A time beside the string is not that of its lines, so only the name is kept.
	name := l.probe.inspect(gjson.Parse("[" + context + "]")).name
	for text := range strings.Lines(v.Str) {
		text = strings.TrimRight(text, "\r\n")
		if name != "" {
			wrapped, _ := json.Marshal(map[string]string{"host": name, "line": text}) // strings cannot fail
			text = string(wrapped)
		}
		l.writeRecord(line, []byte(text))
	}
}

// writeEntry outputs one record with the fields around it.
func (l *jsonListReader) writeEntry(line int, v gjson.Result, context string) {
	switch {
	case isLokiEntry(v):
		l.holdLokiEntry(v, context)
	case context != "" || v.IsArray():
		l.writeRecord(line, []byte(entryStart+v.Raw+`,"around":[`+context+`]}`))
	case v.Type == gjson.String:
		l.writeRecord(line, []byte(v.Str))
	default:
		l.writeRecord(line, []byte(v.Raw))
	}
}

// countEntries returns how many entries the lists in v have, up to several. A single line of text is no list.
func (u *unwrapper) countEntries(v gjson.Result, depth int) (n int) {
	switch {
	case depth >= maxDocumentDepth:
	case v.Type == gjson.String:
		if records, hasCrash := u.countRecordLines(v.Str); records == several || records == 1 && hasCrash {
			return several
		}
	case v.IsArray():
		for _, element := range v.ForEach {
			inside := u.countEntries(element, depth+1)
			if inside == 0 && u.isEntry(element) {
				inside = 1
			}
			if n += inside; n >= several {
				return several
			}
		}
		if n == 0 && isLokiEntry(v) {
			return 1
		}
	case v.IsObject():
		if keys, ok := u.scannerAt(0).fields(v.Raw); ok && isRecord(keys, v.Raw) {
			return 0
		}
		for _, field := range v.ForEach {
			if n = max(n, u.countEntries(field, depth+1)); n == several {
				break
			}
		}
	}
	return n
}

// countRecordLines returns how many lines of a text with several lines are records, up to several.
func (u *unwrapper) countRecordLines(text string) (records int, hasCrash bool) {
	if !strings.Contains(strings.TrimSpace(text), "\n") {
		return 0, false
	}
	for line := range strings.Lines(text) {
		switch u.innermostKind([]byte(line)) {
		case kindUnknown:
		case kindDump:
			hasCrash = true
		default:
			if records++; records == several {
				return records, hasCrash
			}
		}
	}
	return records, hasCrash
}

// isEntry reports whether v is or wraps a record, or is a message with a time or a calling function.
func (u *unwrapper) isEntry(v gjson.Result) bool {
	if v.Type != gjson.String {
		d := u.inspect(v)
		if d.record != "" || d.hasText() && (d.details != "" || d.at.clock != event.ClockNone) {
			return true
		}
	}
	return u.hasRecordString(v, 0)
}

// hasRecordString reports whether a string in v is a record or a crash, with or without a collector's prefix.
func (u *unwrapper) hasRecordString(v gjson.Result, depth int) bool {
	if v.Type != gjson.JSON || depth == maxDocumentDepth {
		return v.Type == gjson.String && u.innermostKind([]byte(v.Str)) != kindUnknown
	}
	for _, member := range v.ForEach {
		if u.hasRecordString(member, depth+1) {
			return true
		}
	}
	return false
}

// inspect returns what v has of a shipper's document.
func (u *unwrapper) inspect(v gjson.Result) *shipperDocument {
	d := &shipperDocument{u: u, textRank: len(event.ShipperLineFields), nameRank: len(event.ShipperNodeFields)}
	value := fromGJSON(v)
	d.visitValue("", &value, 0)
	return d
}

// hasValueWithList reports whether the start of an input has a JSON value with several records: the first value,
// which may follow a command or HTTP headers, or a later line with a string of several lines.
func hasValueWithList(head []byte) bool {
	var u unwrapper
	defer u.release()

	isFirst := true
	rest := head
	for line := range bytes.Lines(head) {
		value := line
		// A Python list has single quotes.
		isArray := line[0] == '[' && !bytes.HasPrefix(bytes.TrimPrefix(line[1:], []byte("b")), []byte("'"))
		opens := line[0] == '{' || isFirst && isArray || len(rest) == len(head) && line[0] == '"'
		mayHoldList := bytes.Count(line, []byte(`\n`)) > bytes.Count(line, []byte(`\n"`))
		if opens && isFirst {
			isFirst = false
			if len(bytes.TrimSpace(line)) == 1 {
				value = rest
			}
			mayHoldList = bytes.ContainsAny(value, `[\`) && !hasTimedRecord(head[:len(head)-len(rest)])
		}
		rest = rest[len(line):]

		if !opens || !mayHoldList {
			continue
		}
		closed := strings.TrimRight(string(value), `\`) + `"` // gjson tolerates a cut anywhere but in a string
		if u.countEntries(gjson.Parse(closed), 0) == several {
			return json.Valid(value) || !bytes.HasSuffix(line, []byte("\n")) || len(value) > len(line)
		}
	}
	return false
}

// A lokiEntry is a line of a stream in Loki's response. Loki has a stream for each level, newest line first.
type lokiEntry struct {
	log  int    // numbers the logs in the order of their first entries
	time string // in nanoseconds
	text string
}

// isLokiEntry reports whether v is like ["1791284370002000000","…"].
func isLokiEntry(v gjson.Result) bool {
	const digits = 19
	if !v.IsArray() {
		return false
	}
	at := v.Get("0").Str
	return len(at) == digits && isDigits([]byte(at)) && v.Get("1").Type == gjson.String
}

// lokiLogLabels tell the logs of one host apart, or those of hosts whose names are not known.
var lokiLogLabels = []string{"job", "app", "service_name", "namespace", "filename"}

// holdLokiEntry keeps an entry for writeLokiEntries.
func (l *jsonListReader) holdLokiEntry(v gjson.Result, context string) {
	if _, isKnown := l.lokiStreams[context]; !isKnown {
		around := gjson.Parse("[" + context + "]")
		d := l.probe.inspect(around)
		var key strings.Builder
		key.WriteString(d.name + " " + d.container)
		for _, label := range lokiLogLabels {
			if d.name == "" {
				key.WriteString(" " + around.Get("#.stream."+label).Raw)
			}
		}
		if _, isKnown := l.lokiLogs[key.String()]; !isKnown {
			l.lokiLogs[key.String()] = len(l.lokiLogs)
		}
		l.lokiStreams[context] = l.lokiLogs[key.String()]
	}

	at := v.Get("0")
	around := strings.Trim(v.Get("2").Raw+","+context, ",")
	text := lokiEntryStart + at.Raw + `,"line":` + v.Get("1").Raw + `,"around":[` + around + `]}`
	l.loki = append(l.loki, lokiEntry{l.lokiStreams[context], at.Str, text})
	l.lokiBytes += len(text)
}

// writeLokiEntries outputs the held entries, those of each log in order of time.
func (l *jsonListReader) writeLokiEntries() {
	falls := 0
	for i := 1; i < len(l.loki); i++ {
		falls += strings.Compare(l.loki[i-1].time, l.loki[i].time)
	}
	if falls > 0 { // lines with the same time are reversed too
		slices.Reverse(l.loki)
	}

	slices.SortStableFunc(l.loki, func(a, b lokiEntry) int { return cmp.Or(a.log-b.log, cmp.Compare(a.time, b.time)) })
	for _, entry := range l.loki {
		l.writeRecord(0, []byte(entry.text))
	}
	l.loki = nil
	l.lokiBytes = 0
}
