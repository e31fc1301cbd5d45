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

	sp := splicer{src: s}
	for i := 1; i < len(s); i++ {
		if s[i] != '=' && s[i] != ':' {
			continue
		}

		key, quoted := keyBefore(s, i)
		if len(key) < 1 {
			continue
		}
		class := r.classOfFreeTextKey(key)
		if class == "" {
			class = dnAttributeClass(s, key, i)
			if class == "" {
				continue
			}
		}
		if quoted && endsInQueryParam(s[:strings.LastIndex(s[:i], key)]) {
			continue // the end of a quoted URL: Post "https://ctrl/authenticate?method=password": EOF
		}

		from, to := valueAfter(s, i, normalizeKey(key))
		if from < sp.last || from >= to {
			continue
		}

		value := s[from:to]
		delimited := s[i] == '=' || quoted || s[from-1] == '[' || s[from-1] == '"'
		out := r.redactPairValue(class, key, value, delimited, depth)
		if out == value {
			continue
		}
		sp.replace(from, to, out)
		i = to - 1
	}
	return sp.finish()
}

// endsInQueryParam reports whether s ends in ?name= or &name=.
func endsInQueryParam(s string) bool {
	s, ok := strings.CutSuffix(s, "=")
	if !ok {
		return false
	}

	start := len(s)
	for start > 0 && isWordByte(s[start-1]) {
		start--
	}
	hasName := start < len(s)
	return hasName && hasAnySuffix(s[:start], "?", "&")
}

// classOfFreeTextKey returns the class of the values of a key in free text, or "" if the key implies none. The
// distinguished name attributes O, OU and CN count only in uppercase.
func (r *Redactor) classOfFreeTextKey(key string) Class {
	info := r.lookupKey(key)
	if isDistinguishedNameKey(info.normalized) && key != strings.ToUpper(key) {
		return ""
	}
	return info.class
}

// isDistinguishedNameKey reports whether a normalized key is an attribute that names a certificate's owner.
func isDistinguishedNameKey(key string) bool { return key == "cn" || key == "o" || key == "ou" }

// dnAttributeClass returns the class of key if the equals sign at s[i] belongs to a distinguished name, such as
// uid=rcasas,ou=People,dc=acme. It returns "" otherwise, because these short keys are ambiguous elsewhere.
func dnAttributeClass(s, key string, i int) Class {
	if s[i] != '=' {
		return ""
	}
	c := dnAttributes[strings.ToLower(key)]
	if c == "" {
		return ""
	}

	before := strings.TrimRight(s[:i-len(key)], " ")
	comma := strings.IndexByte(s[i:], ',')
	if strings.HasSuffix(before, ",") && strings.Contains(before, "=") {
		return c
	}
	if comma > 0 {
		rest := strings.TrimLeft(s[i+comma+1:], " ")
		if end := strings.IndexByte(rest, '='); end > 0 && dnAttributes[strings.ToLower(rest[:end])] != "" {
			return c
		}
	}
	return ""
}

// dnAttributes maps the attributes of an X.500 distinguished name to their classes.
var dnAttributes = map[string]Class{
	"uid":    User,
	"cn":     Identity,
	"ou":     Identity,
	"o":      Identity,
	"dc":     Host,
	"l":      Name,
	"st":     Name,
	"street": Name,
	"sn":     User,
	"mail":   Email,
}

// redactPairValue redacts v, the value of key in free text. If delimited is set, an equals sign, quote or bracket shows
// that this is a key-value pair rather than prose with a colon.
func (r *Redactor) redactPairValue(class Class, key, v string, delimited bool, depth int) string {
	if isBlankSecret(v) || r.isAlias(v) {
		return v
	}

	switch class {
	case Secret:
		normalized := normalizeKey(key)
		if !delimited {
			if r.isProseWord(strings.ToLower(strings.Trim(v, ".,;"))) {
				return v
			}
			isEnglishWord := ambiguousSecretKeys[normalized] ||
				strings.Contains(normalized, "token") && !strings.ContainsAny(key, "-_")
			if isEnglishWord && (!looksRandom(v) || len(v) <= len("401")) { // redactLabeledSecrets reads the sentence
				return v
			}
		}
		if !isCredentialHeader(normalized) && isFormattingArtifact(v) {
			return v
		}
		return r.replaceValue(Secret, v)
	case Node, ID, Fingerprint:
		if !delimited {
			return v
		}
	default:
		if delimited {
			break
		}
		if r.isProseWord(strings.ToLower(v)) || strings.Contains(v, "(") {
			return r.redactWordName(v)
		}
	}
	return r.redactField(key, class, v, depth)
}

// isFormattingArtifact reports whether v is what Go prints in place of a value: %!s(MISSING), or a pointer.
func isFormattingArtifact(v string) bool {
	isPointer := strings.HasPrefix(v, "0x") && len(v) <= len("0x0123456789abcdef")
	return isPointer || strings.HasPrefix(v, "%!")
}

// isProseWord reports whether a lowercase word is in the dictionary or in proseWords.
func (r *Redactor) isProseWord(word string) bool { return r.commonWords[word] || proseWords[word] }

// ambiguousSecretKeys holds the names of secrets that also precede a colon in ordinary error messages.
var ambiguousSecretKeys = newStringSet(`auth sig signature nonce seed salt pass pin`)

// isCredentialHeader reports whether a normalized key is an HTTP header whose entire value is a secret.
func isCredentialHeader(key string) bool {
	return key == "authorization" || key == "proxyauthorization" || key == "cookie" || key == "setcookie"
}

