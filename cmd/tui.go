package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/report"
	"zlog/tui"
)

// screenFlags are what only the screen takes.
type screenFlags struct {
	follow, plain, noMouse, ascii bool
	at, filter                    string
}

func tuiCommand(e *env) *cobra.Command {
	in, sf := &input{}, &screenFlags{}
	c := &cobra.Command{
		Use:   "tui [PATH…]",
		Short: "browse the answer and the logs",
		Long: `Show the answer on the terminal and walk from it to the lines, the timeline and the nodes. Logs may be piped in: keys
still come from the terminal. ? lists the keys. Without a terminal the report is printed instead.`,
		Example: `  zlog tui ctrl1.log ctrl2.log ctrl3.log
  zlog tui --follow /var/log/ziti/
  journalctl -f -u ziti-controller -o cat | zlog tui`,
	}
	in.flags(e, c)
	sf.flags(c)
	c.RunE = func(cc *cobra.Command, args []string) error { return e.screen(cc, in, sf, args, "") }
	return c
}

func (sf *screenFlags) flags(c *cobra.Command) {
	f := c.Flags()
	f.BoolVarP(&sf.follow, "follow", "f", false, "keep reading as files grow and rotate")
	f.BoolVar(&sf.plain, "plain", false, "line by line, for screen readers and plain terminals")
	f.BoolVar(&sf.noMouse, "no-mouse", false, "leave the mouse to the terminal, as F2 does")
	_ = f.MarkHidden("no-mouse") // it is so from the start
	f.StringVar(&sf.at, "at", "", "`FILE:LINE` begin at this line")
	f.StringVar(&sf.filter, "filter", "", "`TERMS` begin with this filter")
	f.BoolVar(&sf.ascii, "ascii", false, "draw with ASCII alone, as without a UTF-8 locale")
	heading(f, forReading, "follow")
	heading(f, forShowing, "at", "filter", "plain", "ascii")
}

// errNoTerminal says why a report is printed instead.
var errNoTerminal = errors.New("no terminal: here is the report; zlog tui needs one to read keys from")

// screen shows the answer on the terminal, or prints the report where there is none.
func (e *env) screen(c *cobra.Command, in *input, sf *screenFlags, paths []string, limit diagnosis.Severity) error {
	if len(paths) == 0 && in.store.from == "" && isTerminal(e.in) {
		return e.noInput(c)
	}
	for flag, v := range map[string]string{"since": in.since, "until": in.until} {
		if _, err := analysis.ParseWhen(v); err != nil {
			return fmt.Errorf("--%s %w", flag, err)
		}
	}
	if in.store.from != "" && sf.follow {
		return errors.New("tui --follow reads files and pipes; from a store, see zlog diagnose --follow")
	}
	keys, done, err := e.keyboard()
	if err != nil || !isTTY(e.out) {
		done()
		fmt.Fprintf(e.err, "zlog: %v\n", errNoTerminal)
		o, err := e.diagnose(c, in, paths)
		if err != nil {
			return err
		}
		if e.code = troubleOnly(o); c.Name() == "diagnose" {
			e.code = exitCode(o, limit)
		}
		return e.writeReports([]output{{kind: "text"}}, o.Result, report.TextOptions{})
	}
	defer done()
	ctx, cancel := context.WithCancel(c.Context())
	defer cancel()
	// 300 MB is what the screen may take for a log of 1 GB; the rest is the runtime's, and stacks.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(204 << 20))
	// Two threads more than there are processors, so that a key need not wait until those that read the logs are
	// interrupted: the system shares the processors out sooner than the runtime. It halves the time from key to paint.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + 2))
	var said bytes.Buffer // what would be lost behind the screen
	quiet := *e
	quiet.err, quiet.running = &said, &running{} // a signal ends the screen, not what it reads
	l := newLoader(&quiet, c, in, sf.follow, paths)
	more := ""
	opt := tui.Options{Updates: l.updates, Log: l.index, Meaning: l.meaning, RuleLines: l.ruleLines, Report: e.reportAs, Kinds: kindsForPeople(),
		Load: func(path string) (*tui.Update, error) { return quiet.other(ctx, c, *in, path) }, Args: reopening(e.typed), At: sf.at, Filter: sf.filter,
		Env: os.Getenv, Dir: ".", Rest: 60 * time.Millisecond, ASCII: sf.ascii || plainSigns(), Color: e.colored(e.out), Width: columns(e.out)}
	opt.Redacted = func(kind string, w io.Writer, r *diagnosis.Result) error { return l.redactedReport(ctx, kind, w, r) }
	if !in.noIgnore {
		opt.Accept = l.taken.accept
	}
	if len(paths) > 0 && !slices.Contains(paths, "-") {
		opt.Open = func(path string) error {
			more = path
			_, err := os.Stat(path)
			return err
		}
	}
	l.start(ctx)
	if sf.plain || os.Getenv("TERM") == "dumb" {
		err = tui.Plain(ctx, opt, keys, e.out)
	} else {
		screen, _ := fileOf(e.out)
		err = tui.Run(ctx, opt, keys, screen)
	}
	cancel()
	l.close()
	_, _ = io.Copy(e.err, &said)
	if r := l.now.Result; r != nil && slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Error != "" }) {
		e.code = exitTrouble
	}
	if more != "" && err == nil {
		return e.screen(c, in, &screenFlags{follow: sf.follow, plain: sf.plain, ascii: sf.ascii}, append(slices.Clone(paths), more), limit)
	}
	if l.err != nil && c.Context().Err() == nil && !errors.Is(l.err, context.Canceled) {
		return l.err
	}
	return err
}

