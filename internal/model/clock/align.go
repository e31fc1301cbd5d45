package clock

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
	"zlog/internal/model/raftlog"
)

// Align estimates each node's clock offset from events that two nodes logged at the same moment: both ends of a
// mesh connection, a vote request and its rejection, Raft entries applied at the same index, and circuits and links
// with the same ID. No other code shifts a log that has dates.
func Align(logs []*Log, witnesses Witnesses, traffic []*Traffic) {
	if len(logs) < 2 {
		return
	}

	type link struct {
		to    int
		delta time.Duration // the target node's clock minus the source node's
		votes int
	}
	links := make([][]link, len(logs))
	rank := make(map[*Log]int, len(logs))
	for i, log := range logs {
		rank[log] = i
	}

	for i, log := range logs {
		if !log.hasRaftEvents() {
			continue
		}
		for _, witness := range witnesses[log] {
			j := rank[witness]
			if j <= i {
				continue
			}
			if d, votes := EstimateOffset(&log.Writer, &witness.Writer); votes > 0 {
				links[i] = append(links[i], link{j, d, votes})
				links[j] = append(links[j], link{i, -d, votes})
				log.Pairs += votes
				witness.Pairs += votes
			}
		}
	}

	for _, o := range offsetsFromTraffic(rank, traffic) {
		if slices.ContainsFunc(links[o.a], func(l link) bool { return l.to == o.b }) {
			continue
		}
		links[o.a] = append(links[o.a], link{o.b, o.ahead, 0}) // Raft events are more precise, and come first
		links[o.b] = append(links[o.b], link{o.a, -o.ahead, 0})
		logs[o.a].dialPairs += o.events
		logs[o.b].dialPairs += o.events
	}

	roots := slices.Clone(logs)
	slices.SortStableFunc(roots, func(a, b *Log) int { return cmp.Compare(b.Pairs, a.Pairs) })
	done := make([]bool, len(logs))
	for _, root := range roots {
		if done[rank[root]] {
			continue
		}

		done[rank[root]] = true
		queue := []int{rank[root]}
		component := []*Log{root}
		for len(queue) > 0 {
			at := queue[0]
			queue = queue[1:]
			slices.SortStableFunc(links[at], func(a, b link) int { return cmp.Compare(b.votes, a.votes) })
			for _, l := range links[at] {
				if !done[l.to] {
					done[l.to] = true
					logs[l.to].Offset = logs[at].Offset + l.delta
					queue = append(queue, l.to)
					component = append(component, logs[l.to])
				}
			}
		}

		rebaseOnMajorityClock(component)
		isUTC := len(component) > 1 && slices.ContainsFunc(component, (*Log).showsUTC)
		for _, log := range component {
			log.alignsWithUTC = isUTC
			if log.Offset > -time.Second && log.Offset < time.Second {
				log.Offset = 0
			} else if IsTimeZone(log.Offset) && distanceFromTimeZone(log.Offset) < time.Second {
				log.Offset = log.Offset.Round(ZoneStep)
			}
		}
	}

	inheritOffsetsByID(logs)
}

// rebaseOnMajorityClock shifts all offsets so that the clock shared by the most nodes has offset zero. If
// that clock differs by a time zone from one that is known to show UTC, the latter becomes the common clock. So
// does a clock with dates, if the majority has none.
func rebaseOnMajorityClock(logs []*Log) {
	all := make([]time.Duration, len(logs))
	for i, log := range logs {
		all[i] = log.Offset
	}
	slices.Sort(all)

	best := logs[0]
	bestCount := 0
	for _, log := range logs {
		from, _ := slices.BinarySearch(all, log.Offset-time.Second)
		to, _ := slices.BinarySearch(all, log.Offset+time.Second+1)
		if to-from > bestCount {
			best = log
			bestCount = to - from
		}
	}

	confirmed := slices.ContainsFunc(logs, func(log *Log) bool {
		return log.IsZoned() && (log.Offset-best.Offset).Abs() <= time.Second
	})
	utc := slices.IndexFunc(logs, func(log *Log) bool { return log.IsZoned() && IsTimeZone(log.Offset-best.Offset) })
	if !confirmed && utc >= 0 {
		best = logs[utc]
	}

	if dated := slices.IndexFunc(logs, (*Log).logsDates); dated >= 0 && !best.logsDates() {
		best = logs[dated]
	}

	base := best.Offset
	for i := range logs {
		logs[i].Offset -= base
	}
}

// inheritOffsetsByID assigns each node without paired events the offset of another node with the same ID. Two processes
// with one ID usually run on the same host.
func inheritOffsetsByID(logs []*Log) {
	byID := map[string]*Log{}
	for _, o := range logs {
		if o.Pairs > 0 && o.ID != "" && byID[o.ID] == nil {
			byID[o.ID] = o
		}
	}

	for _, log := range logs {
		if o := byID[log.ID]; !log.IsMeasured() && o != nil {
			log.Offset = o.Offset
		}
	}
}

