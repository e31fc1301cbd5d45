package rules

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// An Action is something that steps do in a different way in each type of installation, such as restarting a process.
// A command calls it as "@restart ziti-router". A command that may contain such calls is a script. An action without a
// Command adds nothing to a step, except where one of its forms fits.
type Action struct {
	Name    string       `yaml:"name"`
	Args    []string     `yaml:"args"`    // if the last starts with "...", it takes all remaining words
	Command string       `yaml:"command"` // for the Linux packages, and for an unknown installation
	Also    []string     `yaml:"also"`    // the other installation types in which Command works
	Forms   []ActionForm `yaml:"forms"`   // the first that fits is used
	Warning string       `yaml:"warning"` // a sentence that is added to the warning of every step that calls it
	Write   string       `yaml:"write"`   // the lines to put in the file that Command opens
	ByName  bool         `yaml:"by-name"` // Command has other uses too, so writing it out is not a call

	Does        string `yaml:"does"`        // a key of commandKindsByName; by default, what the programs in Command do
	Subcommands Terms  `yaml:"subcommands"` // per first argument, what the action also does
}

// An ActionForm is the command of an action in one type of installation.
type ActionForm struct {
	In        string `yaml:"in"`
	First     string `yaml:"first"`     // it fits only this first argument
	Versions  string `yaml:"versions"`  // it fits only these OpenZiti versions
	Clustered bool   `yaml:"clustered"` // it fits only a controller that runs Raft
	Input     bool   `yaml:"input"`     // it fits only a call that reads a file with <
	Unknown   string `yaml:"unknown"`   // it fits only if the log does not give this name, such as deployment
	Command   string `yaml:"command"`   // may call other actions; empty if the action is not possible there
	Omit      bool   `yaml:"omit"`      // no command is needed there
	Note      string `yaml:"note"`      // a sentence to add to the step
	Write     string `yaml:"write"`     // replaces the lines to write
	Expect    string `yaml:"expect"`    // replaces the expected result
}

// PackageInstallation is the installation type for which commands are written.
const PackageInstallation = "package"

// addActions adds the actions of one rule file. They replace earlier ones with the same names.
func (s *Set) addActions(d *decoder, root *yaml.Node, more []Action) {
	for _, a := range more {
		if !IsID(a.Name) || a.Command == "" && len(a.Forms) == 0 {
			d.fail(mappingValue(root, "actions"), "action %q needs a name in lowercase and a command", a.Name)
		}

		for _, does := range append(a.Subcommands.values(), a.Does) {
			if does != "" && commandKindsByName[does] == 0 {
				d.fail(mappingValue(root, "actions"), "action %q: invalid does %q; use %s",
					a.Name, does, textutil.Or(textutil.SortedKeys(commandKindsByName)))
			}
		}

		hasSameName := func(o Action) bool { return o.Name == a.Name }
		if i := slices.IndexFunc(s.actions, hasSameName); i >= 0 { // the steps that call it still have the same aim
			s.redefinesAdvice = true
			a.Does = cmp.Or(a.Does, s.actions[i].Does)
			a.Subcommands = append(a.Subcommands, s.actions[i].Subcommands...)
		}
		s.actions = append(slices.DeleteFunc(s.actions, hasSameName), a)
	}
}

// Actions returns all actions.
func (s *Set) Actions() []Action { return s.actions }

// An actionCall is a simple command that calls an action.
type actionCall struct {
	name     string
	action   *Action  // nil if there is none with that name
	args     []string // as shell words, with their quotes
	redirect string   // such as " > out.log"
}

// parseCall returns the call in a simple command, or nil if it does not start with @.
func (s *Set) parseCall(command string) *actionCall {
	if !strings.Contains(command, "@") {
		return nil
	}

	words := fill.ShellWords(command)
	if len(words) == 0 || words[0][0] != '@' {
		return nil
	}

	call := &actionCall{name: words[0][1:], args: words[1:]}
	if i := slices.IndexFunc(call.args, func(w string) bool { return w[0] == '>' }); i >= 0 {
		call.redirect = " " + strings.Join(call.args[i:], " ")
		call.args = call.args[:i]
	}

	if i := slices.IndexFunc(s.actions, func(a Action) bool { return a.Name == call.name }); i >= 0 {
		call.action = &s.actions[i]
	}
	return call
}

// isValid reports whether the action exists and has the right number of arguments.
func (c *actionCall) isValid() bool {
	if c.action == nil {
		return false
	}

	want := c.action.Args
	if isVariadic := len(want) > 0 && strings.HasPrefix(want[len(want)-1], "..."); isVariadic {
		return len(c.args) >= len(want)
	}
	return len(c.args) == len(want)
}

const mergeStderr = " 2>&1"

var toRFC3339 = strings.NewReplacer(` UTC`, `:00Z`, " ", "T")

// expand returns a command of the action with the call's arguments and redirection.
func (c *actionCall) expand(form string) string {
	form, merges := strings.CutSuffix(form, mergeStderr) // it must follow the redirection
	command := c.insertArgs(form) + c.redirect
	if merges {
		command += mergeStderr
	}
	return command
}

