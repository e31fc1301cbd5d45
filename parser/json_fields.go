package parser

import (
	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// jsonField is a key of a JSON object and its value.
type jsonField struct {
	key string
	jsonValue
}

// isArray reports whether v is a JSON array.
func (v *jsonValue) isArray() bool { return v.raw != "" && v.raw[0] == '[' }

// scanCompactFields returns the fields of a compact JSON object in order. They are valid until the next call. It
// returns false for anything that the fast scanner cannot handle, and never accepts invalid JSON.
func (j *jsonScanner) scanCompactFields(s string) ([]jsonField, bool) {
	j.fieldBuf = j.fieldBuf[:0]
	j.text = j.text[:0]
	if cap(j.text) > maxRetainedTextBytes {
		j.text = nil
	}

	if len(s) < 2 || s[0] != '{' || s[len(s)-1] != '}' {
		return nil, false
	}
	if s == "{}" {
		return j.fieldBuf, true
	}
	if !j.indexQuotes(s[:len(s)-1]) {
		return nil, false
	}

	quotes := j.quotes
	for i := 1; i < len(s)-1; i++ {
		if s[i] == ' ' && i > 1 {
			i++
		}

		j.fieldBuf = append(j.fieldBuf, jsonField{})
		field := &j.fieldBuf[len(j.fieldBuf)-1]
		field.key, i, quotes = field.scanField(s, i, quotes)
		if i < 0 || s[i] != ',' && i < len(s)-1 {
			return nil, false
		}
		if i == len(s)-2 { // trailing comma
			return nil, false
		}
	}
	return j.fieldBuf, true
}

// Limits on the memory that a scanner keeps between objects, and on the fields that it returns per object.
const (
	maxRetainedTextBytes = 256 << 10
	maxJSONFields        = maxQuotes / 2
)

// fields is like scanCompactFields but accepts any valid object, falling back to gjson. It returns at most
// maxJSONFields fields.
func (j *jsonScanner) fields(s string) ([]jsonField, bool) {
	if all, ok := j.scanCompactFields(s); ok {
		return all, true
	}
	if len(s) < 2 || s[0] != '{' || !event.IsJSON(s) {
		return nil, false
	}

	all := j.fieldBuf[:0]
	gjson.Parse(s).ForEach(func(k, v gjson.Result) bool {
		all = append(all, jsonField{k.Str, fromGJSON(v)})
		return len(all) < maxJSONFields
	})
	j.fieldBuf = all
	return all, true
}

// stringValue returns the unescaped text of v. If the scanner reuses its buffers, the result is valid only until it
// scans another object.
func (j *jsonScanner) stringValue(v *jsonValue) string {
	if v.escaped {
		return j.unescape(v.text)
	}
	return v.text
}

// scanField scans the key at s[i] and its value. It returns the key, the offset after the value and the remaining
// quotes. The offset is -1 if the field needs the slow path. s must extend one byte beyond the last value.
//
// eventBuilder.scanRecord inlines this code, because a call per field costs 2% on a noisy log.
func (v *jsonValue) scanField(s string, i int, quotes []quotePos) (string, int, []quotePos) {
	if len(quotes) < 2 || quotes[0].offset() != i || quotes[1].escaped() {
		return "", -1, nil
	}
	to := quotes[1].offset()
	if s[to+1] != ':' {
		return "", -1, nil
	}
	key := s[i+1 : to]

	i = to + 2
	quotes = quotes[2:]
	if s[i] == ' ' {
		i++
	}

	if len(quotes) >= 2 && quotes[0].offset() == i {
		to = quotes[1].offset()
		v.text = s[i+1 : to]
		v.raw = ""
		v.object = false
		v.escaped = quotes[1].escaped()
		return key, to + 1, quotes[2:]
	}

	i, quotes = v.scanNonString(s, i, quotes)
	if i >= len(s) {
		i = -1
	}
	return key, i, quotes
}
