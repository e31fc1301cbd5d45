package cmd

import (
	"context"
	"fmt"
	"io/fs"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
	"zlog/parser"
)

// redactionFlags holds the flags of commands that redact their output.
type redactionFlags struct {
	level   string
	configs []string
	mapFile string
	mapLock *bundle.MapLock // set by lockMapAndNewRedactor
}

func (r *redactionFlags) register(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&r.level, "level", "standard",
		"`LEVEL` what to redact: off, secrets, standard (also addresses and names) or strict (also IDs and paths)")
	f.StringArrayVar(&r.configs, "redact-config", nil, "`FILE` additional patterns, keys and exceptions, in YAML")
	f.StringVar(&r.mapFile, "map", "", "`FILE` save the real value of each alias, and reuse the aliases already there")

	groupFlags(f, redactionGroup, "level", "redact-config", "map")
	registerFlagCompletions(c, "level", []string{"off", "secrets", "standard", "strict"})
}

// addRedactionVerbosityFlags adds -q and -v to a command whose result is a redacted file. They apply to its summary.
func (e *env) addRedactionVerbosityFlags(c *cobra.Command) {
	e.addVerbosityFlags(c, "warnings, without the summary", "the replacements by class, and every kept word")
}

// newRedactor returns the redactor that the flags describe.
func (r *redactionFlags) newRedactor(pack fs.FS) (*redact.Redactor, error) {
	level, err := redact.ParseMode(r.level)
	if err != nil {
		return nil, fmt.Errorf("--level %w", err)
	}
	return bundle.NewRedactor(pack, bundle.RedactOptions{Level: level, Configs: r.configs, MapFile: r.mapFile})
}

// lockMapAndNewRedactor locks the alias map, and returns a redactor that continues it. The caller must defer
// redaction.unlockMap.
func (e *env) lockMapAndNewRedactor(ctx context.Context, redaction *redactionFlags) (r *redact.Redactor, err error) {
	redaction.mapLock, err = bundle.LockMap(ctx, redaction.mapFile, func() {
		fmt.Fprintf(e.err, "zlog: waiting for another zlog to finish with %s\n", textutil.Escape(redaction.mapFile))
	})
	if err != nil {
		return nil, err
	}

	r, err = redaction.newRedactor(e.pack)
	if err != nil {
		return nil, err
	}
	for _, warning := range r.Warnings() {
		fmt.Fprintf(e.err, "zlog: warning: --redact-config: %s\n", warning)
	}
	return r, nil
}

func (r *redactionFlags) unlockMap() { r.mapLock.Unlock() }

// redactedReport diagnoses the input and redacts the result.
func (e *env) redactedReport(
	c *cobra.Command, redaction *redactionFlags, in *inputFlags, paths []string, scope bundle.Scope,
) (*bundle.Report, error) {
	o, input, r, err := e.analyzeForSharing(c, redaction, in, paths)
	if err != nil {
		return nil, err
	}

	ctx, meter := e.showPhases(c.Context(), "finding private values")
	shared, err := bundle.Redact(ctx, input, o, r, scope)
	meter.stop()
	if err != nil {
		return nil, err
	}

	e.printReadErrors(shared.Page.Result)
	return shared, nil
}

// printReadErrors prints the read errors in a redacted result.
func (e *env) printReadErrors(r *diagnosis.Result) {
	for _, s := range r.Sources {
		if s.Error != "" {
			fmt.Fprintf(e.err, "zlog: %s\n", textutil.Escape(s.Error))
		}
	}
}

// analyzeForSharing diagnoses the given paths. It returns the outcome with its input and a redactor for them.
// Unreadable logs set the exit status. The caller must defer redaction.unlockMap.
func (e *env) analyzeForSharing(
	c *cobra.Command, redaction *redactionFlags, in *inputFlags, paths []string,
) (*analysis.Outcome, bundle.Input, *redact.Redactor, error) {
	in.isShared = true
	o, _, err := e.analyze(c, in, paths)
	if err != nil {
		return nil, bundle.Input{}, nil, err
	}
	if o.ReadFailed {
		e.exitCode = exitError
	}

	r, err := e.lockMapAndNewRedactor(c.Context(), redaction)
	return o, bundle.Input{Sources: in.analyzed, Limits: in.limits}, r, err
}

// analyzeForNames analyzes the input without filters, which tells the redactor the names of its nodes and the names in
// its certificates and lists.
func (e *env) analyzeForNames(ctx context.Context, in bundle.Input) (*analysis.Outcome, error) {
	set, err := builtin.Load(e.pack, nil)
	if err != nil {
		return nil, err
	}

	progress.Start(ctx, "analyzing logs", 0)
	a := &analysis.Analyzer{Rules: set, Limits: in.Limits}
	if a.Limits.Calendar == nil { // other dates could give other findings, and so other aliases
		a.Limits.Calendar = parser.NewCalendar(a.LatestStart(time.Now()))
	}
	return a.Analyze(ctx, in.Sources, nil)
}

// printRedactionSummary prints what r replaced, and the remaining words that the user should review before sharing.
func (e *env) printRedactionSummary(r *redact.Redactor) {
	if r.Mode() == redact.Off {
		return
	}

	review := r.Review()
	if !e.quiet {
		fmt.Fprintf(e.err, "Replaced %s, %s and %s.\n", textutil.Count(review.Names, "name", "names"),
			textutil.Count(review.Addresses, "address", "addresses"),
			textutil.Count(review.Secrets, "secret", "secrets"))
	}
	if e.verbose {
		total := map[redact.Class]int{}
		for _, src := range r.Summary().Sources {
			for class, n := range src.Classes {
				total[class] += n
			}
		}
		for _, class := range redact.SortedClasses(total) {
			fmt.Fprintf(e.err, "  %s: %s\n", class, textutil.Count(total[class], "occurrence", "occurrences"))
		}
	}

	if len(review.Nodes) > 0 {
		fmt.Fprintf(e.err, "Kept names of controllers and routers: %s\n", e.listKept(review.Nodes))
		fmt.Fprintln(e.err, "  To replace them, use --level strict.")
	}
}

// listKept formats the words that redaction kept. Only --verbose lists all of them.
func (e *env) listKept(words []string) string {
	const maxWords = 20
	words = generic.Map(words, textutil.Escape)
	if more := len(words) - maxWords; more > 0 && !e.verbose {
		words = append(words[:maxWords], fmt.Sprintf("%d more", more))
	}
	return textutil.And(words)
}
