package cmd

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// pickFinding keeps of a result the finding of a number, as the report lists them, and what follows from it; 0 keeps all.
func pickFinding(r *diagnosis.Result, n int) error {
	if n == 0 {
		return nil
	}
	found := summary.Findings(r)
	if n < 0 || n > len(found) {
		return fmt.Errorf("--finding %d: the report has %s", n, summary.Count(len(found), "finding", "findings"))
	}
	one := found[n-1].ID
	nodes := found[n-1].Nodes
	r.Diagnoses = slices.DeleteFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool {
		return (d.ID != one || !slices.Equal(d.Nodes, nodes)) && d.ExplainedBy != one
	})
	return nil
}

// second gives the command that was typed with --finding 2, "" if it cannot be repeated, is long, or no terminal shows it.
func (e *env) second(paths []string) string {
	if !isTTY(e.out) || len(paths) == 0 || slices.Contains(paths, "-") || slices.ContainsFunc(e.typed, func(a string) bool {
		return strings.HasPrefix(a, "--finding") || descriptor.MatchString(a) || strings.ContainsAny(a, " '\"\\$`*?[]{}()<>|&;~#!")
	}) {
		return ""
	}
	line := strings.Join(append([]string{"zlog", "--finding", "2"}, e.typed...), " ")
	if len(line) > 100 {
		return ""
	}
	return strings.Replace(line, " diagnose ", " ", 1)
}
