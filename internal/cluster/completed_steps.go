package cluster

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/event/effect"
)

// DropCompletedSteps deletes the steps that remove a member whose removal the logs already show.
func (s *Story) DropCompletedSteps(findings []diagnosis.Diagnosis) {
	for i := range findings {
		d := &findings[i]
		d.Remediation = slices.DeleteFunc(d.Remediation, func(step diagnosis.Step) bool {
			return step.Takes == diagnosis.TakesVote && step.Member != "" && s.isRemoved(step.Member)
		})
	}
}

// isRemoved reports whether the last membership change concerning a member, given by name or ID, removed it.
func (s *Story) isRemoved(member string) bool {
	if n := s.node(member); n != nil && n.ID != "" {
		member = n.ID
	}
	for _, m := range slices.Backward(s.telling) {
		if m.Effect == effect.MembersChanged && m.Capture("member") == member {
			return removes(m)
		}
	}
	return false
}
