package cmd

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zlog/internal/base/textutil"
)

// helpWidth is the maximum width of help text, in columns.
const helpWidth = 80

// Headings for the groups of flags in help. -h omits the last two groups, which are rarely needed.
const (
	inputGroup     = "Input (PATH is a file, directory, glob or archive; - is standard input)"
	outputGroup    = "Output"
	redactionGroup = "Redaction"
	scriptingGroup = "Scripting"
	storeGroup     = "Log stores (more flags: zlog help stores)"
	rulesGroup     = "Rules and limits"
)

var flagGroups = []string{"", inputGroup, outputGroup, redactionGroup, scriptingGroup, storeGroup, rulesGroup}

// uncommonFlags are the flags that -h omits from the groups that it shows.
var uncommonFlags = []string{
	"brief-size", "color", "date-order", "no-pager", "redact-config", "time", "ziti-version",
}

// groupFlags lists the named flags under a heading in help.
func groupFlags(f *pflag.FlagSet, title string, names ...string) {
	for _, name := range names {
		_ = f.SetAnnotation(name, "heading", []string{title})
	}
}

func flagGroupOf(f *pflag.Flag) string { return strings.Join(f.Annotations["heading"], "") }

// hideFlags omits the named flags from help. They keep working.
func hideFlags(f *pflag.FlagSet, names ...string) {
	for _, name := range names {
		_ = f.MarkHidden(name)
	}
}

// commandGroups lists the commands of "zlog" and "zlog rules" in the order in which help shows them.
var commandGroups = []struct {
	title    string
	commands []string
}{
	{
		"Troubleshoot",
		[]string{
			"diagnose", "collect", "explain", "search", "dial", "timeline", "state", "preflight", "compare", "tui",
			"fleet",
		},
	},
	{"Share", []string{"report", "bundle", "redact", "mcp"}},
	{"Find", []string{"list", "search", "show"}},
	{"Write", []string{"new", "check", "test", "trace"}},
	{"Maintain", []string{"export", "coverage", "drift"}},
}

// rareCommands are for those who maintain a whole pack of rules.
var rareCommands = []string{"coverage", "drift"}

// printHelp prints a command's description, examples and flags. If args contain -h, what is rarely used is omitted.
func (e *env) printHelp(c *cobra.Command, args []string) {
	h := &helpWriter{allFlags: !slices.Contains(args, "-h"), width: min(helpWidth, terminalWidth(e.out))}
	if c.HasParent() {
		e.describeInstallations(c)
		h.commandHelp(c)
	} else {
		h.rootHelp(c)
	}
	_ = e.showText(h.Bytes()) // finalExitCode reports write errors
}

type helpWriter struct {
	bytes.Buffer
	allFlags bool
	width    int
}

func (h *helpWriter) line(format string, args ...any) { fmt.Fprintf(h, format+"\n", args...) }

// paragraphs writes text wrapped to the help width. Indented paragraphs are written unchanged.
func (h *helpWriter) paragraphs(text string) {
	for i, p := range strings.Split(strings.TrimSpace(text), "\n\n") {
		if i > 0 {
			h.line("")
		}
		if strings.HasPrefix(p, " ") {
			h.line("%s", p)
			continue
		}
		for _, l := range textutil.Wrap(p, h.width) {
			h.line("%s", l)
		}
	}
}

const exitStatusHelp = "0 no problems found, 1 problems found, 2 error or unusable input."

func (h *helpWriter) rootHelp(c *cobra.Command) {
	h.paragraphs(c.Long)
	h.line("\nUsage:")
	h.line("  zlog [flags] [PATH...]   Diagnose files, directories, archives or stdin")
	h.line("  zlog COMMAND [flags]")
	h.line("\nExamples:\n%s", c.Example)
	h.commandList(c)
	h.line("")
	h.paragraphs("Exit status: " + exitStatusHelp)
	h.paragraphs(`Run "zlog COMMAND -h" for common flags or "zlog COMMAND --help" for all flags.`)
}

// commandList writes the subcommands of c by group.
func (h *helpWriter) commandList(c *cobra.Command) {
	listed := map[*cobra.Command]bool{}
	group := func(title string, subs []*cobra.Command) {
		for _, sub := range subs {
			if sub == nil || !sub.IsAvailableCommand() || listed[sub] ||
				!h.allFlags && slices.Contains(rareCommands, sub.Name()) {
				continue
			}

			if title != "" {
				h.line("\n%s:", title)
			}
			title = ""
			listed[sub] = true

			name := fmt.Sprintf("  %-11s ", sub.Name())
			for _, l := range textutil.Wrap(sub.Short, h.width-len(name)) {
				h.line("%s%s", name, l)
				name = strings.Repeat(" ", len(name))
			}
		}
	}

	for _, g := range commandGroups {
		var subs []*cobra.Command
		for _, name := range g.commands {
			subs = append(subs, findCommand(c, name))
		}
		group(g.title, subs)
	}

	if len(listed) == 0 {
		group("Commands", c.Commands())
	}
	group("Other", c.Commands())
}

func (h *helpWriter) commandHelp(c *cobra.Command) {
	text := c.Long
	if text == "" {
		text = textutil.Capitalize(c.Short) + "."
	}
	h.paragraphs(text)

	if c.Runnable() {
		h.line("\nUsage: %s", strings.Replace(c.UseLine(), "zlog diagnose", "zlog [diagnose]", 1))
	}
	if c.Example != "" {
		h.line("\nExamples:\n%s", c.Example)
	}
	if c.HasAvailableSubCommands() {
		h.commandList(c)
	}
	h.flagList(c)
}

