// Package restarts concludes from a node's lifetimes and its peers' logs when it came up, was killed, restarted or got
// stuck during startup.
package restarts

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// finder holds what the facts are concluded from.
type finder struct {
	set     *nodes.Set
	raft    *cluster.Raft
	growing bool
}

// AddFacts adds the facts about startups and exits to a set of nodes, whose gaps must already be known. growing
// reports whether the logs are being followed.
func AddFacts(set *nodes.Set, raft *cluster.Raft, growing bool) {
	f := &finder{set, raft, growing}
	for _, n := range set.Nodes {
		f.addRestartFacts(n)
		f.addKilledAtEndFact(n)
		f.addStayedDownFact(n)
		f.addRouterRestartFacts(n)
		f.addStartupFacts(n)
		f.addStuckStartFacts(n)
	}
}

// addRestartFacts adds the facts restart, killed and restart-loop.
func (f *finder) addRestartFacts(n *nodes.Node) {
	var crashes []*event.Match
	for i := 1; i < len(n.Lifetimes); i++ {
		prev, next := n.Lifetimes[i-1], n.Lifetimes[i]
		at := next.Start
		if at == nil && next.Failed {
			at = next.End
		}
		if at == nil {
			continue
		}
		ended := f.exitTime(n, i-1)
		away := next.From.Sub(ended)
		caps := nodes.Fields("how", string(prev.Exit), "away", textutil.ParsableDuration(away), "id", n.ID)
		restart := f.set.AddFact("restart", n.Name, ended, caps, at, prev.End)
		nodes.ExtendFact(restart, next.From)
		exitedSilently := prev.Exit == process.ExitSilent && prev.Start != nil
		if exitedSilently && !f.previousProcessSurvived(n, next.Start) && !f.exitUnconfirmed(n, i) {
			nodes.ExtendFact(f.set.AddFact("killed", n.Name, ended, caps, lastMatchBefore(n, next.From), at), next.From)
		}
		controlledExit := prev.Exit == process.ExitClean || prev.Exit == process.ExitSnapshot ||
			prev.Exit == process.ExitAborted
		if !controlledExit && prev.Exit != process.ExitInGap {
			crashes = append(crashes, restart)
			if k := len(crashes) - 1; k >= 2 && crashes[k].At.Sub(crashes[k-2].At) <= 10*time.Minute {
				captures := append(nodes.Fields("times", strconv.Itoa(k+1)), caps...)
				loop := f.set.AddFact("restart-loop", n.Name, crashes[k-2].At, captures,
					at, crashes[k-1].Because[0], crashes[k-2].Because[0])
				nodes.ExtendFact(loop, next.From)
			}
		}
	}
}

// addKilledAtEndFact adds the fact killed if the node's log ends without a shutdown and peers then get connection
// refused.
func (f *finder) addKilledAtEndFact(n *nodes.Node) {
	last := n.LastLifetime()
	endsWithoutExit := last != nil && last.Exit == process.ExitLogEnd
	if !endsWithoutExit || isTruncated(n) || last.EndsAfterSnapshot() {
		return
	}
	if last.Start != nil && !f.wasReachable(n) || f.raft.WasRefusingWhileRunning(n) {
		return // its address may be wrong, in which case connections are refused while it runs
	}
	var refused []*event.Match
	for _, m := range f.set.MentionsOf(n) {
		if raftlog.ShowsPeerContact(m) && m.At.After(last.To.Add(time.Second)) && f.set.PeerOf(m) == n {
			return // it came back, so its log is incomplete
		}
		if raftlog.IsConnectionRefused(m) && m.At.After(last.To.Add(-time.Second)) && f.set.PeerOf(m) == n {
			refused = append(refused, m)
		}
	}
	if len(refused) > 0 && refused[len(refused)-1].LastAt.Sub(last.To) > 3*time.Second {
		f.set.AddFact("killed", n.Name, last.To, nodes.Fields("how", "none", "away", "to the end", "id", n.ID),
			refused[0], n.Matches[len(n.Matches)-1])
	}
}

// addStayedDownFact adds the fact stayed-down if the node's log ends with an exit, and no peer reached it afterwards.
func (f *finder) addStayedDownFact(n *nodes.Node) {
	last := n.LastLifetime()
	if last == nil || last.End == nil {
		return
	}
	showsReturn := func(m *event.Match) bool {
		return m.At.After(last.To.Add(time.Second)) && raftlog.ShowsPeerContact(m) && f.set.PeerOf(m) == n
	}
	restarting := n.Matches[len(n.Matches)-1].Effect == effect.ServiceStarted
	endsLog := n.Last.Sub(last.End.At) <= event.Nearby
	if !restarting && endsLog && !slices.ContainsFunc(f.set.MentionsOf(n), showsReturn) {
		f.set.AddFact("stayed-down", n.Name, last.End.At, nodes.Fields("how", string(last.Exit), "id", n.ID), last.End)
	}
}

