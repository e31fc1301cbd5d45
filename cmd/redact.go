package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
	"zlog/parser"
)

func redactCommand(e *env) *cobra.Command {
	in := &inputFlags{limits: parser.DefaultLimits(), isShared: true}
	redaction := &redactionFlags{}
	dir := ""
	restore := false
	c := &cobra.Command{
		Use:   "redact [PATH...] -o DIR",
		Short: "Remove secrets, addresses and names from logs",
		Long: `Copy logs to a directory, replacing secrets, addresses, hostnames and other names with aliases such as
host-2 and router-1. A value gets the same alias in every file, and line numbers are preserved, so the copies produce
the same diagnosis. Lines longer than 1 MiB are replaced with a notice. Most tables of the ziti CLI are left out; use
zlog bundle for those. Files that are neither logs nor evidence are left out too; if the whole input is one such file,
it is copied with a warning.

With --restore, print a reply, from files or standard input, with the real names from --map in place of its aliases.`,
		Example: `  zlog redact ctrl1.log ctrl2.log ctrl3.log -o redacted/
  journalctl -u ziti-router -o short-iso | zlog redact -o safe/ --level strict
  zlog redact --restore --map aliases.json reply.txt`,
	}

	c.Flags().StringVarP(&dir, "output", "o", "", "`DIR` directory to write to, or - for standard output")
	redaction.register(c)
	c.Flags().BoolVar(&restore, "restore", false, "replace the aliases in a reply with the real names from --map")
	_ = c.MarkFlagDirname("output")
	c.Flags().IntVar(&in.limits.Line, "max-line", in.limits.Line, "`BYTES` longest line to redact")
	groupFlags(c.Flags(), rulesGroup, "max-line")
	e.addRedactionVerbosityFlags(c)

	c.RunE = func(cc *cobra.Command, args []string) error {
		switch {
		case restore && dir != "" && dir != "-":
			return errors.New("redact: --restore prints to standard output; omit -o")
		case restore:
			return e.restoreNames(redaction.mapFile, args)
		case dir == "":
			return errors.New("redact: -o DIR is required, such as -o redacted/")
		}

		e.registerOutput("--map", redaction.mapFile)
		paths, err := e.inputPaths(cc, in, args)
		if err != nil {
			return err
		}
		sources, unopened, err := e.expandPaths(cc, in, paths)
		if err != nil {
			return err
		}
		return e.redactLogs(cc.Context(), bundle.Input{Sources: sources, Limits: in.limits}, unopened, redaction, dir)
	}
	return c
}

// redactLogs writes the redacted copies and prints a summary.
func (e *env) redactLogs(
	ctx context.Context, input bundle.Input, unopened []error, redaction *redactionFlags, dir string,
) error {
	defer redaction.unlockMap()
	redactor, err := e.lockMapAndNewRedactor(ctx, redaction)
	if err != nil {
		return err
	}

	ctx, meter := e.showPhases(ctx, "analyzing logs")
	defer meter.stop()
	o, err := e.analyzeForNames(ctx, input)
	if err != nil {
		return err
	}

	opts := bundle.CopyOptions{Dir: dir, Map: redaction.mapLock}
	if dir == "-" {
		opts.Stream = e.out
		if !isTTY(e.out) {
			opts.Stream = unwrapEscapingWriter(e.out)
		}
		if !isRegularFile(e.out) {
			opts.Stream = stoppingWriter{meter, opts.Stream}
		}
	}

	copies, err := bundle.CopyLogs(ctx, input, o, redactor, opts)
	meter.stop()
	if err != nil {
		return fmt.Errorf("redact: %w", err)
	}

	failures := append(generic.Map(unopened, error.Error), copies.Errors...)
	for _, message := range slices.Concat(failures, copies.Warnings) {
		fmt.Fprintf(e.err, "zlog: %s\n", textutil.Escape(message))
	}
	if len(failures) > 0 {
		e.exitCode = exitError
		if copies.Files == 0 {
			return errAlreadyReported
		}
	}

	if dir != "-" && !e.quiet {
		e.printCopySummary(redactor.Summary(), dir)
	}
	e.printRedactionSummary(redactor)
	e.printLegend(redactor, nil, redaction.mapFile)
	return nil
}

// printCopySummary prints the number of replacements in each log, by class.
func (e *env) printCopySummary(s redact.Summary, dir string) {
	fmt.Fprintf(e.err, "redacted (%s) into %s\n", s.Mode, textutil.Escape(dir))
	for _, src := range s.Sources {
		var counts []string
		for _, c := range redact.SortedClasses(src.Classes) {
			counts = append(counts, fmt.Sprintf("%d %s", src.Classes[c], c))
		}
		fmt.Fprintf(e.err, "  %-24s %s\n",
			textutil.Escape(src.Name), cmp.Or(strings.Join(counts, ", "), "nothing to redact"))
	}
}

// isRegularFile reports whether w writes to a file on disk.
func isRegularFile(w io.Writer) bool {
	f, ok := fileOf(w)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode().IsRegular()
}
