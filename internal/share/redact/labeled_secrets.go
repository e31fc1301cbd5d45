package redact

import (
	"slices"
	"strings"
	"sync"
)

// What follows a word such as "password" is its value, however ordinary, unless it continues a sentence:
//
//	Generated password for user reports: blue monday morning       password is incorrect
//	PIN changed to 731                                             failed to read password: connection reset

// secretLabel is a word that announces a secret.
type secretLabel struct {
	word string
	// isTopic is set if errors often speak of such a thing, as they do of an expired token or a Kubernetes Secret.
	isTopic bool
}

var (
	secretLabels = []secretLabel{
		{"password", false}, {"passwd", false}, {"phrase", false}, {"passcode", false}, {"pin", false}, {"puk", false},
		{"psk", false}, {"otp", false}, {"mfa", false}, {"2fa", false}, {"secret", true}, {"token", true}, {"key", true},
	}
	secretLabelKeywords = sync.OnceValue(func() *keywordFilter {
		return newKeywordFilter(secretLabels, func(l secretLabel) string { return l.word })
	})

	// labelStartPattern matches a text, in lowercase, that ends in a whole label.
	labelStartPattern = newLazyRegexp(`(?:passw(?:or)?d|pass ?(?:phrase|code)|secret|token|(?:seed|recovery) phrase|` +
		`(?:^|[^a-z]|\\[nt])(?:pin|puk|psk|t?otp|mfa|2fa|(?:api|access|shared|license|encryption)[ _-]?key))$`)

	// connectorPattern matches what stands between a label and its value, and captures the colon or verb in it.
	connectorPattern = newLazyRegexp(`(?i)^(?: (?:code|value|number))?(?:(?: (?:for|of) (?:[^:=,;\n]|:\S){1,60}?|` +
		` \([^()]{1,40}\))?(:| ?->| (?:(?:is|was|has been) )?(?:now )?(?:set|changed|reset|updated|rotated) to:?|` +
		` (?:is|was)(?: now| still)?:?)| ?=| of)?(?:(?:[ \t]|\\+t)+|$)`)

	// valuePattern captures a value in brackets, one in typographic quotes, or the words up to the end of a clause.
	valuePattern = newLazyRegexp(`^(?:[\[(]([^\s'"\])]{3,})[\])]|[“‘]([^”’\n]{1,200})[”’]|` +
		`(` + valueWord + `(?: ` + valueWord + `)*))`)

	// noValuePattern matches a text, in lowercase, that ends in a prompt which shows no input, or in a parser's token.
	noValuePattern = newLazyRegexp(`(?:\[sudo\] password|@\S+'s password|(?:unexpected|illegal) token)$`)
	// failedActionPattern matches such a text if the colon after it introduces the cause of an error.
	failedActionPattern = newLazyRegexp(`(?:(?:failed|failure|unable) to|could ?n[o']t|can ?n?[o']t|\berror \w+ing|` +
		`(?:^|: )(?:read|gett|load|pars|check|verify|validat|refresh|fetch)ing) [^:,]*$`)
	// kubernetesVerbPattern matches what follows the quoted name of a Kubernetes Secret.
	kubernetesVerbPattern = newLazyRegexp(`^\\*["'] (?:not found|already|is|does|deleted|created|in)\b`)
	errorCodePattern      = newLazyRegexp(`^(?:` + errorPrefixes + `)_[A-Z_]+$`)
	// leadingNumberPattern captures a number, whose digits may be in groups, that is not the start of a time or a word.
	leadingNumberPattern = newLazyRegexp(`^(\d{3}[ .-]\d{3}|\d\d[ -]\d\d[ -]?\d\d|\d{4}(?: \d{4})+|\d{3,})[.:-]?(?: |$)`)

	// grammarWords continue a sentence about a secret. stateWords end one, but can also start a passphrase.
	grammarWords = newStringSet(`case a an the this that these it its you your we our they and or but if because so as than
		to of for from in on at by with without into about after before until while when within via per only also
		are were be been being has have had do does did can could will would should may shall isn't doesn't don't
		already still now never always either neither both less more currently using please see try`)
	stateWords = newStringSet(`ok okay valid correct good bad weak strong old new stale fresh ready present absent blank
		nil null set same different longer shorter long short optional mandatory necessary available unavailable active
		inactive immutable case-sensitive case-insensitive not-yet-valid visible known unset sent given taken hidden shown kept written read found
		bound lost spent broken due out up expiring working pending waiting success successful default`)
)

const valueWord = `(?:[^\s'"\])},;\\|(\[{<]|\\+[^\s'"\\nrt])+`

// redactLabeledSecrets replaces the values in s that follow the label of a secret in prose.
func (r *Redactor) redactLabeledSecrets(s string) string {
	candidates := r.keywordCandidates(secretLabelKeywords(), s)
	if candidates == 0 {
		return s
	}

	const maxContext = 64
	sp := splicer{src: s}
	for _, end := range runsOf(s, isLetter) {
		i := slices.IndexFunc(secretLabels, func(l secretLabel) bool {
			return lowerByte(s[end-1]) == l.word[len(l.word)-1] && strings.EqualFold(s[max(0, end-len(l.word)):end], l.word)
		})
		if i < 0 || end < sp.last {
			continue
		}
		before := lowerASCII(s[max(0, end-maxContext):end])
		if !labelStartPattern.get().MatchString(before) || noValuePattern.get().MatchString(before) {
			continue
		}

		after := s[end:min(len(s), end+8*maxContext)]
		from, to := r.findLabeledValue(secretLabels[i], before, after)
		isFactor := strings.HasSuffix(before, "fa") // only a number is its code
		if !isBlankSecret(after[from:to]) && (!isFactor || leadingNumberPattern.get().MatchString(after[from:to])) {
			sp.replace(end+from, end+to, r.replaceValue(Secret, after[from:to]))
		}
	}
	return sp.finish()
}

