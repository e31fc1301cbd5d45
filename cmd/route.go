package cmd

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zlog/rules/fill"
)

// prependInferredCommand returns args with the command name first, inferring the command if it was omitted: "zlog
// ctrl1.log" runs diagnose, and "zlog 'a line'" runs explain. A command name takes precedence over a file of the same
// name, which can be given as ./state; but see namesOnlyPaths.
func (e *env) prependInferredCommand(root *cobra.Command, args []string) ([]string, error) {
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) { // the last word is incomplete
		if isFlagName := strings.HasPrefix(args[len(args)-1], "-"); isFlagName {
			e.describeInstallations(root)
		}
		stripValueNames(root)
		return e.inferCommandForCompletion(root, args), nil
	}

	longFlag := func(name string) *pflag.Flag {
		for _, c := range root.Commands() {
			if f := c.Flag(name); f != nil {
				return f
			}
		}
		return nil
	}
	shortFlag := findCommand(root, "diagnose").Flags().ShorthandLookup
	at := firstPositional(args, longFlag, shortFlag)
	word := ""
	if at < len(args) {
		word = args[at]
	}

	switch {
	case word == "" && e.wantsHelp(args) && !hasFlagOfDiagnose(root, args):
		return args, nil
	case word == "":
		e.versionIfEmpty = slices.Equal(args, []string{"-v"})
		return append([]string{"diagnose"}, args...), nil
	case word == "search" && namesOnlyPaths(args[at:], longFlag, shortFlag):
		return append([]string{"diagnose"}, args...), nil
	case isCommand(root, word): // move it first, so cobra need not guess which flags take values
		return slices.Concat(args[at:at+1], args[:at], args[at+1:]), nil
	case looksLikePath(word):
		return append([]string{"diagnose"}, args...), nil
	case strings.ContainsAny(word, " \t\n") && findCommand(root, "explain") != nil:
		return append([]string{"explain"}, args...), nil
	}
	return nil, unknownCommandError(root, word, ", and no such file", args)
}

// inferCommandForCompletion inserts the inferred command name into a shell completion request that omits it. The last
// argument is incomplete, so it plays no part in the inference.
func (e *env) inferCommandForCompletion(root *cobra.Command, args []string) []string {
	if len(args) < 3 {
		return args
	}

	typed, err := e.prependInferredCommand(root, args[1:len(args)-1])
	if err != nil || len(typed) != len(args)-1 {
		return args
	}
	return slices.Concat(args[:1], typed, args[len(args)-1:])
}

// stripValueNames removes the backquoted value names from flag descriptions, which cobra passes to the shell verbatim.
func stripValueNames(c *cobra.Command) {
	for _, sub := range c.Commands() {
		stripValueNames(sub)
	}
	c.LocalFlags().VisitAll(func(f *pflag.Flag) { _, f.Usage = splitFlagUsage(f) })
}

// wantsHelp reports whether arguments without a command or path ask for the help or the version.
func (e *env) wantsHelp(args []string) bool {
	if lacksPipedInput(e.in) && (len(args) == 0 || slices.Equal(args, []string{"-v"})) {
		return true
	}
	return slices.ContainsFunc(args, func(a string) bool { return a == "-h" || a == "--help" || a == "--version" })
}

// hasFlagOfDiagnose reports whether arguments that ask for help have a flag that the root command lacks, such as -f.
func hasFlagOfDiagnose(root *cobra.Command, args []string) bool {
	return !slices.Contains(args, "--version") && slices.ContainsFunc(args, func(arg string) bool {
		name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		switch {
		case !strings.HasPrefix(arg, "-") || name == "" || name == "h" || name == "help" || name == "v":
			return false
		case strings.HasPrefix(arg, "--"):
			return root.Flag(name) == nil
		}
		return root.PersistentFlags().ShorthandLookup(name[:1]) == nil
	})
}

// firstPositional returns the index of the first argument that is neither a flag nor a flag's value. An unknown long
// flag is assumed to take a value, so that the error names the flag rather than the word after it.
func firstPositional(args []string, long, short func(string) *pflag.Flag) int {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		var f *pflag.Flag
		switch {
		case arg == "--":
			return i + 1
		case arg == "-" || !strings.HasPrefix(arg, "-"):
			return i
		case strings.Contains(arg, "="):
			continue
		case strings.HasPrefix(arg, "--"):
			f = long(arg[2:])
			if f == nil {
				i++
			}
		default:
			f = short(arg[len(arg)-1:])
			if first := short(arg[1:2]); first != nil && first.NoOptDefVal == "" && len(arg) > 2 { // -ojson
				continue
			}
		}

		if f != nil && f.NoOptDefVal == "" {
			i++
		}
	}
	return len(args)
}

