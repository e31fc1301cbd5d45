package cmd

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/bundle"
	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/redact"
	"zlog/internal/textutil"
	"zlog/parser"
)

// redactionFlags holds the flags of commands that redact their output.
type redaction struct {
	level   string
	configs []string
	mapFile string
}

func (x *redaction) flags(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&x.level, "level", "standard",
		"`LEVEL` what to redact: off, secrets, standard (also addresses and names) or strict (also IDs and paths)")
	f.StringArrayVar(&x.configs, "redact-config", nil, "`FILE` additional patterns, keys and exceptions, in YAML")
	f.StringVar(&x.mapFile, "map", "", "`FILE` save the real value of each alias, and reuse the aliases already there")
	oldName(f, "level", "redact")
	heading(f, forRedact, "level", "redact-config", "map")
	for _, name := range []string{"level", "redact"} {
		complete(c, name, []string{"off", "secrets", "standard", "strict"})
	}
}

// newRedactor returns the redactor that the flags describe.
func (x *redaction) redactor(pack fs.FS, sources []*parser.Source) (*redact.Redactor, error) {
	level, err := redact.ParseMode(x.level)
	if err != nil {
		return nil, fmt.Errorf("--level %w", err)
	}
	return bundle.NewRedactor(pack, sources, bundle.RedactOptions{Level: level, Configs: x.configs, MapFile: x.mapFile})
}

// redactedReport diagnoses the input and redacts the result.
func (e *env) redactedReport(c *cobra.Command, x *redaction, rep *replay, scope bundle.Scope) (*bundle.Report, error) {
	o, r, err := e.analyzeForSharing(c, x, rep)
	if err != nil {
		return nil, err
	}
	shared, err := bundle.Redact(c.Context(), rep.logs(), o, r, scope)
	if err != nil {
		return nil, err
	}
	e.reportUnreadable(shared.Page.Result)
	return shared, nil
}

// reportUnreadable prints the read errors in a redacted result.
func (e *env) reportUnreadable(r *diagnosis.Result) {
	for _, s := range r.Sources {
		if s.Error != "" {
			fmt.Fprintf(e.err, "zlog: %s\n", textutil.Escape(s.Error))
		}
	}
}

// analyzeForSharing diagnoses the input and returns the outcome with a redactor for it. Unreadable logs set
// the exit status.
func (e *env) analyzeForSharing(
	c *cobra.Command, x *redaction, rep *replay,
) (*analysis.Outcome, *redact.Redactor, error) {
	stdin := e.in
	e.in = rep.stdinReader()
	o, _, err := e.analyse(c, rep.in, rep.paths)
	e.in = stdin
	if err != nil {
		return nil, nil, err
	}
	if o.Failed {
		e.code = exitTrouble
	}
	r, err := x.redactor(e.pack, rep.logs().Open())
	return o, r, err
}

// printRedactionSummary prints what r replaced, and the remaining words that the user should review before sharing.
func (e *env) printRedactionSummary(r *redact.Redactor) {
	if r.Mode() == redact.Off {
		return
	}
	c := r.Check()
	fmt.Fprintf(e.err, "Replaced %s, %s and %s.\n", textutil.Count(c.Names, "name", "names"),
		textutil.Count(c.Addresses, "address", "addresses"), textutil.Count(c.Secrets, "secret", "secrets"))
	if len(c.Left) == 0 {
		return
	}
	const maxWords = 20
	var words []string
	for _, w := range c.Left[:min(maxWords, len(c.Left))] {
		words = append(words, textutil.Escape(w.Word))
	}
	if n := len(c.Left) - len(words); n > 0 {
		words = append(words, fmt.Sprintf("%d more", n))
	}
	fmt.Fprintf(e.err, "Kept words that may be names: %s\n", textutil.And(words))
	fmt.Fprintln(e.err, `  To replace them, use --level strict or list them under "names" in a --redact-config file.`)
}

// replayableInput is command-line input that can be read more than once.
type replay struct {
	in       *input
	paths    []string
	stdin    *io.SectionReader // nil if standard input is not read
	excluded map[string]bool   // files that zlog wrote itself
}

// newReplayableInput checks the input paths and buffers standard input.
func (e *env) replayable(c *cobra.Command, in *input, paths []string) (*replay, error) {
	paths, err := e.toRead(c, in, paths)
	if err != nil {
		return nil, err
	}
	r := &replay{in: in, paths: paths, excluded: map[string]bool{}}
	sources, _ := parser.Expand(paths, e.in, in.limits)
	logs, err := e.apart(sources)
	if err != nil {
		return nil, err
	}
	for _, s := range sources {
		r.excluded[s.Name] = true
	}
	for _, s := range logs {
		delete(r.excluded, s.Name)
	}
	for _, p := range paths {
		if p == "-" && r.stdin == nil {
			if r.stdin, err = e.temp.Buffer(e.in); err != nil {
				return nil, fmt.Errorf("read standard input: %w", err)
			}
		} else if info, err := os.Stat(p); err == nil && info.Mode()&os.ModeNamedPipe != 0 {
			return nil, fmt.Errorf("%s is a pipe and can be read only once; redirect it to standard input instead", p)
		}
	}
	return r, nil
}

// stdinReader returns the buffered standard input from its start.
func (r *replay) stdinReader() io.Reader {
	if r.stdin == nil {
		return strings.NewReader("")
	}
	return fileio.Rewind(r.stdin)
}

// open opens the input again. It returns an error for each path that cannot be opened.
func (r *replay) open() ([]*parser.Source, []error) {
	if r.in.fetched != nil {
		return r.in.fetched.Sources, nil
	}
	sources, errs := parser.Expand(r.paths, r.stdinReader(), r.in.limits)
	return slices.DeleteFunc(sources, func(s *parser.Source) bool { return r.excluded[s.Name] }), errs
}

// bundleInput returns the input in the form that package bundle takes.
func (r *replay) logs() bundle.Input {
	return bundle.Input{Limits: r.in.limits, Open: func() []*parser.Source {
		sources, _ := r.open()
		return sources
	}}
}
