package cluster

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// addHistoryConflictFacts adds the fact history-conflict: two nodes applied different commands at the same Raft index.
func (raft *Raft) addHistoryConflictFacts() {
	type first struct {
		entry  intake.Entry
		node   *nodes.Node
		stream *intake.Stream
	}

	if len(raft.set.Nodes) < 2 {
		return
	}

	seen := map[uint64]first{}
	reported := map[string]bool{}
	for _, n := range raft.set.Nodes {
		for _, st := range n.Streams {
			for _, entry := range st.Applied {
				other, ok := seen[entry.Index]
				if !ok {
					seen[entry.Index] = first{entry, n, st}
					continue
				}

				conflicts := other.node != n && other.entry.Kind != entry.Kind && entry.Kind != 0
				if !conflicts || reported[other.node.Name+"\x00"+n.Name] {
					continue
				}
				if raft.InDifferentClusters(other.node, n) || !raft.HaveInteracted(other.node, n) {
					continue
				}

				here := raft.entryLine(n, st, entry)
				there := raft.entryLine(other.node, other.stream, other.entry)
				if there.At.After(here.At) { // attribute the fact to the node that applied its entry last
					here, there = there, here
				}
				if raft.wasEmptiedBetween(raft.set.Node(there.Node), there.At, here.At) {
					continue // the earlier entry no longer existed
				}

				reported[other.node.Name+"\x00"+n.Name] = true
				captures := nodes.Fields("index", strconv.Itoa(int(entry.Index)), "other", there.Node)
				raft.set.AddFact(fact.HistoryConflict, here.Node, here.At, captures, here, there)
			}
		}
	}
}

// entryLine returns a match that stands for the line in which n applied an entry.
func (raft *Raft) entryLine(n *nodes.Node, st *intake.Stream, a intake.Entry) *event.Match {
	at := a.At().Add(-n.Offset)
	command := strings.ReplaceAll(raft.commandNames[a.Kind], "[", "[…") // the package of its type argument was dropped
	return &event.Match{
		Signature: "applied-entry", Node: n.Name, Source: st.Key.Source, Stream: st.Key.Stream, Line: a.Line,
		Time: a.At(), At: at, Last: a.At(), LastAt: at, Count: 1,
		Text: command + " (index=" + strconv.Itoa(int(a.Index)) + ")",
	}
}

// applyResultDelay is how long a log must continue after its last entry to show that the entry did not fail. Entries
// are applied in sequence, within milliseconds.
const applyResultDelay = time.Second

// addApplyDisagreementFacts adds the fact apply-disagreement: an entry failed on one node and succeeded on another. An
// entry is logged before its result is known, so success requires that the log continues.
func (raft *Raft) addApplyDisagreementFacts() {
	failed := map[uint64]*event.Match{} // the first failure at each index
	for _, m := range raft.set.Significant {
		if i := raftlog.ParseIndex(m.Capture(capture.Index)); m.Effect == effect.ApplyFailed && i > 0 {
			failed[i] = cmp.Or(failed[i], m)
		}
	}

	reported := map[string]bool{}
	for _, n := range raft.set.Nodes {
		for _, st := range n.Streams {
			for k, entry := range st.Applied {
				failure := failed[entry.Index]
				if failure == nil || reported[n.Name] {
					continue
				}
				if k == len(st.Applied)-1 && n.Last.Sub(entry.At().Add(-n.Offset)) < applyResultDelay {
					continue
				}
				if n.FailedAt(entry.Index) || n.HasHole(n.First, n.Last) {
					continue // it failed here too, or the error may be in a gap
				}

				reported[n.Name] = true
				captures := nodes.Fields("index", strconv.Itoa(int(entry.Index)), "other", n.Name,
					"error", failure.Capture(capture.Error))
				at := event.Later(failure.At, entry.At().Add(-n.Offset))
				raft.set.AddFact(fact.ApplyDisagreement, failure.Node, at, captures, failure)
			}
		}
	}
}

// Bootstraps returns, for each controller whose current data comes from a cluster that it bootstrapped, the line that
// shows it.
func (raft *Raft) Bootstraps() []*event.Match {
	var lines []*event.Match
	for _, n := range raft.set.Nodes {
		var shown *event.Match
		for _, m := range n.Matches {
			switch m.Effect {
			case effect.Blank:
				shown = nil
			case effect.Founded:
				shown = m
			case effect.Configured:
				// After a restart, the member list of a controller that has stayed alone is the only trace.
				if members := raftlog.ParseServers(m.Capture(capture.Servers)); shown == nil && len(members) == 1 &&
					members[0].ID == n.ID {
					shown = m
				}
			}
		}

		if shown != nil {
			lines = append(lines, shown)
		}
	}
	return lines
}

// Entry locates a log line that records an applied Raft entry.
type Entry struct {
	Source string
	Line   int
	Index  uint64
}

// Entries calls yield for each line that records an applied Raft entry. An excerpt must include an entry's lines from
// all nodes or from none, because an entry that only one node lacks looks like a gap in that node's log.
func (raft *Raft) Entries(yield func(Entry) bool) {
	for _, n := range raft.set.Nodes {
		for _, st := range n.Streams {
			for _, a := range st.Applied {
				if !yield(Entry{st.Key.Source, a.Line, a.Index}) {
					return
				}
			}
		}
	}
}
