package history

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/rules"
)

// maxRedialPause allows for the backoff between two attempts to connect.
const maxRedialPause = event.Related / 2

// FailuresAfterSetBack returns the failed attempts with which the log of a node ends, if its times went back and have
// not caught up. The lines that are dated after them were written before, or by another process, and show no recovery.
func (hist *History) FailuresAfterSetBack(name string, set *rules.Set) []*event.Match {
	n := hist.Node(name)
	if n == nil {
		return nil
	}
	end := pieceAfterSetBack(n)
	if end == nil {
		return nil
	}

	connected := 0
	for _, e := range n.ConnectionEvents {
		if e.Source == end.Source && e.State == connection.Up {
			connected = max(connected, e.Line)
		}
	}

	lines := n.MatchesBetween(end.First.Add(-n.Offset), end.Last.Add(-n.Offset))
	failures := generic.Filter(lines, func(m *event.Match) bool {
		sig := set.Signature(m.Signature)
		if sig == nil || m.Source != end.Source || m.Line < end.FirstLine {
			return false
		}
		if sig.LoggedBy != "" {
			return sig.LoggedBy == rules.Dialer && m.Line > connected
		}
		return sig.Operation != "" && sig.Severity != diagnosis.Info
	})
	isRecent := func(m *event.Match) bool { return end.Last.Sub(m.LastLoggedAt) <= maxRedialPause }
	if !slices.ContainsFunc(failures, isRecent) {
		return nil
	}
	return failures
}

// PrecedeSetBack reports whether the log of some lines goes on below all of them, with earlier times. That may be the
// same process after a step of its clock, or another process.
func (hist *History) PrecedeSetBack(lines []*event.Match) bool {
	if len(lines) == 0 || hist.Node(lines[0].Node) == nil {
		return false
	}
	end := pieceAfterSetBack(hist.Node(lines[0].Node))
	return end != nil &&
		generic.Every(lines, func(m *event.Match) bool { return m.Source == end.Source && m.Line < end.FirstLine })
}

// pieceAfterSetBack returns the piece that ends the log of n although others are dated later, or nil. A piece that
// another continues is no such end, as when rotated files were joined in the wrong order.
func pieceAfterSetBack(n *nodes.Node) *streams.Piece {
	all := n.Pieces()
	for _, p := range slices.Backward(all) {
		stepsBack := p.Cut != nil && !p.Cut.Returns && p.Cut.From.Sub(p.Cut.To) > event.Nearby
		if !stepsBack && p.Step == nil { // Step also covers the start of a rotated file
			continue
		}

		continuesIt := func(next *streams.Piece) bool {
			isCutFromIt := next.Source == p.Source && next.Cut != nil && next.Cut.After == p.Stream.ID
			pause := next.First.Sub(p.Last)
			beginsAtItsEnd := pause >= -streams.Jitter && pause <= event.Related
			return next != p && (isCutFromIt || beginsAtItsEnd)
		}
		isBehind := n.Last.Add(n.Offset).Sub(p.Last) > event.Nearby
		if isBehind && !p.Repeat && !slices.ContainsFunc(all, continuesIt) {
			return p
		}
		return nil
	}
	return nil
}