// wasReachable reports whether any log shows a working connection between n and a peer.
func (f *finder) wasReachable(n *nodes.Node) bool {
	return slices.ContainsFunc(n.Matches, raftlog.ShowsPeerContact) ||
		slices.ContainsFunc(f.set.MentionsOf(n), raftlog.ShowsPeerContact)
}

// addRouterRestartFacts adds the fact returned: a router stopped cleanly and restarted. Router logs are not reliable
// enough for the other restart facts.
func (f *finder) addRouterRestartFacts(n *nodes.Node) {
	if n.IsController() {
		return
	}
	for i, next := range n.Lifetimes[min(1, len(n.Lifetimes)):] {
		if prev := n.Lifetimes[i]; prev.Exit == process.ExitClean && next.FirstLine != nil {
			away := nodes.Fields("away", textutil.ParsableDuration(next.From.Sub(prev.End.At)))
			fact := f.set.AddFact("returned", n.Name, prev.End.At, away, next.LastStartupLine, prev.End)
			nodes.ExtendFact(fact, next.From)
		}
	}
	// The log may end before the new process has logged anything.
	if last := n.LastLifetime(); last != nil && last.Exit == process.ExitClean {
		if m := n.Matches[len(n.Matches)-1]; m.Effect == effect.ServiceStarted && m.At.After(last.End.At) {
			away := nodes.Fields("away", textutil.ParsableDuration(m.At.Sub(last.End.At)))
			nodes.ExtendFact(f.set.AddFact("returned", n.Name, last.End.At, away, m, last.End), m.At)
		}
	}
}

// exitTime estimates when the node's i-th process, which must not be the last, exited. A killed process may have been
// idle for days, so the estimate is when a peer lost contact. Failing that, it is the next startup, or the last line if
// that is within a minute of the startup.
func (f *finder) exitTime(n *nodes.Node, i int) time.Time {
	prev := n.Lifetimes[i]
	next := n.Lifetimes[i+1].From
	if prev.Exit != process.ExitSilent && prev.Exit != process.ExitInGap {
		return prev.To
	}
	if lost := firstContactLossTime(f.set, n, prev.To, next); !lost.IsZero() {
		return event.Later(prev.To, lost)
	}
	if next.Sub(prev.To) > time.Minute {
		return next
	}
	return prev.To
}

// addStartupFacts adds the fact came-up for each process that completed its startup.
func (f *finder) addStartupFacts(n *nodes.Node) {
	rest := n.Significant
	for _, r := range n.Lifetimes {
		for len(rest) > 0 && rest[0].At.Before(r.From) {
			rest = rest[1:]
		}
		if r.Start == nil || r.Failed {
			continue
		}
		var started *event.Match
		for ; len(rest) > 0 && !rest[0].At.After(r.To) && started == nil; rest = rest[1:] {
			if raftlog.ShowsStartupComplete(rest[0]) {
				started = rest[0]
			}
		}
		if uptime := r.To.Sub(r.From); started != nil || uptime >= process.AssumeStartedAfter {
			captures := nodes.Fields("id", n.ID, "for", textutil.ParsableDuration(uptime))
			f.set.AddFact("came-up", n.Name, r.From, captures, r.Start, started)
		}
	}
}

// exitUnconfirmed reports whether it is too early to conclude that the process before the i-th has exited. That is so
// while the log is being followed and no later process has opened the storage, since the new one may be waiting for the
// lock.
func (f *finder) exitUnconfirmed(n *nodes.Node, i int) bool {
	if !f.growing {
		return false
	}
	before := false
	for _, m := range n.Significant {
		if m.At.Before(n.Lifetimes[i].From) {
			before = before || raftlog.OpensStorage(m.Effect)
		} else if raftlog.OpensStorage(m.Effect) {
			return false
		}
	}
	return before
}

// lastMatchBefore returns the node's last match before t, or nil.
func lastMatchBefore(n *nodes.Node, t time.Time) *event.Match {
	var last *event.Match
	for _, m := range n.Matches {
		if !m.At.Before(t) {
			break
		}
		last = m
	}
	return last
}

// isTruncated reports whether the node's log ends before its process did, so that the exit is unknown.
func isTruncated(n *nodes.Node) bool {
	return slices.ContainsFunc(n.Gaps, func(g nodes.Gap) bool {
		return g.Kind == nodes.GapStart || g.Kind == nodes.GapEarly && g.MissingEntries >= raftlog.MinMissingEntries
	})
}
