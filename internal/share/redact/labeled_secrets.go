package redact

import (
	"slices"
	"strings"
	"sync"

	"zlog/internal/base/generic"
)

// What follows a word such as "password" is its value, however ordinary, unless it continues a sentence:
//
//	Generated password for user reports: blue monday morning       password is incorrect
//	PIN changed to 731                                             failed to read password: connection reset

var (
	// secretLabels holds the last words of the labels.
	secretLabels        = strings.Fields(`password passwd phrase passcode pin puk psk otp mfa 2fa secret token key`)
	secretLabelKeywords = sync.OnceValue(func() *keywordFilter {
		return newKeywordFilter(secretLabels, func(label string) string { return label })
	})

	// labelPattern matches a text, in lowercase, that ends in a whole label.
	labelPattern = newLazyRegexp(`(?:passw(?:or)?d|pass ?(?:phrase|code)|secret|token|(?:seed|recovery) phrase|` +
		`(?:^|[^a-z]|\\[nt])(?:pin|puk|psk|t?otp|mfa|2fa|(?:api|access|shared|license|encryption)[ _-]?key))$`)

	// connectorPattern matches what stands between a label and its value, and captures the colon or verb in it. If no
	// blank follows, it also captures the start of an enclosed value.
	connectorPattern = newLazyRegexp(`(?i)^(?: (?:code|value|number))?(?:(?: (?:for|of (?:the|user|account|admin))` +
		`(?: (?:[^:=,;\n]|:\S){1,60}?)?| \((?:\pL+|[^()]* [^()]*)\))?(:| ?->| (?:(?:is|was|has been) )?(?:now )?` +
		`(?:set|changed|reset|updated|rotated) to:?| (?:is|was)(?: now| still)?:?| to)| ?=| of)?` +
		`(?:(?:[ \t]|\\+t)+|([\[(]|\\*['"]\w\S))`)

	// valuePattern captures a value in brackets, one in typographic quotes, or the words up to the end of a clause.
	valuePattern = newLazyRegexp(`^(?:[\[(]([^\s'"\])]{3,})[\])]|[“‘]([^”’\n]{1,200})[”’]|` +
		`(` + valueWord + `(?: ` + valueWord + `)*))`)

	// noValuePattern matches a text, in lowercase, that ends in a prompt which shows no input, or in a parser's token.
	noValuePattern = newLazyRegexp(`(?:\[sudo\] password|@\S+'s password|(?:unexpected|illegal) token)$`)
	// failedActionPattern matches such a text if the colon after it introduces the cause of an error.
	failedActionPattern = newLazyRegexp(`(?:(?:failed|failure|unable) to|could ?n[o']t|can ?n?[o']t|\berror \w+ing|` +
		`(?:^|: )(?:read|gett|load|pars|check|verify|validat|refresh|fetch)ing) [^:,]*$`)
	// usedPattern matches such a text if its value may follow without a colon or a verb.
	usedPattern = newLazyRegexp(`\b(?:(?:with|using)(?: the)?|user(?:name)?:? (?:[^ao\s]\S*|\S{4,})(?: and)?) [a-z]+$`)
	// assignedPattern matches such a text if its value may follow "to", as in "set the admin password to".
	assignedPattern = newLazyRegexp(
		`\b(?:set(?:ting)?|reset|chang(?:e|ed|ing)|updated|rotated) (?:the |my |our )?(?:[^ay\s]\S* |admin\S* )?\S+$`)
	// kubernetesVerbPattern matches what follows the quoted name of a Kubernetes Secret.
	kubernetesVerbPattern = newLazyRegexp(`^\\*["'] (?:not found|already|is|does|deleted|created|in)\b`)
	errorCodePattern      = newLazyRegexp(`^(?:` + errorPrefixes + `)_[A-Z_]+$`)
	httpStatusPattern     = newLazyRegexp(`^[1-5]\d\d$`)
	// leadingNumberPattern captures a number, whose digits may be in groups, that is not the start of a time or a word.
	leadingNumberPattern = newLazyRegexp(
		`^(\d{3}[ .-]\d{3}|\d\d[ -]\d\d[ -]?\d\d|\d{4}(?: \d{4})+|\d{3,})[.:-]?(?: |$)`)

	// grammarWords continue a sentence about a secret. stateWords end one, but can also start a passphrase.
	grammarWords = newStringSet(`a an the this that these it its you your we our they and or but if because so as than
		to of for from in on at by with without into about after before until while when within via per only also case
		are were be been being has have had do does did can could will would should may shall isn't doesn't don't left
		already still now never always either neither both less more currently using please see try`)
	stateWords = newStringSet(`ok okay valid correct good bad weak strong old new stale fresh ready present absent
		blank nil null set same different longer shorter long short optional mandatory necessary available unavailable
		active inactive immutable case-sensitive case-insensitive not-yet-valid visible known unset sent given taken
		hidden shown kept written read found bound lost spent broken due out up expiring working pending waiting
		success successful default`)
)

