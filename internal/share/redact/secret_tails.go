package redact

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
)

// A password may contain a joiner: an ampersand or an escaped single quote, either of which ends other values. What
// follows may as well be the key or command that marks the next secret:
//
//	set ZITI_PWD=hunter2&&mysql -phunter3
//
// Tails are therefore replaced only in text that is otherwise redacted, and are never learned.

// joiners has the escaped quote of YAML, SQL and PowerShell, those of a POSIX shell, and the forms within JSON.
var joiners = []string{`&`, `\u0026`, `\\u0026`, `''`, `'\''`, `'\\''`, `'"'"'`}

// joinerMask stands for each byte of a joiner. It ends no value.
const joinerMask = "~"

var (
	// parameterPattern matches the name of a parameter of a query or a form.
	parameterPattern = newLazyRegexp(`^&?[\w.%\[\]-]{1,64}=`)
	// htmlEntityPattern matches the HTML entities that can follow a value, after their ampersand.
	htmlEntityPattern = newLazyRegexp(`^(?:amp|quot|apos|lt|gt|#\w{2,4});`)
	// aliasWithTailPattern matches a secret whose first part was replaced, in masked text.
	aliasWithTailPattern = newLazyRegexp(`secret-\d+[.:]*` + joinerMask + `[^\s"'\\,;&)}\]<>|]*`)
)

