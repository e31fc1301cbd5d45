package coverage

import (
	"cmp"
	"fmt"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// IncompleteLogReason explains why a node's log may lack lines between from and to, or returns "" if it is complete. An
// empty node name means any node, and a zero time means no bound.
func (c *Report) IncompleteLogReason(node string, from, to time.Time) string {
	if node == "" {
		for _, n := range c.set.Nodes {
			if why := cmp.Or(droppedLinesReason(n, from, to), c.sourceGapReason(n, from, to)); why != "" {
				return why
			}
		}
		return ""
	}

	n := c.set.Node(node)
	if n == nil {
		return ""
	}
	if hasOnlyWarnings(n) {
		return "the log from " + n.Name + " has only warnings and errors"
	}
	return cmp.Or(droppedLinesReason(n, from, to), coverageReason(n, from, to), c.sourceGapReason(n, from, to))
}

// droppedLinesReason describes the lines that the node's logger dropped between from and to, or returns "".
func droppedLinesReason(n *nodes.Node, from, to time.Time) string {
	for _, m := range n.Dropped {
		if overlapsPeriod(m.At.Add(-time.Minute), m.LastAt, from, to) {
			return n.Name + " dropped log lines at about " + event.TimeOfDay(m.At)
		}
	}
	return ""
}

// coverageReason describes how the node's log fails to cover the period between from and to, or returns "".
func coverageReason(n *nodes.Node, from, to time.Time) string {
	if !from.IsZero() && from.Before(n.First) && startsMidProcess(n) {
		return "the log from " + n.Name + " starts at " + event.TimeOfDay(n.First) + ", after the process started"
	}

	last := n.LastLifetime()
	exitUnlogged := len(n.Matches) > 0 && (last.Exit() == process.ExitLogEnd || last.Exit() == process.ExitSilent)
	if !to.IsZero() && to.After(n.Last) && exitUnlogged {
		return fmt.Sprintf("the log from %s ends at %s, %s too early",
			n.Name, event.TimeOfDay(n.Last), textutil.ParsableDuration(to.Sub(n.Last)))
	}

	for _, g := range n.Gaps {
		if g.Kind == nodes.GapHole && overlapsPeriod(g.From, g.To, from, to) {
			return "the log from " + n.Name + " has a gap from " + event.TimeOfDay(g.From) +
				" to " + event.TimeOfDay(g.To)
		}
	}
	return ""
}

// sourceGapReason describes a gap that was found while reading one of the node's sources, or returns "".
func (c *Report) sourceGapReason(n *nodes.Node, from, to time.Time) string {
	for _, st := range n.Streams {
		src := c.set.Source(st.Key.Source)
		if src == nil {
			continue
		}
		for _, g := range src.Gaps {
			if overlapsPeriod(g.From.Add(-n.Offset), g.To.Add(-n.Offset), from, to) {
				return fmt.Sprintf("%s has a gap starting at %s: %s", src.Name, event.TimeOfDay(g.From.Time), g.Reason)
			}
		}
	}
	return ""
}

// overlapsPeriod reports whether the span between start and end overlaps the period between from and to. A zero from
// or to leaves that side of the period open.
func overlapsPeriod(start, end, from, to time.Time) bool {
	startsInTime := to.IsZero() || start.Before(to)
	return startsInTime && (from.IsZero() || end.After(from))
}

// startsMidProcess reports whether the process was already running when the node's log starts.
func startsMidProcess(n *nodes.Node) bool {
	if len(n.Matches) == 0 {
		return false
	}
	first := n.Lifetimes[0]
	return first.Start() == nil && first.Blank() == nil && !first.Failed()
}

// hasOnlyWarnings reports whether a node's log appears to be filtered to warnings and errors, in which case a missing
// info line proves nothing. A process that starts and keeps running always logs at info level.
func hasOnlyWarnings(n *nodes.Node) bool {
	starts := false
	for _, m := range n.Matches {
		if m.Level != event.LevelUnknown && m.Level < event.LevelWarning {
			return false
		}
		starts = starts || m.Effect == effect.Starting
	}
	return len(n.Matches) >= 20 || starts && n.Last.Sub(n.First) > process.MaxStorageOpenDelay
}
