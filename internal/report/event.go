package report

import (
	"fmt"
	"io"
	"strings"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// WriteIncidentChange writes a change to an incident as exactly one line: time, kind, severity, title, nodes and,
// when it opens, its summary. kind is "open", "update" or "resolved". why describes what changed or what resolved
// the incident.
func WriteIncidentChange(w io.Writer, kind, why string, d *diagnosis.Diagnosis, color bool) error {
	head, text := describeChange(kind, why, d, timefmt.UTC)
	p := termWriter{color: color}
	p.line(append(head, span{"  " + text, plain})...)
	_, err := w.Write(p.buf.Bytes())
	return err
}

// WriteWrappedChange is like WriteIncidentChange, for a terminal. It adds the first of the steps.
func WriteWrappedChange(
	w io.Writer, kind, why string, d *diagnosis.Diagnosis, steps []diagnosis.Step, o TextOptions,
) error {
	head, text := describeChange(kind, why, d, o.Zone)
	if o.Zone != timefmt.UTC { // ForPeople leaves the timestamps that name their zone
		text = summary.Clock{Days: true, Zone: o.Zone}.RewriteTimestamps(text)
	}

	tw := newTermWriter(o)
	tw.line(head...)
	tw.wrapped(span{"  ", plain}, text, plain)
	tw.firstStep(steps)
	return tw.flush(w, o)
}

// WriteCurrentState writes the headline and the first step of the answer for input that continues, and then a hint.
func WriteCurrentState(w io.Writer, r *diagnosis.Result, hint string, o TextOptions) error {
	r = r.In(o.Zone).ForPeople()
	a := summary.ForResult(r)
	tw := newTextReport(r, o)
	tw.headline(a.Status, a.Headline, a.Subtitle)
	tw.firstStep(a.Steps)
	tw.wrapped(span{}, hint, dim)
	return tw.flush(w, o)
}

func (tw *termWriter) firstStep(steps []diagnosis.Step) {
	if len(steps) > 0 {
		tw.briefStepList("First step", summary.FirstStep(steps))
		tw.line()
	}
}

func describeChange(kind, why string, d *diagnosis.Diagnosis, zone timefmt.Zone) (head []span, text string) {
	at := d.Last
	if kind == "open" && at.IsZero() {
		at = d.First
	}
	if kind == "resolved" && d.Until.After(at.Time) {
		at = d.Until
	}
	when := "                   -"
	if !at.IsZero() {
		when = zone.Format(at.Time, time.RFC3339)
	}

	parts := []string{firstNonEmpty(d.Headline, d.Title)}
	if kind == "open" { // the incident may already be over
		parts[0] = summary.Title(d)
	}
	if len(d.Nodes) > 0 {
		parts = append(parts, strings.Join(d.Nodes, ", "))
	}
	if why != "" {
		parts = append(parts, why)
	}
	if kind == "open" && d.Summary != "" {
		parts = append(parts, strings.Join(strings.Fields(d.Summary), " "))
	}

	_, kindStyle := severitySymbol(d.Severity)
	if kind == "resolved" {
		kindStyle = green
	}
	head = []span{{when + " ", plain}, {fmt.Sprintf("%-8s %-8s", strings.ToUpper(kind), d.Severity), kindStyle}}
	return head, strings.Join(parts, " · ")
}
