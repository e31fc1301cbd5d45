package cluster

import (
	"iter"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
)

// A Handshake is a new connection between two controllers, given by name.
type Handshake struct {
	From, To string
	Line     *event.Match
}

// Joins reports whether h is between the controllers a and b, in either direction.
func (h Handshake) Joins(a, b string) bool {
	isFromA := h.From == a && h.To == b
	isFromB := h.From == b && h.To == a
	return isFromA || isFromB
}

// Handshakes yields the connections that were opened after a time. Both ends log that a peer connected, but only the
// one that was dialed also logs that it accepted the peer.
func (raft *Raft) Handshakes(after time.Time) iter.Seq[Handshake] {
	all := raft.handshakes()
	return slices.Values(all[sort.Search(len(all), func(i int) bool { return all[i].Line.At.After(after) }):])
}

func (raft *Raft) findHandshakes() (all []Handshake) {
	for _, m := range raft.PeerContacts {
		if m.Effect != effect.PeerConnected || m.InShutdown {
			continue
		}

		h := Handshake{From: m.Node, To: raft.peerName(m), Line: m}
		accepted, dropped := raft.fateOfConnection(m)
		if accepted {
			h.From, h.To = h.To, h.From
		}
		if !dropped {
			all = append(all, h)
		}
	}
	return all
}

// fateOfConnection reports whether the writer of a line about a new peer was dialed, and whether it lost that peer
// immediately, as a dialer does whose certificate is then rejected.
func (raft *Raft) fateOfConnection(connected *event.Match) (accepted, dropped bool) {
	n := raft.set.Node(connected.Node)
	for _, m := range n.MatchesBetween(connected.At.Add(-time.Second), connected.At.Add(time.Second)) {
		if m.Capture(capture.Peer) == connected.Capture(capture.Peer) {
			accepted = accepted || m.Effect == effect.PeerAccepted
			dropped = dropped || m.Effect == effect.PeerDisconnected && m.Seq > connected.Seq
		}
	}
	return accepted, dropped
}

// NextReplicationTo returns the first line after a time in which a leader has got a controller to store its entries, or
// nil.
func (raft *Raft) NextReplicationTo(name string, after time.Time) *event.Match {
	for _, m := range raft.contactsAfter(after) {
		if m.Effect == effect.Replicating && raft.peerName(m) == name {
			return m
		}
	}
	return nil
}

// NextEntry returns the first entry that a controller applied successfully from a time on, or nil. It ignores the
// entries below minIndex.
func (raft *Raft) NextEntry(name string, from time.Time, minIndex uint64) (first *event.Match) {
	n := raft.set.Controller(name)
	for _, st := range n.Streams {
		later := st.Applied[entriesBefore(n, st, from):]
		i := slices.IndexFunc(later, func(e intake.Entry) bool { return e.Index >= minIndex && !n.FailedAt(e.Index) })
		if i >= 0 && (first == nil || later[i].At().Before(first.LoggedAt)) {
			first = raft.entryLine(n, st, later[i])
		}
	}
	return first
}

// entriesBefore counts the entries in one stream of n that were applied before a time.
func entriesBefore(n *nodes.Node, st *intake.Stream, at time.Time) int {
	count, _ := slices.BinarySearchFunc(st.Applied, at.Add(n.Offset),
		func(e intake.Entry, at time.Time) int { return e.At().Compare(at) })
	return count
}

func (raft *Raft) contactsAfter(at time.Time) []*event.Match {
	i, _ := slices.BinarySearchFunc(raft.PeerContacts, at.Add(1),
		func(m *event.Match, at time.Time) int { return m.At.Compare(at) })
	return raft.PeerContacts[i:]
}

func (raft *Raft) peerName(m *event.Match) string {
	if mb := raft.roster.find(m.Capture(capture.Peer), m.Capture(capture.Address)); mb != nil {
		return mb.name
	}
	return m.Capture(capture.Peer)
}
