package parser

import (
	"strings"

	"zlog/internal/data/event"

	"github.com/tidwall/gjson"
)

// parseRecord fills in ev from the JSON record in ev.Text:
//
//	{"file":"…/raft.go:827","func":"….Bootstrap","level":"info","msg":"…","time":"2026-11-22T19:22:42.391Z"}
//	{"time":"2026-11-22T19:22:42.391Z","level":"WARN","source":{"function":"…","file":"…","line":7},"msg":"…"}
//	{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:33.979Z","eventType":"…"}
//	{"@level":"info","@message":"…","@module":"raft","@timestamp":"2026-11-22T19:22:42.208Z"}
//
// Invalid JSON becomes the message as it is. If the record was truncated at the line limit, the keys before that point
// are used.
//
// Compact JSON, as encoders write it, is parsed in one pass. Anything else falls back to gjson.
func (j *jsonScanner) parseRecord(ev *event.Event) {
	b := eventBuilder{jsonScanner: j, ev: ev}
	if ev.Cut == 0 && !ev.Torn && b.scanRecord(ev.Text) {
		b.deriveMissingMessage()
		if j.ascii {
			return
		}
	} else {
		// A failed scan may have filled in part of the event.
		ev.Msg = ""
		ev.Level = event.LevelUnknown
		ev.Func = ""
		ev.File = ""
		ev.Fields = ev.Fields[:0]
		parseRecordSlow(ev)
	}

	ev.Msg = strings.ToValidUTF8(ev.Msg, "\uFFFD")
}

// parseRecordSlow is the gjson equivalent of parseRecord. It accepts any text.
func parseRecordSlow(ev *event.Event) {
	if ev.Cut == 0 && !event.IsJSON(ev.Text) || ev.Torn {
		ev.Msg = ev.Text
		return
	}

	b := eventBuilder{ev: ev}
	gjson.Parse(ev.Text).ForEach(func(k, v gjson.Result) bool {
		value := fromGJSON(v)
		b.addField(k.String(), &value)
		return true
	})
	b.deriveMissingMessage()
}

// eventBuilder fills in an event from the fields of a JSON record.
type eventBuilder struct {
	*jsonScanner
	ev                                  *event.Event
	namespace, eventType, timestampText string
	hasMessage, hasLevel, hasTime       bool
}

// addField stores a JSON field as the event's message, level or caller, or else as one of its fields.
func (b *eventBuilder) addField(key string, v *jsonValue) {
	ev := b.ev
	switch key {
	case "msg", "@message":
		if b.hasMessage {
			addJSONField(ev, key, v)
		} else {
			b.hasMessage = true
			ev.Msg = v.text
		}
	case "level", "@level":
		if b.hasLevel {
			addJSONField(ev, key, v)
		} else {
			b.hasLevel = true
			ev.Level = event.ParseLevel(v.text)
		}
	case "func":
		setIfEmpty(&ev.Func, v.text)
	case "file":
		setIfEmpty(&ev.File, v.text)
	case "time", "@timestamp":
		if b.hasTime {
			addJSONField(ev, key, v)
		}
		b.hasTime = true
	case "source":
		if !v.object || !b.setSlogSource(v.raw) {
			addJSONField(ev, key, v)
		}
	case "namespace":
		b.namespace = v.text
		addJSONField(ev, key, v)
	case "eventType":
		b.eventType = v.text
		addJSONField(ev, key, v)
	case "timestamp":
		b.timestampText = v.text
		addJSONField(ev, key, v)
	default:
		addJSONField(ev, key, v)
	}
}

// setSlogSource sets the event's caller from slog's source object, {"function":"…","file":"…","line":7}. It reports
// whether raw is such an object.
func (b *eventBuilder) setSlogSource(raw string) bool {
	if b.jsonScanner == nil {
		return b.setSlogSourceSlow(raw)
	}

	if b.inner == nil {
		b.inner = &jsonScanner{}
	}
	keys, ok := b.inner.scanCompactFields(raw)
	if !ok {
		return b.setSlogSourceSlow(raw)
	}

	var function, file, line *jsonValue
	for i := range keys {
		switch v := &keys[i].jsonValue; {
		case keys[i].key == "function" && function == nil:
			function = v
		case keys[i].key == "file" && file == nil:
			file = v
		case keys[i].key == "line" && line == nil:
			line = v
		}
	}

	switch {
	case function == nil:
		return false
	case line != nil && line.raw == "": // line is a string
		return b.setSlogSourceSlow(raw)
	}

	setIfEmpty(&b.ev.Func, b.stringValue(function)) // the outer scanner's strings live as long as the event
	if file != nil && b.ev.File == "" && file.text != "" {
		b.ev.File = b.stringValue(file) + ":"
		if line != nil {
			b.ev.File += line.raw
		}
	}
	return true
}

// setSlogSourceSlow is the gjson equivalent of setSlogSource. It accepts any object.
func (b *eventBuilder) setSlogSourceSlow(raw string) bool {
	f := gjson.Get(raw, "function")
	if !f.Exists() {
		return false
	}

	setIfEmpty(&b.ev.Func, f.String())
	if file := gjson.Get(raw, "file").String(); b.ev.File == "" && file != "" {
		b.ev.File = file + ":" + gjson.Get(raw, "line").Raw
	}
	return true
}

// deriveMissingMessage derives a message for a record that has no msg key.
func (b *eventBuilder) deriveMissingMessage() {
	if b.hasMessage {
		return
	}

	ev := b.ev
	hasEventKeys := b.namespace != "" && (b.eventType != "" || b.timestampText != "")
	switch {
	case !b.hasLevel && hasEventKeys: // from the controller's event stream
		ev.Level = event.LevelInfo
		ev.Msg = b.namespace
		if b.eventType != "" {
			ev.Msg += " " + b.eventType
		}
	case !b.hasLevel && ev.Cut > 0: // the message was cut off
		ev.Msg = ev.Text
	case ev.Func != "" || firstField(ev, renamedMessageKeys) != "": // a shipper renamed the keys
		ev.Msg = firstField(ev, renamedMessageKeys)
		if !b.hasLevel {
			ev.Level = event.ParseLevel(firstField(ev, renamedLevelKeys))
		}
	}
}

// The keys to which pipelines rename msg and level when they convert a record to their own schema, such as ECS or GELF.
var (
	renamedMessageKeys = []string{"message", "_msg", "short_message", "body"}
	renamedLevelKeys   = []string{"log.level", "severity", "severity_text", "status"}
)

// firstField returns the value of the first of the keys that ev has.
func firstField(ev *event.Event, keys []string) string {
	for _, key := range keys {
		if v, ok := ev.Field(key); ok {
			return v
		}
	}
	return ""
}

// setIfEmpty sets *s unless it has a value, so that the first of two duplicate keys wins.
func setIfEmpty(s *string, text string) {
	if *s == "" {
		*s = text
	}
}

// addJSONField adds a field to ev. Strings are unquoted, and other values keep their JSON text.
func addJSONField(ev *event.Event, key string, v *jsonValue) {
	text := v.raw
	if text == "" {
		text = v.text
	} else if text[0] != '{' && text[0] != '[' {
		text = strings.TrimSuffix(text, ".0") // an integer from an encoder that only has floats
	}
	ev.Add(key, text)
}
