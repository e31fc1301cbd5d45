package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// StepItems lays out a plan for every view. A choice gets one number, and each of its alternatives a letter.
func StepItems(steps []diagnosis.Step) (items []Item) {
	rest := steps
	for n, part := range diagnosis.Numbered(steps) {
		isChoice := part[0].Case != part[len(part)-1].Case
		if isChoice {
			items = append(items, Item{Number: n + 1, Text: choiceHeading(part)})
		}
		alternative := 0
		for i, st := range part {
			item := stepItem(st)
			if item.Continues = i > 0 && part[i-1].Case == st.Case; item.Continues {
				item.Text = continuation(st.WithoutCase(), part[i-1])
			} else if isChoice {
				alternative++
			}
			item.Text += ExplainBlanks(item.Command)
			item.Number, item.Alternative, item.LosesData = n+1, alternative, losesData(rest)
			items, rest = append(items, item), rest[1:]
		}
	}
	return items
}

// Assumption returns the note that follows some steps, about what their commands assume of the installation, or "".
func Assumption(steps []diagnosis.Step) string {
	var notes []string
	if slices.ContainsFunc(steps, assumesPackage) {
		notes = append(notes, "Commands assume the Linux package. Use --installation TYPE to change that.")
	}
	if slices.ContainsFunc(steps, entersNamespace) {
		notes = append(notes, "nsenter reaches the agent's socket, which a 1.x package keeps in a private /tmp.")
	}
	if slices.ContainsFunc(steps, checksVariables) {
		notes = append(notes, `A line that starts with ":" stops its command if a variable is not set.`)
	}
	return strings.Join(notes, " ")
}

func checksVariables(s diagnosis.Step) bool {
	return strings.HasPrefix(rules.LayOutCommand(s.Command), ": ")
}

func assumesPackage(s diagnosis.Step) bool {
	if s.RefersTo != "" { // a reference may have replaced the command that assumed it
		return s.AssumesPackage && strings.Contains(s.Command, "--installation package")
	}
	return s.AssumesPackage
}

func entersNamespace(s diagnosis.Step) bool {
	return strings.Contains(s.Command, "nsenter ") && strings.Contains(s.Command, "ziti agent ")
}

func stepItem(s diagnosis.Step) Item {
	s.Command = rules.LayOutCommand(s.Command)
	return Item{
		Text: EnsurePeriod(s.Instruction()), Warning: EnsurePeriod(s.Danger), Command: s.Command, Paste: s.Paste(),
		Write: s.Write, Check: labeled("Expect", s.Expect), InPowerShell: s.Shell == diagnosis.PowerShell,
	}
}

// ExplainBlanks returns a space and a sentence about <version> and <type>, if the words of a command ask for either.
func ExplainBlanks(words ...string) string {
	command := strings.Join(words, " ")
	needsVersion := strings.Contains(command, "--ziti-version <version>")
	needsType := strings.Contains(command, "--installation <type>")
	switch {
	case needsVersion && needsType:
		return " Replace `<version>` with your OpenZiti version, and `<type>` with package, docker or kubernetes."
	case needsVersion:
		return " Replace `<version>` with your OpenZiti version."
	case needsType:
		return " Replace `<type>` with package, docker or kubernetes."
	}
	return ""
}

func choiceHeading(choice []diagnosis.Step) string {
	if slices.ContainsFunc(choice, diagnosis.Step.IsPreference) {
		return "Choose one:"
	}
	return "Do the first that applies:"
}

// continuation returns the instruction of a further step of an alternative.
func continuation(s, previous diagnosis.Step) string {
	then := "Then "
	switch {
	case s.Versions == previous.Versions:
		s.Versions = ""
	case s.Versions != "" && previous.Versions != "": // it is the same step for other versions
		return EnsurePeriod(s.WithCase(previous.Case).Instruction())
	}
	if s.Location() != "" || s.Versions != "" {
		then = "Then, "
	}
	return EnsurePeriod(then + diagnosis.LowerFirstWord(s.Instruction()))
}

// Letter returns the letter of the alternative that a step belongs to, or "".
func (i Item) Letter() string {
	const letters = 26
	if i.Alternative == 0 {
		return ""
	}
	return string(rune('a' + (i.Alternative-1)%letters))
}

// Margin returns what precedes a step in fixed-width text: "2. ", "   a. ", or as many spaces if it continues the
// previous step. digits is the width of the numbers.
func (i Item) Margin(digits int) string {
	margin := fmt.Sprintf("%*d. ", digits, i.Number)
	if i.Alternative > 0 {
		margin = fmt.Sprintf("%*s%s. ", len(margin), "", i.Letter())
	}
	if i.Continues {
		return fmt.Sprintf("%*s", len(margin), "")
	}
	return margin
}
