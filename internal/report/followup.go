package report

import (
	"fmt"
	"io"
	"slices"
	"time"

	"zlog/internal/base/textutil"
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
	p := newTextReport(r, o)
	clock := summary.Clock{Days: f.Earlier.UTC().Format(time.DateOnly) != f.Until.UTC().Format(time.DateOnly)}
	all := slices.Concat(f.Findings, f.New)
	mark, head := followUpHeadline(all)
	if f.Inconclusive != "" {
		mark, head = summary.StatusInconclusive, head+", but the logs do not rule out another"
	}
	if o.Quiet {
		p.quietHeadline(mark, head, "")
		return p.flush(w, o)
	}
	p.headline(mark, head, "")
	if !f.Earlier.IsZero() && !f.Until.IsZero() {
		p.wrapped(indentBy(2), fmt.Sprintf("The earlier report ends at %s and these logs end at %s.",
			clock.At(f.Earlier), clock.At(f.Until)), dim)
	}
	for _, kind := range followUpLabels {
		for _, x := range all {
			if x.Status == kind.fate {
				p.blank()
				p.followUpFinding(clock, statusSymbols[kind.status], kind.label, &x)
			}
		}
	}
	if f.Inconclusive != "" {
		p.blank()
		p.wrapped(indentBy(0), "Run zlog without --after to see what the logs leave open.", dim)
	}
	return p.flushWithSources(w)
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
func (t *textReport) followUpFinding(clock summary.Clock, mark span, label string, x *diagnosis.FollowUpFinding) {
	title := label + ": " + x.Title
	if x.Status == diagnosis.Fixed { // the earlier headline describes a state that no longer holds
		title = label + `: the earlier finding "` + x.Title + `"`
	}
	isNamed := func(node string) bool { return node == diagnosis.ThisNode || namesNode(x.Title, node) }
	// The witnesses of a fault are many, and their logs may be missing now, so only a single node is worth naming.
	if len(x.Nodes) == 1 && !slices.ContainsFunc(x.Nodes, isNamed) &&
		!slices.ContainsFunc(t.r.Nodes, func(n diagnosis.Node) bool { return isNamed(n.Name) }) {
		title += " (" + x.Nodes[0] + ")"
	}
	t.wrapped(mark, title, mark.style)
	if t.o.Verbose {
		t.wrapped(indentBy(4), x.ID, dim)
	}
	if l := x.Line; l != nil {
		at := l.Time
		lead := span{fmt.Sprintf("    %s  %s  ", textutil.Escape(t.cite.Location(l.Source, l.Line)), clock.At(at)), dim}
		if l.Label == "" || textutil.Width(lead.text) > t.width/2 {
			t.line(lead)
			lead = indentBy(6)
		}
		if l.Label != "" {
			t.wrapped(lead, l.Label, plain)
		}
		if t.o.Verbose && l.Text != "" {
			t.wrapped(indentBy(6), "> "+l.Text, dim)
		} else if l.Text != "" {
			t.wrapped(indentBy(6), "> "+textutil.Clip(textutil.Escape(summary.ReadableMessage(l.Text)), 2*t.width), dim)
		}
		if x.Status != diagnosis.Fixed && clock.At(l.Last) != clock.At(at) && !l.Last.IsZero() {
			t.wrapped(indentBy(6), "Last logged at "+clock.At(l.Last)+".", dim)
		}
	}
	if note := x.Wait + x.Basis; note != "" {
		t.wrapped(indentBy(4), note, plain)
	}
}
