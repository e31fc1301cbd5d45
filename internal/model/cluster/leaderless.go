package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// addLeaderlessFacts adds a fact for each period in which a voter had no leader: shut-out if another node was leader,
// and no-leader otherwise. If too few voters were reachable to elect one, it also adds quorum-lost or
// quorum-unreachable.
func (raft *Raft) addLeaderlessFacts() {
	for _, n := range raft.set.Nodes {
		for _, c := range raft.LeaderlessPeriods(n) {
			others := 0 // other nodes that were leader during the period
			for _, r := range raft.Tenures {
				if o := raft.set.Node(r.Node); o != nil && raft.InDifferentClusters(o, n) {
					continue // leader of another cluster
				}
				if r.Node != n.Name && r.From.Before(c.To) && r.To.After(c.From.Add(time.Second)) {
					others++
				}
			}
			voters := raft.votersAt(n.Name, c.From)
			length := c.To.Sub(c.From)
			guessed := len(voters) == 0 && length >= MaxListenDelay && c.To.Add(time.Second).After(n.Last)
			if guessed {
				voters = raft.inferVoters(c)
			}
			if len(voters) < 2 || guessed && len(voters) < 3 { // if only two are known, a third may be reachable
				continue
			}
			caps := nodes.Fields("for", textutil.ParsableDuration(length), "voters", strconv.Itoa(len(voters)))
			if others > 0 {
				nodes.ExtendFact(raft.set.AddFact("shut-out", n.Name, c.From, caps, c.Evidence...), c.To)
				continue
			}
			nodes.ExtendFact(raft.set.AddFact("no-leader", n.Name, c.From, caps, c.Evidence...), c.To)
			if length < 6*time.Second || isColdStart(n, c) {
				continue
			}
			gone, refused, because := raft.countUnreachableVoters(n, voters, c.From.Add(-5*time.Second), c.To)
			need := len(voters)/2 + 1
			if len(voters)-gone < need && (refused > 0 || keepsSeekingLeader(n, c)) {
				caps = append(caps, nodes.Fields("gone", strconv.Itoa(gone), "need", strconv.Itoa(need),
					"refused", strconv.Itoa(refused))...)
				name := "quorum-lost"
				if refused == 0 || guessed {
					name = "quorum-unreachable"
				}
				because = slices.Concat(c.Evidence, because)
				nodes.ExtendFact(raft.set.AddFact(name, n.Name, c.From, caps, because...), c.To)
			}
		}
	}
}

// inferVoters guesses the voters when no member list was logged: the nodes that failed to reach a peer during the
// period, and those peers. Reachable voters may leave no trace, so there may be more.
func (raft *Raft) inferVoters(c LeaderlessPeriod) []raftlog.Server {
	found := map[string]raftlog.Server{}
	idOf := map[string]string{}
	for _, m := range raft.set.SignificantBetween(c.From, c.To) {
		if id, at := m.Capture("peer"), m.Capture("address"); m.Effect == effect.Unreachable && id != "" && at != "" {
			idOf[at] = id
		}
	}
	for _, m := range raft.set.SignificantBetween(c.From, c.To) {
		if m.Effect != effect.Unreachable {
			continue
		}
		id := m.Capture("peer")
		at := m.Capture("address")
		id = cmp.Or(id, idOf[at], at)
		found[id] = raftlog.Server{ID: id, Address: cmp.Or(found[id].Address, at), Voter: true}
		n := raft.set.Node(m.Node)
		self := cmp.Or(n.ID, n.Name)
		found[self] = raftlog.Server{ID: self, Address: cmp.Or(found[self].Address, n.Address), Voter: true}
	}
	var out []raftlog.Server
	for _, id := range textutil.SortedKeys(found) {
		out = append(out, found[id])
	}
	return out
}

// keepsSeekingLeader reports whether the node kept looking for a leader during the period, as it does every few seconds
// without one. A voter that stops has found a leader, which 1.3 and earlier do not log.
func keepsSeekingLeader(n *nodes.Node, c LeaderlessPeriod) bool {
	if n.Last.Sub(c.From) < 15*time.Second {
		return true // the log ends too soon to know
	}
	for _, m := range n.Significant {
		seeksLeader := raftlog.ShowsNoLeader(m) || raftlog.ShowsLostContact(m)
		if seeksLeader && !m.At.After(c.To) && m.LastAt.After(c.From.Add(3*time.Second)) {
			return true
		}
	}
	return false
}

// LeaderlessPeriod is a period in which a node had no leader.
type LeaderlessPeriod struct {
	From, To  time.Time
	settledAt time.Time // when the candidate reverted to follower without naming a leader
	Evidence  []*event.Match
}

// closePeriodAt closes the period and returns it. The period ends at t, unless the node stopped seeking a leader when
// it reverted from candidate to follower, in which case it ends at that time (settledAt).
func (p *LeaderlessPeriod) closePeriodAt(t time.Time) LeaderlessPeriod {
	if p.settledAt.Before(p.To) {
		p.To = t
	} else {
		p.To = p.settledAt
	}
	return *p
}

// foundLeaderBy reports whether the node had found a leader by t. Raft does not name the leader when a candidate
// reverts to follower, but a follower without one starts another election within seconds.
func (p *LeaderlessPeriod) foundLeaderBy(t time.Time) bool {
	const maxElectionTimeout = 30 * time.Second
	return !p.settledAt.Before(p.To) && t.Sub(p.settledAt) > maxElectionTimeout
}

