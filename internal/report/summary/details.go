package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// A Section is a titled part of the details of an answer. Its items are not escaped.
type Section struct {
	Kind  Kind
	Title string
	Label string // names one item, in layouts without headings
	Items []Item

	Preface string // what the reader must know before the first item
	Note    string // a sentence that follows the items
}

// Kind says what the items of a section are, which determines their layout.
type Kind string

// The kinds of section. The HTML template refers to their values.
const (
	KindSteps    Kind = "steps"
	KindCommands Kind = "commands" // read-only, and without Text
	KindCauses   Kind = "causes"
	KindList     Kind = "list"
	KindQuotes   Kind = "quotes" // a list with log text, in which backticks do not mark code
	KindProse    Kind = "prose"
	KindLinks    Kind = "links"
)

// An Item is an entry in a section. Any of its fields may be empty.
type Item struct {
	Text      string
	Warning   string // must be shown wherever Command is
	LosesData bool   // Warning must stand out from the others
	Command   string
	Paste     string // Command as it is copied, with its host, versions and warning
	Check     string // a labeled sentence: how to check a cause, or what output to expect
	Write     string // lines to put in a file

	InPowerShell bool // Command is not for a POSIX shell

	diagnosis.Position      // of a step
	Level              int  // how many steps it is a part of
	IsLong             bool // a summary omits its parts
	HeadsChoice        bool // it is no step, but introduces the alternatives that follow
	Index, Successor   int  // in the plan, of the step and of the one to do after it and its parts

	headsBranch bool   // its parts are a Branch
	next        string // the sentence that says where to continue, if it has one
	resumesAt   string // what a sentence calls Successor, such as "step 3"; "" at the end of the plan

	root   diagnosis.Position // of the outermost step that it is a part of, or its own
	digits int                // the width of the highest number at its level

	Label  string // in a section of quotes, the kind or subject of Text
	Source string // with Line, the log record that the item is about
	Line   int
	See    string // a sentence that refers to that record, for layouts that cannot open it
}

// LabeledText returns the text of i with its label and its reference, if it has them.
func (i Item) LabeledText() string { return join(": ", i.Label, join(" ", i.Text, i.See)) }

// Actions returns the whole plan for d, and the commands that confirm its cause.
func Actions(d *diagnosis.Diagnosis) []Section {
	return append(StepList(StepsTitle(d), d.Remediation), Confirmation(d)...)
}

// Confirmation returns a section for the commands that confirm the cause of d, if the plan leaves a need for any.
func Confirmation(d *diagnosis.Diagnosis) []Section {
	confirm := Section{Kind: KindCommands, Title: "To confirm the cause (read-only)"}
	for _, c := range d.Confirm {
		if c.Hidden {
			continue
		}
		command := rules.LayOutCommand(c.Command)
		confirm.add(Item{Command: command, Paste: command, Check: labeled("Expected", c.Expect)})
	}
	return nonEmpty(confirm)
}

// StepList returns a section for steps, if there are any.
func StepList(title string, steps []diagnosis.Step) []Section {
	return nonEmpty(Section{
		Kind: KindSteps, Title: title, Label: "Step", Items: StepItems(steps),
		Preface: Assumption(steps), Note: CommandNote(steps),
	})
}

// Causes returns the possible causes of d or, if the logs establish its cause, the alternatives to that.
func Causes(d *diagnosis.Diagnosis) []Section {
	if d.EstablishedCause() == "" {
		return CauseList("Possible causes, most likely first", d.Alternatives, true)
	}
	return CauseList("Other possible explanations", d.Alternatives, true)
}

// CauseList returns a section for causes, if there are any, optionally with the way to check each.
func CauseList(title string, causes []diagnosis.AlternativeCause, withChecks bool) []Section {
	s := Section{Kind: KindCauses, Title: title, Label: "Possibly"}
	for _, c := range causes {
		item := Item{Text: EnsurePeriod(c.Cause)}
		if withChecks && c.Cause != "" {
			item.Check = labeled("Check", c.Check)
		}
		s.add(item)
	}

	if len(s.Items) == 1 {
		s.Title = strings.Replace(title, "causes", "cause", 1)
	}
	return nonEmpty(s)
}

// Background returns the references of d.
func Background(d *diagnosis.Diagnosis) []Section {
	references := Section{Kind: KindLinks, Title: "References", Label: "See"}
	for _, url := range d.References {
		references.add(Item{Text: url})
	}
	return nonEmpty(references)
}

// DescribeRule names the rule of d, with what it concluded: "quorum-loss (critical, root cause, certain)".
func DescribeRule(d *diagnosis.Diagnosis) string {
	return fmt.Sprintf("%s (%s, %s, %s)", d.Label(), d.Severity, Words(d.Role), d.Confidence)
}

// add appends item unless it is empty.
func (s *Section) add(item Item) {
	if item != (Item{}) {
		s.Items = append(s.Items, item)
	}
}

func nonEmpty(sections ...Section) []Section {
	return slices.DeleteFunc(sections, func(s Section) bool { return len(s.Items) == 0 })
}
