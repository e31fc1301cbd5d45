package analysis

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// Timeline returns all events in time order: those of the nodes, the start and resolution of each problem, and the
// changes that preceded failing dials.
func (o *Outcome) Timeline() []diagnosis.Moment {
	events := append([]diagnosis.Moment{}, o.History.Moments()...)
	for i := range o.Result.Diagnoses {
		d := &o.Result.Diagnoses[i]
		isCause := d.Role == diagnosis.RootCause || d.Role == diagnosis.Contributing
		if isCause && d.Severity.Rank() >= diagnosis.Warning.Rank() {
			events = append(events, o.precedingChanges(d, events)...)
			events = append(events, incidentEvents(d)...)
		}
	}
	slices.SortStableFunc(events, func(a, b diagnosis.Moment) int { return a.Time.Compare(b.Time.Time) })
	return events
}

// incidentEvents returns the start of each occurrence of d, and its resolution if the logs show one.
func incidentEvents(d *diagnosis.Diagnosis) []diagnosis.Moment {
	occurrences := d.Occurrences
	if len(occurrences) == 0 {
		occurrences = []diagnosis.Occurrence{{From: cmp.Or(d.From, d.First), Until: d.Until, Status: d.Status}}
	}
	var events []diagnosis.Moment
	for _, oc := range occurrences {
		if oc.From.IsZero() {
			continue
		}
		nodes := d.Nodes
		if len(oc.Nodes) > 0 {
			nodes = oc.Nodes
		}
		e := diagnosis.Moment{
			Time: oc.From, Node: strings.Join(nodes, ", "), What: d.Title, Count: 1, Kind: diagnosis.IncidentStarted,
		}
		if i := slices.IndexFunc(d.Evidence,
			func(v diagnosis.Evidence) bool { return v.Time.Equal(oc.From.Time) }); i >= 0 {
			e.Source, e.Line = d.Evidence[i].Source, d.Evidence[i].Line
		}
		events = append(events, e)
		if oc.Status == diagnosis.Resolved && !oc.Until.IsZero() {
			events = append(events, diagnosis.Moment{
				Time: oc.Until, Node: e.Node, What: "Resolved: " + d.Title, Count: 1, Kind: diagnosis.IncidentResolved,
			})
		}
	}
	return events
}

// precedingChanges returns what changed just before the dials of d started to fail, except for lines already in known.
func (o *Outcome) precedingChanges(d *diagnosis.Diagnosis, known []diagnosis.Moment) []diagnosis.Moment {
	if d.Dial == nil || o.Network == nil {
		return nil
	}
	var events []diagnosis.Moment
	for _, c := range o.Network.ServiceReport(d.Dial.Service).Changed {
		cites := func(m diagnosis.Moment) bool { return m.Source == c.Source && m.Line == c.Line }
		if c.Label != "" && !slices.ContainsFunc(known, cites) {
			events = append(events, diagnosis.Moment{
				Time: c.Time, Node: c.Node, What: c.Label, Source: c.Source, Line: c.Line, Count: 1,
			})
		}
	}
	return events
}
