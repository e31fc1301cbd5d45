package report

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// This file has the sections that open a brief: what happened, what kept working and what to do.

// briefCourse returns the phases of the leading incident or, if it has only one, the events around it.
func briefCourse(r *diagnosis.Result, a *summary.Answer, cite *summary.Citer) []string {
	var lines []string
	for _, row := range a.Turns {
		lines = append(lines, row.At+" "+row.What)
	}

	if s := newStory(r, a.Finding, cite); s != nil && !a.HasPhases() {
		lines = nil
		for _, step := range s.steps {
			what := step.What
			if step.Phase == phaseStart {
				what += ": " + summary.ElideMiddleBytes(summary.Title(a.Finding), 200)
			} else if step.Node != "" {
				what = step.Node + ": " + what
			}
			lines = append(lines, step.Clock+" "+summary.EnsurePeriod(what))
		}
		if s.span.Status == diagnosis.Ongoing {
			lines = append(lines, "The incident continues to the end of the logs.")
		}
	}

	if len(lines) == 0 {
		return nil
	}
	return []string{strings.Join(bullets(lines), "")} // half of an account would mislead
}

// briefOverview returns the lines of the tables of services and addresses.
func briefOverview(r *diagnosis.Result) (items []string) {
	const maxRows, width = 8, 120
	for _, t := range OverviewTables(r, r.Overview, maxRows) {
		items = append(items, strings.Join(TableLines(t, width), "\n")+"\n")
	}
	return items
}

// briefSteps returns the steps of the default answer, each with its warning.
func briefSteps(a *summary.Answer) *briefSection {
	s := &briefSection{percent: 10, ifOmitted: "The steps do not fit here. Run zlog with `--verbose` to see them."}
	if a.Finding == nil {
		return s
	}

	s.heading = summary.StepsTitle(a.Finding)
	m := &markdownBuilder{}
	plan, _ := summary.BriefSteps(s.heading, a.Steps, "in the full report")
	for _, section := range plan {
		m.writeParagraphs(section.Preface)
		for _, item := range section.Items {
			m.writeStep(item)
		}
		m.writeParagraphs(section.Note)
	}

	if m.b.Len() > 0 {
		s.items = []string{m.b.String()} // one item, because half of a repair can do harm
	}
	return s
}
