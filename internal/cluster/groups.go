package cluster

import (
	"slices"
	"time"
)

// unionFind is a disjoint-set forest over indexes. The root of each set is its lowest index.
type sets []int

func newSets(n int) sets {
	s := make(sets, n)
	for i := range s {
		s[i] = i
	}
	return s
}

func (s sets) of(i int) int {
	for s[i] != i {
		s[i] = s[s[i]]
		i = s[i]
	}
	return i
}

func (s sets) join(a, b int) {
	a, b = s.of(a), s.of(b)
	s[max(a, b)] = min(a, b)
}

// unionByKey merges the sets of logs that have a key in common.
func (s sets) joinByName(logs []*log, names func(*log) []string) {
	first := map[string]int{}
	for i, l := range logs {
		for _, n := range names(l) {
			if o, ok := first[n]; ok {
				s.join(o, i)
			} else {
				first[n] = i
			}
		}
	}
}

// logGroup is a set of logs that appear to belong to the same cluster.
type group struct {
	logs     []*log
	clusters []string
	founded  map[string]bool // the set of bootstrap times
	lists    bool            // a log shows cluster membership
}

func groupsOf(logs []*log, s sets) []*group {
	by := map[int]*group{}
	var out []*group
	for i, l := range logs {
		g := by[s.of(i)]
		if g == nil {
			g = &group{}
			by[s.of(i)] = g
			out = append(out, g)
		}
		g.take(l)
	}
	return out
}

func (g *group) take(l *log) {
	g.logs = append(g.logs, l)
	for _, c := range l.clusters {
		add(&g.clusters, c)
	}
	for _, f := range l.founded {
		if g.founded == nil {
			g.founded = map[string]bool{}
		}
		g.founded[f] = true
	}
	g.lists = g.lists || l.tookPart()
}

// clusterCount returns the number of clusters that the group's logs suggest, or 0 if they show none.
func (g *group) shows() int {
	n := max(len(g.clusters), len(g.founded))
	if n == 0 && g.lists {
		n = 1
	}
	if n < 2 && (g.twins() || g.doubled() || g.disagree()) {
		n = 2
	}
	return n
}

// hasConcurrentID reports whether two logs with the same controller ID were written at the same time.
func (g *group) twins() bool {
	by := map[string][]*log{}
	for _, l := range g.logs {
		for _, id := range l.ids {
			by[id] = append(by[id], l)
		}
	}
	for _, same := range by {
		slices.SortStableFunc(same, func(a, b *log) int { return a.first.Compare(b.first) })
		var longest *log
		for _, l := range same {
			if longest != nil && l.beside(longest) {
				return true
			}
			if l.whole && (longest == nil || l.last.After(longest.last)) {
				longest = l
			}
		}
	}
	return false
}

// hasReusedID reports whether two logs have the same controller ID but must be from different controllers.
func (g *group) doubled() bool {
	by := map[string]*log{}
	for _, l := range g.logs {
		for _, id := range l.ids {
			if o := by[id]; o == nil {
				by[id] = l
			} else if o.isAnother(l) {
				return true
			}
		}
	}
	return false
}

// hasConflictingEntries reports whether the group spans several directories and has different Raft entries at one
// index.
func (g *group) disagree() bool {
	if !slices.ContainsFunc(g.logs, func(l *log) bool { return l.dir != g.logs[0].dir }) {
		return false
	}
	entries := map[uint64]int32{}
	for _, l := range g.logs {
		if l.disagrees(entries) {
			return true
		}
		l.enter(entries)
	}
	return false
}

func (g *group) gather(of func(*log) []string) []string {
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

func (g *group) dirs() []string { return g.gather(func(l *log) []string { return []string{l.dir} }) }

func (g *group) own() []string { return g.gather(func(l *log) []string { return l.ids }) }

func (g *group) named() []string { return g.gather(func(l *log) []string { return l.names }) }

// distance returns the time between the two groups' logs, or 0 if they overlap.
func (g *group) distance(o *group) time.Duration {
	from, to := g.span()
	first, last := o.span()
	return max(0, first.Sub(to), from.Sub(last))
}

func (g *group) span() (first, last time.Time) {
	for _, l := range g.logs {
		if first.IsZero() || !l.first.IsZero() && l.first.Before(first) {
			first = l.first
		}
		last = later(last, l.last)
	}
	return first, last
}

// isDistinctFrom reports whether two groups are known to be different clusters. They are if their cluster IDs differ,
// both were bootstrapped, or their Raft entries conflict. They also are if two controllers with one ID have different
// addresses, ran concurrently, or have Raft logs that cannot follow each other.
func (g *group) apartFrom(o *group) bool {
	if len(g.clusters) > 0 && len(o.clusters) > 0 && !inBoth(g.clusters, o.clusters) || len(g.founded) > 0 && len(o.founded) > 0 {
		return true
	}
	show := g.shows() > 0 && o.shows() > 0
	for _, a := range g.logs {
		for _, b := range o.logs {
			if a.isAnother(b) || show && inBoth(a.ids, b.ids) && (a.beside(b) || a.before(b) || b.before(a)) {
				return true
			}
		}
	}
	if !show {
		return false
	}
	entries := map[uint64]int32{}
	for _, l := range g.logs {
		l.enter(entries)
	}
	return slices.ContainsFunc(o.logs, func(l *log) bool { return l.disagrees(entries) })
}

func (g *group) starts() bool {
	return slices.ContainsFunc(g.logs, func(l *log) bool { return l.starts })
}
