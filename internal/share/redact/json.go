package redact

import (
	"encoding/json"
	"encoding/json/jsontext"
	"strconv"
	"strings"
)

// jsonMember holds the key of a JSON object member and the member's offsets in the source text.
type jsonMember struct {
	key            string
	keyFrom, keyTo int      // including the quotes
	from, to       int      // offsets of the value
	unescaped      bool     // the value is a string without escapes
	info           *keyInfo // set by appendObject
}

// maxDepth limits recursion on hostile input. Text that is nested more deeply is searched for patterns but not parsed.
// Real logs do not come close to this depth.
const maxDepth = 64

// jsonEnd returns the end of the JSON value that starts at s[i], or -1. It does not validate numbers and literals.
func jsonEnd(s string, i, depth int) int {
	if i >= len(s) || depth > maxDepth {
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
		isObject := closing == '}'

		i = skipSpace(s, i+1)
		if i < len(s) && s[i] == closing {
			return i + 1
		}

		for {
			if isObject {
				if i >= len(s) || s[i] != '"' {
					return -1
				}
				i = stringEnd(s, i)
				if i < 0 {
					return -1
				}
				i = skipSpace(s, i)
				if i >= len(s) || s[i] != ':' {
					return -1
				}
				i = skipSpace(s, i+1)
			}

			i = jsonEnd(s, i, depth+1)
			if i < 0 {
				return -1
			}

			i = skipSpace(s, i)
			if i >= len(s) {
				return -1
			}
			if s[i] == closing {
				return i + 1
			}
			if s[i] != ',' {
				return -1
			}
			i = skipSpace(s, i+1)
		}
	}

	start := i
	for i < len(s) && (isWordByte(s[i]) || s[i] == '-' || s[i] == '+' || s[i] == '.') {
		i++
	}
	if i == start {
		return -1
	}
	return i
}

// stringEnd returns the offset after the JSON string that starts at s[i], or -1 if the string does not end on its line.
func stringEnd(s string, i int) int {
	end, _ := scanString(s, i)
	return end
}

// scanString is like stringEnd, but also reports whether the string has no escapes.
func scanString(s string, i int) (int, bool) {
	for j := i + 1; j < min(len(s), i+24) && s[j] != '\\' && s[j] != '\n'; j++ { // most are too short to search
		if s[j] == '"' {
			return j + 1, true
		}
	}

	plain := true
	for i++; ; i++ {
		n := strings.IndexByte(s[min(i, len(s)):], '"')
		if n < 0 {
			return -1, false
		}
		segment := s[i : i+n]
		if strings.IndexByte(segment, '\n') >= 0 {
			return -1, false
		}

		i += n
		if strings.IndexByte(segment, '\\') < 0 {
			return i + 1, plain
		}
		plain = false
		if countBackslashesBefore(segment, len(segment))%2 == 0 {
			return i + 1, false
		}
	}
}

func skipSpace(s string, i int) int {
	for i < len(s) && (s[i] == ' ' || s[i] == '\t' || s[i] == '\n' || s[i] == '\r') {
		i++
	}
	return i
}

// scanObject appends the members of the JSON object at the start of s to r.members. It returns the end of the object,
// or -1 if it is malformed.
func (r *Redactor) scanObject(s string) int {
	i := skipSpace(s, 1)
	begin := len(r.members)
	if i < len(s) && s[i] == '}' {
		return i + 1
	}

	for i < len(s) && s[i] == '"' {
		m := jsonMember{keyFrom: i}
		m.keyTo = stringEnd(s, i)
		if m.keyTo < 0 {
			break
		}

		i = skipSpace(s, m.keyTo)
		if i >= len(s) || s[i] != ':' {
			break
		}

		m.from = skipSpace(s, i+1)
		if m.from < len(s) && s[m.from] == '"' {
			m.to, m.unescaped = scanString(s, m.from)
		} else {
			m.to = jsonEnd(s, m.from, 0)
		}
		if m.to < 0 {
			break
		}

		m.key = unquoteJSON(s[m.keyFrom:m.keyTo])
		r.members = append(r.members, m)

		i = skipSpace(s, m.to)
		if i >= len(s) {
			break
		}
		if s[i] == '}' {
			return i + 1
		}
		if s[i] != ',' {
			break
		}
		i = skipSpace(s, i+1)
	}

	r.members = r.members[:begin]
	return -1
}

// objectContext is what the enclosing JSON reveals about an object.
type objectContext struct {
	entityClass Class // class of the object's "name" member
	inRecord    bool  // the object is, or is inside, an OpenZiti log record
}

