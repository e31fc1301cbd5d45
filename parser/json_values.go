package parser

import (
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// jsonValue is the value of a field in a JSON object.
type jsonValue struct {
	text    string // a string without its quotes; "" for null; otherwise as gjson prints it
	raw     string // the JSON text; "" for a string
	object  bool
	escaped bool // text still contains escapes
}

// fromGJSON converts a gjson result to a jsonValue.
func fromGJSON(r gjson.Result) jsonValue {
	if r.Type == gjson.String {
		return jsonValue{text: r.Str}
	}
	return jsonValue{text: r.String(), raw: r.Raw, object: r.IsObject()}
}

// scanRecord passes each field of a compact JSON object to addField and reports whether it reached the end. It allows
// one space after a colon or comma, as Python writes. Values must be strings, small integers, objects, arrays, booleans
// or null. After a false result, some fields may already have been added.
func (b *eventBuilder) scanRecord(s string) bool {
	if len(s) < 2 || s[0] != '{' || s[len(s)-1] != '}' {
		return false
	}
	if len(s) == 2 {
		return true
	}

	end := len(s) - 1 // end of the part that is scanned
	timed := endsWithTime(s)
	if timed {
		end = len(s) - logrusSuffixLen - 1
	}
	if !b.indexQuotes(s[:end]) {
		return false
	}

	var v jsonValue
	quotes := b.quotes
	for i := 1; ; i++ { // s[i] starts a key
		if s[i] == ' ' && i > 1 {
			i++
		}

		if len(quotes) < 2 || quotes[0].offset() != i || quotes[1].escaped() {
			return false
		}
		to := quotes[1].offset()
		quotes = quotes[2:]
		if s[to+1] != ':' { // in bounds, because to < end
			return false
		}
		key := s[i+1 : to]

		i = to + 2
		if s[i] == ' ' {
			i++
		}

		if len(quotes) >= 2 && quotes[0].offset() == i {
			to = quotes[1].offset()
			v.text = s[i+1 : to]
			v.raw = ""
			v.object = false
			if quotes[1].escaped() {
				v.text = b.unescape(v.text)
			}
			quotes = quotes[2:]
			i = to + 1
		} else {
			i, quotes = v.scanNonString(s[:end+1], i, quotes)
			if i < 0 || i > end {
				return false
			}
		}

		b.addField(key, &v)
		if i == end {
			break
		}
		if s[i] != ',' {
			return false
		}
	}

	if timed && b.hasTime {
		addJSONField(b.ev, "time", &jsonValue{text: s[len(s)-logrusSuffixLen+len(`"time":"`) : len(s)-2]})
	}
	return true
}

// endsWithTime reports whether a logrus timestamp is the last field of an object, and not the only one. Skipping it
// saves an eighth of the scanning for most records.
func endsWithTime(s string) bool {
	from := len(s) - logrusSuffixLen
	if from < 2 || s[from-1:from+8] != `,"time":"` || s[len(s)-2] != '"' {
		return false
	}
	for i := from + 8; i < len(s)-2; i += 8 {
		x := load8(s, i)
		if (x|(x-lowBits*'-')|(lowBits*'Z'-x))&highBits != 0 { // a byte outside the range from '-' to 'Z'
			return false
		}
	}
	return true
}

// scanNonString scans the value at s[i], which is not a string. It returns the offset after the value and the remaining
// quotes. The offset is -1 if the value needs the slow path.
func (v *jsonValue) scanNonString(s string, i int, quotes []quotePos) (int, []quotePos) {
	var end int
	v.object = false
	v.escaped = false
	switch c := s[min(i, len(s)-1)]; {
	case isDigit(c):
		for end = i + 1; isDigit(s[end]); {
			end++
		}
		hasLeadingZero := c == '0' && end-i > 1
		isInteger := s[end] == ',' || s[end] == '}' // no fraction or exponent follows
		if end-i > 15 || hasLeadingZero || !isInteger {
			return -1, nil
		}
	case c == '{' || c == '[':
		end, quotes = scanNested(s, i, quotes)
		if end < 0 || !event.IsJSON(s[i:end]) {
			return -1, nil
		}
		v.object = c == '{'
	case strings.HasPrefix(s[i:], "true"):
		end = i + 4
	case strings.HasPrefix(s[i:], "false"):
		end = i + 5
	case strings.HasPrefix(s[i:], "null"):
		end = i + 4
		v.text = ""
		v.raw = s[i:end]
		return end, quotes
	default:
		return -1, nil
	}

	v.text = s[i:end]
	v.raw = s[i:end]
	return end, quotes
}

// scanNested returns the offset after the object or array at s[i], or -1 if it is unterminated, and the remaining
// quotes. It only counts brackets and does not validate.
func scanNested(s string, i int, quotes []quotePos) (int, []quotePos) {
	for depth := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			if len(quotes) < 2 {
				return -1, nil
			}
			i = quotes[1].offset()
			quotes = quotes[2:]
		case '{', '[':
			depth++
		case '}', ']':
			depth--
			if depth == 0 {
				return i + 1, quotes
			}
		}
	}
	return -1, nil
}
