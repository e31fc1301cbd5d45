package cluster

import (
	"time"

	"zlog/internal/event/effect"
)

// estimatedLifetime is a ProcessLifetime as the timeline, the lanes and the state show it. If the process exited
// without logging a shutdown, To is the best estimate of the exit rather than its last line.
type estimatedLifetime struct {
	ProcessLifetime
	exitUnknown bool // the process exited at some time between To and the next start
}

// maxStartup is the longest time between the first line of a process and the line that identifies it.
const maxStartup = time.Minute

// detectionDelay is how long peers may take to notice an exit. Within it, the last line is the better estimate.
const detectionDelay = 5 * time.Second

// estimateLifetimes returns the processes of n in order. Unlike n.Lifetimes, it includes a process that was already
// running when the log started and then exited silently.
func (s *History) estimateLifetimes(n *Node) []estimatedLifetime {
	var all []estimatedLifetime
	for i, r := range n.Lifetimes {
		if i == 0 && r.Start != nil && !n.First.IsZero() && n.lastBefore(r.From.Add(-maxStartup)) != nil {
			if last := n.lastLineBefore(r.From); r.From.Sub(last) > maxStartup {
				all = append(
					all,
					estimatedLifetime{ProcessLifetime: ProcessLifetime{From: n.First, To: last, Exit: ExitSilent}},
				)
			}
		}
		all = append(all, estimatedLifetime{ProcessLifetime: *r})
	}
	for i := 0; i+1 < len(all); i++ {
		l, next := &all[i], all[i+1].From
		if l.Exit != ExitSilent {
			continue
		}
		if lost := s.lostByPeer(n, l.To, next); lost.IsZero() {
			l.exitUnknown = next.Sub(l.To) > time.Minute
		} else if lost.Sub(l.To) > detectionDelay {
			l.To = lost
		}
	}
	return all
}

// lastLineBefore returns the time of the last known line before the startup that ended at start.
func (n *Node) lastLineBefore(start time.Time) time.Time {
	last := n.First
	for _, m := range n.matches {
		switch {
		case m.At.After(start):
			return last
		case start.Sub(m.At) > maxStartup:
			last = maxTime(last, m.At)
		case m.Silence > maxStartup:
			return maxTime(last, m.At.Add(-m.Silence))
		}
	}
	return last
}

// lostByPeer returns when another node first lost contact with n between from and to, or the zero time.
func (s *History) lostByPeer(n *Node, from, to time.Time) time.Time {
	for _, m := range s.between(from.Add(-time.Second), to) {
		lostPeer := lostContactEffects[m.Effect] && m.Node != n.Name &&
			s.findNode(m.Capture("peer"), m.Capture("address")) == n
		if lostPeer || m.Effect == effect.LostLeader && n.ID != "" && m.Capture("leader") == n.ID {
			return m.At
		}
	}
	return time.Time{}
}
