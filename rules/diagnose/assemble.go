package diagnose

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/rules"
)

// assemble combines the solutions of all variants of a rule into one diagnosis.
func (s engine) assemble(sv *solver, a *evaluation) *diagnosis.Diagnosis {
	dg := a.dg
	d := &diagnosis.Diagnosis{
		ID:          dg.ID,
		Title:       dg.Title,
		Cause:       strings.TrimSpace(dg.Cause),
		Prevention:  strings.TrimSpace(dg.Prevention),
		Nodes:       []string{},
		Remediation: []diagnosis.Step{},
		Confirm:     []diagnosis.Confirm{},
		Rivals:      append([]diagnosis.AlternativeCause{}, dg.Alternatives.Get()...),
		Explains:    []string{},
		References:  append([]string{}, dg.References...),
	}
	d.SetOccurrences(a.occurrences()...)
	if d.Status == "" {
		d.Status = diagnosis.UnknownStatus // no line has a time
	}
	sols := a.solutions()
	best := bestSolution(sols, d)
	d.Role, d.Severity, d.Confidence = diagnosis.RootCause, dg.Severity, best.variant.Confidence
	if best.variant.Severity != "" {
		d.Severity = best.variant.Severity
	}
	if best.variant.Kind == "transient" || best.variant.Kind == "" && dg.Kind == "transient" {
		d.MarkTransient()
	} else if dg.Retried != nil {
		sv.markTransientIfBrief(d, dg.Retried.Limit.Duration)
	}
	sv.assignNodes(d, sols)
	s.addEvidence(sv, d, a, sols)
	s.fillText(sv, d, dg, best)
	return d
}

// maxBriefPerDay is how many brief occurrences of a diagnosis in a day are not yet a problem.
const maxBriefPerDay = 4

// markTransientIfBrief makes d transient if every occurrence recovered within limit, no day had more than
// maxBriefPerDay of them, and the logs continue long enough to show that. If the logs end too soon to tell, it marks d
// as provisional.
func (s *solver) markTransientIfBrief(d *diagnosis.Diagnosis, limit time.Duration) {
	if limit == 0 || len(d.Occurrences) == 0 || s.input.End == nil {
		return
	}
	end := s.input.End("")
	for i, o := range d.Occurrences {
		until := o.End()
		if o.Status != diagnosis.Resolved {
			until = end
		}
		if until.Sub(o.From.Time) > limit ||
			i >= maxBriefPerDay && o.From.Sub(d.Occurrences[i-maxBriefPerDay].From.Time) < day {
			return
		}
	}
	if d.Status != diagnosis.Resolved || end.Sub(d.Until.Time) < settleTime {
		d.ProvisionalAt = end
		return
	}
	d.MarkTransient()
	d.Severity = diagnosis.Info
}

// bestSolution returns the most confident solution, preferring those in the occurrence that d reports.
func bestSolution(sols []*solution, d *diagnosis.Diagnosis) *solution {
	best, now := sols[0], false
	for _, a := range sols {
		here := slices.ContainsFunc(d.Occurrences, func(o diagnosis.Occurrence) bool {
			return o.From == d.From && a.overlaps(o)
		})
		if here && !now || here == now && a.variant.Confidence.Rank() > best.variant.Confidence.Rank() {
			best, now = a, here
		}
	}
	return best
}

// assignNodes sets the affected nodes of d and of each of its occurrences.
func (s *solver) assignNodes(d *diagnosis.Diagnosis, sols []*solution) {
	all := map[string]bool{}
	for i := range d.Occurrences {
		o := &d.Occurrences[i]
		o.Nodes = s.blamedNodes(
			slices.DeleteFunc(slices.Clone(sols), func(a *solution) bool { return !a.overlaps(*o) }),
		)
		for _, n := range o.Nodes {
			all[n] = true
		}
	}
	if len(all) == 0 { // no line has a time
		d.Nodes = s.blamedNodes(sols)
		return
	}
	d.Nodes = sortedKeys(all)
}

// blamedNodes returns the nodes that the solutions' variants blame or, if none is known, all nodes that they involve.
func (s *solver) blamedNodes(sols []*solution) []string {
	blamed, others := map[string]bool{}, map[string]bool{}
	for _, a := range sols {
		to := blamed
		if len(a.variant.Blame) > 0 {
			to = others
		}
		for _, n := range a.nodes {
			to[n.value] = true
		}
		if len(a.nodes) == 0 {
			for _, m := range a.evidence {
				to[m.Node] = true
			}
		}
		for _, v := range a.variant.Blame {
			n, bound := a.nodes.get(v)
			if !bound && s.input.NodeName != nil {
				n = s.input.NodeName(s.resolve(v, nil, a))
			}
			if n != "" {
				blamed[n] = true
			}
		}
	}
	if len(blamed) == 0 {
		return sortedKeys(others)
	}
	return sortedKeys(blamed)
}

