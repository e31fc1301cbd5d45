package parser

import (
	"strings"

	"zlog/internal/event"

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
func (r *objectReader) parse(ev *event.Event) {
	o := object{objectReader: r, ev: ev}
	if ev.Cut > 0 || ev.Torn || !o.scan(ev.Text) {
		ev.Msg, ev.Level, ev.Func, ev.File, ev.Fields = "", 0, "", "", ev.Fields[:0]
		parseSlowly(ev)
	} else if o.end(); r.ascii {
		return
	}
	ev.Msg = strings.ToValidUTF8(ev.Msg, "\uFFFD")
}

// parseRecordSlow is the gjson equivalent of parseRecord. It accepts any text.
func parseSlowly(ev *event.Event) {
	if ev.Cut == 0 && !event.IsJSON(ev.Text) || ev.Torn {
		ev.Msg = ev.Text
		return
	}
	o := object{ev: ev}
	gjson.Parse(ev.Text).ForEach(func(k, v gjson.Result) bool {
		x := valueOf(v)
		o.key(k.String(), &x)
		return true
	})
	o.end()
}

// eventBuilder fills in an event from the fields of a JSON record.
type object struct {
	*objectReader
	ev                       *event.Event
	space, kindOf, stampText string
	msg, lvl, stamp          bool
}

// addField stores a JSON field as the event's message, level or caller, or else as one of its fields.
func (o *object) key(key string, v *value) {
	ev := o.ev
	switch key {
	case "msg", "@message":
		if o.msg {
			addJSON(ev, key, v)
		} else {
			o.msg, ev.Msg = true, v.text
		}
	case "level", "@level":
		if o.lvl {
			addJSON(ev, key, v)
		} else {
			o.lvl, ev.Level = true, event.ParseLevel(v.text)
		}
	case "func":
		set(&ev.Func, v.text)
	case "file":
		set(&ev.File, v.text)
	case "time", "@timestamp":
		if o.stamp {
			addJSON(ev, key, v)
		}
		o.stamp = true
	case "source":
		if !v.object || !o.source(v.raw) {
			addJSON(ev, key, v)
		}
	case "namespace":
		o.space = v.text
		addJSON(ev, key, v)
	case "eventType":
		o.kindOf = v.text
		addJSON(ev, key, v)
	case "timestamp":
		o.stampText = v.text
		addJSON(ev, key, v)
	default:
		addJSON(ev, key, v)
	}
}

// setSlogSource sets the event's caller from slog's source object, {"function":"…","file":"…","line":7}. It reports
// whether raw is such an object.
func (o *object) source(raw string) bool {
	if o.objectReader == nil {
		return o.sourceSlowly(raw)
	}
	if o.inner == nil {
		o.inner = &objectReader{}
	}
	keys, ok := o.inner.pairs(raw)
	if !ok {
		return o.sourceSlowly(raw)
	}
	var function, file, line *value
	for i := range keys {
		switch v := &keys[i].value; {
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
		return o.sourceSlowly(raw)
	}
	set(&o.ev.Func, o.string(function)) // the outer scanner's strings live as long as the event
	if file != nil && o.ev.File == "" && file.text != "" {
		o.ev.File = o.string(file) + ":"
		if line != nil {
			o.ev.File += line.raw
		}
	}
	return true
}

// setSlogSourceSlow is the gjson equivalent of setSlogSource. It accepts any object.
func (o *object) sourceSlowly(raw string) bool {
	f := gjson.Get(raw, "function")
	if !f.Exists() {
		return false
	}
	set(&o.ev.Func, f.String())
	if file := gjson.Get(raw, "file").String(); o.ev.File == "" && file != "" {
		o.ev.File = file + ":" + gjson.Get(raw, "line").Raw
	}
	return true
}

// finish derives a message for a record that has no msg key.
func (o *object) end() {
	ev := o.ev
	switch {
	case !o.msg && !o.lvl && o.space != "" && (o.kindOf != "" || o.stampText != ""):
		ev.Level, ev.Msg = event.LevelInfo, o.space
		if o.kindOf != "" {
			ev.Msg += " " + o.kindOf
		}
	case !o.msg && !o.lvl && ev.Cut > 0:
		ev.Msg = ev.Text
	case !o.msg && ev.Func != "":
		ev.Msg = firstField(ev, renamedMessage)
		if !o.lvl {
			ev.Level = event.ParseLevel(firstField(ev, renamedLevel))
		}
	}
}

// The keys to which pipelines rename msg and level when they convert a record to their own schema, such as ECS or GELF.
var (
	renamedMessage = []string{"message", "_msg", "short_message", "body"}
	renamedLevel   = []string{"log.level", "severity", "severity_text", "status"}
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
func set(s *string, text string) {
	if *s == "" {
		*s = text
	}
}

// addJSONField adds a field to ev. Strings are unquoted, and other values keep their JSON text.
func addJSON(ev *event.Event, key string, v *value) {
	text := v.raw
	if text == "" {
		text = v.text
	} else if text[0] != '{' && text[0] != '[' {
		text = strings.TrimSuffix(text, ".0") // an integer from an encoder that only has floats
	}
	ev.Add(key, text)
}
