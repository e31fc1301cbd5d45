package redact

import "strings"

// appendMessage appends the redacted message s to dst if it matches a known log statement, or a chain of them such as
// "error connecting ctrl: dial tcp 10.0.0.1:6262: connection refused". Otherwise it returns dst unchanged and false.
func (r *Redactor) appendMessage(dst []byte, s string, depth int) ([]byte, bool) {
	if r.statements == nil || r.mode < Standard || len(s) > maxMessageBytes || depth > maxDepth {
		return dst, false
	}
	s = r.redactCompoundNames(s) // their punctuation could end a placeholder early
	if out, ok := r.appendStatement(dst, s, depth); ok {
		return out, true
	}

	from := len(dst)
	at := 0
	for range maxErrorSplits {
		n := strings.Index(s[at:], ": ")
		if n < 0 {
			break
		}
		at += n + 2
		if head, ok := r.appendStatement(dst, s[:at-2], depth); ok {
			if all, ok := r.appendMessage(append(head, ": "...), s[at:], depth+8); ok {
				return all, true
			}
		}
	}

	return dst[:from], false
}

const (
	maxMessageBytes = 4 << 10 // longer messages are data dumps
	maxErrorSplits  = 4       // colons to try as the start of a wrapped error, per level
)

// appendStatement appends the redacted message s to dst and returns true if s matches a single known log statement.
func (r *Redactor) appendStatement(dst []byte, s string, depth int) ([]byte, bool) {
	text := strings.TrimRight(s, " \n\r")
	if r.statements.literal[text] {
		return append(dst, s...), true
	}

	begin := len(r.offsets)
	stmt, marks := r.statements.find(text, r.offsets, r.plain)
	r.offsets = marks
	if stmt == nil {
		return dst, false
	}

	at := 0
	for i := range stmt.placeholders {
		from, to := r.offsets[begin+2*i], r.offsets[begin+2*i+1]
		if stmt.placeholders[i].holds == holdsHarmless && isVersionQuad(text[:from], text[from:to]) {
			continue
		}
		dst = append(dst, text[at:from]...)
		dst = r.redactKnownInTail(r.appendPlaceholder(dst, &stmt.placeholders[i], text[from:to], depth+1), len(dst))
		at = to
	}

	r.offsets = r.offsets[:begin]
	return append(dst, s[at:]...), true
}

// appendPlaceholder appends the redacted form of v, the value of a statement's placeholder.
func (r *Redactor) appendPlaceholder(dst []byte, p *placeholder, v string, depth int) []byte {
	switch p.holds {
	case holdsHarmless:
		return r.appendPresumedHarmless(dst, v)
	case holdsMessage:
		return r.appendFreeText(dst, v, depth)
	}
	if p.holds != holdsPrivate || !strings.ContainsAny(v, ` "']`) || r.aliases.find(v) != nil {
		return r.appendPrivate(dst, p.class, v, depth)
	}
	if holdsMessageText(v) {
		return r.appendFreeText(dst, v, depth)
	}

	end := nameEnd(v, p.ender)
	dst = r.appendPrivate(dst, p.class, v[:end], depth)
	if end == len(v) {
		return dst
	}
	return append(append(dst, v[end]), r.redactUnknownMessage(v[end+1:], depth)...)
}

// nameEnd returns the end of the name in v, the value of a placeholder. Only a quote that the statement opened can end
// the name early, since any other may be a part of it.
//
//	Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node
func nameEnd(v string, ender byte) int {
	for i := 0; ender != 0 && i < len(v); i++ {
		isApostrophe := ender == '\'' && isWordByte(byteAt(v, i+1))
		if v[i] == ender && !isApostrophe {
			return i
		}
	}
	return len(v)
}

// holdsMessageText reports whether a placeholder matched more than a value: an address followed by an error, or a piece
// of a longer message that resembles the statement, such as "service 'wiki' (dial failed".
func holdsMessageText(v string) bool {
	if !strings.Contains(v, " ") {
		return false
	}
	if strings.Contains(v, ": ") || strings.Contains(v, " '") { // an error or another quoted value follows
		return true
	}
	return strings.Count(v, "(") != strings.Count(v, ")")
}

// appendPresumedHarmless appends the value of a field or placeholder that should hold nothing private. Addresses and
// unknown words are still replaced, as a precaution.
func (r *Redactor) appendPresumedHarmless(dst []byte, v string) []byte {
	if isScalar(v) || isGeneratedID(v) {
		return append(dst, v...)
	}
	if r.isCommonText(v) {
		return append(dst, r.searchCommonText(v)...)
	}
	if out, ok := r.appendAddress(dst, v, false); ok {
		return out
	}
	return append(dst, r.redactWordsOfRecord(r.redactAddresses(v, false))...)
}

// appendFreeText appends a redacted message or error, whether or not it matches a known log statement.
func (r *Redactor) appendFreeText(dst []byte, s string, depth int) []byte {
	if out, ok := r.appendMessage(dst, s, depth); ok {
		return out
	}
	if out, rest := r.appendSDKPrefix(dst, s, depth); len(rest) < len(s) {
		return r.appendFreeText(out, rest, depth+1)
	}
	if strings.IndexByte(s, ' ') < 0 && len(s) < maxAllowedValueBytes { // a single value rather than a sentence
		return r.appendPrivate(dst, Word, s, depth)
	}
	return append(dst, r.redactUnknownMessage(s, depth)...)
}

// appendSDKPrefix appends the redacted context prefix of a C SDK message and returns the rest of the message. If there
// is no prefix, it returns dst and s.
//
//	conn[0.88/7Jd0sUqA/Connecting](payroll) failed to connect
//	ctrl[https://ctrl1.acme.com:1280] no controllers are online
func (r *Redactor) appendSDKPrefix(dst []byte, s string, depth int) ([]byte, string) {
	end := strings.IndexByte(s, ']') + 1
	for open := range end {
		if s[open] == '[' && open > 0 {
			break
		}
		if !isWordByte(s[open]) {
			return dst, s
		}
	}

	if end == 0 || end == len(s) || strings.IndexByte(" :(", s[end]) < 0 || depth > maxDepth {
		return dst, s
	}
	// No message follows in controller[ctrl1] url[https://…].
	if s[end] != '(' && !strings.Contains(strings.TrimLeft(s[end:], " :"), " ") {
		return dst, s
	}

	dst = append(dst, r.redactUnknownMessage(s[:end], depth+1)...)
	if to := strings.Index(s[end:], ") "); s[end] == '(' && to > 0 { // the service name
		dst = append(dst, '(')
		dst = r.appendPrivate(dst, Service, s[end+1:end+to], depth+1)
		dst = append(dst, ')')
		end += to + 1
	}

	colon := end
	for end < len(s) && (s[end] == ' ' || s[end] == ':') {
		end++
	}
	return append(dst, s[colon:end]...), s[end:]
}
