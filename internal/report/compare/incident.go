package compare

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/report/summary"
)

// An incident is a finding of the earlier report, with what the current logs show about it.
type incident struct {
	*comparison
	was      *diagnosis.Diagnosis
	identity diagnosis.Identity // with the current names of its nodes
	nodes    []string           // the current names of the nodes that logged it, as far as their logs were provided
	claims   []diagnosis.Claim  // see findClaims
	replaced *diagnosis.Node    // see replacedController

	sequels []*diagnosis.Diagnosis // the current incidents that continue it
	since   time.Time              // its last failure, in either report
	repeat  *event.Match           // the last of its messages after the earlier report, or nil
	state   subject.Sign           // of its subjects, after since
	lacking []status.Subject       // the subjects that no line shows to work
}

func (c *comparison) newIncident(d *diagnosis.Diagnosis) *incident {
	in := &incident{comparison: c, was: d, since: lastSeen(d)}
	in.identity = d.Identity().Renamed(func(node string) string { return cmp.Or(c.nodeNames[node], node) })
	for _, n := range d.Nodes {
		if name := c.nodeNames[n]; name != "" {
			in.nodes = append(in.nodes, name)
		}
	}

	in.claims = in.findClaims()
	if isOpen(d) {
		in.replaced = c.replacedController(d)
	}
	if d.Status == diagnosis.Ongoing { // the earlier diagnosis has weighed every success up to its end
		in.since = event.Later(in.since, c.earlierEnd)
	}
	for _, lead := range summary.Findings(c.current.Result) {
		if in.replaced != nil || !in.isContinuedBy(lead) {
			continue
		}
		in.sequels = append(in.sequels, lead)
		if lead.Status != diagnosis.Resolved {
			in.since = event.Later(in.since, lastSeen(lead))
		}
	}

	if !in.needsRepair() { // damaged members can work, and can fail for other causes
		in.repeat = in.lastRepeat()
		in.weighSubjects()
	}
	return in
}

// isContinuedBy reports whether a current incident has a subject of this one. Where the subjects do not decide, as in a
// redacted report, the same rule or message does, if the same node logged it or it began at the same time.
func (in *incident) isContinuedBy(lead *diagnosis.Diagnosis) bool {
	if lead.Status == diagnosis.Resolved && lead.Until.Before(in.was.From.Time) {
		return false
	}

	other := lead.Identity()
	// An incident that was over can only recur, and damage can only persist. Another fault of their subjects is new.
	if in.identity.Intersects(other) && isOpen(in.was) && !in.needsRepair() {
		return true
	}

	beganTogether := slices.ContainsFunc(lead.Occurrences, func(o diagnosis.Occurrence) bool {
		return o.From.Sub(in.was.From.Time).Abs() <= event.Simultaneous
	})
	if in.identity.Differs(other) && !beganTogether {
		return false
	}

	for i := range in.current.Result.Diagnoses {
		d := &in.current.Result.Diagnoses[i]
		if d != lead && !d.IsExplainedBy(lead) {
			continue
		}
		isSamePlace := len(in.nodes) == 0 || textutil.Intersect(d.Nodes, in.nodes) || beganTogether
		if isSamePlace && in.sharesRuleWith(d) {
			return true
		}
	}
	return false
}

// sharesRuleWith reports whether d has the rule of the incident or one of its symptoms. Shorter logs may show a symptom
// without its cause.
func (in *incident) sharesRuleWith(d *diagnosis.Diagnosis) bool {
	ids := append(d.IDs(), d.Absorbed...)
	if slices.Contains(ids, in.was.ID) || textutil.Intersect(ids, in.was.Explains) {
		return true
	}
	return slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return in.hasSymptom(e.Signature) })
}

// hasSymptom reports whether the earlier finding quotes a warning or an error of a signature.
func (in *incident) hasSymptom(signature string) bool {
	return slices.ContainsFunc(in.was.Evidence, func(old diagnosis.Evidence) bool {
		return old.Signature == signature && in.isSymptom(old)
	})
}

// lastRepeat returns the last line after the earlier report in which one of the nodes logs a symptom again, or nil. A
// few such lines are no finding on their own, but they are after a known outage.
func (in *incident) lastRepeat() (last *event.Match) {
	isSymptom := map[string]bool{}
	for _, sig := range in.current.Result.Signatures {
		isSymptom[sig.ID] = in.hasSymptom(sig.ID)
	}

	latest := in.earlierEnd
	for _, m := range in.current.History.Matches {
		if isSymptom[m.Signature] && !m.InShutdown && m.LastAt.After(latest) && slices.Contains(in.nodes, m.Node) {
			last, latest = m, m.LastAt
		}
	}
	return last
}

// sequel returns the first of the sequels for which holds is true, or nil.
func (in *incident) sequel(holds func(*diagnosis.Diagnosis) bool) *diagnosis.Diagnosis {
	if i := slices.IndexFunc(in.sequels, holds); i >= 0 {
		return in.sequels[i]
	}
	return nil
}

// leavesConnectionDown reports whether a sequel broke a connection that the incident did not, and that is still down.
// The end of the incident is then not the end of the sequel.
func (in *incident) leavesConnectionDown(sequel *diagnosis.Diagnosis) bool {
	return slices.ContainsFunc(sequel.Identity().Connections, func(c diagnosis.FailedConnection) bool {
		return !slices.Contains(in.identity.Connections, c) &&
			status.Of(in.current.History, status.Connection(c), in.earlierEnd).Condition == subject.Failing
	})
}

// needsRepair reports whether the incident damaged data, so that the state of its subjects proves nothing.
func (in *incident) needsRepair() bool {
	if slices.ContainsFunc(in.claims, diagnosis.Claim.IsAboutData) {
		return true
	}
	rule := in.rules.Diagnosis(in.was.ID)
	return rule != nil && rule.NeedsRepair
}

// lacksLogs reports whether the log of a node that logged the incident is missing now.
func (in *incident) lacksLogs() bool { return len(in.nodes) < len(in.was.Nodes) }
