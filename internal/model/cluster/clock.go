package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// alignClocks estimates each node's clock offset from events that two nodes logged at the same moment: both ends of a
// mesh connection, a vote request and its rejection, Raft entries applied at the same index, and circuits and links
// with the same ID. No other code shifts a log that has dates. network may be nil.
func alignClocks(ns []*Node, network Network) {
	if len(ns) < 2 {
		return
	}
	type link struct {
		to    int
		delta time.Duration // the target node's clock minus the source node's
		votes int
	}
	selectWitnesses(ns)
	links := make([][]link, len(ns))
	rank := make(map[*Node]int, len(ns))
	for i, n := range ns {
		rank[n] = i
	}
	for i, n := range ns {
		if !n.hasRaftEvents() {
			continue
		}
		for _, o := range n.witnesses {
			j := rank[o]
			if j <= i {
				continue
			}
			if d, votes := estimateOffset(n, o); votes > 0 {
				links[i] = append(links[i], link{j, d, votes})
				links[j] = append(links[j], link{i, -d, votes})
				n.Pairs += votes
				o.Pairs += votes
			}
		}
	}
	for _, o := range offsetsFromDials(ns, network) {
		if slices.ContainsFunc(links[o.a], func(l link) bool { return l.to == o.b }) {
			continue
		}
		links[o.a] = append(links[o.a], link{o.b, o.ahead, 0}) // Raft events are more precise, and come first
		links[o.b] = append(links[o.b], link{o.a, -o.ahead, 0})
		ns[o.a].dialPairs += o.events
		ns[o.b].dialPairs += o.events
	}
	roots := slices.Clone(ns)
	slices.SortStableFunc(roots, func(a, b *Node) int { return cmp.Compare(b.Pairs, a.Pairs) })
	done := make([]bool, len(ns))
	for _, root := range roots {
		if done[rank[root]] {
			continue
		}
		done[rank[root]] = true
		queue := []int{rank[root]}
		component := []*Node{root}
		for len(queue) > 0 {
			at := queue[0]
			queue = queue[1:]
			slices.SortStableFunc(links[at], func(a, b link) int { return cmp.Compare(b.votes, a.votes) })
			for _, l := range links[at] {
				if !done[l.to] {
					done[l.to] = true
					ns[l.to].Offset = ns[at].Offset + l.delta
					queue = append(queue, l.to)
					component = append(component, ns[l.to])
				}
			}
		}
		rebaseOnMajorityClock(component)
		for _, n := range component {
			if n.Offset > -time.Second && n.Offset < time.Second {
				n.Offset = 0
			} else if isTimeZone(n.Offset) && distanceFromTimeZone(n.Offset) < time.Second {
				n.Offset = n.Offset.Round(zoneStep)
			}
		}
	}
	inheritOffsetsByID(ns)
}

// rebaseOnMajorityClock shifts all offsets so that the clock shared by the most nodes has offset zero. If
// that clock differs by a time zone from one that is known to show UTC, the latter becomes the common clock.
func rebaseOnMajorityClock(ns []*Node) {
	all := make([]time.Duration, len(ns))
	for i, n := range ns {
		all[i] = n.Offset
	}
	slices.Sort(all)
	best := ns[0]
	bestCount := 0
	for _, n := range ns {
		from, _ := slices.BinarySearch(all, n.Offset-time.Second)
		to, _ := slices.BinarySearch(all, n.Offset+time.Second+1)
		if to-from > bestCount {
			best = n
			bestCount = to - from
		}
	}
	confirmed := slices.ContainsFunc(ns, func(n *Node) bool {
		return n.isZoned() && (n.Offset-best.Offset).Abs() <= time.Second
	})
	utc := slices.IndexFunc(ns, func(n *Node) bool { return n.isZoned() && isTimeZone(n.Offset-best.Offset) })
	if !confirmed && utc >= 0 {
		best = ns[utc]
	}
	base := best.Offset
	for i := range ns {
		ns[i].Offset -= base
	}
}

// inheritOffsetsByID assigns each node without paired events the offset of another node with the same ID. Two processes
// with one ID usually run on the same host.
func inheritOffsetsByID(ns []*Node) {
	by := map[string]*Node{}
	for _, o := range ns {
		if o.Pairs > 0 && o.ID != "" && by[o.ID] == nil {
			by[o.ID] = o
		}
	}
	for _, n := range ns {
		if o := by[n.ID]; n.Pairs+n.dialPairs == 0 && o != nil {
			n.Offset = o.Offset
		}
	}
}

