package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/history"
	"zlog/rules"
)

// dropCompletedSteps deletes the steps that the logs show to be done already: the removal of a member, or the whole
// procedure if a member was reset and that resolved the finding. It reports the latter. causeWasReset is that result
// for the finding's cause.
func dropCompletedSteps(d *diagnosis.Diagnosis, h *history.History, causeWasReset bool) bool {
	resets := causeWasReset || slices.ContainsFunc(d.Remediation, func(step diagnosis.Step) bool {
		return step.Impact == diagnosis.ImpactReset
	})
	if resets && d.Status == diagnosis.Resolved && h.JoinedEmptyAt(d.Until.Time) {
		d.Remediation = []diagnosis.Step{}
		return true
	}
	d.Remediation = slices.DeleteFunc(d.Remediation, func(step diagnosis.Step) bool {
		return step.Impact == diagnosis.ImpactRemove && step.Member != "" && h.IsRemoved(step.Member)
	})
	return false
}

// warnOfQuorumRisk adds to each step that stops, removes or resets a member what that means for quorum.
func warnOfQuorumRisk(d *diagnosis.Diagnosis, h *history.History) {
	for i, warning := range h.QuorumRisks(d.Remediation, d.Nodes) {
		if warning != "" {
			d.Remediation[i].Danger = appendSentence(d.Remediation[i].Danger, warning)
		}
	}
}

// appendSentence appends a sentence to a warning, adding a period to the warning if needed.
func appendSentence(danger, more string) string {
	danger = strings.TrimSpace(danger)
	if danger != "" && !strings.ContainsAny(danger[len(danger)-1:], ".!?") {
		danger += "."
	}
	return strings.TrimSpace(danger + " " + more)
}

// finishSteps names the host of each step as well as the logs allow, and simplifies the read-only commands.
func finishSteps(d *diagnosis.Diagnosis, set *rules.Set, nodes []diagnosis.Node) {
	set.SimplifySteps(d.Remediation)
	hosts := map[string]bool{"": true}
	for _, st := range d.Remediation {
		host, _, _ := strings.Cut(st.Machine, ", ")
		hosts[cmp.Or(string(set.RunOnKind(host)), host)] = true
	}
	sameHost := len(hosts) <= 2 // no step is for another host, from which the reader would have to tell this one
	for i := range d.Remediation {
		st := &d.Remediation[i]
		st.Script = ""
		place, rest, _ := strings.Cut(st.Machine, ", ")
		if inventory.IsLoopback(place) && len(d.Nodes) == 1 {
			place = d.Nodes[0]
		}
		if set.MeansAffectedNode(place) && len(d.Nodes) == 1 {
			place = d.Nodes[0]
		} else if set.MeansAffectedNode(place) && len(d.Nodes) > 1 {
			place = listNames(d.Nodes)
		}
		kind := set.RunOnKind(place)
		onOneHost := sameHost && len(d.Nodes) == 1
		isTarget := func(n diagnosis.Node) bool { return n.Name == d.Nodes[0] && n.Kind == kind }
		if kind != "" && onOneHost && slices.ContainsFunc(nodes, isTarget) {
			place = d.Nodes[0]
		}
		k := slices.IndexFunc(nodes, func(n diagnosis.Node) bool { return n.Name == place })
		hasNoID := k >= 0 && nodes[k].ID == ""
		switch {
		case len(nodes) < 2 && (hasNoID || set.MeansAffectedNode(place)): // named after a file
			st.Machine = rest
			continue
		case k >= 0 && set.IsGenericName(place):
			place = "the " + place
		}
		st.Machine = strings.TrimSuffix(place+", "+rest, ", ")
	}
}
