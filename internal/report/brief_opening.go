package report

import (
	"strings"

	"zlog/internal/base/textutil"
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

// briefWorking says which services and connections worked during the incident that d leads. d may be nil.
func briefWorking(d *diagnosis.Diagnosis, services []string) []string {
	if d == nil {
		return nil
	}

	var names, lines []string
	for _, service := range services {
		names = append(names, textutil.Escape(service))
	}
	if len(names) > 0 {
		lines = append(lines, "Dials to "+textutil.AndAtMost(names, mdMaxNames, "more")+
			" succeeded during the incident, and the logs show none that failed.")
	}

	if d.Impact != nil && len(d.Impact.Routers) > 0 {
		routers := textutil.AndAtMost(d.Impact.Routers, mdMaxNames, "more")
		lines = append(lines, "The affected clients stayed connected to "+routers+".")
	}
	return bullets(lines)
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
