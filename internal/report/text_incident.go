package report

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Limits that keep the output of --verbose to about 150 lines. Steps and possible causes have none.
const (
	maxIncidentEvidence = 8
	maxIncidentEvents   = 12
	maxEventsBefore     = 4 // events before the incident, unless there is room for more
	maxIncidentMessages = 3 // unrecognized
	maxIncidentSources  = 12
)

// writeLeadingIncident writes the output for --verbose: the leading incident with its full procedure, its evidence and
// its reasoning, and a line for each consequence and each other finding.
func (t *textReport) writeLeadingIncident(a *summary.Answer) {
	d := a.Finding
	t.causedBy = summary.LinkConsequences(t.r)

	t.writeAlertsAndHeadline(a)
	t.causeAndImpact(a)
	clues, _ := a.SplitClues()
	t.turns(t.briefTurns(a, clues))
	t.placeAndProcedure(d)

	all := summary.FoldRetries(t.r, d)
	quoted := representativeEvidence(all, a.Evidence)
	if len(quoted) > 0 {
		t.heading("Evidence", "")
		t.allEvidence(quoted)
		t.writeOmittedCount(len(all) - len(quoted))
	}
	t.sections(slices.Concat(t.cite.Reasoning(withoutMinorDetails(d)), summary.Background(d)))

	t.findingTitles("Consequences", t.collectConsequences(d, map[*diagnosis.Diagnosis]bool{d: true}))
	t.timeline(t.eventsAround(d))
	if a.Status != summary.StatusResolved { // otherwise the output begins with the list of findings
		t.findingRows("Other findings", a.Rows, 1)
	}
	t.findingTitles("Also noticed", t.unrelatedDiagnoses())

	unrecognized := t.cite.UnrecognizedMessages()
	t.messageList(unrecognized.Limit(maxIncidentMessages))
	t.writeOmittedCount(len(unrecognized.Types) - maxIncidentMessages)
	t.notes(a)
	t.sections(summary.MissingData(t.r))
	t.writeSources(maxIncidentSources)

	t.blank()
	t.wrapped(indentBy(0), "Add --finding 1 for all evidence and messages.", dim)
	if a.Status == summary.StatusProblem {
		t.wrapped(indentBy(0), "To browse the logs, use zlog tui. For a ticket, use zlog report.", dim)
	}
}

// representativeEvidence returns a few lines of all: those of the default answer, and then the first of each other
// signature. Any room that is left goes to the earliest lines.
func representativeEvidence(all []diagnosis.Evidence, key []summary.EvidenceLine) []diagnosis.Evidence {
	chosen := map[int]bool{}
	signatures := map[string]bool{}
	for _, isWanted := range []func(*diagnosis.Evidence) bool{
		func(e *diagnosis.Evidence) bool {
			return slices.ContainsFunc(key,
				func(l summary.EvidenceLine) bool { return l.Source == e.Source && l.Line == e.Line })
		},
		func(e *diagnosis.Evidence) bool { return !signatures[e.Signature] },
		func(*diagnosis.Evidence) bool { return true },
	} {
		for i := range all {
			if len(chosen) < maxIncidentEvidence && isWanted(&all[i]) {
				chosen[i] = true
				signatures[all[i].Signature] = true
			}
		}
	}

	var lines []diagnosis.Evidence
	for i := range all {
		if chosen[i] {
			lines = append(lines, all[i])
		}
	}
	return lines
}

// withoutMinorDetails returns a copy of d without the clues and new messages, which its account replaces, and
// without a lone observation, which only repeats the evidence.
func withoutMinorDetails(d *diagnosis.Diagnosis) *diagnosis.Diagnosis {
	short := *d
	short.NewMessages = nil
	short.Clues = slices.DeleteFunc(slices.Clone(d.Clues), func(e diagnosis.Evidence) bool { return !e.Key })
	if len(d.Reasoning) == 1 && d.Reasoning[0].Kind == diagnosis.Observed {
		short.Reasoning = nil
	}
	return &short
}

// findingTitles writes a line for each diagnosis.
func (t *textReport) findingTitles(heading string, all []*diagnosis.Diagnosis) {
	if len(all) > 0 {
		t.heading(heading, "")
	}
	for _, d := range all {
		mark, st := severitySymbol(d.Severity)
		t.wrapped(span{"  " + mark + " ", st}, d.Title+" ("+d.Label()+")", plain)
	}
}

// unrelatedDiagnoses returns the diagnoses that belong to no incident and are not transient.
func (t *textReport) unrelatedDiagnoses() (others []*diagnosis.Diagnosis) {
	shown := map[*diagnosis.Diagnosis]bool{}
	for _, d := range summary.Findings(t.r) {
		shown[d] = true
		t.collectConsequences(d, shown)
	}

	for i := range t.r.Diagnoses {
		if d := &t.r.Diagnoses[i]; !shown[d] && d.Role != diagnosis.Transient {
			others = append(others, d)
		}
	}
	return others
}

// eventsAround returns the key events that are next to the start of d.
func (t *textReport) eventsAround(d *diagnosis.Diagnosis) []summary.Event {
	start, _ := slices.BinarySearchFunc(t.r.Events, cmp.Or(d.From, d.First),
		func(m diagnosis.Moment, at diagnosis.Time) int { return m.Time.Compare(at.Time) })
	events := t.cite.Events()
	first := max(0, min(start-maxEventsBefore, len(events)-maxIncidentEvents))
	return events[first:min(len(events), first+maxIncidentEvents)]
}
