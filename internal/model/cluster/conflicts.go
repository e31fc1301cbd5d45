package cluster

import (
	"maps"
	"slices"
	"sort"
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

// An appliedEntry is a Raft entry in the log of one node.
type appliedEntry struct {
	intake.Entry
	node   *nodes.Node
	stream *intake.Stream
}

// A dataPair identifies the data of two controllers. They differ once, however many entries show it, but can differ
// again after a repair.
type dataPair struct {
	a, b     string
	ofA, ofB Generation
}

func (raft *Raft) dataPairOf(a, b *event.Match) dataPair {
	return dataPair{a.Node, b.Node, raft.GenerationAt(a.Node, a.At), raft.GenerationAt(b.Node, b.At)}
}

// addHistoryConflictFacts adds the fact history-conflict: two nodes applied different commands at the same Raft index.
func (raft *Raft) addHistoryConflictFacts() {
	if len(raft.set.Nodes) < 2 {
		return
	}

	// Every entry is compared with that of the first node to have its index, in that node's first and last Raft log.
	oldest, newest := map[uint64]appliedEntry{}, map[uint64]appliedEntry{}
	compared := map[dataPair]bool{}
	for _, n := range raft.set.Nodes {
		for _, st := range n.Streams {
			for _, entry := range st.Applied {
				own := appliedEntry{entry, n, st}
				switch other := oldest[entry.Index]; other.node {
				case nil:
					oldest[entry.Index] = own
				case n:
					newest[entry.Index] = own
				default:
					raft.addHistoryConflict(own, other, compared)
					raft.addHistoryConflict(own, newest[entry.Index], compared)
				}
			}
		}
	}
}

// addHistoryConflict adds the fact if two entries with one index are the first to conflict. other may be zero.
func (raft *Raft) addHistoryConflict(own, other appliedEntry, compared map[dataPair]bool) {
	if other.node == nil || own.Kind == other.Kind || own.Kind == 0 {
		return
	}

	here := raft.entryLine(own.node, own.stream, own.Entry)
	there := raft.entryLine(other.node, other.stream, other.Entry)
	pair := raft.dataPairOf(here, there)
	if compared[pair] || !raft.coexisted(here, there) {
		return
	}

	compared[pair] = true
	if raft.InDifferentClusters(other.node, own.node) || !raft.HaveInteracted(other.node, own.node) {
		return
	}

	if there.At.After(here.At) { // attribute the fact to the node that applied its entry last
		here, there = there, here
	}
	captures := nodes.Fields("index", strconv.Itoa(int(own.Index)), "other", there.Node)
	raft.set.AddFact(fact.HistoryConflict, here.Node, here.At, captures, here, there)
}

// entryLine returns a match that stands for the line in which n applied an entry.
func (raft *Raft) entryLine(n *nodes.Node, st *intake.Stream, a intake.Entry) *event.Match {
	at := a.At().Add(-n.Offset)
	command := strings.ReplaceAll(raft.commandNames[a.Kind], "[", "[…") // the package of its type argument was dropped
	return &event.Match{
		Signature: "applied-entry", Node: n.Name, Source: st.Key.Source, Stream: st.Key.Stream, Line: a.Line,
		LoggedAt: a.At(), At: at, LastLoggedAt: a.At(), LastAt: at, Count: 1,
		Text: command + " (index=" + strconv.Itoa(int(a.Index)) + ")",
	}
}

// applyResultDelay is how long a log must continue after its last entry to show that the entry did not fail. Entries
// are applied in sequence, within milliseconds.
const applyResultDelay = time.Second

// addApplyDisagreementFacts adds the fact apply-disagreement: an entry failed on one node and succeeded on another. An
// entry is logged before its result is known, so success requires that the log continues.
func (raft *Raft) addApplyDisagreementFacts() {
	failed := raft.failuresByIndex()
	indexes := slices.Sorted(maps.Keys(failed))

	reported := map[dataPair]bool{}
	for _, n := range raft.set.Nodes {
		for _, st := range n.Streams {
			for _, entry := range st.EntriesAt(indexes) {
				isLast := entry == st.Applied[len(st.Applied)-1]
				if isLast && n.Last.Sub(entry.At().Add(-n.Offset)) < applyResultDelay {
					continue
				}
				for _, failure := range failed[entry.Index] {
					raft.addApplyDisagreement(failure, appliedEntry{entry, n, st}, reported)
				}
			}
		}
	}
}

// failuresByIndex returns the first failure at each index, in the first and the last Raft log. If the record has only
// counted a failure, a neighboring one stands for it.
func (raft *Raft) failuresByIndex() map[uint64][]*event.Match {
	failed := map[uint64][]*event.Match{}
	byNode := map[string][]*event.Match{}
	for _, m := range raft.set.Significant {
		if m.Effect != effect.ApplyFailed {
			continue
		}

		byNode[m.Node] = append(byNode[m.Node], m)
		i := raftlog.ParseIndex(m.Capture(capture.Index))
		if earlier := failed[i]; len(earlier) == 0 || !raft.coexisted(earlier[len(earlier)-1], m) {
			failed[i] = append(earlier[:min(len(earlier), 1)], m)
		}
	}

	for _, n := range raft.set.Nodes {
		own := byNode[n.Name]
		for _, st := range n.Streams {
			for _, entry := range st.EntriesAt(st.FailedIndexes()) {
				by := entry.At().Add(applyResultDelay - n.Offset)
				i := max(1, sort.Search(len(own), func(i int) bool { return own[i].At.After(by) }))
				if failed[entry.Index] == nil && len(own) > 0 {
					failed[entry.Index] = own[i-1 : i]
				}
			}
		}
	}
	delete(failed, 0)
	return failed
}

// addApplyDisagreement adds the fact if other is the first entry that succeeded on its node despite such a failure.
func (raft *Raft) addApplyDisagreement(failure *event.Match, other appliedEntry, reported map[dataPair]bool) {
	n := other.node
	if n.FailedAt(other.Index) || n.HasHole(n.First, n.Last) {
		return // it failed here too, or the error may be in a gap
	}

	success := raft.entryLine(n, other.stream, other.Entry)
	pair := raft.dataPairOf(failure, success)
	if reported[pair] || !raft.coexisted(failure, success) {
		return
	}

	reported[pair] = true
	if other.IsEstimate {
		success.At = failure.At
	}
	captures := nodes.Fields("index", strconv.Itoa(int(other.Index)), "other", n.Name,
		"error", failure.Capture(capture.Error))
	raft.set.AddFact(fact.ApplyDisagreement, failure.Node, event.Later(failure.At, success.At), captures, failure)
}

// addUncomparedFailureFacts adds the fact apply-uncompared for each entry that failed on n, if n had peers and
// no other log shows that entry.
func (raft *Raft) addUncomparedFailureFacts(n *nodes.Node) {
	for _, m := range n.Significant {
		if m.Effect != effect.ApplyFailed {
			continue
		}

		seats := raft.roster.configurationAt(m.At).seats
		showsEntry := func(s seat) bool { return s.node != n && !s.writeAfter(m.At.Add(-event.Simultaneous)).IsZero() }
		if len(seats) > 1 && !slices.ContainsFunc(seats, showsEntry) {
			captures := nodes.Fields("index", m.Capture(capture.Index), "error", m.Capture(capture.Error))
			raft.set.AddFact(fact.ApplyUncompared, n.Name, m.At, captures, m)
		}
	}
}

// Bootstraps returns, for each controller whose current data comes from a cluster that it bootstrapped, the line that
// shows it.
func (raft *Raft) Bootstraps() []*event.Match { return raft.bootstraps() }

func (raft *Raft) findBootstraps() []*event.Match {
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
				if shown != nil {
					continue
				}
				// After a restart, the member list of a controller that has stayed alone is the only trace.
				members := raftlog.ParseServers(m.Capture(capture.Servers))
				if len(members) == 1 && members[0].ID == n.ID {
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
