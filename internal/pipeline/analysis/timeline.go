package analysis

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/views"
)

// Timeline returns all events in time order: those of the nodes, the start and resolution of each problem, and the
// changes that preceded failing dials.
func (o *Outcome) Timeline() []diagnosis.Moment { return o.TimelineOf("") }

// TimelineOf returns the events of Timeline that are about one node, or all of them if node is empty.
func (o *Outcome) TimelineOf(node string) []diagnosis.Moment {
	events := append([]diagnosis.Moment{}, o.Views.MomentsOf(node)...)
	for _, d := range slices.Concat(o.Result.Incidents()) {
		events = append(events, o.precedingChanges(d, events)...)
		events = append(events, o.incidentEvents(d)...)
	}

	since, until := o.Result.Filters.Since, o.Result.Filters.Until
	events = slices.DeleteFunc(events, func(m diagnosis.Moment) bool {
		beforeRange := !m.Time.IsZero() && m.Time.Before(since.Time)
		afterRange := !until.IsZero() && m.Time.After(until.Time)
		return beforeRange || afterRange
	})
	if node != "" {
		events = slices.DeleteFunc(events,
			func(m diagnosis.Moment) bool { return !slices.Contains(strings.Split(m.Node, ", "), node) })
		for i := range events {
			events[i].Node = node
		}
	}

	slices.SortStableFunc(events, func(a, b diagnosis.Moment) int { return a.Time.Compare(b.Time.Time) })
	return events
}

// incidents returns the occurrences of all problems that were found, those that the report lists first.
func (o *Outcome) incidents(found []diagnosis.Diagnosis) []views.Incident {
	var out []views.Incident
	entities := sync.OnceValue(o.Entities)
	add := func(d *diagnosis.Diagnosis, listed bool) {
		undated := undatedNodes(d)
		for _, oc := range occurrencesOf(d) {
			out = append(out, views.Incident{
				Occurrence: oc, Finding: diagnosis.FindingID(d.ID), Parts: o.involvedNodes(d, &oc, undated, entities),
				Services: unhostedServices(d, &oc), Listed: listed, Label: d.Label(),
			})
		}
	}

	listed := slices.Concat(o.Result.Incidents())
	for _, d := range listed {
		add(d, true)
	}
	for i := range found {
		same := func(d *diagnosis.Diagnosis) bool { return d.ID == found[i].ID && d.Cluster == found[i].Cluster }
		if found[i].Alarming() && !slices.ContainsFunc(listed, same) {
			add(&found[i], false)
		}
	}
	return out
}

// occurrencesOf returns the occurrences of d that have a time, each with its nodes.
func occurrencesOf(d *diagnosis.Diagnosis) []diagnosis.Occurrence {
	all := slices.Clone(d.Occurrences)
	if len(all) == 0 {
		all = []diagnosis.Occurrence{{From: cmp.Or(d.From, d.First), Last: d.Last, Until: d.Until, Status: d.Status}}
	}

	for i := range all {
		if len(all[i].Nodes) == 0 {
			all[i].Nodes = d.Nodes
		}
	}
	return slices.DeleteFunc(all, func(oc diagnosis.Occurrence) bool { return oc.From.IsZero() })
}

// isReported reports whether an occurrence is the one that the place and the impact of d describe.
func isReported(d *diagnosis.Diagnosis, oc *diagnosis.Occurrence) bool {
	return oc.Status == diagnosis.Ongoing || !oc.End().Before(d.From.Time)
}

// undatedNodes returns the nodes of d that none of its occurrences lists.
func undatedNodes(d *diagnosis.Diagnosis) []string {
	return slices.DeleteFunc(slices.Clone(d.Nodes), func(node string) bool {
		return slices.ContainsFunc(d.Occurrences,
			func(oc diagnosis.Occurrence) bool { return slices.Contains(oc.Nodes, node) })
	})
}

// involvedNodes returns the part that each node has in one occurrence of d.
func (o *Outcome) involvedNodes(
	d *diagnosis.Diagnosis, oc *diagnosis.Occurrence, undated []string, entities func() []diagnosis.Entity,
) map[string]diagnosis.Involvement {
	parts := map[string]diagnosis.Involvement{}
	add := func(part diagnosis.Involvement, nodes []string) {
		for _, node := range nodes {
			parts[node] = cmp.Or(parts[node], part)
		}
	}

	if !isReported(d, oc) {
		add(diagnosis.Observer, oc.Nodes)
		return parts
	}

	add(diagnosis.AtFault, d.Place)
	add(diagnosis.Observer, oc.Nodes)
	add(diagnosis.Observer, undated)
	if d.Impact != nil {
		add(diagnosis.AffectedClient, d.Impact.Clients)
	}
	if services := unhostedServices(d, oc); len(services) > 0 {
		add(diagnosis.AffectedHost, o.hostsOf(services, entities()))
	}
	return parts
}

// unhostedServices returns the services that an occurrence of d affects, if it is of a kind that prevents binds.
func unhostedServices(d *diagnosis.Diagnosis, oc *diagnosis.Occurrence) []string {
	if d.Impact == nil || !isReported(d, oc) || d.Layer != diagnosis.RaftLayer && !d.Impact.FailsBinds {
		return nil
	}
	return d.Impact.Services
}

// hostsOf returns the tunnelers that host some services.
func (o *Outcome) hostsOf(services []string, entities []diagnosis.Entity) []string {
	var providers, hosts []string
	for _, e := range entities {
		if slices.Contains(services, e.Name) {
			providers = append(providers, e.DependsOn...)
		}
	}

	for _, n := range o.Result.Nodes {
		if inventory.KindOf(n.Kind) == inventory.Tunneler && slices.Contains(providers, n.Name) {
			hosts = append(hosts, n.Name)
		}
	}
	return hosts
}

// incidentEvents returns the start of each occurrence of d, and its resolution if the logs show one.
func (o *Outcome) incidentEvents(d *diagnosis.Diagnosis) []diagnosis.Moment {
	var events []diagnosis.Moment
	for _, oc := range occurrencesOf(d) {
		nodes := oc.Nodes
		if isReported(d, &oc) {
			nodes = slices.Compact(slices.Sorted(slices.Values(slices.Concat(nodes, d.Place))))
		}

		e := diagnosis.Moment{
			Time: oc.From, Node: strings.Join(nodes, ", "), What: d.TitleOf(&oc), Count: 1,
			Kind: diagnosis.IncidentStarted,
		}
		if first := d.EvidenceAt(oc.From); first != nil {
			e.Source, e.Line = first.Source, first.Line
			if first.Untimed {
				e.What += diagnosis.UntimedNote
			}
		}
		events = append(events, e)

		if oc.Status == diagnosis.Resolved && !oc.Until.IsZero() {
			end := "Resolved: "
			if o.Result.EndsAtLastFailure(d, &oc) {
				end = "Last failure of this occurrence: "
			}
			events = append(events, diagnosis.Moment{
				Time: oc.Until, Node: e.Node, What: end + d.TitleOf(&oc), Count: 1, Kind: diagnosis.IncidentResolved,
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
	network := o.scopeOf(d.Dial.Service).Dials
	for _, c := range network.PrecedingChanges(network.AnalyzeService(d.Dial.Service)) {
		cites := func(m diagnosis.Moment) bool { return m.Source == c.Source && m.Line == c.Line }
		if c.Label != "" && !slices.ContainsFunc(known, cites) {
			events = append(events, diagnosis.Moment{
				Time: c.Time, Node: c.Node, What: c.Label, Source: c.Source, Line: c.Line, Count: 1,
			})
		}
	}
	return events
}
