package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// StatesAt returns the state of every node at a time on the common clock. It includes cluster members whose logs are
// missing.
func (hist *History) StatesAt(at time.Time) []diagnosis.State {
	var out []diagnosis.State
	for _, p := range hist.parts {
		out = append(out, p.StatesAt(at)...)
	}
	if out != nil {
		return out
	}
	for _, n := range hist.Nodes {
		out = append(out, hist.nodeStateAt(n, at))
	}
	seen := map[string]bool{}
	for _, mb := range hist.memberships {
		if mb.at.After(at) {
			break
		}
		for _, sv := range mb.servers {
			if !seen[sv.id] && hist.findNode(sv.id, sv.address) == nil {
				seen[sv.id] = true
				out = append(out, hist.missingMemberStateAt(sv, at))
			}
		}
	}
	for i := range out {
		st := &out[i]
		st.Voter, st.Links = "no", []diagnosis.Link{}
		if st.Raft {
			st.Voter = hist.voterStatusAt(st.ID, at)
			st.Links = append(st.Links, hist.raftLinksAt(st, at, out)...)
		}
		if n := hist.node(st.Node); n != nil && !isDown(st) && st.Role != "unknown" {
			st.Links = append(st.Links, hist.connectionsAt(n, at)...)
		}
		for _, in := range hist.incidentSpans(st.Node) {
			if !at.Before(in.From.Time) && (in.Status == diagnosis.Ongoing || at.Before(in.To.Time)) {
				st.Incidents = append(st.Incidents, in)
			}
		}
	}
	sort.SliceStable(out, func(i, j int) bool { return out[i].Node < out[j].Node })
	return out
}

func isDown(st *diagnosis.State) bool { return st.Role == "gone" || st.Role == "stopped" }

// runsRaft reports whether the logs show that n is a clustered controller.
func (hist *History) runsRaft(n *Node) bool {
	if n.isActiveController() ||
		slices.ContainsFunc(n.Lifetimes, func(r *ProcessLifetime) bool { return r.Blank != nil }) {
		return true
	}
	return n.ID != "" && slices.ContainsFunc(hist.memberships, func(mb membership) bool {
		return slices.ContainsFunc(mb.servers, func(sv server) bool { return sv.id == n.ID })
	})
}

// nodeStateAt returns the state of a node whose log is present, without its connections.
func (hist *History) nodeStateAt(n *Node, at time.Time) diagnosis.State {
	st := diagnosis.State{
		Node: n.Name, Kind: hist.kind(n), Raft: hist.runsRaft(n), ID: n.ID, Address: n.Address,
		Version: cmp.Or(n.Version, hist.nonStartupVersion(n)), ClusterID: n.ClusterID,
		Role: "running", Certainty: "known", Why: "its log covers this time",
	}
	if at.Before(n.First) {
		st.Role, st.Certainty, st.Why = "unknown", "unknown", "log starts at "+timeSeenFrom(n.First, at)
		return st
	}
	confirmed := n.replayRoles(&st, at)
	st.Index = n.appliedIndexAt(at)
	switch booting := st.Role == "starting"; {
	case (booting || st.Role == "waiting") && st.Index > 2:
		st.Role, st.Why, st.Certainty = "follower", "has applied Raft log entries", "inferred"
		st.Source, st.Line = "", 0 // its startup line does not show this
	case booting && (!st.Raft || at.Sub(confirmed) > assumeStartedAfter && n.Last.Sub(confirmed) > assumeStartedAfter):
		st.Role = "running"
	}
	if mb := hist.removalOf(n.ID, at); mb != nil && st.Role == "follower" {
		st.Why = "removed from the cluster at " + timeSeenFrom(mb.at, at)
		st.Source, st.Line = mb.match.Source, mb.match.Line
	}
	runs := hist.estimateLifetimes(n)
	if len(runs) > 1 && runs[0].Start == nil && runs[0].firstLine == nil && at.Before(runs[1].From) {
		st.Version = "" // the version is that of a later process, and the restart may have been an upgrade
	}
	n.markGoneIfExited(&st, runs, at)
	for _, g := range n.gaps {
		if g.kind == gapHole && !g.from.Before(confirmed) && !g.from.After(at) {
			st.Why += "; may be stale, the log has a gap from " + timeSeenFrom(g.from, at) + " to " +
				timeSeenFrom(g.to, at)
			st.Certainty = "unknown"
			break
		}
	}
	if n.Last.IsZero() || !n.Last.Before(at.Add(-time.Second)) || st.Role == "stopped" {
		return st
	}
	if m := hist.refusedAfterLogEnd(n, at); m != nil {
		st.Role, st.Certainty, st.Source, st.Line = "gone", "inferred", m.Source, m.Line
		st.Why = "log ends at " + timeSeenFrom(n.Last, at) + ", and " + m.Node + " got connection refused"
	} else if st.Certainty = "unknown"; st.Role == "running" {
		st.Why, st.Source, st.Line = "as of its last log line at "+timeSeenFrom(n.Last, at), "", 0
	} else {
		st.Why += "; as of its last log line at " + timeSeenFrom(n.Last, at)
	}
	return st
}