const valueWord = `(?:[^\s'"\]),;\\|(\[{}<]|\\+[^\s'"\\nrt])(?:[^\s'"\])},;\\]|\\+[^\s'"\\nrt])*`

// redactLabeledSecrets replaces the values in s that follow the label of a secret in prose.
func (r *Redactor) redactLabeledSecrets(s string) string {
	candidates := r.keywordCandidates(secretLabelKeywords(), s)
	if candidates == 0 {
		return s
	}

	const maxContext = 64
	sp := splicer{src: s}
	for _, end := range runsOf(s, isLetter) {
		i := slices.IndexFunc(secretLabels, func(label string) bool {
			return lowerByte(s[end-1]) == label[len(label)-1] && strings.EqualFold(s[max(0, end-len(label)):end], label)
		})
		if i < 0 || end < sp.last {
			continue
		}
		label := secretLabel{word: secretLabels[i], text: lowerASCII(s[max(0, end-maxContext):end])}
		if !labelPattern.get().MatchString(label.text) || noValuePattern.get().MatchString(label.text) {
			continue
		}

		after := s[end:min(len(s), end+8*maxContext)]
		from, to := r.findLabeledValue(label, after)
		isFactor := label.word == "mfa" || label.word == "2fa" // only a number is its code
		if !isBlankSecret(after[from:to]) && (!isFactor || leadingNumberPattern.get().MatchString(after[from:to])) {
			sp.replace(end+from, end+to, r.replaceValue(Secret, after[from:to]))
		}
	}
	return sp.finish()
}

// secretLabel is one occurrence of a word that announces a secret.
type secretLabel struct {
	word      string // one of secretLabels
	text      string // ends in word, and is in lowercase
	connector string // the colon or verb that follows, if any
}

// isTopic reports whether errors often speak of such a thing, as they do of an expired token or a Kubernetes Secret.
func (l secretLabel) isTopic() bool {
	return l.word == "secret" || l.word == "token" || l.word == "key"
}

// isOneTime reports whether the secret is a generated code, which has more digits than a status.
func (l secretLabel) isOneTime() bool { return l.word == "otp" || l.word == "mfa" || l.word == "2fa" }

// isPassword reports whether the secret can be any text.
func (l secretLabel) isPassword() bool {
	return strings.HasPrefix(l.word, "pass") || l.word == "phrase"
}

// isMention reports whether nothing but a blank ties the word to what follows, as in "submit mfa 401". Only a value
// that looks like a secret makes such a word a label.
func (l secretLabel) isMention() bool { return l.connector == "" && !l.isUsed() }

func (l secretLabel) isUsed() bool { return usedPattern.get().MatchString(l.text) }

// precedesCause reports whether the label ends an action that failed.
func (l secretLabel) precedesCause() bool {
	return l.connector == ":" && !l.isUsed() && failedActionPattern.get().MatchString(l.text)
}

// findLabeledValue returns the start and end of the secret in s, which follows label.
func (r *Redactor) findLabeledValue(label secretLabel, s string) (from, to int) {
	connector := connectorPattern.get().FindStringSubmatch(s)
	if connector == nil {
		return 0, 0
	}
	from, label.connector = len(connector[0])-len(connector[2]), connector[1]
	if strings.EqualFold(label.connector, " to") && !assignedPattern.get().MatchString(label.text) {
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
	case m[2] >= 0 && r.isProse(s[from+m[2]:from+m[3]]) && (s[0] != '[' || label.isTopic()): // a remark
		return 0, 0
	case m[6] < 0:
		return from + max(m[2], m[4]), from + max(m[3], m[5])
	}

	clause := s[from : from+m[7]]
	if number := leadingNumberPattern.get().FindStringSubmatch(clause); number != nil {
		if r.isStatusOrCount(label, number[1], clause) {
			return 0, 0
		}
		return from, from + len(number[1])
	}
	return from, from + len(r.cutUnquotedValue(label, strings.Split(clause, " ")))
}

