package parser

import (
	"github.com/tidwall/gjson"

	"zlog/internal/event"
)

// jsonField is a key of a JSON object and its value.
type keyValue struct {
	key string
	value
}

// isArray reports whether v is a JSON array.
func (v *value) array() bool { return v.raw != "" && v.raw[0] == '[' }

// compactFields returns the fields of a compact JSON object in order. They are valid until the next call. It returns
// false for anything that the fast scanner cannot handle, and never accepts invalid JSON.
func (r *objectReader) pairs(s string) ([]keyValue, bool) {
	r.list, r.text = r.list[:0], r.text[:0]
	if cap(r.text) > keptText {
		r.text = nil
	}
	if len(s) < 2 || s[0] != '{' || s[len(s)-1] != '}' || len(s) > 2 && !r.find(s[:len(s)-1]) {
		return nil, false
	}
	quotes := r.quotes
	for i := 1; i < len(s)-1; i++ {
		if s[i] == ' ' && i > 1 {
			i++
		}
		r.list = append(r.list, keyValue{})
		m := &r.list[len(r.list)-1]
		if m.key, i, quotes = m.pair(s, i, quotes); i < 0 || s[i] != ',' && i < len(s)-1 {
			return nil, false
		}
		if i == len(s)-2 { // trailing comma
			return nil, false
		}
	}
	return r.list, true
}

// Limits on the memory that a scanner keeps between objects, and on the fields that it returns per object.
const (
	keptText = 256 << 10
	mostKeys = mostQuotes / 2
)

// fields is like compactFields but accepts any valid object, falling back to gjson. It returns at most maxJSONFields
// fields.
func (r *objectReader) keys(s string) ([]keyValue, bool) {
	if all, ok := r.pairs(s); ok {
		return all, true
	}
	if len(s) < 2 || s[0] != '{' || !event.IsJSON(s) {
		return nil, false
	}
	all := r.list[:0]
	gjson.Parse(s).ForEach(func(k, v gjson.Result) bool {
		all = append(all, keyValue{k.Str, valueOf(v)})
		return len(all) < mostKeys
	})
	r.list = all
	return all, true
}

// stringValue returns the unescaped text of v. If the scanner reuses its buffers, the text is valid only until it scans
// another object.
func (r *objectReader) string(v *value) string {
	if v.escaped {
		return r.unescape(v.text)
	}
	return v.text
}

// scanField scans the key at s[i] and its value. It returns the key, the offset after the value and the remaining
// quotes. The offset is -1 if the field needs the slow path. s must extend one byte beyond the last value.
//
// eventBuilder.scanRecord inlines this code, because a call per field costs 2% on a noisy log.
func (v *value) pair(s string, i int, quotes []quote) (string, int, []quote) {
	if len(quotes) < 2 || quotes[0].at() != i || quotes[1].escaped() {
		return "", -1, nil
	}
	to := quotes[1].at()
	if s[to+1] != ':' {
		return "", -1, nil
	}
	key := s[i+1 : to]
	i, quotes = to+2, quotes[2:]
	if s[i] == ' ' {
		i++
	}
	if len(quotes) >= 2 && quotes[0].at() == i {
		to = quotes[1].at()
		v.text, v.raw, v.object, v.escaped = s[i+1:to], "", false, quotes[1].escaped()
		return key, to + 1, quotes[2:]
	}
	if i, quotes = v.scan(s, i, quotes); i >= len(s) {
		i = -1
	}
	return key, i, quotes
}
