package plan

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/cluster"
	"zlog/internal/model/history"
)

// fitMembers fits the steps that stop, remove or reset a member to the state of the cluster.
func (d *draft) fitMembers() {
	c, h := d.Finding, d.Finding.Scope.History
	d.wasReset[c] = dropCompletedSteps(&d.Diagnosis, h, d.wasReset[c.Origin]) // causes precede their consequences

	// Of two clusters, the one to reset may well be working.
	if len(c.Choice().Sides) < 2 {
		dropStepsAgainstHealthyMembers(&d.Diagnosis, h.Now(), len(h.UnmatchedLogs()) > 0)
	}
	d.dropRejoinOfLoneMember()
	warnOfQuorumRisk(&d.Diagnosis, h, c.Newcomer(), d.hasUsersSteps())
}

// dropRejoinOfLoneMember deletes the steps that point to a procedure for removing a member, if a fault of its host or
// process has hit the only one. A fault in Raft may be that it has not joined the others.
func (d *draft) dropRejoinOfLoneMember() {
	isOwnFault := d.Layer == diagnosis.HostLayer || d.Layer == diagnosis.ProcessLayer
	if !isOwnFault || len(d.Nodes) != 1 || d.Finding.Scope.History.Property(d.Nodes[0], "alone") == "" {
		return
	}

	removes := func(st diagnosis.Step) bool { return st.Impact == diagnosis.ImpactRemove }
	d.Remediation = slices.DeleteFunc(d.Remediation, func(st diagnosis.Step) bool {
		return d.set.Recipe(st.RefersTo) != nil && slices.ContainsFunc(d.set.Overview(st.RefersTo).Steps, removes)
	})
}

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

	d.Remediation = withoutCompletedRemovals(d.Remediation, h)
	return false
}

func withoutCompletedRemovals(steps []diagnosis.Step, h *history.History) []diagnosis.Step {
	return slices.DeleteFunc(steps, func(step diagnosis.Step) bool {
		return step.Impact == diagnosis.ImpactRemove && step.Member != "" && h.IsRemoved(step.Member)
	})
}

// warnOfQuorumRisk adds to each step that stops, removes or resets a member what that means for quorum.
// newcomer, which may be "", is known to be no member. isUsers is set for a user's steps, which get no guard.
func warnOfQuorumRisk(d *diagnosis.Diagnosis, h *history.History, newcomer string, isUsers bool) {
	for i, warning := range h.QuorumRisks(d.Remediation, d.Nodes) {
		step := d.Remediation[i]
		takesVote := step.Impact == diagnosis.ImpactStop || step.Impact == diagnosis.ImpactRemove
		lacksGuard := isUsers && step.Hazard == 0
		if warning == "" && takesVote && lacksGuard && len(h.MemberNames()) > 1 {
			warning = "Check the member list first. Writes fail unless a majority of the voters stay connected."
		}

		stopsNewcomer := step.Impact == diagnosis.ImpactStop && newcomer != "" && step.Member == newcomer
		if warning != "" && !stopsNewcomer {
			d.Remediation[i].Danger = textutil.AppendSentence(d.Remediation[i].Danger, warning)
		}
	}
}

// dropStepsAgainstHealthyMembers deletes the procedure from the first step that would remove or reset a member which
// the finding does not blame, and whose own log shows it working at the end. While some logs are unmatched, any
// member without a log may be such a one.
func dropStepsAgainstHealthyMembers(d *diagnosis.Diagnosis, now *cluster.Snapshot, hasUnmatchedLogs bool) {
	i := slices.IndexFunc(d.Remediation, func(step diagnosis.Step) bool {
		isDestructive := step.Impact == diagnosis.ImpactRemove || step.Impact == diagnosis.ImpactReset
		st := now.Find(step.Member)
		if !isDestructive || st == nil {
			return false
		}

		isBystander := now.IsHealthy(st) && !slices.Contains(d.Nodes, st.Name)
		mayBeHealthy := hasUnmatchedLogs && !st.HasLog
		return isBystander || mayBeHealthy
	})

	for i > 0 && d.Remediation[i].Recipe != nil && d.Remediation[i-1].Recipe != nil {
		i--
	}
	if i >= 0 {
		d.Remediation = d.Remediation[:i]
	}
}
