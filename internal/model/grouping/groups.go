package grouping

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// unionFind is a disjoint-set forest over indexes. The root of each set is its lowest index.
type unionFind []int

func newUnionFind(n int) unionFind {
	s := make(unionFind, n)
	for i := range s {
		s[i] = i
	}
	return s
}

func (f unionFind) find(i int) int {
	for f[i] != i {
		f[i] = f[f[i]]
		i = f[i]
	}
	return i
}

func (f unionFind) union(a, b int) {
	a, b = f.find(a), f.find(b)
	f[max(a, b)] = min(a, b)
}

// unionByKey merges the sets of logs that have a key in common.
func (f unionFind) unionByKey(logs []*logSummary, names func(*logSummary) []string) {
	first := map[string]int{}
	for i, l := range logs {
		for _, n := range names(l) {
			if o, ok := first[n]; ok {
				f.union(o, i)
			} else {
				first[n] = i
			}
		}
	}
}

// logGroup is a set of logs that appear to belong to the same cluster.
type logGroup struct {
	logs       []*logSummary
	clusters   []string
	bootstraps map[string]bool // the set of bootstrap times
	hasMembers bool            // a log shows cluster membership
}

func groupsOf(logs []*logSummary, s unionFind) []*logGroup {
	byRoot := map[int]*logGroup{}
	var out []*logGroup
	for i, l := range logs {
		g := byRoot[s.find(i)]
		if g == nil {
			g = &logGroup{}
			byRoot[s.find(i)] = g
			out = append(out, g)
		}
		g.addLog(l)
	}
	return out
}

func (g *logGroup) addLog(l *logSummary) {
	g.logs = append(g.logs, l)
	for _, c := range l.clusters {
		textutil.AppendUnique(&g.clusters, c)
	}
	for _, f := range l.bootstraps {
		if g.bootstraps == nil {
			g.bootstraps = map[string]bool{}
		}
		g.bootstraps[f] = true
	}
	g.hasMembers = g.hasMembers || l.showsMembership()
}

// clusterCount returns the number of clusters that the group's logs suggest, or 0 if they show none.
func (g *logGroup) clusterCount() int {
	n := max(len(g.clusters), len(g.bootstraps))
	if n == 0 && g.hasMembers {
		n = 1
	}
	if n >= 2 {
		return n
	}
	if g.hasConcurrentID() || g.hasReusedID() || g.hasConflictingEntries() {
		return 2
	}
	return n
}

// hasConcurrentID reports whether two logs with the same controller ID were written at the same time.
func (g *logGroup) hasConcurrentID() bool {
	byID := map[string][]*logSummary{}
	for _, l := range g.logs {
		for _, id := range l.ids {
			byID[id] = append(byID[id], l)
		}
	}

	for _, same := range byID {
		slices.SortStableFunc(same, func(a, b *logSummary) int { return a.first.Compare(b.first) })
		var longest *logSummary
		for _, l := range same {
			if longest != nil && l.isConcurrentWith(longest) {
				return true
			}
			if l.isMainLog && (longest == nil || l.last.After(longest.last)) {
				longest = l
			}
		}
	}
	return false
}

// hasReusedID reports whether two logs mention the same controller ID but must be from different clusters.
func (g *logGroup) hasReusedID() bool {
	first := map[string]*logSummary{}
	for _, l := range g.logs {
		for _, key := range l.keys {
			if o := first[key]; o == nil {
				first[key] = l
			} else if strings.HasPrefix(key, "controller ") && o.isUnrelatedTo(l) {
				return true
			}
		}
	}
	return false
}

// hasConflictingEntries reports whether the group spans several directories and has different Raft entries at one
// index.
func (g *logGroup) hasConflictingEntries() bool {
	if !slices.ContainsFunc(g.logs, func(l *logSummary) bool { return l.dir != g.logs[0].dir }) {
		return false
	}

	entries := map[uint64]int32{}
	for _, l := range g.logs {
		if l.HasConflictingEntry(entries) {
			return true
		}
		l.CopyEntriesTo(entries)
	}
	return false
}

