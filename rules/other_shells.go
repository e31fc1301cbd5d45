package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A FallbackShell is a POSIX shell for the commands that an installation's own shell lacks.
type FallbackShell struct {
	RunOn    string `yaml:"run-on"`   // appended to the run-on of the step
	Commands string `yaml:"commands"` // a pattern for each whole simple command that works there, without sudo
}

// inFallbackShell returns a step for the fallback shell or, if its command does not work there, without that command.
func (i DetectedInstallation) inFallbackShell(st diagnosis.Step) diagnosis.Step {
	var b strings.Builder
	for call, separator := range fill.SimpleCommands(st.Command) {
		call = strings.TrimPrefix(call, "sudo ")
		if !i.detector.matches(anchorPattern(i.typ.Fallback.Commands), call) {
			st.DropCommand()
			return st
		}
		b.WriteString(call + separator)
	}

	on := i.adaptRunOn(st.RunOn)
	st.Command = b.String()
	on.Manner = i.typ.Fallback.RunOn
	st.SetRunOn(on)
	st.Shell = shellOf(on.Manner)
	return st
}

// canRun reports whether a simple command of a script works in the installation. PowerShell has no required variables,
// so a command that changes something must fail there while it has a blank: PowerShell rejects a word that starts with
// <, and the controller rejects the role @<name>.
func (i DetectedInstallation) canRun(call, script string) bool {
	if i.detector.matches(i.typ.Unsupported, call) {
		return false
	}
	if !i.typ.PowerShell {
		return true
	}
	for _, word := range fill.ShellWords(call) {
		blank := blankVariables(word, script)
		if blank != word && !rejectedBlank().MatchString(blank) {
			return i.detector.set.isReadOnly(call)
		}
	}
	return true
}

var (
	rejectedBlank = textutil.LazyRegexp(`^(?:@|'@')?<`)
	// PowerShell reads @web as a variable, and '#'web as two words.
	misreadWord = textutil.LazyRegexp(`^(?:@|'[^']*'.|"[^"$]*".)`)
	quotedPart  = textutil.LazyRegexp(`'([^']*)'|"([^"]*)"`)
	cmdlet      = textutil.LazyRegexp(`^[A-Z][a-z]+-[A-Z]`)
)

// inPowerShell translates a command for Windows PowerShell 5.1, which has no && and expands ${NAME:?} to nothing. It
// returns "" if there is no translation.
func inPowerShell(command string) string {
	var b strings.Builder
	open := 0 // the number of if blocks that are not yet closed
	for call, separator := range fill.SimpleCommands(withoutVariables(command)) {
		translated, ok := callInPowerShell(call)
		if !ok {
			return ""
		}
		b.WriteString(translated)

		switch before, after, isAnd := strings.Cut(separator, "&&"); {
		case isAnd: // after may have the call operator
			b.WriteString("; if ($?) {\n  " + strings.TrimLeft(after, " \n"))
			open++
		case strings.Contains(before, "|"):
			b.WriteString(separator)
		default:
			b.WriteString(strings.Repeat(" }", open) + separator)
			open = 0
		}
	}
	return b.String()
}

// callInPowerShell writes a simple command on one line, and reports whether its arguments will arrive unchanged.
func callInPowerShell(call string) (string, bool) {
	words := fill.ShellWords(strings.ReplaceAll(call, "\\\n", ""))
	for i, word := range words {
		argument := quotedPart().ReplaceAllString(word, "$1$2")
		// Before 7.3, a program gets neither empty arguments nor double quotes, and no escape suits all versions.
		isLost := argument == "" || strings.Contains(argument, `"`)
		if isLost && !cmdlet().MatchString(call) {
			return "", false
		}
		if misreadWord().MatchString(word) {
			words[i] = fill.ShellQuote(argument)
		}
	}
	return strings.Join(words, " "), !slices.Contains(words, "")
}
