package cmd

import (
	"fmt"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/rules"
)

func rulesCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "rules",
		Short: "List, test and write diagnostic rules",
		Long: `zlog's rules are written in YAML. A signature matches one log line, a diagnosis correlates several, and a
recipe is a procedure that their steps can share. To write your own, start with zlog rules new.`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(rulesListCommand(e), rulesShowCommand(e), rulesSearchCommand(e), rulesCheckCommand(e),
		rulesTestCommand(e), rulesNewCommand(e), rulesTraceCommand(e), rulesCoverageCommand(e), rulesDriftCommand(e),
		rulesExportCommand(e))
	return c
}

// withRules adds the --rules flag to c, and makes c call run with the built-in and the user's rules.
func (e *env) withRules(c *cobra.Command, run func(*cobra.Command, *rules.Set, []string) error) *cobra.Command {
	extra := c.Flags().StringSlice("rules", nil, "`FILE` load additional rules from a file or directory")
	c.RunE = func(cc *cobra.Command, args []string) error {
		set, err := e.loadRules(*extra)
		if err != nil {
			return err
		}
		return run(cc, set, args)
	}
	return c
}

// loadPackAndGivenRules loads the built-in pack and the given files or directories, but not the user's other rule
// files. It also returns the names of the files that it read.
func (e *env) loadPackAndGivenRules(paths []string) (*rules.Set, []string, error) {
	names, err := expandRulePaths(paths)
	if err != nil {
		return nil, nil, err
	}
	own, err := readRuleFiles(names)
	if err != nil {
		return nil, nil, err
	}

	set, err := builtin.Load(e.pack, own)
	if err != nil {
		return nil, nil, err
	}
	return set, set.Files[len(set.Files)-len(own):], nil
}

// printTable prints rows in aligned columns. On a terminal, long lines are clipped.
func (e *env) printTable(rows [][]string) error {
	t := summary.NewTable("", rows[0]...)
	for _, cells := range rows[1:] {
		t.Add(cells...)
	}

	width := terminalWidth(e.out)
	if !isTTY(e.out) {
		width = unlimitedWidth
	}
	for _, line := range report.TableLines(t, unlimitedWidth) {
		if _, err := fmt.Fprintln(e.out, textutil.Clip(line, width)); err != nil {
			return err
		}
	}
	return nil
}

// countNoun returns n with a regular noun, such as "1 file" or "2 files".
func countNoun(n int, noun string) string { return textutil.Count(n, noun, noun+"s") }
