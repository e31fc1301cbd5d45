package rules

import (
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
			st.Command, st.Write, st.Expect = "", "", ""
			return st
		}
		b.WriteString(call + separator)
	}
	on := i.adaptRunOn(st.RunOn)
	st.Command, on.Manner = b.String(), i.typ.Fallback.RunOn
	st.SetRunOn(on)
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
	// role matches a word such as @web or '#'web. PowerShell reads the first as a variable, and the second as two words.
	role = textutil.LazyRegexp(`^(?:(@)|'([@#])')(?:'([^']*)'|([^'"]+))$`)
)

// inPowerShell translates a command for Windows PowerShell 5.1, which has no && and expands ${NAME:?} to nothing.
func inPowerShell(command string) string {
	var b strings.Builder
	open := 0 // blocks
	for call, separator := range fill.SimpleCommands(withoutVariables(command)) {
		b.WriteString(quoteRoles(call))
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

func quoteRoles(call string) string {
	var b strings.Builder
	for _, word := range fill.ShellWords(call) {
		space, rest, _ := strings.Cut(call, word)
		b.WriteString(space + role().ReplaceAllString(word, "'$1$2$3$4'"))
		call = rest
	}
	return b.String()
}
