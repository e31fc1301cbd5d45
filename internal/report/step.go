package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Step writes one step of the answer's plan with all its parts, below the headline. selector is the number of a step or
// of a choice. If the mark of a step follows the number, the mark decides.
func Step(w io.Writer, r *diagnosis.Result, selector string, o TextOptions) error {
	a := summary.ForResult(r)
	printed, mark, isMarked := strings.Cut(selector, diagnosis.MarkSeparator)
	number := printed
	if isMarked {
		number = currentNumber(a.Steps, printed, mark)
	}
	if number == "" {
		return fmt.Errorf("--step %q: the plan has changed, and no longer has this step; run without --step to see it",
			selector)
	}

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
	if number != printed {
		t.blank()
		t.wrapped(indentBy(0), fmt.Sprintf("The plan has changed: step %s is now step %s.", printed, number), bold)
	}
	if first := selected[0]; first.Number > 1 {
		t.blank()
		t.wrapped(indentBy(0), "Do the earlier steps of the plan first. Run without --step to see them.", bold)
	}
	t.sections([]summary.Section{section})
	return t.flush(w, o)
}

// currentNumber returns the number of the step that an earlier answer printed with a number and a mark, or "" if no
// single step is that one.
func currentNumber(steps []diagnosis.Step, printed, mark string) string {
	var numbers []string
	for _, st := range steps {
		if st.Level == 0 && st.Mark == mark {
			numbers = append(numbers, st.Number)
		}
	}

	switch {
	case slices.Contains(numbers, printed):
		return printed
	case len(numbers) == 1:
		return numbers[0]
	}
	return ""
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
