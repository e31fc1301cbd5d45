package redact

import (
	"slices"
	"strings"
)

// A command continues after a final backslash, PowerShell's backtick or cmd.exe's caret. What its later lines mean
// depends on the earlier ones:
//
//	$ ziti edge login ctrl.acme.com:1280 \
//	>   -p hunter2

// maxCommandBytes limits the earlier text that each line is searched with. A longer command loses its middle.
const maxCommandBytes = 1 << 10

// continueCommand updates the stream's state with line. It returns the earlier lines of the command that line
// continues, or "".
func (s *Stream) continueCommand(line string) string {
	if earlier, isListed := s.continueList(line); isListed {
		return earlier
	}

	earlier := s.command
	if earlier == "" && !mayContinue(line) {
		return ""
	}
	text := commandText(line)
	if text == "" { // a paste may be double-spaced
		return ""
	}

	s.command = ""
	if endsInContinuation(text) {
		s.command = earlier + strings.TrimSpace(text[:len(text)-1]) + " "
	}
	if n := len(s.command); n > maxCommandBytes {
		s.command = s.command[:maxCommandBytes/2] + s.command[n-maxCommandBytes/2:]
	}
	return earlier
}

// mayContinue is a fast test that holds for every line that ends in a continuation mark, even within JSON.
func mayContinue(line string) bool {
	line = strings.TrimRight(line, " \t\r")
	return endsInContinuation(line) || strings.HasSuffix(line, "}") && strings.Contains(line, `\\`)
}

func endsInContinuation(text string) bool {
	if hasAnySuffix(text, `\`, " ^", " `") {
		return true
	}
	return strings.HasSuffix(text, "`") && strings.Count(text, "`") == 1 // not the end of a code span
}

// commandText returns line without its wrapper, its indentation and the prompt of a continued command.
func commandText(line string) string {
	if f := parseFragment(line); f.tail != "" {
		line = unquoteJSON(`"` + f.text + `"`)
	}
	line = strings.TrimLeft(line[payloadStart(line):], " \t>∙")
	return strings.TrimSpace(strings.TrimPrefix(line, "More? "))
}

// redactContinuedCommand replaces the values in line that would be private if the command were on one line.
func (r *Redactor) redactContinuedCommand(earlier, line string) string {
	text := strings.TrimPrefix(commandText(line), "- ")
	if endsInContinuation(text) {
		text = text[:len(text)-1]
	}

	values := slices.Clone(r.probe(func(p *Redactor) { p.appendLineAlone(nil, earlier+text) }))
	if len(values) > maxOwnValues {
		return r.replaceValue(Secret, line)
	}

	slices.SortStableFunc(values, func(a, b aliasEntry) int { return len(b.text) - len(a.text) })
	for _, v := range values {
		if v.alias == "" || v.class == IP || v.class == Path { // addresses and paths need no context
			continue
		}
		if v.class == Secret {
			line = r.replaceSecretWord(line, v.text)
		} else {
			line = r.replaceWord(line, v.class, v.text)
		}
	}
	return line
}

// blanksPattern matches the whitespace and line continuations between the words of a command whose lines are all in
// one text. The newlines may be escaped.
var blanksPattern = newLazyRegexp(`^(?:[ \t]|[\\^\x60]+[ \t]*(?:\r?\n|(?:\\+r)?\\+n|$)>*)+`)