// hasRaftEvents reports whether the log has anything that EstimateOffset can pair.
func (log *Log) hasRaftEvents() bool {
	paired := effect.SetOf(effect.PeerConnected, effect.PeerDisconnected, effect.BecameCandidate, effect.VoteRefused)
	return slices.ContainsFunc(log.Streams, func(st *intake.Stream) bool {
		return len(st.Applied) > 0 ||
			slices.ContainsFunc(st.Matches, func(m *event.Match) bool { return m.Effect != "" && paired[m.Effect] })
	})
}

// MinPairs is the number of paired events that must agree before a clock is corrected.
const MinPairs = 3

// eventPair is an event that two nodes logged: its time on the first node's clock, and how far ahead the second node's
// timestamp is.
type eventPair struct {
	at   time.Time
	diff time.Duration
}

// EstimateOffset returns b's clock minus a's, and the number of paired events that agree with it within a second. The
// number is 0 if there is too little evidence.
func EstimateOffset(a, b *intake.Writer) (time.Duration, int) {
	var pairs, connections []eventPair
	for _, kind := range []effect.Effect{effect.PeerConnected, effect.PeerDisconnected} {
		for _, t := range intake.ConnectionTimes(a, b, kind) {
			for _, u := range intake.ConnectionTimes(b, a, kind) {
				connections = append(connections, eventPair{t, u.Sub(t)})
			}
		}
	}

	pairs = append(pairs, connections...)
	pairs = append(pairs, votePairs(a, b)...)
	pairs = append(pairs, appliedPairs(a, b)...)
	if len(pairs) == 0 {
		return 0, 0
	}

	slices.SortFunc(pairs, func(a, b eventPair) int { return cmp.Compare(a.diff, b.diff) })
	best := 0
	zero := 0
	var delta time.Duration
	window := pairWindow{map[int64]int{}, map[int64]int{}}
	for i, j := 0, 0; i < len(pairs); i++ {
		for ; j < len(pairs) && pairs[j].diff-pairs[i].diff <= time.Second; j++ {
			window.add(pairs[j], 1)
		}

		votes := window.distinctBuckets()
		if votes > best {
			best = votes
			delta = pairs[i+(j-i)/2].diff
		}
		if pairs[i].diff >= -time.Second && pairs[j-1].diff <= time.Second {
			zero = max(zero, votes)
		}

		window.add(pairs[i], -1)
	}

	if zero*2 >= best || countPairsNear(connections, 0) > countPairsNear(connections, delta) { // prefer no correction
		return 0, zero
	}
	if best < MinPairs {
		return 0, 0
	}

	// Unless a connection confirms the offset, a member may merely have applied its entries late.
	isConfirmed := countPairsNear(connections, delta) > 0
	if !isConfirmed && (looksLikeCatchUp(pairs, delta) || mayBeSlowDisk(delta.Abs())) {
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
func appliedPairs(a, b *intake.Writer) []eventPair {
	sample := func(st *intake.Stream, yield func(intake.Entry)) {
		for i := 0; i < len(st.Applied); i += 1 + len(st.Applied)/400 {
			yield(st.Applied[i])
		}
	}

	size := 0
	for _, st := range b.Streams {
		size += min(len(st.Applied), 400)
	}
	theirs := make(map[uint64]*intake.Entry, size)
	for _, st := range b.Streams {
		sample(st, func(e intake.Entry) { theirs[e.Index] = nil })
	}

	for _, st := range a.Streams {
		for i := range st.Applied {
			if _, asked := theirs[st.Applied[i].Index]; asked {
				theirs[st.Applied[i].Index] = &st.Applied[i]
			}
		}
	}

	var out []eventPair
	for _, st := range b.Streams {
		sample(st, func(e intake.Entry) {
			if o := theirs[e.Index]; o != nil && o.Kind == e.Kind {
				out = append(out, eventPair{o.At(), e.At().Sub(o.At())})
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
func votePairs(a, b *intake.Writer) []eventPair {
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
func voteTimes(a, b *intake.Writer, what effect.Effect) []time.Time {
	var out []time.Time
	peerIDs := peerIDsByAddress(a)
	for m := range a.Lines() {
		if m.Effect != what || len(out) >= raftlog.MaxClues {
			continue
		}
		if what != effect.VoteRefused || b.ID != "" && peerIDs[m.Capture(capture.Address)] == b.ID {
			out = append(out, m.LoggedAt)
		}
	}
	return out
}

// peerIDsByAddress returns the ID of the first peer that a writer connected to at each address.
func peerIDsByAddress(log *intake.Writer) map[string]string {
	ids := map[string]string{}
	for m := range log.Lines() {
		if m.Effect != effect.PeerConnected {
			continue
		}
		if address := m.Capture(capture.Address); address != "" && ids[address] == "" {
			ids[address] = m.Capture(capture.Peer)
		}
	}
	return ids
}