// insertArgs returns a text of the action with the arguments inserted. Other placeholders remain.
func (c *actionCall) insertArgs(text string) string {
	return fill.ReplacePlaceholders(text, func(p, name, _ string) string {
		name, form, _ := strings.Cut(name, ".")
		if i := slices.Index(c.action.Args, "..."+name); i >= 0 {
			return strings.ReplaceAll(strings.Join(c.args[i:], " "), "\\\n ", "\\\n  ") // indent a continued line
		}

		if i := slices.Index(c.action.Args, name); i >= 0 {
			return cmp.Or(argumentAs(form, c.args[i]), p)
		}
		return p
	})
}

var ipAddress = textutil.LazyRegexp(`^(?:\d+(?:\.\d+){3}|[\da-fA-F]*:[\da-fA-F:.]+)$`)

// argumentAs returns an argument in the form that follows its name, as in {host.bracketed}, or "" for an unknown form.
func argumentAs(form, arg string) string {
	switch form {
	case "":
		return arg
	case "rfc3339":
		if strings.Contains(arg, " UTC") {
			return toRFC3339.Replace(arg)
		}
		return arg
	case "bracketed": // for a host that precedes a port
		if ipAddress().MatchString(arg) && strings.Contains(arg, ":") {
			return "'[" + arg + "]'"
		}
		return arg
	case "san-type": // as in openssl's -verify_ip and -verify_hostname
		if ipAddress().MatchString(arg) {
			return "ip"
		}
		return "hostname"
	}
	return ""
}

// form returns the command of the action for an installation, or nil if it has none.
func (c *actionCall) form(in DetectedInstallation, version string) *ActionForm {
	for i := range c.action.Forms {
		f := &c.action.Forms[i]
		if !f.fits(c.args, in, version) {
			continue
		}
		if isImpossible := f.Command == "" && !f.Omit; isImpossible {
			return nil
		}
		return f
	}

	if c.action.Command == "" {
		return &ActionForm{Omit: true}
	}
	if in.ID() == "" || in.ID() == PackageInstallation || slices.Contains(c.action.Also, in.ID()) {
		return &ActionForm{Command: c.action.Command}
	}
	return nil
}

// fits reports whether the form is meant for a call with these arguments, in an installation of an OpenZiti version.
func (f *ActionForm) fits(args []string, in DetectedInstallation, version string) bool {
	if in.ID() == "" || f.In != in.ID() {
		return false
	}
	if f.First != "" && slices.Index(args, f.First) != 0 {
		return false
	}
	if f.Clustered && !in.Clustered {
		return false
	}
	if f.Input && !slices.ContainsFunc(args, func(word string) bool { return strings.HasPrefix(word, "<") }) {
		return false
	}
	return in.placeholderValue(f.Unknown) == "" && fitsKnownVersion(f.Versions, version)
}

// fitsKnownVersion reports whether versions is empty, or contains a version that is known.
func fitsKnownVersion(versions, version string) bool {
	r, _ := ParseVersionRange(versions)
	return versions == "" || version != "" && r.Contains(version)
}

// DefaultCommand returns a script as it is run where the installation is unknown.
func (s *Set) DefaultCommand(script string) string {
	if !strings.Contains(script, "@") {
		return script
	}

	unknown := adaptation{set: s}
	command, _ := unknown.expandCalls(strings.ReplaceAll(script, "{", hiddenBrace), 0)
	return strings.ReplaceAll(splitPlaceholder.Replace(command), hiddenBrace, "{")
}

// A commandChain joins simple commands, some of which may be omitted.
type commandChain struct {
	strings.Builder
	pending string // the separator after the last command
}

// add appends a command, unless it is empty. after separates it from the next.
func (c *commandChain) add(command, after string) {
	if command != "" {
		c.WriteString(c.pending + command)
		c.pending = after
	}
}

// addActionTexts adds to an unfilled step the warnings and the lines to write of the actions that it calls.
func (s *Set) addActionTexts(st *diagnosis.Step) {
	if !strings.Contains(st.Command, "@") {
		return
	}

	for command := range fill.SimpleCommands(fill.WithoutPlaceholders(st.Command)) {
		if call := s.parseCall(command); call != nil && call.isValid() {
			st.AddWarning(call.action.Warning)
			st.Write = cmp.Or(st.Write, call.insertArgs(call.action.Write))
		}
	}
}

// checkCalls reports the calls in a script that name no action or have the wrong arguments.
func (c *checker) checkCalls(p position, id, script string) {
	if !strings.Contains(script, "@") {
		return
	}

	for command := range fill.SimpleCommands(fill.WithoutPlaceholders(script)) {
		switch call := c.set.parseCall(command); {
		case call == nil || call.isValid():
		case call.action == nil:
			names := map[string]bool{}
			for _, a := range c.set.actions {
				names[a.Name] = true
			}
			c.fail(p, id, "unknown action @%s%s", call.name, didYouMean(call.name, names))
		default:
			c.fail(p, id, "wrong arguments for @%s; it takes %v", call.name, call.action.Args)
		}
	}
}