// other reads other logs, for the screen to put them beside those that it shows.
func (e *env) other(ctx context.Context, c *cobra.Command, in input, path string) (*tui.Update, error) {
	if _, err := os.Stat(path); err != nil {
		return nil, err
	}
	a, sources, bad, err := e.open(c, &in, []string{path})
	if err != nil {
		return nil, err
	}
	o, err := a.Read(ctx, sources, bad)
	if err != nil {
		return nil, err
	}
	return &tui.Update{Result: o.Result, Story: o.Story.Moments()}, nil
}

// reopening gives the arguments with which the same logs are opened again.
func reopening(typed []string) []string {
	var out []string
	for i := 0; i < len(typed); i++ {
		switch a := typed[i]; {
		case a == "tui" && i == 0, a == "diagnose" && i == 0, a == "--tui", strings.HasPrefix(a, "--at="), strings.HasPrefix(a, "--filter="):
		case a == "--at", a == "--filter":
			i++
		default:
			out = append(out, a)
		}
	}
	return out
}

// keyboard gives where keys come from: standard input if that is the terminal, else the terminal itself.
func (e *env) keyboard() (io.Reader, func(), error) {
	if f, ok := e.in.(*os.File); ok && isTTY(f) {
		return f, func() {}, nil
	}
	f, err := os.OpenFile("/dev/tty", os.O_RDWR, 0)
	if err != nil {
		return nil, func() {}, err
	}
	return f, func() { f.Close() }, nil
}

// reportAs writes a report of a kind.
func (e *env) reportAs(kind string, w io.Writer, r *diagnosis.Result) error {
	write := kinds[kind]
	if write == nil {
		return fmt.Errorf("unknown report format %q; want %s", kind, list(kindNames()))
	}
	return write(w, report.Page{Result: r}, sharedText)
}

// kindsForPeople gives the kinds of report, the one that people read best first.
func kindsForPeople() []string {
	names := kindNames()
	rank := func(name string) int { return strings.Index("text markdown html", name) }
	slices.SortStableFunc(names, func(a, b string) int { return rank(b) - rank(a) })
	return names
}
