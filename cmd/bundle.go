package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/report"
	"zlog/internal/share/bundle"
)

// bundleFlags holds the flags that only the bundle command has.
type bundleFlags struct {
	file, timestamp string
	full, issue     bool
	maxSize         int64
}

func bundleCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	redaction := &redactionFlags{}
	flags := &bundleFlags{}
	c := &cobra.Command{
		Use:   "bundle [PATH...] -o ticket.tar.gz",
		Short: "Create a redacted archive of reports and related log lines",
		Long: `Create an archive for a support ticket. It contains HTML, Markdown and JSON reports, log excerpts from
every node, a manifest with checksums, and a checklist of what else support may need. Secrets, addresses
and names are redacted by default; see --level. If excerpts would not reproduce the diagnosis, the whole
logs are included. Files that are neither logs nor evidence are left out and listed.`,
		Example: `  zlog bundle ctrl1.log ctrl2.log ctrl3.log -o ticket.tar.gz
  zlog bundle logs/ -o ticket.tar.gz --issue
  zlog bundle logs/ -o ticket.tar.gz --full --level strict
  zlog bundle verify ticket.tar.gz`,
		Args: cobra.ArbitraryArgs,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveDefault // complete file names as well as "verify"
		},
		RunE: func(cc *cobra.Command, args []string) error { return e.writeBundle(cc, in, redaction, flags, args) },
	}

	in.register(e, c)
	in.registerDeployment(e, c)
	redaction.register(c)
	e.addRedactionVerbosityFlags(c)

	f := c.Flags()
	f.StringVarP(&flags.file, "output", "o", "", "`FILE` archive to write (.tar.gz or .zip), or - for standard output")
	f.BoolVar(&flags.full, "full", false, "include the whole logs instead of excerpts")
	f.BoolVar(&flags.issue, "issue", false,
		"for a GitHub issue: stay under 25 MB, and write the issue text to NAME.md beside NAME.tar.gz")
	f.Int64Var(&flags.maxSize, "max-size", bundle.MaxAttachmentBytes, "`BYTES` size limit for --issue")
	_ = f.MarkHidden("max-size")
	f.StringVar(&flags.timestamp, "time", "", "`TIME` timestamp of the bundle (default: the last time in the logs)")

	c.AddCommand(verifyCommand(e))
	return c
}

func (e *env) writeBundle(
	c *cobra.Command, in *inputFlags, redaction *redactionFlags, flags *bundleFlags, paths []string,
) error {
	switch {
	case flags.file == "":
		return errors.New("bundle: -o FILE is required, such as -o ticket.tar.gz")
	case flags.file == "-" && flags.issue:
		return errors.New("bundle: --issue writes two files and cannot be used with -o -; use -o ticket.tar.gz")
	case flags.file == "-" && isTTY(e.out):
		return errors.New("bundle: cannot write an archive to a terminal; redirect the output or use -o ticket.tar.gz")
	}

	e.registerOutput("-o", flags.file)
	if flags.issue {
		e.registerOutput("--issue", bundle.IssueFile(flags.file))
		if err := checkIssueFile(bundle.IssueFile(flags.file)); err != nil {
			return err
		}
	}
	e.registerOutput("--map", redaction.mapFile)

	opts, err := e.bundleOptions(in, flags)
	if err != nil {
		return err
	}

	scope := bundle.Excerpts
	if flags.full {
		scope = bundle.WholeLogs
	}
	defer redaction.unlockMap()
	shared, err := e.redactedReport(c, redaction, in, paths, scope)
	if err != nil {
		return err
	}

	archive, err := e.buildBundle(c.Context(), shared, opts, in, flags)
	if err != nil {
		return err
	}

	if err := redaction.mapLock.Write(shared.Redactor); err != nil {
		return err
	}
	redaction.unlockMap()

	if flags.file == "-" {
		_, err = io.Copy(unwrapEscapingWriter(e.out), fileio.NewReaderFromStart(archive.Data))
	} else {
		err = fileio.WritePrivate(flags.file, fileio.NewReaderFromStart(archive.Data))
	}
	if err != nil {
		return err
	}

	if !e.quiet {
		e.printBundleSummary(flags.file, archive)
	}
	e.printBundleWarnings(archive)
	if flags.issue {
		if err := e.writeIssueText(flags.file, shared, archive); err != nil {
			return err
		}
	}
	e.printRedactionSummary(shared.Redactor)
	e.printLegend(shared.Redactor, shared.Page.Result, redaction.mapFile)
	return nil
}

// buildBundle builds the archive for a redacted report, unless there is nothing to put in it.
func (e *env) buildBundle(
	ctx context.Context, shared *bundle.Report, opts bundle.Options, in *inputFlags, flags *bundleFlags,
) (*bundle.Archive, error) {
	wasRead := func(s diagnosis.Source) bool { return s.Error == "" || s.Lines > 0 }
	if sources := shared.Page.Result.Sources; len(sources) > 0 && !slices.ContainsFunc(sources, wasRead) {
		return nil, errors.New("bundle: none of the input could be read, so no bundle was written")
	}
	if err := e.guardSavedOutput(output{file: flags.file}); err != nil {
		return nil, err
	}

	shared.Page.CreatedAt = opts.Time
	opts.Analyzer.Limits = in.limits // with the calendar and time zone of the analysis

	ctx, meter := e.showPhases(ctx, "redacting logs")
	defer meter.stop()
	return bundle.Build(ctx, shared, opts)
}

