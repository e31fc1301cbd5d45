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

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/internal/report"
	"zlog/parser"
	"zlog/rules"
	"zlog/rules/catalog"
	"zlog/rules/ruletest"
)

const (
	maxExplainedBytes = 1 << 20 // per line
	maxCombinedLines  = 20      // longer input is only explained line by line
)

var errNoNodes = errors.New("--installation NODE=TYPE needs whole logs; for a message, give only the TYPE")

func explainCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "explain MESSAGE... | ID [PATH...] | FILE:LINE [PATH...]",
		Short: "Explain a log message, a rule ID or FILE:LINE",
		Long: `Explain what an OpenZiti log message means, when it is harmless, what can cause it and what to do. A
phrase or an error code is enough; if several messages contain it, they are listed. If up to 20 lines
point to one problem together, its diagnosis follows. Without arguments, or with -, lines are read from
standard input.

An ID shows its rule or recipe, as zlog rules show does. Add the logs to see that finding with its evidence instead.

FILE:LINE explains a line that an answer cites. Answers omit the directory, so FILE is also sought up to three levels
below the working directory, or in the directories and archives that you add. A shortened citation, such as ctrl3:90,
needs the paths that the answer was given.`,
		Example: `  zlog explain 'service 5xTq has no terminators'
  zlog explain INVALID_AUTH
  zlog explain quorum-loss
  zlog explain ctrl1.log:242 logs/
  journalctl -u ziti-router -n 5 -o short-iso | zlog explain`,
		ValidArgsFunction: e.completeIDs(""),
	}

	in := &inputFlags{}
	in.registerZone(e, c)
	in.registerInstallation(e, c)
	formats := addOutputFlags(c, "text", "text", "json")
	e.addVerbosityFlags(c, "the headline", "every cause, related messages and the whole log line")

	return e.withRules(c, func(cc *cobra.Command, set *rules.Set, args []string) error {
		outs, err := e.parseOutputs(formats)
		if err != nil {
			return err
		}
		if e.installations, err = in.parseInstallations(set); err != nil {
			return err
		}
		if len(outs) > 1 {
			return errors.New("explain accepts only one -o, because it reads its input once")
		}
		if len(args) == 0 && lacksPipedInput(e.in) {
			return errors.New("explain needs a message in quotes, an ID or FILE:LINE, such as: " +
				"zlog explain 'log not found'")
		}

		if len(args) == 0 && outs[0].file == "" { // explain each line as it arrives
			return e.explainLines(cc.Context(), set, e.in, outs[0].format)
		}
		return e.writeOutputs(outs, func(format string) error { return e.explainArguments(cc, set, args, format) })
	})
}

// explainArguments decides whether the arguments are positions, an ID with logs, or lines to explain.
func (e *env) explainArguments(c *cobra.Command, set *rules.Set, args []string, format string) error {
	if len(args) == 0 || slices.Equal(args, []string{"-"}) {
		return e.explainLines(c.Context(), set, e.in, format)
	}

	if !e.inProcess {
		n := len(args)
		for n > 1 && args[n-1] != "-" && pathExists(args[n-1]) {
			n--
		}
		subjects, paths := args[:n], args[n:]

		var positions []position
		for _, arg := range subjects {
			if p, ok := parsePosition(arg, len(paths) > 0); ok {
				positions = append(positions, p)
			}
		}

		switch {
		case len(positions) == n:
			return e.explainPositions(c.Context(), set, positions, paths, format)
		case len(positions) > 0 && positions[0].String() == args[0] && looksLikePath(args[n-1]):
			return fmt.Errorf("%s: no such file or directory", args[n-1])
		case n == 1 && len(paths) > 0 && isFindingID(set, args[0]):
			return e.explainFinding(c, set, args[0], paths, format)
		}
	}

	isPhrase := func(a string) bool { return strings.Contains(a, " ") }
	isWord := func(a string) bool { return !strings.Contains(a, "-") || catalog.Describe(set, a) == nil }
	if !slices.ContainsFunc(args, isPhrase) && slices.ContainsFunc(args, isWord) {
		args = []string{strings.Join(args, " ")} // one line without quotes
	}
	return e.explainLines(c.Context(), set, strings.NewReader(strings.Join(args, "\n")+"\n"), format)
}

