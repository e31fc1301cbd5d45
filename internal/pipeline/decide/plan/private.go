package plan

import (
	"slices"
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

// inputVariable stands for the input in a rule's zlog command. Redacted output keeps it, because paths are private.
const inputVariable = `"${LOGS:?the path of these logs}"`

// NameInput gives d a copy of its steps whose zlog commands read the input with arguments. note, which may be empty,
// says what the reader must add to them.
func NameInput(d *diagnosis.Diagnosis, arguments, note string) {
	d.Remediation = slices.Clone(d.Remediation)
	for i := range d.Remediation {
		if step := &d.Remediation[i]; strings.Contains(step.Command, inputVariable) {
			step.Command = strings.ReplaceAll(step.Command, inputVariable, arguments)
			step.Do = strings.TrimSpace(step.Do + " " + note)
		}
	}
}
