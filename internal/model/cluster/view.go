package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
)

// View is the part of a History that rules are evaluated against.
type View struct {
	Matches []*event.Match
	Facts   []*event.Match
	Nodes   []diagnosis.Node
}

// View returns the matches, facts and nodes for rule evaluation.
func (hist *History) View() View {
	v := View{Matches: hist.Matches, Facts: hist.Facts, Nodes: make([]diagnosis.Node, 0, len(hist.Nodes))}
	if len(hist.parts) > 0 {
		for _, p := range hist.parts {
			for _, n := range p.View().Nodes {
				n.Cluster = p.Name
				v.Nodes = append(v.Nodes, n)
			}
		}
		return v
	}
	for _, n := range hist.Nodes {
		starts := 0
		for _, r := range n.Lifetimes {
			if r.Failed {
				starts += r.End.Count
			} else if r.Start != nil || !n.HasController && r.FirstLine != nil {
				starts++
			}
		}
		v.Nodes = append(v.Nodes, diagnosis.Node{
			Name:          n.Name,
			ID:            n.ID,
			Address:       n.Address,
			Version:       n.LastVersion(),
			ClusterID:     n.ClusterID,
			Starts:        starts,
			LastState:     n.State,
			ClockOffsetMS: n.Offset.Milliseconds(),
			Kind:          n.Kind(),
			Clock:         hist.clockNote(n),
			Sources:       n.Sources,
		})
	}
	return v
}

// Kind returns the type of process that wrote a node's log, from the log format or, failing that, from its events.
func (n *Node) Kind() diagnosis.Kind {
	// Each of these embeds the next, of which alone a short piece may have lines.
	for _, kind := range []diagnosis.Kind{
		diagnosis.Controller, diagnosis.Router, diagnosis.Tunneler, diagnosis.Client, diagnosis.UnknownKind,
	} {
		if slices.ContainsFunc(n.pieces(), func(p *streams.Piece) bool { return p.Kind == kind }) {
			return kind
		}
	}
	if n.IsController() || n.IsActiveController() {
		return diagnosis.Controller
	}
	return diagnosis.UnknownKind
}

// LastVersion returns the OpenZiti version in a controller's last startup line or, failing that, the last one that the
// node logged elsewhere, or "".
func (n *Node) LastVersion() string {
	if n.Version != "" {
		return n.Version
	}
	for _, m := range slices.Backward(n.Matches) {
		if v := m.Capture("release"); v != "" {
			return v
		}
		if v := m.Capture("local"); v != "" && m.Effect == effect.ReadOnly {
			return v
		}
	}
	for _, p := range slices.Backward(n.pieces()) {
		if p.Version != "" {
			return p.Version
		}
	}
	return ""
}

// clockNote describes how a node's clock compares with those of the other nodes.
func (hist *History) clockNote(n *Node) string {
	off := n.Offset.Abs()
	pairs := n.Pairs + n.dialPairs
	offset := n.Offset.Round(100 * time.Millisecond)
	shared := textutil.Count(pairs, "shared event", "shared events")
	switch {
	case len(hist.Nodes) < 2:
		return "no other node to compare with"
	case pairs == 0 && off != 0:
		return fmt.Sprintf("assumed to be off by %s, as in later lines or another process with its ID",
			offset)
	case pairs == 0:
		return "not compared: no events shared with another node, so timestamps are used as logged"
	case off == 0:
		return "in sync within 1s, based on " + shared
	case distanceFromTimeZone(off) <= 2*time.Second && off > 10*time.Minute:
		return fmt.Sprintf("off by %s, probably a different time zone, based on %s",
			n.Offset.Round(time.Second), shared)
	}
	return fmt.Sprintf("off by %s, based on %s", offset, shared)
}

// IncompleteLogReason explains why a node's log may lack lines between from and to, or returns "" if it is complete. An
// empty node name means any node, and a zero time means no bound.
func (hist *History) IncompleteLogReason(node string, from, to time.Time) string {
	if node == "" {
		for _, n := range hist.Nodes {
			if why := cmp.Or(n.droppedLinesReason(from, to), hist.sourceGapReason(n, from, to)); why != "" {
				return why
			}
		}
		return ""
	}
	n := hist.Node(node)
	if n == nil {
		return ""
	}
	if n.hasOnlyWarnings() {
		return "the log from " + n.Name + " has only warnings and errors"
	}
	return cmp.Or(n.droppedLinesReason(from, to), n.coverageReason(from, to), hist.sourceGapReason(n, from, to))
}

// droppedLinesReason describes the lines that the node's logger dropped between from and to, or returns "".
func (n *Node) droppedLinesReason(from, to time.Time) string {
	for _, m := range n.dropped {
		if overlapsPeriod(m.At.Add(-time.Minute), m.LastAt, from, to) {
			return n.Name + " dropped log lines at about " + event.TimeOfDay(m.At)
		}
	}
	return ""
}

// coverageReason describes how the node's log fails to cover the period between from and to, or returns "".
func (n *Node) coverageReason(from, to time.Time) string {
	if !from.IsZero() && from.Before(n.First) && n.startsMidProcess() {
		return "the log from " + n.Name + " starts at " + event.TimeOfDay(n.First) + ", after the process started"
	}
	last := n.LastLifetime()
	exitUnlogged := last != nil && (last.Exit == ExitLogEnd || last.Exit == ExitSilent)
	if !to.IsZero() && to.After(n.Last) && exitUnlogged {
		return fmt.Sprintf("the log from %s ends at %s, %s too early",
			n.Name, event.TimeOfDay(n.Last), FormatParsableDuration(to.Sub(n.Last)))
	}
	for _, g := range n.Gaps {
		if g.Kind == GapHole && overlapsPeriod(g.From, g.To, from, to) {
			return "the log from " + n.Name + " has a gap from " + event.TimeOfDay(g.From) +
				" to " + event.TimeOfDay(g.To)
		}
	}
	return ""
}

// sourceGapReason describes a gap that was found while reading one of the node's sources, or returns "".
func (hist *History) sourceGapReason(n *Node, from, to time.Time) string {
	for _, st := range n.streams {
		src := hist.index.sources[st.key.Source]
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
func (n *Node) startsMidProcess() bool {
	if len(n.Lifetimes) == 0 {
		return false
	}
	first := n.Lifetimes[0]
	return first.Start == nil && first.Blank == nil && !first.Failed
}

// lacksRaftLog reports whether a controller opened its Raft storage but its log has no Raft messages.
func (n *Node) lacksRaftLog() bool {
	opened := false
	for _, m := range n.Significant {
		switch m.Effect {
		case effect.StorageOpened:
			opened = true
		case effect.Configured, effect.Blank, effect.BecameFollower, effect.BecameLeader, effect.BecameCandidate,
			effect.LostLeader, effect.StartFailed, effect.Panicked:
			return false
		}
	}
	return opened && n.Last.Sub(n.First) > maxStorageOpenDelay
}

// hasOnlyWarnings reports whether a node's log appears to be filtered to warnings and errors, in which case a missing
// info line proves nothing. A process that starts and keeps running always logs at info level.
func (n *Node) hasOnlyWarnings() bool {
	starts := false
	for _, m := range n.Matches {
		if m.Level != event.LevelUnknown && m.Level < event.LevelWarning {
			return false
		}
		starts = starts || m.Effect == effect.Starting
	}
	return len(n.Matches) >= 20 || starts && n.Last.Sub(n.First) > maxStorageOpenDelay
}
