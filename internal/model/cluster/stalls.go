package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// A stall is a period in which a member took no part in the cluster, although its process had not exited.
type stall struct {
	period
	state diagnosis.MemberState
	line  *event.Match   // the line of a peer that shows the state, or nil
	proof []*event.Match // the lines that show that the whole process was frozen, if any do
}

// stallFinders are the ways in which logs show a stall. Each returns its stalls in order. Where those of two rows
// overlap, the first row gives the member's state.
var stallFinders = []func(*Raft, *member) []stall{
	(*Raft).findFreezes,
	(*Raft).findMissedElections,
	(*Raft).findPauses,
}

// findStalls sets the stalls of a member, and adds the fact frozen for each that has proof.
func (raft *Raft) findStalls(mb *member) {
	if mb.node == nil {
		return // only its own log can show that its process went on
	}

	for _, find := range stallFinders {
		mb.stalls = append(mb.stalls, find(raft, mb))
	}

	for _, s := range slices.Concat(mb.stalls...) {
		if len(s.proof) > 0 {
			captures := nodes.Fields("for", textutil.ParsableDuration(s.until.Sub(s.from)))
			nodes.ExtendFact(raft.set.AddFact(fact.Frozen, mb.node.Name, s.from, captures, s.proof...), s.until)
		}
	}
}

// stallsAt returns the stalls of a member that cover a time, in the order of stallFinders.
func (mb *member) stallsAt(at time.Time) (all []stall) {
	for _, row := range mb.stalls {
		if s, found := covering(row, at); found {
			all = append(all, s)
		}
	}
	return all
}

// stallBoundaries returns the times at which the stalls of a member begin and end.
func (mb *member) stallBoundaries() (times []time.Time) {
	for _, s := range slices.Concat(mb.stalls...) {
		times = append(times, s.from, s.until)
	}
	return times
}

// wasPausedAt reports whether a member was silent and unreachable at a time, and then went on.
func (mb *member) wasPausedAt(at time.Time) bool {
	return slices.ContainsFunc(mb.stallsAt(at), func(s stall) bool { return s.state == diagnosis.MemberSilent })
}

const (
	minFreeze         = 6 * time.Second  // the shortest silence that can be a freeze
	maxFreezeRecovery = 15 * time.Second // how soon after a freeze a node is in contact with a peer again
	leaderLossNotice  = 10 * time.Second // about how long an idle follower takes to notice that its leader is down
)

// maxLinkFailureLeadTime is how long a leader may report lost contact before its follower times out, if only the link
// between them failed. A stalled node is reported for longer.
const maxLinkFailureLeadTime = 5 * time.Second

// minStallNotice is how long peers must report a node as unresponsive before it resumes, for it to count as stalled. An
// idle node logs a broken connection at the same moment as its peer. Nodes that stalled together report each other only
// afterward.
const minStallNotice = 2 * time.Second

// maxUnnoticedStall is the longest that a node can stall before a peer reports it.
const maxUnnoticedStall = 20 * time.Second

// resumeEffects are what a node logs when it resumes after a stall and finds that its timeouts have expired.
var resumeEffects = effect.SetOf(effect.SteppedDown, effect.LostLeader, effect.ContactMissed, effect.ConnectionBroke)

// findFreezes returns the periods in which a member logged nothing for several seconds while its peers lost contact
// with it, and after which it resumed and hit its own timeouts.
//
//	peers   ··✗ lost contact ✗✗✗✗✗·······
//	member  ──┤       silence     ├─ "lost contact" ─ continues, no restart
func (raft *Raft) findFreezes(mb *member) (all []stall) {
	var first *event.Match // the first line after a silence; goroutines resume in arbitrary order
	for _, m := range mb.node.Matches {
		switch {
		case m.Effect == effect.Started, m.Effect == effect.Starting:
			first = nil // the silence spans a restart
		case m.Effect == effect.ContactMissed && m.Capture(capture.Elapsed) != "":
			first = nil // it had contact a moment ago, so it was only idle
		case m.Silence >= minFreeze:
			first = m
		}

		resumes := first != nil && resumeEffects[m.Effect] && m.At.Sub(first.At) <= time.Second
		if !resumes || !inOneLog(mb.node, first, m) {
			continue
		}
		if s, found := raft.freezeBefore(mb.node, first, m); found {
			all = append(all, s)
			first = nil
		}
	}

	slices.SortStableFunc(all, func(a, b stall) int { return a.from.Compare(b.from) })
	return all
}

