package cmd

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zlog/tui"
)

// manCommand returns the hidden command that writes the man pages for release packages. The pages are generated from
// the help text, so the two always agree.
func manCommand(e *env) *cobra.Command {
	return &cobra.Command{
		Use:    "man DIR",
		Short:  "Write the man pages to a directory",
		Args:   cobra.ExactArgs(1),
		Hidden: true,
		RunE: func(c *cobra.Command, args []string) error {
			if err := os.MkdirAll(args[0], 0o755); err != nil { //nolint:gosec // man pages are world-readable
				return err
			}
			e.describeInstallations(c.Root())
			return walkManPageCommands(c.Root(), func(c *cobra.Command) error {
				return os.WriteFile(filepath.Join(args[0], manPageName(c)+".1"), manPage(c), 0o644)
			})
		},
	}
}

// walkManPageCommands calls visit for c and for every command below it that has a man page.
func walkManPageCommands(c *cobra.Command, visit func(*cobra.Command) error) error {
	c.InitDefaultHelpFlag()
	if err := visit(c); err != nil {
		return err
	}

	for _, sub := range c.Commands() {
		if !hasManPage(sub) {
			continue
		}
		if err := walkManPageCommands(sub, visit); err != nil {
			return err
		}
	}
	return nil
}

// hasManPage reports whether c is a visible command or a help topic.
func hasManPage(c *cobra.Command) bool {
	return c.IsAvailableCommand() || c.IsAdditionalHelpTopicCommand()
}

func manPageName(c *cobra.Command) string { return strings.ReplaceAll(c.CommandPath(), " ", "-") }

// manPage returns the man page for c as troff source.
func manPage(c *cobra.Command) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, ".TH %s 1 \"%s\" \"zlog %s\"\n",
		escapeTroff(strings.ToUpper(manPageName(c))), manDate(), escapeTroff(version()))
	fmt.Fprintf(&b, ".SH NAME\n%s \\- %s\n", escapeTroff(manPageName(c)), escapeTroff(c.Short))

	b.WriteString(".SH SYNOPSIS\n.nf\n")
	switch {
	case !c.HasParent():
		b.WriteString(escapeTroff(c.CommandPath()) + " [PATH...] [flags]\n")
	case c.Runnable():
		b.WriteString(escapeTroff(c.UseLine()) + "\n")
	case !c.HasAvailableSubCommands():
		fmt.Fprintf(&b, "%s help %s\n", escapeTroff(c.Parent().CommandPath()), escapeTroff(c.Name()))
	}
	if c.HasAvailableSubCommands() {
		b.WriteString(escapeTroff(c.CommandPath()) + " COMMAND\n")
	}
	b.WriteString(".fi\n")

	if c.Long != "" {
		b.WriteString(".SH DESCRIPTION\n")
		for i, paragraph := range strings.Split(c.Long, "\n\n") {
			if i > 0 {
				b.WriteString(".PP\n")
			}
			if strings.HasPrefix(paragraph, " ") {
				fmt.Fprintf(&b, ".nf\n%s\n.fi\n", escapeTroff(paragraph)) // a table or example
			} else {
				b.WriteString(escapeTroff(paragraph) + "\n")
			}
		}
	}

	if c.HasAvailableSubCommands() {
		b.WriteString(".SH COMMANDS\n")
		for _, sub := range c.Commands() {
			if sub.IsAvailableCommand() {
				fmt.Fprintf(&b, ".TP\n\\fB%s\\fR\n%s\n", escapeTroff(sub.Name()), escapeTroff(sub.Short))
			}
		}
	}

	writeManOptions(&b, "OPTIONS", c.NonInheritedFlags())
	writeManOptions(&b, "GLOBAL OPTIONS", c.InheritedFlags())

	if manPageName(c) == "zlog-tui" {
		b.WriteString(".SH KEYS\nA key that starts with \\(ha is typed with Ctrl.\n")
		for _, g := range tui.Help() {
			writeManEntries(&b, ".SS "+g.Title, g.Rows)
		}
	}
	if !c.HasParent() {
		b.WriteString(".SH EXIT STATUS\n" + exitStatusHelp + " After Ctrl-C, the status is 130.\n")
		writeManEntries(&b, ".SH FILES", manFiles)
		writeManEntries(&b, ".SH ENVIRONMENT", manEnvironment)
	}

	if c.Example != "" {
		fmt.Fprintf(&b, ".SH EXAMPLES\n.nf\n%s\n.fi\n", escapeTroff(c.Example))
	}

	var also []string
	see := func(c *cobra.Command) { also = append(also, ".BR "+escapeTroff(manPageName(c))+" (1)") }
	if c.HasParent() {
		see(c.Parent())
	}
	for _, sub := range c.Commands() {
		if hasManPage(sub) {
			see(sub)
		}
	}
	if len(also) > 0 {
		b.WriteString(".SH SEE ALSO\n" + strings.Join(also, ",\n") + "\n")
	}
	return b.Bytes()
}