func (g *logGroup) collect(of func(*logSummary) []string) []string {
	var out []string
	seen := map[string]bool{"": true}
	for _, l := range g.logs {
		for _, s := range of(l) {
			if !seen[s] {
				seen[s] = true
				out = append(out, s)
			}
		}
	}
	return out
}

func (g *logGroup) dirs() []string {
	return g.collect(func(l *logSummary) []string { return []string{l.dir} })
}

func (g *logGroup) ids() []string { return g.collect(func(l *logSummary) []string { return l.ids }) }

func (g *logGroup) keys() []string { return g.collect(func(l *logSummary) []string { return l.keys }) }

func (g *logGroup) routers() []string {
	return g.collect(func(l *logSummary) []string { return l.routers })
}

// markSeparateNetworks makes a cluster of each standalone controller whose routers are not those of the other groups.
// The only standalone controller is left alone, so that all other logs stay with it.
func markSeparateNetworks(groups []*logGroup) {
	serving := slices.DeleteFunc(slices.Clone(groups), func(g *logGroup) bool {
		return !slices.ContainsFunc(g.logs, (*logSummary).showsAllPeers)
	})

	groupsOfRouter := map[string]int{}
	for _, g := range serving {
		for _, id := range g.routers() {
			groupsOfRouter[id]++
		}
	}

	isShared := func(router string) bool { return groupsOfRouter[router] > 1 }
	for _, g := range serving {
		if routers := g.routers(); len(serving) > 1 && len(routers) > 0 && !slices.ContainsFunc(routers, isShared) {
			g.hasMembers = true
		}
	}
}

// timeGapTo returns the time between the two groups' logs, or 0 if they overlap.
func (g *logGroup) timeGapTo(o *logGroup) time.Duration {
	from, to := g.span()
	first, last := o.span()
	return max(0, first.Sub(to), from.Sub(last))
}

func (g *logGroup) span() (first, last time.Time) {
	for _, l := range g.logs {
		if first.IsZero() || !l.first.IsZero() && l.first.Before(first) {
			first = l.first
		}
		last = event.Later(last, l.last)
	}
	return first, last
}

// isDistinctFrom reports whether two groups are known to be different clusters. They are if their cluster IDs differ,
// both were bootstrapped, or their Raft entries conflict. They also are if two controllers with one ID have different
// addresses, ran concurrently, or have Raft logs that cannot follow each other.
func (g *logGroup) isDistinctFrom(o *logGroup) bool {
	clusterIDsDiffer := len(g.clusters) > 0 && len(o.clusters) > 0 && !textutil.Intersect(g.clusters, o.clusters)
	bothBootstrapped := len(g.bootstraps) > 0 && len(o.bootstraps) > 0
	if clusterIDsDiffer || bothBootstrapped {
		return true
	}

	bothClustered := g.clusterCount() > 0 && o.clusterCount() > 0
	for _, a := range g.logs {
		for _, b := range o.logs {
			if a.isUnrelatedTo(b) {
				return true
			}
			if !bothClustered || !textutil.Intersect(a.ids, b.ids) {
				continue
			}
			if a.isConcurrentWith(b) || a.indexRegressesIn(b) || b.indexRegressesIn(a) {
				return true
			}
		}
	}

	if !bothClustered {
		return false
	}
	entries := map[uint64]int32{}
	for _, l := range g.logs {
		l.CopyEntriesTo(entries)
	}
	return slices.ContainsFunc(o.logs, func(l *logSummary) bool { return l.HasConflictingEntry(entries) })
}

func (g *logGroup) hasControllerStartup() bool {
	return slices.ContainsFunc(g.logs, func(l *logSummary) bool { return l.hasStartup })
}