// appendObject appends the redacted JSON object s to dst, preserving its formatting.
func (r *Redactor) appendObject(dst []byte, s string, ctx objectContext, depth int) []byte {
	begin := len(r.members)
	if r.scanObject(s) < 0 {
		return append(dst, r.redactTooDeep(s, maxDepth+1)...)
	}
	end := len(r.members)
	defer func() { r.members = r.members[:begin] }()

	ctx.inRecord = ctx.inRecord || isRecord(r.members[begin:end])
	if ctx.inRecord && r.mode >= Standard {
		return r.appendJSONRecord(dst, s, begin, end, depth)
	}

	members := r.members[begin:end:end]
	for i := range members {
		members[i].info = r.lookupKey(members[i].key)
	}
	siblingClasses := classesFromSiblings(s, members)
	ofPod := ctx.entityClass == Pod || r.describesPod(members)
	nameClass := ctx.entityClass
	if siblingClasses != nil || ctx.entityClass == "" {
		nameClass = classFromEntityType(s, members, ctx.entityClass)
	}

	last := 0
	for i := range members {
		m := &members[i]
		if name := r.redactMemberName(s[m.keyFrom:m.keyTo], m.key, depth); name != s[m.keyFrom:m.keyTo] {
			dst = append(dst, s[last:m.keyFrom]...)
			dst = append(dst, name...)
			last = m.keyTo
		}

		class := m.info.class
		key := m.info.normalized
		if siblingClasses != nil && siblingClasses[i] != "" {
			class = siblingClasses[i]
		}
		switch {
		case class != "":
		case ofPod && key == "namespace":
			class = Namespace
		case nameClass != "" && key == "name":
			class = nameClass
		case nameClass != "" && s[m.from] == '{' && wrapperKeys[key]:
			dst = append(dst, s[last:m.from]...)
			last = m.to
			dst = r.appendObject(dst, s[m.from:m.to], objectContext{entityClass: nameClass}, depth+1)
			continue
		case m.info.harmless && m.unescaped && isRecordHeader(s[m.from+1:m.to-1]):
			continue
		}

		if value := r.redactJSONValue(s[m.from:m.to], m.key, class, depth); value != s[m.from:m.to] {
			dst = append(dst, s[last:m.from]...)
			dst = append(dst, value...)
			last = m.to
		}
	}

	return append(dst, s[last:]...)
}

// redactMemberName redacts the key of a JSON member, which may itself be an address or a name. raw is the quoted key.
func (r *Redactor) redactMemberName(raw, key string, depth int) string {
	out := ""
	if strings.ContainsAny(key, ".@:%") || len(key) >= 12 {
		out = r.redactOnce(key, depth+1)
	} else {
		out = r.redactKnownValues(key)
	}

	if out != key {
		return quoteJSONLike(out, raw)
	}
	return raw
}

// redactJSONValue redacts raw, the JSON value of the member with the given key.
func (r *Redactor) redactJSONValue(raw, key string, class Class, depth int) string {
	if raw == "" {
		return raw
	}
	switch raw[0] {
	case '"':
		s := unquoteJSON(raw)
		out := r.redactField(key, class, s, depth)
		if out == s {
			return raw
		}
		return quoteJSONLike(out, raw)
	case '{':
		if class == Secret {
			return r.redactSecretObject(raw)
		}
		if depth > maxDepth {
			return r.redactTooDeep(raw, maxDepth+1)
		}
		switch class {
		case Identity, Service, Router, User, Host, Pod, Namespace:
			return string(r.appendObject(nil, raw, objectContext{entityClass: class}, depth+1))
		}
		return string(r.appendObject(nil, raw, objectContext{}, depth+1))
	case '[':
		if text, ok := decodeByteArray(raw); ok { // journald encodes non-printable text as an array of bytes
			if out := r.redactField(key, class, text, depth); out != text {
				return quoteJSONLike(out, raw)
			}
			return raw
		}
		return r.redactArray(raw, key, class, depth)
	}

	if class == Secret && raw != "null" && raw != "true" && raw != "false" {
		if out := r.replaceValue(Secret, raw); out != raw {
			return strconv.Quote(out)
		}
	}
	return raw
}

