package redact

import (
	"strings"

	"zlog/internal/data/diagnosis"
)

// The search for known values skips a name such as "backup" or "db", which in a log may be an ordinary word. In a text
// of zlog's, it is the name unless zlog's own wording has it there.

// determiners precede a noun, but not a name. The last is that of a possessive.
var determiners = newStringSet(`a an the its their no this each every another s`)

// findWordName returns the entry of text if that is a private name which the search for known values skips, or nil.
func (r *Redactor) findWordName(text string) *aliasEntry {
	v := r.aliases.find(text)
	if v == nil || v.searchable || v.text != text || isDigits(text) || r.isExempt(v.class, text) {
		return nil
	}
	if isWord := len(text) < minSearchBytes || r.isCommonWord(text); !isWord || isProgramName(text) {
		return nil
	}

	_, isNode := r.namedNodes[text]
	if !isNode && !v.class.isChosenName() && v.class != Router && v.class != Node {
		return nil
	}
	return v
}

// markedNamePattern captures what a log marks as a name: ER[backup], conn[1.2](backup), an identity's backup.json,
// and a service's backup.ziti.
var markedNamePattern = newLazyRegexp(`\w\[(\w+)\]|\]\((\w+)\)|(?:^|[/\\ ":])(\w+)\.(?:json|jwt|ziti)\b`)

// redactMarkedWordNames replaces such names in s, a text from the logs, where it marks them.
func (r *Redactor) redactMarkedWordNames(s string) string {
	if !r.hasWordNames || r.learning || !mayMarkName(s) {
		return s
	}
	return r.replaceMatches(s, markedNamePattern, r.redactWordName)
}

func mayMarkName(s string) bool {
	return strings.Contains(s, "]") || strings.Contains(s, ".j") || strings.Contains(s, ".ziti")
}

// redactWordName returns the alias of s if all of it is such a name, and otherwise s.
func (r *Redactor) redactWordName(s string) string {
	if v := r.findWordName(s); v != nil {
		return r.replaceValue(v.class, s)
	}
	return s
}

// redactWordNames replaces such names in s, a sentence or command. A step may join one with other words, as in
// backup-bind.
func (r *Redactor) redactWordNames(s string) string {
	sp := splicer{src: s}
	for start, end := range runsOf(s, isHostByte) {
		compound := strings.TrimRight(s[start:end], ".")
		for from, to := range runsOf(compound, isWordByte) {
			v := r.findWordName(compound[from:to])
			isNamed, isNode := r.namedNodes[compound[from:to]]
			if v == nil || isNode && !isNamed && v.class != Service {
				continue
			}
			isFilledIn := to-from == len(compound) || !r.isOwnCompound(compound) ||
				from == 0 && r.joinsValueWith(compound[to:]) && !r.isWordOfCommand(s, start, start+len(compound))
			if isFilledIn && !r.isOwnNoun(s, start+from, start+to) {
				sp.replace(start+from, start+to, r.replaceValue(v.class, v.text))
			}
		}
	}
	return sp.finish()
}

// isOwnCompound reports whether a name can only by chance be a part of compound, as "tunnel" is of ziti-edge-tunnel.
func (r *Redactor) isOwnCompound(compound string) bool {
	isKnown := isProgramName(compound) || r.isAllowed(compound) || r.isAllowedHost(compound)
	return isKnown || r.ownText == diagnosis.LogText ||
		r.ruleCommands.contains(compound) || r.ruleSentences.contains(compound)
}

// joinsValueWith reports whether the current text is a command, and one of the rules appends suffix to a placeholder.
func (r *Redactor) joinsValueWith(suffix string) bool {
	isCommand := r.ownText == diagnosis.CommandText && r.ruleCommands != nil
	return isCommand && strings.Contains(r.ruleCommands(), "}"+suffix+" ")
}

// takesNamePattern matches a command of the ziti CLI up to the name of an entity.
var takesNamePattern = newLazyRegexp(`(?: policy-advisor \w+| (?:create|update|delete) (?:service|identity|config)) $`)

// isOwnNoun reports whether s[from:to] follows a determiner, or stands between the same words in a rule or in the
// redacted evidence that s may quote.
func (r *Redactor) isOwnNoun(s string, from, to int) bool {
	if r.ownText == diagnosis.CommandText {
		followsValue := from > 1 && (isDigit(s[from-2]) || s[from-2] == '>') // kubectl -n <namespace> logs pod
		isSubcommand := followsValue && byteAt(s, to) == ' ' && r.ruleCommands.contains(s[from:nextWordEnd(s, to)])
		isArgument := takesNamePattern.get().MatchString(s[:from])
		return byteAt(s, from-1) == '<' || isSubcommand || !isArgument && r.isWordOfCommand(s, from, to)
	}

	start := previousWordStart(s, from)
	previous := strings.ToLower(strings.TrimSpace(s[start:from]))
	if determiners[previous] || previous == "" {
		return previous != ""
	}

	phrase := s[previousWordStart(s, start):to]
	if byteAt(s, to) == ' ' && isLetter(byteAt(s, to+1)) {
		end := nextWordEnd(s, to)
		if phrase = s[start:end]; keywordClasses[s[to+1:end]] != "" { // a term, such as "edge router"
			phrase = s[from:end]
		}
	}
	return r.ruleSentences.contains(phrase) || strings.Contains(r.keptEvidence, phrase)
}
