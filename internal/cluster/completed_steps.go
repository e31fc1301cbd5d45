package cluster

import (
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// DropCompletedSteps deletes the steps that the logs show to be done already: the removal of a member, or the whole
// procedure if the member was reset and that resolved the finding.
func (s *History) DropCompletedSteps(findings []diagnosis.Diagnosis) {
	wasReset := map[string]bool{}
	for i := range findings { // causes come before their consequences
		d := &findings[i]
		resets := wasReset[d.ExplainedBy] || slices.ContainsFunc(d.Remediation, func(step diagnosis.Step) bool {
			return step.Impact == diagnosis.ImpactReset
		})
		if resets && d.Status == diagnosis.Resolved && s.rejoinedEmptyAt(d.Until.Time) {
			d.Remediation, wasReset[d.ID] = []diagnosis.Step{}, true
			continue
		}
		d.Remediation = slices.DeleteFunc(d.Remediation, func(step diagnosis.Step) bool {
			return step.Impact == diagnosis.ImpactRemove && step.Member != "" && s.isRemoved(step.Member)
		})
	}
}

// rejoinedEmptyAt reports whether a leader found a member's Raft log empty at the given time. The follower logs this
// as last index 0, and the leader as next index 1.
func (s *History) rejoinedEmptyAt(at time.Time) bool {
	return slices.ContainsFunc(s.Matches, func(m *event.Match) bool {
		return m.At.Equal(at) && (m.Effect == effect.LogShort && m.Capture("last") == "0" || m.Capture("next") == "1")
	})
}

// isRemoved reports whether the last membership change concerning a member, given by name or ID, removed it.
func (s *History) isRemoved(member string) bool {
	if n := s.node(member); n != nil && n.ID != "" {
		member = n.ID
	}
	for _, m := range slices.Backward(s.significant) {
		if m.Effect == effect.MembersChanged && m.Capture("member") == member {
			return isRemoval(m)
		}
	}
	return false
}