// isStatusOrCount reports whether the number with which clause starts is no secret.
func (r *Redactor) isStatusOrCount(label secretLabel, number, clause string) bool {
	isResult := label.precedesCause() || label.connector == ":" && r.isErrorText(clause)
	isStatus := httpStatusPattern.get().MatchString(number) && (isResult || label.isMention() || label.isOneTime())
	isCount := label.isTopic() && label.connector == "" && len(number) < minUnknownDigits
	return isStatus || isCount || numberUnitPattern.get().MatchString(clause[len(number):])
}

// cutUnquotedValue returns the secret with which the words of a clause start, or "" if they are prose.
func (r *Redactor) cutUnquotedValue(label secretLabel, words []string) string {
	first := strings.TrimRight(words[0], ".:")
	if coined := r.cutCoined(label, first); coined != "" {
		return coined
	}

	n := r.countValueWords(words, label.connector == ":")
	if r.isPhraseWithArticle(label, words) {
		n = len(words)
	}
	if n == 0 || r.isAlias(first) || strings.IndexByte("$/-%`", first[0]) >= 0 {
		return ""
	}

	value := strings.TrimRight(strings.Join(words[:n], " "), ".:")
	goesOn := n < len(words) && !strings.HasSuffix(words[n-1], ".")
	isBare := label.connector == ""
	switch {
	case isScalar(first) && (label.isTopic() || isBare || goesOn || n > 1 && r.isLoggedWord(words[1])): // a count
		return ""
	case label.isTopic() && isBare, errorCodePattern.get().MatchString(first):
		return ""
	case !label.isPassword() && r.isAttribute(words[:n]):
		return ""
	case label.isTopic() && (goesOn || generic.Every(words[:n], r.isTechnical) || hasAnySuffix(first, "ed", "ble")):
		return ""
	case label.isUsed() && !r.isLoggedWord(first):
		return value
	case isBare, label.precedesCause():
		return ""
	case goesOn && r.isProse(value) && (r.isLoggedWord(first) || !grammarWords[bareWord(words[n])]):
		return ""
	}
	return value
}

// cutCoined returns the start of word if no sentence would have it, such as hunter2 or blue-monday-morning, or "".
func (r *Redactor) cutCoined(label secretLabel, word string) string {
	hasVerb := len(label.connector) > len(":")
	if at := strings.IndexAny(word, ":="); at >= 0 && !hasVerb { // it may be the next field
		word = word[:at]
	}

	isMixed := len(word) > 4 && strings.ContainsAny(word, "0123456789") && strings.Trim(word, "0123456789.:-%") != ""
	isKnown := r.isProse(word) || toolWords[word] || stateWords[word] || onlyAliases(r, word) ||
		r.startsWithAlias(word) || label.isTopic() && (isScalar(word) || r.isTechnical(word)) ||
		label.isMention() && isScalar(word) && strings.Contains(word, ".")
	if !isMixed && strings.Count(word, "-") < 2 || isKnown || label.isTopic() && label.connector == "" {
		return ""
	}
	return word
}

// isAttribute reports whether words are a term and its own value, as in "version 1.6.8", "slot 2" and "type pkcs12".
func (r *Redactor) isAttribute(words []string) bool {
	if len(words) != 2 || !r.isLoggedWord(words[0]) {
		return false
	}
	value := bareWord(words[1])
	return strings.Contains(value, ".") || isTerm(value) || isDigits(value) && len(value) <= 2
}

// isPhraseWithArticle reports whether words, which follow label, are a passphrase such as "the quick brown fox". A
// sentence that starts in the same way has a verb, or only the words of OpenZiti's messages.
func (r *Redactor) isPhraseWithArticle(label secretLabel, words []string) bool {
	if label.connector != ":" || label.isTopic() || len(words) < 3 || !determiners[bareWord(words[0])] {
		return false
	}
	return r.countValueWords(words[1:], true) == len(words)-1 && !generic.Every(words[1:], r.isLoggedWord)
}

// isTechnical reports whether word may describe a token, a key or a Secret, as RS256 and base64-encoded do.
func (r *Redactor) isTechnical(word string) bool {
	return generic.Every(strings.Split(bareWord(word), "-"), func(part string) bool {
		return r.isLoggedWord(part) || toolWords[part] || isTerm(part) || r.continuesSentence(part)
	})
}

// isLoggedWord reports whether one of OpenZiti's log statements has word.
func (r *Redactor) isLoggedWord(word string) bool {
	return r.statements != nil && r.statements.words[bareWord(word)]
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

func bareWord(word string) string { return lowerASCII(strings.TrimRight(word, ".:!?`")) }
