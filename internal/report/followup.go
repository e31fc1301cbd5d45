package report

import (
	"fmt"
	"io"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// followUpLabels describes each follow-up status, in output order.
var followUpLabels = []struct {
	fate      diagnosis.FollowUpStatus
	status    summary.Status
	label     string
	one, many string // what follows the count in the headline
}{
	{diagnosis.StillPresent, summary.StatusProblem, "Still present",
		"problem is still present", "problems are still present"},
	{diagnosis.NewFinding, summary.StatusProblem, "New", "problem is new", "problems are new"},
	{diagnosis.TooEarly, summary.StatusInconclusive, "Not enough data",
		"problem cannot be checked with these logs", "problems cannot be checked with these logs"},
	{diagnosis.Fixed, summary.StatusHealthy, "Resolved", "problem is resolved", "problems are resolved"},
	{diagnosis.AlreadyResolved, summary.StatusResolved, "Already resolved",
		"earlier problem has not recurred", "earlier problems have not recurred"},
}

// FollowUp writes the current status of an earlier report's findings, for a terminal. r is the result of the later
// logs.
func FollowUp(w io.Writer, f *diagnosis.FollowUp, r *diagnosis.Result, o TextOptions) error {
	r = r.In(o.Zone)
	f, r = diagnosis.ForPeople(r, f), r.ForPeople()
	t := newTextReport(r, o)
	clock := summary.Clock{Days: !o.Zone.SameDay(f.Earlier.Time, f.Until.Time), Zone: o.Zone}
	all := slices.Concat(f.Findings, f.New)
	mark, head := followUpHeadline(all)
	if f.Inconclusive != "" {
		mark = summary.StatusInconclusive
		head += ", but the logs do not rule out another"
	}

	if o.Quiet {
		t.quietHeadline(mark, head, "")
		return t.flush(w, o)
	}

	t.headline(mark, head, "")
	if !f.Earlier.IsZero() && !f.Until.IsZero() {
		t.wrapped(indentBy(2), timefmt.WithLabel(fmt.Sprintf("The earlier report ends at %s and these logs end at %s.",
			clock.At(f.Earlier), clock.At(f.Until)), summary.ZoneLabel(r)), dim)
	}

	for _, kind := range followUpLabels {
		for _, finding := range all {
			if finding.Status == kind.fate {
				t.blank()
				t.followUpFinding(clock, statusSymbols[kind.status], kind.label, &finding)
			}
		}
	}

	if f.Inconclusive != "" {
		t.blank()
		t.wrapped(indentBy(0), "Run zlog without --after to see what the logs leave open.", dim)
	}
	return t.flushWithSources(w)
}

// followUpHeadline counts the findings in each status. The most urgent status determines the symbol.
func followUpHeadline(all []diagnosis.FollowUpFinding) (mark summary.Status, head string) {
	mark = summary.StatusHealthy
	var clauses []string
	for _, kind := range followUpLabels {
		n := 0
		for i := range all {
			if all[i].Status == kind.fate {
				n++
			}
		}
		if n == 0 {
			continue
		}

		if len(clauses) == 0 && kind.fate != diagnosis.AlreadyResolved {
			mark = kind.status
		}
		clauses = append(clauses, textutil.Count(n, kind.one, kind.many))
	}

	if len(all) == 0 {
		return mark, "No problems in the earlier report, and no new ones"
	}
	return mark, textutil.And(clauses)
}

// followUpFinding writes one finding and the log line that shows its current status.
func (t *textReport) followUpFinding(clock summary.Clock, mark span, label string, finding *diagnosis.FollowUpFinding) {
	title := label + ": " + finding.Title
	if finding.Status == diagnosis.Fixed { // the earlier headline describes a state that no longer holds
		title = label + `: the earlier finding "` + finding.Title + `"`
	}
	isNamed := func(node string) bool { return node == diagnosis.ThisNode || namesNode(finding.Title, node) }
	// The witnesses of a fault are many, and their logs may be missing now, so only a single node is worth naming.
	if len(finding.Nodes) == 1 && !slices.ContainsFunc(finding.Nodes, isNamed) &&
		!slices.ContainsFunc(t.r.Nodes, func(n diagnosis.Node) bool { return isNamed(n.Name) }) {
		title += " (" + finding.Nodes[0] + ")"
	}

	t.wrapped(mark, title, mark.style)
	if t.o.Verbose {
		t.wrapped(indentBy(4), finding.ID, dim)
	}

	if line := finding.Line; line != nil {
		at := line.Time
		location := textutil.Escape(t.cite.Location(line.Source, line.Line))
		lead := span{fmt.Sprintf("    %s  %s  ", location, clock.At(at)), dim}
		if line.Label == "" || textutil.Width(lead.text) > t.width/2 {
			t.line(lead)
			lead = indentBy(6)
		}

		if line.Label != "" {
			t.wrapped(lead, line.Label, plain)
		}
		if t.o.Verbose && line.Text != "" {
			t.wrapped(indentBy(6), "> "+line.Text, dim)
		} else if line.Text != "" {
			message := textutil.Escape(summary.ReadableMessage(line.Text))
			t.wrapped(indentBy(6), "> "+textutil.Clip(message, 2*t.width), dim)
		}
		if finding.Status != diagnosis.Fixed && clock.At(line.Last) != clock.At(at) && !line.Last.IsZero() {
			t.wrapped(indentBy(6), "Last logged at "+clock.At(line.Last)+".", dim)
		}
	}

	if note := finding.Wait + finding.Basis; note != "" {
		t.wrapped(indentBy(4), note, plain)
	}
}
