package cmd

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/bundle"
	"zlog/internal/fileio"
)

func reportCommand(e *env) *cobra.Command {
	in, x := &input{}, &redaction{}
	timestamp := ""
	c := &cobra.Command{
		Use:   "report [PATH…] -o FILE…",
		Short: "Write an HTML, Markdown, JSON, SARIF or JUnit report",
		Long: `Diagnose the logs and write a report to each output file. The extension selects the format: .html, .md, .json,
.sarif, .xml, .junit or .txt. To use another extension, write FORMAT=FILE. Secrets, addresses and names are redacted
by default; see --level. The same logs always produce the same report.`,
		Example: `  zlog report ctrl1.log ctrl2.log ctrl3.log -o report.html -o report.md
  journalctl -u ziti-controller | zlog report -o report.html
  zlog report logs/ -o sarif=results.json --level strict`,
	}
	in.flags(e, c)
	x.flags(c)
	formats := outputFlag(c, "", kindNames()...)
	c.Flags().StringVar(&timestamp, "time", "", "`TIME` timestamp of the report (default: the last time in the logs)")
	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.outputs(formats)
		if err != nil {
			return err
		}
		if len(outs) == 0 {
			return errors.New("report: -o FILE is required, such as -o report.html")
		}
		at, err := analysis.ParseTime(timestamp)
		if err != nil {
			return fmt.Errorf("--time %w", err)
		}
		e.writes("--map", x.mapFile)
		rep, err := e.replayable(cc, in, args)
		if err != nil {
			return err
		}
		shared, err := e.redactedReport(cc, x, rep, bundle.CitedLines)
		if err != nil {
			return err
		}
		shared.Page.Made = at
		if err := e.writeSharedReports(outs, shared); err != nil {
			return err
		}
		if err := bundle.WriteMap(x.mapFile, shared.Redactor); err != nil {
			return err
		}
		e.printRedactionSummary(shared.Redactor)
		return nil
	}
	return c
}

// writeSharedReports renders a redacted report to each output.
func (e *env) writeSharedReports(outs []output, shared *bundle.Report) error {
	if err := e.headline(outs, shared.Page.Result); err != nil {
		return err
	}
	for _, o := range outs {
		var b bytes.Buffer
		err := kinds[o.kind](&b, shared.Page, sharedText)
		switch {
		case err != nil:
			err = fmt.Errorf("report %s: %w", o.kind, err)
		case o.file == "":
			err = e.print(b.Bytes())
		default:
			note := " (redaction: " + shared.Redactor.Mode().String() + ")"
			err = e.written(o.file, note, fileio.WritePrivate(o.file, &b))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
