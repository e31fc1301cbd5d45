package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/report/summary"
)

// dialFailureLocations describes where a dial fails, for each step.
var dialFailureLocations = map[dialstep.Step]string{
	dialstep.Intercept:     "at the client, which does not intercept the service",
	dialstep.ClientLogin:   "at the client, which is not authenticated",
	dialstep.ClientSession: "at the client, which has no session",
	dialstep.Ingress:       "at the client's edge router",
	dialstep.Controller:    "at the controller",
	dialstep.Path:          "on the path between routers",
	dialstep.Egress:        "at the terminating router",
	dialstep.Host:          "at the hosting tunneler",
	dialstep.Server:        "at the backend server",
}

// dialMarks has the symbol of a service in every view.
var dialMarks = map[diagnosis.DialStatus]summary.Status{
	diagnosis.DialsSucceed:     summary.StatusHealthy,
	diagnosis.DialsRecovered:   summary.StatusHealthy,
	diagnosis.DialsFail:        summary.StatusProblem,
	diagnosis.DialsResolved:    summary.StatusResolved,
	diagnosis.DialsUnconfirmed: summary.StatusInconclusive,
	diagnosis.DialsOutdated:    summary.StatusInconclusive,
	diagnosis.DialsAtRisk:      summary.StatusInconclusive,
	diagnosis.DialsBlocked:     summary.StatusInconclusive,
	diagnosis.NoDials:          summary.StatusInconclusive,
}

const changesTitle = "Changes before the first failure"

// Dial writes the report on the dials of one service. r is the result of the same input.
func Dial(w io.Writer, d *diagnosis.Dial, r *diagnosis.Result, o TextOptions) error {
	r = r.In(o.Zone)
	d, r = diagnosis.ForPeople(r, d), r.ForPeople()
	if in, own := d.Incident, d.Diagnosis; in != nil && own != nil && in.ID == own.ID && in.Fault == own.Fault {
		narrowed := *d // the trace tells the same fault for this service alone
		narrowed.Incident = nil
		d = &narrowed
	}

	t := newTextReport(r, o)
	mark := dialMarks[d.Status]
	head := t.dialHeadline(d)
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
	path := d.Path
	if finding := cmp.Or(d.Incident, d.Diagnosis); finding != nil {
		a = summary.ForFinding(r, finding)
		if d.Incident != nil {
			path = PathToFault(r, finding, path)
		}
		if d.Resolved {
			stepsTitle = summary.StepsTitle(finding)
		}
		steps = a.Steps

		switch {
		case d.Unknown:
			why = strings.TrimSpace(why + " If the name is correct: " + a.Explanation)
		case d.Offline != "":
			why = t.explainOffline(d, a)
		case d.Outdated:
			why = fmt.Sprintf("That dial succeeded, but an outage began at %s: %s %s", t.dialTime(finding.From),
				summary.EnsurePeriod(summary.Title(finding)), a.Explanation)
		case d.Status == diagnosis.DialsAtRisk:
			why = fmt.Sprintf("An outage began at %s: %s %s", t.dialTime(finding.From),
				summary.EnsurePeriod(summary.Title(finding)), a.Explanation)
		case d.Status == diagnosis.DialsUnconfirmed:
			why = a.Explanation + " These failures are too few, too brief or too old to be reported as an outage."
		case strings.Contains(a.Explanation, why):
			why = a.Explanation
		default:
			why = a.Explanation + " " + why
		}
	}

	t.paragraph(strings.TrimSpace(why + " " + t.otherDials(d)))
	if d.Status != diagnosis.DialsAtRisk { // the path is that of the dials that succeeded
		t.dialPath(path)
	}

	t.dialTables(d)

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
			t.dialEvidence("Evidence", withNames(d, r), status, head+" "+why)
		}
		t.dialEvidence(changesTitle, changes, status, "")
		t.briefStepList(stepsTitle, steps)
	}

	isExplained := d.Incident != nil && (d.Incident.HasInferredPlace() || d.IncidentFailures == 0)
	if len(d.Missing) > 0 && !d.Unknown && !isExplained {
		t.blank()
		for _, missing := range d.Missing {
			t.wrapped(indentBy(0), "Missing: "+missing+".", plain)
		}
	}
	return t.flushWithSources(w)
}