// printBundleWarnings prints how the bundle differs from its input.
func (e *env) printBundleWarnings(archive *bundle.Archive) {
	if diff := archive.Manifest.Difference; diff != "" {
		fmt.Fprintf(e.err, "Warning: even the whole logs give a different diagnosis once they are redacted: %s.\n"+
			"  The reports in the bundle have the original diagnosis. Ask the recipient to rely on them.\n",
			textutil.Escape(diff))
	}
	if names := archive.Manifest.LeftOut; len(names) > 0 {
		fmt.Fprintf(e.err, "Left out, because zlog can redact only the logs and evidence that it recognizes:\n  %s\n",
			strings.Join(generic.Map(names, textutil.Escape), "\n  "))
	}
}

// bundleOptions translates the flags and loads the rules that the bundle is checked with.
func (e *env) bundleOptions(in *inputFlags, flags *bundleFlags) (opts bundle.Options, err error) {
	opts = bundle.Options{Zip: strings.EqualFold(filepath.Ext(flags.file), ".zip"), Temp: &e.temp}
	if flags.issue {
		opts.MaxSize = flags.maxSize
	}
	if opts.Time, err = timespec.ParseAbsolute(flags.timestamp); err != nil {
		return opts, fmt.Errorf("--time %w", err)
	}

	names, err := findRuleFiles(in.rules, true)
	if err != nil {
		return opts, err
	}
	custom, err := readRuleFiles(names)
	if err != nil {
		return opts, err
	}
	files, err := builtin.Files(e.pack)
	if err != nil {
		return opts, err
	}
	opts.RuleFiles = append(files, custom...)

	opts.Analyzer = &analysis.Analyzer{
		Version: version(),
		Node:    in.node,
		Ongoing: in.ongoing,
	}
	if opts.Analyzer.Since, opts.Analyzer.Until, err = in.timeWindow(); err != nil {
		return opts, err
	}
	if opts.Analyzer.Rules, err = builtin.Load(e.pack, custom); err != nil {
		return opts, err
	}
	return opts, e.loadFilters(opts.Analyzer, in)
}

// printBundleSummary prints what was written and what support may still ask for.
func (e *env) printBundleSummary(file string, archive *bundle.Archive) {
	manifest := &archive.Manifest
	if file == "-" {
		file = "standard output"
	}
	logs := "log excerpts"
	if manifest.Logs == "whole" {
		logs = "whole logs"
	}

	fmt.Fprintf(e.err, "Wrote %s: %d files, %s, %s, redaction: %s.\n",
		textutil.Escape(file), len(manifest.Files)+1, textutil.Size(archive.Data.Size()), logs, manifest.Redaction.Mode)
	if kept, total := archive.LineCounts(); manifest.Logs != "whole" && total > 0 {
		fmt.Fprintf(e.err, "  The excerpts hold %s of %s (%d%%).\n",
			textutil.Thousands(kept), textutil.Count(total, "log line", "log lines"), 100*int64(kept)/int64(total))
	}
	if manifest.Why != "" {
		fmt.Fprintf(e.err, "  It contains %s because %s.\n", logs, textutil.Escape(manifest.Why))
	}

	heading := "Support may also ask for:\n"
	for _, item := range manifest.Checklist {
		if item.State != "present" {
			fmt.Fprintf(e.err, "%s  %s\n", heading, textutil.Escape(item.What))
			if item.Command != "" {
				fmt.Fprintf(e.err, "      %s\n", item.Command)
			}
			heading = ""
		}
	}
}

// checkIssueFile returns an error if the text of an issue would replace a file that zlog did not write.
func checkIssueFile(name string) error {
	const maxBytes = 1 << 20
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil //nolint:nilerr // writing the file reports what is wrong
	}

	if info.Size() <= maxBytes {
		if text, err := os.ReadFile(name); err == nil && report.IsOwnText(text) {
			return nil
		}
	}
	return fmt.Errorf("bundle: --issue would overwrite %s, which has text that zlog did not write; "+
		"rename it, or use another -o", name)
}

// writeIssueText writes the text of an issue next to the archive that it describes.
func (e *env) writeIssueText(file string, shared *bundle.Report, a *bundle.Archive) error {
	var b bytes.Buffer
	if err := report.Issue(&b, shared.Page, filepath.Base(file), a.Data.Size(), &a.Manifest); err != nil {
		return err
	}

	name := bundle.IssueFile(file)
	if err := fileio.WritePrivate(name, &b); err != nil {
		return err
	}

	fmt.Fprintf(e.err, "Paste %s into the issue, and attach %s.\n", textutil.Escape(name), textutil.Escape(file))
	return nil
}

func verifyCommand(e *env) *cobra.Command {
	return &cobra.Command{
		Use:   "verify FILE",
		Short: "Check a bundle's checksums and cited log lines",
		Long: `Check each file in a bundle against the checksum in its manifest, and each log line that the report cites
against the logs. The bundle may be an archive, a repacked archive or an extracted directory.`,
		Args: cobra.ExactArgs(1),
		RunE: func(cc *cobra.Command, args []string) error {
			ctx, meter := e.showPhases(cc.Context(), "verifying")
			defer meter.stop()

			b, release, err := bundle.Open(args[0])
			if err != nil {
				return err
			}
			defer release()

			name := textutil.Escape(args[0])
			v, err := bundle.Verify(ctx, b)
			meter.stop()
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}

			for _, problem := range v.Problems {
				fmt.Fprintf(e.err, "zlog: %s: %s\n", name, textutil.Escape(problem))
				e.exitCode = exitFound
			}
			if len(v.Problems) == 0 {
				fmt.Fprintf(e.out, "%s: verified %s and %s\n", name,
					textutil.Count(v.Files, "file", "files"), textutil.Count(v.Citations, "cited line", "cited lines"))
			}
			return nil
		},
	}
}
