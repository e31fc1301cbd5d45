package redact

import (
	_ "embed"
	"iter"
	"strings"

	"zlog/internal/base/textutil"
)

// dictionary lists common English and technical words that do not occur in OpenZiti's log statements.
//
//go:embed words.txt
var dictionary string

// redactUnknownWords replaces the words of s that are not in the dictionary.
func (r *Redactor) redactUnknownWords(s string) string { return r.redactWords(s, isTechnicalWord) }

// redactWordsOfRecord is redactUnknownWords for a value in one of OpenZiti's records. What looks like a flag or a
// variable there is more likely something that a user has named.
func (r *Redactor) redactWordsOfRecord(s string) string { return r.redactWords(s, isQuantityOrCode) }

// redactWords implements redactUnknownWords. isTechnical selects the further words that level Standard keeps.
func (r *Redactor) redactWords(s string, isTechnical func(s string, from, to int) bool) string {
	sp := splicer{src: s}
	for from, to := range r.unknownWords(s) {
		word := s[from:to]
		isPublic := func() bool {
			return isTechnical(s, from, to) || isInZoneName(s, from, to) || r.isPointerType(s, from, to)
		}
		stays := r.mode < Strict && (r.isKeptID(s[:from], word) || r.isKeptByUser(s, from, to) ||
			isMonthOfLine(s, from, to) || isPublic() && !r.hasNameWord(word))
		switch {
		case stays, isZoneOfTime(s, from, to):
		case isGeneratedID(word) && endsInSecretID(s[:from]): // even if another line has it as an ID
			sp.replace(from, to, r.replaceValue(Secret, word))
		default:
			sp.replace(from, to, r.replaceValue(wordClass(word), word))
		}
	}
	return sp.finish()
}

// wordClass returns the class of an unknown word. A customer's subdomain of an allowed domain is such a word.
func wordClass(word string) Class {
	if isDomain(word) {
		return Host
	}
	return Word
}

// looksLikeName reports whether word is written like a name: Lucia, hera-2, kappa_crm, Zürich. Generated IDs, versions,
// flags and constants such as SYSLOG_IDENTIFIER do not count.
func (r *Redactor) looksLikeName(word string) bool {
	isVersion := isDigit(strings.TrimPrefix(word, "v")[0])
	if isVersion || strings.ToUpper(word) == word {
		return false
	}
	if isGeneratedID(word) || flagPattern.get().MatchString(word) {
		return false
	}

	isName := isUpper(word[0])
	for i := range len(word) {
		c := word[i]
		if c == '-' && r.isAlias(word[i+1:]) { // cust-customer-1
			return false
		}
		isInner := i > 0 && i < len(word)-1
		joinsWords := isInner && (c == '-' || c == '_')
		if joinsWords || c >= 0x80 {
			isName = true
		}
	}
	return isName
}

// unknownWords iterates over the start and end offsets of the words in s that are not in the dictionary. It skips
// source locations.
func (r *Redactor) unknownWords(s string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		isJSON := strings.Contains(s, `{"`) || strings.IndexByte(`{["`, byteAt(s, skipSpace(s, 0))) >= 0
		var nextLocation, nextPassword int // neither starts before these offsets
		for i := 0; i < len(s); i++ {
			if endsToken(s[i]) && s[i] != '/' {
				continue
			}

			if i >= nextLocation {
				from := skipLineEscape(s, i)
				n, form := scanLocation(s[from:])
				nextLocation = from + n
				if isPublicLocation(s, from, from+n, form) {
					i = nextLocation - 1
					continue
				}
			}

			i = r.skipEscape(s, i, isJSON)
			from, to := i, i
			if i >= nextPassword {
				to, nextPassword = r.passwordEnd(s, i)
			}
			if to > from {
				i = to
				if isLikeRole(s[from:to]) { // the sign tells an attribute from a name
					from++
				}
			} else {
				for i < len(s) && !isWordSeparator(s[i]) {
					i++
				}
				if from, to = trimWord(s, from, i); r.isHarmlessWord(s[from:to]) {
					continue
				}
			}

			if !yield(from, to) {
				return
			}
		}
	}
}

// trimWord returns the bounds of s[from:to] without the punctuation around it, and without the extension of a file that
// a user may have named.
func trimWord(s string, from, to int) (start, end int) {
	word := strings.TrimLeftFunc(s[from:to], isNonASCIISymbol)
	if before := byteAt(s, from-1); before == '*' || before == ']' { // a wildcard name, or ports[0].name
		word = strings.TrimPrefix(word, ".")
	}
	start = to - len(word)
	word = strings.TrimRight(strings.TrimRightFunc(word, isNonASCIISymbol), ".!?-_")
	if hasFileExtension(word) && !programExtensions[word[strings.LastIndexByte(word, '.')+1:]] { // petra.yml
		word = word[:strings.LastIndexByte(word, '.')]
	}
	return start, start + len(word)
}

