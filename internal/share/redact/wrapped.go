package redact

import (
	"cmp"
	"strings"
)

// A terminal, an editor or a mail program may wrap a line within a secret, or between a secret and the word that marks
// it. What follows the break cannot be recognized without the previous line:
//
//	… failed to parse enrollment token eyJhbGciOiAiUlMyNTYiLCAia2lkIjogIjNmOWEzZjlhM2Y5YTN
//	mOWEzZjlhM2Y5YTNmOWEzZjlhM2Y5YTNmOWEiLCAidHlwIjogIkpXVCJ9.eyJlbSI6ICJvdHQiLCAiZXhwIjog
//	MTc5MDAwMDAwMH0.9bFlIkpYt5 for client[anna]

const (
	minWrapWidth     = 40      // of a wrapped line, and of a line that is a piece of a token by its form alone
	maxWrapWidth     = 1 << 10 // mail wraps at 998 bytes at the latest
	minEncodedBytes  = 16      // below this, base64 cannot be told from a name
	maxWrapShortfall = 8       // how much shorter than the next line a wrapped line may be, for a word that did not fit
)

// wrapState is what a Stream remembers of its last line that was not blank.
type wrapState struct {
	previous []byte // the end of the line, without margins; empty if the line cannot have been wrapped
	inSecret bool   // the line ended in a piece of a secret
	isKey    bool   // the line was only the key of a secret
}

// wrappedSecret is the part of a secret that follows a line break.
type wrappedSecret struct {
	from, to int    // offsets in the line
	head     string // the part on the previous line, which may have been too short to recognize
}

// findWrappedSecret returns the part of line that belongs to a secret from the previous line, or nil.
func (s *Stream) findWrappedSecret(line string) *wrappedSecret {
	from, text := trimMargins(line)
	if text == "" {
		return nil
	}

	w := &s.wrap
	found := s.r.findContinuation(w, text)
	if w.isKey && s.r.isBareValue(text) {
		found = &wrappedSecret{to: len(text)}
	}
	w.isKey = isBareSecretKey(text)
	w.previous = w.previous[:0]
	w.inSecret = found != nil && found.to == len(text)
	if text[len(text)-1] != '}' { // the end of a JSON record
		w.previous = append(w.previous, text[max(0, len(text)-maxWrapWidth):]...)
	}

	if found != nil {
		found.from += from
		found.to += from
	}
	return found
}

// isBareSecretKey reports whether a line without margins is the key of a secret and nothing else, as in "password:".
func isBareSecretKey(text string) bool {
	key, ok := strings.CutSuffix(text, ":")
	return ok && key != "" && tokenEnd(key) == len(key) && secretClass(key) == Secret
}

// unitMessagePattern matches what systemd says about a unit. Any other sentence could be a passphrase.
//
//	Failed to start ziti-controller.service - OpenZiti Controller.
var unitMessagePattern = newLazyRegexp(
	`^(?:Failed to start|Start(?:ing|ed)|Stopp(?:ing|ed)) [\w@.\-]+\.service(?: - .+)?\.$`)

// afterPromptPattern matches what a terminal shows after a password that it did not echo: a prompt or a refusal.
//
//	root@er1:~# ziti router enroll config.yml
var afterPromptPattern = newLazyRegexp(`^(?:[\w.-]+@[\w.-]+(?::[~/]\S*| \S+ )[$#%]|\$)(?: |$)|` +
	`^(?i:sorry, try again|permission denied(?:, please try again)?|login incorrect)\.?$`)

// isBareValue reports whether a line without margins can be the value of a key above it. A record, another key and a
// nested structure cannot.
func (r *Redactor) isBareValue(text string) bool {
	isStructure := strings.Contains(text+" ", ": ") || text[0] == '{' || text[0] == '['
	isRecord := startsRecord(text) || unitMessagePattern.get().MatchString(text)
	isFromTerminal := afterPromptPattern.get().MatchString(text)
	return !isStructure && !isRecord && !isFromTerminal && !isBlankSecret(text) && !r.isAlias(text)
}

// trimMargins returns line without indentation, quotation marks, borders and padding, and the offset of what is left.
// If a log collector put its prefix before a piece of a token, that is a margin too.
func trimMargins(line string) (from int, text string) {
	if line == "" || line[len(line)-1] == '}' && line[0] == '{' {
		return 0, line
	}
	text = strings.TrimLeft(line, " \t>│")
	from = len(line) - len(text)
	text = strings.TrimRight(text, " \t\r\\│")
	if at := strings.LastIndexByte(text, ' ') + 1; at > 0 && isEncodedPiece(text[at:]) &&
		hasAnySuffix(strings.TrimRight(text[:at], " "), "]:", "|", "stdout F", "stderr F") {
		return from + at, text[at:]
	}
	return from, text
}

// findContinuation returns the part of text, a line without margins, that belongs to a wrapped secret, or nil.
func (r *Redactor) findContinuation(w *wrapState, text string) *wrappedSecret {
	piece := text[:tokenEnd(text)]
	encoded := isEncodedPiece(piece) && !r.isCommonCompound(piece)
	wasFull := len(w.previous) >= max(minWrapWidth, len(text)-maxWrapShortfall)
	switch {
	case encoded && w.inSecret:
		return &wrappedSecret{to: len(piece)}
	case encoded && piece == text && len(piece) >= minWrapWidth:
		found := cmp.Or(r.findSecretAcross(borrowString(w.previous), piece), &wrappedSecret{})
		return &wrappedSecret{to: len(piece), head: found.head}
	case len(w.previous) == 0, promptEnd(text) > 0:
		return nil
	case !encoded && (!wasFull || startsRecord(text)): // the previous line ended by itself
		return nil
	case r.isAlias(piece):
		return nil
	case w.inSecret && r.mayBePiece(piece):
		return &wrappedSecret{to: len(piece)}
	}
	return r.findSecretAcross(borrowString(w.previous), text[:min(len(text), maxWrapWidth)])
}

