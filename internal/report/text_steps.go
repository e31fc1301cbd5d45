package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// stepList writes numbered steps under a title.
func (tw *termWriter) stepList(title string, steps []diagnosis.Step) {
	if len(steps) == 0 {
		return
	}
	tw.heading(title, "")
	defined := map[string]bool{}
	for i := range steps {
		tw.step(fmt.Sprintf("  %*d. ", len(fmt.Sprint(len(steps))), i+1), steps[i:], defined)
	}
}

// step writes the first of steps with its command and warning. defined records the shell variables that earlier steps
// explained.
func (tw *termWriter) step(lead string, steps []diagnosis.Step, defined map[string]bool) {
	s := steps[0]
	command, definitions := shortenVariables(s.Command, defined)
	instruction := summary.EnsurePeriod(s.Instruction())
	if len(definitions) > 0 {
		instruction += " Set " + textutil.And(definitions) + "."
	}
	if command != "" {
		instruction = strings.TrimRight(instruction, ".:") + ":"
	}
	tw.wrapped(span{lead, bold}, instruction, plain)
	tw.writeIndentedCommand(len(lead)+2, command)
	if s.Danger != "" {
		color := yellow
		if summary.LosesData(steps) {
			color = red
		}
		tw.wrapped(indentBy(len(lead)), "Warning: "+summary.EnsurePeriod(s.Danger), color)
	}
}

// requiredVariable matches a shell expansion that fails with a description if the variable is unset.
var requiredVariable = regexp.MustCompile(`\$\{(\w+):\?([^{}]+)\}`)

// shortenVariables turns ${CERT:?the certificate} into ${CERT:?}, which fails just as safely, and returns a
// definition for each variable that is not yet in defined.
func shortenVariables(command string, defined map[string]bool) (short string, definitions []string) {
	for _, m := range requiredVariable.FindAllStringSubmatch(command, -1) {
		if !defined[m[0]] {
			defined[m[0]] = true
			definitions = append(definitions, m[1]+" to "+m[2])
		}
	}
	return requiredVariable.ReplaceAllString(command, "$${$1:?}"), definitions
}

// writeIndentedCommand writes a command of one or more lines without wrapping it.
func (tw *termWriter) writeIndentedCommand(indent int, command string) {
	for line := range strings.Lines(command) {
		if line = strings.TrimSpace(line); line != "" {
			tw.line(indentBy(indent), span{line, cyan})
		}
	}
}

// causeList writes numbered causes under a title, optionally with the way to check each.
func (tw *termWriter) causeList(title string, causes []diagnosis.AlternativeCause, withChecks bool) {
	causes = slices.DeleteFunc(slices.Clone(causes), func(c diagnosis.AlternativeCause) bool { return c.Cause == "" })
	if len(causes) == 0 {
		return
	}
	if len(causes) == 1 {
		title = strings.Replace(title, "causes", "cause", 1)
	}
	tw.heading(title, "")
	for i, c := range causes {
		lead := fmt.Sprintf("  %d. ", i+1)
		tw.wrapped(span{lead, plain}, summary.EnsurePeriod(c.Cause), plain)
		if withChecks && c.Check != "" {
			tw.wrapped(indentBy(len(lead)), "Check: "+summary.EnsurePeriod(c.Check), plain)
		}
	}
}
