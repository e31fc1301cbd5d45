package cluster

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// Tenure is a period in which a node was leader. Tenures overlap if a leader is cut off or stalled, or if two
// clusters were bootstrapped. Which one of those nodes led the cluster is in roster.leaders.
type Tenure struct {
	Node        string
	Term        string
	From, To    time.Time
	Start       *event.Match
	end         *event.Match // nil if it lasted until the end of the log
	EndReason   EndReason
	Transferred bool // it began with a leadership transfer
}

// EndReason says how a Tenure ended.
type EndReason string

// The ways in which a tenure ends.
const (
	EndSteppedDown EndReason = "stepped-down"
	EndStopped     EndReason = "stopped" // the leader logged a shutdown
	EndExited      EndReason = "gone"    // the leader's process ended in another way
	EndReplaced    EndReason = "newer"   // another node began to lead
	EndOfLog       EndReason = "log-end" // the node was still leader at the end of its log
	EndUnseen      EndReason = "unseen"  // only the logs of followers show the tenure
)

// TenureAt returns the node's tenure as leader at a time, or nil.
func (raft *Raft) TenureAt(node string, at time.Time) *Tenure {
	for _, r := range raft.Tenures {
		if r.Node == node && !r.From.After(at) && r.To.After(at) {
			return r
		}
	}
	return nil
}

// findTenures determines which node was leader when. Elections, terms and stepping down come from each node's roles,
// and exits from its lifetimes.
func (raft *Raft) findTenures() {
	for _, n := range raft.set.Nodes {
		raft.Tenures = append(raft.Tenures, electedTenures(n)...)
	}
	raft.addUnelectedTenures()

	for _, t := range raft.Tenures {
		if t.end == nil {
			raft.endWithLog(t)
		}
	}

	raft.addUnloggedTenures()
	slices.SortStableFunc(raft.Tenures, func(a, b *Tenure) int { return event.ByTime(a.Start, b.Start) })

	// A transfer needs an earlier leader. One without a log is known to have led only when a follower lost it.
	for i, t := range raft.Tenures {
		ledBefore := func(o *Tenure) bool { return o.EndReason != EndUnseen || !o.To.After(t.From) }
		t.Transferred = t.Transferred && slices.ContainsFunc(raft.Tenures[:i], ledBefore)
	}
}

// electedTenures returns the tenures that begin with an election in the log of n.
func electedTenures(n *nodes.Node) (all []*Tenure) {
	changes := replayRoles(&member{node: n}).changes
	changes = slices.CompactFunc(changes, func(a, b loggedRole) bool { return a.Line == b.Line }) // only a new term
	for i, role := range changes {
		if role.Name != process.Leader {
			continue
		}

		t := newTenure(n, role.Line)
		t.Term = role.Term
		t.Transferred = hadLeaderUntil(n, role.Line)
		if i+1 < len(changes) {
			switch next := changes[i+1]; next.Name {
			case process.Leader, process.Starting:
				t.endBy(next.Line, EndExited)
			default:
				t.endBy(next.Line, EndSteppedDown)
			}
		}
		all = append(all, t)
	}
	return all
}

// newTenure returns a tenure that lasts from a line of n until the process that wrote it exits.
func newTenure(n *nodes.Node, start *event.Match) *Tenure {
	t := &Tenure{Node: n.Name, From: start.At, Start: start}
	next := sort.Search(len(n.Lifetimes), func(i int) bool { return n.Lifetimes[i].From().After(start.At) })
	if next == 0 {
		return t
	}

	l := n.Lifetimes[next-1]
	t.endBy(l.Shutdown(), EndStopped)
	if l.Exit() != process.ExitSnapshot { // in that case, End may be long before the exit
		t.endBy(l.End(), EndExited)
	}
	if next < len(n.Lifetimes) {
		t.endBy(n.Lifetimes[next].StartLine(), EndExited)
	}
	t.To = event.Earlier(t.To, l.To()) // a killed leader's tenure ends at its last line, not at its restart
	return t
}

// includes reports whether a line comes between the lines that begin and end t.
func (t *Tenure) includes(m *event.Match) bool {
	return event.ByTime(t.Start, m) <= 0 && (t.end == nil || event.ByTime(m, t.end) < 0)
}

