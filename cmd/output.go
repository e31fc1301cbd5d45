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

// kinds are the reports that -o knows. A new kind is one line here.
var kinds = map[string]func(io.Writer, report.Page, report.TextOptions) error{
	"html":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.HTML(w, p) },
	"json":     func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JSON(w, p.Result) },
	"junit":    func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.JUnit(w, p.Result) },
	"markdown": func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.Markdown(w, p) },
	"sarif":    func(w io.Writer, p report.Page, _ report.TextOptions) error { return report.SARIF(w, p) },
	"text":     func(w io.Writer, p report.Page, o report.TextOptions) error { return report.Text(w, p.Result, o) },
}

// sharedText is the layout of a text report that is meant to be shared.
var sharedText = report.TextOptions{Width: 100, Verbose: true}

// kindNames gives the kinds in order.
func kindNames() []string { return slices.Sorted(maps.Keys(kinds)) }

// fileEndings tell a kind from the name of its file.
var fileEndings = map[string]string{".html": "html", ".htm": "html", ".md": "markdown", ".markdown": "markdown", ".json": "json", ".sarif": "sarif",
	".xml": "junit", ".junit": "junit", ".txt": "text", ".text": "text", ".svg": "svg"}

// output is one -o: a kind and where it goes, "" for standard output.
type output struct{ kind, file string }

// outputs are the values of -o, which every command takes alike: a kind, a file whose ending tells the kind, or KIND=FILE.
type outputs struct {
	kinds  []string // that the command has
	usual  string   // without -o; "" if it must be there
	values []string
}

// outputFlag adds -o, and its other spellings: --json, and --format, which help does not show.
func outputFlag(c *cobra.Command, usual string, kinds ...string) *outputs {
	o := &outputs{kinds: kinds, usual: usual}
	f := c.Flags()
	f.VarP(outputValue{o, ""}, "output", "o", "`KIND` "+list(kinds)+"; or a file, such as "+exampleFile(kinds))
	f.Var(outputValue{o, ""}, "format", "the same as --output")
	f.Var(outputValue{o, "json"}, "json", "the same as -o json")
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

// outputValue is a flag that adds a value to outputs: what it is set to, or always the same.
type outputValue struct {
	of   *outputs
	kind string
}

func (v outputValue) String() string { return "" }
func (v outputValue) Type() string   { return "KIND" }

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

// complete offers the kinds, and after KIND= the files.
func (o *outputs) complete(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	kind, file, named := strings.Cut(typed, "=")
	if !named {
		return o.kinds, cobra.ShellCompDirectiveDefault
	}
	return completePaths(kind+"=", file)
}

// parse reads the values. Standard output and each file take one kind.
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
			return nil, fmt.Errorf("-o %s and -o %s both write to standard output; give one a file: -o %s=FILE", other, v, out.kind)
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
			return output{}, fmt.Errorf("-o %s: no file after =", v)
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
		return output{}, fmt.Errorf("-o %s: a file's ending tells its kind, and %s tells none; want one such as report.html, or KIND=FILE", v, end)
	}
	return output{}, fmt.Errorf("-o %s: unknown kind %q; want %s, or KIND=FILE", v, kind, list(o.kinds))
}

// outputs reads -o before a command reads anything, and notes the files for apart.
func (e *env) outputs(o *outputs) ([]output, error) {
	outs, err := o.parse()
	for _, out := range outs {
		e.writes("-o", out.file)
	}
	return outs, err
}

// captured is standard output while what a command prints is gathered. It is as wide and as colourful as where that goes.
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

// deliver lets make print each output to e.out, and brings it to where it belongs: a file is there whole or not at all.
func (e *env) deliver(outs []output, make func(kind string) error) error {
	var failed []error
	for _, o := range outs {
		failed = append(failed, e.deliverOne(o, make))
	}
	return errors.Join(failed...)
}

func (e *env) deliverOne(o output, make func(kind string) error) error {
	out := e.out
	c := &captured{to: out}
	if o.file != "" {
		c.to = nil
	}
	e.out = c
	err := make(o.kind)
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

// text prints what has one kind alone, for people.
func (e *env) text(print func() error) error {
	return e.deliver([]output{{kind: "text"}}, func(string) error { return print() })
}

// printEither prints a value as JSON or for people, as -o says.
func (e *env) printEither(o *outputs, v any, people func() error) error {
	outs, err := e.outputs(o)
	if err != nil {
		return err
	}
	return e.either(outs, v, people)
}

// either prints a value as JSON or for people.
func (e *env) either(outs []output, v any, people func() error) error {
	return e.deliver(outs, func(kind string) error {
		if kind == "json" {
			return e.json(v)
		}
		return people()
	})
}

// written says on a terminal where something went, if it did.
func (e *env) written(file, how string, err error) error {
	if err == nil && isTTY(e.err) {
		fmt.Fprintf(e.err, "written to %s%s\n", report.Safe(file), how)
	}
	return err
}

// headline gives a terminal the answer in a line, if all reports go into files.
func (e *env) headline(outs []output, r *diagnosis.Result) error {
	if !isTTY(e.err) || slices.ContainsFunc(outs, func(o output) bool { return o.file == "" }) {
		return nil
	}
	return report.Text(unescaped(e.err), r, report.TextOptions{Quiet: true, Width: columns(e.err), Color: e.wantsColor(e.err), ASCII: plainSigns()})
}

// unbroken is the width of a headline for another program: grep, or what sends it on, takes a line.
const unbroken = 1 << 20

// writeReports makes the reports of a diagnosis.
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
		fmt.Fprintln(e.err, "not redacted; zlog report makes reports to hand over")
	}
	return err
}