// freezeBefore returns the freeze that ended with the line first, unless the silence of n has another explanation.
// timeout is the line in which n then hit a timeout.
func (raft *Raft) freezeBefore(n *nodes.Node, first, timeout *event.Match) (s stall, found bool) {
	from := first.At.Add(-first.Silence)
	if n.HasHole(from, first.At) {
		return s, false // the silence is a gap in the log
	}

	missed := raft.firstLostContact(n, from, timeout)
	if missed == nil {
		return s, false
	}

	missedFor := first.At.Sub(missed.At)
	mayBeIdle := first.Silence < leaderLossNotice || missedFor < maxLinkFailureLeadTime
	if timeout.Effect == effect.LostLeader && mayBeIdle {
		return s, false // its leader or the link failed
	}

	recovery := maxFreezeRecovery
	if missedFor < minStallNotice {
		// The peer would have noticed sooner, unless it was frozen too.
		if timeout.Effect == effect.ConnectionBroke || !resumedJustBefore(raft.set.Node(missed.Node), missed.At) {
			return s, false
		}
		recovery = jointStallRecovery
	}
	if raft.dialsTimedOut(n, from, timeout.At) || !raft.reconnectedWithin(n, timeout, recovery) {
		return s, false // the network may have failed
	}

	// An idle node may have logged nothing for minutes before it stalled.
	if missed.At.Sub(from) > maxUnnoticedStall {
		from = missed.At.Add(-maxLinkFailureLeadTime)
	}
	proof := []*event.Match{timeout, missed}
	return stall{period: period{from, event.Later(from, first.At)}, state: diagnosis.MemberStalled, proof: proof}, true
}

// resumedJustBefore reports whether the node ended a silence of its own within a second before at.
func resumedJustBefore(n *nodes.Node, at time.Time) bool {
	return slices.ContainsFunc(n.Matches, func(m *event.Match) bool {
		return m.Silence >= minFreeze && !m.At.After(at) && at.Sub(m.At) <= time.Second
	})
}

// jointStallRecovery is how soon nodes that stalled together reconnect. Idle nodes whose link fails also log it
// simultaneously, but stay disconnected until the link is restored.
const jointStallRecovery = 5 * time.Second

// firstLostContact returns the first line in which a peer lost contact with n, between from and the line with which n
// resumed, or nil.
func (raft *Raft) firstLostContact(n *nodes.Node, from time.Time, resumed *event.Match) *event.Match {
	mentions := raft.set.MentionsOf(n)
	first, _ := slices.BinarySearchFunc(mentions, from,
		func(m *event.Match, t time.Time) int { return m.At.Compare(t) })
	for _, mention := range mentions[first:] {
		if mention.At.After(resumed.At.Add(500 * time.Millisecond)) {
			break
		}

		switch mention.Effect {
		case effect.ContactMissed, effect.PeerDisconnected, effect.Unreachable:
			why := mention.Capture(capture.Why)
			if raft.set.PeerOf(mention) != n || why == "timeout" || why == "refused" {
				continue
			}
			if resumed.Effect == effect.LostLeader && raft.TenureAt(mention.Node, resumed.At) == nil {
				continue // the peer was not the leader, so the fault may be its own
			}
			return mention
		case effect.LostLeader:
			if n.ID != "" && mention.Capture(capture.Leader) == n.ID {
				return mention
			}
		}
	}
	return nil
}

// dialsTimedOut reports whether a dial to or from n timed out between from and shortly after to, which indicates a
// network failure.
func (raft *Raft) dialsTimedOut(n *nodes.Node, from, to time.Time) bool {
	timeout := func(o *event.Match) bool {
		timedOut := o.Effect == effect.Unreachable && o.Capture(capture.Why) == "timeout"
		return timedOut && o.At.After(from) && o.At.Before(to.Add(20*time.Second))
	}
	return slices.ContainsFunc(n.Significant, timeout) || slices.ContainsFunc(raft.set.MentionsOf(n), timeout)
}

// reconnectedWithin reports whether n was in contact with a peer within a time limit after one of its lines. The same
// timestamp counts, because text logs have a resolution of one second.
func (raft *Raft) reconnectedWithin(n *nodes.Node, resumed *event.Match, limit time.Duration) bool {
	in := func(o *event.Match) bool {
		return !o.At.Before(resumed.At) && o.Seq != resumed.Seq && o.At.Before(resumed.At.Add(limit))
	}
	return slices.ContainsFunc(n.Significant, func(o *event.Match) bool {
		if !in(o) {
			return false
		}
		return raftlog.GainsLeader(o) || o.Effect == effect.PeerConnected
	}) || slices.ContainsFunc(raft.set.MentionsOf(n), func(o *event.Match) bool {
		return in(o) && o.Effect == effect.Replicating && raft.set.FindNode(o.Capture(capture.Peer), "") == n
	})
}

// inOneLog reports whether two of the node's matches are in the same log, rather than in a second one such as Raft's.
func inOneLog(n *nodes.Node, a, b *event.Match) bool {
	if a.Source == b.Source && a.Stream == b.Stream {
		return true
	}

	logs := map[streams.Key]streams.Log{}
	for _, p := range n.Pieces() {
		logs[p.Key] = p.Log
	}
	return logs[streams.Key{Source: a.Source, Stream: a.Stream}] ==
		logs[streams.Key{Source: b.Source, Stream: b.Stream}]
}

// minPause is longer than a voter that is cut off stays silent before its next election.
const minPause = 2 * maxElectionPause

