package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// dialFailureLocations describes where a dial fails, for each step.
var dialFailureLocations = map[string]string{
	"intercept":      "at the client, which does not intercept the service",
	"client-login":   "at the client, which is not authenticated",
	"client-session": "at the client, which has no session",
	"ingress-router": "at the client's edge router",
	"controller":     "at the controller",
	"path":           "on the path between routers",
	"egress-router":  "at the terminating router",
	"host":           "at the hosting tunneler",
	"server":         "at the backend server",
}

const changesTitle = "Changes before the first failure"

// Dial writes the report on the dials of one service. r is the result of the same input.
func Dial(w io.Writer, d *diagnosis.Dial, r *diagnosis.Result, o TextOptions) error {
	t := newTextReport(r, o)
	mark, head := t.dialHeadline(d)
	status := t.dialStatus(d)
	if o.Quiet {
		t.quietHeadline(mark, head, status)
		return t.flush(w, o)
	}
	t.headline(mark, head, status)

	why := d.Affected
	var steps []diagnosis.Step
	stepsTitle := "Next steps"
	var a *summary.Answer
	if f := cmp.Or(d.Incident, d.Diagnosis); f != nil {
		a = summary.ForFinding(r, f)
		if d.Resolved {
			stepsTitle = summary.StepsTitle(f)
		}
		if steps = a.StepsUpToFix(maxNextSteps); o.Verbose {
			steps = f.Remediation
		}
		switch {
		case d.Unknown:
			why = strings.TrimSpace(why + " If the name is correct: " + a.Explanation)
		case d.Outdated:
			why = fmt.Sprintf("That dial succeeded, but an outage began at %s: %s %s", t.dialTime(f.From),
				summary.EnsurePeriod(summary.Title(f)), a.Explanation)
		case strings.Contains(a.Explanation, why):
			why = a.Explanation
		default:
			why = a.Explanation + " " + why
		}
	}
	t.paragraph(strings.TrimSpace(why + " " + t.otherDials(d)))
	t.dialPath(d.Path)
	changes := linesNotIn(d.Changed, d.Evidence)
	if o.Verbose && a != nil { // the evidence can be long, so it comes last
		t.stepList(stepsTitle, steps)
		t.sections(summary.CauseList("Possible causes, most likely first", unconfirmedCauses(a.Finding), true))
		t.dialEvidence(changesTitle, changes, status, "")
		t.heading("Evidence", "")
		t.allEvidence(slices.Concat(summary.FoldRetries(r, a.Finding), linesNotIn(d.Evidence, a.Finding.Evidence)))
	} else {
		if d.Incident != nil {
			t.briefEvidence(a, 4)
		} else {
			t.dialEvidence("Evidence", d.Evidence, status, head+" "+why)
		}
		t.dialEvidence(changesTitle, changes, status, "")
		t.stepList(stepsTitle, steps)
	}
	if len(d.Missing) > 0 && !d.Unknown && (d.Incident == nil || !d.Incident.HasInferredPlace()) {
		t.blank()
		for _, missing := range d.Missing {
			t.wrapped(indentBy(0), "Missing: "+missing+".", plain)
		}
	}
	return t.flushWithSources(w)
}

func (t *textReport) dialHeadline(d *diagnosis.Dial) (summary.Status, string) {
	row, from := d.Summary(), ""
	if d.Client != "" {
		from = " from " + d.Client
	}
	switch {
	case d.Suggestion != "":
		return summary.StatusInconclusive, fmt.Sprintf("Unknown service %q; did you mean %q?", d.Service, d.Suggestion)
	case d.Unknown:
		return summary.StatusInconclusive, fmt.Sprintf("Service %q does not appear in these logs", d.Service)
	case d.Outdated:
		return summary.StatusInconclusive,
			fmt.Sprintf("No dial%s to service %s since %s", from, d.Service, t.dialTime(d.LastAttempt))
	case d.Step == diagnosis.StepNone && !row.IsRecent(t.r):
		return summary.StatusHealthy, fmt.Sprintf("The last dial%s to service %s succeeded", from, d.Service)
	case d.Step == diagnosis.StepNone && d.Failed == 0:
		return summary.StatusHealthy, fmt.Sprintf("Dials%s to service %s succeed", from, d.Service)
	case d.Step == diagnosis.StepNone:
		return summary.StatusHealthy, fmt.Sprintf("Dials%s to service %s have recovered", from, d.Service)
	case d.Resolved:
		return summary.StatusResolved, summary.Title(cmp.Or(d.Incident, d.Diagnosis))
	case d.Incident != nil:
		return summary.StatusProblem, summary.Title(d.Incident)
	case d.Why == "not-caught":
		client := cmp.Or(d.Steps[0].Node, "the client")
		return summary.StatusInconclusive,
			fmt.Sprintf("The logs show no dials from %s to service %s", client, d.Service)
	case d.Diagnosis != nil:
		return summary.StatusProblem, cmp.Or(d.Diagnosis.Headline, d.Diagnosis.Title)
	case d.Step != "":
		return summary.StatusProblem,
			fmt.Sprintf("Dials to service %s fail %s", d.Service, dialFailureLocations[d.Step])
	case d.IncidentFailures > 0:
		return summary.StatusInconclusive,
			fmt.Sprintf("Dials to service %s fail, but these logs do not show why", d.Service)
	}
	return summary.StatusInconclusive, fmt.Sprintf("The logs show no current dial failures for service %s", d.Service)
}