// hasRaftEvents reports whether n logged anything that estimateOffset can pair.
func (n *Node) hasRaftEvents() bool {
	paired := effectSet(effect.PeerConnected, effect.PeerDisconnected, effect.BecameCandidate, effect.VoteRefused)
	return slices.ContainsFunc(n.streams, func(st *stream) bool {
		return len(st.applied) > 0 ||
			slices.ContainsFunc(st.matches, func(m *event.Match) bool { return m.Effect != "" && paired[m.Effect] })
	})
}

// minPairs is the number of paired events that must agree before a clock is corrected.
const minPairs = 3

// eventPair is an event that two nodes logged: its time on the first node's clock, and how far ahead the second node's
// timestamp is.
type eventPair struct {
	at   time.Time
	diff time.Duration
}

// estimateOffset returns b's clock minus a's, and the number of paired events that agree with it within a second. The
// number is 0 if there is too little evidence.
func estimateOffset(a, b *Node) (time.Duration, int) {
	var pairs, connections []eventPair
	for _, kind := range []effect.Effect{effect.PeerConnected, effect.PeerDisconnected} {
		for _, t := range connectionTimes(a, b, kind) {
			for _, u := range connectionTimes(b, a, kind) {
				connections = append(connections, eventPair{t, u.Sub(t)})
			}
		}
	}
	pairs = append(append(pairs, connections...), votePairs(a, b)...)
	pairs = append(pairs, appliedPairs(a, b)...)
	if len(pairs) == 0 {
		return 0, 0
	}
	slices.SortFunc(pairs, func(a, b eventPair) int { return cmp.Compare(a.diff, b.diff) })
	best := 0
	zero := 0
	var delta time.Duration
	w := pairWindow{map[int64]int{}, map[int64]int{}}
	for i, j := 0, 0; i < len(pairs); i++ {
		for ; j < len(pairs) && pairs[j].diff-pairs[i].diff <= time.Second; j++ {
			w.add(pairs[j], 1)
		}
		v := w.distinctBuckets()
		if v > best {
			best = v
			delta = pairs[i+(j-i)/2].diff
		}
		if pairs[i].diff >= -time.Second && pairs[j-1].diff <= time.Second {
			zero = max(zero, v)
		}
		w.add(pairs[i], -1)
	}
	if zero*2 >= best || countPairsNear(connections, 0) > countPairsNear(connections, delta) { // prefer no correction
		return 0, zero
	}
	if best < minPairs || countPairsNear(connections, delta) == 0 && looksLikeCatchUp(pairs, delta) {
		return 0, 0
	}
	return delta, best
}

// maxCatchUp is the longest that a new or returning member takes to replay the entries that it missed.
const maxCatchUp = 5 * time.Second

// looksLikeCatchUp reports whether the pairs within a second of offset all fall in one short burst. Entries that were
// written in a burst and replayed in a burst differ by a constant even if the clocks agree.
//
//	a  e3 e4 e5 e6
//	b  · · · · · · · · · joined  e3 e4 e5 e6 e7
func looksLikeCatchUp(pairs []eventPair, offset time.Duration) bool {
	var first, last time.Time
	for _, p := range pairs {
		if (p.diff - offset).Abs() <= time.Second {
			if first.IsZero() || p.at.Before(first) {
				first = p.at
			}
			last = event.Later(last, p.at)
		}
	}
	return last.Sub(first) < maxCatchUp
}

// countPairsNear counts the pairs within a second of offset. It is used for connection events, which both ends log at
// once, whereas Raft entries may be applied much later.
func countPairsNear(pairs []eventPair, offset time.Duration) int {
	count := 0
	for _, p := range pairs {
		if (p.diff - offset).Abs() <= time.Second {
			count++
		}
	}
	return count
}

// pairWindow counts event pairs per time bucket on both clocks.
type pairWindow struct{ a, b map[int64]int }

// bucketMillis is the width of a pairWindow bucket. Individual writes are further apart than this; replayed entries are
// not.
const bucketMillis = 250

// add adds p to the window n times, or removes it if n is negative.
func (w pairWindow) add(p eventPair, n int) {
	addToBucket(w.a, p.at.UnixMilli()/bucketMillis, n)
	addToBucket(w.b, p.at.Add(p.diff).UnixMilli()/bucketMillis, n)
}

func addToBucket(m map[int64]int, moment int64, n int) {
	m[moment] += n
	if m[moment] == 0 {
		delete(m, moment)
	}
}

