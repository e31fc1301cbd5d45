package rules

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/rules/fill"
)

// maxCommandWidth is what an 80-column terminal leaves for the command of a step.
const maxCommandWidth = 73

var (
	// variableHint matches the description in a required variable, which the terminal moves into the instruction.
	variableHint = textutil.LazyRegexp(`:\?[^{}]+\}`)
	// checkedVariable matches one argument of the command that tests variables.
	checkedVariable = textutil.LazyRegexp(` "(\$\{\w+):\?[^}]*\}"`)
)

// LayOutCommand returns a command as every view shows it. The test of its variables has a line of its own, and a long
// line is broken after each && and, where needed, after a |. The shell reads on in all these places.
func LayOutCommand(command string) string {
	command = SimplifyZlogCalls(command)
	if hasFreeText(command) {
		return command
	}

	command = withoutNeedlessCheck(command)
	var b strings.Builder
	var line []chainLink
	for call, separator := range fill.SimpleCommands(command) {
		if strings.HasPrefix(call, `: "$`) && separator == " && " {
			separator = " &&\n"
		}

		line = append(line, chainLink{call, separator})
		if separator == "" || strings.Contains(separator, "\n") {
			b.WriteString(breakLine(line, lastLine(b.String())))
			line = nil
		}
	}
	return b.String()
}

// withoutNeedlessCheck moves the test of a command's variables into its first call, if that uses them all. The shell
// then stops just as early.
func withoutNeedlessCheck(command string) string {
	body := unchecked(command)
	checks := checkedVariable().FindAllStringSubmatch(strings.TrimSuffix(command, body), -1)
	if len(checks) == 0 {
		return command
	}

	first := expandedFirst(body)
	rest := body[len(first):]
	for _, check := range checks {
		use := check[1] + "}"
		required := strings.Trim(check[0], ` "`)
		if !strings.Contains(first, use) {
			return command
		}
		first = strings.Replace(first, use, required, 1)
	}
	return first + rest
}

// expandedFirst returns the start of a command that the shell expands before it runs anything. That ends at a
// substitution or a redirection, which a child process expands. A pipeline has none: its other stages run regardless.
func expandedFirst(command string) string {
	var call, separator string
	for call, separator = range fill.SimpleCommands(command) {
		break
	}

	if separator != "" && !strings.Contains(separator, "&&") {
		return ""
	}
	return call[:strings.IndexAny(call+"(", "(`<>")]
}

// continuedLine matches a line break after which the shell reads on.
var continuedLine = textutil.LazyRegexp(`(?: \\|(&&|\|))\n\s*`)

// CommandOnOneLine joins the lines of a command, so that a sentence can quote it.
func CommandOnOneLine(command string) string {
	joined := continuedLine().ReplaceAllString(strings.TrimSpace(command), "$1 ")
	return strings.ReplaceAll(joined, "\n", "; ")
}

// A chainLink is a simple command, and what separates it from the next.
type chainLink struct{ call, separator string }

// hasFreeText reports whether a command has a comment or a here-document, in which && and | are no operators.
func hasFreeText(command string) bool {
	for i := range fill.Unquoted(command) {
		if strings.HasPrefix(command[i:], "<<") || command[i] == '#' && !fill.InsideWord(command[:i]) {
			return true
		}
	}
	return false
}

// breakLine joins the commands of one line, which follows indent, on as many lines as they need.
func breakLine(line []chainLink, indent string) string {
	var whole, broken strings.Builder
	for i, link := range line {
		whole.WriteString(link.call + link.separator)
		broken.WriteString(link.call)
		switch {
		case link.separator == " && ":
			broken.WriteString(" &&\n" + indent)
		case link.separator == " | " && isTooWide(lastLine(indent+broken.String())+" | "+line[i+1].call):
			broken.WriteString(" |\n  " + indent)
		default:
			broken.WriteString(link.separator)
		}
	}

	if isTooWide(indent + whole.String()) {
		return broken.String()
	}
	return whole.String()
}

func lastLine(text string) string { return text[strings.LastIndexByte(text, '\n')+1:] }

func isTooWide(text string) bool {
	for line := range strings.SplitSeq(variableHint().ReplaceAllString(text, ":?}"), "\n") {
		if len(line) > maxCommandWidth {
			return true
		}
	}
	return false
}

// SimplifyZlogCalls writes the unknown arguments of zlog as <name>. zlog changes nothing, so its calls need no
// required variables.
func SimplifyZlogCalls(command string) string {
	body := unchecked(command)
	simplified := editZlogCalls(body, func(call string) string { return blankVariables(call, command) })
	if simplified == body {
		return command
	}

	checks := checkedVariable().ReplaceAllStringFunc(strings.TrimSuffix(command, body), func(check string) string {
		if strings.Contains(simplified, checkedVariable().FindStringSubmatch(check)[1]) {
			return check
		}
		return ""
	})
	return strings.ReplaceAll(checks, ": && ", "") + simplified
}

// ReplaceZlogArguments replaces some unquoted arguments in each call of zlog.
func ReplaceZlogArguments(command, arguments, replacement string) string {
	return editZlogCalls(command, func(call string) string {
		for i := range fill.Unquoted(call) {
			if rest, found := strings.CutPrefix(call[i:], " "+arguments); found {
				return call[:i] + " " + replacement + rest
			}
		}
		return call
	})
}

func editZlogCalls(command string, edit func(call string) string) string {
	var b strings.Builder
	for call, separator := range fill.SimpleCommands(command) {
		if strings.HasPrefix(strings.TrimPrefix(call, "sudo "), "zlog ") {
			call = edit(call)
		}
		b.WriteString(call + separator)
	}
	return b.String()
}
