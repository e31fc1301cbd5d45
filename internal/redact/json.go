package redact

import (
	"encoding/json"
	"strconv"
	"strings"
	"unicode/utf8"
)

// jsonMember holds the key of a JSON object member and the member's offsets in the source text.
type member struct {
	key            string
	keyFrom, keyTo int  // including the quotes
	from, to       int  // offsets of the value
	plain          bool // the value is a string without escapes
}

// maxDepth limits recursion on hostile input. Text that is nested more deeply is searched for patterns but not parsed.
// Real logs do not come close to this depth.
const deepest = 64

// jsonEnd returns the end of the JSON value that starts at s[i], or -1. It does not validate numbers and literals.
func jsonEnd(s string, i, depth int) int {
	if i >= len(s) || depth > deepest {
		return -1
	}
	switch s[i] {
	case '"':
		return stringEnd(s, i)
	case '{', '[':
		closing := byte('}')
		if s[i] == '[' {
			closing = ']'
		}
		object := closing == '}'
		i = space(s, i+1)
		if i < len(s) && s[i] == closing {
			return i + 1
		}
		for {
			if object {
				if i >= len(s) || s[i] != '"' {
					return -1
				}
				if i = stringEnd(s, i); i < 0 {
					return -1
				}
				if i = space(s, i); i >= len(s) || s[i] != ':' {
					return -1
				}
				i = space(s, i+1)
			}
			if i = jsonEnd(s, i, depth+1); i < 0 {
				return -1
			}
			i = space(s, i)
			if i >= len(s) {
				return -1
			}
			if s[i] == closing {
				return i + 1
			}
			if s[i] != ',' {
				return -1
			}
			i = space(s, i+1)
		}
	}
	start := i
	for i < len(s) && (wordByte(s[i]) || s[i] == '-' || s[i] == '+' || s[i] == '.') {
		i++
	}
	if i == start {
		return -1
	}
	return i
}

// stringEnd returns the offset after the JSON string that starts at s[i], or -1 if the string does not end on its line.
func stringEnd(s string, i int) int {
	end, _ := textEnd(s, i)
	return end
}

// scanString is like stringEnd, but also reports whether the string has no escapes.
func textEnd(s string, i int) (int, bool) {
	plain := true
	for i++; ; i++ {
		n := strings.IndexByte(s[min(i, len(s)):], '"')
		if n < 0 {
			return -1, false
		}
		in := s[i : i+n]
		if strings.IndexByte(in, '\n') >= 0 {
			return -1, false
		}
		i += n
		if strings.IndexByte(in, '\\') < 0 {
			return i + 1, plain
		}
		plain = false
		if backslashes(in, len(in))%2 == 0 {
			return i + 1, false
		}
	}
}

func space(s string, i int) int {
	for i < len(s) && (s[i] == ' ' || s[i] == '\t' || s[i] == '\n' || s[i] == '\r') {
		i++
	}
	return i
}

// scanObject appends the members of the JSON object at the start of s to r.members. It returns the end of the object,
// or -1 if it is malformed.
func (r *Redactor) scan(s string) int {
	i, begin := space(s, 1), len(r.members)
	if i < len(s) && s[i] == '}' {
		return i + 1
	}
	for i < len(s) && s[i] == '"' {
		m := member{keyFrom: i}
		if m.keyTo = stringEnd(s, i); m.keyTo < 0 {
			break
		}
		if i = space(s, m.keyTo); i >= len(s) || s[i] != ':' {
			break
		}
		if m.from = space(s, i+1); m.from < len(s) && s[m.from] == '"' {
			m.to, m.plain = textEnd(s, m.from)
		} else {
			m.to = jsonEnd(s, m.from, 0)
		}
		if m.to < 0 {
			break
		}
		m.key = unquote(s[m.keyFrom:m.keyTo])
		r.members = append(r.members, m)
		if i = space(s, m.to); i >= len(s) {
			break
		}
		if s[i] == '}' {
			return i + 1
		}
		if s[i] != ',' {
			break
		}
		i = space(s, i+1)
	}
	r.members = r.members[:begin]
	return -1
}

// objectContext is what the enclosing JSON reveals about an object.
type scope struct {
	of   Class // class of the object's "name" member
	ours bool  // the object is, or is inside, an OpenZiti log record
}

