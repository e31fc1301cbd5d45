package cluster

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/process"
)

// WasAwayAlready reports whether the member may have been lost before Since, because the log that misses it does so
// from its beginning, and no log shows it after that.
func (st *Status) WasAwayAlready() bool {
	lost, found := covering(st.member.absences, st.Since)
	if !found || !st.State.IsAway() || st.Basis != process.Inferred {
		return false
	}

	witness := lost.by.node
	if !witness.MissesOnset(st.Since, event.Nearby) {
		return false
	}

	loggedSince := st.Process != nil && st.Process.To().After(witness.First)
	i := latest(st.member.contacts, st.Since.Add(event.Simultaneous)) // a connection that closes was open until then
	return !loggedSince && (i < 0 || st.member.contacts[i].At.Before(witness.First))
}

// PredatesLogs reports whether t was under way when the log that shows it begins.
func (d *Disruption) PredatesLogs() bool {
	switch {
	case d.Removed != nil || len(d.Members) == 0:
		return false
	case d.Witness != nil:
		return d.LastLost().WasAwayAlready()
	case d.Subject != nil && d.Subject.State.IsAway():
		return d.Subject.WasAwayAlready()
	}
	return false
}

// joinAtLogStart makes the absence of a member part of the partition that its log shows from its first line. Until that
// line, the member only seemed to be away.
func joinAtLogStart(all []*Disruption) []*Disruption {
	return slices.DeleteFunc(slices.Clone(all), func(away *Disruption) bool {
		if away.situation.name != "member-away" || away.Subject.State != diagnosis.MemberSilent {
			return false
		}
		node := away.Subject.member.node
		if node == nil || !away.From.Before(node.First) {
			return false
		}

		for _, d := range all {
			isCutOff := d.situation.name == "partition" && slices.Contains(Names(d.Members), away.Subject.Name)
			// A member that starts as its log begins was down until then, which is another fault.
			if isCutOff && away.End().After(d.From) && node.MissesOnset(d.From, event.Nearby) {
				d.From = event.Earlier(d.From, away.From)
				return true
			}
		}
		return false
	})
}
