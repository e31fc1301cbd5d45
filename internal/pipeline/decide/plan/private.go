package plan

import (
	"fmt"
	"hash/crc32"
	"strings"

	"zlog/internal/base/generic"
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
	IsDemo       bool   // zlog demo prints its steps, because Arguments may not have been saved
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
	for i := range steps {
		steps[i].Mark = markOf(d, steps[i])
		if in.Arguments != "" && !in.Transient && in.SelectsSteps {
			steps[i].PartsCommand = partsCommand(steps, i, in)
		}
	}
	d.Remediation = steps
}

// markOf returns four characters that identify a step of d even if longer logs give it another number. Only the step's
// first sentence counts, because the later ones may ask for a flag that the next run has.
func markOf(d *diagnosis.Diagnosis, st diagnosis.Step) string {
	sentence, _, _ := strings.Cut(st.Do+" ", ". ")
	identity := diagnosis.Unmarked(fmt.Sprint(d.ID, d.Nodes, st.RunOn.Place, sentence))
	return fmt.Sprintf("%04x", uint16(crc32.ChecksumIEEE([]byte(identity))))
}

// partsCommand returns the command that prints steps[i] with its parts, or "" if its number may not select them.
func partsCommand(steps []diagnosis.Step, i int, in Input) string {
	if in.IsDemo { // its logs do not grow, and show their version
		return strings.TrimSpace("zlog demo --step " + steps[i].Number + " " + in.Options)
	}

	command := "zlog --step " + steps[i].Number + diagnosis.MarkSeparator + steps[i].Mark + " "
	if !steps[i].Calls(diagnosis.ShowPlan) {
		return command + in.Options + in.Arguments
	}

	// The version may remove a step, or shorten a procedure to several steps of the plan itself. Only an alternative
	// keeps its number then.
	dependsOnVersion := func(st diagnosis.Step) bool {
		return st.Calls(diagnosis.ShowPlan) || st.Level == 0 && st.Versions != ""
	}
	isAlternative := steps[i].Level == 0 && diagnosis.Positions(steps)[i].Alternative > 0
	if !isAlternative || len(generic.Filter(steps, dependsOnVersion)) > 1 {
		return ""
	}
	return command + versionBlank + " " + in.Options + in.Arguments
}
