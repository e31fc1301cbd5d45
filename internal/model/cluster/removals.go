package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// isRemoval reports whether m records the removal of a member.
func isRemoval(m *event.Match) bool {
	return m.Effect == effect.MembersChanged &&
		(m.Capture(capture.Command) == "3" || m.Capture(capture.Command) == "RemoveServer")
}

// IsRemoved reports whether a member, given by name or ID, was removed from its cluster and not added again.
func (raft *Raft) IsRemoved(name string) bool { return raft.Removal(name) != nil }

// Removal returns the line that removed a controller from the cluster, or nil if there is none or it was added again.
func (raft *Raft) Removal(name string) *event.Match {
	if len(raft.parts) == 0 {
		return raft.roster.removalOf(raft.roster.named(name), nodes.Never)
	}
	for _, p := range raft.parts {
		if line := p.Removal(name); line != nil {
			return line
		}
	}
	return nil
}

// HasRemovals reports whether any member was ever removed.
func (raft *Raft) HasRemovals() bool {
	wasRemoved := func(mb *member) bool { return len(mb.removals) > 0 }
	return slices.ContainsFunc(raft.roster.members, wasRemoved) || slices.ContainsFunc(raft.parts, (*Raft).HasRemovals)
}

// IsRetired reports whether a controller was removed from its cluster, and has not been started since. One that was
// started again may be on its way back.
func (raft *Raft) IsRetired(name string) bool {
	removal := raft.Removal(name)
	return removal != nil && raft.set.NextStart(name, removal.At).IsZero()
}

// IsLeaving reports whether a controller had been removed at a time, or was down and stayed so until its removal.
// Routers are then meant to lose it. A member that is added again at once, as for a promotion, is not leaving.
func (raft *Raft) IsLeaving(name string, at time.Time) bool {
	if len(raft.parts) > 0 {
		return slices.ContainsFunc(raft.parts, func(p *Raft) bool { return p.IsLeaving(name, at) })
	}

	r := raft.roster
	mb := r.named(name)
	if name == "" || mb == nil || len(mb.removals) == 0 {
		return false
	}

	// The routers hear of a removal some seconds before the removed member's own log shows it.
	at = at.Add(raftlog.MaxDetectionTime)
	if r.removalOf(mb, at) != nil {
		return true
	}

	removal := r.removalOf(mb, nodes.Never)
	if removal == nil {
		return false
	}
	awaySince := mb.periods.At(removal.At.Add(-1)).AwaySince
	return !awaySince.IsZero() && !at.Before(awaySince)
}

// indexRemovals gives each member the configurations that dropped it.
func (r *roster) indexRemovals() {
	for i := 1; i < len(r.configurations); i++ {
		for _, s := range r.configurations[i].droppedFrom(&r.configurations[i-1]) {
			s.removals = append(s.removals, r.configurations[i])
		}
	}
}

// removalOf returns the line that removed a member, if it had been removed and not added again by a time.
func (r *roster) removalOf(mb *member, at time.Time) *event.Match {
	if mb == nil || r.configurationAt(at).seatOf(mb) != nil {
		return nil
	}
	if i := latest(mb.removals, at); i >= 0 {
		return mb.removals[i].line
	}
	return nil
}

// droppedFrom returns the seats that c no longer has. A member's own removal may leave no known member.
func (c *configuration) droppedFrom(before *configuration) []seat {
	if !c.sharesMemberWith(before) && c.line.Effect != effect.VoteLost {
		return nil
	}
	return generic.Filter(before.seats, func(s seat) bool { return c.seatOf(s.member) == nil })
}

// configureWithout takes away the seat of a member.
func (r *roster) configureWithout(m *event.Match, removed *member) {
	current := r.configurationAt(m.At)
	remaining := generic.Filter(current.seats, func(s seat) bool { return s.member != removed })
	r.configure(m, remaining, current.listed)
}

// showsOwnRemoval reports whether m is all that the logs show of the removal of its writer. The leader sends a removed
// member the new list, but not that it was committed, and then falls silent (startStopReplication and runFollower in
// hashicorp/raft 1.7). A non-voter logs the same line if it loses its leader during a change, but keeps its routers.
func (r *roster) showsOwnRemoval(m *event.Match) bool {
	mb := r.writerOf(m)
	if m.Effect != effect.VoteLost || mb == nil || !mb.writeAfter(m.At).IsZero() {
		return false
	}

	wouldShowRemoval := func(o *member) bool { return o != mb && o.node != nil && o.node.Last.After(m.At) }
	place := r.configurationAt(m.At).seatOf(mb)
	if place == nil || slices.ContainsFunc(r.members, wouldShowRemoval) {
		return false
	}
	return place.suffrage == diagnosis.Voter || mb.lostRouterBefore(m.At)
}

// lostRouterBefore reports whether a router closed its control channel to the member just before a time.
func (mb *member) lostRouterBefore(at time.Time) bool {
	return slices.ContainsFunc(mb.node.ConnectionEvents, func(e connection.Event) bool {
		ago := at.Sub(e.Time.Add(-mb.node.Offset))
		return e.Kind == connection.FromRouter && e.State == connection.Down &&
			ago >= 0 && ago <= raftlog.MaxDetectionTime
	})
}
