package cmd

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report"
	"zlog/internal/report/prometheus"
)

// reportWriters maps each report format of -o to its writer.
var reportWriters = map[string]func(io.Writer, report.Page, report.TextOptions) error{
	"html":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.HTML(w, p) },
	"json":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JSON(w, p.Result) },
	"junit":    func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JUnit(w, p.Result) },
	"markdown": func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.Markdown(w, p) },
	"prometheus": func(w io.Writer, p report.Page, _ report.TextOptions) error {
		return prometheus.Write(w, prometheus.MetricsOf(p.Result))
	},
	"sarif": func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.SARIF(w, p) },
	"text":  func(w io.Writer, p report.Page, o report.TextOptions) error { return report.Text(w, p.Result, o) },
}

// sharedTextOptions is the layout of a text report that is meant to be shared.
var sharedTextOptions = report.TextOptions{Width: 100, Verbose: true, Complete: true}

// formatNames returns the sorted names of the report formats.
func formatNames() []string { return slices.Sorted(maps.Keys(reportWriters)) }

// formatByExtension maps file extensions to output formats.
var formatByExtension = map[string]string{
	".html": "html", ".htm": "html", ".md": "markdown", ".markdown": "markdown", ".json": "json", ".sarif": "sarif",
	".xml": "junit", ".junit": "junit", ".txt": "text", ".text": "text", ".svg": "svg", ".prom": "prometheus",
}

// output is one value of -o: a format and a file, which is empty for standard output.
type output struct{ format, file string }

// outputFlags collects the values of -o: FORMAT, FORMAT=FILE, or a file whose extension implies the format.
type outputFlags struct {
	formats       []string // the formats that the command supports
	defaultFormat string   // used if -o is not given; "" if -o is required
	values        []string
}

// addOutputFlags adds -o and its hidden aliases --json and --format to c.
func addOutputFlags(c *cobra.Command, defaultFormat string, formats ...string) *outputFlags {
	o := &outputFlags{formats: formats, defaultFormat: defaultFormat}
	f := c.Flags()
	f.VarP(outputValue{o, ""}, "output", "o",
		"`FORMAT` "+textutil.Or(formats)+", or a file such as "+exampleFile(formats))
	f.Var(outputValue{o, ""}, "format", "alias for --output")
	f.Var(outputValue{o, "json"}, "json", "alias for -o json")
	f.Lookup("json").NoOptDefVal = "true"

	hideFlags(f, "format", "json")
	groupFlags(f, outputGroup, "output")
	for _, name := range []string{"output", "format"} {
		_ = c.RegisterFlagCompletionFunc(name, o.complete)
	}
	return o
}

func exampleFile(formats []string) string {
	if slices.Contains(formats, "html") {
		return "report.html"
	}
	return "out.json"
}

// outputValue is a pflag.Value that appends to an outputFlags: its argument or, for --json, a fixed format.
type outputValue struct {
	flags  *outputFlags
	format string
}

func (v outputValue) String() string { return "" }
func (v outputValue) Type() string   { return "FORMAT" }

func (v outputValue) Set(s string) error {
	switch {
	case v.format == "":
		v.flags.values = append(v.flags.values, s)
	case s == "true":
		v.flags.values = append(v.flags.values, v.format)
	case s != "false":
		return errors.New("takes no value")
	}
	return nil
}

// complete suggests formats, and file names after FORMAT=.
func (o *outputFlags) complete(
	_ *cobra.Command, _ []string, typed string,
) ([]cobra.Completion, cobra.ShellCompDirective) {
	format, file, named := strings.Cut(typed, "=")
	if !named {
		return o.formats, cobra.ShellCompDirectiveDefault
	}
	return completePaths(format+"=", file)
}

// parse returns the outputs that -o selects. No two may share a destination.
func (o *outputFlags) parse() ([]output, error) {
	values := o.values
	if len(values) == 0 && o.defaultFormat != "" {
		values = []string{o.defaultFormat}
	}

	var outs []output
	taken := map[string]string{}
	for _, v := range values {
		out, err := o.parseValue(v)
		if err != nil {
			return nil, err
		}

		key := out.file
		if key != "" {
			key = filepath.Clean(key)
		}
		if other, ok := taken[key]; ok && key == "" {
			return nil, fmt.Errorf("-o %s and -o %s both write to standard output; send one to a file with -o %s=FILE",
				other, v, out.format)
		} else if ok {
			return nil, fmt.Errorf("-o %s and -o %s write to the same file", other, v)
		}

		taken[key] = v
		outs = append(outs, out)
	}
	return outs, nil
}

func (o *outputFlags) parseValue(v string) (output, error) {
	format, file, named := strings.Cut(v, "=")
	if format == "md" {
		format = "markdown"
	}

	if slices.Contains(o.formats, format) {
		if named && file == "" {
			return output{}, fmt.Errorf("-o %s: missing file name after =", v)
		}
		if file == "-" {
			file = ""
		}
		return output{format, file}, nil
	}
	if format := formatByExtension[strings.ToLower(filepath.Ext(v))]; slices.Contains(o.formats, format) {
		return output{format, v}, nil
	}

	if format == briefFormat {
		return output{}, fmt.Errorf("-o %s: only zlog report writes a brief; use zlog report PATH... -o %s", v, v)
	}
	if len(o.formats) < 4 {
		return output{}, fmt.Errorf("-o %s: want %s", v, textutil.Or(o.formats))
	}
	if end := filepath.Ext(v); end != "" && !named {
		return output{}, fmt.Errorf("-o %s: unknown file extension %s; use a name such as %s, or FORMAT=FILE",
			v, end, exampleFile(o.formats))
	}
	return output{}, fmt.Errorf("-o %s: unknown format %q; want %s, or FORMAT=FILE", v, format, textutil.Or(o.formats))
}