// skipLineEscape returns the end of the escaped newline or tab at s[i], or i if there is none.
func skipLineEscape(s string, i int) int {
	switch {
	case byteAt(s, i-1) == '\\' && (s[i] == 'n' || s[i] == 't'):
		return i + 1
	case strings.HasPrefix(s[i:], "#011"), strings.HasPrefix(s[i:], "#012"):
		return i + len("#011")
	}
	return i
}

// skipEscape returns the end of the escape, such as \n or \u003e, whose letter is s[i]. It returns i if there is none.
func (r *Redactor) skipEscape(s string, i int, isJSON bool) int {
	if backslashes := i - len(strings.TrimRight(s[:i], `\`)); backslashes%2 == 0 {
		return i
	}
	if end := i + len("u003e"); s[i] == 'u' && end <= len(s) && isHex(s[i+1:end]) {
		return end
	}

	letters := s[i:lettersEnd(s, i)]
	if strings.IndexByte("nrtbf", s[i]) < 0 || r.isCommonWord(letters) { // C:\temp
		return i
	}
	if isJSON {
		return i + 1
	}

	// In plain text, it may be an account: CORP\ron, CORP\rwhite.
	before := s[strings.LastIndexFunc(s[:i-1], isNotLetter)+1 : i-1]
	mayBeName := len(letters) == len("ron") || len(letters) == len("toby") || !r.isHarmlessWord(before)
	if !mayBeName && r.isCommonCompound(letters[1:]) {
		return i + 1
	}
	return i
}

// isHarmlessWord reports whether word needs no alias at any level.
func (r *Redactor) isHarmlessWord(word string) bool {
	if len(word) < 2 || !strings.ContainsFunc(word, textutil.IsLetterOrDigit) || isScalar(word) {
		return true // punctuation, a single letter or a number
	}
	if r.isCommonCompound(word) && !isJumble(word) {
		return true
	}
	if r.isAlias(word) || r.classes[Class(word)] || r.isAllowed(word) || r.isPublicPod(word) {
		return true
	}
	return hasFileExtension(word) && !containsUUID(word)
}

// isJumble reports whether word is a random string whose pieces are so short, as in a8K3xIf2, that the dictionary has
// them by chance.
func isJumble(word string) bool {
	var letters, pieces int
	for i := range len(word) {
		if !isLetter(word[i]) {
			continue
		}
		letters++
		if !isLetter(byteAt(word, i-1)) || startsCamelCaseWord(word, i) {
			pieces++
		}
	}
	isHash := len(word) >= 12 && isHex(strings.TrimPrefix(word, "0x")) && !unixTimePattern.get().MatchString(word)
	isMixed := word != lowerASCII(word) && word != strings.ToUpper(word)
	hasShortPieces := pieces >= 3 && letters <= 2*pieces
	return isHash || isMixed && hasShortPieces
}

// unixTimePattern matches a time from 2017 to 2039 in milliseconds, microseconds or nanoseconds, as the journal and log
// stores write it. Any other long number may be that of a phone or an account.
var unixTimePattern = newLazyRegexp(`^(?:1[5-9]|2[01])\d{8}(?:\d{3}){1,3}$`)

// programExtensions holds the extensions of files that are named by programmers rather than by users.
var programExtensions = newStringSet(`go c h s py js ts rs java sh so dll exe service sock pid lock tmp`)

// isNonASCIISymbol reports whether c is a non-ASCII character other than a letter or digit, such as a box-drawing one.
func isNonASCIISymbol(c rune) bool { return c >= 0x80 && !textutil.IsLetterOrDigit(c) }

// redactQuotedNames replaces bracketed or quoted values that follow a keyword, as in client[max] and identity 'west'.
func (r *Redactor) redactQuotedNames(s string, depth int) string {
	var out []byte
	last := 0
	for i := 1; i < len(s); i++ {
		if s[i] != '[' && s[i] != '\'' && s[i] != '"' {
			continue
		}

		closing := s[i]
		if closing == '[' {
			closing = ']'
		}
		end := strings.IndexByte(s[i+1:], closing)
		if end < 0 {
			break
		}

		if c := classFromPrecedingWords(s[:i], holdsPrivate); c != Name && c != ID && endsInClassKeyword(s[:i]) {
			out = r.appendPrivate(append(out, s[last:i+1]...), c, s[i+1:i+1+end], depth+1)
			last = i + 1 + end
		}
		i += end + 1
	}

	if out == nil {
		return s
	}
	return string(append(out, s[last:]...))
}

// endsInClassKeyword reports whether the last word of s is in keywordClasses.
func endsInClassKeyword(s string) bool {
	s = strings.TrimRight(s, " =:")
	_, ok := keywordClasses[strings.ToLower(s[strings.LastIndexFunc(s, isNotLetter)+1:])]
	return ok
}

// isWordSeparator reports whether c is whitespace, or punctuation that cannot be part of a name.
func isWordSeparator(c byte) bool {
	return c <= ' ' || !isHostByte(c) && strings.IndexByte("\"'`()[]{}<>,;:=|/\\@&%#*!?", c) >= 0
}