// removalOf returns the change that removed a member, unless it was added again by the given time.
func (hist *History) removalOf(id string, at time.Time) (removal *membership) {
	for i := range hist.memberships {
		switch mb := &hist.memberships[i]; {
		case mb.at.After(at):
			return removal
		case mb.match == nil || mb.match.Effect != effect.MembersChanged:
		case slices.ContainsFunc(mb.servers, func(sv server) bool { return sv.id == id }):
			removal = nil
		case id != "" && mb.match.Capture("member") == id:
			removal = mb
		}
	}
	return removal
}

// replayRoles sets the role, term and version in st from the node's own lines up to a time. It returns the time of the
// last line that set the role.
func (n *Node) replayRoles(st *diagnosis.State, at time.Time) (confirmed time.Time) {
	for _, m := range n.significant {
		if m.At.After(at) {
			break
		}
		switch m.Effect {
		case effect.ElectionWon, effect.BecameCandidate:
			st.Term = cmp.Or(m.Capture("term"), st.Term)
		case effect.Started:
			st.Term, st.Version = "", cmp.Or(m.Capture("version"), st.Version) // terms pass while it is down
		}
		role, why := n.roleAfter(m, st.Role, at)
		if role == "" {
			continue
		}
		if role != st.Role || st.Since.IsZero() {
			st.Since = diagnosis.Time{Time: m.At}
		}
		st.Role, st.Why, st.Source, st.Line, confirmed = role, why, m.Source, m.Line, m.At
	}
	return confirmed
}

// roleAfter returns the role that m shows and the reason as of a later time, or "" if m leaves the role unchanged.
func (n *Node) roleAfter(m *event.Match, current string, at time.Time) (role, why string) {
	switch m.Effect {
	case effect.Started:
		return "starting", "started at " + timeSeenFrom(m.At, at)
	case effect.Launched, effect.RouterStarting:
		if !n.hasController && n.isFirstLine(m) {
			return "running", "started at " + timeSeenFrom(m.At, at)
		}
	case effect.RouterStopping:
		if !n.hasController {
			return "stopped", exitDescriptions[ExitClean]
		}
	case effect.Waiting:
		if current == "starting" || current == "running" {
			return "waiting", "not initialized; waiting to bootstrap or join a cluster"
		}
	case effect.BecameLeader:
		return "leader", "elected at " + timeSeenFrom(m.At, at)
	case effect.BecameCandidate, effect.LostLeader:
		return "candidate", "has no leader"
	case effect.BecameFollower:
		if leader := m.Capture("leader"); leader != "" {
			return "follower", "following " + leader
		} else if current != "starting" && current != "waiting" {
			return "follower", "leader not logged"
		}
	case effect.SteppedDown:
		return "follower", "stepped down"
	case effect.Stopping, effect.Stopped:
		return "stopped", exitDescriptions[ExitClean]
	case effect.Panicked, effect.StartFailed:
		return "stopped", exitDescriptions[ExitPanic]
	case effect.Aborted:
		return "stopped", exitDescriptions[ExitAborted]
	}
	return "", ""
}

// appliedIndexAt returns the highest Raft index that the node had applied by a time, or 0.
func (n *Node) appliedIndexAt(at time.Time) (index uint64) {
	for _, st := range n.streams {
		for _, a := range st.applied {
			if !a.at().Add(-n.Offset).After(at) {
				index = max(index, a.index)
			}
		}
	}
	return index
}

// markGoneIfExited marks st as gone if at falls between an unclean exit and the next start, and as uncertain if the
// time of that exit is unknown.
func (n *Node) markGoneIfExited(st *diagnosis.State, runs []estimatedLifetime, at time.Time) {
	for i := 1; i < len(runs); i++ {
		r, next := runs[i-1], runs[i]
		if r.Exit == ExitSilent && r.To.Equal(next.From) && !at.Before(r.From) && at.Before(r.To) {
			st.Certainty = "inferred"
			st.Why += "; exited at an unknown time before " + timeSeenFrom(next.From, at)
		}
		hasExited := r.To.Before(at) || r.exitReported && r.To.Equal(at)
		if r.Exit == ExitClean || !hasExited || !next.From.After(at) {
			continue
		}
		st.Role, st.Certainty, st.Since = "gone", "known", diagnosis.Time{Time: r.To}
		exit, then := exitDescriptions[r.Exit], "; restarted at "
		if r.isFailedStart() {
			if exit = "failed to start"; i > 1 && runs[i-2].isFailedStart() && runs[i-2].To.Equal(r.To) {
				exit += " repeatedly" // lines without timestamps all get the time of the line before them
			}
		}
		if r.End != nil && r.End.Untimed {
			st.Certainty, exit = "inferred", exit+" after "+timeSeenFrom(r.To, at)
		}
		if next.isFailedStart() {
			if then = "; failed to start again at "; cmp.Or(next.firstLine, next.End).Untimed {
				then = "; failed to start again after "
			}
		}
		st.Why = exit + then + timeSeenFrom(next.From, at)
		if r.exitUnknown {
			st.Role, st.Certainty = "unknown", "unknown"
			st.Why = "logged nothing from " + timeSeenFrom(r.To, at) + " until it restarted at " +
				timeSeenFrom(next.From, at)
		}
		if start := cmp.Or(next.Start, next.firstLine); start != nil {
			st.Source, st.Line = start.Source, start.Line
		} else if next.Failed {
			st.Source, st.Line = next.End.Source, next.End.Line
		}
	}
}

