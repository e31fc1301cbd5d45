package redact

import (
	"strings"
)

// redactPairs redacts the values of key-value pairs in free text, at any level of escaping. It covers pfxlog, logrus,
// hclog, URLs, environment variables, HTTP headers and truncated JSON:
//
//	{authenticatorId=[x] username=[alice]} …    key=[value]
//	…?token=abc&zt-session=def                  key=value
//	Authorization: Basic YWxpY2U6…              a header, whose value extends to the end
//	…{\"password\":\"x\"…                       escaped quotes
func (r *Redactor) redactPairs(s string, depth int) string {
	if strings.IndexByte(s, '=') < 0 && strings.IndexByte(s, ':') < 0 {
		return s
	}
	var b *strings.Builder
	last := 0
	for i := 1; i < len(s); i++ {
		if s[i] != '=' && s[i] != ':' {
			continue
		}
		key, quoted := keyBefore(s, i)
		if len(key) < 1 {
			continue
		}
		class := r.pairClass(key)
		if class == "" {
			if class = dnAttributeClass(s, key, i); class == "" {
				continue
			}
		}
		from, to := valueAfter(s, i, normalizeKey(key))
		if from < last || from >= to {
			continue
		}
		v := s[from:to]
		out := r.redactPairValue(class, key, v, s[i] == '=' || quoted || s[from-1] == '[' || s[from-1] == '"', depth)
		if out == v {
			continue
		}
		if b == nil {
			b = &strings.Builder{}
		}
		b.WriteString(s[last:from])
		b.WriteString(out)
		last = to
		i = to - 1
	}
	if b == nil {
		return s
	}
	b.WriteString(s[last:])
	return b.String()
}

// pairClass is like classOf for a key in free text, where o, ou and cn count only in uppercase.
func (r *Redactor) pairClass(key string) Class {
	c := r.classOf(key)
	if f := normalizeKey(key); (f == "o" || f == "ou" || f == "cn") && key != strings.ToUpper(key) {
		return ""
	}
	return c
}

// dnAttributeClass returns the class of key if the equals sign at s[i] belongs to a distinguished name, such as
// uid=rcasas,ou=People,dc=acme. It returns "" otherwise, because these short keys are ambiguous elsewhere.
func dnAttributeClass(s, key string, i int) Class {
	c := dnAttributes[strings.ToLower(key)]
	if c == "" || s[i] != '=' {
		return ""
	}
	before, after := strings.TrimRight(s[:i-len(key)], " "), strings.IndexByte(s[i:], ',')
	if strings.HasSuffix(before, ",") && strings.Contains(before, "=") {
		return c
	}
	if after > 0 {
		rest := strings.TrimLeft(s[i+after+1:], " ")
		if end := strings.IndexByte(rest, '='); end > 0 && dnAttributes[strings.ToLower(rest[:end])] != "" {
			return c
		}
	}
	return ""
}

// dnAttributes maps the attributes of an X.500 distinguished name to their classes.
var dnAttributes = map[string]Class{"uid": User, "cn": Identity, "ou": Identity, "o": Identity, "dc": Host, "l": Name, "st": Name, "street": Name, "sn": User, "mail": Email}

// redactPairValue redacts v, the value of key in free text. If delimited is set, an equals sign, quote or bracket shows
// that this is a key-value pair rather than prose with a colon.
func (r *Redactor) redactPairValue(class Class, key, v string, delimited bool, depth int) string {
	if isBlankSecret(v) || r.isAlias(v) {
		return v
	}
	switch class {
	case Secret:
		f := normalizeKey(key)
		if !delimited {
			if w := strings.ToLower(strings.Trim(v, ".,;")); r.commonWords[w] || proseWords[w] {
				return v
			}
			if strings.Contains(f, "token") && !strings.ContainsAny(key, "-_") || f == "auth" || f == "sig" || f == "signature" || f == "nonce" || f == "seed" || f == "salt" || f == "pass" || f == "pin" {
				if !looksRandom(v) {
					return v
				}
			}
		}
		if f == "authorization" || f == "proxyauthorization" || f == "cookie" || f == "setcookie" {
			return r.replaceValue(Secret, v)
		}
		if strings.HasPrefix(v, "%!") || strings.HasPrefix(v, "0x") && len(v) <= 18 {
			return v // a Go pointer
		}
		return r.replaceValue(Secret, v)
	case Node, ID, Fingerprint:
		if !delimited {
			return v
		}
	default:
		if !delimited && (r.commonWords[strings.ToLower(v)] || proseWords[strings.ToLower(v)] || strings.Contains(v, "(")) {
			return v
		}
	}
	return r.redactField(key, class, v, depth)
}

var proseWords = map[string]bool{"is": true, "was": true, "not": true, "the": true, "a": true, "an": true, "for": true, "must": true,
	"incorrect": true, "invalid": true, "required": true, "mismatch": true, "missing": true, "wrong": true, "expired": true, "failed": true,
	"no": true, "could": true, "cannot": true, "unable": true, "error": true, "unknown": true, "empty": true, "and": true, "or": true, "of": true}

