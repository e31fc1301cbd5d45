package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/report/prometheus"
	"zlog/internal/watch/follow"
	"zlog/parser"
)

// followFlags are the flags of diagnose --follow.
type followFlags struct {
	enabled   bool
	stateFile string
	onFinding string
	timeout   time.Duration
	settle    time.Duration
}

func (ff *followFlags) register(c *cobra.Command) {
	f := c.Flags()
	f.BoolVarP(&ff.enabled, "follow", "f", false, "keep reading; Ctrl-C prints the report")
	f.StringVar(&ff.onFinding, "on-finding", "", "`CMD` with -f: run CMD for each event, with JSON on stdin")
	f.StringVar(&ff.stateFile, "resume", "", "`FILE` with -f: save progress in FILE and resume from it")
	f.DurationVar(&ff.timeout, "on-finding-timeout", 30*time.Second,
		"`TIME` with -f: timeout for the --on-finding command (default 30s)")
	f.DurationVar(&ff.settle, "settle", time.Millisecond, "with -f: how long to wait for related lines in other logs")

	hideFlags(f, "settle")
	groupFlags(f, inputGroup, "follow")
	groupFlags(f, scriptingGroup, "on-finding", "resume")
	groupFlags(f, rulesGroup, "on-finding-timeout")
}

// validate rejects flags that have no effect without --follow.
func (ff *followFlags) validate(c *cobra.Command) error {
	for _, name := range []string{"resume", "on-finding", "on-finding-timeout", "settle"} {
		if !ff.enabled && c.Flags().Changed(name) {
			return fmt.Errorf("--%s requires --follow", name)
		}
	}
	return nil
}

// runFollow runs diagnose --follow.
func (e *env) runFollow(
	c *cobra.Command, in *inputFlags, flags *followFlags, paths []string,
	outs []output, limit diagnosis.Severity,
) error {
	paths, err := e.inputPaths(c, in, paths)
	if err != nil {
		return err
	}

	ctx := c.Context()
	cfg, err := e.followConfig(ctx, in, flags, paths)
	if err != nil {
		return err
	}
	e.setFollowOutputs(cfg, outs)

	if flags.stateFile != "" {
		release, err := fileio.Claim(flags.stateFile)
		if err != nil {
			return fmt.Errorf("--resume: %w", err)
		}
		defer release()
	}

	e.state.slowShutdown.Store(true) // before any input is open, so that a signal never cuts off saving the state
	session, err := follow.NewSession(ctx, *cfg)
	if err != nil {
		return err
	}
	defer session.Close(ctx) // after the report, so that a slow hook does not delay it
	e.noPager = true

	outcome, printErr := session.Run(ctx)
	e.exitCode = exitCode(outcome, limit)
	e.input = newGivenInput(c, in, paths)
	e.readNothing = readNothing(outcome.Result)
	if ctx.Err() != nil && isTTY(e.out) {
		fmt.Fprintln(e.out) // end the line on which the terminal echoed ^C
	}

	var errs []error
	if !errors.Is(printErr, syscall.EPIPE) {
		errs = append(errs, printErr)
	}
	for _, out := range outs {
		switch {
		case out.file == "" && printErr != nil:
		case out == output{format: "json"}:
			end := map[string]any{"event": "end", "report": outcome.Result.WithDisplayText()}
			errs = append(errs, report.EncodeJSON(e.out, end, ""))
		default:
			errs = append(errs, e.writeReports([]output{out}, outcome.Result))
		}
	}
	return errors.Join(errs...)
}