// endBy ends t with a line, unless that is nil or t had already ended.
func (t *Tenure) endBy(m *event.Match, reason EndReason) {
	if m != nil && t.includes(m) {
		t.To = m.At
		t.end = m
		t.EndReason = reason
	}
}

// hadLeaderUntil reports whether n won an election without having lost its leader. That leader then asked it to:
// hashicorp/raft sends TimeoutNow to transfer leadership (leadershipTransfer in raft.go, v1.7).
func hadLeaderUntil(n *nodes.Node, elected *event.Match) bool {
	end, _ := slices.BinarySearchFunc(n.Significant, elected, event.ByTime)

	// Raft and the controller each log the loss of a leader, and each has its own line for finding the next.
	raftFoundLeader, controllerFoundLeader := false, false
	for _, m := range slices.Backward(n.Significant[:end]) {
		switch m.Effect {
		case effect.BecameLeader:
			return true
		case effect.BecameFollower:
			raftFoundLeader = raftFoundLeader || raftlog.FollowsLeader(m)
		case effect.SeesLeader:
			controllerFoundLeader = true
		case effect.LostLeader, effect.SteppedDown:
			if !raftFoundLeader {
				return false
			}
		case effect.Leaderless:
			if !controllerFoundLeader && elected.At.Sub(m.At) >= time.Second {
				return false
			}
		}
	}
	return true
}

// addUnelectedTenures adds the tenures in logs without Raft's own lines. Such a leader logs neither its election nor
// that it steps down, so it leads until another node does.
func (raft *Raft) addUnelectedTenures() {
	lacksRaftLog := map[string]bool{}
	for _, n := range raft.set.Nodes {
		lacksRaftLog[n.Name] = n.LacksRaftLog()
	}

	last := map[*nodes.Node]*Tenure{}
	for _, m := range raft.set.Significant {
		if m.Effect != effect.Leads || !lacksRaftLog[m.Node] {
			continue
		}

		n := raft.set.Node(m.Node)
		for other, t := range last {
			if other != n && t.includes(m) && !raft.InDifferentClusters(other, n) {
				t.endBy(m, EndReplaced)
			}
		}
		if t := last[n]; t == nil || !t.includes(m) {
			last[n] = newTenure(n, m)
			raft.Tenures = append(raft.Tenures, last[n])
		}
	}
}

// endWithLog ends a tenure that is still open at the end of its leader's log. Without Raft's own lines, a leader does
// not log that it steps down, but only that there is no leader.
func (raft *Raft) endWithLog(t *Tenure) {
	t.To = raft.set.EndOf(t.Node)
	t.EndReason = EndOfLog

	mb := raft.roster.named(t.Node)
	if mb == nil || len(mb.leaderless) == 0 {
		return
	}
	if p := mb.leaderless[len(mb.leaderless)-1]; !p.found && p.From.After(t.From) && len(p.Evidence) > 0 {
		t.To = p.From
		t.end = p.Evidence[0]
		t.EndReason = EndSteppedDown
	}
}

// addUnloggedTenures adds the tenures that only the logs of followers show.
func (raft *Raft) addUnloggedTenures() {
	follows := map[string]*event.Match{} // each node's latest change to follower
	for _, m := range raft.set.Significant {
		switch m.Effect {
		case effect.BecameFollower:
			follows[m.Node] = m
		case effect.LostLeader:
			raft.addInferredTenure(follows[m.Node], m)
		}
	}
}

// addInferredTenure adds a tenure for a leader whose log was not provided. It lasts from when a follower began to
// follow that leader until the follower lost it.
func (raft *Raft) addInferredTenure(since, lost *event.Match) {
	id := lost.Capture(capture.Leader)
	if id == "" || since == nil || raft.set.FindNode(id, "") != nil {
		return
	}

	for _, tenure := range raft.Tenures { // merge the reports of several followers
		if tenure.Node != id {
			continue
		}
		overlaps := !tenure.From.After(lost.At) && !since.At.After(tenure.To)
		if !overlaps {
			continue
		}
		if tenure.EndReason != EndUnseen {
			return
		}

		if since.At.Before(tenure.From) {
			tenure.From = since.At
			tenure.Start = since
		}
		if lost.At.After(tenure.To) {
			tenure.To = lost.At
			tenure.end = lost
		}
		return
	}

	raft.Tenures = append(raft.Tenures, &Tenure{
		Node: id, From: since.At, To: lost.At, Start: since, end: lost, EndReason: EndUnseen,
	})
}
