package format

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"zlog/internal/data/event"
)

// parsePairs reports whether s consists entirely of key=value pairs. If it does and keep is set, it adds them to ev.
func parsePairs(ev *event.Event, s string, keep bool) bool {
	before := len(ev.Fields)
	for s != "" {
		key, value, rest, ok := cutPair(s)
		if !ok || !isKey(key) {
			ev.Fields = ev.Fields[:before]
			return false
		}
		if keep {
			ev.Add(key, value)
		}
		s = strings.TrimLeft(rest, " ")
	}
	return keep == (len(ev.Fields) > before) || !keep
}

// cutPair parses the first key=value pair of s and returns the rest.
func cutPair(s string) (key, value, rest string, ok bool) {
	s = strings.TrimLeft(s, " ")
	if q, err := strconv.QuotedPrefix(s); err == nil && strings.HasPrefix(s[len(q):], "=") && q[0] == '"' {
		key, _ = strconv.Unquote(q)
		s = s[len(q)+1:]
	} else {
		key, s, ok = strings.Cut(s, "=")
		if !ok {
			return "", "", "", false
		}
	}

	if key == "" {
		return "", "", "", false
	}

	if strings.HasPrefix(s, `"`) {
		if q, err := strconv.QuotedPrefix(s); err == nil {
			return key, unquote(q), s[len(q):], true
		}
	}
	value, rest, _ = strings.Cut(s, " ")
	return key, value, rest, true
}

// unquote is strconv.Unquote for a result of strconv.QuotedPrefix, with a fast path for strings without escapes.
func unquote(q string) string {
	if text := q[1 : len(q)-1]; strings.IndexByte(text, '\\') < 0 && utf8.ValidString(text) {
		return text
	}
	text, _ := strconv.Unquote(q)
	return text
}

// isKey reports whether s can be a field name: up to three words, such as last-index or "backoff time".
func isKey(s string) bool {
	words := 0
	for w := range strings.SplitSeq(s, " ") {
		words++
		if words > 3 || !IsIdentifierLike(w) {
			return false
		}
	}
	return true
}

// IsIdentifierLike reports whether s is not empty and consists only of ASCII letters, digits and the characters in
// "-_.@/".
func IsIdentifierLike(s string) bool {
	for i := range len(s) {
		c := s[i]
		if (c < '0' || c > '9') && (c|0x20 < 'a' || c|0x20 > 'z') && !strings.ContainsRune("-_.@/", rune(c)) {
			return false
		}
	}
	return s != ""
}
