// Package cmd implements zlog's command line: flags, help, output handling and exit codes.
package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/input/fileio"
	"zlog/parser"
	"zlog/rules"
)

// The exit codes. After a signal, zlog follows the shell convention of 128 plus the signal number: 130 for Ctrl-C.
const (
	exitOK    = 0 // no findings at or above --fail-on
	exitFound = 1 // problems found
	exitError = 2 // usage error, unusable input or invalid rules
)

// env holds the streams, built-in rules and mutable state of one run of zlog.
type env struct {
	in                io.Reader
	out, err          io.Writer
	pack              fs.FS
	color             string       // the value of --color
	zone              timefmt.Zone // the value of --tz
	knowsLogZone      bool         // --zone names the zone of all logs
	zoneNote          string       // follows the text output; see assumedZoneNote
	exitCode          int
	outputFiles       []outputFile     // existing files that the command will write
	newOutputFiles    []outputFile     // files that it will create
	temp              fileio.TempFiles // removed when the command ends
	pins              parser.Pins      // released then
	state             *runState
	started           time.Time
	noPager           bool
	previewsPipe      bool // show the answer so far while an open pipe pauses
	noColor           bool
	quiet, verbose    bool
	finding           int      // the value of --finding
	readsLogs         bool     // the command's output can contain names and addresses from logs
	inProcess         bool     // the arguments come from an MCP client, and must not select files
	reportShowsErrors bool     // the text report goes to the same place as standard error
	args              []string // the command-line arguments as given
	input             givenInput
	readNothing       bool // the analysis had nothing to work with

	// versionIfEmpty is set for a lone -v, which means --verbose if logs are piped in and --version otherwise.
	versionIfEmpty bool

	installations rules.GivenInstallations // for explain
}

// errAlreadyReported ends a command with exit code 2 after it has printed its own error message.
var errAlreadyReported = errors.New("error already reported")

// Exec runs zlog as the current process, with its arguments and standard streams, and exits.
func Exec(pack fs.FS) {
	if os.Getenv("GOGC") == "" {
		tuneGC()
	}
	os.Exit(Main(os.Args[1:], os.Stdin, os.Stdout, os.Stderr, pack))
}

// Main runs zlog with the given arguments and streams, and returns the exit code. pack holds rules.yaml and
// pack/*/*.yaml.
func Main(args []string, in io.Reader, out, errOut io.Writer, pack fs.FS) int {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	ignoreFileSizeSignal()
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, stopSignals()...)
	defer signal.Stop(signals)

	done := make(chan int, 1)
	e := newEnv(in, out, errOut, pack)
	go func() { done <- e.run(ctx, args) }()

	for {
		select {
		case code := <-done:
			return code
		case sig := <-signals:
			if sig != os.Interrupt || !e.state.paging.Load() {
				return e.handleInterrupt(sig, signals, done, cancel)
			}
		}
	}
}

// newEnv returns an env whose output streams escape terminal control characters. See unwrapEscapingWriter for the
// exceptions.
func newEnv(in io.Reader, out, errOut io.Writer, pack fs.FS) *env {
	return &env{
		in:      in,
		out:     textutil.NewEscapingWriter(&errorTrackingWriter{Writer: out}),
		err:     textutil.NewEscapingWriter(errOut),
		pack:    pack,
		state:   &runState{},
		started: time.Now(),
	}
}

// run executes a command line and returns the exit code. Unlike Main, it does not handle signals.
func (e *env) run(ctx context.Context, args []string) int {
	root := rootCommand(e)
	e.args = args
	defer e.cleanup()

	args, err := e.prependInferredCommand(root, args)
	if err != nil {
		fmt.Fprintf(e.err, "zlog: %v\n", err)
		return exitError
	}

	root.SetArgs(args)
	root.SetIn(e.in)
	root.SetErr(e.err)
	switch err := panics.Catch(func() error { return root.ExecuteContext(ctx) }); {
	case err == nil:
		return e.finalExitCode(e.exitCode)
	case ctx.Err() != nil:
		fmt.Fprintln(e.err, "zlog: interrupted")
	case errors.Is(err, errQueryPrinted):
		return e.finalExitCode(exitOK)
	case errors.Is(err, errAlreadyReported):
	default:
		fmt.Fprintf(e.err, "zlog: %v\n", err)
	}
	return exitError
}

// cleanup removes the command's temporary files.
func (e *env) cleanup() {
	e.temp.RemoveAll()
	e.pins.Release()
}

func rootCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "zlog",
		Short: "Diagnose OpenZiti problems from logs",
		Long:  "Diagnose OpenZiti problems from controller, router and tunneler logs.",
		Example: `  journalctl -u ziti-controller -o short-iso | zlog
  zlog ctrl1.log ctrl2.log ctrl3.log
  zlog explain 'service 5xTq has no terminators'`,
		SilenceUsage:  true,
		SilenceErrors: true,
		Version:       version(),
		PersistentPreRunE: func(*cobra.Command, []string) error {
			return cmp.Or(e.validateColor(), e.validateVerbosity())
		},
		ValidArgsFunction: func(
			_ *cobra.Command, _ []string, typed string,
		) ([]cobra.Completion, cobra.ShellCompDirective) {
			return completePaths("", typed) // in addition to commands: "zlog c" may complete to ctrl1.log
		},
	}

	c.SetVersionTemplate("zlog {{.Version}}\n")
	c.SetFlagErrorFunc(addFlagErrorHint)
	c.SetHelpFunc(e.printHelp)
	c.SetHelpCommand(e.helpCommand(c))

	f := c.PersistentFlags()
	f.StringVar(&e.color, "color", "auto", "`WHEN` use color: auto, always or never")
	f.BoolVar(&e.noPager, "no-pager", false, "do not use a pager")
	f.BoolVar(&e.noColor, "no-color", false, "same as --color never")
	f.StringVar(&e.color, "colour", "auto", "same as --color")
	hideFlags(f, "no-color", "colour")
	groupFlags(f, outputGroup, "color", "no-pager")
	registerFlagCompletions(c, "color", colorModes)

	c.AddCommand(diagnoseCommand(e), tuiCommand(e), timelineCommand(e), stateCommand(e), explainCommand(e),
		dialCommand(e), preflightCommand(e), collectCommand(e), redactCommand(e), reportCommand(e), bundleCommand(e),
		mcpCommand(e), fleetCommand(e), rulesCommand(e), versionCommand(e), storesTopic(), demoCommand(e),
		compareCommand(e), searchCommand(e), manCommand(e))
	c.SetOut(e.out) // before the next line, because the completion command captures the writer
	addCompletionCommand(c)
	addUsageToArgCountErrors(c)
	return c
}

// registerFlagCompletions registers a fixed list of shell completions for a flag.
func registerFlagCompletions(c *cobra.Command, flag string, values []string) {
	_ = c.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

// completePaths returns the files and directories that start with typed, each preceded by prefix. If there are none, it
// leaves completion to the shell.
func completePaths(prefix, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	found, _ := filepath.Glob(typed + "*")
	dir, name := filepath.Split(typed)
	found = slices.DeleteFunc(found,
		func(f string) bool { return name == "" && strings.HasPrefix(filepath.Base(f), ".") })
	if len(found) == 0 {
		return nil, cobra.ShellCompDirectiveDefault
	}

	directive := cobra.ShellCompDirectiveNoFileComp
	for i, f := range found {
		found[i] = prefix + dir + filepath.Base(f) // keep a leading ./ as typed
		if isDir(f) {
			found[i] += string(filepath.Separator)
			directive |= cobra.ShellCompDirectiveNoSpace
		}
	}
	return found, directive
}
