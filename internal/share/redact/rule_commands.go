package redact

import (
	"strings"
	"sync"
)

// KeepCommands gives r the commands that rules suggest, before their placeholders are filled. Their own words are kept
// in a result even if a private value is spelled the same, as when ziti-router.log names a node.
// The commands are loaded only if that happens.
func (r *Redactor) KeepCommands(load func() []string) {
	r.ruleCommands = sync.OnceValue(func() string { return "\n" + strings.Join(load(), "\n") + "\n" })
}

// redactCommand is like RedactKnown for a shell command. It also finds names with an apostrophe, which shell quoting
// splits into several pieces.
func (r *Redactor) redactCommand(s string) string {
	const apostrophe = `'\''`
	r.inCommand = r.ruleCommands != nil
	defer func() { r.inCommand = false }()
	if strings.Contains(s, apostrophe) {
		s = shellQuotedPattern.get().ReplaceAllStringFunc(s, func(word string) string {
			plain := strings.ReplaceAll(word[1:len(word)-1], apostrophe, "'")
			return "'" + strings.ReplaceAll(r.RedactKnown(plain), "'", apostrophe) + "'"
		})
	}
	return r.RedactKnown(s)
}

var shellQuotedPattern = newLazyRegexp(`'(?:[^']|'\\'')*'`)

// isFixedWord reports whether command[from:to] was written by a rule rather than filled in: some rule's command has the
// same text after the same word, or at its start.
func (r *Redactor) isFixedWord(command string, from, to int) bool {
	all, start := r.ruleCommands(), from
	for start > 0 && !isWordByte(command[start-1]) {
		start--
	}
	for start > 0 && isWordByte(command[start-1]) {
		start--
	}
	phrase := command[start:to]
	if start == 0 {
		phrase = "\n" + phrase
	}
	for at := 0; ; at++ { // all starts and ends with a newline, and a value contains none
		n := strings.Index(all[at:], phrase)
		if n < 0 {
			return false
		}
		at += n
		end := at + len(phrase)
		if (start == 0 || !isWordByte(all[at-1])) && !isWordByte(all[end]) {
			return true
		}
	}
}
