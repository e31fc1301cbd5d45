package cluster

import (
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// peerView describes how peers saw the end of a process that logged no exit. A killed process drops its connections
// immediately, whereas a truncated log ends while peers still interact with the process:
//
//	killed  node ─a─a─a─┤            truncated  node ─a─a─┤ · · · ·
//	        peer ─a─a─a─✗ lost it               peer ─a─a─a─a─a─a─✗ lost it, or never
type parting struct {
	linked bool         // a peer was connected when the log ends
	lost   *event.Match // the first line in which such a peer lost contact, or nil
	missed int          // entries that such a peer applied between the end of the log and that line
}

// showsTruncation reports whether the log ends before its process did. The process may also have stalled before it
// exited.
func (p parting) cut() bool { return p.lost != nil && p.missed >= leastLost }

// neverLostContact reports whether peers stayed connected, which means that the process kept running.
func (p parting) unbroken() bool { return p.linked && p.lost == nil }

// Entries applied within inFlightWindow of a disconnect may not have reached the peer. A process exit closes
// connections immediately, but a host failure takes up to maxDetectionTime to detect.
const (
	underWay = quarter * time.Millisecond
	unheard  = 10 * time.Second
)

// peerViewOfExit returns how peers saw the end of n's i-th process.
func (s *Story) parting(n *Node, i int) parting {
	var p parting
	r, until := n.Runs[i], s.End()
	if i+1 < len(n.Runs) {
		until = n.Runs[i+1].From.Add(5 * time.Second)
	}
	last, whole := n.lastIndex(r.To)
	for _, o := range s.speakers(n) {
		if n.ID == "" || o.ID == n.ID || !compared(o, n) || !s.linked(o, n, r.To) || o.fellWith(r.To) {
			continue
		}
		p.linked = true
		lost := s.lossOf(o, n, r.To, until)
		by := o.Last
		if lost != nil {
			by = lost.At.Add(-underWay)
			if lost.Effect == effect.ContactMissed {
				by = lost.At.Add(-unheard)
			}
			if p.lost == nil || lost.At.Before(p.lost.At) {
				p.lost = lost
			}
		}
		missed := 0
		for _, st := range o.streams {
			for _, a := range st.applied {
				at := a.at().Add(-o.Offset)
				if whole && a.index > last && !at.After(by) && !at.After(until) {
					missed++
				}
			}
		}
		p.missed = max(p.missed, missed)
	}
	return p
}

// diedAround reports whether the node also exited silently at about the given time, too soon to notice other exits. A
// power failure stops all hosts at once.
func (n *Node) fellWith(at time.Time) bool {
	for _, r := range n.Runs {
		if r.How == NoTrace && !r.From.After(at) && r.To.After(at.Add(-unheard)) && r.To.Before(at.Add(time.Second)) {
			return true
		}
	}
	return false
}

// lastIndex returns the highest Raft index that the node had applied by a time, and whether its log is complete enough
// to rely on that.
func (n *Node) lastIndex(at time.Time) (last uint64, known bool) {
	for _, st := range n.streams {
		known = known || len(st.applied) > 0
		if len(st.applied) >= MostApplied {
			return 0, false
		}
		for _, a := range st.applied {
			if !a.at().Add(-n.Offset).After(at) {
				last = max(last, a.index)
			}
		}
	}
	return last, known && last > 0
}

// wasConnected reports whether o's log shows it connected to n at a time.
func (s *Story) linked(o, n *Node, at time.Time) bool {
	up := false
	for _, m := range o.matches {
		if m.At.After(at.Add(100 * time.Millisecond)) {
			break
		}
		switch {
		case m.Effect == effect.Started || m.Effect == effect.Stopping:
			up = false
		case m.Effect == effect.BecameFollower && m.Capture("leader") != "":
			up = up || m.Capture("leader") == n.ID
		case s.whose(m.Capture("peer"), m.Capture("address")) != n:
		case m.Effect == effect.PeerConnected || m.Effect == effect.Replicating:
			up = true
		case cut[m.Effect] && !m.At.After(at): // a disconnect just after at means it was still connected
			up = false
		}
	}
	return up
}

// firstLossOf returns the first line between two times in which o lost contact with n and did not reconnect
// immediately, or nil.
func (s *Story) lossOf(o, n *Node, after, until time.Time) *event.Match {
	for _, m := range o.telling {
		if m.At.Before(after.Add(-time.Second)) || m.At.After(until) {
			continue
		}
		if m.Effect == effect.LostLeader && m.Capture("leader") == n.ID {
			return m
		}
		if cut[m.Effect] && s.whose(m.Capture("peer"), m.Capture("address")) == n {
			if back := s.met(m); back == nil || back.At.Sub(m.At) > time.Second {
				return m
			}
		}
	}
	return nil
}

// openedStorage reports whether the process opened its storage, which shows that no other process held the lock.
func (r *Run) took(n *Node) bool {
	for _, m := range n.telling {
		if !m.At.Before(r.From) && !m.At.After(r.To) && (opens(m.Effect) || m.Effect == effect.ModelOpened) {
			return true
		}
	}
	return false
}

// endsDuringStartup reports whether the log of r, the node's last process, ends before the outcome of the startup is
// known. A standalone controller logs little after opening its database, so that counts as success.
func (r *Run) startsOnly(n *Node) bool {
	if n.Last.Sub(r.From) >= stuckAfter || r.Start == nil && len(n.Runs) < 2 && !r.begins {
		return false
	}
	clustered, open := false, false
	for _, m := range n.telling {
		if m.At.Before(r.From) {
			continue
		}
		if atWork(m) {
			return false
		}
		clustered = clustered || opens(m.Effect)
		open = open || m.Effect == effect.ModelOpened
	}
	return clustered || !open
}

// showsStartupComplete reports whether only a fully started process logs m.
func atWork(m *event.Match) bool {
	return works[m.Effect] || m.Effect == effect.BecameFollower && m.Capture("leader") != ""
}

// postStartupEffects are the effects that only a fully started process logs.
var works = map[effect.Effect]bool{effect.Waiting: true, effect.BecameLeader: true, effect.PeerConnected: true, effect.Replicating: true, effect.LogShort: true,
	effect.MembersChanged: true, effect.ClusterID: true, effect.ReadOnly: true, effect.ReadWrite: true, effect.Applied: true}
