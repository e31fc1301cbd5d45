package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/report"
	"zlog/internal/textutil"
)

// reportWriters maps each report format of -o to its writer.
var kinds = map[string]func(io.Writer, report.Page, report.TextOptions) error{
	"html":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.HTML(w, p) },
	"json":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JSON(w, p.Result) },
	"junit":    func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JUnit(w, p.Result) },
	"markdown": func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.Markdown(w, p) },
	"prometheus": func(w io.Writer, p report.Page, _ report.TextOptions) error {
		return report.Prometheus(w, report.MetricsOf(p.Result))
	},
	"sarif": func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.SARIF(w, p) },
	"text":  func(w io.Writer, p report.Page, o report.TextOptions) error { return report.Text(w, p.Result, o) },
}

// sharedTextOptions is the layout of a text report that is meant to be shared.
var sharedText = report.TextOptions{Width: 100, Verbose: true}

// formatNames returns the sorted names of the report formats.
func kindNames() []string { return slices.Sorted(maps.Keys(kinds)) }

// formatByExtension maps file extensions to output formats.
var fileEndings = map[string]string{
	".html": "html", ".htm": "html", ".md": "markdown", ".markdown": "markdown", ".json": "json", ".sarif": "sarif",
	".xml": "junit", ".junit": "junit", ".txt": "text", ".text": "text", ".svg": "svg", ".prom": "prometheus",
}

// output is one value of -o: a format and a file, which is empty for standard output.
type output struct{ kind, file string }

// outputFlags collects the values of -o: FORMAT, FORMAT=FILE, or a file whose extension implies the format.
type outputs struct {
	kinds  []string // the formats that the command supports
	usual  string   // used if -o is not given; "" if -o is required
	values []string
}

// addOutputFlags adds -o and its hidden aliases --json and --format to c.
func outputFlag(c *cobra.Command, usual string, kinds ...string) *outputs {
	o := &outputs{kinds: kinds, usual: usual}
	f := c.Flags()
	f.VarP(outputValue{o, ""}, "output", "o", "`FORMAT` "+list(kinds)+", or a file such as "+exampleFile(kinds))
	f.Var(outputValue{o, ""}, "format", "alias for --output")
	f.Var(outputValue{o, "json"}, "json", "alias for -o json")
	f.Lookup("json").NoOptDefVal = "true"
	hide(f, "format", "json")
	heading(f, forShowing, "output")
	for _, name := range []string{"output", "format"} {
		_ = c.RegisterFlagCompletionFunc(name, o.complete)
	}
	return o
}

func exampleFile(kinds []string) string {
	if slices.Contains(kinds, "html") {
		return "report.html"
	}
	return "out.json"
}

// outputValue is a pflag.Value that appends to an outputFlags: its argument or, for --json, a fixed format.
type outputValue struct {
	of   *outputs
	kind string
}

func (v outputValue) String() string { return "" }
func (v outputValue) Type() string   { return "FORMAT" }

func (v outputValue) Set(s string) error {
	switch {
	case v.kind == "":
		v.of.values = append(v.of.values, s)
	case s == "true":
		v.of.values = append(v.of.values, v.kind)
	case s != "false":
		return errors.New("takes no value")
	}
	return nil
}

// complete suggests formats, and file names after FORMAT=.
func (o *outputs) complete(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	kind, file, named := strings.Cut(typed, "=")
	if !named {
		return o.kinds, cobra.ShellCompDirectiveDefault
	}
	return completePaths(kind+"=", file)
}

// parse returns the outputs that -o selects. No two may share a destination.
func (o *outputs) parse() ([]output, error) {
	values := o.values
	if len(values) == 0 && o.usual != "" {
		values = []string{o.usual}
	}
	var outs []output
	taken := map[string]string{}
	for _, v := range values {
		out, err := o.one(v)
		if err != nil {
			return nil, err
		}
		key := out.file
		if key != "" {
			key = filepath.Clean(key)
		}
		if other, ok := taken[key]; ok && key == "" {
			return nil, fmt.Errorf("-o %s and -o %s both write to standard output; send one to a file with -o %s=FILE",
				other, v, out.kind)
		} else if ok {
			return nil, fmt.Errorf("-o %s and -o %s write to the same file", other, v)
		}
		taken[key] = v
		outs = append(outs, out)
	}
	return outs, nil
}

