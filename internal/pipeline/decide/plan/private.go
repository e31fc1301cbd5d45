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

// Fill completes the commands in the result with namespaces, pods, containers and paths.
func (in *Collected) Fill() {
	in.fillPodNames()
	in.fillContainerNames()
	in.fillPaths()
}

// sourcesOf returns the sources of a node, if there is one with that name.
func (in *Collected) sourcesOf(node string) []string {
	for _, n := range in.Result.Nodes {
		if n.Name == node {
			return n.Sources
		}
	}
	return nil
}

// runtimeSources returns the sources that a finding quotes, if it is about a message of a runtime or an entrypoint. All
// its steps then concern that pod or container, whereas other findings have steps for other nodes too.
func (in *Collected) runtimeSources(d *diagnosis.Diagnosis) []string {
	if sig := in.Rules.Signature(d.ID); sig == nil || sig.Program != "deployment" {
		return nil
	}

	var sources []string
	for _, e := range d.Evidence {
		sources = append(sources, e.Source)
	}
	return sources
}

// onlyOrigin returns the pod or container from which all the sources were collected, and whether there is one.
func onlyOrigin[T comparable](sources []string, originOf func(source string) (T, bool)) (T, bool) {
	var only, none T
	for _, source := range sources {
		origin, ok := originOf(source)
		if !ok || only != none && origin != only {
			return none, false
		}
		only = origin
	}
	return only, only != none
}

// These stand for the input in a zlog command. Redacted output keeps them, because paths are private.
const (
	inputBlank = "<logs>"
	afterBlank = "--after " + inputBlank
)

// Input says how a zlog command reads the input of this run again. Its arguments are quoted for a shell.
type Input struct {
	Arguments    string // "" if the input cannot be named
	Note         string // a sentence on what the reader must add to Arguments
	After        string // the arguments that give it to --after
	Options      string // the flags that decide the steps, each followed by a space
	SelectsSteps bool   // --step would find the plan that this run prints
	Transient    bool   // it is a pipe or a query, which --after cannot read
}

// NameInput gives d a copy of its steps whose zlog commands read the input.
func NameInput(d *diagnosis.Diagnosis, in Input) {
	steps := d.Remediation[:0:0]
	for _, st := range d.Remediation {
		if in.Arguments != "" && st.Calls(diagnosis.ShowPlan) {
			st.Command = rules.ReplaceZlogArguments(st.Command, inputBlank, in.Options+inputBlank)
		}

		compared := rules.ReplaceZlogArguments(st.Command, afterBlank, in.After)
		named := rules.ReplaceZlogArguments(st.Command, inputBlank, in.Arguments)
		switch {
		case compared != st.Command && in.Transient:
			if st.Retry == "" {
				continue
			}
			st.Do = st.Retry
			st.DropCommand()
		case in.Arguments == "":
		case compared != st.Command:
			st.Command = compared
		case named != st.Command:
			st.Command = named
			st.Do = strings.TrimSpace(st.Do + " " + in.Note)
		}
		steps = append(steps, st)
	}

	diagnosis.NumberSteps(steps)
	if in.Arguments != "" && !in.Transient && in.SelectsSteps {
		for i := range steps {
			steps[i].PartsCommand = "zlog --step " + steps[i].Number + " " + in.Options + in.Arguments
		}
		narrowVersionRequest(steps)
	}
	d.Remediation = steps
}

// narrowVersionRequest makes the command that asks for the version print only the step that needs it. It keeps printing
// the whole plan if several steps need it, or if the version could remove a step and so change the numbers.
func narrowVersionRequest(steps []diagnosis.Step) {
	var waiting []int
	for i, st := range steps {
		if st.Versions != "" && st.Level == 0 {
			return
		}
		if st.Calls(diagnosis.ShowPlan) {
			waiting = append(waiting, i)
		}
	}

	if len(waiting) == 1 && steps[waiting[0]].Level == 0 {
		st := &steps[waiting[0]]
		st.Command = rules.ReplaceZlogArguments(st.Command, "--verbose", "--step "+st.Number)
	}
}