// isFindingID reports whether word is the ID of a rule or of an unknown error.
func isFindingID(set *rules.Set, word string) bool {
	return isUnknownErrorID(word) || catalog.Describe(set, word) != nil
}

// isUnknownErrorID reports whether id is that of a finding about an error without a rule.
func isUnknownErrorID(id string) bool {
	return strings.HasPrefix(id, rules.UnmatchedPrefix) && rules.IsID(id)
}

// explainPositions explains the record at each position.
func (e *env) explainPositions(
	ctx context.Context, set *rules.Set, positions []position, paths []string, format string,
) error {
	if len(e.installations.ByNode) > 0 {
		return errNoNodes
	}

	e.readsLogs = true
	read := ruletest.NewParseFunc(ctx, nil)
	for i, p := range positions {
		record, err := readRecord(ctx, p, paths)
		if err != nil {
			return err
		}

		in := rules.Interpretation{Meaning: set.Meaning(record)}
		if in.Meaning == nil {
			in = set.Interpret(record.Text, read)
		}

		x := e.explainInstalled(set, i+1, in)
		x.Record = &report.Record{Source: record.Source, Line: record.Line, Text: record.Text}
		if err := e.writeExplanation(x, format, i > 0); err != nil {
			return err
		}
	}
	return nil
}

// explainFinding shows the findings with an ID in the logs at paths. If there are none, it explains the ID.
func (e *env) explainFinding(c *cobra.Command, set *rules.Set, id string, paths []string, format string) error {
	extraRules, _ := c.Flags().GetStringSlice("rules")
	zones, _ := c.Flags().GetStringArray("zone")
	in := &inputFlags{limits: parser.DefaultLimits(), noIgnore: true, rules: extraRules, zones: zones}
	in.installations, _ = c.Flags().GetStringArray("installation")

	o, err := e.analyzeAndWarnUnreadable(c, in, paths)
	if err != nil {
		return err
	}
	e.exitCode = exitCodeForReadErrors(o)
	o.Result = e.input.fillSteps(o.Result)

	var found []*diagnosis.Diagnosis
	for _, list := range [][]diagnosis.Diagnosis{o.Result.Diagnoses, o.Result.Inconclusive} {
		for i := range list {
			if textutil.Intersect(list[i].IDs(), set.CurrentPatterns(id)) {
				found = append(found, &list[i])
			}
		}
	}

	described := catalog.Describe(set, id)
	switch {
	case len(found) == 0 && described == nil:
		return fmt.Errorf("these logs have no finding %s", id)
	case len(found) == 0:
		fmt.Fprintf(e.err, "zlog: these logs have no finding %s; showing its general description\n", id)
		return e.explainID(set, 1, described, format, false)
	case format == "text":
		return report.Findings(e.out, o.Result, found, e.textOptions())
	}

	d := found[0]
	x := newExplanation(1, rules.Interpretation{Meaning: &rules.Meaning{
		Title: d.Title, Severity: d.Severity, Summary: d.Summary, Steps: d.Remediation, References: d.References,
	}})
	x.ID = d.ID
	x.Diagnosis = d
	return e.writeExplanation(x, format, false)
}

// explainID explains an ID, which is on the given line of the input.
func (e *env) explainID(set *rules.Set, line int, d *catalog.Description, format string, separate bool) error {
	x := e.explainInstalled(set, line, rules.Interpretation{Meaning: d.Meaning})
	x.ID, x.Kind = d.ID, d.Kind
	if format == "json" || e.quiet || d.Kind == catalog.KindReason || d.Kind == catalog.KindFault {
		return e.writeExplanation(x, format, separate)
	}

	if separate {
		fmt.Fprintln(e.out)
	}
	if d.Kind == catalog.KindRecipe {
		procedure := set.Procedure(set.Recipe(d.ID), rules.Target{Installation: e.installations.All})
		return report.Procedure(e.out, procedure, e.textOptions())
	}
	return report.Rule(e.out, set, d.ID, rules.DetectedInstallation{}, e.textOptions())
}