// addEvidence sets the evidence of d: the lines that satisfied its steps, the lines that show recovery, and the
// supporting lines that its rule lists.
func (s engine) addEvidence(sv *solver, d *diagnosis.Diagnosis, a *evaluation, sols []*solution) {
	var required, recoveries, supporting []*event.Match
	for _, x := range sols {
		for _, m := range x.evidence {
			required = append(required, underlyingLogMatches(m)...)
		}
	}
	required = sortedUnique(required)
	for _, m := range required {
		if !m.At.IsZero() && (d.First.IsZero() || m.At.Before(d.First.Time)) {
			d.First.Time = m.At
		}
		if m.LastAt.After(d.Last.Time) {
			d.Last.Time = m.LastAt
		}
		d.Count += m.Count
	}
	for _, o := range d.Occurrences {
		if m := a.recoveryMatch(o); m != nil {
			recoveries = append(recoveries, underlyingLogMatches(m)...)
		}
		for _, id := range a.dg.Evidence {
			for _, m := range sv.byID[id] {
				if o.Overlaps(m.At.Add(-timeSlack), m.LastAt.Add(timeSlack)) && sv.mayConcern(m, d.Nodes) {
					supporting = append(supporting, underlyingLogMatches(m)...)
				}
			}
		}
	}
	supporting = sortedUnique(supporting)
	sv.markExplained(d, required)
	sv.markExplained(d, supporting)
	d.Evidence = s.buildEvidence(required, sortedUnique(recoveries), supporting)
	key := map[lineKey]bool{}
	for _, m := range slices.Concat(bestSolution(sols, d).evidence, recoveries) {
		for _, logged := range underlyingLogMatches(m) {
			key[lineOf(logged)] = true
		}
	}
	for i, e := range d.Evidence {
		d.Evidence[i].Key = key[lineKey{e.Source, e.Line}]
	}
}

// mayConcern reports whether m can be about one of the nodes. It cannot if another node logged it about a known peer
// that is not among them either.
func (s *solver) mayConcern(m *event.Match, nodes []string) bool {
	if s.input.NodeName == nil || slices.Contains(nodes, m.Node) {
		return true
	}
	other := s.input.NodeName(m.Capture("address"))
	if other == "" {
		other = s.input.NodeName(m.Capture("peer"))
	}
	return other == "" || slices.Contains(nodes, other)
}

// fillText fills in the headline, summary, cause and steps of d.
func (s engine) fillText(sv *solver, d *diagnosis.Diagnosis, dg *rules.Diagnosis, best *solution) {
	summary := dg.Summary
	if best.variant.Summary != "" {
		summary = best.variant.Summary
	}
	value := sv.placeholderValues(best, d)
	d.Summary, d.Cause = rules.Fill(summary, value), rules.Fill(d.Cause, value)
	d.Headline = fillHeadline(dg, best.variant, d, value)
	steps := dg.Remedy.Get()
	if after := dg.AfterRecovery.Get(); len(after) > 0 && d.Status == diagnosis.Resolved {
		steps, d.AfterRecovery = after, true
	}
	for _, st := range s.Steps(steps, value, d.Evidence...) {
		if anyNodeInVersionRange(st.Versions, d.Nodes, sv) {
			d.Remediation = append(d.Remediation, st)
		}
	}
	for _, c := range dg.Confirm.Get() {
		var ok bool
		if c.Command, ok = rules.FillCommand(c.Command, value); ok {
			c.Expect = rules.Fill(c.Expect, value)
			d.Confirm = append(d.Confirm, c)
		}
	}
}

// placeholderValues returns the values that the text of d may refer to.
func (s *solver) placeholderValues(a *solution, d *diagnosis.Diagnosis) rules.ValueFunc {
	return func(name string) string {
		switch name {
		case "nodes":
			return strings.Join(d.Nodes, ", ")
		case "incident-start":
			return journalTime(d.From.Add(-time.Minute))
		case "incident-end":
			return journalTime(d.Until.Add(time.Minute))
		case "count":
			return strconv.Itoa(d.Count)
		}
		if v := s.resolve(name, nil, a); v != "" {
			return v
		}
		return s.peerProperty(name, a)
	}
}

// peerProperty resolves a placeholder such as {gone.peer.address}: the ID, address or name of the node that a capture
// identifies by ID or address.
func (s *solver) peerProperty(name string, a *solution) string {
	dot := strings.LastIndexByte(name, '.')
	if dot < 0 {
		return ""
	}
	if _, isNode := a.nodes.get(name[:dot]); isNode {
		return ""
	}
	of, part := s.resolve(name[:dot], nil, a), name[dot+1:]
	if of == "" {
		return ""
	}
	for _, n := range s.input.Nodes {
		if n.ID != of && n.Address != of {
			continue
		}
		switch part {
		case "id":
			return n.ID
		case "address":
			return n.Address
		case "name":
			return n.Name
		}
	}
	if isAddress := strings.Contains(of, ":"); part == "address" && isAddress || part == "id" && !isAddress {
		return of
	}
	return ""
}

// anyNodeInVersionRange reports whether one of the nodes runs a version in the range versions. It also returns true if
// the range is empty or invalid, or if there are no nodes.
func anyNodeInVersionRange(versions string, nodes []string, sv *solver) bool {
	r, ok := rules.ParseVersionRange(versions)
	if versions == "" || !ok || len(nodes) == 0 {
		return true
	}
	for _, n := range nodes {
		if r.Contains(sv.nodes[n].Version) {
			return true
		}
	}
	return false
}
