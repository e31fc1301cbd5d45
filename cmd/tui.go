package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/watch/loader"
	"zlog/tui"
)

// tuiFlags holds the flags that only the tui command has.
type tuiFlags struct {
	follow, plain, ascii bool
	at, filter           string
}

func tuiCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	flags := &tuiFlags{}
	c := &cobra.Command{
		Use:   "tui [PATH...]",
		Short: "Browse findings and logs interactively",
		Long: `Browse the findings, the logs behind them and the timeline. Press ? for a list of keys.
Logs can be piped in. Without a terminal, the report is printed instead.`,
		Example: `  zlog tui ctrl1.log ctrl2.log ctrl3.log
  zlog tui --follow /var/log/ziti/
  journalctl -f -u ziti-controller -o short-iso | zlog tui`,
	}

	in.register(e, c)
	in.registerDeployment(e, c)
	flags.register(c)
	c.RunE = func(cc *cobra.Command, args []string) error { return e.runTUI(cc, in, flags, args, "") }
	return c
}

func (t *tuiFlags) register(c *cobra.Command) {
	f := c.Flags()
	f.BoolVarP(&t.follow, "follow", "f", false, "keep reading as files grow and rotate")
	f.BoolVar(&t.plain, "plain", false, "use a line-based interface, for screen readers and dumb terminals")
	f.StringVar(&t.at, "at", "", "`FILE:LINE` open the log view at this line")
	f.StringVar(&t.filter, "filter", "", "`TERMS` start with this filter applied")
	f.BoolVar(&t.ascii, "ascii", false, "use only ASCII characters (the default without a UTF-8 locale)")

	groupFlags(f, inputGroup, "follow")
	groupFlags(f, outputGroup, "at", "filter", "plain", "ascii")
}

// errNoTerminal explains why a report is printed instead of starting the TUI.
var errNoTerminal = errors.New("no terminal available for zlog tui; printing the report instead")

// runTUI runs the TUI or, if there is no terminal, prints the text report.
func (e *env) runTUI(
	c *cobra.Command, in *inputFlags, flags *tuiFlags, paths []string, limit diagnosis.Severity,
) error {
	if len(paths) == 0 && in.store.from == "" && lacksPipedInput(e.in) {
		return e.printMissingInput(c)
	}
	if _, _, err := in.timeWindow(); err != nil {
		return err
	}
	if in.store.from != "" && flags.follow {
		return errors.New(
			"tui --follow supports only files and pipes; to follow a log store, use zlog diagnose --follow",
		)
	}

	keys, closeKeyboard, err := e.openKeyboard()
	if err != nil || !isTTY(e.out) {
		closeKeyboard()
		fmt.Fprintf(e.err, "zlog: %v\n", errNoTerminal)
		o, err := e.analyzeAndWarnUnreadable(c, in, paths)
		if err != nil {
			return err
		}

		e.exitCode = exitCodeForReadErrors(o)
		if c.Name() == "diagnose" {
			e.exitCode = exitCode(o, limit)
		}
		return e.writeReports([]output{{format: "text"}}, o.Result)
	}
	defer closeKeyboard()

	ctx, cancel := context.WithCancel(c.Context())
	defer cancel()

	defer keepHeapBelow(170 << 20)() // the budget for a 1 GB log is 300 MB, with the runtime and stacks
	// Two extra threads keep key presses from waiting behind the log readers, because the OS preempts sooner than the
	// Go scheduler. This halves the time from key press to redraw.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + 2))

	var warnings bytes.Buffer // warnings are held until the TUI releases the screen
	quiet := *e
	quiet.err = &warnings
	quiet.state = &runState{} // a signal stops the TUI, not its input
	logs := loader.Start(ctx, quiet.loaderOptions(c, in, flags.follow, paths))

	addedPath := ""
	var saving progress.Tracker
	defer fileio.RemoveUnfinished() // the user may quit while a file is being saved
	opt := tui.Options{
		Updates: logs.Updates(), Log: logs.Log(), Meaning: tui.MeaningFrom(logs.Rules), RuleLines: logs.RuleLines,
		Report: e.writeUnredacted, Kinds: formatsByReadability(),
		WriteTicket: func(t tui.Ticket, w io.Writer) (string, error) {
			return e.writeTicket(progress.With(ctx, &saving), in, logs, t, w)
		},
		TicketPhase: saving.String,
		Load:        func(path string) (*tui.Update, error) { return quiet.loadComparison(ctx, c, *in, path) },
		Args:        reopenArgs(e.args), At: flags.at, Filter: flags.filter, Env: os.Getenv, Dir: ".",
		ASCII: flags.ascii || asciiLocale(), Color: e.enableColorIfWanted(e.out), Width: terminalWidth(e.out),
		Zone: e.zone, DoubtsZone: e.zone != timefmt.UTC && !in.namesDefaultZone(),
	}
	if !in.noIgnore {
		opt.Accept = logs.Accept
		opt.Reanalyze = func() (tui.Update, error) { return logs.Reanalyze(ctx) }
	}
	if in.sample != nil {
		opt.Args = paths
		opt.AfterLastStep = "that was the last step; to see the repair, run zlog demo --repaired --tui"
	} else if len(paths) > 0 && !slices.Contains(paths, "-") {
		opt.Open = func(path string) error {
			addedPath = path
			_, err := os.Stat(path)
			return err
		}
	}

	if flags.plain || os.Getenv("TERM") == "dumb" {
		err = tui.RunPlain(ctx, opt, keys, e.out)
	} else {
		screen, _ := fileOf(e.out)
		err = tui.Run(ctx, opt, keys, screen)
	}

	cancel()
	r, loadErr := logs.Close()
	_, _ = io.Copy(e.err, &warnings)
	if r != nil && slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Error != "" }) {
		e.exitCode = exitError
	}

	if addedPath != "" && err == nil {
		reopened := &tuiFlags{follow: flags.follow, plain: flags.plain, ascii: flags.ascii}
		return e.runTUI(c, in, reopened, append(slices.Clone(paths), addedPath), limit)
	}
	if loadErr != nil && c.Context().Err() == nil && !errors.Is(loadErr, context.Canceled) {
		return loadErr
	}
	return err
}

