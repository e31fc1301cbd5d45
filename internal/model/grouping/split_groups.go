package grouping

import (
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/clock"
	"zlog/internal/model/intake"
	"zlog/internal/model/raftlog"
)

// splitByCluster splits a group that contains logs from several clusters.
func (g *logGroup) splitByCluster() []*logGroup {
	s := newUnionFind(len(g.logs))
	s.unionByKey(g.logs, (*logSummary).fingerprints)
	g.joinByConnections(s)
	g.joinByRejection(s)
	g.joinBySharedEvents(s)

	parts := groupsOf(g.logs, s)
	parts = mergeCompatible(parts, (*logGroup).dirs)
	parts = mergeCompatible(parts, (*logGroup).ids)
	return mergeCompatible(parts, (*logGroup).keys)
}

// joinByRejection merges, in s, the log of a controller that rejected a peer from another cluster with the logs of that
// cluster, since the two did interact. A failed add counts too, if the two logs were collected together.
func (g *logGroup) joinByRejection(s unionFind) {
	for i, l := range g.logs {
		if len(l.rejected) == 0 && len(l.attempted) == 0 {
			continue
		}

		// Clusters can share addresses, so a log in the same directory goes before one in a neighboring directory.
		wasAttempted := func(o *logSummary) bool { return textutil.Intersect(l.attempted, o.addresses) }
		isLocal := slices.ContainsFunc(g.logs, func(o *logSummary) bool { return o.dir == l.dir && wasAttempted(o) })
		for k, o := range g.logs {
			isNear := o.dir == l.dir || !isLocal && path.Dir(l.dir) == path.Dir(o.dir)
			if isNear && wasAttempted(o) || textutil.Intersect(l.rejected, o.clusters) {
				s.union(i, k)
			}
		}
	}
}

// joinBySharedEvents joins controllers that logged the same events, even if their clocks differ. It considers only IDs
// that occur in one log, to avoid comparing many clusters that reuse the same controller names.
func (g *logGroup) joinBySharedEvents(s unionFind) {
	byID := map[string][]int{}
	for i, l := range g.logs {
		for _, id := range l.ids {
			byID[id] = append(byID[id], i)
		}
	}

	var single []*intake.Writer
	var logIndex []int
	for _, id := range textutil.SortedKeys(byID) {
		if len(byID[id]) == 1 && len(single) < raftlog.MaxNodesToIdentify {
			single = append(single, &intake.Writer{ID: id, Streams: g.logs[byID[id][0]].Streams})
			logIndex = append(logIndex, byID[id][0])
		}
	}

	for i, a := range single {
		for k, b := range single[:i] {
			if s.find(logIndex[i]) != s.find(logIndex[k]) {
				off, votes := clock.EstimateOffset(a, b)
				shareEvents := votes >= clock.MinPairs &&
					(clock.IsPlausibleOffset(off) || g.logs[logIndex[i]].dir == g.logs[logIndex[k]].dir)
				if shareEvents || loggedMutualConnection(a, b) {
					s.union(logIndex[i], logIndex[k])
				}
			}
		}
	}
}

// maxClockDrift is how far apart the clocks of two controllers in one time zone are assumed to be at most.
const maxClockDrift = 10 * time.Minute

// loggedMutualConnection reports whether two controllers each logged a connection to the other at about the same time.
// One connection is too little to correct a clock by, but enough to show that they are in the same cluster.
func loggedMutualConnection(a, b *intake.Writer) bool {
	theirs := intake.ConnectionTimes(b, a, effect.PeerConnected)
	return slices.ContainsFunc(intake.ConnectionTimes(a, b, effect.PeerConnected), func(t time.Time) bool {
		return slices.ContainsFunc(theirs, func(u time.Time) bool { return t.Sub(u).Abs() <= maxClockDrift })
	})
}

// fingerprints returns keys that only logs of the same cluster share, regardless of controller names: its bootstrap
// and, to detect duplicate files, its first and last lines.
func (l *logSummary) fingerprints() []string {
	var out []string
	for _, n := range l.keys {
		if strings.HasPrefix(n, "bootstrap ") {
			out = append(out, n)
		}
	}

	for _, st := range l.Streams {
		for i, m := range st.Matches {
			if i < 3 || i >= len(st.Matches)-3 {
				out = append(out, m.Signature+m.LoggedAt.UTC().Format(time.RFC3339Nano)+m.Text)
			}
		}
	}
	return out
}

// joinByConnections joins the logs from both ends of a connection. Different clusters reuse controller names, so the
// time must match, and so must the address if the other end logs its own.
func (g *logGroup) joinByConnections(s unionFind) {
	type connectionKey struct {
		from, to, at string
		step         int64
	}

	outgoing := map[connectionKey][]int{}
	incoming := map[connectionKey][]int{}
	for i, l := range g.logs {
		for _, m := range l.firstConnections() {
			peer := m.Capture(capture.Peer)
			step := m.LoggedAt.UnixNano() / int64(raftlog.SimultaneousWithin)
			for _, id := range l.ids {
				for _, at := range []string{m.Capture(capture.Address), ""} {
					k := connectionKey{id, peer, at, step}
					outgoing[k] = append(outgoing[k], i)
				}

				own := l.addresses
				if len(own) == 0 {
					own = []string{""}
				}
				for _, at := range own {
					for delta := int64(-1); delta <= 1; delta++ {
						k := connectionKey{peer, id, at, step + delta}
						incoming[k] = append(incoming[k], i)
					}
				}
			}
		}
	}

	for k, ends := range incoming {
		for _, i := range outgoing[k] {
			for _, o := range ends {
				s.union(i, o)
			}
		}
	}
}

// firstConnections returns up to MaxClues peer connections from the start of the log.
func (l *logSummary) firstConnections() []*event.Match {
	var out []*event.Match
	for m := range l.Lines() {
		if m.Effect == effect.PeerConnected && m.Capture(capture.Peer) != "" && len(out) < raftlog.MaxClues {
			out = append(out, m)
		}
	}
	return out
}

// maxMergeCandidates limits how many earlier groups with the same key a group is compared with, which keeps time
// linear.
const maxMergeCandidates = 256

// mergeCompatible joins groups that share a key and that nothing distinguishes, preferring the nearest in time.
func mergeCompatible(parts []*logGroup, keys func(*logGroup) []string) []*logGroup {
	byKey := map[string][]*logGroup{}
	var out []*logGroup
	for _, part := range parts {
		var best *logGroup
		for _, k := range keys(part) {
			for _, o := range byKey[k] {
				isCandidate := o != best && !o.isDistinctFrom(part)
				if isCandidate && (best == nil || o.timeGapTo(part) < best.timeGapTo(part)) {
					best = o
				}
			}
		}

		if best == nil {
			best = &logGroup{}
			out = append(out, best)
		}
		for _, l := range part.logs {
			best.addLog(l)
		}

		for _, k := range keys(part) {
			if !slices.Contains(byKey[k], best) {
				byKey[k] = append(byKey[k][max(0, len(byKey[k])-maxMergeCandidates):], best)
			}
		}
	}
	return out
}