// refusedAfterLogEnd returns the first line up to a time in which another node's connection to n was refused after n's
// log had ended, or nil.
func (hist *History) refusedAfterLogEnd(n *Node, at time.Time) *event.Match {
	for _, m := range hist.mentionsOf(n) {
		if m.At.After(at) {
			return nil
		}
		if m.Effect == effect.Unreachable && m.Capture("why") == "refused" && m.At.After(n.Last) &&
			hist.findNode(m.Capture("peer"), m.Capture("address")) == n {
			return m
		}
	}
	return nil
}

// missingMemberStateAt infers the state of a member whose log is missing from the other members' logs.
func (hist *History) missingMemberStateAt(sv server, at time.Time) diagnosis.State {
	st := diagnosis.State{
		Node: sv.id, Kind: diagnosis.Controller, Raft: true, ID: sv.id, Address: sv.address,
		Role: "unknown", Certainty: "unknown", Why: "log not provided",
	}
	for _, m := range hist.Matches {
		if m.At.After(at) {
			break
		}
		same := m.Capture("peer") == sv.id || m.Capture("address") == sv.address
		switch {
		case m.Effect == effect.BecameFollower && m.Capture("leader") == sv.id:
			st.Role, st.Why = "leader", "followed by "+m.Node
		case same && m.Effect == effect.PeerConnected:
			if st.Why = "connected to " + m.Node; st.Role != "leader" {
				st.Role = "running"
			}
		case same && m.Effect == effect.Unreachable && m.Capture("why") == "refused":
			st.Role, st.Why = "gone", m.Node+" got connection refused"
		case same && (m.Effect == effect.Unreachable || m.Effect == effect.ContactMissed):
			st.Role, st.Why = "unknown", "unreachable from "+m.Node
		default:
			continue
		}
		st.Certainty, st.Source, st.Line, st.Since = "inferred", m.Source, m.Line, diagnosis.Time{Time: m.At}
	}
	return st
}

func (hist *History) voterStatusAt(id string, at time.Time) string {
	voter := "unknown"
	for _, mb := range hist.memberships {
		if mb.at.After(at) {
			break
		}
		voter = "no"
		for _, sv := range mb.servers {
			if sv.id == id && sv.voter {
				voter = "yes"
			}
		}
	}
	return voter
}

// raftLinksAt returns a controller's view of its connections to the other clustered controllers in all.
func (hist *History) raftLinksAt(st *diagnosis.State, at time.Time, all []diagnosis.State) []diagnosis.Link {
	var links []diagnosis.Link
	n := hist.node(st.Node)
	for i := range all {
		peer := &all[i]
		if peer.Node == st.Node || !peer.Raft {
			continue
		}
		link := diagnosis.Link{Kind: diagnosis.RaftPeer, Peer: peer.Node, Up: "unknown", Why: "not logged"}
		if isDown(st) {
			link.Up, link.Why = "no", "the process is not running"
		} else if n != nil {
			hist.describeRaftLink(n, &link, peer, at)
		}
		links = append(links, link)
	}
	return links
}

// describeRaftLink sets the state of n's link to peer at a time.
func (hist *History) describeRaftLink(n *Node, link *diagnosis.Link, peer *diagnosis.State, at time.Time) {
	if run := n.lifetimeAt(at); run != nil && run.lastStartupLine != nil {
		link.Why = "not logged since the process started"
	}
	for _, s := range hist.raftSpans(n).At(at) {
		switch {
		case s.Peer != peer.Node && s.Peer != peer.ID && s.Peer != peer.Address:
		case s.State == connection.Down:
			hist.describeLoss(link, loss{s, n}, at)
		case s.Previous == "" && s.Match.Effect != effect.PeerConnected: // the line shows only that it is in use
			link.Up, link.Why = "yes", "since "+timeSeenFrom(s.Time, at)+" or earlier"
		default:
			link.Up, link.Why = "yes", "since "+timeSeenFrom(s.Time, at)
		}
	}
}