// distinctBuckets returns the number of distinct buckets in use, so that a burst of replayed entries counts only once.
func (w pairWindow) distinctBuckets() int { return min(len(w.a), len(w.b)) }

// appliedPairs pairs the Raft entries that both nodes applied at the same index. It samples a few hundred entries
// across the log.
func appliedPairs(a, b *Node) []eventPair {
	sample := func(st *stream, yield func(appliedEntry)) {
		for i := 0; i < len(st.applied); i += 1 + len(st.applied)/400 {
			yield(st.applied[i])
		}
	}
	size := 0
	for _, st := range b.streams {
		size += min(len(st.applied), 400)
	}
	theirs := make(map[uint64]*appliedEntry, size)
	for _, st := range b.streams {
		sample(st, func(e appliedEntry) { theirs[e.index] = nil })
	}
	for _, st := range a.streams {
		for i := range st.applied {
			if _, asked := theirs[st.applied[i].index]; asked {
				theirs[st.applied[i].index] = &st.applied[i]
			}
		}
	}
	var out []eventPair
	for _, st := range b.streams {
		sample(st, func(e appliedEntry) {
			if o := theirs[e.index]; o != nil && o.kind == e.kind {
				out = append(out, eventPair{o.at(), e.at().Sub(o.at())})
			}
		})
	}
	return out
}

// maxVoteDelay is the longest time between a vote request and its rejection, including clock drift.
const maxVoteDelay = 200 * time.Millisecond

// votePairs pairs one node's vote requests with the other's rejections. Candidates retry every second or two, so some
// request is near a rejection at any offset. The pairs therefore count only if they match closely, and no other offset
// matches more than half as many.
func votePairs(a, b *Node) []eventPair {
	var all []eventPair
	const request, rejection = effect.BecameCandidate, effect.VoteRefused
	for _, direction := range [][2]effect.Effect{{request, rejection}, {rejection, request}} {
		timesOfB := voteTimes(b, a, direction[1])
		for _, t := range voteTimes(a, b, direction[0]) {
			for _, u := range timesOfB {
				all = append(all, eventPair{t, u.Sub(t)})
			}
		}
	}
	slices.SortFunc(all, func(a, b eventPair) int { return cmp.Compare(a.diff, b.diff) })
	bestFit := func(exclude eventPair) (best []eventPair) {
		for i, j := 0, 0; i < len(all); i++ {
			for ; j < len(all) && all[j].diff-all[i].diff <= maxVoteDelay; j++ {
			}
			near := all[i].diff < exclude.diff+2*maxVoteDelay && all[i].diff > exclude.diff-2*maxVoteDelay
			if j-i > len(best) && (exclude.at.IsZero() || !near) {
				best = all[i:j]
			}
		}
		return best
	}
	best := bestFit(eventPair{})
	if len(best) == 0 || 2*len(bestFit(best[len(best)/2])) > len(best) {
		return nil
	}
	return best
}

// voteTimes returns the times at which node a logged the effect what, which is a vote request or a vote rejection. Only
// rejections of node b's requests are included.
func voteTimes(a, b *Node, what effect.Effect) []time.Time {
	var out []time.Time
	peerIDs := peerIDsByAddress(a)
	for m := range a.lines() {
		if m.Effect != what || len(out) >= maxClues {
			continue
		}
		if what != effect.VoteRefused || b.ID != "" && peerIDs[m.Capture("address")] == b.ID {
			out = append(out, m.Time)
		}
	}
	return out
}

// peerIDsByAddress returns the ID of the first peer that n connected to at each address.
func peerIDsByAddress(n *Node) map[string]string {
	ids := map[string]string{}
	for m := range n.lines() {
		if m.Effect != effect.PeerConnected {
			continue
		}
		if address := m.Capture("address"); address != "" && ids[address] == "" {
			ids[address] = m.Capture("peer")
		}
	}
	return ids
}

// connectionTimes returns the times at which a logged the given effect for its connection to b.
func connectionTimes(a, b *Node, what effect.Effect) []time.Time {
	if b.ID == "" {
		return nil
	}
	var out []time.Time
	for m := range a.lines() {
		if m.Effect == what && m.Capture("peer") == b.ID && len(out) < maxClues {
			out = append(out, m.Time)
		}
	}
	return out
}

// distanceFromTimeZone returns how far offset is from the nearest multiple of 15 minutes.
func distanceFromTimeZone(offset time.Duration) time.Duration {
	return (offset - offset.Round(15*time.Minute)).Abs()
}