// LeaderlessPeriods returns the periods in which n had no leader, according to its own log.
func (raft *Raft) LeaderlessPeriods(n *nodes.Node) []LeaderlessPeriod {
	var out []LeaderlessPeriod
	var c *LeaderlessPeriod
	started := false
	var lastEffect effect.Effect
	raftless := n.LacksRaftLog() // if so, no line shows that a leader was found
	for _, m := range n.Significant {
		switch m.Effect {
		case effect.SteppedDown, effect.LostLeader, effect.BecameCandidate, effect.Leaderless:
			if c != nil && m.Effect != effect.Leaderless && c.foundLeaderBy(m.At) {
				out = append(out, c.closePeriodAt(m.At))
				c = nil
			}
			if c == nil {
				c = &LeaderlessPeriod{From: m.At}
				if d, err := time.ParseDuration(m.Capture("elapsed")); err == nil && m.Effect == effect.Leaderless {
					c.From = event.Later(n.First, m.At.Add(-d))
				}
				started = false
			}
			if m.Effect != effect.Leaderless {
				lastEffect = m.Effect
			}
			if m.Effect != effect.LostLeader {
				started = true
			}
			if len(c.Evidence) < 12 || m.Effect == effect.SteppedDown || m.Effect == effect.Leaderless {
				c.Evidence = append(c.Evidence, m)
			}
			c.To = event.Later(c.To, m.LastAt)
		case effect.WriteFailed:
			if c != nil {
				c.Evidence = append(c.Evidence, m)
				c.To = event.Later(c.To, m.LastAt)
			}
		case effect.BecameLeader, effect.BecameFollower, effect.Leads, effect.Started, effect.Stopping,
			effect.Panicked, effect.Aborted:
			if m.Effect == effect.BecameFollower && m.Capture("leader") == "" {
				if c != nil && lastEffect == effect.BecameCandidate {
					c.settledAt = m.At // it will start another election unless it found a leader
				}
				continue
			}
			if c != nil && started {
				if raftless {
					out = append(out, *c)
				} else {
					out = append(out, c.closePeriodAt(m.At))
				}
			}
			c = nil
		}
	}
	if c != nil && started {
		if !raftless && !c.foundLeaderBy(n.Last) {
			c.To = event.Later(c.To, n.Last)
		}
		out = append(out, c.closePeriodAt(c.To))
	}
	return out
}

// MaxListenDelay is the longest time that a running process takes to begin listening for peers. If an address refuses
// connections for longer, the process is not going to listen there.
const MaxListenDelay = 20 * time.Second

// countUnreachableVoters counts the voters that n could not reach between from and to, and how many of those refused
// the connection.
func (raft *Raft) countUnreachableVoters(
	n *nodes.Node, voters []raftlog.Server, from, to time.Time,
) (gone, refused int, because []*event.Match) {
	for _, v := range voters {
		if v.ID == n.ID {
			continue
		}
		var first, firstRefused *event.Match
		var lastRefused time.Time // the last connection refused
		reconnected := false
		for _, m := range n.Significant {
			if m.At.Before(from) || m.At.After(to) {
				continue
			}
			same := m.Capture("peer") == v.ID || m.Capture("address") == v.Address
			if !same {
				continue
			}
			switch m.Effect {
			case effect.Unreachable, effect.ContactMissed:
				first = cmp.Or(first, m)
				if m.Capture("why") == "refused" {
					lastRefused = event.Later(lastRefused, m.LastAt)
					firstRefused = cmp.Or(firstRefused, m)
				}
			case effect.PeerConnected: // counts only as a reconnect after a failure
				reconnected = first != nil && to.Sub(m.At) > 10*time.Second
			}
		}
		if first == nil || reconnected {
			continue
		}
		o := raft.set.FindNode(v.ID, v.Address)
		hasOwnLog := o != nil && o != n
		refusedBriefly := firstRefused != nil && lastRefused.Sub(firstRefused.At) < MaxListenDelay
		if hasOwnLog && refusedBriefly &&
			o.RanThroughout(firstRefused.At.Add(-time.Second), firstRefused.At.Add(time.Second)) {
			continue // its own log shows it running, so it is not listening yet
		}
		gone++
		because = append(because, first)
		if firstRefused != nil {
			refused++
			if firstRefused != first {
				because = append(because, firstRefused)
			}
		}
	}
	return gone, refused, because
}

// maxColdStart is how long a fully stopped cluster may take to elect a leader after a member starts.
const maxColdStart = time.Minute

// isColdStart reports whether the node had no leader only because it started before the other members: it had stopped
// cleanly, had no leader since, and found one or applied entries within maxColdStart. This is normal when a whole
// cluster is restarted.
func isColdStart(n *nodes.Node, c LeaderlessPeriod) bool {
	run := n.LifetimeAt(c.From)
	if run == nil || run.Start == nil {
		return false
	}
	if i := slices.Index(n.Lifetimes, run); i == 0 || n.Lifetimes[i-1].Exit != process.ExitClean {
		return false
	}
	for _, m := range n.Significant {
		led := m.Effect == effect.BecameLeader || raftlog.FollowsLeader(m)
		switch {
		case !led || m.At.Before(run.From):
		case m.At.Before(c.From):
			return false
		default:
			return m.At.Sub(run.From) <= maxColdStart
		}
	}
	for at := range n.Applied() {
		if at.After(run.From) {
			return at.After(c.From) && at.Sub(run.From) <= maxColdStart
		}
	}
	return false
}