// parseOutputs parses -o and registers its files with the overwrite check. Call it before reading input.
func (e *env) parseOutputs(o *outputFlags) ([]output, error) {
	outs, err := o.parse()
	for _, out := range outs {
		e.registerOutput("-o", out.file)
	}
	return outs, err
}

// outputBuffer buffers a command's output. It has the width and color support of its destination.
type outputBuffer struct {
	bytes.Buffer
	dest  io.Writer // nil for a file
	color bool      // the text contains zlog's own color sequences
}

// escaped returns the captured text with terminal control characters escaped, for a pager.
func (o *outputBuffer) escaped() []byte {
	var b bytes.Buffer
	w := textutil.NewEscapingWriter(&b)
	if o.color {
		w.AllowColor()
	}
	_, _ = w.Write(o.Bytes()) // writing to a bytes.Buffer cannot fail
	return b.Bytes()
}

// writeOutputs calls render for each output with e.out redirected to a buffer, then writes the buffer to its
// destination. Files are written atomically.
func (e *env) writeOutputs(outs []output, render func(format string) error) error {
	advice := "zlog redact " + cmp.Or(e.input.paths, "PATH...") + " -o DIR, then this command on DIR"
	return e.writeOutputsWithAdvice(outs, advice, render)
}

// writeOutputsWithAdvice is writeOutputs. If the command read logs, it also warns that the files are not redacted, and
// advises running redactingCommand. Metrics are exempt, because timers write them and cron mails any output.
func (e *env) writeOutputsWithAdvice(outs []output, redactingCommand string, render func(format string) error) error {
	var failed []error
	var files []string
	for _, o := range outs {
		err := e.writeOutput(o, render)
		if info, statErr := os.Stat(o.file); err == nil && statErr == nil && info.Mode().IsRegular() &&
			o.format != "prometheus" {
			files = append(files, textutil.Escape(o.file))
		}
		failed = append(failed, err)
	}

	if len(files) > 0 && e.readsLogs && !e.quiet {
		fmt.Fprintf(e.err, "%s %s not redacted. For a copy to share, run: %s\n",
			textutil.And(files), textutil.Plural(len(files), "is", "are"), redactingCommand)
	}
	return errors.Join(failed...)
}

func (e *env) writeOutput(o output, render func(format string) error) error {
	out := e.out
	buffer := &outputBuffer{dest: out}
	if o.file != "" {
		buffer.dest = nil
	}

	e.out = buffer
	err := render(o.format)
	e.out = out

	switch {
	case err != nil:
		return err
	case o.file != "":
		if err := e.guardSavedOutput(o); err != nil {
			return err
		}
		return e.confirmWritten(o.file, fileio.WriteFile(o.file, buffer.Bytes()))
	case o.format == "text":
		e.appendZoneNote(buffer)
		return e.showText(buffer.escaped())
	}
	return e.writeStdout(buffer.Bytes())
}

// writeText shows the output of render, for commands that have only a text format.
func (e *env) writeText(render func() error) error {
	return e.writeOutputs([]output{{format: "text"}}, func(string) error { return render() })
}

// writeJSONOrTextPerFlags writes v as JSON or calls renderText, for each output chosen with -o.
func (e *env) writeJSONOrTextPerFlags(o *outputFlags, v any, renderText func() error) error {
	outs, err := e.parseOutputs(o)
	if err != nil {
		return err
	}
	return e.writeJSONOrText(outs, v, renderText)
}

// writeJSONOrText writes v to the JSON outputs, and calls renderText for the others.
func (e *env) writeJSONOrText(outs []output, v any, renderText func() error) error {
	return e.writeOutputs(outs, func(format string) error {
		if format == "json" {
			return e.writeJSON(v)
		}
		return renderText()
	})
}

// confirmWritten confirms on a terminal that a file was written, unless err is set. It returns err.
func (e *env) confirmWritten(file string, err error) error {
	if err == nil && isTTY(e.err) && !e.quiet {
		fmt.Fprintf(e.err, "Wrote %s\n", textutil.Escape(file))
	}
	return err
}

// printHeadline prints the headline on a terminal if all reports go to files.
func (e *env) printHeadline(outs []output, r *diagnosis.Result) error {
	if !isTTY(e.err) || slices.ContainsFunc(outs, func(o output) bool { return o.file == "" }) {
		return nil
	}
	return report.Text(unwrapEscapingWriter(e.err), r, report.TextOptions{
		Quiet: true, Width: terminalWidth(e.err), Color: e.wantsColor(e.err), ASCII: asciiLocale(), Zone: e.zone,
	})
}

// unlimitedWidth is a text width that prevents wrapping and clipping.
const unlimitedWidth = 1 << 20

// writeReports writes the unredacted reports of a diagnosis.
func (e *env) writeReports(outs []output, r *diagnosis.Result) error {
	if err := e.printHeadline(outs, r); err != nil {
		return err
	}

	r = e.input.fillSteps(r)
	advice := "zlog report " + cmp.Or(e.input.Arguments, "PATH...") + " -o FILE"
	return e.writeOutputsWithAdvice(outs, advice, func(format string) error {
		if err := reportWriters[format](e.out, report.Page{Result: r}, e.textOptions()); err != nil {
			return fmt.Errorf("-o %s: %w", format, err)
		}
		return nil
	})
}