// explainLines explains each line of the input, and then what the lines show together. In JSON there is one object per
// line of input.
func (e *env) explainLines(ctx context.Context, set *rules.Set, in io.Reader, format string) error {
	if len(e.installations.ByNode) > 0 {
		return errNoNodes
	}

	read := ruletest.NewParseFunc(ctx, nil)
	scanner := bufio.NewScanner(parser.NewUTF8Reader(in))
	scanner.Buffer(nil, maxExplainedBytes)
	if format == "text" {
		scanner.Split(scanMessages)
	}

	var lines, ids []string
	written := 0
	var combined *diagnosis.Result
	for n := 1; scanner.Scan(); n++ {
		text := strings.TrimSpace(scanner.Text())
		if text == "" && format == "text" {
			continue
		}
		written++

		if d := catalog.Describe(set, text); d != nil {
			if err := e.explainID(set, n, d, format, written > 1); err != nil {
				return err
			}
			continue
		}
		if isUnknownErrorID(text) && !e.inProcess {
			return fmt.Errorf("%s is an error that no rule matches; add the logs to see it: zlog explain %[1]s PATH",
				text)
		}

		explanation := e.explainInstalled(set, n, set.Interpret(text, read))
		if !explanation.Known && strings.Contains(text, "-") && rules.IsID(text) {
			explanation.Hint = set.SuggestID(text)
		}

		combined = nil
		if len(lines) < maxCombinedLines {
			lines = append(lines, scanner.Text())
			ids = append(ids, explanation.ID)
			combined = e.diagnoseTogether(ctx, set, lines, ids)
		}
		if combined != nil {
			explanation.Diagnosis = &combined.Diagnoses[0]
		}

		if err := e.writeExplanation(explanation, format, written > 1); err != nil {
			return err
		}
	}

	if err := scanner.Err(); err != nil {
		return fmt.Errorf("explain: %w; a line is limited to %d bytes", err, maxExplainedBytes)
	}
	if written == 0 {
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

	if separate && !e.quiet {
		fmt.Fprintln(e.out)
	}
	return report.Explain(e.out, x, e.textOptions())
}

// diagnoseTogether analyzes lines as a log. It returns nil unless that finds a problem other than the explained rules.
// A single line is treated as a list of phrases.
func (e *env) diagnoseTogether(ctx context.Context, set *rules.Set, lines, explained []string) *diagnosis.Result {
	text := strings.Join(lines, "\n")
	if len(lines) == 1 && !strings.ContainsAny(text, "{[=") {
		text = strings.NewReplacer(", ", "\n", "; ", "\n", "|", "\n").Replace(text)
	}
	if !strings.Contains(text, "\n") {
		return nil
	}

	run := analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits(), Installations: e.installations}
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

// explainInstalled converts an interpretation for output, with the commands that --installation asks for.
func (e *env) explainInstalled(set *rules.Set, line int, in rules.Interpretation) *report.Explanation {
	x := newExplanation(line, in)
	x.Steps = append([]diagnosis.Step{}, plan.ForInstallation(set, x.Steps, e.installations.All)...)
	return x
}

// newExplanation converts an interpretation for output.
func newExplanation(line int, in rules.Interpretation) *report.Explanation {
	explanation := &report.Explanation{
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
		explanation.Candidates = append(explanation.Candidates,
			report.Candidate{ID: c.ID, Title: c.Title, Message: c.Message})
	}

	meaning := in.Meaning
	if meaning == nil {
		return explanation
	}

	explanation.Known = true
	explanation.Title = meaning.Title
	explanation.Severity = meaning.Severity
	explanation.Harmless = meaning.HarmlessNote
	explanation.Meaning = meaning.SummaryWithBug()
	for _, c := range meaning.Causes {
		explanation.Causes = append(explanation.Causes,
			report.Cause{Cause: c.Cause, Check: c.Check, Confirmed: c.Confirmed})
	}

	steps := diagnosis.WarnInRecipes(diagnosis.ReferToBranches(meaning.Steps), diagnosis.MaxInlineSteps)
	explanation.Steps = append(explanation.Steps, steps...)
	explanation.References = append(explanation.References, meaning.References...)
	explanation.Remedy = meaning.Remedy
	if len(meaning.Steps) > 0 {
		explanation.Remedy = meaning.Steps[0].Do
	}
	explanation.SeeAlso = meaning.SeeAlso

	if meaning.Signature == nil {
		if meaning.Reason != nil {
			explanation.ID = meaning.Reason.ID
		}
		return explanation
	}
	explanation.ID = meaning.Signature.ID
	explanation.IsRule = true
	explanation.Defect = meaning.Signature.Bug.ForReport()
	return explanation
}
