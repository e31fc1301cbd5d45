package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// findGenerations finds when the data of each controller began, and how.
func (raft *Raft) findGenerations() {
	raft.generations = raft.joinsSeenByLeaders()
	for _, n := range raft.set.Nodes {
		if !n.IsController() && raft.roster.byNode[n] == nil {
			continue
		}

		mb := cmp.Or(raft.roster.byNode[n], &member{node: n})
		all := slices.Concat(raft.generations[n.Name], raft.emptyStartsAndJoins(mb), foundings(mb), standaloneRuns(mb))
		slices.SortStableFunc(all, byStart)

		all = slices.Concat(all, imports(n, all), returns(mb, all))
		slices.SortStableFunc(all, byStart)
		raft.generations[n.Name] = chain(mb, all)
	}
}

func byStart(a, b Generation) int { return a.From.Compare(b.From) }

// chain links the sorted generations of mb to their empty starts, and drops those that change nothing.
func chain(mb *member, all []Generation) (out []Generation) {
	var previous Generation
	for _, g := range all {
		if g.Origin == Standalone && previous.Origin == Standalone {
			continue
		}
		if g.Origin == Imported || g.Origin == Initialized && previous.Origin == Empty {
			g.Emptied = previous.Emptied
		}

		if g.Origin == Imported && previous.Origin == Initialized && bootstrappedToImport(mb, previous.From, g.From) {
			out = out[:len(out)-1]
		}
		out = append(out, g)
		previous = g
	}
	return out
}

// bootstrappedToImport reports whether a bootstrap only prepared an import. 1.1 bootstraps at startup, and then waits.
func bootstrappedToImport(mb *member, founded, imported time.Time) bool {
	entries := mb.writesUntil(imported.Add(-1)) - mb.writesUntil(founded.Add(-1))
	wasUnused := entries <= maxBootstrapEntries && !mb.node.OmitsEntriesBetween(founded, imported)
	return wasUnused || imported.Sub(founded) <= event.Nearby
}

// emptyStartsAndJoins returns the periods in which mb had no Raft log, and the joins that ended them.
func (raft *Raft) emptyStartsAndJoins(mb *member) (all []Generation) {
	for _, p := range mb.emptyPeriods() {
		all = append(all, Generation{Origin: Empty, From: p.from, Line: p.line, Emptied: p.line})
		if first := raft.firstReplicatedLine(mb, p); first != nil {
			all = append(all, Generation{
				Origin: Joined, From: first.At, Line: first, Emptied: p.line,
				KeptDatabase: keptDatabase(mb.node, p.line, first),
			})
		}
	}
	return all
}

// keptDatabase reports whether n opened an existing database at an empty start, and neither created another nor
// received a snapshot until it had joined.
func keptDatabase(n *nodes.Node, emptied, joined *event.Match) bool {
	l := n.LifetimeAt(emptied.At)
	if l == nil || l.Start() == nil || emptied.Effect == effect.LogShort { // the empty start is not logged
		return false
	}

	wasOpened := false
	for _, m := range n.MatchesBetween(l.From(), joined.At.Add(event.Nearby)) {
		if raftlog.CreatesDatabase(m) || m.Effect == effect.SnapshotReceived || m.Effect == effect.RestartDue {
			return false
		}
		wasOpened = wasOpened || m.Effect == effect.ModelOpened
	}
	return wasOpened
}

// joinsSeenByLeaders returns, by name, the empty joins that the joining controller's own log does not cover. A leader
// also goes back to index 1 for a member whose entries all conflict with its own, but never gets further.
func (raft *Raft) joinsSeenByLeaders() map[string][]Generation {
	joins := map[string][]Generation{}
	rewound := map[*member]*event.Match{}
	for _, m := range raft.set.Significant {
		if m.Effect != effect.AppendRejected && m.Effect != effect.Replicating {
			continue
		}
		mb := raft.roster.find(m.Capture(capture.Peer), m.Capture(capture.Address))
		if mb == nil {
			continue
		}

		isInOwnLog := mb.node != nil && mb.node.First.Before(m.At) && mb.node.Last.After(m.At)
		switch {
		case isInOwnLog:
		case m.Capture(capture.Next) == "1":
			rewound[mb] = m
		case m.Effect == effect.Replicating && rewound[mb] != nil:
			joined := Generation{Origin: Joined, From: m.At, Line: m, Emptied: rewound[mb]}
			joins[mb.name] = append(joins[mb.name], joined)
			delete(rewound, mb)
		}
	}
	return joins
}

