package coverage

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// UncoveredReason explains why the log of n is filtered, or begins too late for a period that starts at from. It
// returns "" otherwise. Its doubts are weaker than those of IncompleteLogReason, which keep a rule from matching.
//
// A zero from means no bound. A log that begins with a start covers the time before it, unless the line in question is
// about Raft, whose history outlasts a restart.
func (c *Report) UncoveredReason(n *nodes.Node, from time.Time, isAboutRaft bool) string {
	subject := "the log from " + n.Name
	failedToStart := len(n.Lifetimes) == 1 && n.Lifetimes[0].Failed() // it may have had nothing else to log

	switch {
	case n.Quiet && !failedToStart:
		return subject + " has only warnings and errors"
	case !from.IsZero() && !from.Before(n.First):
		return ""
	case len(n.Matches) == 0 || startsMidProcess(n):
		return subject + " begins after the process started"
	case isAboutRaft && n.First.Sub(from) > event.Nearby && c.beginsWithOlderData(n):
		return subject + " begins at a restart"
	}
	return ""
}

// beginsWithOlderData reports whether a controller loaded a member list from before its log begins.
func (c *Report) beginsWithOlderData(n *nodes.Node) bool {
	i := slices.IndexFunc(n.Significant, func(m *event.Match) bool { return m.Effect == effect.Configured })
	if i < 0 {
		return false
	}
	loaded := n.Significant[i]
	return len(raftlog.ServersIn(loaded)) > 0 && c.raft.GenerationAt(n.Name, loaded.At).Origin == cluster.Unlogged
}
