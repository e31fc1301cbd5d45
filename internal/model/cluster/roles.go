package cluster

import (
	"cmp"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// A loggedRole is the role that a controller's own lines give it from a time on.
type loggedRole struct {
	process.Role
	from time.Time
}

func (l loggedRole) start() time.Time { return l.from }

// loggedRoles are the changes of role and term in one log, in order.
type loggedRoles struct {
	changes  []loggedRole
	complete bool // the log would show that the controller became leader
}

// replayRoles returns the roles that a member logged.
func replayRoles(mb *member) (all loggedRoles) {
	if mb.node == nil {
		return all
	}

	all.complete = !mb.node.LacksRaftLog()
	var current process.Role
	for _, m := range mb.node.Significant {
		next := current
		switch m.Effect {
		case effect.ElectionWon, effect.BecameCandidate:
			next.Term = cmp.Or(m.Capture(capture.Term), next.Term)
		case effect.Started:
			next = process.Role{} // terms pass while it is down
		}

		if name := roleShownBy(m, current.Name); name != "" && (name != process.Waiting || mb.isOutsider) {
			if name != next.Name {
				next.Since = m.At
			}
			next.Name = name
			next.Basis = process.Logged
			next.Line = m
		}

		if next != current {
			all.changes = append(all.changes, loggedRole{next, m.At})
		}
		current = next
	}
	return all
}

// roleShownBy returns the role that a line shows, or "" if it leaves the current one unchanged. Every process enters
// the follower state as it starts, whether or not there is a leader.
func roleShownBy(m *event.Match, current process.RoleName) process.RoleName {
	isNew := current == process.Starting || current == process.Waiting
	switch {
	case m.Effect == effect.Started:
		return process.Starting
	case m.Effect == effect.Waiting && (isNew || current == ""):
		return process.Waiting
	case m.Effect == effect.BecameLeader:
		return process.Leader
	case m.Effect == effect.BecameCandidate, m.Effect == effect.LostLeader:
		return process.Candidate
	case raftlog.FollowsLeader(m), m.Effect == effect.SteppedDown, m.Effect == effect.BecameFollower && !isNew:
		return process.Follower
	}
	return ""
}

// momentsOfChange returns the times at which the role that a member's own log shows can change.
func (all loggedRoles) momentsOfChange(mb *member) (times []time.Time) {
	for _, c := range all.changes {
		times = append(times, c.from)
		if c.Name == process.Starting {
			times = append(times, c.from.Add(process.AssumeStartedAfter))
		}
	}
	for _, p := range mb.ownPeriods() {
		if write := mb.writeAfter(p.From); !write.IsZero() {
			times = append(times, write)
		}
	}
	return times
}

// roleAt returns the role of a member in a period in which it runs, or ran when it was last seen.
func (r *roster) roleAt(mb *member, logged loggedRoles, p process.Period) process.Role {
	var leader leadership
	if i := latest(r.leaders, p.From); i >= 0 {
		leader = r.leaders[i]
	}
	elected := process.Role{Name: process.Leader, Basis: process.Inferred, Line: leader.Match}
	if leader.leader == mb {
		elected.Since = leader.At
	}

	if p.Process == nil {
		if leader.leader == mb {
			return elected
		}
		return process.Role{}
	}

	at := p.From
	if !p.LastSeen.IsZero() {
		at = p.LastSeen.Add(-1)
	}
	var own process.Role
	if i := latest(logged.changes, at); i >= 0 {
		own = logged.changes[i].Role
	}
	elected.Term = own.Term

	isReplaced := leader.leader != nil && leader.leader != mb && leader.At.After(at)
	wait, isWaiting := covering(mb.uninitialized, at)
	seeking, isSeeking := covering(mb.leaderless, at)
	write := mb.writeAfter(p.Process.From())
	hasApplied := !write.IsZero() && !write.After(at)
	loggedNoRoleSinceStart := own.Name == process.Starting && logged.complete

	switch {
	case isWaiting:
		return process.Role{Name: process.Waiting, Basis: process.Logged, Since: wait.from, Line: wait.line}
	case isSeeking:
		return process.Role{
			Name: process.Candidate, Basis: process.Logged, Since: seeking.From, Line: seeking.Evidence[0],
			Term: own.Term,
		}
	case own.Name == process.Leader && isReplaced: // its log ends before it could step down
		return process.Role{Term: own.Term}
	case own.Name == process.Leader:
		return own
	case leader.leader == mb:
		return elected
	case own.Name == process.Follower, mb.isOutsider && own.Name != process.Starting:
		return own
	case own.Name != process.Candidate && r.hasSeceded(mb, at): // the leader is that of the other cluster
		return process.Role{}
	// Only a leader can make a member apply an entry, and that leader is not the member itself.
	case own.Name == process.Candidate,
		hasApplied && r.areListedTogether(mb, leader.leader, at),
		hasApplied && loggedNoRoleSinceStart:
		return process.Role{Name: process.Follower, Basis: process.Inferred, Term: own.Term}
	case own.Name == process.Starting && !mb.isOutsider && !hasApplied &&
		at.Sub(own.Since) < process.AssumeStartedAfter:
		return own
	}
	return process.Role{}
}

// areListedTogether reports whether a log lists two controllers as members of one cluster at a time.
func (r *roster) areListedTogether(a, b *member, at time.Time) bool {
	config := r.configurationAt(at)
	return config.listed && config.seatOf(a) != nil && config.seatOf(b) != nil
}