// proseWords holds words that often follow a key in an error message, as in "password: invalid".
var proseWords = newStringSet(`is was not the a an for must incorrect invalid required mismatch missing wrong
	expired failed no could cannot unable error unknown empty and or of`)

// keyBefore returns the key that precedes the separator at s[i], and whether the key is quoted.
func keyBefore(s string, i int) (string, bool) {
	end := blanksStart(s, i)
	quoted := false
	if end > 0 && (s[end-1] == '"' || s[end-1] == '\'') {
		quoted = true
		end--
		for end > 0 && s[end-1] == '\\' {
			end--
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
	if s[i] == ':' || blanksStart(s, i) < i || key == "cn" {
		from = blanksEnd(s, from)
	}
	if from >= len(s) {
		return 0, 0
	}

	if s[from] == '[' {
		return from + 1, closingBracket(s, from)
	}
	if isUnterminatedObject(s[from:]) {
		return from, len(s)
	}
	if s[i] == ':' && from == i+1 && isInsideBraces(s, i) && s[from] != '"' && s[from] != '\\' {
		return from, goValueEnd(s, from, true) // {Username:lp Password:violet lantern}
	}
	if start, end, ok := quotedValueAt(s, from); ok {
		return start, end
	}

	to = unquotedValueEnd(s, from, isCredentialHeader(key))
	if s[i] == '=' && isDistinguishedNameKey(key) {
		to = capitalizedWordsEnd(s, to)
	}
	return from, to
}

// maxBlanks is the widest padding that may align a value with those on other lines.
const maxBlanks = 32

// blanksEnd returns the end of the spaces and tabs that start at s[i]. Tabs may be escaped.
func blanksEnd(s string, i int) int {
	for limit := min(len(s), i+maxBlanks); i < limit; i++ {
		if strings.HasPrefix(s[i:], `\t`) {
			i++
		} else if s[i] != ' ' && s[i] != '\t' {
			break
		}
	}
	return i
}

// blanksStart returns the start of the spaces and tabs that end before s[i]. Tabs may be escaped.
func blanksStart(s string, i int) int {
	for limit := max(0, i-maxBlanks); i > limit; i-- {
		if s[i-1] == 't' && i > 1 && s[i-2] == '\\' {
			i--
		} else if s[i-1] != ' ' && s[i-1] != '\t' {
			break
		}
	}
	return i
}

// isInsideBraces reports whether the last brace before s[i] is an opening one.
func isInsideBraces(s string, i int) bool {
	return strings.LastIndexByte(s[:i], '{') > strings.LastIndexByte(s[:i], '}')
}

// closingBracket returns the offset of the ] that matches the [ at s[open], or len(s).
func closingBracket(s string, open int) int {
	depth := 0
	for i := open; i < len(s); i++ {
		switch s[i] {
		case '[':
			depth++
		case ']':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return len(s)
}

// quotedValueAt reports whether s[i] starts a quoted string, whose quotes may be escaped any number of times, and
// returns the start and end of its content. An unterminated string extends to the end of s.
func quotedValueAt(s string, i int) (from, to int, ok bool) {
	open := i
	for open < len(s) && s[open] == '\\' {
		open++
	}
	if open == len(s) || s[open] != '"' && s[open] != '\'' {
		return 0, 0, false
	}

	backslashes := open - i
	for to = open + 1; to < len(s); to++ {
		if s[to] == s[open] && countBackslashesBefore(s, to) == backslashes {
			return open + 1, to - backslashes, true
		}
	}
	return open + 1, len(s), true
}

// unquotedValueEnd returns the end of the unquoted value that starts at s[from]. The value of an HTTP header may
// contain spaces, punctuation and quoted parameters.
func unquotedValueEnd(s string, from int, header bool) int {
	to := from
	for ; to < len(s); to++ {
		c := s[to]
		if header && skipQuotedParam(s, &to) { // Digest username="carol", response="…"
			continue
		}
		isQuote := c == '"' || c == '\''
		isEscape := c == '\\' && to+1 < len(s) && strings.IndexByte(`nrt"`, s[to+1]) >= 0
		if isQuote || isEscape || c == '\n' {
			break
		}
		if !header && strings.IndexByte(" \t,;&)}]<>|", c) >= 0 {
			break
		}
	}

	if header {
		return to
	}
	return from + len(strings.TrimRight(s[from:to], ".:"))
}

// capitalizedWordsEnd returns the end of the capitalized words that follow s[:i], as in CN=Lucia Perez,O=Kappa Bank SA.
func capitalizedWordsEnd(s string, i int) int {
	startsWord := func(c byte) bool { return isUpper(c) || isDigit(c) || c >= 0x80 }
	continuesWord := func(c byte) bool { return isHostByte(c) || c == '\'' || c >= 0x80 }
	for byteAt(s, i) == ' ' && startsWord(byteAt(s, i+1)) {
		end := i + 1
		for end < len(s) && continuesWord(s[end]) {
			end++
		}
		if next := byteAt(s, end); next == ':' || next == '=' {
			break // the word is the next key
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
	if !strings.HasPrefix(s, `{"`) && !strings.HasPrefix(s, `{\`) {
		return false
	}

	open := 0
	for i := range min(len(s), maxObjectScan) {
		switch s[i] {
		case '{':
			open++
		case '}':
			open--
			if open == 0 {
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