// findSecretAcross joins two lines and returns the first secret that ends in the second, or nil.
func (r *Redactor) findSecretAcross(first, second string) *wrappedSecret {
	const maxKeyBytes = 64
	lastField := strings.LastIndexByte(first, ' ') + 1
	inKey := r.mayBreakInsideKey(first, second)
	if piece := second[:tokenEnd(second)]; piece != "" && !inKey && !r.mayBePiece(piece) {
		return nil
	}
	if r.isAlias(first[tokenStart(first):]) { // already redacted
		return nil
	}

	joined := first[max(0, lastField-maxKeyBytes):]
	if word := strings.TrimSuffix(first[lastField:], ":"); !inKey && len(word) > 2 && r.isCommonWord(word) {
		joined += " " // the break took the place of a space
	}
	seam := len(joined)
	joined += second

	var found *wrappedSecret
	for _, secret := range r.listSecrets(joined) {
		start := max(0, seam-len(secret)+1)
		at := strings.Index(joined[start:], secret)
		from, to := start+at-seam, start+at+len(secret)-seam
		if at < 0 || found != nil && found.from <= from {
			continue
		}

		found = &wrappedSecret{from: from, to: to}
		if from < 0 {
			// An HTTP header extends to the end of its line, and so would take all of the second line.
			word, _, _ := strings.Cut(second[:to], " ")
			found = &wrappedSecret{to: len(word), head: strings.Clone(secret[:-from])}
		}
	}
	return found
}

// mayBreakInsideKey reports whether the break between two lines splits a common word or the key of a secret, as
// between "pass" and "word=".
func (r *Redactor) mayBreakInsideKey(first, second string) bool {
	head := first[strings.LastIndexFunc(first, isNotLetter)+1:]
	tail := second[:lettersEnd(second, 0)]
	if head == "" || tail == "" {
		return false
	}
	if secretClass(lowerASCII(tail)) == Secret && r.isCommonWord(tail) {
		return false // the second line starts with a whole key
	}
	if r.isCommonWord(head + tail) {
		return true
	}
	return len(head) < len("token") && secretClass(lowerASCII(head+tail)) == Secret
}

// listSecrets returns the secrets in s, without learning them.
func (r *Redactor) listSecrets(s string) []string {
	var secrets []string
	for _, v := range r.probe(func(p *Redactor) { p.redactSecretsOnly(s) }) {
		if v.class == Secret {
			secrets = append(secrets, v.text)
		}
	}
	return secrets
}

// learnWrappedSecret learns the parts of a wrapped secret that would not be found on their own.
func (r *Redactor) learnWrappedSecret(line string, w *wrappedSecret) {
	// In a report, the pieces are one text, in which the pattern for a JWT takes the payload before the piece is found.
	header, _, isJWT := strings.Cut(line[w.from:w.to], ".eyJ")
	if !isJWT {
		header = ""
	}
	for _, part := range []string{w.head, header} {
		if r.learning && len(part) >= minWrappedHeadBytes && !r.isCommonWord(part) {
			r.Declare(Secret, part)
		}
	}
}

// minWrappedHeadBytes is the length from which the start of a wrapped secret is searched for in all lines.
const minWrappedHeadBytes = 6

// mayBePiece reports whether the first word of a line can be the rest of a token. Common words are taken for the start
// of a message.
func (r *Redactor) mayBePiece(word string) bool {
	return word != "" && (strings.ContainsAny(word, "0123456789") || !r.isCommonCompound(word))
}

// startsRecord reports whether a line starts with a date or a collector's prefix, or has an OpenZiti record.
func startsRecord(s string) bool {
	if startsWithDate(s) {
		return true
	}
	at, _ := findRecord(s)
	followsPrefix := at > 0 && s[at-1] == ' '
	return at == 0 || followsPrefix || payloadStart(s) > 0
}

func startsWithDate(s string) bool {
	return startsWithShape(s, "0000-00-???") || // 2026-11-22T
		startsWithShape(s, "0000/00/???") || // 2026/11/22 and a space
		startsWithShape(s, "??? ?0 ??:???") // Nov 22 19:32:
}

// isTokenByte reports whether c can be part of a JWT, a UUID or base64, not counting padding.
func isTokenByte(c byte) bool { return isHostByte(c) || c == '+' || c == '/' }

// tokenEnd returns the end of the token characters at the start of s, with any padding.
func tokenEnd(s string) int {
	end := 0
	for end < len(s) && isTokenByte(s[end]) {
		end++
	}
	if rest := strings.TrimLeft(s[end:], "="); end > 0 && rest == "" {
		return len(s)
	}
	return end
}

// tokenStart returns the start of the token characters at the end of s.
func tokenStart(s string) int {
	start := len(s)
	for start > 0 && isTokenByte(s[start-1]) {
		start--
	}
	return start
}

// isEncodedPiece reports whether s looks like a piece of base64. That switches between uppercase, lowercase and digits
// at about two characters in three, and a path or an identifier at fewer than one in three.
func isEncodedPiece(s string) bool {
	if len(s) < minEncodedBytes || tokenEnd(s) < len(s) {
		return false
	}

	var seen [charDigit + 1]bool
	changes := 0
	last := byte(charInvalid)
	for i := range len(s) {
		if kind := idCharKinds[s[i]] &^ vowelFlag; kind >= charLower && kind != last {
			changes++
			last = kind
			seen[kind] = true
		}
	}
	return seen[charLower] && seen[charUpper] && changes*5 >= len(s)*2
}