// flagList writes the flags of c by group.
func (h *helpWriter) flagList(c *cobra.Command) {
	omitted := false
	for _, title := range flagGroups {
		var list []*pflag.Flag
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden && f.Name != "help" && flagGroupOf(f) == title && !isLeftToStoresTopic(c, f) {
				list = append(list, f)
			}
		})
		if !h.allFlags && slices.ContainsFunc(list, isUncommon) {
			omitted = true
			list = slices.DeleteFunc(list, isUncommon)
		}
		if len(list) == 0 {
			continue
		}

		h.line("")
		h.paragraphs(groupHeading(c, title) + ":")
		for _, f := range list {
			h.flag(f)
		}
	}

	if omitted {
		h.line("\nUse --help to list all flags.")
	}
}

// isUncommon reports whether -h omits f.
func isUncommon(f *pflag.Flag) bool {
	group := flagGroupOf(f)
	return group == storeGroup || group == rulesGroup || slices.Contains(uncommonFlags, f.Name)
}

// groupHeading returns the heading of a group of flags in the help of c. It explains PATH only if c takes one.
func groupHeading(c *cobra.Command, title string) string {
	if title == inputGroup && !strings.Contains(c.Use, "PATH") {
		return "Input"
	}
	return cmp.Or(title, "Flags")
}

// isLeftToStoresTopic reports whether the help of c omits f, because f only refines --from.
func isLeftToStoresTopic(c *cobra.Command, f *pflag.Flag) bool {
	return c.Runnable() && flagGroupOf(f) == storeGroup && f.Name != "from" && f.Name != "query"
}

// flag writes a flag's name and its wrapped description in two columns.
func (h *helpWriter) flag(f *pflag.Flag) {
	const column = 25
	value, usage := splitFlagUsage(f)
	name := "      --" + f.Name
	if f.Shorthand != "" {
		name = "  -" + f.Shorthand + ", --" + f.Name
	}
	if value != "" {
		name += " " + value
	}

	for i, l := range textutil.Wrap(usage, h.width-column) {
		switch {
		case i > 0:
			name = ""
		case len(name) > column-2:
			h.line("%s", name)
			name = ""
		}
		h.line("%-*s%s", column, name, l)
	}
}

// splitFlagUsage returns the name of a flag's value and the flag's description. Unlike pflag.UnquoteUsage, it removes a
// leading backquoted name from the description, so "`FILE` the output" yields "FILE" and "the output".
func splitFlagUsage(f *pflag.Flag) (value, usage string) {
	value, usage = pflag.UnquoteUsage(f)
	if strings.HasPrefix(f.Usage, "`"+value+"` ") {
		usage = f.Usage[len(value)+3:]
	}
	return value, usage
}

// helpCommand returns the help command.
func (e *env) helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Show help for a command",
		ValidArgsFunction: func(
			_ *cobra.Command, args []string, typed string,
		) ([]cobra.Completion, cobra.ShellCompDirective) {
			c, _, err := root.Find(args)
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}

			var out []cobra.Completion
			for _, sub := range c.Commands() {
				if !sub.Hidden && strings.HasPrefix(sub.Name(), typed) {
					out = append(out, cobra.CompletionWithDesc(sub.Name(), sub.Short))
				}
			}
			return out, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return unknownCommandError(c, rest[0], "", rest)
			}
			return c.Help()
		},
	}
}

// printMissingInput prints a command's usage line and first examples, and returns errNoInput.
func (e *env) printMissingInput(c *cobra.Command) error {
	examples := strings.Split(c.Example, "\n")
	fmt.Fprintf(e.out, "Usage: %s\n\n%s\n", c.UseLine(), strings.Join(examples[:min(2, len(examples))], "\n"))
	return errNoInput
}

// addFlagErrorHint adds a hint to a flag parsing error: a similar flag name, the expected kind of value, or a pointer
// to --help.
func addFlagErrorHint(c *cobra.Command, err error) error {
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		// Reuse cobra's command suggestions. Two edits would turn any single letter into --tz.
		names := &cobra.Command{SuggestionsMinimumDistance: min(2, len(unknown.GetSpecifiedName())-1)}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden {
				names.AddCommand(&cobra.Command{Use: f.Name, Run: func(*cobra.Command, []string) {}})
			}
		})

		if others := commandsWithFlag(c.Root(), unknown.GetSpecifiedName()); len(others) > 0 && len(others) <= 4 {
			return fmt.Errorf("%w; it is a flag of %s", err, textutil.And(others))
		}
		if near := names.SuggestionsFor(unknown.GetSpecifiedName()); len(near) > 0 {
			return fmt.Errorf("%w; did you mean --%s?", err, near[0])
		}
	}

	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		hints := map[string]string{"int": "a number", "int64": "a number", "duration": "a duration such as 90s or 10m"}
		if invalid.GetFlag().Name == "tz" {
			return fmt.Errorf("--tz %s: %w", invalid.GetValue(), invalid.Unwrap())
		}
		if want := hints[invalid.GetFlag().Value.Type()]; want != "" {
			return fmt.Errorf("--%s %s: want %s", invalid.GetFlag().Name, invalid.GetValue(), want)
		}
	}
	return fmt.Errorf("%w; see %s --help", err, c.CommandPath())
}

// commandsWithFlag returns the commands below parent whose help lists a flag.
func commandsWithFlag(parent *cobra.Command, name string) []string {
	var found []string
	for _, c := range parent.Commands() {
		if f := c.Flags().Lookup(name); f != nil && !f.Hidden && c.IsAvailableCommand() {
			found = append(found, c.CommandPath())
		}
		found = append(found, commandsWithFlag(c, name)...)
	}
	return found
}
