package plan

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/rules"
)

// The edits in this file add values that redaction does not know. They are not in the list of edits, because a command
// applies them only to a result that will not be shared.

// Collected is a result, and the input other than logs that has values for its commands.
type Collected struct {
	Result   *diagnosis.Result
	Rules    *rules.Set
	Evidence *evidence.Report
}

// Fill completes the commands in the result with namespaces, pods and paths.
func (in *Collected) Fill() {
	in.fillPodNames()
	in.fillPaths()
}

// These stand for the input in a zlog command. Redacted output keeps them, because paths are private.
const (
	inputBlank = "<logs>"
	afterBlank = "--after " + inputBlank
)

// Input says how a zlog command reads the input of this run again. Its arguments are quoted for a shell.
type Input struct {
	Arguments string // "" if the input cannot be named
	Note      string // a sentence on what the reader must add to Arguments
	After     string // the arguments that give it to --after
	Transient bool   // it is a pipe or a query, which --after cannot read
}

// NameInput gives d a copy of its steps whose zlog commands read the input.
func NameInput(d *diagnosis.Diagnosis, in Input) {
	steps := d.Remediation[:0:0]
	for _, st := range d.Remediation {
		compared := rules.ReplaceZlogArguments(st.Command, afterBlank, in.After)
		named := rules.ReplaceZlogArguments(st.Command, inputBlank, in.Arguments)
		switch {
		case compared != st.Command && in.Transient:
			if st.Retry == "" {
				continue
			}
			st.Do, st.Command, st.Expect = st.Retry, "", ""
		case in.Arguments == "":
		case compared != st.Command:
			st.Command = compared
		case named != st.Command:
			st.Command, st.Do = named, strings.TrimSpace(st.Do+" "+in.Note)
		}
		steps = append(steps, st)
	}
	diagnosis.NumberSteps(steps)
	d.Remediation = steps
}
