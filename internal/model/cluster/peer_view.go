package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/clock"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// PeerView describes how peers saw the end of a process that logged no exit. A killed process drops its connections
// immediately, whereas a truncated log ends while peers still interact with the process:
//
//	killed  node ─a─a─a─┤            truncated  node ─a─a─┤ · · · ·
//	        peer ─a─a─a─✗ lost it               peer ─a─a─a─a─a─a─✗ lost it, or never
type PeerView struct {
	connected     bool         // a peer was connected when the log ends
	LostContact   *event.Match // the first line in which such a peer lost contact, or nil
	MissedEntries int          // entries that such a peer applied between the end of the log and that line
}

// ShowsTruncation reports whether the log ends before its process did. The process may also have stalled before it
// exited.
func (p PeerView) ShowsTruncation() bool {
	return p.LostContact != nil && p.MissedEntries >= raftlog.MinMissingEntries
}

// NeverLostContact reports whether peers stayed connected, which means that the process kept running.
func (p PeerView) NeverLostContact() bool { return p.connected && p.LostContact == nil }

// Entries applied within inFlightWindow of a disconnect may not have reached the peer.
const inFlightWindow = 250 * time.Millisecond

// PeerViewOfExit returns how peers saw the end of n's i-th process.
func (raft *Raft) PeerViewOfExit(n *nodes.Node, i int) PeerView {
	var view PeerView
	lifetime := n.Lifetimes[i]
	until := raft.set.End()
	if i+1 < len(n.Lifetimes) {
		until = n.Lifetimes[i+1].From().Add(5 * time.Second)
	}
	last, known := n.LastIndex(lifetime.To())

	for _, peer := range raft.set.Mentioning(n) {
		isAlignedPeer := n.ID != "" && peer.ID != n.ID && clock.Comparable(&peer.Log, &n.Log)
		if !isAlignedPeer || exitedSilentlyAround(peer, lifetime.To()) {
			continue
		}

		lost := raft.firstContactLoss(peer, n, lifetime.To(), until)
		if !raft.wasConnected(peer, n, lifetime.To()) && !raft.set.ClosesConnection(lost, n) {
			continue
		}

		view.connected = true
		by := peer.Last
		if lost != nil {
			by = lost.At.Add(-inFlightWindow)
			if lost.Effect == effect.ContactMissed {
				by = lost.At.Add(-raftlog.MaxDetectionTime)
			}
			if view.LostContact == nil || lost.At.Before(view.LostContact.At) {
				view.LostContact = lost
			}
		}

		missed := 0
		for at, a := range peer.Applied() {
			isNewer := known && a.Index > last
			if isNewer && !at.After(by) && !at.After(until) {
				missed += int(min(1+uint64(a.Omitted), a.Index-last))
			}
		}
		view.MissedEntries = max(view.MissedEntries, missed)
	}
	return view
}

// exitedSilentlyAround reports whether the node also exited silently at about the given time, too soon to notice other
// exits. A power failure stops all hosts at once.
func exitedSilentlyAround(n *nodes.Node, at time.Time) bool {
	return slices.ContainsFunc(n.Lifetimes, func(r *process.Lifetime) bool {
		endsThen := r.To().After(at.Add(-raftlog.MaxDetectionTime)) && r.To().Before(at.Add(time.Second))
		return r.Exit() == process.ExitSilent && !r.From().After(at) && endsThen
	})
}

// connectLogDelay is how much later than one end of a new connection the other end may log it.
const connectLogDelay = 100 * time.Millisecond

// wasConnected reports whether o's log shows it connected to n at a time.
func (raft *Raft) wasConnected(o, n *nodes.Node, at time.Time) bool {
	for _, s := range raft.RaftSpans(o) {
		if s.Time.Sub(at) > connectLogDelay {
			break
		}
		hadEnded := !s.Until.IsZero() && !s.Until.After(at)
		if s.Peer == n.Name && s.State == connection.Up && !hadEnded {
			return true
		}
	}
	return false
}

// firstContactLoss returns the first line between two times in which o lost contact with n and did not reconnect
// immediately, or nil.
func (raft *Raft) firstContactLoss(o, n *nodes.Node, after, until time.Time) *event.Match {
	for _, m := range o.Significant {
		if m.At.Before(after.Add(-time.Second)) || m.At.After(until) {
			continue
		}
		if m.Effect == effect.LostLeader && m.Capture(capture.Leader) == n.ID {
			return m
		}
		if raftlog.ShowsLostContact(m) && raft.set.PeerOf(m) == n {
			if back := raft.RaftSpans(o).NextUp(n.Name, m.LastAt); back.IsZero() || back.Sub(m.At) > time.Second {
				return m
			}
		}
	}
	return nil
}
