package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/share/bundle"
)

// briefFormat is the output format that only the report command supports, because it needs another pass over the logs.
const briefFormat = "brief"

func reportFormats() []string { return append(formatNames(), briefFormat) }

func reportCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	redaction := &redactionFlags{}
	timestamp := ""
	briefSize := 0
	c := &cobra.Command{
		Use:   "report [PATH...] [-o FILE...]",
		Short: "Write an HTML, Markdown, JSON, SARIF or JUnit report",
		Long: `Diagnose the logs and write a report to each output file. The extension selects the format: .html, .md,
.json, .sarif, .xml, .junit or .txt. To use another extension, write FORMAT=FILE. Secrets, addresses and
names are redacted by default; see --level. The same logs always produce the same report.

Without -o, print the report in Markdown. -o brief prints a short summary, to paste into a chat, a forum
post or an AI assistant.`,
		Example: `  zlog report ctrl1.log ctrl2.log ctrl3.log -o report.html -o report.md
  journalctl -u ziti-controller -o short-iso | zlog report -o report.html
  zlog report logs/ -o brief
  zlog report logs/ -o sarif=results.json --level strict`,
	}

	in.register(e, c)
	in.registerDeployment(e, c)
	redaction.register(c)
	e.addRedactionVerbosityFlags(c)
	formats := addOutputFlags(c, "markdown", reportFormats()...)
	c.Flags().IntVar(&briefSize, "brief-size", report.DefaultBriefSize, "`BYTES` size limit for -o brief")
	c.Flags().StringVar(&timestamp, "time", "", "`TIME` timestamp of the report (default: the last time in the logs)")

	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.parseOutputs(formats)
		if err != nil {
			return err
		}
		if briefSize < report.MinBriefSize {
			return fmt.Errorf("--brief-size %d: must be at least %d", briefSize, report.MinBriefSize)
		}
		createdAt, err := timespec.ParseAbsolute(timestamp)
		if err != nil {
			return fmt.Errorf("--time %w", err)
		}

		e.registerOutput("--map", redaction.mapFile)
		defer redaction.unlockMap()
		o, input, redactor, err := e.analyzeForSharing(cc, redaction, in, args)
		if err != nil {
			return err
		}

		ctx, meter := e.showPhases(cc.Context(), "finding private values")
		defer meter.stop()

		render := map[string]func(io.Writer) error{}
		var result *diagnosis.Result
		if slices.ContainsFunc(outs, func(o output) bool { return o.format != briefFormat }) {
			shared, err := bundle.Redact(ctx, input, o, redactor, bundle.CitedLines)
			if err != nil {
				return err
			}
			shared.Page.CreatedAt = createdAt
			result = shared.Page.Result
			for name, write := range reportWriters {
				render[name] = func(w io.Writer) error { return write(w, shared.Page, sharedTextOptions) }
			}
		}

		if slices.ContainsFunc(outs, func(o output) bool { return o.format == briefFormat }) {
			brief, err := bundle.Brief(ctx, input, o, redactor)
			if err != nil {
				return err
			}
			result = brief.Result
			render[briefFormat] = func(w io.Writer) error { return brief.Write(w, briefSize) }
		}

		meter.stop()
		e.printReadErrors(result)
		if err := redaction.mapLock.Write(redactor); err != nil {
			return err
		}
		redaction.unlockMap()

		if err := e.writeSharedReports(outs, result, render); err != nil {
			return err
		}
		e.printRedactionSummary(redactor)
		e.printLegend(redactor, result, redaction.mapFile)
		return nil
	}
	return c
}

// writeSharedReports renders a redacted report to each output.
func (e *env) writeSharedReports(outs []output, r *diagnosis.Result, render map[string]func(io.Writer) error) error {
	if err := e.printHeadline(outs, r); err != nil {
		return err
	}

	var refusals []error
	for _, o := range outs {
		if err := e.guardSavedOutput(o); err != nil {
			refusals = append(refusals, err)
			continue
		}

		var b bytes.Buffer
		err := render[o.format](&b)
		switch {
		case err != nil:
			err = fmt.Errorf("report %s: %w", o.format, err)
		case o.file == "":
			err = e.writeStdout(b.Bytes())
		default:
			err = fileio.WritePrivate(o.file, &b)
			if err == nil && !e.quiet {
				fmt.Fprintf(e.err, "Wrote %s (redaction: %s)\n", textutil.Escape(o.file), r.Redaction.Mode)
			}
		}
		if err != nil {
			return err
		}
	}
	return errors.Join(refusals...)
}
