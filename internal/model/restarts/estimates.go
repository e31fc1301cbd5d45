package restarts

import (
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// EstimatedLifetime is a Lifetime as the timeline, the lanes and the state show it. If the process exited
// without logging a shutdown, To is the best estimate of the exit rather than its last line.
type EstimatedLifetime struct {
	process.Lifetime
	ExitUnknown  bool // the process exited at some time between To and the next start
	ExitReported bool // To is when the service manager reported the exit
}

// maxStartupIDDelay is the longest time between the first line of a process and the line that identifies it.
const maxStartupIDDelay = time.Minute

// maxExitDetectionDelay is how long peers may take to notice an exit. Within it, the last line is the better estimate.
const maxExitDetectionDelay = 5 * time.Second

// EstimateLifetimes returns the lifetimes of n's processes in order. Unlike n.Lifetimes, it includes a process that was
// already running when the log started and then exited without logging a shutdown.
func EstimateLifetimes(set *nodes.Set, n *nodes.Node) []EstimatedLifetime {
	if len(n.Lifetimes) == 0 && !n.First.IsZero() { // nothing matched, but a process wrote the log
		return []EstimatedLifetime{{Lifetime: process.Lifetime{From: n.First, To: n.Last, Exit: process.ExitLogEnd}}}
	}
	var all []EstimatedLifetime
	for i, r := range n.Lifetimes {
		isFirstStartup := i == 0 && r.Start != nil
		if isFirstStartup && !n.First.IsZero() && lastMatchBefore(n, r.From.Add(-maxStartupIDDelay)) != nil {
			last := lastTimeBeforeStartup(n, r.From)
			if r.From.Sub(last) > maxStartupIDDelay || !reportedExit(n, n.First, r.From).IsZero() {
				earlier := process.Lifetime{From: n.First, To: last, Exit: process.ExitSilent}
				all = append(all, EstimatedLifetime{Lifetime: earlier})
			}
		}
		all = append(all, EstimatedLifetime{Lifetime: *r})
	}
	for i := 0; i+1 < len(all); i++ {
		l := &all[i]
		next := all[i+1].From
		if l.Exit != process.ExitSilent {
			continue
		}
		if exit := reportedExit(n, l.From, next); !exit.IsZero() {
			l.To = exit
			l.ExitReported = true
		} else if lost := firstContactLossTime(set, n, l.To, next); lost.IsZero() {
			// A client's startup line may not be its first, so it need not have been down before that line.
			l.ExitUnknown = next.Sub(l.To) > time.Minute || !n.IsController() && next.After(l.To)
		} else if lost.Sub(l.To) > maxExitDetectionDelay {
			l.To = lost
		}
	}
	return all
}

// reportedExit returns when the service manager last reported an exit between two startups, or the zero time. Only a
// report shortly before the second counts, because a journal may cover other services too.
func reportedExit(n *nodes.Node, from, next time.Time) time.Time {
	from = event.Later(from, next.Add(-event.Nearby))
	end := sort.Search(len(n.Matches), func(i int) bool { return n.Matches[i].At.After(next) })
	for i := end - 1; i >= 0 && n.Matches[i].At.After(from); i-- {
		if n.Matches[i].Effect == effect.ServiceExited {
			return n.Matches[i].At
		}
	}
	return time.Time{}
}

// lastTimeBeforeStartup returns the time of the last known line before a process began to start up. start is the time
// of that process's final startup line; the startup lines leading up to it are skipped.
func lastTimeBeforeStartup(n *nodes.Node, start time.Time) time.Time {
	last := n.First
	for _, m := range n.Matches {
		switch {
		case m.At.After(start):
			return last
		case start.Sub(m.At) > maxStartupIDDelay:
			last = event.Later(last, m.At)
		case m.Silence > maxStartupIDDelay:
			return event.Later(last, m.At.Add(-m.Silence))
		}
	}
	return last
}

// firstContactLossTime returns when another node first lost contact with n between from and to, or the zero time.
func firstContactLossTime(set *nodes.Set, n *nodes.Node, from, to time.Time) time.Time {
	for _, m := range set.SignificantBetween(from.Add(-time.Second), to) {
		lostPeer := raftlog.ShowsLostContact(m) && m.Node != n.Name && set.PeerOf(m) == n
		lostLeader := m.Effect == effect.LostLeader && n.ID != "" && m.Capture("leader") == n.ID
		if lostPeer || lostLeader {
			return m.At
		}
	}
	return time.Time{}
}