// loadComparison analyzes the logs at path, for the TUI to compare with the ones it shows.
func (e *env) loadComparison(ctx context.Context, c *cobra.Command, in inputFlags, path string) (*tui.Update, error) {
	if _, err := os.Stat(path); err != nil {
		return nil, err
	}

	in.sample = nil
	a, sources, unopened, err := e.openSources(c, &in, []string{path})
	if err != nil {
		return nil, err
	}
	o, err := a.Analyze(ctx, sources, unopened)
	if err != nil {
		return nil, err
	}
	return &tui.Update{Result: o.Result, Events: o.Timeline()}, nil
}

// reopenArgs returns the arguments that open the same logs again: the command line in typed, without the command name
// and the --tui, --at and --filter flags.
func reopenArgs(typed []string) []string {
	var out []string
	for i := 0; i < len(typed); i++ {
		switch a := typed[i]; {
		case i == 0 && (a == "tui" || a == "diagnose"):
		case a == "--tui", strings.HasPrefix(a, "--at="), strings.HasPrefix(a, "--filter="):
		case a == "--at", a == "--filter":
			i++
		default:
			out = append(out, a)
		}
	}
	return out
}

// openKeyboard returns the source of key presses and a function that closes it: standard input if it is a terminal, and
// otherwise /dev/tty.
func (e *env) openKeyboard() (io.Reader, func(), error) {
	if f, ok := e.in.(*os.File); ok && isTTY(f) {
		return f, func() {}, nil
	}
	f, err := os.OpenFile("/dev/tty", os.O_RDWR, 0)
	if err != nil {
		return nil, func() {}, err
	}
	return f, func() { f.Close() }, nil
}

// writeUnredacted writes r as an unredacted report in the given format.
func (e *env) writeUnredacted(format string, w io.Writer, r *diagnosis.Result) error {
	write := reportWriters[format]
	if write == nil {
		return fmt.Errorf("unknown report format %q; want %s", format, textutil.Or(formatNames()))
	}
	return write(w, report.Page{Result: r}, sharedTextOptions)
}

// formatsByReadability returns the names of the report formats, with those meant for people first.
func formatsByReadability() []string {
	names := formatNames()
	rank := func(name string) int { return strings.Index("text markdown html", name) }
	slices.SortStableFunc(names, func(a, b string) int { return rank(b) - rank(a) })
	return names
}
