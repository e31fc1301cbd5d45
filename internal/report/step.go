package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Step writes one step of the answer's plan with all its parts, below the headline. selector is the number of a step, a
// choice or a part. If the mark of a step follows the number, the mark decides.
func Step(w io.Writer, r *diagnosis.Result, selector string, o TextOptions) error {
	r = r.In(o.Zone).ForPeople()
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

	sections := summary.OneStep(a.Steps, number)
	if len(sections) == 0 {
		return unknownStepError(number, summary.Procedures(summary.StepItems(a.Steps)))
	}

	t := newTextReport(r, o)
	t.headlineOnly(a)
	if number != printed {
		t.blank()
		t.wrapped(indentBy(0), fmt.Sprintf("The plan has changed: step %s is now step %s.", printed, number), bold)
	}
	t.sections(sections)
	return t.flush(w, o)
}

// currentNumber returns the number of the step that an earlier answer printed with a number and a mark, or "" if no
// single step is that one. A part has the mark of its outermost step.
func currentNumber(steps []diagnosis.Step, printed, mark string) string {
	var numbers []string
	for _, st := range steps {
		if st.Level == 0 && st.Mark == mark {
			numbers = append(numbers, st.Number)
		}
	}

	outermost, _, _ := strings.Cut(printed, ".")
	switch {
	case slices.Contains(numbers, outermost):
		return printed
	case len(numbers) == 1:
		return numbers[0] + strings.TrimPrefix(printed, outermost)
	}
	return ""
}

func unknownStepError(number string, procedures []summary.Procedure) error {
	if len(procedures) == 0 {
		return fmt.Errorf("--step %q: the answer has no steps; run without --step to see it", number)
	}

	var labels []string
	for _, p := range procedures {
		if label := p.Position.Label(); p.Parts > 0 && strings.HasPrefix(number, label+".") {
			return fmt.Errorf("--step %q: step %s has no such part; use --step %s to see them all",
				number, label, label)
		}
		labels = append(labels, p.Position.Label())
	}
	return fmt.Errorf("--step %q: the plan has no such step; use %s", number, textutil.Or(slices.Compact(labels)))
}