// appendObject appends the redacted JSON object s to dst, preserving its formatting.
func (r *Redactor) object(dst []byte, s string, in scope, depth int) []byte {
	begin := len(r.members)
	if r.scan(s) < 0 {
		return append(dst, r.asItStands(s, deepest+1)...)
	}
	end := len(r.members)
	defer func() { r.members = r.members[:begin] }()
	if in.ours = in.ours || isRecord(r.members[begin:end]); in.ours && r.mode >= Standard {
		return r.record(dst, s, begin, end, depth)
	}
	ms := r.members[begin:end:end]
	kinds := siblings(s, ms)
	ofPod := in.of == Pod || r.ofPod(ms)
	inner := in.of
	if kinds != nil || in.of == "" {
		inner = described(s, ms, in.of)
	}
	last := 0
	for i, m := range ms {
		dst = append(dst, s[last:m.keyFrom]...)
		dst = append(dst, r.memberName(s[m.keyFrom:m.keyTo], m.key, depth)...)
		dst = append(dst, s[m.keyTo:m.from]...)
		last = m.to
		class := r.classOf(m.key)
		if kinds != nil && kinds[i] != "" {
			class = kinds[i]
		}
		if class == "" && ofPod && fold(m.key) == "namespace" {
			class = Namespace
		}
		if class == "" && inner != "" {
			switch f := fold(m.key); {
			case f == "name":
				class = inner
			case s[m.from] == '{' && passesOn[f]:
				dst = r.object(dst, s[m.from:m.to], scope{of: inner}, depth+1)
				continue
			}
		}
		dst = append(dst, r.value(s[m.from:m.to], m.key, class, depth)...)
	}
	return append(dst, s[last:]...)
}

// redactMemberName redacts the key of a JSON member, which may itself be an address or a name. raw is the quoted key.
func (r *Redactor) memberName(raw, key string, depth int) string {
	out := ""
	if strings.ContainsAny(key, ".@:%") || len(key) >= 12 {
		out = r.text(key, depth+1)
	} else {
		out = r.knownValues(key)
	}
	if out != key {
		return quote(out, raw)
	}
	return raw
}

// redactJSONValue redacts raw, the JSON value of the member with the given key.
func (r *Redactor) value(raw, key string, class Class, depth int) string {
	if raw == "" {
		return raw
	}
	switch raw[0] {
	case '"':
		s := unquote(raw)
		out := r.field(key, class, s, depth)
		if out == s {
			return raw
		}
		return quote(out, raw)
	case '{':
		if class == Secret {
			return r.allSecret(raw)
		}
		if depth > deepest {
			return r.asItStands(raw, deepest+1)
		}
		switch class {
		case Identity, Service, Router, User, Host, Pod, Namespace:
			return string(r.object(nil, raw, scope{of: class}, depth+1))
		}
		return string(r.object(nil, raw, scope{}, depth+1))
	case '[':
		if text, ok := byteArray(raw); ok { // journald encodes non-printable text as an array of bytes
			if out := r.field(key, class, text, depth); out != text {
				return quote(out, raw)
			}
			return raw
		}
		return r.array(raw, key, class, depth)
	}
	if class == Secret && raw != "null" && raw != "true" && raw != "false" {
		if out := r.put(Secret, raw); out != raw {
			return strconv.Quote(out)
		}
	}
	return raw
}

// redactArray redacts each element of a JSON array as a value of key. An element that follows a flag such as --password
// is treated as a secret.
func (r *Redactor) array(s, key string, class Class, depth int) string {
	if depth > deepest {
		return r.asItStands(s, deepest+1)
	}
	r.arguments(s, key, depth)
	var b strings.Builder
	last, flag := 0, Class("")
	for i := space(s, 1); i < len(s) && s[i] != ']'; {
		end := jsonEnd(s, i, 0)
		if end < 0 {
			break
		}
		c := class
		if c == "" {
			c = flag
		}
		b.WriteString(s[last:i])
		b.WriteString(r.value(s[i:end], key, c, depth+1))
		last = end
		flag = ""
		if arg := s[i:end]; len(arg) > 3 && arg[1] == '-' {
			if a := fold(unquote(arg)); !strings.ContainsAny(a, "= ") && secretKey(a) == Secret || a == "p" {
				flag = Secret
			}
		} else if last-len(arg) < 3 && headers[fold(unquote(arg))] { // ["Cookie","sid=…"]
			flag = Secret
		}
		if i = space(s, end); i < len(s) && s[i] == ',' {
			i = space(s, i+1)
		}
	}
	b.WriteString(s[last:])
	return b.String()
}

