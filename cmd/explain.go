package cmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/report"
	"zlog/rules"
)

func explainCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "explain LINE…",
		Short: "what a log line means",
		Long: `Says in plain words what a line of OpenZiti's means, when it is harmless, what may be behind it and how to tell, and
what to do. A part of a line is enough. Without a line, or with -, the lines come from standard input.`,
		Example: `  zlog explain 'service 5xTq has no terminators'
  journalctl -u ziti-router -n 5 -o cat | zlog explain`,
	}
	kind := outputFlag(c, "text", "text", "json")
	return e.onRules(c, func(cc *cobra.Command, set *rules.Set, args []string) error {
		if len(args) > 1 && !slices.ContainsFunc(args, func(a string) bool { return strings.Contains(a, " ") }) {
			args = []string{strings.Join(args, " ")} // the quotes were forgotten
		}
		in := io.Reader(strings.NewReader(strings.Join(args, "\n") + "\n"))
		if len(args) == 0 || len(args) == 1 && args[0] == "-" {
			if len(args) == 0 && isTerminal(e.in) {
				return errors.New("explain wants a line in quotes, such as: zlog explain 'log not found'")
			}
			in = e.in
		}
		outs, err := e.outputs(kind)
		if err != nil {
			return err
		}
		if len(outs) > 1 {
			return errors.New("explain reads its lines once: give one -o")
		}
		if outs[0].file == "" && len(args) == 0 { // a line is explained as it comes
			return e.explainLines(cc.Context(), set, in, outs[0].kind)
		}
		return e.deliver(outs, func(kind string) error { return e.explainLines(cc.Context(), set, in, kind) })
	})
}

// mostExplained is the length of a line that is explained; more of it is not looked at.
const mostExplained = 1 << 20

// explainLines answers line by line.
func (e *env) explainLines(ctx context.Context, set *rules.Set, in io.Reader, format string) error {
	read := lineReader(ctx, nil)
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, mostExplained)
	told := 0
	for n := 1; lines.Scan(); n++ {
		text := strings.TrimSpace(lines.Text())
		if text == "" && format == "text" {
			continue
		}
		m, ev := meaningOf(set, read, text)
		if format == "json" {
			if err := report.Encode(e.out, explained(n, m), ""); err != nil { // an object a line
				return err
			}
		} else {
			if told > 0 {
				fmt.Fprintln(e.out)
			}
			e.page().meaning(m, ev)
		}
		told++
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("explain: %w; a line may have %d bytes", err, mostExplained)
	}
	if told == 0 {
		return errors.New("there is no line to explain")
	}
	return nil
}

// meaningOf reads a line as a log has it, or else as somebody pasted it: a piece, cut short, or with another time in front. Of a line that
// zlog does not know it gives what can be told of it.
func meaningOf(set *rules.Set, read rules.Reader, text string) (best *rules.Meaning, of *event.Event) {
	look := func(e *event.Event) {
		m := set.Meaning(e)
		if of == nil || m != nil && (best == nil || best.Signature == nil && m.Signature != nil) {
			best = m
			kept := *e
			of = &kept
		}
	}
	known := func() bool { return best != nil && best.Signature != nil }
	if n := len(text); n > 2 && text[0] == text[n-1] && strings.IndexByte("\"'`", text[0]) >= 0 {
		text = text[1 : n-1]
	}
	if read(text+"\n", look); known() {
		return best, of
	}
	piece := strings.Trim(text, "\"'`…. ")
	pieces := append([]string{piece}, valuesOfCut(piece)...)
	for _, end := range []string{"", ">"} { // the mark of a line that goes on
		for _, p := range pieces {
			if !known() {
				look(&event.Event{Msg: p + end, Text: p + end, Lines: 1, Line: 1})
			}
		}
	}
	if rest := timeInFront.ReplaceAllString(piece, ""); !known() && rest != piece {
		if m, e := meaningOf(set, read, rest); m != nil {
			return m, e
		}
	}
	for _, p := range pieces {
		if sig := set.Near(p); !known() && sig != nil {
			return set.MeaningOf(sig), nil
		}
	}
	return best, of
}

// timeInFront is what a terminal, a pager or a ticket puts before a line.
var timeInFront = regexp.MustCompile(`^\W*(?:[A-Z][a-z]{2} +\d+ |[\d/.-]+[T ])?\d+:\d+(?::\d+)?\S*\s+`)

// valuesOfCut gives the message and the error of a record that was cut somewhere, as far as they are there.
func valuesOfCut(text string) []string {
	var out []string
	for _, of := range [][2]string{{`"msg":"`, `","`}, {`"error":"`, `","`}, {`error=[`, `]`}} {
		if _, rest, ok := strings.Cut(text, of[0]); ok {
			value, _, _ := strings.Cut(rest, of[1])
			out = append(out, strings.Trim(value, `"}`))
		}
	}
	return out
}