// findPauses returns the periods in which a member's process logged nothing of note while it could not be reached,
// and after which the same process went on. Its host was paused or stalled, or it was cut off without noticing.
//
//	peers   ··✗ timeout ✗✗✗✗✗✗✗✗✗✗✗✗·······
//	member  ──┤       silence       ├─ continues, no restart
func (raft *Raft) findPauses(mb *member) (all []stall) {
	if len(mb.failures) == 0 {
		return nil
	}

	minSilence := minPause
	if slices.ContainsFunc(raft.set.Significant, isRaftDial) { // 2.1 logs no elections
		minSilence = maxRedialPause
	}

	var logged time.Time // the last line before m
	for i, m := range mb.node.Matches {
		from := logged
		if n := mb.writesUntil(m.At.Add(-event.Simultaneous)); n > 0 {
			from = event.Later(from, mb.writes[n-1])
		}
		logged = event.Later(logged, m.LastAt)

		if i == 0 || m.At.Sub(from) < minSilence || !ranUntil(mb.node, from, m) {
			continue
		}
		if f := raft.roster.firstTimeouts(mb, period{from, m.At}); f != nil && m.At.Sub(f.from) >= minPause {
			paused := period{event.Later(from, f.from), m.At}
			all = append(all, stall{period: paused, state: diagnosis.MemberSilent, line: f.line})
		}
	}
	return all
}

// ranUntil reports whether the log of n shows one process, and no gap, from a time until one of its lines.
func ranUntil(n *nodes.Node, from time.Time, m *event.Match) bool {
	if m.Effect == effect.Started || m.Effect == effect.Starting {
		return false
	}

	l := n.LifetimeAt(from)
	if l != nil && l.Ended().State != "" && l.Ended().At.Before(m.At) {
		return false // m is a supervisor's line about the next process
	}
	return l == n.LifetimeAt(m.At) && !n.HasHole(from, m.At)
}

// firstTimeouts returns the earliest run of timeouts which shows that mb was more than idle during a silence, or nil.
func (r *roster) firstTimeouts(mb *member, silence period) (first *failure) {
	for _, by := range r.members {
		f, found := covering(mb.failures[by], silence.until.Add(-minPause/2))
		if !found || !f.isSilence() {
			continue
		}
		if first != nil && !f.from.Before(first.from) {
			continue
		}
		if r.isMissedBy(mb, f, silence.from) || r.awaitsElection(mb, event.Later(silence.from, f.from), silence.until) {
			first = f
		}
	}
	return first
}

// findMissedElections returns the periods in which a voter had given up its own election and started no other, although
// nobody led and another member that could reach it kept campaigning. Raft stores each vote before it goes on, so a
// stalled disk has this effect, while the rest of the process keeps logging.
//
//	peer    ── election ── election ── election ── election ──
//	member  ── election ─┤ follower of nobody, applies nothing
func (raft *Raft) findMissedElections(mb *member) (all []stall) {
	r := raft.roster
	for i, p := range mb.leaderless {
		l := mb.node.LifetimeAt(p.To)
		if !p.found || !p.settledAt.Equal(p.To) || l == nil {
			continue
		}

		until := event.Earlier(l.Ended().At, cmp.Or(mb.writeAfter(p.To), nodes.Never))
		if i+1 < len(mb.leaderless) {
			until = event.Earlier(until, mb.leaderless[i+1].From)
		}
		if next := latest(r.leaders, p.To) + 1; next < len(r.leaders) {
			until = event.Earlier(until, r.leaders[next].At)
		}

		at := until.Add(-minPause / 2)
		campaigns := func(peer *member) bool {
			_, isSeeking := covering(peer.leaderless, at)
			f, fails := covering(mb.failures[peer], at)
			return isSeeking && (!fails || !f.lastDial.After(p.To))
		}
		if r.awaitsElection(mb, p.To, until) && slices.ContainsFunc(r.members, campaigns) {
			all = append(all, stall{period: period{p.To, until}, state: diagnosis.MemberStalled})
		}
	}
	return all
}

// isMissedBy reports whether a failure to reach mb shows that it took no part in the cluster. An idle follower is
// silent too, and only a candidate that is cut off fails to reach it.
func (r *roster) isMissedBy(mb *member, f *failure, silentSince time.Time) bool {
	at := event.Later(f.from, silentSince.Add(maxElectionPause))
	i := latest(r.leaders, event.Later(f.from, silentSince))
	if i < 0 || r.leaders[i].leader == nil {
		return false
	}
	leader := r.leaders[i].leader
	return leader == mb || leader == f.by || leader.ownPeriods().At(at).State.IsDown()
}

// awaitsElection reports whether mb is a voter, and the logs of all members show no leader between two times. A voter
// that ran would then have started an election.
func (r *roster) awaitsElection(mb *member, from, until time.Time) bool {
	i := latest(r.leaders, until.Add(-event.Simultaneous))
	if i < 0 || r.leaders[i].leader != nil || until.Sub(event.Later(from, r.leaders[i].At)) < minPause {
		return false
	}

	config := r.configurationAt(from)
	place := config.seatOf(mb)
	return place != nil && place.suffrage == diagnosis.Voter &&
		generic.Every(r.members, func(o *member) bool { return o.node != nil || config.seatOf(o) == nil })
}
