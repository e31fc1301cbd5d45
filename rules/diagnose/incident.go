package diagnose

import (
	"slices"
	"time"

	"zlog/internal/diagnosis"
)

const (
	// incidentWindow is how close the starts of two findings on one node must be for them to be one incident.
	incidentWindow = 5 * time.Minute
	// staleAfter is how long a log must continue without a message before that message is no longer a current problem.
	staleAfter = day
)

// An incidentMember is a finding with what is needed to place it in an incident.
type incidentMember struct {
	*diagnosis.Diagnosis
	finding  *findingBuilder // nil for a diagnosis that combines several lines
	needs    []string        // operations whose failure can cause it
	subjects []string        // the peers, routers and services that its lines name
}

// subjectCaptures are the captures that name a peer, router, link or service.
var subjectCaptures = []string{"address", "peer", "routerId", "linkId", "service", "serviceId"}

// linkIncidents makes each finding that belongs to another's incident a consequence of it. ds must be ranked.
func (s engine) linkIncidents(ds []diagnosis.Diagnosis, findings map[string]*findingBuilder) {
	var all []*incidentMember
	for i := range ds {
		if d := &ds[i]; d.Alarming() && len(d.Occurrences) > 0 {
			all = append(all, s.newIncidentMember(d, findings[d.ID]))
		}
	}
	// Known dependencies decide first. Of findings that merely coincide, the one that ranks higher leads.
	for _, related := range []func(cause, effect int) bool{
		func(cause, effect int) bool { return all[cause].causes(all[effect]) },
		func(cause, effect int) bool { return cause < effect && all[cause].accompanies(all[effect]) },
	} {
		for e, effect := range all {
			for c, cause := range all {
				if c != e && cause.Role != diagnosis.Consequence && effect.Role != diagnosis.Consequence &&
					related(c, e) && cause.spans(effect) {
					cause.addConsequence(effect, ds)
				}
			}
		}
	}
}

func (s engine) newIncidentMember(d *diagnosis.Diagnosis, t *findingBuilder) *incidentMember {
	m := &incidentMember{Diagnosis: d, finding: t}
	if t == nil {
		m.needs = s.Diagnosis(d.ID).DependsOn
		return m
	}
	if a := s.Operation(t.Operation); a != nil {
		m.needs = a.DependsOn
	}
	for _, line := range firstThreeAndLast(t.matches) {
		for _, name := range subjectCaptures {
			if v := line.Capture(name); v != "" {
				m.subjects = append(m.subjects, v)
			}
		}
	}
	return m
}

// causes reports whether effect depends on the operation that fails in m, or was logged only while m lasted.
func (m *incidentMember) causes(effect *incidentMember) bool {
	if !intersects(m.Nodes, effect.Nodes) {
		return false
	}
	if m.Past() && effect.Status == diagnosis.Ongoing && effect.stoppedAtRecoveryOf(m) {
		return !effect.finding.isConclusiveBug() && !effect.finding.identifiesRootCause() && m.startsWith(effect)
	}
	if m.finding == nil {
		return false
	}
	needed := slices.Contains(effect.needs, m.finding.Operation)
	if effect.finding == nil { // a diagnosis says more than a line, unless the line names the root cause
		return needed && m.finding.identifiesRootCause()
	}
	if !effect.finding.retried || effect.finding.identifiesRootCause() && !needed {
		return false
	}
	return needed && !m.finding.Symptom || m.finding.identifiesRootCause() && m.startsWith(effect)
}

// accompanies reports whether effect is about the same subject as m, or started with m on the same node.
func (m *incidentMember) accompanies(effect *incidentMember) bool {
	if effect.finding == nil || effect.finding.isConclusiveBug() {
		return false
	}
	return intersects(m.subjects, effect.subjects) || intersects(m.Nodes, effect.Nodes) && m.startsWith(effect)
}

// startsWith reports whether each occurrence of o started at about the same time as one of m.
func (m *incidentMember) startsWith(o *incidentMember) bool {
	return !slices.ContainsFunc(o.Occurrences, func(x diagnosis.Occurrence) bool {
		return !slices.ContainsFunc(m.Occurrences, func(y diagnosis.Occurrence) bool {
			// A failure that depends on demand shows some time after its cause.
			return x.From.Sub(y.From.Time).Abs() <= max(incidentWindow, y.End().Sub(y.From.Time)/10)
		})
	})
}

// spans reports whether m was present during every occurrence of effect. A past problem cannot explain one that
// continued after it.
func (m *incidentMember) spans(effect *incidentMember) bool {
	return coversOccurrences(m.Diagnosis, effect.Diagnosis) &&
		(!m.Past() || effect.Status != diagnosis.Ongoing || effect.stoppedAtRecoveryOf(m))
}

// stoppedAtRecoveryOf reports whether m was last logged when cause recovered, and counts as ongoing only because the
// log ends soon afterward and no line could show its recovery.
func (m *incidentMember) stoppedAtRecoveryOf(cause *incidentMember) bool {
	t := m.finding
	return t != nil && t.Operation == "" && !t.retried && m.Severity != diagnosis.Critical &&
		!m.Last.After(cause.Until.Add(burstWindow))
}

// addConsequence makes effect and its consequences consequences of m.
func (m *incidentMember) addConsequence(effect *incidentMember, all []diagnosis.Diagnosis) {
	if effect.Role == diagnosis.RootCause {
		m.Role = diagnosis.RootCause
	}
	for i := range all {
		if d := &all[i]; d.ExplainedBy == effect.ID && d.Role == diagnosis.Consequence {
			d.ExplainedBy, m.Explains = m.ID, append(m.Explains, d.ID)
			effect.Explains = slices.DeleteFunc(effect.Explains, func(id string) bool { return id == d.ID })
		}
	}
	if m.Past() && effect.Status == diagnosis.Ongoing {
		effect.Status = diagnosis.UnknownStatus
		effect.Occurrences[len(effect.Occurrences)-1].Status = diagnosis.UnknownStatus
	}
	effect.Role, effect.ExplainedBy = diagnosis.Consequence, m.ID
	m.Explains = append(m.Explains, effect.ID)
}

func intersects(a, b []string) bool {
	return slices.ContainsFunc(a, func(v string) bool { return slices.Contains(b, v) })
}
