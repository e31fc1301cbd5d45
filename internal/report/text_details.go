package report

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// writeEverything writes every finding in full, then the timeline and the input.
func (t *textReport) writeEverything(a *summary.Answer) {
	t.writeAlertsAndHeadline(a)
	t.causedBy = summary.LinkConsequences(t.r)
	shown := map[*diagnosis.Diagnosis]bool{}

	if a.Finding != nil {
		t.paragraph(a.Explanation)
		t.turns(a.Turns)
		t.fullFinding(a.Finding, "", shown)
	} else {
		t.paragraph(a.Explanation)
		t.members(a.Members)
	}

	for _, d := range summary.Findings(t.r) {
		if !shown[d] {
			other := summary.ForFinding(t.r, d)
			t.blank()
			t.headline(other.Status, other.Headline, other.Subtitle+" · "+d.Label())
			t.fullFinding(d, other.Explanation, shown)
		}
	}

	t.notes(a)
	t.otherEvents(shown)
	t.timeline(t.cite.Events())
	for _, list := range append(t.cite.KnownMessages(), t.cite.UnrecognizedMessages()) {
		t.messageList(list)
	}

	t.sections(summary.MissingData(t.r))
	t.table(summary.NodeTable(t.r.Nodes))
	t.writeSourcesSection()
}

// notes writes every note and limitation of a.
func (t *textReport) notes(a *summary.Answer) {
	if notes := slices.Concat(a.Suppressed, a.Notes, a.Details, a.Limitations); len(notes) > 0 {
		t.heading("Notes", "")
		for _, n := range notes {
			t.wrapped(indentBy(2), n, plain)
		}
	}
}

// fullFinding writes the paragraph why, then the causes, steps, evidence and consequences of d. It adds d and its
// consequences to shown.
func (t *textReport) fullFinding(d *diagnosis.Diagnosis, why string, shown map[*diagnosis.Diagnosis]bool) {
	shown[d] = true
	t.paragraph(why)
	t.placeAndProcedure(d)

	if len(d.Evidence) > 0 {
		t.heading("Evidence", "")
		t.allEvidence(summary.FoldRetries(t.r, d))
	}
	t.sections(slices.Concat(t.cite.Reasoning(d), summary.Background(d)))

	if consequences := t.collectConsequences(d, shown); len(consequences) > 0 {
		t.heading("Consequences", "")
		for _, c := range consequences {
			t.minorFinding(c)
		}
	}
}

// placeAndProcedure writes the members or the dial path of d, its possible causes and all of its steps.
func (t *textReport) placeAndProcedure(d *diagnosis.Diagnosis) {
	t.members(t.cite.Clock.Members(d.Members, d.Status == diagnosis.Resolved))
	if d.Dial != nil {
		t.dialPath(d.Dial.Path)
	}
	t.sections(slices.Concat(summary.Causes(d), summary.Actions(d)))
}

// collectConsequences returns the diagnoses that d caused, directly or indirectly, and adds them to shown.
func (t *textReport) collectConsequences(
	d *diagnosis.Diagnosis, shown map[*diagnosis.Diagnosis]bool,
) []*diagnosis.Diagnosis {
	var out []*diagnosis.Diagnosis
	for i := range t.r.Diagnoses {
		if c := &t.r.Diagnoses[i]; t.causedBy[c] == d && !shown[c] {
			shown[c] = true
			out = append(append(out, c), t.collectConsequences(c, shown)...)
		}
	}
	return out
}

// minorFinding writes a consequence or an informational event with its evidence.
func (t *textReport) minorFinding(d *diagnosis.Diagnosis) {
	mark, st := severitySymbol(d.Severity)
	t.wrapped(span{"  " + mark + " ", st}, fmt.Sprintf("%s (%s)", d.Title, d.Label()), plain)
	t.wrapped(indentBy(4), summary.ForFinding(t.r, d).Explanation, plain)
	t.allEvidence(summary.FoldRetries(t.r, d))
}

// otherEvents lists the diagnoses that belong to no finding.
func (t *textReport) otherEvents(shown map[*diagnosis.Diagnosis]bool) {
	var informational, recovered []*diagnosis.Diagnosis
	for i := range t.r.Diagnoses {
		switch d := &t.r.Diagnoses[i]; {
		case shown[d]:
		case d.Role == diagnosis.Transient:
			recovered = append(recovered, d)
		default:
			informational = append(informational, d)
		}
	}

	if len(informational) > 0 {
		t.heading("Also noticed", "")
	}
	for _, d := range informational {
		t.minorFinding(d)
		t.preface(summary.Assumption(d.Remediation))
		for _, s := range summary.StepItems(d.Remediation) {
			t.step(strings.Repeat("  ", s.Level)+"    - ", s, map[string]bool{})
		}
	}

	if len(recovered) > 0 {
		t.heading("Routine events and brief failures", "")
	}
	for _, d := range recovered {
		cite := d.Label()
		if len(d.Evidence) > 0 {
			cite += ", " + t.cite.Location(d.Evidence[0].Source, d.Evidence[0].Line)
		}
		if d.Last.After(d.First.Time) && (len(d.Occurrences) > 1 || len(d.Nodes) > 1) {
			cite = "at various times through " + t.cite.Clock.At(d.Last) + "; " + cite
		}
		t.wrapped(span{"  " + t.cite.Time(d.First) + "  ", dim}, summary.EnsurePeriod(d.Summary)+" ("+cite+")", plain)
	}
}

// timeline writes some or all of the key events.
func (t *textReport) timeline(events []summary.Event) {
	if len(events) == 0 {
		return
	}

	t.heading("Timeline", t.cite.Date)
	timeWidth, nodeWidth := 0, 0
	for _, m := range events {
		timeWidth = max(timeWidth, len(m.At))
		nodeWidth = min(max(nodeWidth, textutil.Width(textutil.Escape(m.Node))), 20)
	}

	for _, m := range events {
		what := m.What
		if m.Location != "" {
			what += " (" + m.Location + ")"
		}

		lead := "  " + textutil.Pad(m.At, timeWidth) + "  "
		if nodeWidth > 0 {
			lead += textutil.Pad(textutil.Escape(m.Node), nodeWidth) + "  "
		}
		if t.width-textutil.Width(lead) < 24 {
			t.line(span{textutil.Clip(strings.TrimRight(lead, " "), t.width), dim})
			lead = "    "
		}
		t.wrapped(span{lead, dim}, what, plain)
	}

	if note := t.cite.EventsNote(len(events)); note != "" {
		t.wrapped(indentBy(2), note, dim)
	}
}

// messageList writes each type of message with its note. One that is not known to be harmless is marked.
func (tw *termWriter) messageList(list summary.MessageList) {
	if len(list.Types) > 0 {
		tw.heading(list.Title, "")
	}
	for _, m := range list.Types {
		text := textutil.Clip(textutil.Escape(m.Text), maxMessageWidth) + " " + m.Facts
		switch {
		case m.Note != "":
			tw.wrapped(span{"  - ", plain}, text, plain)
			tw.wrapped(indentBy(4), m.Note, dim)
		case m.Level == "warning":
			tw.wrapped(span{"  ! ", yellow}, text, plain)
		default:
			tw.wrapped(span{"  ✘ ", red}, text, plain)
		}
	}
}