// secretHeaders holds the normalized names of the HTTP headers whose values are secrets.
var headers = map[string]bool{"cookie": true, "setcookie": true, "authorization": true, "proxyauthorization": true, "ztsession": true, "xapikey": true}

// learnArguments learns from a JSON array of command-line arguments by joining them, so that the patterns for commands
// can match.
func (r *Redactor) arguments(s, key string, depth int) {
	if !r.learn || !strings.HasPrefix(fold(key), "arg") && !strings.HasPrefix(fold(key), "c") || depth > deepest {
		return
	}
	var args []string
	for i := space(s, 1); i < len(s) && s[i] == '"'; {
		end := jsonEnd(s, i, 0)
		args = append(args, unquote(s[i:end]))
		if i = space(s, end); i < len(s) && s[i] == ',' {
			i = space(s, i+1)
		}
	}
	if len(args) > 2 {
		now := r.now
		r.now = nil // the elements are counted when they are redacted
		r.text(strings.Join(args, " "), depth+1)
		r.now = now
	}
}

// redactSecretObject replaces every string and number in a JSON object that is the value of a secret's key.
func (r *Redactor) allSecret(s string) string {
	begin, last := len(r.members), 0
	r.scan(s)
	end := len(r.members)
	defer func() { r.members = r.members[:begin] }()
	var b strings.Builder
	for i := begin; i < end; i++ {
		m := r.members[i]
		b.WriteString(s[last:m.from])
		b.WriteString(r.value(s[m.from:m.to], m.key, Secret, deepest))
		last = m.to
	}
	b.WriteString(s[last:])
	return b.String()
}

// decodeByteArray decodes a JSON array of bytes, such as [123,34,…], and reports whether it holds printable text.
func byteArray(s string) (string, bool) {
	if len(s) < 16 || s[1] < '0' || s[1] > '9' || strings.ContainsAny(s, `"{.-`) {
		return "", false
	}
	var nums []uint8
	var wide []int
	if json.Unmarshal([]byte(s), &wide) != nil {
		return "", false
	}
	for _, n := range wide {
		if n < 0 || n > 255 {
			return "", false
		}
		nums = append(nums, uint8(n))
	}
	text := string(nums)
	if !utf8.ValidString(text) {
		text = strings.ToValidUTF8(text, "\uFFFD")
	}
	return text, printable(text)
}

func unquote(s string) string {
	if len(s) < 2 || s[0] != '"' {
		return s
	}
	in := s[1 : len(s)-1]
	if strings.IndexByte(in, '\\') < 0 {
		return in
	}
	if out, ok := unescape(in); ok {
		return out
	}
	var out string
	if json.Unmarshal([]byte(s), &out) == nil {
		return out
	}
	return in
}

// unescapeASCII is a fast path for decoding the content of a JSON string. It returns false if s has any escapes other
// than the common ones for ASCII characters.
func unescape(s string) (string, bool) {
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		c := s[i]
		if c != '\\' {
			out = append(out, c)
			continue
		}
		if i++; i == len(s) {
			return "", false
		}
		switch c = s[i]; c {
		case '"', '\\', '/':
		case 'n':
			c = '\n'
		case 't':
			c = '\t'
		case 'u':
			n, err := strconv.ParseUint(s[i+1:min(len(s), i+5)], 16, 16)
			if err != nil || n >= utf8.RuneSelf || len(s) < i+5 {
				return "", false
			}
			c = byte(n)
			i += 4
		default:
			return "", false
		}
		out = append(out, c)
	}
	return string(out), utf8.Valid(out)
}

// quoteLike returns s as a JSON string. It escapes <, > and & only if like, the string being replaced, does.
func quote(s, like string) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(strings.Contains(like, `\u003`) || strings.Contains(like, `\u0026`))
	_ = e.Encode(s)
	return strings.TrimSuffix(b.String(), "\n")
}

func wordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_'
}