// findLabeledValue returns the start and end of the secret in s, which follows before and its label.
func (r *Redactor) findLabeledValue(label secretLabel, before, s string) (from, to int) {
	connector := ""
	if m := connectorPattern.get().FindStringSubmatch(s); m != nil {
		from, connector = len(m[0]), m[1]
	} else if s[0] != '[' && s[0] != '(' {
		return 0, 0
	}

	if start, end, isQuoted := quotedValueAt(s, from); isQuoted {
		closesString := end == len(s) || strings.IndexByte(" ,;:)]}", s[start]) >= 0
		isName := label.word == "secret" && r.isProseWord(s[start:end]) &&
			kubernetesVerbPattern.get().MatchString(s[end:])
		isError := strings.HasPrefix(s[start:], "is ") && r.isErrorText(s[start:end])
		if closesString || isName || isError || strings.HasPrefix(s[start:], "$(") {
			return 0, 0
		}
		return start, end
	}

	m := valuePattern.get().FindStringSubmatchIndex(s[from:])
	switch {
	case m == nil:
		return 0, 0
	case m[2] >= 0 && (label.word == "key" || label.word == "token"): // an ID; secretPatterns has the random ones
		return 0, 0
	case m[2] >= 0 && r.isProse(s[from+m[2]:from+m[3]]) && (s[0] != '[' || label.isTopic): // a remark
		return 0, 0
	case m[6] < 0:
		return from + max(m[2], m[4]), from + max(m[3], m[5])
	}
	return from, from + len(r.cutUnquotedValue(label, before, connector, s[from:from+m[7]]))
}

// cutUnquotedValue returns the secret with which clause starts, or "" if it is prose.
func (r *Redactor) cutUnquotedValue(label secretLabel, before, connector, clause string) string {
	isUsed := hasAnySuffix(strings.TrimRight(before, "abcdefghijklmnopqrstuvwxyz"), "with ", "using ")
	isCause := connector == ":" && !isUsed && failedActionPattern.get().MatchString(before)
	if m := leadingNumberPattern.get().FindStringSubmatch(clause); m != nil {
		isStatus := len(m[1]) == len("401") && (isCause || connector == ":" && r.isErrorText(clause))
		isCount := label.isTopic && connector == "" && len(m[1]) < minUnknownDigits
		if isStatus || isCount || numberUnitPattern.get().MatchString(clause[len(m[1]):]) {
			return ""
		}
		return m[1]
	}

	words := strings.Split(clause, " ")
	n := r.countValueWords(words, connector == ":")
	first := strings.TrimRight(words[0], ".:")
	if n == 0 || r.isAlias(first) || strings.IndexByte("$/-%`", first[0]) >= 0 {
		return ""
	}

	value := strings.TrimRight(strings.Join(words[:n], " "), ".:")
	isTechnical := func(word string) bool { return r.statements != nil && r.statements.words[lowerASCII(word)] }
	isCoined := len(first) > 4 && strings.ContainsAny(first, "0123456789") || strings.Count(first, "-") > 1
	goesOn := n < len(words) && !strings.HasSuffix(words[n-1], ".")
	switch {
	case isScalar(first) && (label.isTopic || connector == "" || goesOn || isTechnical(words[n-1]) && n > 1): // a count
		return ""
	case isCoined && !r.isProse(first) && !toolWords[first] && (connector != "" || !label.isTopic):
		return first
	case label.isTopic && (connector == "" || isTechnical(first) || goesOn || hasAnySuffix(first, "ed", "ble")):
		return ""
	case errorCodePattern.get().MatchString(first):
		return ""
	case isUsed && !isTechnical(first):
		return value
	case connector == "", isCause:
		return ""
	case goesOn && r.isProse(value) && (isTechnical(first) || !grammarWords[bareWord(words[n])]):
		return ""
	}
	return value
}

// countValueWords returns how many words precede the rest of their sentence, or the next field. In a setting, only the
// report of a failure counts as a sentence.
func (r *Redactor) countValueWords(words []string, isSetting bool) int {
	for n, word := range words {
		key, isKey := strings.CutSuffix(word, ":")
		isKey = isKey && r.classOfFreeTextKey(key) != "" || strings.Contains(strings.TrimRight(word, "="), "=")
		isLastState := stateWords[bareWord(word)] && (n+1 == len(words) || r.continuesSentence(words[n+1]))
		switch {
		case isKey, isLastState && n == 0:
			return n
		case r.continuesSentence(word) && (n == 0 || !isSetting || !grammarWords[bareWord(word)]):
			return n
		case hasAnySuffix(word, ".", ":"):
			return n + 1
		}
	}
	return len(words)
}

// continuesSentence reports whether word belongs to the grammar of a sentence, or reports a failure.
func (r *Redactor) continuesSentence(word string) bool {
	word = bareWord(word)
	isParticiple := len(word) > len("red") && strings.HasSuffix(word, "ed") && r.isCommonCompound(word)
	return word == "" || grammarWords[word] || errorWords[word] || isParticiple
}

func bareWord(word string) string { return lowerASCII(strings.TrimRight(word, ".:!?")) }
