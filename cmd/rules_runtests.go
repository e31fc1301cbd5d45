package cmd

import (
	"fmt"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/rules/ruletest"
)

func rulesTestCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "test [FILE...]",
		Short: "Run the samples and tests in rule files",
		Long: `Run the samples and tests in the given rule files or, without arguments, in the built-in rules. The exit
status is 1 if any of them fails, and 2 if a rule file is invalid.`,
		Example: "  zlog rules test\n  zlog rules test zlog.rules.yaml",
	}

	formats := addOutputFlags(c, "text", "text", "json")
	c.RunE = func(cc *cobra.Command, paths []string) error {
		set, files, err := e.loadPackAndGivenRules(paths)
		if err != nil {
			return err
		}
		if len(paths) == 0 {
			files = nil // all samples
		} else if files == nil {
			files = []string{} // a directory without rule files
		}
		e.printRuleWarnings(set)

		r, err := ruletest.Run(cc.Context(), set, files)
		if err != nil {
			return err
		}
		if len(r.Failed)+r.FailedTests() > 0 {
			e.exitCode = exitFound
		}
		return e.writeJSONOrTextPerFlags(formats, r, func() error { return e.printTests(r) })
	}
	return c
}

func (e *env) printTests(r *ruletest.Report) error {
	for _, p := range r.Failed {
		fmt.Fprintf(e.out, "%s: rule %q: sample must %s: %s\n", p.Position, p.Signature, p.Must, p.Failure)
		fmt.Fprintf(e.out, "  %s\n", textutil.Escape(p.Sample))
	}
	for _, t := range r.Tests {
		for _, failure := range t.Failures {
			fmt.Fprintf(e.out, "%s: test %q: %s\n", t.Position, t.Name, failure)
		}
	}

	_, err := fmt.Fprintf(e.out, "%s, %d failed; %s, %d failed\n",
		countNoun(r.Samples, "sample"), len(r.Failed), countNoun(len(r.Tests), "test"), r.FailedTests())
	return err
}