func (o *outputs) one(v string) (output, error) {
	kind, file, named := strings.Cut(v, "=")
	if kind == "md" {
		kind = "markdown"
	}
	if slices.Contains(o.kinds, kind) {
		if named && file == "" {
			return output{}, fmt.Errorf("-o %s: missing file name after =", v)
		}
		if file == "-" {
			file = ""
		}
		return output{kind, file}, nil
	}
	if kind := fileEndings[strings.ToLower(filepath.Ext(v))]; slices.Contains(o.kinds, kind) {
		return output{kind, v}, nil
	}
	if len(o.kinds) < 4 {
		return output{}, fmt.Errorf("-o %s: want %s", v, list(o.kinds))
	}
	if end := filepath.Ext(v); end != "" && !named {
		return output{}, fmt.Errorf("-o %s: unknown file extension %s; use a name such as %s, or FORMAT=FILE",
			v, end, exampleFile(o.kinds))
	}
	return output{}, fmt.Errorf("-o %s: unknown format %q; want %s, or FORMAT=FILE", v, kind, list(o.kinds))
}

// parseOutputs parses -o and registers its files with the overwrite check. Call it before reading input.
func (e *env) outputs(o *outputs) ([]output, error) {
	outs, err := o.parse()
	for _, out := range outs {
		e.writes("-o", out.file)
	}
	return outs, err
}

// outputBuffer buffers a command's output. It has the width and color support of its destination.
type captured struct {
	bytes.Buffer
	to    io.Writer // nil for a file
	color bool      // the text contains zlog's own color sequences
}

// escaped returns the captured text with terminal control characters escaped, for a pager.
func (c *captured) escaped() []byte {
	var b bytes.Buffer
	w := textutil.NewEscapingWriter(&b)
	if c.color {
		w.AllowColor()
	}
	_, _ = w.Write(c.Bytes()) // writing to a bytes.Buffer cannot fail
	return b.Bytes()
}

// writeOutputs calls render for each output with e.out redirected to a buffer, then writes the buffer to its
// destination. Files are written atomically.
func (e *env) deliver(outs []output, render func(kind string) error) error {
	var failed []error
	for _, o := range outs {
		failed = append(failed, e.deliverOne(o, render))
	}
	return errors.Join(failed...)
}

func (e *env) deliverOne(o output, render func(kind string) error) error {
	out := e.out
	c := &captured{to: out}
	if o.file != "" {
		c.to = nil
	}
	e.out = c
	err := render(o.kind)
	e.out = out
	switch {
	case err != nil:
		return err
	case o.file != "":
		return e.written(o.file, "", fileio.WriteFile(o.file, c.Bytes()))
	case o.kind == "text":
		return e.show(c.escaped())
	}
	return e.print(c.Bytes())
}

// writeText shows the output of render, for commands that have only a text format.
func (e *env) text(print func() error) error {
	return e.deliver([]output{{kind: "text"}}, func(string) error { return print() })
}

// writeAsSelected parses -o and then calls writeJSONOrText.
func (e *env) printEither(o *outputs, v any, people func() error) error {
	outs, err := e.outputs(o)
	if err != nil {
		return err
	}
	return e.either(outs, v, people)
}

// writeJSONOrText writes v to the JSON outputs, and calls renderText for the others.
func (e *env) either(outs []output, v any, people func() error) error {
	return e.deliver(outs, func(kind string) error {
		if kind == "json" {
			return e.json(v)
		}
		return people()
	})
}

// confirmWritten confirms on a terminal that a file was written, unless err is set. It returns err.
func (e *env) written(file, how string, err error) error {
	if err == nil && isTTY(e.err) {
		fmt.Fprintf(e.err, "Wrote %s%s\n", textutil.Escape(file), how)
	}
	return err
}

// printHeadline prints the headline on a terminal if all reports go to files.
func (e *env) headline(outs []output, r *diagnosis.Result) error {
	if !isTTY(e.err) || slices.ContainsFunc(outs, func(o output) bool { return o.file == "" }) {
		return nil
	}
	return report.Text(unescaped(e.err), r, report.TextOptions{
		Quiet: true, Width: columns(e.err), Color: e.wantsColor(e.err), ASCII: plainSigns(),
	})
}

// unlimitedWidth is a text width that prevents wrapping and clipping.
const unbroken = 1 << 20

// writeReports writes the unredacted reports of a diagnosis.
func (e *env) writeReports(outs []output, r *diagnosis.Result, t report.TextOptions) error {
	if err := e.headline(outs, r); err != nil {
		return err
	}
	err := e.deliver(outs, func(kind string) error {
		t.Width, t.Color, t.ASCII = columns(e.out), e.colored(e.out), plainSigns()
		if t.Quiet && !isTTY(e.out) {
			t.Width = unbroken
		}
		if err := kinds[kind](e.out, report.Page{Result: r}, t); err != nil {
			return fmt.Errorf("-o %s: %w", kind, err)
		}
		return nil
	})
	if err == nil && isTTY(e.err) && slices.ContainsFunc(outs, func(o output) bool { return o.file != "" }) {
		fmt.Fprintln(e.err, "This output is not redacted. To create a report for sharing, use zlog report.")
	}
	return err
}
