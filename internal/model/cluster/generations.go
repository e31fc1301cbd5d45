package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
)

// An Origin says where a controller's data came from.
type Origin int

// The origins.
const (
	Unlogged    Origin = iota // the controller already had the data when its log begins
	Empty                     // the controller has no Raft log, and waits for one
	Initialized               // the controller bootstrapped a new, empty network
	Joined                    // a leader sent the data to the empty controller
	Imported                  // a restore or a migration replaced the database
	Returned                  // the controller started with earlier data again, as after its volume was mounted
	Standalone                // the controller runs without Raft, on a database that already existed
)

// A Generation is a period in which a controller kept one set of data. It lasts until the next one begins. Restarts do
// not end it.
type Generation struct {
	Origin Origin
	From   time.Time    // zero if Origin is Unlogged
	Line   *event.Match // shows the origin; nil if that is Unlogged
	// Emptied is the empty start with which the Raft log began, or nil if no log shows one. An import into a running
	// cluster continues the Raft log.
	Emptied *event.Match
	// KeptDatabase is set if the controller joined with an empty Raft log, but with its old database.
	KeptDatabase bool
}

func (g Generation) start() time.Time { return g.From }

// raftLogFrom returns when the Raft log of g began, or the zero time. Earlier indexes belong to another Raft log.
func (g Generation) raftLogFrom() time.Time {
	if g.Emptied == nil {
		return time.Time{}
	}
	return g.Emptied.At
}

// GenerationAt returns the data that a controller, given by name, had at a time.
func (raft *Raft) GenerationAt(name string, at time.Time) Generation {
	all := raft.generations[name]
	if i := latest(all, at); i >= 0 {
		return all[i]
	}
	return Generation{}
}

// GenerationsAfter returns, in order, the generations of a controller that began after a time.
func (raft *Raft) GenerationsAfter(name string, at time.Time) []Generation {
	all := raft.generations[name]
	return all[latest(all, at)+1:]
}

// RunsRaft reports whether a controller was clustered at a time.
func (raft *Raft) RunsRaft(name string, at time.Time) bool {
	return raft.roster.named(name) != nil && raft.GenerationAt(name, at).Origin != Standalone
}

// ShowsDataOf reports whether the logs would show a new generation of a controller: they include its own or a leader's.
func (raft *Raft) ShowsDataOf(name string) bool {
	leaders := raft.roster.leaders
	if n := len(leaders); n > 0 && leaders[n-1].leader != nil && leaders[n-1].leader.node != nil {
		return true
	}
	return raft.set.Node(name) != nil
}

// lastIndexAt returns the highest index that n had applied by a time, in the Raft log that it had then. It returns 0 if
// that is unknown.
func (raft *Raft) lastIndexAt(n *nodes.Node, at time.Time) (last uint64) {
	if _, isComplete := n.LastIndex(at); !isComplete {
		return 0
	}

	from := raft.GenerationAt(n.Name, at).raftLogFrom()
	for when, entry := range n.Applied() {
		if !when.Before(from) && !when.After(at) {
			last = max(last, entry.Index)
		}
	}
	return last
}

// coexisted reports whether the data to which the earlier of two entries was applied still existed at the later one.
// Otherwise, they have only their index in common.
func (raft *Raft) coexisted(a, b *event.Match) bool {
	if a.At.After(b.At) {
		a, b = b, a
	}

	if raft.GenerationAt(a.Node, a.At) != raft.GenerationAt(a.Node, b.At) {
		return false
	}

	r := raft.roster
	lastSeen := raft.set.Node(a.Node).Last
	if !lastSeen.Before(b.At) {
		return true
	}
	rebuiltSince := func(mb *member) bool { return mb.foundedBefore(b.At).After(lastSeen) }
	return r.removalOf(r.writerOf(a), b.At) == nil && !slices.ContainsFunc(r.members, rebuiltSince)
}