// explanation is the answer to one line, as -o json prints it.
type explanation struct {
	Line       int                `json:"line"`
	Known      bool               `json:"known"`
	ID         string             `json:"id"`
	Title      string             `json:"title"`
	Severity   diagnosis.Severity `json:"severity"`
	Harmless   string             `json:"harmless"`
	Meaning    string             `json:"meaning"`
	Causes     []rules.Cause      `json:"causes"`
	Remedy     string             `json:"remedy"`
	Steps      []diagnosis.Step   `json:"steps"`
	References []string           `json:"references"`
	Defect     *diagnosis.Defect  `json:"defect"`
}

func explained(line int, m *rules.Meaning) explanation {
	x := explanation{Line: line, Severity: diagnosis.Info, Causes: []rules.Cause{}, Steps: []diagnosis.Step{}, References: []string{}}
	if m == nil {
		return x
	}
	x.Known, x.Title, x.Severity, x.Harmless, x.Meaning = true, m.Title, m.Severity, m.Harmless, m.What
	x.Causes, x.Steps, x.References = append(x.Causes, m.Causes...), append(x.Steps, m.Steps...), append(x.References, m.References...)
	x.Remedy = m.Remedy
	if len(m.Steps) > 0 {
		x.Remedy = m.Steps[0].Do
	}
	switch {
	case m.Signature != nil:
		x.ID, x.Defect = m.Signature.ID, m.Signature.Defect.Known()
	case m.Reason != nil:
		x.ID = m.Reason.ID
	}
	return x
}

// meaning prints what a line means.
func (p *page) meaning(m *rules.Meaning, e *event.Event) {
	if m == nil {
		p.unknown(e)
		return
	}
	p.head("%s.", strings.TrimSuffix(m.Title, "."))
	p.head("")
	p.wrap("  ", "  ", m.What)
	if m.Harmless != "" {
		p.wrap("  ", "  ", "Harmless: "+m.Harmless)
	}
	p.causes(m.Causes)
	p.steps(m)
	if m.Beside != "" {
		p.head("")
		p.wrap("  See also: ", "  ", m.Beside)
	}
	for _, r := range m.References {
		p.head("  %s", r)
	}
}

// frameOfStack is a line below a crash.
var frameOfStack = regexp.MustCompile(`\.go:\d+( \+0x[0-9a-f]+)?$|^\S+\((\.\.\.|[{0].*)?\)$|^goroutine \d+ `)

// unknown says what can be told of a line that zlog does not know.
func (p *page) unknown(e *event.Event) {
	p.head("zlog does not know this line.")
	if e == nil {
		return
	}
	if frameOfStack.MatchString(strings.TrimSpace(e.Msg)) {
		p.wrap("  ", "  ", "It is from the stack of a crash. Ask for the line above it that begins with \"panic:\" or \"fatal error:\".")
		return
	}
	if e.Program != "" {
		wrote := "OpenZiti's part \"" + e.Program + "\" wrote it"
		if e.File != "" {
			wrote += ", in " + e.File
		}
		p.wrap("  ", "  ", wrote+".")
	}
	p.wrap("  ", "  ", "If its beginning or its end is missing, paste the whole line. The lines just before it may name the cause: zlog FILE reads them all.")
}

// mostCauses is how many causes the text lists; -o json has all.
const mostCauses = 5

func (p *page) causes(list []rules.Cause) {
	if len(list) == 0 {
		return
	}
	p.head("\n  Why, most frequent first, and how to tell:")
	for i, c := range list[:min(len(list), mostCauses)] {
		p.wrap(fmt.Sprintf("  %d. ", i+1), "     ", capital(c.Cause))
		if c.Check != "" {
			p.wrap("         ", "         ", c.Check)
		}
	}
	if more := len(list) - mostCauses; more > 0 {
		p.head("     … %d more (-o json has all)", more)
	}
}

func (p *page) steps(m *rules.Meaning) {
	if len(m.Steps) == 0 {
		if m.Remedy != "" {
			p.head("")
			p.wrap("  Do: ", "      ", m.Remedy)
		}
		return
	}
	p.head("\n  Do:")
	p.todo(m.Steps)
}

// todo prints steps. Commands stand unbroken on lines of their own, to be copied.
func (p *page) todo(list []diagnosis.Step) {
	for i, s := range list {
		p.wrap(fmt.Sprintf("  %d. ", i+1), "     ", s.Says())
		if s.Danger != "" {
			p.wrap("     DANGER: ", "             ", s.Danger)
		}
		if s.Command != "" {
			p.head("         %s", s.Command)
		}
	}
}

func capital(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