// dialTime formats the time of a dial, with the date if the logs have one.
func (t *textReport) dialTime(at diagnosis.Time) string {
	if !summary.HasDate(at) {
		return t.cite.Clock.At(at)
	}
	return t.cite.Clock.Date(at) + at.UTC().Format(" 15:04")
}

// otherDials says how the service is for other clients, and whether dials failed that may have been for it.
func (t *textReport) otherDials(d *diagnosis.Dial) (text string) {
	switch {
	case d.Others == nil || d.Outdated:
	case d.Others.Failing:
		text = "The dials of other clients have failed since " + t.dialTime(d.Others.At) + ". "
	default:
		text = "Another client last dialed it successfully at " + t.dialTime(d.Others.At) + ". "
	}
	if d.Failed == 0 && !d.Unknown {
		text += untracedNote(d.UntracedDials)
	}
	return text
}

func untracedNote(n int) string {
	if n == 0 {
		return ""
	}
	return "At least " + textutil.Count(n, "dial", "dials") + " failed whose service is not logged."
}

// dialStatus returns the line below the headline:
// "error · at least 4 of 4 dials failed since 10 Mar 08:40 · dial-no-path".
func (t *textReport) dialStatus(d *diagnosis.Dial) string {
	if d.Unknown {
		return ""
	}
	f := cmp.Or(d.Incident, d.Diagnosis)
	var parts []string
	switch row := d.Summary(); {
	case d.Resolved, d.Incident != nil && d.IncidentFailures == 0:
		parts = append(parts, t.cite.Clock.When(f))
	case d.Failed > 0, d.Dials > 0 && f == nil:
		parts = append(parts, t.dialCounts(&row))
	}
	if summary.HasDate(d.LastAttempt) && !d.Outdated && (f == nil || d.Client != "") {
		parts = append(parts, "last dial "+t.dialTime(d.LastAttempt))
	}
	if f != nil {
		parts = append(append([]string{string(f.Severity)}, parts...), f.ID)
	}
	return strings.Join(parts, " · ")
}

// dialCounts says how many dials of a service failed: in its current incident, or else in all of the logs.
func (t *textReport) dialCounts(s *diagnosis.DialSummary) string {
	dials := textutil.Count(s.Dials, "dial", "dials")
	switch {
	case s.IncidentFailures > 0:
		tally := diagnosis.DialTally{Failed: s.IncidentFailures}
		if s.HasTotal {
			tally.Dials = s.IncidentDials
		}
		if s.Resolved {
			return tally.Phrase() + " failed earlier"
		}
		if !summary.HasDate(s.First) {
			return tally.Phrase() + " failed"
		}
		return tally.Phrase() + " failed since " + t.dialTime(s.First)
	case s.Failed > 0:
		return textutil.Thousands(s.Failed) + " of " + dials + " failed earlier"
	case s.UntracedDials > 0:
		return dials + " succeeded"
	}
	return dials + ", no failures"
}