// followConfig validates the flags and returns the input side of a session's configuration.
func (e *env) followConfig(
	ctx context.Context, in *inputFlags, flags *followFlags, paths []string,
) (*follow.Config, error) {
	switch {
	case in.store.from != "" && in.until != "":
		return nil, errors.New("--until cannot be used when following a log store")
	case in.limits.Log > 0:
		return nil, errors.New("--max-log cannot be used with --follow")
	}
	if err := in.rejectNodeZones("--follow"); err != nil {
		return nil, err
	}

	e.registerOutput("--resume", flags.stateFile)
	sources, _ := parser.Expand(paths, e.in, in.limits)
	if _, err := e.guardLogsAndDropOwnOutput(sources); err != nil {
		if logsMayAppear := errors.As(err, new(noLogsError)) && slices.ContainsFunc(paths, isDir); !logsMayAppear {
			return nil, err
		}
	}

	a, err := e.newAnalyzer(in)
	if err != nil {
		return nil, err
	}
	if !a.Until.IsAbsolute() {
		return nil, errors.New("--until must include a date when used with --follow")
	}

	cfg := &follow.Config{
		Analysis:  a,
		Paths:     paths,
		Stdin:     e.in,
		StateFile: flags.stateFile,
		Settle:    flags.settle,
		Warn:      e.warn,
	}
	if flags.onFinding != "" {
		if cfg.Hook, err = follow.NewHook(flags.onFinding, flags.timeout); err != nil {
			return nil, fmt.Errorf("--on-finding: %w", err)
		}
	}
	if in.store.from != "" {
		if cfg.Store, err = e.storeQuery(ctx, &in.store, a, nil); err != nil {
			return nil, err
		}
		if in.store.explain {
			return nil, e.explainQuery(cfg.Store)
		}
	}
	return cfg, nil
}

// setFollowOutputs connects a session to standard output and to the metrics files.
func (e *env) setFollowOutputs(cfg *follow.Config, outs []output) {
	show := func(ev follow.Event) error {
		return report.WriteIncidentChange(e.out, ev.Event, ev.Why, &ev.Diagnosis, e.enableColorIfWanted(e.out))
	}
	isJSON := slices.Contains(outs, output{format: "json"})
	var screen *followScreen
	if isTTY(e.out) && !isJSON {
		screen = &followScreen{w: e.out, options: e.textOptions(), resumes: cfg.StateFile != ""}
		show = screen.print
	}

	latest := &diagnosis.Result{}
	announced := map[string]bool{}
	cfg.Observe = func(r *diagnosis.Result) {
		if screen != nil {
			r = r.In(e.zone)
		}
		if note := e.assumedZoneNote(r); screen != nil && note != e.zoneNote && note != "" {
			e.zoneNote = note
			e.warn(note)
		}
		latest = r
		e.warnHiddenFindings(r, announced)
		if screen != nil {
			screen.observe(r.ForPeople())
		}
	}
	cfg.Print = func(ev follow.Event) error {
		if isJSON {
			return report.EncodeJSON(e.out, ev, "")
		}
		return show(diagnosis.ForPeople(latest, ev))
	}

	var metricsFiles []string
	for _, out := range outs {
		if out.format == "prometheus" && out.file != "" {
			metricsFiles = append(metricsFiles, out.file)
			cfg.Refresh = func(r *diagnosis.Result) error { return writeMetrics(metricsFiles, r) }
		}
	}

	streams := e.redirectedStreams()
	cfg.IsOutput = func(name string) bool {
		info, err := os.Stat(name)
		return err == nil &&
			slices.ContainsFunc(streams, func(t outputFile) bool { return os.SameFile(t.info, info) }) ||
			slices.ContainsFunc(metricsFiles, func(file string) bool { return samePath(file, name) })
	}
}

func writeMetrics(files []string, r *diagnosis.Result) error {
	var b bytes.Buffer
	err := prometheus.Write(&b, prometheus.MetricsOf(r))
	for _, file := range files {
		err = errors.Join(err, fileio.WriteFile(file, b.Bytes()))
	}
	return err
}

func samePath(a, b string) bool {
	absA, errA := filepath.Abs(a)
	absB, errB := filepath.Abs(b)
	return errA == nil && errB == nil && absA == absB
}
