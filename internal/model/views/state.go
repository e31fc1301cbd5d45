package views

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/restarts"
)

// StatesAt returns the state of every node at a time on the common clock. It includes cluster members whose logs are
// missing.
func (v *Views) StatesAt(at time.Time) []diagnosis.State {
	var out []diagnosis.State
	for _, p := range v.parts {
		out = append(out, p.StatesAt(at)...)
	}
	if out != nil {
		return out
	}
	snapshot := v.At(at)
	for _, n := range v.Nodes {
		out = append(out, v.nodeStateAt(n, snapshot.Find(n.Name), at))
	}
	for _, mb := range slices.Concat(snapshot.Members, snapshot.Outsiders) {
		if !mb.HasLog && (mb.Removal != nil || slices.Contains(snapshot.Members, mb)) {
			out = append(out, missingMemberState(mb, snapshot))
		}
	}
	for i := range out {
		st := &out[i]
		st.Voter = "no"
		st.Links = []diagnosis.Link{}
		if st.Raft {
			st.Voter = voterStatus(snapshot, st.Node)
			st.Links = append(st.Links, v.raftLinksAt(st, at, out)...)
		}
		if n := v.Node(st.Node); n != nil && !isDown(st) && st.Role != "unknown" {
			st.Links = append(st.Links, v.connectionsAt(n, at)...)
		}
		for _, in := range v.incidentSpans(st.Node) {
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
func (v *Views) runsRaft(n *nodes.Node) bool {
	if n.IsActiveController() ||
		slices.ContainsFunc(n.Lifetimes, func(r *process.Lifetime) bool { return r.Blank != nil }) {
		return true
	}
	return n.ID != "" && slices.ContainsFunc(v.Memberships, func(mb cluster.Membership) bool {
		return slices.ContainsFunc(mb.Servers, func(sv raftlog.Server) bool { return sv.ID == n.ID })
	})
}

// nodeStateAt returns the state of a node whose log is present, without its connections. member is nil unless it
// runs Raft.
func (v *Views) nodeStateAt(n *nodes.Node, member *cluster.Status, at time.Time) diagnosis.State {
	st := diagnosis.State{
		Node: n.Name, Kind: n.Kind(), Raft: v.runsRaft(n), ID: n.ID, Address: n.Address,
		Version: n.LastVersion(), ClusterID: n.ClusterID,
		Role: "running", Certainty: "known", Why: "its log covers this time",
	}
	if at.Before(n.First) {
		st.Role = "unknown"
		st.Certainty = "unknown"
		st.Why = "log starts at " + timeSeenFrom(n.First, at)
		return st
	}
	confirmed := replayRoles(n, &st, at)
	st.Index = n.AppliedIndexAt(at)
	pastStartup := min(at.Sub(confirmed), n.Last.Sub(confirmed)) > process.AssumeStartedAfter
	switch booting := st.Role == "starting"; {
	case (booting || st.Role == "waiting") && st.Index > 2:
		st.Role = "follower"
		st.Why = "has applied Raft log entries"
		st.Certainty = "inferred"
		st.Source, st.Line = "", 0 // its startup line does not show this
	case booting && (!st.Raft || pastStartup):
		st.Role = "running"
	}
	if member != nil && member.Removal != nil && st.Role == "follower" {
		st.Why = "removed from the cluster at " + timeSeenFrom(member.Removal.At, at)
		st.Source, st.Line = member.Removal.Source, member.Removal.Line
	}
	runs := restarts.EstimateLifetimes(v.Set, n)
	firstStartupMissing := len(runs) > 1 && runs[0].Start == nil && runs[0].FirstLine == nil
	if firstStartupMissing && at.Before(runs[1].From) {
		st.Version = "" // the version is that of a later process, and the restart may have been an upgrade
	}
	markGoneIfExited(&st, runs, at)
	for _, g := range n.Gaps {
		if g.Kind == nodes.GapHole && !g.From.Before(confirmed) && !g.From.After(at) {
			st.Why += "; may be stale, the log has a gap from " + timeSeenFrom(g.From, at) + " to " +
				timeSeenFrom(g.To, at)
			st.Certainty = "unknown"
			break
		}
	}
	if member != nil && member.State.IsAway() && !isDown(&st) {
		setAway(&st, member, at)
		return st
	}
	if n.Last.IsZero() || !n.Last.Before(at.Add(-time.Second)) || st.Role == "stopped" {
		return st
	}
	st.Certainty = "unknown"
	if st.Role == "running" {
		st.Why = "as of its last log line at " + timeSeenFrom(n.Last, at)
		st.Source, st.Line = "", 0
	} else {
		st.Why += "; as of its last log line at " + timeSeenFrom(n.Last, at)
	}
	return st
}

// replayRoles sets the role, term and version in st from the node's own lines up to a time. It returns the time of the
// last line that set the role.
func replayRoles(n *nodes.Node, st *diagnosis.State, at time.Time) (confirmed time.Time) {
	for _, m := range n.Significant {
		if m.At.After(at) {
			break
		}
		switch m.Effect {
		case effect.ElectionWon, effect.BecameCandidate:
			st.Term = cmp.Or(m.Capture("term"), st.Term)
		case effect.Started:
			st.Term = "" // terms pass while it is down
			st.Version = cmp.Or(m.Capture("version"), st.Version)
		}
		role, why := roleAfter(n, m, st.Role, at)
		if role == "" {
			continue
		}
		if role != st.Role || st.Since.IsZero() {
			st.Since = diagnosis.Time{Time: m.At}
		}
		st.Role = role
		st.Why = why
		st.Source, st.Line = m.Source, m.Line
		confirmed = m.At
	}
	return confirmed
}

// roleAfter returns the role that m shows and the reason as of a later time, or "" if m leaves the role unchanged.
func roleAfter(n *nodes.Node, m *event.Match, current string, at time.Time) (role, why string) {
	switch m.Effect {
	case effect.Started:
		return "starting", "started at " + timeSeenFrom(m.At, at)
	case effect.Launched, effect.RouterStarting:
		if !n.HasController && n.IsFirstLine(m) {
			return "running", "started at " + timeSeenFrom(m.At, at)
		}
	case effect.RouterStopping:
		if !n.HasController {
			return "stopped", exitDescriptions[process.ExitClean]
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
		return "stopped", exitDescriptions[process.ExitClean]
	case effect.Panicked, effect.StartFailed:
		return "stopped", exitDescriptions[process.ExitPanic]
	case effect.Aborted:
		return "stopped", exitDescriptions[process.ExitAborted]
	}
	return "", ""
}

// markGoneIfExited marks st as gone if at falls between an unclean exit and the next start, and as uncertain if the
// time of that exit is unknown.
func markGoneIfExited(st *diagnosis.State, runs []restarts.EstimatedLifetime, at time.Time) {
	for i := 1; i < len(runs); i++ {
		r, next := runs[i-1], runs[i]
		exitTimeUnknown := r.Exit == process.ExitSilent && r.To.Equal(next.From)
		if exitTimeUnknown && !at.Before(r.From) && at.Before(r.To) {
			st.Certainty = "inferred"
			st.Why += "; exited at an unknown time before " + timeSeenFrom(next.From, at)
		}
		hasExited := r.To.Before(at) || r.ExitReported && r.To.Equal(at)
		if r.Exit == process.ExitClean || !hasExited || !next.From.After(at) {
			continue
		}
		st.Role = "gone"
		st.Certainty = "known"
		st.Since = diagnosis.Time{Time: r.To}
		exit := exitDescriptions[r.Exit]
		then := "; restarted at "
		if r.IsFailedStart() {
			exit = "failed to start"
			if i > 1 && runs[i-2].IsFailedStart() && runs[i-2].To.Equal(r.To) {
				exit += " repeatedly" // lines without timestamps all get the time of the line before them
			}
		}
		if r.End != nil && r.End.Untimed {
			st.Certainty = "inferred"
			exit += " after " + timeSeenFrom(r.To, at)
		}
		if next.IsFailedStart() {
			then = "; failed to start again at "
			if cmp.Or(next.FirstLine, next.End).Untimed {
				then = "; failed to start again after "
			}
		}
		st.Why = exit + then + timeSeenFrom(next.From, at)
		if r.ExitUnknown {
			st.Role = "unknown"
			st.Certainty = "unknown"
			st.Why = "logged nothing from " + timeSeenFrom(r.To, at) + " until it restarted at " +
				timeSeenFrom(next.From, at)
		}
		if start := cmp.Or(next.Start, next.FirstLine); start != nil {
			st.Source, st.Line = start.Source, start.Line
		} else if next.Failed {
			st.Source, st.Line = next.End.Source, next.End.Line
		}
	}
}

// raftLinksAt returns a controller's view of its connections to the other clustered controllers in all.
func (v *Views) raftLinksAt(st *diagnosis.State, at time.Time, all []diagnosis.State) []diagnosis.Link {
	var links []diagnosis.Link
	n := v.Node(st.Node)
	for i := range all {
		peer := &all[i]
		if peer.Node == st.Node || !peer.Raft {
			continue
		}
		link := diagnosis.Link{Kind: diagnosis.RaftPeer, Peer: peer.Node, Up: "unknown", Why: "not logged"}
		if isDown(st) {
			link.Up = "no"
			link.Why = "the process is not running"
		} else if n != nil {
			v.describeRaftLink(n, &link, peer, at)
		}
		links = append(links, link)
	}
	return links
}

// describeRaftLink sets the state of n's link to peer at a time.
func (v *Views) describeRaftLink(n *nodes.Node, link *diagnosis.Link, peer *diagnosis.State, at time.Time) {
	if run := n.LifetimeAt(at); run != nil && run.LastStartupLine != nil {
		link.Why = "not logged since the process started"
	}
	for _, s := range v.RaftSpans(n).At(at) {
		switch {
		case s.Peer != peer.Node && s.Peer != peer.ID && s.Peer != peer.Address:
		case s.State == connection.Down:
			v.describeLoss(link, loss{s, n}, at)
		case s.Previous == "" && s.Match.Effect != effect.PeerConnected: // the line shows only that it is in use
			link.Up = "yes"
			link.Why = "since " + timeSeenFrom(s.Time, at) + " or earlier"
		default:
			link.Up = "yes"
			link.Why = "since " + timeSeenFrom(s.Time, at)
		}
	}
}