// redactArray redacts each element of a JSON array as a value of key. An element that follows a flag such as --password
// is treated as a secret.
func (r *Redactor) redactArray(s, key string, class Class, depth int) string {
	if depth > maxDepth {
		return r.redactTooDeep(s, maxDepth+1)
	}
	r.learnArguments(s, key, depth)

	var b strings.Builder
	last := 0
	classFromFlag := Class("")
	for i := skipSpace(s, 1); i < len(s) && s[i] != ']'; {
		end := jsonEnd(s, i, 0)
		if end < 0 {
			break
		}

		elementClass := class
		if elementClass == "" {
			elementClass = classFromFlag
		}

		b.WriteString(s[last:i])
		if alias, ok := r.redactListedMAC(s[i:end]); ok {
			b.WriteString(alias)
		} else {
			b.WriteString(r.redactJSONValue(s[i:end], key, elementClass, depth+1))
		}
		last = end

		classFromFlag = ""
		if arg := s[i:end]; len(arg) > 3 && arg[1] == '-' {
			name := unquoteJSON(arg)
			if !strings.Contains(name, "=") && secretClass(name) == Secret || normalizeKey(name) == "p" {
				classFromFlag = Secret
			}
		} else if last-len(arg) < 3 && secretHeaders[normalizeKey(unquoteJSON(arg))] { // ["Cookie","sid=…"]
			classFromFlag = Secret
		}

		i = skipSpace(s, end)
		if i < len(s) && s[i] == ',' {
			i = skipSpace(s, i+1)
		}
	}

	b.WriteString(s[last:])
	return b.String()
}

// secretHeaders holds the normalized names of the HTTP headers whose values are secrets.
var secretHeaders = newStringSet(`cookie setcookie authorization proxyauthorization ztsession xapikey`)

// learnArguments learns from a JSON array of command-line arguments by joining them, so that the patterns for commands
// can match.
func (r *Redactor) learnArguments(s, key string, depth int) {
	if !r.learning || depth > maxDepth {
		return
	}

	key = normalizeKey(key)
	mayHoldCommand := strings.HasPrefix(key, "arg") || strings.HasPrefix(key, "c") // args, argv, cmd, command
	if !mayHoldCommand {
		return
	}

	var args []string
	for i := skipSpace(s, 1); i < len(s) && s[i] == '"'; {
		end := jsonEnd(s, i, 0)
		args = append(args, unquoteJSON(s[i:end]))
		i = skipSpace(s, end)
		if i < len(s) && s[i] == ',' {
			i = skipSpace(s, i+1)
		}
	}

	if len(args) > 2 {
		current := r.current
		r.current = nil // the elements are counted when they are redacted
		r.redactOnce(strings.Join(args, " "), depth+1)
		r.current = current
	}
}

// redactSecretObject replaces every string and number in a JSON object that is the value of a secret's key.
func (r *Redactor) redactSecretObject(s string) string {
	begin := len(r.members)
	last := 0
	r.scanObject(s)
	end := len(r.members)
	defer func() { r.members = r.members[:begin] }()

	var b strings.Builder
	for i := begin; i < end; i++ {
		m := r.members[i]
		b.WriteString(s[last:m.from])
		b.WriteString(r.redactJSONValue(s[m.from:m.to], m.key, Secret, maxDepth))
		last = m.to
	}
	b.WriteString(s[last:])
	return b.String()
}

// decodeByteArray decodes a JSON array of bytes, such as [123,34,…], and reports whether it holds printable text.
func decodeByteArray(s string) (string, bool) {
	if len(s) < 16 || !isDigit(s[1]) || strings.ContainsAny(s, `"{.-`) {
		return "", false
	}

	var decoded []byte
	if json.Unmarshal([]byte(s), &decoded) != nil {
		return "", false
	}
	text := strings.ToValidUTF8(string(decoded), "\uFFFD")
	return text, isPrintable(text)
}

func unquoteJSON(s string) string {
	if len(s) < 2 || s[0] != '"' {
		return s
	}
	in := s[1 : len(s)-1]
	if strings.IndexByte(in, '\\') < 0 {
		return in
	}

	// A log may have what JSON forbids.
	s = strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\t", `\t`)
	out, err := jsontext.AppendUnquote(make([]byte, 0, len(in)), s)
	if err != nil {
		return in
	}
	return string(out)
}

// quoteJSONLike returns s as a JSON string. It escapes <, > and & only if like, the string being replaced, does.
func quoteJSONLike(s, like string) string {
	out, _ := jsontext.AppendQuote(nil, s) // it replaces invalid UTF-8
	escapesHTML := strings.Contains(like, `\u003`) || strings.Contains(like, `\u0026`)
	out, _ = jsontext.AppendFormat(nil, out, jsontext.EscapeForHTML(escapesHTML), jsontext.EscapeForJS(true))
	return string(out)
}
