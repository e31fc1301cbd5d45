package cmd

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/share/bundle"
)

// independentBundlePaths returns the bundles among paths if there are several and every other path is the Markdown
// issue text written next to a bundle. Separate bundles come from separate networks, so they must not be diagnosed
// together.
func independentBundlePaths(paths []string) []string {
	var found, others []string
	for _, p := range paths {
		if bundle.Is(p) {
			found = append(found, p)
		} else {
			others = append(others, p)
		}
	}

	isIssueFile := func(text string) bool {
		return slices.ContainsFunc(found, func(t string) bool { return bundle.IssueFile(t) == text })
	}
	if len(found) < 2 || slices.ContainsFunc(others, func(p string) bool { return !isIssueFile(p) }) {
		return nil
	}
	return found
}

// diagnoseBundles diagnoses each bundle separately and prints one row for each.
func (e *env) diagnoseBundles(c *cobra.Command, in *inputFlags, paths []string, limit diagnosis.Severity) error {
	var rows []report.Ticket
	for _, p := range paths {
		one := *in
		o, err := e.analyzeAndWarnUnreadable(c, &one, []string{p})
		if err != nil {
			return fmt.Errorf("%s: %w", p, err)
		}
		rows = append(rows, report.Ticket{Name: filepath.Base(filepath.Clean(p)), Result: e.input.fillSteps(o.Result)})
		if code := exitCode(o, limit); e.exitCode == exitOK || code == exitFound {
			e.exitCode = code
		}
	}

	return e.writeText(func() error {
		if e.quiet {
			var b strings.Builder
			return cmp.Or(report.Tickets(&b, rows, e.textOptions()), e.printFirstLine(b.String()))
		}

		err := report.Tickets(e.out, rows, e.textOptions())
		for i := 0; e.verbose && err == nil && i < len(rows); i++ {
			fmt.Fprintf(e.out, "\n%s\n", textutil.Escape(rows[i].Name))
			err = report.Text(e.out, rows[i].Result, e.textOptions())
		}
		return err
	})
}
