package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Preflight writes the result of the preflight checks for a terminal. result is the diagnosis of the same input.
func Preflight(w io.Writer, r *diagnosis.Preflight, result *diagnosis.Result, o TextOptions) error {
	result = result.In(o.Zone)
	r, result = diagnosis.ForPeople(result, r), result.ForPeople()
	t := newTextReport(result, o)
	if o.Quiet {
		t.quietHeadline(preflightHeadline(r))
		return t.flush(w, o)
	}

	mark, head, status := preflightHeadline(r)
	if slices.ContainsFunc(r.Checks, func(c diagnosis.Check) bool { return timefmt.HasTime(c.Label) }) {
		status = summary.WithZone(status, summary.ZoneLabel(result))
	}
	t.headline(mark, head, status)
	problems := r.Count(diagnosis.CheckProblem)

	t.line()
	marks := map[string]span{
		diagnosis.CheckOK: {"  ✔ ", green}, diagnosis.CheckProblem: {"  ✘ ", red},
		diagnosis.CheckUnknown: {"  ? ", yellow},
	}
	var steps []diagnosis.Step
	for _, c := range r.Checks {
		text := c.Label
		if c.Source != "" {
			text += fmt.Sprintf(" (%s:%d)", strings.TrimPrefix(c.Source, sharedDir(r.Checks)), c.Line)
		}
		t.wrapped(marks[c.State], text, plain)

		if problems > 0 && c.State != diagnosis.CheckProblem && !o.Verbose {
			continue // the steps of other checks would bury the repairs
		}
		for _, step := range c.Steps {
			repeated := slices.ContainsFunc(steps,
				func(s diagnosis.Step) bool { return s.Instruction() == step.Instruction() })
			if !repeated {
				steps = append(steps, step)
			}
		}
	}
	t.stepList("Next steps", steps)

	notes := slices.Clone(r.Notices)
	if !r.CheckedAt.IsZero() {
		notes = append(notes, "Certificate dates were checked against the current time, "+
			o.Zone.Labeled(r.CheckedAt.Time)+".")
	}
	if len(notes) > 0 {
		t.line()
	}
	for _, note := range notes {
		t.wrapped(indentBy(0), note, plain)
	}
	return t.flushWithSources(w)
}

func preflightHeadline(r *diagnosis.Preflight) (mark summary.Status, head, status string) {
	problems, unknown := r.Count(diagnosis.CheckProblem), r.Count(diagnosis.CheckUnknown)
	counts := fmt.Sprintf("%d passed · %d failed · %d unknown", r.Count(diagnosis.CheckOK), problems, unknown)
	switch {
	case r.Joiner == "" && problems > 0:
		return summary.StatusProblem, "Do not join these controllers: more than one is bootstrapped", ""
	case r.Joiner == "":
		return summary.StatusInconclusive, "Cannot tell which controller is to join", ""
	case problems > 0:
		return summary.StatusProblem, r.Joiner + " cannot join the cluster safely", counts
	case unknown > 0:
		incomplete := textutil.Count(unknown, "check needs", "checks need")
		return summary.StatusInconclusive, "No problems found for " + r.Joiner + ", but " + incomplete + " more input",
			counts
	}
	return summary.StatusHealthy, r.Joiner + " can join the cluster", counts
}

// sharedDir returns the directory, with its trailing slash, that contains every cited file.
func sharedDir(checks []diagnosis.Check) string {
	var sources []string
	for _, c := range checks {
		if c.Source != "" {
			sources = append(sources, c.Source)
		}
	}

	dir := sources[0]
	for {
		dir = dir[:strings.LastIndexByte(strings.TrimSuffix(dir, "/"), '/')+1]
		if !slices.ContainsFunc(sources, func(source string) bool { return !strings.HasPrefix(source, dir) }) {
			return dir
		}
	}
}
