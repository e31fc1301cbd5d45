package query

import (
	"bytes"
	"strconv"
	"strings"
)

// A fieldPath finds a field such as term or peer.ID in a raw line. Every log format separates a key from its value by
// punctuation only, so the line need not be parsed, and the fields of a log shipper's envelope are found too.
type fieldPath [][]byte // the ways to write it, in lower case

// newFieldPath returns the path for a key. The prefix "fields.", which jq needs for zlog's output, is optional.
func newFieldPath(key string) fieldPath {
	key = strings.ToLower(key)
	if short, ok := strings.CutPrefix(key, "fields."); ok && short != "" {
		return fieldPath{[]byte(key), []byte(short)}
	}
	return fieldPath{[]byte(key)}
}

// hasValue reports whether a line in lower case has the field with a wanted value. isWanted receives the text from the
// start of the value on.
func (p fieldPath) hasValue(low []byte, isWanted func(rest []byte) bool) bool {
	for _, path := range p {
		if hasPath(low, path, false, isWanted) {
			return true
		}
	}
	return false
}

// hasPath reports whether text has a path with a wanted value. If isObject is set, text is an object or a list of
// objects, and the path starts at a member of one. Otherwise it may start at any depth.
func hasPath(text, path []byte, isObject bool, isWanted func([]byte) bool) bool {
	if hasKeyWith(text, path, isObject, isWanted) {
		return true
	}

	for dot := range path { // a key may have dots of its own
		if path[dot] != '.' {
			continue
		}
		hasRest := func(value []byte) bool { return hasMember(value, path[dot+1:], isWanted) }
		if hasKeyWith(text, path[:dot], isObject, hasRest) {
			return true
		}
	}
	return false
}

// hasMember reports whether value starts with an object, or a list of objects, that has a path with a wanted value. A
// number in the path selects an item of the list.
func hasMember(value, path []byte, isWanted func([]byte) bool) bool {
	value = bytes.TrimLeft(value, `\"& `)
	value = withoutQuotedBraces(value)
	value = value[:bracketEnd(value)]

	first, rest, _ := bytes.Cut(path, []byte("."))
	n, err := strconv.Atoi(string(first))
	if err != nil {
		return hasPath(value, path, true, isWanted)
	}

	for ; ; n-- {
		start := bytes.IndexByte(value, '{')
		if start < 0 {
			return false
		}
		end := start + bracketEnd(value[start:])
		if n <= 0 {
			return hasPath(value[start:end], rest, true, isWanted)
		}
		value = value[end:]
	}
}

// withoutQuotedBraces returns a copy of a JSON value in which no string has unbalanced braces.
func withoutQuotedBraces(value []byte) []byte {
	if !bytes.HasPrefix(bytes.TrimPrefix(value, []byte("[")), []byte(`{"`)) {
		return value
	}

	value = bytes.Clone(value)
	for i := 0; i < len(value); i++ {
		if value[i] != '"' {
			continue
		}
		text := enclosedValue(value[i:])
		if bytes.Count(text, []byte("{")) != bytes.Count(text, []byte("}")) {
			copy(text, bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("{"), []byte("(")), []byte("}"), []byte(")")))
		}
		i += len(text) + 1
	}
	return value
}

// hasKeyWith reports whether text has a key with a wanted value. See hasPath for isObject.
func hasKeyWith(text, key []byte, isObject bool, isWanted func([]byte) bool) bool {
	depth, counted := 0, 0 // the braces that are open at text[counted]
	for from := 0; len(key) > 0; {
		i := bytes.Index(text[from:], key)
		if i < 0 {
			break
		}
		start := from + i
		from = start + len(key)
		if start > 0 && isKeyByte(text[start-1]) {
			continue
		}

		rest := bytes.TrimLeft(text[from:], "\\\" \t")
		if len(rest) == 0 || rest[0] != ':' && rest[0] != '=' {
			continue
		}
		if isObject {
			depth += bytes.Count(text[counted:start], []byte("{")) - bytes.Count(text[counted:start], []byte("}"))
			counted = start
		}
		if depth <= 1 && isWanted(bytes.TrimLeft(rest[1:], " \t")) {
			return true
		}
	}
	return false
}

// bracketEnd returns the offset after the bracket or brace that closes the one at the start of text. It returns 0 if
// text starts with neither, and its length if the line was cut.
func bracketEnd(text []byte) int {
	depth := 0
	for i, c := range text {
		switch {
		case c == '[' || c == '{':
			depth++
		case depth == 0:
			return 0
		case c == ']' || c == '}':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return len(text)
}

// enclosedValue returns what the quotes or brackets at the start of text enclose, or nil if there are none.
func enclosedValue(text []byte) []byte {
	if end := bracketEnd(text); end >= 2 {
		return text[1 : end-1]
	}
	for i := 1; i < len(text) && text[0] == '"'; i++ {
		switch text[i] {
		case '\\':
			i++
		case '"':
			return text[1:i]
		}
	}
	return nil
}
