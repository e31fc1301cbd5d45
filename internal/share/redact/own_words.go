package redact

import (
	"strings"
	"sync"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// In a sentence or command that zlog wrote, only the values that were filled in are private. Two things could harm the
// other words: a private value that is spelled like one, as when ziti-router.log names a node, and a pattern for logs
// that happens to match, as "valid for a, not b" does in a sentence about certificates.

// ruleTexts returns texts of rules, before their placeholders are filled, with a newline before and after each.
type ruleTexts func() string

func newRuleTexts(load func() []string) ruleTexts {
	return sync.OnceValue(func() string { return "\n" + strings.Join(load(), "\n") + "\n" })
}

// contains reports whether one of the texts has phrase, other than within longer words. t may be nil.
func (t ruleTexts) contains(phrase string) bool {
	if t == nil || strings.HasSuffix(phrase, "\n") {
		return false
	}

	all := t()
	for at := 0; ; at++ {
		n := strings.Index(all[at:], phrase)
		if n < 0 {
			return false
		}
		at += n
		if (phrase[0] == '\n' || !isWordByte(all[at-1])) && !isWordByte(all[at+len(phrase)]) {
			return true
		}
	}
}

// KeepCommands gives r the commands that rules suggest, whose own words are kept in a result. They are loaded on
// demand.
func (r *Redactor) KeepCommands(load func() []string) { r.ruleCommands = newRuleTexts(load) }

// KeepSentences is like KeepCommands for prose. The sentences must be public, which those of a user's rules are not.
func (r *Redactor) KeepSentences(load func() []string) { r.ruleSentences = newRuleTexts(load) }

// redactOwnText redacts the values in a sentence or command that zlog wrote.
func (r *Redactor) redactOwnText(s string, kind diagnosis.TextKind) string {
	r.ownText = kind
	defer func() { r.ownText = diagnosis.LogText }()

	s = r.redactDerivedNames(s)
	switch kind {
	case diagnosis.CommandText:
		s = r.redactCommand(s)
	case diagnosis.RuleText:
		s = r.RedactKnown(s)
	default:
		s = r.redactLearnedWords(r.searchProse(s, kind))
	}
	s = r.redactWordNames(r.redactFragments(s))
	if kind == diagnosis.ProseText || kind == diagnosis.QuotingText {
		s = dropRepeatedKinds(s)
	}
	if !strings.Contains(s, "secret-") { // zlog's own commands have ampersands and quotes too
		return s
	}
	return r.redactSecretTails(s)
}

// searchProse applies the patterns for logs to a sentence that may quote one. See isOwnMatch.
func (r *Redactor) searchProse(s string, t diagnosis.TextKind) string {
	r.searchingProse = true
	defer func() { r.searchingProse = false }()
	if t == diagnosis.QuotingText {
		return r.RedactKnown(r.redactSecretsOnly(s))
	}
	return r.redactUntilStable(r.redactPEM(s), 0)
}

// redactCommand is like RedactKnown for a shell command. It also finds names with an apostrophe, which shell quoting
// splits into several pieces.
func (r *Redactor) redactCommand(s string) string {
	const apostrophe = `'\''`
	if strings.Contains(s, apostrophe) {
		s = shellQuotedPattern.get().ReplaceAllStringFunc(s, func(word string) string {
			plain := strings.ReplaceAll(word[1:len(word)-1], apostrophe, "'")
			return "'" + strings.ReplaceAll(r.RedactKnown(plain), "'", apostrophe) + "'"
		})
	}
	return r.RedactKnown(s)
}

var shellQuotedPattern = newLazyRegexp(`'(?:[^']|'\\'')*'`)

// isOwnMatch reports whether a pattern has matched zlog's wording rather than a value: the input has no such private
// value, and the text is ordinary or appears in a rule.
func (r *Redactor) isOwnMatch(text string) bool {
	if !r.searchingProse || r.aliases.find(text) != nil {
		return false
	}
	return r.isProse(text) || r.ruleSentences.contains(text)
}

// isOwnWord reports whether s[from:to] was written by a rule rather than filled in.
func (r *Redactor) isOwnWord(s string, from, to int) bool {
	switch r.ownText {
	case diagnosis.LogText:
		return false
	case diagnosis.CommandText:
		return r.isWordOfCommand(s, from, to)
	}
	return r.isWordOfSentence(s, from, to)
}

// isWordOfCommand reports whether some rule's command has s[from:to] after the same word, or at its start.
func (r *Redactor) isWordOfCommand(s string, from, to int) bool {
	if start := previousWordStart(s, from); start > 0 {
		return r.ruleCommands.contains(s[start:to])
	}
	return r.ruleCommands.contains("\n" + s[:to])
}

// isWordOfSentence reports whether some rule's sentence has s[from:to] with two of the same neighboring words. A single
// neighbor would prove little, because "the" also precedes values.
func (r *Redactor) isWordOfSentence(s string, from, to int) bool {
	if strings.ContainsAny(s[from:to], "0123456789.") || !r.ruleSentences.contains(s[from:to]) {
		return false
	}

	before, after := previousWordStart(s, from), nextWordEnd(s, to)
	for _, phrase := range []string{
		s[before:after], s[previousWordStart(s, before):to], s[from:nextWordEnd(s, after)],
	} {
		if countWords(phrase) == countWords(s[from:to])+2 && r.ruleSentences.contains(phrase) {
			return true
		}
	}
	return false
}

func countWords(s string) int {
	return len(strings.FieldsFunc(s, func(c rune) bool { return !textutil.IsLetterOrDigit(c) && c != '_' }))
}

func previousWordStart(s string, at int) int {
	for at > 0 && !isWordByte(s[at-1]) {
		at--
	}
	for at > 0 && isWordByte(s[at-1]) {
		at--
	}
	return at
}

func nextWordEnd(s string, at int) int {
	for at < len(s) && !isWordByte(s[at]) {
		at++
	}
	for at < len(s) && isWordByte(s[at]) {
		at++
	}
	return at
}
