package cluster

import (
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// addIndexAheadFacts adds the fact index-ahead if a restored database claims entries that its controller never applied.
// The controller then skips new entries without logging them, so the next one that it logs is the fact index-passed.
func (raft *Raft) addIndexAheadFacts(n *nodes.Node) {
	var restore *event.Match
	for _, m := range n.Significant {
		switch m.Effect {
		case effect.SnapshotApplied:
			restore = m
		case effect.SnapshotReceived: // a snapshot from the leader raises the index without entries
			restore = nil
		case effect.ModelLoaded:
			if restore != nil {
				raft.compareRestoredIndex(n, restore, m)
			}
			restore = nil
		}
	}
}

// compareRestoredIndex compares the index in the line loaded with the entries that n applied since the line restore.
func (raft *Raft) compareRestoredIndex(n *nodes.Node, restore, loaded *event.Match) {
	// A controller exits within seconds of a restore. If its process ran on, the command was only replayed.
	if l := n.LifetimeAt(restore.At); l == nil || !l.EndsAfterSnapshot() {
		return
	}

	var applied uint64
	var next time.Time
	for at, entry := range n.Applied() {
		switch {
		case at.Before(restore.At):
		case !at.After(loaded.At):
			applied = max(applied, entry.Index)
		case next.IsZero() || at.Before(next):
			next = at
		}
	}

	if applied == 0 || raftlog.ParseIndex(loaded.Capture(capture.Index)) <= applied {
		return
	}

	captures := nodes.Fields("index", loaded.Capture(capture.Index), "applied", strconv.FormatUint(applied, 10))
	raft.set.AddFact(fact.IndexAhead, n.Name, loaded.At, captures, loaded, restore)
	if !next.IsZero() && raft.GenerationAt(n.Name, next) == raft.GenerationAt(n.Name, loaded.At) {
		raft.set.AddFact(fact.IndexPassed, n.Name, next, nil)
	}
}