// namesOnlyPaths reports whether every positional argument is an existing path. "zlog search ctrl1.log" diagnosed a
// directory named search before that was a command, and still does.
func namesOnlyPaths(args []string, long, short func(string) *pflag.Flag) bool {
	for at := firstPositional(args, long, short); at < len(args); at = firstPositional(args, long, short) {
		if !pathExists(args[at]) {
			return false
		}
		args = args[at+1:]
	}
	return true
}

func findCommand(root *cobra.Command, name string) *cobra.Command {
	if i := slices.IndexFunc(root.Commands(), func(c *cobra.Command) bool { return c.Name() == name }); i >= 0 {
		return root.Commands()[i]
	}
	return nil
}

func isCommand(root *cobra.Command, word string) bool {
	return word == "help" || word == "completion" || slices.ContainsFunc(root.Commands(), func(c *cobra.Command) bool {
		return !c.IsAdditionalHelpTopicCommand() && (c.Name() == word || c.HasAlias(word))
	})
}

// looksLikePath reports whether word names an existing file, or appears to be meant as a path.
func looksLikePath(word string) bool {
	if _, err := os.Lstat(word); err == nil || word == "-" {
		return true
	}

	// A pasted log line has dots and slashes too.
	isPhrase := strings.ContainsAny(word, " \t\n")
	return !isPhrase && strings.ContainsAny(word, "./*\\")
}

// commandSynonyms maps command names from other tools to the zlog command to suggest.
var commandSynonyms = map[string]string{
	"cat": "zlog", "read": "zlog", "run": "zlog", "scan": "zlog", "parse": "zlog",
	"tail": "zlog -f", "follow": "zlog -f", "watch": "zlog -f", "monitor": "zlog -f",
	"browse": "zlog tui", "view": "zlog tui", "open": "zlog tui", "ui": "zlog tui", "less": "zlog tui",
	"grep": "zlog search", "events": "zlog search", "find": "zlog search", "list": "zlog rules list",
	"export": "zlog report", "html": "zlog report", "ticket": "zlog bundle",
	"anonymize": "zlog redact", "anonymise": "zlog redact", "sanitize": "zlog redact",
}

// unknownCommandError returns an error that suggests a similar command. If there is none, detail is appended to the
// message.
func unknownCommandError(parent *cobra.Command, word, detail string, args []string) error {
	suggestion := commandSynonyms[word]
	if parent.HasParent() || suggestion == "" {
		suggestion = ""
		parent.SuggestionsMinimumDistance = 2
		isFar := func(name string) bool { return !sharesMostLetters(word, name) }
		if near := slices.DeleteFunc(parent.SuggestionsFor(word), isFar); len(near) > 0 {
			suggestion = parent.CommandPath() + " " + near[0]
		}
	}
	if suggestion == "" {
		return fmt.Errorf("unknown command %q%s; see %s --help", word, detail, parent.CommandPath())
	}

	rest := args[slices.Index(args, word)+1:]
	if suggestion == "zlog search" {
		filter := "FILTER"
		if len(rest) > 0 && !pathExists(rest[0]) && !strings.HasPrefix(rest[0], "-") {
			filter, rest = cmp.Or(fill.ShellQuote(rest[0]), filter), rest[1:]
		}
		suggestion += " " + filter
	}
	for _, a := range rest {
		if looksLikePath(a) {
			suggestion += " " + a
		}
	}
	return fmt.Errorf("unknown command %q; did you mean %q?", word, suggestion)
}

// sharesMostLetters reports whether name has more than half of the letters of word. Two edits alone turn a short word
// into almost any other, such as top into mcp.
func sharesMostLetters(word, name string) bool {
	shared := 0
	for _, letter := range strings.ToLower(word) {
		if strings.ContainsRune(name, letter) {
			shared++
		}
	}
	return 2*shared > len(word)
}

// addUsageToArgCountErrors makes the subcommands of parent print their usage line when given the wrong number of
// arguments.
func addUsageToArgCountErrors(parent *cobra.Command) {
	for _, c := range parent.Commands() {
		addUsageToArgCountErrors(c)
		check := c.Args
		if check == nil {
			continue
		}

		c.Args = func(c *cobra.Command, args []string) error {
			switch {
			case check(c, args) == nil:
				return nil
			case c.HasSubCommands():
				return unknownCommandError(c, args[0], "", args)
			case c.Name() == "list" && parent.Name() == "rules":
				return fmt.Errorf("rules list takes no keywords; did you mean %q?",
					"zlog rules search "+strings.Join(args, " "))
			}
			return fmt.Errorf("usage: %s", strings.TrimSuffix(c.UseLine(), " [flags]"))
		}
	}
}
