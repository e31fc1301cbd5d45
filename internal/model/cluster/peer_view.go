package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// peerView describes how peers saw the end of a process that logged no exit. A killed process drops its connections
// immediately, whereas a truncated log ends while peers still interact with the process:
//
//	killed  node ─a─a─a─┤            truncated  node ─a─a─┤ · · · ·
//	        peer ─a─a─a─✗ lost it               peer ─a─a─a─a─a─a─✗ lost it, or never
type peerView struct {
	connected     bool         // a peer was connected when the log ends
	lostContact   *event.Match // the first line in which such a peer lost contact, or nil
	missedEntries int          // entries that such a peer applied between the end of the log and that line
}

// showsTruncation reports whether the log ends before its process did. The process may also have stalled before it
// exited.
func (p peerView) showsTruncation() bool {
	return p.lostContact != nil && p.missedEntries >= minMissingEntries
}

// neverLostContact reports whether peers stayed connected, which means that the process kept running.
func (p peerView) neverLostContact() bool { return p.connected && p.lostContact == nil }

// Entries applied within inFlightWindow of a disconnect may not have reached the peer. A process exit closes
// connections immediately, but a host failure takes up to MaxDetectionTime to detect.
const (
	inFlightWindow   = bucketMillis * time.Millisecond
	MaxDetectionTime = 10 * time.Second
)

// peerViewOfExit returns how peers saw the end of n's i-th process.
func (hist *History) peerViewOfExit(n *Node, i int) peerView {
	var p peerView
	r := n.Lifetimes[i]
	until := hist.End()
	if i+1 < len(n.Lifetimes) {
		until = n.Lifetimes[i+1].From.Add(5 * time.Second)
	}
	last, known := n.LastIndex(r.To)
	for _, o := range hist.nodesMentioning(n) {
		isAlignedPeer := n.ID != "" && o.ID != n.ID && clocksComparable(o, n)
		if !isAlignedPeer || !hist.wasConnected(o, n, r.To) || o.exitedSilentlyAround(r.To) {
			continue
		}
		p.connected = true
		lost := hist.firstContactLoss(o, n, r.To, until)
		by := o.Last
		if lost != nil {
			by = lost.At.Add(-inFlightWindow)
			if lost.Effect == effect.ContactMissed {
				by = lost.At.Add(-MaxDetectionTime)
			}
			if p.lostContact == nil || lost.At.Before(p.lostContact.At) {
				p.lostContact = lost
			}
		}
		missed := 0
		for at, a := range o.applied() {
			isNewer := known && a.index > last
			if isNewer && !at.After(by) && !at.After(until) {
				missed++
			}
		}
		p.missedEntries = max(p.missedEntries, missed)
	}
	return p
}

// exitedSilentlyAround reports whether the node also exited silently at about the given time, too soon to notice other
// exits. A power failure stops all hosts at once.
func (n *Node) exitedSilentlyAround(at time.Time) bool {
	for _, r := range n.Lifetimes {
		if r.Exit != ExitSilent || r.From.After(at) {
			continue
		}
		if r.To.After(at.Add(-MaxDetectionTime)) && r.To.Before(at.Add(time.Second)) {
			return true
		}
	}
	return false
}

// LastIndex returns the highest Raft index that the node had applied by a time, and whether its log is complete enough
// to rely on that.
func (n *Node) LastIndex(at time.Time) (last uint64, known bool) {
	if slices.ContainsFunc(n.streams, func(st *stream) bool { return len(st.applied) >= MaxApplied }) {
		return 0, false
	}
	last = n.AppliedIndexAt(at)
	return last, last > 0
}

// wasConnected reports whether o's log shows it connected to n at a time.
func (hist *History) wasConnected(o, n *Node, at time.Time) bool {
	up := false
	for _, m := range o.Significant {
		if m.At.After(at.Add(100 * time.Millisecond)) {
			break
		}
		switch {
		case m.Effect == effect.Started || m.Effect == effect.Stopping:
			up = false
		case followsLeader(m):
			up = up || m.Capture("leader") == n.ID
		case hist.PeerOf(m) != n:
		case showsPeerContact(m):
			up = true
		case lostContactEffects[m.Effect] && !m.At.After(at): // a disconnect just after at means it was still connected
			up = false
		}
	}
	return up
}

// firstContactLoss returns the first line between two times in which o lost contact with n and did not reconnect
// immediately, or nil.
func (hist *History) firstContactLoss(o, n *Node, after, until time.Time) *event.Match {
	for _, m := range o.Significant {
		if m.At.Before(after.Add(-time.Second)) || m.At.After(until) {
			continue
		}
		if m.Effect == effect.LostLeader && m.Capture("leader") == n.ID {
			return m
		}
		if lostContactEffects[m.Effect] && hist.PeerOf(m) == n {
			if back := hist.RaftSpans(o).NextUp(n.Name, m.LastAt); back.IsZero() || back.Sub(m.At) > time.Second {
				return m
			}
		}
	}
	return nil
}

// openedStorage reports whether the process opened its storage, which shows that no other process held the lock.
func (l *ProcessLifetime) openedStorage(n *Node) bool {
	for _, m := range n.Significant {
		inLifetime := !m.At.Before(l.From) && !m.At.After(l.To)
		if inLifetime && (opensStorage(m.Effect) || m.Effect == effect.ModelOpened) {
			return true
		}
	}
	return false
}

// endsDuringStartup reports whether the log of l, the node's last process, ends before the outcome of the startup is
// known. A standalone controller logs little after opening its database, so that counts as success.
func (l *ProcessLifetime) endsDuringStartup(n *Node) bool {
	startedBeforeLog := l.Start == nil && len(n.Lifetimes) < 2 && l.FirstLine == nil
	if n.Last.Sub(l.From) >= maxStorageOpenDelay || startedBeforeLog {
		return false
	}
	clustered := false
	open := false
	for _, m := range n.Significant {
		if m.At.Before(l.From) {
			continue
		}
		if showsStartupComplete(m) {
			return false
		}
		clustered = clustered || opensStorage(m.Effect)
		open = open || m.Effect == effect.ModelOpened
	}
	return clustered || !open
}

// showsStartupComplete reports whether only a fully started process logs m.
func showsStartupComplete(m *event.Match) bool {
	return postStartupEffects[m.Effect] || followsLeader(m)
}

// postStartupEffects are the effects that only a fully started process logs.
var postStartupEffects = effectSet(
	effect.Waiting, effect.BecameLeader, effect.PeerConnected, effect.Replicating, effect.LogShort,
	effect.MembersChanged, effect.ClusterID, effect.ReadOnly, effect.ReadWrite, effect.Applied,
)