// writeManOptions writes a man page section that lists the visible flags.
func writeManOptions(b *bytes.Buffer, title string, flags *pflag.FlagSet) {
	if !flags.HasAvailableFlags() {
		return
	}

	b.WriteString(".SH " + title + "\n")
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}

		short := ""
		if f.Shorthand != "" {
			short = "-" + f.Shorthand + ", "
		}
		value, usage := splitFlagUsage(f)
		isZero := slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue)
		if !isZero && !strings.Contains(usage, "(default") {
			usage += " (default " + f.DefValue + ")"
		}

		fmt.Fprintf(b, ".TP\n\\fB%s\\fR", escapeTroff(short+"--"+f.Name))
		if value != "" {
			fmt.Fprintf(b, " \\fI%s\\fR", escapeTroff(value))
		}
		fmt.Fprintf(b, "\n%s\n", escapeTroff(usage))
	})
}

// manFiles and manEnvironment are the FILES and ENVIRONMENT sections of zlog(1).
var (
	manFiles = [][2]string{
		{"/etc/zlog/rules.d/*.yaml", "System-wide rules."},
		{"$XDG_CONFIG_HOME/zlog/rules.d/*.yaml", "Per-user rules. XDG_CONFIG_HOME defaults to ~/.config."},
		{"./zlog.rules.yaml", "Rules for the current directory. Reports list any findings that they hide."},
		{"./.zlogignore", "IDs of accepted findings, one per line."},
	}
	manEnvironment = [][2]string{
		{"ZLOG_PAGER, PAGER", "The pager for long output (default less). An empty value or cat disables paging."},
		{"LESS", "Options for less (default FRX)."},
		{"NO_COLOR, CLICOLOR, CLICOLOR_FORCE, TERM", "Control color when --color is auto."},
		{"LC_ALL, LC_CTYPE, LANG", "With a locale that is not UTF-8, zlog prints ASCII symbols."},
		{"SUDO_USER, SUDO_UID, SUDO_GID",
			"Under sudo, zlog collect gives the archive to this user and tries their ziti login."},
		{"ZLOG_FROM, ZLOG_QUERY", "The log store and query to use if there is no other input."},
		{"ZLOG_STORE_TOKEN, ZLOG_STORE_API_KEY, ZLOG_STORE_USER, ZLOG_STORE_PASSWORD", "Log store credentials."},
		{"HTTPS_PROXY, HTTP_PROXY, NO_PROXY", "Proxy settings for the log store."},
		{"XDG_CONFIG_HOME, HOME", "The location of per-user rules."},
		{"ZLOG_COMPLETE_REST", "Set by the completion scripts to the part of the command line after the cursor."},
		{"TMUX", "If set, the TUI copies text to the clipboard through tmux."},
		{"TMPDIR", "The directory for temporary files, such as buffered standard input."},
	}
)

func writeManEntries(b *bytes.Buffer, heading string, list [][2]string) {
	b.WriteString(heading + "\n")
	for _, e := range list {
		fmt.Fprintf(b, ".TP\n\\fB%s\\fR\n%s\n", escapeTroff(e[0]), escapeTroff(e[1]))
	}
}

// manDate returns the date for the man pages: SOURCE_DATE_EPOCH, for reproducible builds, or else the date of the
// commit.
func manDate() string {
	if n, err := strconv.ParseInt(os.Getenv("SOURCE_DATE_EPOCH"), 10, 64); err == nil {
		return time.Unix(n, 0).UTC().Format(time.DateOnly)
	}
	day, _, _ := strings.Cut(thisBuild().Time, "T")
	return day
}

// escapeTroff escapes s so that troff does not interpret any of it as a request or escape sequence.
func escapeTroff(s string) string {
	s = strings.NewReplacer("\t", "        ", `\`, `\e`, "-", `\-`, "'", `\(aq`, "`", `\(ga`, "^", `\(ha`, "~", `\(ti`,
		"←", `\(<-`, "→", `\(->`, "↑", `\(ua`, "↓", `\(da`).Replace(s)

	lines := strings.Split(s, "\n")
	for i, l := range lines {
		if strings.HasPrefix(l, ".") {
			lines[i] = `\&` + l
		}
	}
	return strings.Join(lines, "\n")
}
