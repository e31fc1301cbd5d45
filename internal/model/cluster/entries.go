package cluster

import (
	"iter"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Entry locates a log line that records an applied Raft entry.
type Entry struct {
	Source string
	Line   int
	Index  uint64
}

// Entries calls yield for each line that records an applied Raft entry. An excerpt must include an entry's lines from
// all nodes or from none, because an entry that only one node lacks looks like a gap in that node's log.
func (hist *History) Entries(yield func(Entry) bool) {
	for _, n := range hist.Nodes {
		for _, st := range n.streams {
			for _, a := range st.applied {
				if !yield(Entry{st.key.Source, a.line, a.index}) {
					return
				}
			}
		}
	}
}

// AppliedIndexAt returns the highest Raft index that the node had applied by a time, or 0.
func (n *Node) AppliedIndexAt(at time.Time) (index uint64) {
	for when, a := range n.applied() {
		if !when.After(at) {
			index = max(index, a.index)
		}
	}
	return index
}

// IsWaitingToJoin reports whether the node's last process was still waiting to be added when it exited or its log
// ended.
func (n *Node) IsWaitingToJoin() bool {
	waits := false
	member := false
	for _, m := range n.Significant {
		switch {
		case m.Effect == effect.Started:
			waits = false
			member = false
		case m.Effect == effect.Waiting:
			waits = !member
		case m.Effect == effect.BecameLeader, m.Effect == effect.BecameCandidate, m.Effect == effect.LogShort,
			m.Effect == effect.Replicating, followsLeader(m), m.Effect == effect.SeesLeader, m.Effect == effect.Leads:
			waits = false
			member = true
		}
	}
	if last := n.LastLifetime(); waits && last != nil {
		for _, st := range n.streams {
			if l := len(st.applied); l > 0 && st.applied[l-1].index > maxBootstrapIndex &&
				!st.applied[l-1].at().Add(-n.Offset).Before(last.From) {
				return false
			}
		}
	}
	return waits
}

// lines yields the matches of one stream after another, in the order in which they were logged.
func (n *Node) lines() iter.Seq[*event.Match] {
	return func(yield func(*event.Match) bool) {
		for _, st := range n.streams {
			for _, m := range st.matches {
				if !yield(m) {
					return
				}
			}
		}
	}
}

// applied yields the applied Raft entries of one stream after another, each with its time on the common clock.
func (n *Node) applied() iter.Seq2[time.Time, appliedEntry] {
	return func(yield func(time.Time, appliedEntry) bool) {
		for _, st := range n.streams {
			for _, a := range st.applied {
				if !yield(a.at().Add(-n.Offset), a) {
					return
				}
			}
		}
	}
}
