package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// RejoinedEmptyAt reports whether a leader found a member's Raft log empty at the given time. The follower logs this
// as last index 0, and the leader as next index 1.
func (hist *History) RejoinedEmptyAt(at time.Time) bool {
	return slices.ContainsFunc(hist.Matches, func(m *event.Match) bool {
		if !m.At.Equal(at) {
			return false
		}
		return m.Effect == effect.LogShort && m.Capture("last") == "0" || m.Capture("next") == "1"
	})
}

// IsRemoved reports whether the last membership change concerning a member, given by name or ID, removed it.
func (hist *History) IsRemoved(member string) bool {
	if n := hist.Node(member); n != nil && n.ID != "" {
		member = n.ID
	}
	for _, m := range slices.Backward(hist.Significant) {
		if m.Effect == effect.MembersChanged && m.Capture("member") == member {
			return isRemoval(m)
		}
	}
	return false
}