// dialEvidence quotes lines under a title. It omits their dates if all are from the day named in status, the report's
// status line. Fields whose values appear in context are quoted with the message.
func (t *textReport) dialEvidence(title string, lines []diagnosis.Evidence, status, context string) {
	if len(lines) == 0 {
		return
	}
	clock := t.cite.Clock
	clock.Days = false
	for _, e := range lines {
		e.Time = summary.LineTime(t.r, &e)
		clock.Days = clock.Days || t.cite.Clock.Days && !strings.Contains(status, " "+clock.Date(e.Time))
	}
	rows := make([]summary.Quote, len(lines))
	for i := range lines {
		rows[i] = t.briefQuote(summary.EvidenceLine{Evidence: lines[i]}, clock)
		rows[i].Repeats = "" // the status line has the total
		if lines[i].Label != "" {
			rows[i].Message = summary.Message{Text: lines[i].Label}
		}
	}
	t.heading(title, "")
	t.evidenceRows(rows, maxQuoteWidth, context)
}

func linesNotIn(lines, evidence []diagnosis.Evidence) []diagnosis.Evidence {
	return slices.DeleteFunc(slices.Clone(lines), func(c diagnosis.Evidence) bool {
		return slices.ContainsFunc(evidence, func(e diagnosis.Evidence) bool {
			return e.Source == c.Source && e.Line == c.Line
		})
	})
}

// DialedServices writes a line for each service that was dialed. r is the result of the same input.
func DialedServices(w io.Writer, services []diagnosis.DialSummary, r *diagnosis.Result, o TextOptions) error {
	p := newTextReport(r, o)
	const maxNameWidth = 40
	width := 0
	var failing []string
	for _, s := range services {
		width = min(max(width, textutil.Width(textutil.Escape(s.Service))), maxNameWidth)
		if s.IncidentFailures > 0 && !s.Resolved || s.Outdated {
			failing = append(failing, s.Service)
		}
	}
	if o.Quiet {
		mark, head := dialedServicesHeadline(services, failing)
		p.quietHeadline(mark, head, "")
		return p.flush(w, o)
	}
	for _, s := range services {
		status, outcome := summary.StatusHealthy, p.dialCounts(&s)
		switch {
		case s.Outdated:
			status, outcome = summary.StatusInconclusive, "not dialed since an outage began"
		case s.Resolved:
			status, outcome = summary.StatusResolved, outcome+"; no later success is logged"
		case s.IncidentFailures > 0:
			status, outcome = summary.StatusProblem, strings.TrimSuffix(outcome+", "+dialFailureLocations[s.Step], ", ")
		case s.Failed > 0:
			outcome += "; recovered"
		}
		if s.Outdated || !s.IsRecent(r) && s.IncidentFailures == 0 {
			outcome += "; last dial " + p.dialTime(s.LastAttempt)
		}
		mark := statusSymbols[status]
		name := textutil.Pad(textutil.Clip(textutil.Escape(s.Service), width), width)
		p.wrapped(span{mark.text + name + "  ", mark.style}, outcome, plain)
	}
	if len(services) > 0 && services[0].UntracedDials > 0 {
		p.blank()
		p.wrapped(indentBy(0), untracedNote(services[0].UntracedDials), plain)
	}
	if len(failing) > 0 {
		p.blank()
		p.wrapped(indentBy(0), `Run "zlog dial SERVICE PATH..." for the cause and next steps.`, dim)
	}
	if len(services) == 0 {
		p.headline(summary.StatusInconclusive, noDialsHeadline, "")
		p.paragraph("Include the logs from the client, the routers, the controllers and the hosting tunneler.")
	}
	return p.flushWithSources(w)
}

const noDialsHeadline = "The logs show no dials"

func dialedServicesHeadline(services []diagnosis.DialSummary, failing []string) (summary.Status, string) {
	const maxNamed = 3
	dialed := len(services)
	switch {
	case dialed == 0:
		return summary.StatusInconclusive, noDialsHeadline
	case len(failing) == 0 && slices.ContainsFunc(services, func(s diagnosis.DialSummary) bool { return s.Resolved }):
		return summary.StatusResolved, "Dials failed earlier, and no later success is logged"
	case len(failing) == 0:
		return summary.StatusHealthy, "Dials to " + textutil.Count(dialed, "service", "services") + " succeed"
	case len(failing) > maxNamed:
		return summary.StatusProblem, fmt.Sprintf("Dials to %d of %d services fail", len(failing), dialed)
	}
	return summary.StatusProblem, "Dials to " + textutil.And(failing) + " fail"
}
