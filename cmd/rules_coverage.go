package cmd

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/rules"
	"zlog/rules/authoring"
	"zlog/rules/ruletest"
)

func rulesCoverageCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "coverage",
		Short: "Show which rules have samples and test cases",
		Long: `List each signature's samples and the diagnoses that use it, and the cases and tests that expect each
diagnosis. A case is a directory with logs and an expect.json file.`,
		Args: cobra.NoArgs,
	}

	formats := addOutputFlags(c, "text", "text", "json")
	dir := c.Flags().String("cases", filepath.Join("testdata", "logs"), "`DIR` the directory that holds the cases")

	return e.withRules(c, func(_ *cobra.Command, set *rules.Set, _ []string) error {
		cases, err := ruletest.ReadCases(*dir)
		if err != nil {
			return err
		}
		coverage := authoring.MeasureCoverage(set, cases)
		return e.writeJSONOrTextPerFlags(formats, coverage,
			func() error { return e.printCoverage(coverage, *dir, len(cases)) })
	})
}

func (e *env) printCoverage(coverage authoring.Coverage, dir string, cases int) error {
	itoa := strconv.Itoa
	rows := [][]string{{"SIGNATURE", "MATCH", "NO MATCH", "USED BY", "REFERENCES", "EFFECT"}}

	var sampled, used, tested int
	for _, s := range coverage.Signatures {
		rows = append(rows, []string{
			s.ID, itoa(s.Match), itoa(s.NoMatch), strings.Join(s.UsedBy, ","), itoa(s.References), string(s.Effect),
		})
		incrementIf(&sampled, s.Match > 0)
		incrementIf(&used, len(s.UsedBy) > 0)
	}

	if err := e.printTable(rows); err != nil {
		return err
	}
	fmt.Fprintln(e.out)

	rows = [][]string{{"DIAGNOSIS", "VARIANTS", "CASES", "FORBIDDEN IN", "REFERENCES", "NAMES"}}
	for _, d := range coverage.Diagnoses {
		rows = append(rows, []string{
			d.ID,
			itoa(d.Variants),
			itoa(len(d.Cases)),
			itoa(d.Forbidden),
			itoa(d.References),
			strings.Join(d.Cases, ","),
		})
		incrementIf(&tested, len(d.Cases) > 0)
	}

	if err := e.printTable(rows); err != nil {
		return err
	}

	fmt.Fprintf(e.out, "\n%s: %d with a sample, %d used by a diagnosis.\n",
		countNoun(len(coverage.Signatures), "signature"), sampled, used)
	fmt.Fprintf(e.out, "%s: %d expected by a case or test.\n",
		textutil.Count(len(coverage.Diagnoses), "diagnosis", "diagnoses"), tested)
	if cases == 0 {
		fmt.Fprintf(e.out, "No cases found in %s; choose a directory with --cases.\n", dir)
	} else {
		fmt.Fprintf(e.out, "Read %s from %s.\n", countNoun(cases, "case"), dir)
	}
	return nil
}

func incrementIf(n *int, condition bool) {
	if condition {
		*n++
	}
}
