package cmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/report"
	"zlog/parser"
	"zlog/rules"
	"zlog/rules/ruletest"
)

const (
	maxExplainedBytes = 1 << 20 // per line
	maxCombinedLines  = 20      // longer input is only explained line by line
)

func explainCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "explain LINE...",
		Short: "Explain a log message",
		Long: `Explain what an OpenZiti log message means, when it is harmless, what can cause it and what to do. A
phrase or an error code is enough; if several messages contain it, they are listed. If up to 20 lines
point to one problem together, its diagnosis follows. Without arguments, or with -, lines are read from
standard input.`,
		Example: `  zlog explain 'service 5xTq has no terminators'
  zlog explain INVALID_AUTH
  journalctl -u ziti-router -n 5 -o cat | zlog explain`,
	}
	formats := addOutputFlags(c, "text", "text", "json")
	return e.withRules(c, func(cc *cobra.Command, set *rules.Set, args []string) error {
		if len(args) > 1 && !slices.ContainsFunc(args, func(a string) bool { return strings.Contains(a, " ") }) {
			args = []string{strings.Join(args, " ")} // one line without quotes
		}
		in := io.Reader(strings.NewReader(strings.Join(args, "\n") + "\n"))
		if len(args) == 0 || len(args) == 1 && args[0] == "-" {
			if len(args) == 0 && lacksPipedInput(e.in) {
				return errors.New("explain needs a line in quotes, such as: zlog explain 'log not found'")
			}
			in = e.in
		}
		outs, err := e.parseOutputs(formats)
		if err != nil {
			return err
		}
		if len(outs) > 1 {
			return errors.New("explain accepts only one -o, because it reads its input once")
		}
		if outs[0].file == "" && len(args) == 0 { // explain each line as it arrives
			return e.explainLines(cc.Context(), set, in, outs[0].format)
		}
		return e.writeOutputs(outs, func(format string) error { return e.explainLines(cc.Context(), set, in, format) })
	})
}

// explainLines explains each line of the input, and then what the lines show together. In JSON there is one object per
// line of input.
func (e *env) explainLines(ctx context.Context, set *rules.Set, in io.Reader, format string) error {
	read := ruletest.NewParseFunc(ctx, nil)
	scanner := bufio.NewScanner(in)
	scanner.Buffer(nil, maxExplainedBytes)
	var lines, ids []string
	var combined *diagnosis.Result
	for n := 1; scanner.Scan(); n++ {
		text := strings.TrimSpace(strings.TrimPrefix(scanner.Text(), "\ufeff"))
		if text == "" && format == "text" {
			continue
		}
		x := newExplanation(n, set.Interpret(text, read))
		if combined = nil; len(lines) < maxCombinedLines {
			lines, ids = append(lines, scanner.Text()), append(ids, x.ID)
			combined = diagnoseTogether(ctx, set, lines, ids)
		}
		if combined != nil {
			x.Diagnosis = &combined.Diagnoses[0]
		}
		if err := e.writeExplanation(x, format, len(lines) > 1); err != nil {
			return err
		}
	}
	if err := scanner.Err(); err != nil {
		return fmt.Errorf("explain: %w; a line is limited to %d bytes", err, maxExplainedBytes)
	}
	if len(lines) == 0 {
		return errors.New("there is no line to explain")
	}
	if combined == nil || format == "json" {
		return nil
	}
	fmt.Fprint(e.out, "\nTogether, these messages point to one problem:\n\n")
	return report.Text(e.out, combined, e.textOptions())
}

func (e *env) writeExplanation(x *report.Explanation, format string, separate bool) error {
	if format == "json" {
		return report.EncodeJSON(e.out, x, "")
	}
	if separate {
		fmt.Fprintln(e.out)
	}
	return report.Explain(e.out, x, e.textOptions())
}

// diagnoseTogether analyzes lines as a log. It returns nil unless that finds a problem other than the explained rules.
// A single line is treated as a list of phrases.
func diagnoseTogether(ctx context.Context, set *rules.Set, lines, explained []string) *diagnosis.Result {
	text := strings.Join(lines, "\n")
	if len(lines) == 1 && !strings.ContainsAny(text, "{[=") {
		text = strings.NewReplacer(", ", "\n", "; ", "\n", "|", "\n").Replace(text)
	}
	if !strings.Contains(text, "\n") {
		return nil
	}
	run := analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text+"\n"), run.Limits)
	o, err := run.Analyze(ctx, sources, nil)
	if err != nil || o.Result.Verdict != diagnosis.Problem {
		return nil
	}
	if d := &o.Result.Diagnoses[0]; d.Unmatched || slices.Contains(explained, d.ID) {
		return nil
	}
	return o.Result
}

// newExplanation converts an interpretation for output.
func newExplanation(line int, in rules.Interpretation) *report.Explanation {
	x := &report.Explanation{
		Line:        line,
		Severity:    diagnosis.Info,
		Causes:      []report.Cause{},
		Steps:       []diagnosis.Step{},
		References:  []string{},
		Approximate: in.Approx,
		Error:       in.Failure.Error,
		Component:   in.Component,
		StackFrame:  in.StackFrame,
	}
	for _, c := range in.Candidates {
		x.Candidates = append(x.Candidates, report.Candidate{ID: c.ID, Title: c.Title, Message: c.Message})
	}
	m := in.Meaning
	if m == nil {
		return x
	}
	x.Known, x.Title, x.Severity, x.Harmless, x.Meaning = true, m.Title, m.Severity, m.HarmlessNote, m.Summary
	for _, c := range m.Causes {
		x.Causes = append(x.Causes, report.Cause{Cause: c.Cause, Check: c.Check, Confirmed: c.Confirmed})
	}
	x.Steps, x.References, x.Remedy = append(x.Steps, m.Steps...), append(x.References, m.References...), m.Remedy
	if len(m.Steps) > 0 {
		x.Remedy = m.Steps[0].Do
	}
	if m.Signature == nil {
		x.ID = m.Reason.ID
		return x
	}
	x.ID, x.IsRule, x.Defect = m.Signature.ID, true, m.Signature.Bug.ForReport()
	if bug := m.Signature.Bug; bug != nil {
		x.Meaning += " " + bug.DescribeCauseAndFix("")
	}
	return x
}