func (t *textReport) dialHeadline(d *diagnosis.Dial) string {
	subject := "to service " + d.Service
	if d.Client != "" {
		subject = "from " + d.Client + " " + subject
	}

	finding := cmp.Or(d.Incident, d.Diagnosis)
	switch {
	case d.Suggestion != "":
		return fmt.Sprintf("Unknown service %q; did you mean %q?", d.Service, d.Suggestion)
	case d.Unknown:
		return fmt.Sprintf("Service %q does not appear in these logs", d.Service)
	case d.Status == diagnosis.NoDials, d.Why == dialreason.NotCaught:
		return "The logs show no dials " + subject
	case d.Offline != "":
		return diagnosis.CapitalizeRole(t.mention(d.Offline)) + " has gone offline since the last dial to service " +
			d.Service
	case d.Status == diagnosis.DialsOutdated:
		return "No dial " + subject + " since " + t.dialTime(d.LastAttempt)
	case d.Status == diagnosis.DialsAtRisk:
		return "The logged dials " + subject + " succeed, but others may fail"
	case dialMarks[d.Status] == summary.StatusHealthy && !d.IsRecent(t.r):
		return "The last dial " + subject + " succeeded"
	case d.Status == diagnosis.DialsSucceed:
		return "Dials " + subject + " succeed"
	case d.Status == diagnosis.DialsRecovered:
		return "Dials " + subject + " have recovered"
	case d.Status == diagnosis.DialsBlocked && d.Step == dialstep.ClientLogin:
		return diagnosis.CapitalizeRole(t.mention(d.Blocked)) + " is not authenticated, so it cannot dial service " +
			d.Service
	case d.Status == diagnosis.DialsUnconfirmed:
		return strings.TrimSpace("The last dial " + subject + " failed " + dialFailureLocations[d.Step])
	case finding != nil:
		return summary.Title(finding)
	}
	return "Dials " + subject + " fail " + dialFailureLocations[d.Step]
}

// explainOffline says which outage has taken a client or host offline. Its impact may already say in what way.
func (t *textReport) explainOffline(d *diagnosis.Dial, a *summary.Answer) string {
	text := fmt.Sprintf("That dial succeeded. The outage began at %s: %s %s", t.dialTime(a.Finding.From),
		summary.EnsurePeriod(summary.Title(a.Finding)), a.Explanation)
	how := strings.TrimPrefix(strings.TrimSuffix(d.Affected, "."), d.Offline)
	if strings.Contains(text, how) {
		return text
	}
	return text + " " + d.Affected
}

// dialTime formats the time of a dial, with the date if the logs have one.
func (t *textReport) dialTime(at diagnosis.Time) string {
	if !summary.HasDate(at) {
		return t.cite.Clock.At(at)
	}
	return t.cite.Clock.DayAndMinute(at)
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

	if d.Failed == 0 && !d.Unknown && d.Incident == nil {
		text += untracedNote(d.UntracedDials)
	}
	return text
}

func untracedNote(n int) string {
	if n == 0 {
		return ""
	}
	return "At least " + textutil.Count(n, "dial", "dials") + " failed, and could not be traced to a service."
}

// dialStatus returns the line below the headline:
// "error · at least 4 of 4 dials failed since 10 Mar 08:40 · dial-no-path".
func (t *textReport) dialStatus(d *diagnosis.Dial) string {
	finding := cmp.Or(d.Incident, d.Diagnosis)
	zone := summary.ZoneLabelOf(t.r, finding)
	switch {
	case d.Unknown && finding == nil:
		return ""
	case d.Unknown:
		return summary.WithZone("", zone)
	}

	var parts []string
	switch {
	case d.Resolved, d.Incident != nil && d.IncidentFailures == 0:
		parts = append(parts, t.cite.Clock.When(finding))
	case d.Failed > 0, d.Dials > 0 && finding == nil:
		parts = append(parts, t.dialCounts(&d.DialSummary))
	}

	hasCurrentDial := !d.Outdated && (finding == nil || d.Client != "")
	if summary.HasDate(d.LastAttempt) && (hasCurrentDial || d.Offline != "") {
		parts = append(parts, "last dial "+t.dialTime(d.LastAttempt))
	}
	if when := summary.WithZone(strings.Join(parts, " · "), zone); when != "" {
		parts = []string{when}
	}
	if finding != nil {
		if d.Status != diagnosis.DialsUnconfirmed && d.Status != diagnosis.DialsBlocked { // they are no findings
			parts = append([]string{string(finding.Severity)}, parts...)
		}
		parts = append(parts, finding.Label())
	}
	return strings.Join(parts, " · ")
}

