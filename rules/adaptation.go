package rules

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// An adaptation is a script as it is run in one installation, and what the forms of its actions say about its step.
type adaptation struct {
	set     *Set
	in      DetectedInstallation
	version string

	command string // "" if the script cannot be run there
	needed  bool   // the step applies there
	notes   []string
	aside   string  // the note of a form that has no command
	write   *string // nil if the lines to write stay the same
	expect  string
}

const (
	// hiddenBrace hides the braces of a script while the placeholders of an installation are filled.
	hiddenBrace = "\x00"
	// maxFormDepth ends a cycle of forms that call each other.
	maxFormDepth = 8
)

// These make a placeholder one shell word while a form is searched for calls, and restore it.
var (
	joinPlaceholder  = strings.NewReplacer(" ", "\x01", "|", "\x02")
	splitPlaceholder = strings.NewReplacer("\x01", " ", "\x02", "|")
)

// Command returns a script as it must be run in this installation, or "" if it cannot be run there. If needed is false,
// the whole step does not apply.
func (i DetectedInstallation) Command(script, version string) (command string, needed bool) {
	a := i.adapt(script, version)
	return a.command, a.needed
}

func (i DetectedInstallation) adapt(script, version string) *adaptation {
	a := &adaptation{set: i.detector.set, in: i, version: version, needed: true}

	var chain commandChain
	for simple, after := range fill.SimpleCommands(strings.ReplaceAll(script, "{", hiddenBrace)) {
		command, possible := a.adaptSimple(simple, script)
		if !possible || i.detector.matches(i.typ.Unsupported, after) {
			return a
		}
		chain.add(command, after)
	}
	if chain.Len() == 0 {
		a.needed = script == ""
		return a
	}

	command := fill.Command(i.insertTool(splitPlaceholder.Replace(chain.String())), i.placeholderValue)
	command = strings.ReplaceAll(command, hiddenBrace, "{")
	if i.typ.PowerShell {
		command = inPowerShell(command)
	}
	a.command = i.unit.rename(command)
	return a
}

// adaptSimple returns what replaces one simple command of a script, which is "" if the installation needs nothing.
func (a *adaptation) adaptSimple(simple, script string) (command string, possible bool) {
	if call := a.set.parseCall(simple); call != nil && call.isValid() {
		return a.expandCall(call, 0)
	}
	if replacement, found := a.in.rewritten(simple, a.version); found {
		return replacement, true
	}

	if call := a.set.spelledOutCall(simple); call != nil {
		if form := call.form(a.in, a.version); form != nil && form.Command == call.action.Command {
			return simple, true // as the rule wrote it
		}
		return a.expandCall(call, 0)
	}

	onlyChecksVariables := strings.HasPrefix(simple, `: "$`)
	return simple, onlyChecksVariables || a.in.canRun(strings.ReplaceAll(simple, hiddenBrace, "{"), script)
}

// expandCall returns the form of a call, in which further calls are expanded too.
func (a *adaptation) expandCall(call *actionCall, depth int) (command string, possible bool) {
	form := call.form(a.in, a.version)
	if form == nil || depth > maxFormDepth {
		return "", false
	}
	if form.Omit {
		a.aside = cmp.Or(a.aside, form.Note)
		return "", true
	}
	a.recordTexts(call, form)

	script := fill.ReplacePlaceholders(call.expand(form.Command), func(p, _, _ string) string {
		return joinPlaceholder.Replace(p)
	})
	if !strings.Contains(form.Command, "@") {
		return script, true
	}
	return a.expandCalls(script, depth+1)
}

// expandCalls returns a script with the form of each action that it calls.
func (a *adaptation) expandCalls(script string, depth int) (command string, possible bool) {
	var chain commandChain
	for simple, after := range fill.SimpleCommands(script) {
		if call := a.set.parseCall(simple); call != nil && call.isValid() {
			simple, possible = a.expandCall(call, depth)
			if !possible {
				return "", false
			}
		}
		chain.add(simple, after)
	}
	return chain.String(), true
}

// recordTexts keeps what a form says about the step that calls it.
func (a *adaptation) recordTexts(call *actionCall, form *ActionForm) {
	if form.Note != "" && !slices.Contains(a.notes, form.Note) {
		a.notes = append(a.notes, form.Note)
	}
	a.expect = cmp.Or(a.expect, form.Expect)

	opensOtherFile := call.action.Write != "" && form.Command != call.action.Command
	if opensOtherFile || form.Write != "" {
		lines := strings.ReplaceAll(withoutVariables(call.forFile().insertArgs(form.Write)), hiddenBrace, "{")
		a.write = &lines
	}
}

// forFile returns the call with <name> for each argument that has a shell variable or a line break. A file expands no
// variable, and a second line would be a setting that a log has chosen.
func (c *actionCall) forFile() *actionCall {
	c = copyOf(c)
	c.args = slices.Clone(c.args)
	for i, name := range c.action.Args {
		if i < len(c.args) && strings.ContainsAny(c.args[i], "$\r\n") {
			c.args[i] = fill.BlankFor(name)
		}
	}
	return c
}

// applyTo returns a step with the adapted command and texts.
func (a *adaptation) applyTo(st diagnosis.Step) diagnosis.Step {
	st.Command = a.command
	st.Expect = cmp.Or(a.expect, st.Expect)
	if a.write != nil {
		st.Write = *a.write
	}

	for _, note := range a.notes {
		if !strings.Contains(st.Do, note) {
			st.Do = textutil.AppendSentence(st.Do, note)
		}
	}
	return st
}
