package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/redact"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// around is how many lines a report shows before and after a line of evidence.
const around = 4

func reportCommand(e *env) *cobra.Command {
	in, x := &input{}, &redaction{}
	made := ""
	c := &cobra.Command{
		Use:   "report [PATH…] -o FILE…",
		Short: "a page for a ticket: HTML, Markdown, JSON, SARIF, JUnit",
		Long: `Reads the logs once and writes a report to each file; the file's ending tells the kind: .html, .md, .json, .sarif,
.xml or .junit, .txt; or say kind=FILE. Secrets, addresses and names are taken out unless --level says otherwise.
The same logs give the same bytes.`,
		Example: `  zlog report ctrl1.log ctrl2.log ctrl3.log -o report.html -o report.md
  journalctl -u ziti-controller | zlog report -o report.html
  zlog report logs/ -o sarif=results.json --level strict`,
	}
	in.flags(e, c)
	x.flags(c)
	f := c.Flags()
	kind := outputFlag(c, "", kindNames()...)
	f.StringVar(&made, "time", "", "`TIME` that the report bears, not the last in the logs")
	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.outputs(kind)
		if err != nil {
			return err
		}
		if len(outs) == 0 {
			return errors.New("report: -o FILE is missing, such as -o report.html")
		}
		at, err := analysis.ParseTime(made)
		if err != nil {
			return fmt.Errorf("--time %w", err)
		}
		e.writes("--map", x.mapFile)
		rep, err := e.replayable(cc, in, args)
		if err != nil {
			return err
		}
		h, err := e.handOver(cc, in, x, rep, onlyAnswer)
		if err != nil {
			return err
		}
		h.page.Made = at
		if err := e.headline(outs, h.page.Result); err != nil {
			return err
		}
		for _, o := range outs {
			var b bytes.Buffer
			if err := kinds[o.kind](&b, h.page, handed); err != nil {
				return fmt.Errorf("report %s: %w", o.kind, err)
			}
			if o.file == "" {
				err = e.print(b.Bytes())
			} else {
				err = e.written(o.file, ", redacted: "+h.redactor.Mode().String(), fileio.WritePrivate(o.file, &b))
			}
			if err != nil {
				return err
			}
		}
		if err := x.writeMap(h.redactor); err != nil {
			return err
		}
		e.sayCheck(h.redactor)
		if h.failed {
			e.code = exitTrouble
		}
		return nil
	}
	return c
}

// handedOver is all that reports are made from, redacted.
type handedOver struct {
	page     report.Page
	redactor *redact.Redactor
	outcome  *analysis.Outcome
	plain    *diagnosis.Result // before redaction
	cite     map[string][]int  // evidence by source, before redaction
	learned                    // with names before redaction
	keep     keepSet           // the lines of an excerpt
	prefix   string            // the folder that all sources are in; it is left out of their names
	failed   bool
}

// name gives a source's name as the report has it.
func (h *handedOver) name(source string) string {
	return h.redactor.Name(strings.TrimPrefix(source, h.prefix))
}

// handing is what of the logs is handed over with the answer.
type handing int

const (
	onlyAnswer   handing = iota // the lines that it cites, and those around
	withExcerpts                // what leads to the same answer
	withLogs                    // all
)

// handOver diagnoses the input once, and takes out of the answer what is not to be seen.
func (e *env) handOver(cc *cobra.Command, in *input, x *redaction, rep *replay, what handing) (*handedOver, error) {
	ctx := cc.Context()
	stdin := e.in
	e.in = rep.input()
	o, _, err := e.analyse(cc, in, rep.paths)
	e.in = stdin
	if err != nil {
		return nil, err
	}
	res := o.Result
	h := &handedOver{outcome: o, failed: o.Failed, cite: cited(res), plain: copyResult(res)}
	sources, _ := rep.sources()
	if h.redactor, err = x.redactor(e.pack, sources); err != nil {
		return nil, err
	}
	r := h.redactor
	for _, node := range res.Nodes {
		r.Keep(node.ID)
	}
	h.prefix = folder(sources)
	if what == withExcerpts {
		h.keep = chooseLines(ctx, rep, o, h.plain)
	}
	var expected *redact.Expected
	if what != withLogs && r.Mode() != redact.Off {
		expected = r.Expected(copyResult(res))
	}
	lines := h.gather(ctx, rep, expected)
	r.Expect(expected)
	h.learned = learn(ctx, r, rep, h.prefix)
	if r.Mode() != redact.Off {
		h.leaveOut(res)
	}
	contexts := h.contexts(sources, lines)
	renameSources(res, func(name string) string { return strings.TrimPrefix(name, h.prefix) })
	r.Result(res)
	res.Redaction = redactionSummary(r)
	for _, s := range res.Sources {
		if s.Error != "" {
			fmt.Fprintf(e.err, "zlog: %s\n", s.Error)
		}
	}
	h.page = report.Page{Result: res, Contexts: contexts, Folder: r.Name(h.prefix)}
	return h, ctx.Err()
}

// folder gives the folder that all sources are in, with the slash, "" for none.
func folder(sources []*parser.Source) string {
	return summary.Folder(&diagnosis.Result{Sources: each(sources, func(s *parser.Source) diagnosis.Source { return diagnosis.Source{Name: s.Name} })})
}