// redactSecretTails replaces what is left of the secrets with joiners in s, which is redacted. Each part between
// joiners gets its own alias.
func (r *Redactor) redactSecretTails(s string) string {
	if r.learning || !mayHaveJoiner(s) {
		return s
	}
	masked := maskJoiners(s)
	if masked == s {
		return s
	}

	isSecret := r.markJoinedSecrets(s, masked)
	sp := splicer{src: s}
	for to := 0; to < len(s); to++ {
		from := to
		for to < len(s) && isSecret[to] {
			to++
		}
		if part := strings.TrimRight(s[from:to], `.:\`); part != "" && !r.isRedactedPart(part) {
			r.countReplacement(Secret)
			sp.replace(from, from+len(part), r.aliases.aliasFor(Secret, part))
		}
	}
	return sp.finish()
}

func mayHaveJoiner(s string) bool {
	return strings.Contains(s, "&") || strings.Contains(s, "'") || strings.Contains(s, `\u0026`)
}

// markJoinedSecrets reports for each byte of s whether it is in a secret with a joiner, other than in the joiner.
func (r *Redactor) markJoinedSecrets(s, masked string) []bool {
	spans := aliasWithTailPattern.findAll(masked)
	secrets := r.listSecrets(masked)
	for _, secret := range secrets[:min(len(secrets), maxOwnValues)] {
		for to := 0; strings.Contains(masked[to:], secret); {
			from := to + strings.Index(masked[to:], secret)
			to = from + len(secret)
			spans = append(spans, []int{from, to})
		}
	}

	isSecret := make([]bool, len(s))
	for _, span := range spans {
		if from, to := span[0], span[1]; s[from:to] != masked[from:to] {
			for i := from; i < to; i++ {
				isSecret[i] = s[i] == masked[i]
			}
		}
	}
	return isSecret
}

// isRedactedPart reports whether part is an alias, or the key of a private value that was replaced.
func (r *Redactor) isRedactedPart(part string) bool {
	if key, value, ok := strings.Cut(part, "="); ok && r.isCommonCompound(key) && r.classOfFreeTextKey(key) != "" {
		return value == "" || r.isAlias(value)
	}
	return r.isAlias(part)
}

// maskJoiners returns s with joinerMask in place of the joiners that may be within a value.
func maskJoiners(s string) string {
	sp := splicer{src: s}
	wordStart := 0
	inQuery := false
	for i := 1; i < len(s); i++ {
		switch n := joinerLen(s, i, inQuery); {
		case n > 0:
			sp.replace(i, i+n, strings.Repeat(joinerMask, n))
			i += n - 1
		case s[i] <= ' ' || s[i] == '"' || s[i] == '\'':
			wordStart = i
			inQuery = false
		case s[i] == '=' && sp.last <= wordStart:
			inQuery = mayBeParameter(s, i)
		}
	}
	return sp.finish()
}

// joinerLen returns the length of the joiner at s[i], or 0 if there is none or it has another meaning. i is positive.
func joinerLen(s string, i int, inQuery bool) int {
	if strings.IndexByte(`&'\`, s[i]) < 0 || s[i-1] == '\\' {
		return 0
	}
	if strings.HasPrefix(s[i:], "''") && strings.IndexByte(" \t=:,[(", s[i-1]) >= 0 { // an opening quote
		return 0
	}

	for _, joiner := range joiners {
		if rest, ok := strings.CutPrefix(s[i:], joiner); ok && (s[i] == '\'' || continuesValue(rest, inQuery)) {
			return len(joiner)
		}
	}
	return 0
}

// continuesValue reports whether rest, which follows an ampersand, may belong to the value before the ampersand.
func continuesValue(rest string, inQuery bool) bool {
	if byteAt(strings.TrimPrefix(rest, "&"), 0) <= ' ' || htmlEntityPattern.get().MatchString(rest) {
		return false
	}
	return !inQuery || !parameterPattern.get().MatchString(rest)
}

// mayBeParameter reports whether the key before the equals sign at s[i] may belong to a query or a form, unlike a flag
// or an environment variable.
func mayBeParameter(s string, i int) bool {
	key, _ := keyBefore(s, i)
	before := byteAt(s, i-len(key)-1)
	if before == '?' || before == '&' {
		return true
	}
	return before != '-' && key != strings.ToUpper(key)
}

//nolint:gosec // patterns, not credentials
const (
	passwordKey = `(?i:pass(?:w(?:or)?d|phrase|code)|pwd|psk)`
	// passwordWords captures the words up to the end of the line, a comment or the next field.
	passwordWords = `([^\s#(\[=:'"<|>$-][^\s=:]*(?: +[^\s#(\[=:-][^\s=:]*)*)(?:\s|$)`
)

var (
	// passwordSettingPattern matches a line of YAML or of a list of variables, whose whole value is the password.
	passwordSettingPattern = newLazyRegexp(
		`^\s*(?:- )?\w*` + passwordKey + `(?::[ \t]+(?:secret-\d+ +)?|=secret-\d+ +)` + passwordWords)
	passwordPromptPattern = newLazyRegexp(`password for '[^']*'(?: \[[^\]]*\])?: +` + passwordWords)
	passwordInTextPattern = newLazyRegexp(passwordKey + `:[ \t]+secret-\d+ +` + passwordWords)
)

// redactPasswordWords replaces what is left of an unquoted password with blanks in line. In a record or a command,
// those words are an error or arguments.
func (r *Redactor) redactPasswordWords(line string) string {
	if strings.HasSuffix(line, "}") || !mayHavePasswordKey(line) {
		return line
	}
	if at, _ := findRecord(line); at >= 0 || commandStart(line) >= 0 {
		return line
	}

	replace := func(words string) string {
		first, _, _ := strings.Cut(words, " ")
		isProgram := toolWords[first] || isProgramName(first) || strings.HasPrefix(strings.TrimLeft(first, "."), "/")
		if isProgram || r.isAlias(first) || isBlankSecret(words) || r.isErrorText(words) {
			return words
		}
		r.countReplacement(Secret)
		return r.aliases.aliasFor(Secret, words)
	}

	start := payloadStart(line)
	text := r.replaceMatches(line[start:], passwordSettingPattern, replace)
	text = r.replaceMatches(text, passwordPromptPattern, replace)
	return line[:start] + r.replaceMatches(text, passwordInTextPattern, func(words string) string {
		if first, _, _ := strings.Cut(words, " "); r.continuesSentence(first) {
			return words
		}
		return replace(words)
	})
}

// errorWords holds words that tell an error from a passphrase of common words.
var errorWords = newStringSet(`is was must not no cannot unable invalid incorrect wrong missing required expired
	mismatch empty unknown failed failure error denied refused rejected unauthorized unbound too retries
	timeout eof interrupt inappropriate malformed illegal unexpected unsupported insufficient forbidden corrupt fails`)

// isErrorText reports whether words are all known, and one of them reports a failure.
func (r *Redactor) isErrorText(words string) bool {
	isKnown := func(word string) bool { return errorWords[word] || r.isHarmlessWord(strings.Trim(word, ".,;!")) }
	isError := func(word string) bool { return errorWords[strings.Trim(word, ".,;!")] }

	list := strings.Fields(strings.ToLower(words))
	return generic.Every(list, isKnown) && slices.ContainsFunc(list, isError)
}

func mayHavePasswordKey(line string) bool {
	return strings.Contains(line, "secret-") || strings.Contains(line, "ssword") ||
		strings.Contains(line, "WORD:") || strings.Contains(line, "PWD:")
}
