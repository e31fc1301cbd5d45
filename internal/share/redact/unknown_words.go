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
		stays := r.mode < Strict && (r.isKeptID(s[:from], word) || r.isKeptByUser(s, from, to) ||
			isInTimestamp(s, from, to) || isTechnical(s, from, to) && !r.hasNameWord(word))
		if !stays {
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
// function names and source locations.
func (r *Redactor) unknownWords(s string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		isJSON := strings.Contains(s, `{"`) || strings.IndexByte(`{["`, byteAt(s, skipSpace(s, 0))) >= 0
		checked := 0 // s[:checked] has been checked for source locations
		for i := 0; i < len(s); i++ {
			if i >= checked && (i == 0 || isBlankOrQuote(s[i-1])) {
				end := i
				for end < len(s) && !isBlankOrQuote(s[end]) {
					end++
				}
				if isSourceLocation(s[i:end]) || strings.HasSuffix(s[:i], "created by ") {
					i = end
					checked = end
					continue
				}
				checked = end
			}

			i = r.skipEscape(s, i, isJSON)
			from := i
			for i < len(s) && !isWordSeparator(s[i]) {
				i++
			}
			word := strings.TrimLeftFunc(s[from:i], isNonASCIISymbol)
			from = i - len(word)
			word = strings.TrimRight(strings.TrimRightFunc(word, isNonASCIISymbol), ".!?-_")
			if hasFileExtension(word) && !programExtensions[word[strings.LastIndexByte(word, '.')+1:]] { // petra.yml
				word = word[:strings.LastIndexByte(word, '.')]
			}

			if r.isHarmlessWord(word) {
				continue
			}
			if !yield(from, from+len(word)) {
				return
			}
		}
	}
}

func isBlankOrQuote(c byte) bool { return c <= ' ' || c == '"' || c == '\'' }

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
	return r.isAlias(word) || r.classes[Class(word)] || r.isAllowed(word) || hasFileExtension(word)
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
	isHash := len(word) >= 12 && isHex(word) && !unixTimePattern.get().MatchString(word)
	isMixed := word != lowerASCII(word) && word != strings.ToUpper(word)
	return isHash || isMixed && pieces >= 3 && letters <= 2*pieces
}

// unixTimePattern matches a time from 2017 to 2039 in milliseconds, microseconds or nanoseconds, as the journal and log
// stores write it. Any other long number may be that of a phone or an account.
var unixTimePattern = newLazyRegexp(`^(?:1[5-9]|2[01])\d{8}(?:\d{3}){1,3}$`)

// programExtensions holds the extensions of files that are named by programmers rather than by users.
var programExtensions = newStringSet(`go c h s py js ts rs java sh so dll exe service sock pid lock tmp`)

// isNonASCIISymbol reports whether c is a non-ASCII character other than a letter or digit, such as a box-drawing one.
func isNonASCIISymbol(c rune) bool { return c >= 0x80 && !textutil.IsLetterOrDigit(c) }

// isSourceLocation reports whether s, which has no spaces, is a function name or file position from a stack trace:
//
//	github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0xc0001b2000,
//	/src/controller/raft/fsm.go:201
//	main.main()
func isSourceLocation(s string) bool {
	if strings.Contains(s, ".go:") || strings.Contains(s, "(*") { // a position or a method
		return true
	}
	if strings.HasPrefix(s, "*") && strings.Contains(s, ".") { // a type, such as *net.OpError
		return true
	}

	call := strings.IndexByte(s, '(')
	if call < 0 {
		call = len(s)
	}
	dot := strings.IndexByte(s[strings.LastIndexByte(s[:call], '/')+1:call], '.')
	return dot > 0 && (call < len(s) || strings.HasPrefix(s, "github.com/"))
}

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
	return c <= ' ' || strings.IndexByte("\"'`()[]{}<>,;:=|/\\@&%#*!?", c) >= 0
}