// keyBefore returns the key that precedes the separator at s[i], and whether the key is quoted.
func keyBefore(s string, i int) (string, bool) {
	end := i
	for end > 0 && s[end-1] == ' ' && i-end < 3 {
		end--
	}
	quoted := false
	if end > 0 && (s[end-1] == '"' || s[end-1] == '\'') {
		quoted = true
		for end--; end > 0 && s[end-1] == '\\'; end-- {
		}
	}
	start := end
	for start > 0 && end-start < 64 {
		c := s[start-1]
		if !isWordByte(c) && c != '-' && c != '.' && c != '@' && c < 0x80 {
			break
		}
		start--
	}
	key := strings.TrimLeft(s[start:end], "-.@")
	if start >= 1 && s[start-1] == '\\' && len(key) > 1 && strings.IndexByte("nrt", key[0]) >= 0 {
		key = key[1:]
	}
	return key, quoted
}

// valueAfter returns the start and end of the value that follows the separator at s[i]. The key must be normalized.
func valueAfter(s string, i int, key string) (from, to int) {
	from = i + 1
	if s[i] == '=' && from < len(s) && s[from] == '=' {
		return 0, 0
	}
	if s[i] == '=' && from < len(s) && s[from] == '>' { // password => x
		from++
	}
	for from < len(s) && s[from] == ' ' && (s[i] == ':' || s[i-1] == ' ' || key == "cn") && from-i < 4 {
		from++
	}
	if from >= len(s) {
		return 0, 0
	}
	if s[from] == '[' {
		d := 0
		for to = from; to < len(s); to++ {
			if s[to] == '[' {
				d++
			} else if s[to] == ']' {
				if d--; d == 0 {
					return from + 1, to
				}
			}
		}
		return from + 1, len(s)
	}
	if isUnterminatedObject(s[from:]) {
		return from, len(s)
	}
	if s[i] == ':' && from == i+1 && strings.LastIndexByte(s[:i], '{') > strings.LastIndexByte(s[:i], '}') && s[from] != '"' && s[from] != '\\' {
		return from, goValueEnd(s, from, true) // {Username:lp Password:violet lantern}
	}
	q := from
	for q < len(s) && s[q] == '\\' {
		q++
	}
	if q < len(s) && (s[q] == '"' || s[q] == '\'') {
		slashes, mark := q-from, s[q]
		for to = q + 1; to < len(s); to++ {
			if s[to] == mark && countBackslashesBefore(s, to) == slashes {
				return q + 1, to - slashes
			}
		}
		return q + 1, len(s)
	}
	header := key == "authorization" || key == "proxyauthorization" || key == "cookie" || key == "setcookie"
	for to = from; to < len(s); to++ {
		c := s[to]
		if header && skipQuotedParam(s, &to) { // Digest username="carol", response="…"
			continue
		}
		if c == '"' || c == '\n' || c == '\'' || c == '\\' && to+1 < len(s) && strings.IndexByte(`nrt"`, s[to+1]) >= 0 {
			break
		}
		if !header && strings.IndexByte(" \t,;&)}]<>|", c) >= 0 {
			break
		}
	}
	for to > from && !header && (s[to-1] == '.' || s[to-1] == ':') {
		to--
	}
	if s[i] == '=' && (key == "cn" || key == "o" || key == "ou") {
		to = capitalizedWordsEnd(s, to)
	}
	return from, to
}

// capitalizedWordsEnd returns the end of the capitalized words that follow s[:i], as in CN=Lucia Perez,O=Kappa Bank SA.
func capitalizedWordsEnd(s string, i int) int {
	for i+1 < len(s) && s[i] == ' ' && (s[i+1] >= 'A' && s[i+1] <= 'Z' || s[i+1] >= 0x80 || s[i+1] >= '0' && s[i+1] <= '9') {
		end := i + 1
		for end < len(s) && (isWordByte(s[end]) || s[end] == '.' || s[end] == '-' || s[end] == '\'' || s[end] >= 0x80) {
			end++
		}
		if end < len(s) && (s[end] == ':' || s[end] == '=') {
			break
		}
		i = end
	}
	return i
}

// maxObjectScan limits the search for the end of an object, so that a line with many keys takes linear time.
const maxObjectScan = 8 << 10

// isUnterminatedObject reports whether s starts with a JSON object, possibly escaped, that does not end within
// maxObjectScan bytes.
func isUnterminatedObject(s string) bool {
	if len(s) < 2 || s[0] != '{' || s[1] != '"' && s[1] != '\\' {
		return false
	}
	open := 0
	for i := range min(len(s), maxObjectScan) {
		switch s[i] {
		case '{':
			open++
		case '}':
			if open--; open == 0 {
				return false
			}
		}
	}
	return true
}

// skipQuotedParam reports whether s[*to] starts a quoted header parameter, ="…" or =\"…\". If so, it advances *to to
// the closing quote.
func skipQuotedParam(s string, to *int) bool {
	open := *to
	for open < len(s) && s[open] == '\\' {
		open++
	}
	if open >= len(s) || s[open] != '"' || *to == 0 || s[*to-1] != '=' {
		return false
	}
	mark := s[*to : open+1]
	end := strings.Index(s[open+1:], mark)
	if end < 0 {
		return false
	}
	*to = open + end + len(mark)
	return true
}

func countBackslashesBefore(s string, i int) int {
	n := 0
	for i > 0 && s[i-1] == '\\' {
		n++
		i--
	}
	return n
}
