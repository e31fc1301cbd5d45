package report

import (
	"fmt"
	"regexp"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// sections writes each section under its title.
func (tw *termWriter) sections(sections []summary.Section) {
	for _, s := range sections {
		tw.heading(s.Title, "")
		tw.preface(s.Preface)
		if s.Kind == summary.KindSteps {
			tw.plan(s.Items)
		} else {
			tw.sectionItems(s)
		}
		tw.sectionNote(s.Note)
	}
}

// preface writes what precedes the items of a section, unless the previous one has said it.
func (tw *termWriter) preface(text string) {
	if text != "" && text != tw.lastPreface {
		tw.lastPreface = text
		tw.wrapped(indentBy(2), text, plain)
	}
}

// sectionNote writes what follows the items of a section, unless the previous one has said it.
func (tw *termWriter) sectionNote(text string) {
	if text != "" && text != tw.lastNote {
		tw.lastNote = text
		tw.blank()
		tw.wrapped(indentBy(0), text, dim)
	}
}

// sectionItems writes the items of a section that are not steps.
func (tw *termWriter) sectionItems(s summary.Section) {
	for i, item := range s.Items {
		lead := "  - "
		switch s.Kind {
		case summary.KindCommands:
			tw.writeIndentedCommand(2, item.Command)
		case summary.KindCauses:
			lead = fmt.Sprintf("  %d. ", i+1)
			tw.wrapped(span{lead, plain}, item.Text, plain)
		case summary.KindProse:
			tw.wrapped(indentBy(2), item.Text, plain)
		case summary.KindLinks:
			tw.line(indentBy(2), span{item.Text, plain})
		default:
			tw.wrapped(span{lead, plain}, item.LabeledText(), plain)
		}

		if item.Check != "" {
			tw.wrapped(indentBy(len(lead)), item.Check, plain)
		}
	}
}

// plan writes the main path of some steps, and then each branch under its title.
func (tw *termWriter) plan(items []summary.Item) {
	path, branches := summary.SplitBranches(items)
	digits := len(fmt.Sprint(items[len(items)-1].Root().Number))
	tw.steps(path, func(item summary.Item) string { return "  " + item.Margin(digits) })

	for _, branch := range branches {
		tw.blank()
		tw.wrapped(indentBy(2), branch.Title, bold)
		tw.steps(branch.Items, func(item summary.Item) string { return "     " + item.PartMargin() })
	}
}

// steps writes each step after its margin.
func (tw *termWriter) steps(items []summary.Item, margin func(summary.Item) string) {
	defined := map[string]bool{}
	for i, item := range items {
		if i > 0 && leavesAlternative(items[i-1], item) {
			clear(defined) // the reader may have skipped that alternative
		}
		tw.step(margin(item), item, defined)
	}
}

// leavesAlternative reports whether the item that follows previous is outside an alternative or a procedure that
// previous is in.
func leavesAlternative(previous, item summary.Item) bool {
	if item.Level != previous.Level {
		return item.Level < previous.Level
	}
	return previous.Alternative > 0 && !item.Continues
}

// onlyInVerbose completes "(8 steps, ...)" for a procedure that the default output omits.
const onlyInVerbose = "which --verbose shows"

// briefStepList is stepList without the parts of long procedures.
func (tw *termWriter) briefStepList(title string, steps []diagnosis.Step) {
	sections, _ := summary.BriefSteps(title, steps, onlyInVerbose)
	tw.sections(sections)
}

// stepList writes numbered steps under a title.
func (tw *termWriter) stepList(title string, steps []diagnosis.Step) {
	tw.sections(summary.StepList(title, steps))
}

// step writes s with its warning above its command. defined records the shell variables that earlier steps explained.
func (tw *termWriter) step(lead string, s summary.Item, defined map[string]bool) {
	command, definitions := shortenVariables(s.Command, defined)
	instruction := s.Text
	if len(definitions) > 0 {
		instruction += " Set " + textutil.And(definitions) + "."
	}
	if command+s.Write != "" && s.Warning == "" {
		instruction = strings.TrimRight(instruction, ".:") + ":"
	}
	tw.wrapped(span{lead, bold}, instruction, plain)

	if s.Warning != "" {
		color := yellow
		if s.LosesData {
			color = red
		}
		tw.wrapped(indentBy(len(lead)), "Warning: "+s.Warning, color)
	}

	tw.writeIndentedCommand(len(lead)+2, command)
	if command != "" && s.Write != "" {
		tw.wrapped(indentBy(len(lead)), "Write:", plain)
	}
	tw.writeIndentedCommand(len(lead)+2, s.Write)
	if s.Check != "" {
		tw.wrapped(indentBy(len(lead)), s.Check, plain)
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
		line = strings.TrimRight(line, " \r\n")
		if line != "" {
			tw.line(indentBy(indent), span{line, cyan})
		}
	}
}
