package cluster

import (
	"cmp"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// addLeaderlessFacts adds a fact for each period in which a voter had no leader: shut-out if another node was leader,
// and no-leader otherwise. If too few voters were reachable to elect one, it also adds quorum-lost or
// quorum-unreachable.
func (s *Story) leaderless() {
	for _, n := range s.Nodes {
		for _, c := range s.campaigns(n) {
			others := 0 // other nodes that were leader during the period
			for _, r := range s.reigns {
				if o := s.node(r.node); o != nil && s.strangers(o, n) {
					continue // leader of another cluster
				}
				if r.node != n.Name && r.from.Before(c.to) && r.to.After(c.from.Add(time.Second)) {
					others++
				}
			}
			voters, length := s.voters(n.Name, c.from), c.to.Sub(c.from)
			guessed := len(voters) == 0 && length >= listens && c.to.Add(time.Second).After(n.Last)
			if guessed {
				voters = s.asked(c)
			}
			if len(voters) < 2 || guessed && len(voters) < 3 { // if only two are known, a third may be reachable
				continue
			}
			caps := []event.Field{{Key: "for", Value: spell(length)}, {Key: "voters", Value: itoa(len(voters))}}
			if others > 0 {
				lasts(s.fact("shut-out", n.Name, c.from, caps, c.why...), c.to)
				continue
			}
			lasts(s.fact("no-leader", n.Name, c.from, caps, c.why...), c.to)
			if length < 6*time.Second || n.startsTogether(c) {
				continue
			}
			gone, refused, because := s.unreachable(n, voters, c.from.Add(-5*time.Second), c.to)
			need := len(voters)/2 + 1
			if len(voters)-gone < need && (refused > 0 || n.seeksOn(c)) {
				caps = append(caps, event.Field{Key: "gone", Value: itoa(gone)}, event.Field{Key: "need", Value: itoa(need)},
					event.Field{Key: "refused", Value: itoa(refused)})
				name := "quorum-lost"
				if refused == 0 || guessed {
					name = "quorum-unreachable"
				}
				lasts(s.fact(name, n.Name, c.from, caps, append(append([]*event.Match{}, c.why...), because...)...), c.to)
			}
		}
	}
}

// inferVoters guesses the voters when no member list was logged: the nodes that failed to reach a peer during the
// period, and those peers. Reachable voters may leave no trace, so there may be more.
func (s *Story) asked(c campaign) []server {
	found, idOf := map[string]server{}, map[string]string{}
	for _, m := range s.between(c.from, c.to) {
		if id, at := m.Capture("peer"), m.Capture("address"); m.Effect == effect.Unreachable && id != "" && at != "" {
			idOf[at] = id
		}
	}
	for _, m := range s.between(c.from, c.to) {
		if m.Effect != effect.Unreachable {
			continue
		}
		id, at := m.Capture("peer"), m.Capture("address")
		id = cmp.Or(id, idOf[at], at)
		found[id] = server{id: id, address: cmp.Or(found[id].address, at), voter: true}
		if n := s.node(m.Node); n != nil {
			self := cmp.Or(n.ID, n.Name)
			found[self] = server{id: self, address: cmp.Or(found[self].address, n.Address), voter: true}
		}
	}
	var out []server
	for _, id := range keys(found) {
		out = append(out, found[id])
	}
	return out
}

// keepsSeekingLeader reports whether the node kept looking for a leader during the period, as it does every few seconds
// without one. A voter that stops has found a leader, which 1.3 and earlier do not log.
func (n *Node) seeksOn(c campaign) bool {
	if n.Last.Sub(c.from) < 15*time.Second {
		return true // the log ends too soon to know
	}
	for _, m := range n.telling {
		if (seeking[m.Effect] || cut[m.Effect]) && !m.At.After(c.to) && m.LastAt.After(c.from.Add(3*time.Second)) {
			return true
		}
	}
	return false
}

// leaderlessPeriod is a period in which a node had no leader.
type campaign struct {
	from, to time.Time
	calm     time.Time // when the candidate reverted to follower without naming a leader
	why      []*event.Match
}

// end closes the period at t, or at settledAt if the node did not seek a leader after that.
func (c *campaign) end(t time.Time) campaign {
	if c.calm.Before(c.to) {
		c.to = t
	} else {
		c.to = c.calm
	}
	return *c
}

// settledBy reports whether the node had found a leader by t. Raft does not name the leader when a candidate reverts to
// follower, but a follower without one starts another election within seconds.
func (c *campaign) settledBy(t time.Time) bool {
	const maxElectionTimeout = 30 * time.Second
	return !c.calm.Before(c.to) && t.Sub(c.calm) > maxElectionTimeout
}

func (s *Story) campaigns(n *Node) []campaign {
	var out []campaign
	var c *campaign
	started, seeks := false, effect.Effect("")
	raftless := n.raftless() // if so, no line shows that a leader was found
	for _, m := range n.telling {
		switch m.Effect {
		case effect.SteppedDown, effect.LostLeader, effect.BecameCandidate, effect.Leaderless:
			if c != nil && m.Effect != effect.Leaderless && c.settledBy(m.At) {
				out, c = append(out, c.end(m.At)), nil
			}
			if c == nil {
				c = &campaign{from: m.At}
				if d, err := time.ParseDuration(m.Capture("elapsed")); err == nil && m.Effect == effect.Leaderless {
					c.from = later(n.First, m.At.Add(-d))
				}
				started = false
			}
			if m.Effect != effect.Leaderless {
				seeks = m.Effect
			}
			if m.Effect != effect.LostLeader {
				started = true
			}
			if len(c.why) < 12 || m.Effect == effect.SteppedDown || m.Effect == effect.Leaderless {
				c.why = append(c.why, m)
			}
			c.to = later(c.to, m.LastAt)
		case effect.WriteFailed:
			if c != nil {
				c.why, c.to = append(c.why, m), later(c.to, m.LastAt)
			}
		case effect.BecameLeader, effect.BecameFollower, effect.Leads, effect.Started, effect.Stopping, effect.Panicked, effect.Aborted:
			if m.Effect == effect.BecameFollower && m.Capture("leader") == "" {
				if c != nil && seeks == "became-candidate" {
					c.calm = m.At // it will start another election unless it found a leader
				}
				continue
			}
			if c != nil && started {
				if raftless {
					out = append(out, *c)
				} else {
					out = append(out, c.end(m.At))
				}
			}
			c = nil
		}
	}
	if c != nil && started {
		if !raftless && !c.settledBy(n.Last) {
			c.to = later(c.to, n.Last)
		}
		out = append(out, c.end(c.to))
	}
	return out
}

// maxListenDelay is the longest that a running process takes to listen for peers, if it is going to at that address.
const listens = 20 * time.Second

// countUnreachableVoters counts the voters that n could not reach between from and to, and how many of those refused
// the connection.
func (s *Story) unreachable(n *Node, voters []server, from, to time.Time) (gone, refused int, because []*event.Match) {
	for _, v := range voters {
		if v.id == n.ID {
			continue
		}
		var first, shut *event.Match
		var still time.Time // the last connection refused
		met := false
		for _, m := range n.telling {
			if m.At.Before(from) || m.At.After(to) {
				continue
			}
			same := m.Capture("peer") == v.id || m.Capture("address") == v.address
			if !same {
				continue
			}
			switch m.Effect {
			case effect.Unreachable, effect.ContactMissed:
				if first == nil {
					first = m
				}
				if m.Capture("why") == "refused" {
					still = later(still, m.LastAt)
					if shut == nil {
						shut = m
					}
				}
			case effect.PeerConnected: // counts only as a reconnect after a failure
				met = first != nil && to.Sub(m.At) > 10*time.Second
			}
		}
		if first == nil || met {
			continue
		}
		if o := s.whose(v.id, v.address); shut != nil && o != nil && o != n && still.Sub(shut.At) < listens && o.up(shut.At.Add(-time.Second), shut.At.Add(time.Second)) {
			continue // its own log shows it running, so it is not listening yet
		}
		gone++
		because = append(because, first)
		if shut != nil {
			refused++
			if shut != first {
				because = append(because, shut)
			}
		}
	}
	return gone, refused, because
}
