package report

import (
	"fmt"
	"io"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Step writes one step of the answer's plan with all its parts, below the headline. number may be that of a choice.
func Step(w io.Writer, r *diagnosis.Result, number string, o TextOptions) error {
	a := summary.ForResult(r)
	procedures := summary.Procedures(summary.StepItems(a.Steps))
	selected := generic.Filter(procedures, func(p summary.Procedure) bool {
		return p.Position.Label() == number || p.Numeral() == number
	})
	if len(selected) == 0 {
		return unknownStepError(number, procedures)
	}

	section := summary.Section{Kind: summary.KindSteps, Title: "Step " + number, Note: summary.Assumption(a.Steps)}
	for _, p := range selected {
		section.Items = slices.Concat(section.Items, []summary.Item{p.Item}, p.Steps)
	}

	t := newTextReport(r, o)
	t.headlineOnly(a)
	t.sections([]summary.Section{section})
	if first := selected[0]; first.Number > 1 {
		t.blank()
		t.wrapped(indentBy(0), "Do the earlier steps of the plan first. Run without --step to see them.", dim)
	}
	return t.flush(w, o)
}

func unknownStepError(number string, procedures []summary.Procedure) error {
	if len(procedures) == 0 {
		return fmt.Errorf("--step %q: the answer has no steps; run without --step to see it", number)
	}

	var labels []string
	for _, p := range procedures {
		labels = append(labels, p.Position.Label())
	}
	return fmt.Errorf("--step %q: the plan has no such step; use %s", number, textutil.Or(slices.Compact(labels)))
}
