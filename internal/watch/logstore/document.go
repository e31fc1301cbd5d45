package logstore

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"unique"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// Log shippers store a line as a document in one of these shapes:
//
//	whole     {"_msg": "{\"level\":\"info\",\"msg\":…}"}          one field holds the line
//	both      {"message": "{\"level\":…}", "level": "info", …}    the line takes precedence over the parsed fields
//	parsed    {"level": "info", "msg": "…", "file": "…"}          the line is rebuilt from the fields
//	parsed    {"log.level": "info", "message": "…"}               likewise, after restoring the field names
//	parsed    {"json": {"level": "info", "msg": "…"}}             likewise, ignoring the outer fields
//	whole     {"body": {"text": "{\"level\":…}"}}                  OpenTelemetry's mapping for Elasticsearch
//	parsed    {"body": {"structured": {"level": "info", …}}}      likewise, or with the fields under "attributes"
//	text      {"message": "panic: …"}                             a line that is not JSON
//
// lineFields lists the fields that may hold the whole line, in order of preference. In a parsed record, the first of
// them that is present is the message.
var lineFields = append(slices.Clone(event.ShipperLineFields), "msg")

// originalFieldNames maps the names that shippers give to fields back to the names in the log record.
var originalFieldNames = map[string]string{
	"log.level":            "level",
	"severity":             "level",
	"lvl":                  "level",
	"log.origin.file.name": "file",
	"log.origin.function":  "func",
	"error.message":        "error",
}

// levelFields are the fields that distinguish a parsed record from a line of text with labels.
var levelFields = []string{"level", "log.level", "severity", "lvl"}

// isParsedRecord reports whether a document is a log record that was split into fields. VictoriaLogs adds a level to
// every journal entry, so for those a level alone is not enough.
func isParsedRecord(fields []field) bool {
	var hasLevel, isJournalEntry, hasOtherRecordField bool
	for _, f := range fields {
		hasLevel = hasLevel || slices.Contains(levelFields, f.key)
		isJournalEntry = isJournalEntry || f.key == "PRIORITY"
		hasOtherRecordField = hasOtherRecordField || f.key == "msg" || f.key == "file" || f.key == "func"
	}
	return hasLevel && (hasOtherRecordField || !isJournalEntry)
}

// isShipperField reports whether key is added by a shipper or store rather than logged by the application.
func isShipperField(key string) bool {
	if prefix, _, dotted := strings.Cut(key, "."); dotted && slices.Contains(shipperObjects, prefix) {
		return true
	}
	return strings.HasPrefix(key, "_") && key != "_context" || slices.Contains(shipperFields, key)
}

// The objects and fields that shippers add to a document.
var (
	shipperObjects = []string{"kubernetes", "host", "agent", "ecs", "container", "cloud", "log", "input", "data_stream"}
	shipperFields  = []string{
		"@timestamp", "@version", "stream", "tags", "type", "service.name", "event.dataset", "event.ingested",
	}
)

// field is one flattened field of a document.
type field struct {
	key   string
	value gjson.Result
}

// flatten appends the fields of doc to out, joining the keys of nested objects with dots.
func flatten(doc gjson.Result, prefix string, out []field) []field {
	doc.ForEach(func(k, v gjson.Result) bool {
		key := prefix + k.String()
		if v.IsObject() && strings.Count(key, ".") < 6 {
			out = flatten(v, key+".", out)
		} else {
			out = append(out, field{key, v})
		}
		return len(out) < 1000
	})
	return out
}

// originalLine reconstructs the log line that a document was created from. labels are fields to leave out. at is the
// document's timestamp, which is used if the record has none.
func originalLine(fields []field, labels []string, at string) string {
	msgKey, msg := "", ""
	for _, key := range lineFields {
		v, ok := lookupField(fields, key)
		if !ok || v.Type != gjson.String {
			continue
		}
		if isJSONRecord(v.Str) {
			return trimNewline(v.Str)
		}
		if msg == "" && v.Str != "" {
			msgKey, msg = key, v.Str
		}
	}

	if below := nestedRecord(fields); below != nil {
		text, _ := lookupField(below, "msg")
		return encodeRecord(below, text.Str, at)
	}
	if !isParsedRecord(fields) {
		return trimNewline(msg)
	}

	// Prefer the record's own msg to VictoriaLogs' placeholder, "missing _msg field".
	if v, ok := lookupField(fields, "msg"); ok && v.Type == gjson.String {
		msgKey, msg = "msg", v.Str
	}
	return encodeRecord(slices.DeleteFunc(fields, func(f field) bool {
		if f.key == msgKey { // it is written as the message
			return true
		}
		addedByShipper := originalFieldNames[f.key] == "" && isShipperField(f.key)
		return addedByShipper || slices.Contains(labels, f.key)
	}), msg, at)
}

// internNodeName returns a shared copy of s, so that a Line does not keep the whole response in memory.
func internNodeName(s string) string { return unique.Make(s).Value() }

func lookupField(fields []field, key string) (gjson.Result, bool) {
	for i := range fields {
		if fields[i].key == key {
			return fields[i].value, true
		}
	}
	return gjson.Result{}, false
}

// nestedRecord returns the fields of a record that the shipper nested under a key, as Filebeat does with "json". It
// returns nil if there is no such record.
func nestedRecord(fields []field) []field {
	if _, ok := lookupField(fields, "msg"); ok {
		return nil
	}
	for _, f := range fields {
		prefix, ok := strings.CutSuffix(f.key, ".msg")
		if !ok {
			continue
		}
		prefix += "."
		if _, ok := lookupField(fields, prefix+"level"); !ok {
			continue
		}

		var out []field
		for _, f := range fields {
			if key, ok := strings.CutPrefix(f.key, prefix); ok {
				out = append(out, field{key, f.value})
			}
		}
		return out
	}
	return nil
}

// isJSONRecord reports whether s is a complete JSON object.
func isJSONRecord(s string) bool {
	s = strings.TrimSpace(s)
	return strings.HasPrefix(s, `{"`) && strings.HasSuffix(s, "}") && event.IsJSON(s)
}

// trimNewline removes the line ending that some shippers keep.
func trimNewline(s string) string { return strings.TrimRight(s, "\r\n") }

// encodeRecord encodes fields as a JSON record. Keys are sorted, so that a document always yields the same line.
func encodeRecord(fields []field, msg, at string) string {
	record := map[string]json.RawMessage{}
	for _, f := range fields {
		record[cmp.Or(originalFieldNames[f.key], f.key)] = json.RawMessage(f.value.Raw)
	}

	put := func(key, v string) {
		var b bytes.Buffer
		e := json.NewEncoder(&b)
		e.SetEscapeHTML(false)
		if e.Encode(v) == nil {
			record[key] = bytes.TrimSpace(b.Bytes())
		}
	}
	put("msg", msg)
	if _, ok := record["time"]; !ok {
		put("time", at)
	}

	out, err := json.Marshal(record)
	if err != nil {
		return msg
	}
	return string(out)
}
