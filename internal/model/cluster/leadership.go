package cluster

import (
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// addLeadershipFacts adds the facts leader, leader-changed, leader-moved, leader-handed-over, failover and flapping.
func (raft *Raft) addLeadershipFacts() {
	var unplanned []*event.Match
	for i, tenure := range raft.Tenures {
		before := raft.previousTenure(i)
		captures := nodes.Fields("term", tenure.Term, "leader", tenure.Node)
		raft.set.AddFact(fact.Leader, tenure.Node, tenure.From, captures, tenure.Start)
		if before == nil {
			continue
		}

		captures = append(captures, nodes.Fields("from", before.Node, "how", string(before.EndReason))...)
		changed := raft.set.AddFact(fact.LeaderChanged, tenure.Node, tenure.From, captures, tenure.Start, before.end)

		var run *process.Lifetime
		if n := raft.set.Node(before.Node); n != nil {
			run = n.LifetimeAt(before.To)
		}
		restarted := run != nil && run.Exit() == process.ExitClean && run.To().Before(tenure.From.Add(time.Second))
		switch {
		case tenure.Transferred:
			raft.set.AddFact(fact.LeaderMoved, tenure.Node, tenure.From, captures, tenure.Start, before.end)
		case restarted || before.EndReason == EndStopped:
			raft.set.AddFact(fact.LeaderHandedOver, tenure.Node, tenure.From, captures, tenure.Start, before.end)
		case tenure.Node == before.Node && raft.roster.votersAt(tenure.From) < 2:
			// the only voter re-elected itself
		default:
			if tenure.Node != before.Node {
				raft.set.AddFact(fact.Failover, tenure.Node, tenure.From, captures, tenure.Start, before.end)
			}
			if raft.roster.hasKnownCause(before, tenure) {
				continue
			}
			unplanned = append(unplanned, changed)
		}
	}

	raft.addFlappingFacts(unplanned)
	if !raft.addSlowFlappingFacts(unplanned) {
		raft.addStableFacts(unplanned)
	}
}

// addFlappingFacts adds the fact flapping for each unplanned leader change that is the third within flapWindow. Its
// captures describe the whole run of such changes.
func (raft *Raft) addFlappingFacts(changes []*event.Match) {
	flaps := func(k int) bool { return k < len(changes) && changes[k].At.Sub(changes[k-2].At) <= flapWindow }
	for k := 2; k < len(changes); k++ {
		first, end := k-2, k
		for flaps(end) {
			end++
		}

		every := changes[end-1].At.Sub(changes[first].At) / time.Duration(end-first-1)
		captures := nodes.Fields("times", strconv.Itoa(end-first), "every", textutil.ParsableDuration(every))
		for ; k < end; k++ {
			because := slices.Clone(changes[k].Because)
			for _, earlier := range changes[max(0, k-6):k] {
				because = append(because, earlier.Because...)
			}
			f := raft.set.AddFact(fact.Flapping, changes[k].Node, changes[k-2].At, captures, because...)
			nodes.ExtendFact(f, changes[k].At)
		}
	}
}

// hasKnownCause reports whether the election that began a tenure is explained: the previous leader was down by then, it
// stepped down when a voter that it needed exited, or the election ended a loss of quorum that had lasted longer than
// an election takes.
func (r *roster) hasKnownCause(before, next *Tenure) bool {
	if mb := r.named(before.Node); mb != nil {
		if p := mb.periods.At(next.From); p.State.IsDown() && p.Loop() == nil {
			return true
		}
	}

	voters := r.snapshotAt(before.To.Add(-time.Second)).Voters()
	exited := generic.Filter(voters, func(st *Status) bool {
		return st.HasLog && st.State.IsDown() && st.Loop() == nil
	})
	if len(exited) > 0 && len(voters)-len(exited) < Quorum(len(voters)) {
		return true
	}

	ended := next.From.Add(-maxElectionPause)
	i := sort.Search(len(r.leaderless), func(i int) bool { return r.leaderless[i].End().After(ended) })
	return i < len(r.leaderless) && r.leaderless[i].End().Sub(next.From) <= maxElectionPause &&
		r.leaderless[i].held > maxElectionPause
}

// flapWindow is how close three unplanned elections must be to be flapping, and how long a leader must last to end it.
const flapWindow = 10 * time.Minute

// addStableFacts adds the fact recovered for each unplanned election that no other follows soon.
func (raft *Raft) addStableFacts(changes []*event.Match) {
	for i, c := range changes {
		next := raft.set.End()
		if i+1 < len(changes) {
			next = changes[i+1].At
		}
		if i >= 2 && next.Sub(c.At) > flapWindow {
			raft.set.AddFact(fact.Recovered, c.Node, c.At.Add(time.Millisecond), nodes.Fields("trouble", "flapping"))
		}
	}
}

// Leadership flaps slowly if it changes unplanned at least slowFlaps times within slowFlapWindow. A nightly backup
// that stalls the leader causes one or two elections a day.
const (
	slowFlaps      = 6
	slowFlapWindow = 24 * time.Hour
)

// addSlowFlappingFacts adds one flapping fact for each period in which leadership changed too often over hours or days.
// changes are the unplanned leader changes, in order. It reports whether it added any.
func (raft *Raft) addSlowFlappingFacts(changes []*event.Match) (found bool) {
	// A burst of elections is one event here. Bursts are reported as flapping on their own.
	var events []*event.Match
	for i, c := range changes {
		if i == 0 || c.At.Sub(changes[i-1].At) > 5*time.Minute {
			events = append(events, c)
		}
	}

	tooMany := func(i int) bool {
		return i+slowFlaps <= len(events) && events[i+slowFlaps-1].At.Sub(events[i].At) <= slowFlapWindow
	}
	for i := 0; i < len(events); i++ {
		if !tooMany(i) {
			continue
		}

		first := i
		found = true
		for tooMany(i + 1) {
			i++
		}
		i += slowFlaps - 1

		period := trimOutlyingChanges(events[first : i+1])
		var because []*event.Match
		for _, c := range slices.Backward(period) {
			because = append(because, c.Because...)
		}

		begin, end := period[0], period[len(period)-1]
		every := end.At.Sub(begin.At) / time.Duration(len(period)-1)
		captures := nodes.Fields("times", strconv.Itoa(len(period)), "every",
			textutil.ParsableDuration(every.Round(time.Minute)))

		var leaders []string
		for _, c := range period {
			textutil.AppendUnique(&leaders, c.Node)
		}
		for _, node := range leaders {
			nodes.ExtendFact(raft.set.AddFact(fact.Flapping, node, begin.At, captures, because...), end.At)
		}
	}
	return found
}

// trimOutlyingChanges removes the changes at either end that are much further from the rest than is typical.
func trimOutlyingChanges(changes []*event.Match) []*event.Match {
	var gaps []time.Duration
	for i := 1; i < len(changes); i++ {
		gaps = append(gaps, changes[i].At.Sub(changes[i-1].At))
	}
	limit := 4 * slices.Sorted(slices.Values(gaps))[len(gaps)/2]

	for gaps[0] > limit {
		changes = changes[1:]
		gaps = gaps[1:]
	}
	for gaps[len(gaps)-1] > limit {
		changes = changes[:len(changes)-1]
		gaps = gaps[:len(gaps)-1]
	}
	return changes
}

// previousTenure returns the tenure before the i-th in the same cluster, or nil.
func (raft *Raft) previousTenure(i int) *Tenure {
	n := raft.set.Node(raft.Tenures[i].Node)
	for i--; i >= 0; i-- {
		o := raft.set.Node(raft.Tenures[i].Node)
		distinctNodes := n != nil && o != nil && o != n
		if !distinctNodes || !raft.InDifferentClusters(o, n) {
			return raft.Tenures[i]
		}
	}
	return nil
}