// foundings returns the bootstraps of mb. A bootstrap may be logged after its first entries.
func foundings(mb *member) (all []Generation) {
	for _, f := range mb.foundings {
		from := f.At
		if i := latest(mb.uninitialized, f.At); i >= 0 && f.At.Sub(mb.uninitialized[i].until) <= event.Nearby {
			from = event.Earlier(from, mb.uninitialized[i].until)
		}
		all = append(all, Generation{Origin: Initialized, From: from, Line: f.Match})
	}
	return all
}

// imports returns the imports that n applied, without the replay of one that its Raft log already had. known has its
// empty starts, in order.
func imports(n *nodes.Node, known []Generation) (all []Generation) {
	type position struct {
		generation int
		index      uint64
	}

	seen := map[position]bool{}
	for _, m := range n.Significant {
		if m.Effect != effect.SnapshotApplied {
			continue
		}

		at := position{latest(known, m.At), raftlog.ParseIndex(m.Capture(capture.Index))}
		if !seen[at] && !failedToApply(n, m.At, at.index) {
			all = append(all, Generation{Origin: Imported, From: m.At, Line: m})
		}
		seen[at] = at.index > 0
	}
	return all
}

// failedToApply reports whether n logged an error for the entry that it began to apply at a time.
func failedToApply(n *nodes.Node, at time.Time, index uint64) bool {
	return slices.ContainsFunc(n.MatchesBetween(at, at.Add(event.Nearby)), func(m *event.Match) bool {
		return m.Effect == effect.ApplyFailed && raftlog.ParseIndex(m.Capture(capture.Index)) == index
	})
}

// returns finds the starts at which mb had data that its previous generation cannot account for: any Raft state after
// it was empty or standalone, or the members or the database from before it was initialized again.
func returns(mb *member, known []Generation) (all []Generation) {
	ended := -1        // the last generation that a return has ended
	var grew time.Time // when mb last had a peer, or added one
	for _, m := range mb.node.Significant {
		if m.Effect == effect.MembersChanged || m.Effect == effect.PeerConnected {
			grew = m.At
		}
		if m.Effect != effect.Configured && m.Effect != effect.ModelLoaded {
			continue
		}
		i := latest(known, m.At)
		if i <= ended {
			continue
		}

		hadNoRaft := known[i].Origin == Empty || known[i].Origin == Standalone
		hasState := hadNoRaft && len(raftlog.ServersIn(m)) > 0
		hasEarlierMembers := len(raftlog.ServersIn(m)) > 1 && grew.Before(known[i].From)
		isEarlier := hasEarlierMembers || resumesEarlierData(mb.node, m, known[i].From)
		if hasState || known[i].Origin == Initialized && isEarlier {
			all = append(all, Generation{Origin: Returned, From: m.At, Line: m})
			ended = i
		}
	}
	return all
}

// resumesEarlierData reports whether the line loaded has an index from before n was initialized again: the last that it
// had applied or, as in an older copy, one that the new network never reached.
func resumesEarlierData(n *nodes.Node, loaded *event.Match, initialized time.Time) bool {
	index := raftlog.ParseIndex(loaded.Capture(capture.Index))
	former, reached := indexBefore(n, initialized), indexBefore(n, loaded.At)
	if loaded.Effect != effect.ModelLoaded || index == 0 || index == reached {
		return false
	}

	isBeyondNewNetwork := reached > 0 && index >= reached+raftlog.MinMissingEntries // Raft's own entries are not logged
	return index == former || isBeyondNewNetwork && index < former
}

// indexBefore returns the index of the last entry that n applied before a time, or 0.
func indexBefore(n *nodes.Node, at time.Time) uint64 {
	var last intake.Entry
	for _, st := range n.Streams {
		i := entriesBefore(n, st, at)
		if i > 0 && (last.Index == 0 || st.Applied[i-1].At().After(last.At())) {
			last = st.Applied[i-1]
		}
	}
	return last.Index
}

// standaloneRuns returns the processes of mb that stayed up on an existing database, without any sign of Raft.
func standaloneRuns(mb *member) (all []Generation) {
	for _, l := range mb.node.Lifetimes {
		hasEntries := mb.writesUntil(l.To()) > mb.writesUntil(l.From())
		if l.Start() != nil && !hasEntries && l.CrashLine() == nil && opensOnlyDatabase(mb.node, l) {
			all = append(all, Generation{Origin: Standalone, From: l.From(), Line: l.Start()})
		}
	}
	return all
}

func opensOnlyDatabase(n *nodes.Node, l *process.Lifetime) (wasOpened bool) {
	for _, m := range n.MatchesBetween(l.From(), l.To()) {
		isClustered := raftlog.OpensStorage(m.Effect) || raftEffects[m.Effect]
		if isClustered || m.Effect == effect.Waiting || raftlog.CreatesDatabase(m) {
			return false
		}
		wasOpened = wasOpened || m.Effect == effect.ModelOpened
	}
	return wasOpened
}