// dialCounts says how many dials of a service failed: in its current incident, or else in all of the logs.
func (t *textReport) dialCounts(s *diagnosis.DialSummary) string {
	dials := textutil.Count(s.Dials, "dial", "dials")
	switch {
	case s.IncidentFailures > 0:
		if s.Resolved {
			return s.Tally.Phrase() + " failed earlier"
		}
		if !summary.HasDate(s.Tally.First) {
			return s.Tally.Phrase() + " failed"
		}
		return s.Tally.Phrase() + " failed since " + t.dialTime(s.Tally.First)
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

// withNames returns the evidence of d. A line that a finding also quotes gets the names behind its IDs, without which
// a message such as "disconnected" says nothing.
func withNames(d *diagnosis.Dial, r *diagnosis.Result) []diagnosis.Evidence {
	names := map[string]string{}
	for _, f := range summary.AllDiagnoses(r) {
		for _, e := range f.Evidence {
			if e.Names != "" && e.Names != "service "+d.Service {
				names[lineKey(e.Source, e.Line)] = e.Names
			}
		}
	}

	lines := slices.Clone(d.Evidence)
	for i, e := range lines {
		lines[i].Note = cmp.Or(e.Note, names[lineKey(e.Source, e.Line)])
	}
	return lines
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
	r = r.In(o.Zone)
	services, r = diagnosis.ForPeople(r, services), r.ForPeople()
	t := newTextReport(r, o)
	const maxNameWidth = 40
	width := 0
	for _, s := range services {
		width = min(max(width, textutil.Width(textutil.Escape(s.Service))), maxNameWidth)
	}

	if o.Quiet {
		mark, head := dialedServicesHeadline(services, r)
		t.quietHeadline(mark, head, "")
		return t.flush(w, o)
	}

	zone := summary.ZoneLabel(r)
	for _, s := range services {
		mark := statusSymbols[dialMarks[s.Status]]
		name := textutil.Pad(textutil.Clip(textutil.Escape(s.Service), width), width)
		t.wrapped(span{mark.text + name + "  ", mark.style}, timefmt.WithLabel(t.dialRow(&s), zone), plain)
	}

	if len(services) > 0 && services[0].UntracedDials > 0 {
		t.blank()
		t.wrapped(indentBy(0), untracedNote(services[0].UntracedDials), plain)
	}
	if slices.ContainsFunc(services, diagnosis.DialSummary.NeedsAttention) {
		t.blank()
		t.wrapped(indentBy(0), `For the cause and next steps, add the name of a service after "zlog dial".`, dim)
	}
	if len(services) == 0 {
		t.headline(summary.StatusInconclusive, noServicesHeadline(r), "")
		t.paragraph("Include the logs from the client, the routers, the controllers and the hosting tunneler.")
	}
	return t.flushWithSources(w)
}

// mention returns what a sentence calls a node.
func (t *textReport) mention(node string) string { return diagnosis.InSentence(t.r.Nodes, node) }

// dialRow says how a service is, for the list of services.
func (t *textReport) dialRow(s *diagnosis.DialSummary) string {
	counts := t.dialCounts(s)
	switch {
	case s.Offline != "":
		return "not dialed since " + t.mention(s.Offline) + " went offline; last dial " + t.dialTime(s.LastAttempt)
	case s.Outdated:
		return "not dialed since an outage began or its host left; last dial " + t.dialTime(s.LastAttempt)
	case s.Resolved:
		return counts + "; no later success is logged"
	case s.IncidentFailures > 0:
		return strings.TrimSuffix(counts+", "+dialFailureLocations[s.Step], ", ")
	case s.Blocked != "" && s.Step == dialstep.Intercept:
		counts += "; " + t.mention(s.Blocked) + " has no access to it"
	case s.Blocked != "":
		counts += "; " + t.mention(s.Blocked) + " is not authenticated"
	case s.Status == diagnosis.DialsAtRisk:
		counts = textutil.Count(s.Dials-s.Failed, "dial", "dials") + " succeeded, but an outage may affect others"
	case s.Status == diagnosis.DialsRecovered:
		counts += "; recovered"
	}

	if !s.IsRecent(t.r) {
		counts += "; last dial " + t.dialTime(s.LastAttempt)
	}
	return counts
}

// noServicesHeadline is the headline if no line about a dial names its service.
func noServicesHeadline(r *diagnosis.Result) string {
	failed := 0
	for i := range r.Diagnoses {
		if impact := r.Diagnoses[i].Impact; impact != nil {
			failed += impact.UntracedDials
		}
	}
	return cmp.Or(strings.TrimSuffix(untracedNote(failed), "."), "The logs show no dials")
}

// dialedServicesHeadline sums up the list of services in one line, with the most serious symbol among them.
func dialedServicesHeadline(services []diagnosis.DialSummary, r *diagnosis.Result) (summary.Status, string) {
	const maxNamed = 3
	for _, worst := range []struct {
		mark summary.Status
		says string
	}{
		{summary.StatusProblem, "fail"},
		{summary.StatusInconclusive, "may fail"},
		{summary.StatusResolved, "failed earlier, and no later success is logged"},
	} {
		var names []string
		for _, s := range services {
			if dialMarks[s.Status] == worst.mark {
				names = append(names, s.Service)
			}
		}

		if len(names) > maxNamed {
			names = []string{fmt.Sprintf("%d of %d services", len(names), len(services))}
		}
		if len(names) > 0 {
			return worst.mark, "Dials to " + textutil.And(names) + " " + worst.says
		}
	}

	if len(services) == 0 {
		return summary.StatusInconclusive, noServicesHeadline(r)
	}
	return summary.StatusHealthy, "Dials to " + textutil.Count(len(services), "service", "services") + " succeed"
}
