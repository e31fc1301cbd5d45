package logstore

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"unique"

	"github.com/tidwall/gjson"

	"zlog/internal/event"
)

// Shippers store a line in many shapes. This is the one table of them.
//
//	whole     {"_msg": "{\"level\":\"info\",\"msg\":…}"}                the line is in one field, and is taken from it
//	both      {"message": "{\"level\":…}", "level": "info", …}         the same: the field wins over what was parsed from it
//	parsed    {"level": "info", "msg": "…", "file": "…"}               the line is put together again
//	parsed    {"log.level": "info", "message": "…"}                    likewise, from names that were changed
//	parsed    {"json": {"level": "info", "msg": "…"}}                  likewise, without what stands beside it
//	text      {"message": "panic: …"}                                  a line that is no JSON
//
// lineFields are the fields in which a whole line is looked for, in this order. In the same order the first that is there is
// the message of a record that was parsed.
var lineFields = append(slices.Clone(event.ShipperLine), "msg")

// renamed are the fields of a parsed record that shippers call otherwise.
var renamed = map[string]string{"log.level": "level", "severity": "level", "lvl": "level", "log.origin.file.name": "file", "log.origin.function": "func",
	"error.message": "error"}

// recordFields show that a document is a parsed record and not a line of text with labels beside it.
var recordFields = []string{"level", "log.level", "severity", "lvl"}

// parsed says whether a document is a parsed record. VictoriaLogs adds a level to what comes from a journal, so there it
// takes more.
func parsed(fields []field) bool {
	level, journal, more := false, false, false
	for _, f := range fields {
		level = level || slices.Contains(recordFields, f.key)
		journal = journal || f.key == "PRIORITY"
		more = more || f.key == "msg" || f.key == "file" || f.key == "func"
	}
	return level && (more || !journal)
}

// own are fields that a shipper or store adds, and that no line had.
func own(key string) bool {
	return strings.HasPrefix(key, "_") && key != "_context" || strings.HasPrefix(key, "kubernetes.") || strings.HasPrefix(key, "host.") ||
		strings.HasPrefix(key, "agent.") || strings.HasPrefix(key, "ecs.") || strings.HasPrefix(key, "container.") || strings.HasPrefix(key, "cloud.") ||
		strings.HasPrefix(key, "log.") || strings.HasPrefix(key, "input.") || strings.HasPrefix(key, "data_stream.") ||
		slices.Contains([]string{"@timestamp", "@version", "stream", "tags", "type", "service.name", "event.dataset", "event.ingested"}, key)
}

// field is one flattened field of a document.
type field struct {
	key   string
	value gjson.Result
}

// flatten gives a document's fields, those inside objects with dots between their names.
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

// lineOf gives the line that a document was made from; labels are the names that the query added. at is the document's time, for
// records that have none of their own.
func lineOf(fields []field, labels []string, at string) string {
	first, msg := "", ""
	for _, key := range lineFields {
		v, ok := get(fields, key)
		if !ok || v.Type != gjson.String {
			continue
		}
		if whole(v.Str) {
			return unfold(v.Str)
		}
		if msg == "" && v.Str != "" {
			first, msg = key, v.Str
		}
	}
	if below := beneath(fields); below != nil {
		text, _ := get(below, "msg")
		return rebuild(below, text.Str, at)
	}
	if !parsed(fields) {
		return unfold(msg)
	}
	// A record's own msg goes before the text that the store puts where it misses one: "missing _msg field".
	if v, ok := get(fields, "msg"); ok && v.Type == gjson.String {
		first, msg = "msg", v.Str
	}
	return rebuild(slices.DeleteFunc(fields, func(f field) bool {
		return f.key == first || renamed[f.key] == "" && own(f.key) || slices.Contains(labels, f.key)
	}), msg, at)
}

// nodeName gives one text for all lines of a node; each line's own would keep the document in memory in which it stands.
func nodeName(s string) string { return unique.Make(s).Value() }

func get(fields []field, key string) (gjson.Result, bool) {
	for i := range fields {
		if fields[i].key == key {
			return fields[i].value, true
		}
	}
	return gjson.Result{}, false
}

// beneath gives the fields of a record that a shipper has put below a name of its own, as Filebeat does below "json"; nil if there is none.
func beneath(fields []field) []field {
	if _, ok := get(fields, "msg"); ok {
		return nil
	}
	for _, f := range fields {
		prefix, ok := strings.CutSuffix(f.key, ".msg")
		if !ok {
			continue
		}
		prefix += "."
		if _, ok := get(fields, prefix+"level"); !ok {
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

// whole says whether a text is a record by itself.
func whole(s string) bool {
	s = strings.TrimSpace(s)
	return strings.HasPrefix(s, `{"`) && strings.HasSuffix(s, "}") && event.IsJSON(s)
}

// unfold takes the line feed off that some shippers leave on.
func unfold(s string) string { return strings.TrimRight(s, "\r\n") }

// rebuild makes a JSON record of fields, with its keys in order, so that the same document gives the same line.
func rebuild(fields []field, msg, at string) string {
	m := map[string]json.RawMessage{}
	for _, f := range fields {
		m[cmp.Or(renamed[f.key], f.key)] = json.RawMessage(f.value.Raw)
	}
	put := func(key, v string) {
		var b bytes.Buffer
		e := json.NewEncoder(&b)
		e.SetEscapeHTML(false)
		if e.Encode(v) == nil {
			m[key] = bytes.TrimSpace(b.Bytes())
		}
	}
	put("msg", msg)
	if _, ok := m["time"]; !ok {
		put("time", at)
	}
	out, err := json.Marshal(m)
	if err != nil {
		return msg
	}
	return string(out)
}
