package tui

import (
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
)

// The states that the TUI adds to those of the timeline.
const (
	laneCut      diagnosis.LaneState = "cut" // the node is running, but a connection is down
	laneIncident diagnosis.LaneState = "incident"
)

// The values of diagnosis.NodeState.Role that are drawn like the states of a lane. A leader has diagnosis.LaneLeader.
const (
	roleStarting  diagnosis.LaneState = "starting"
	roleWaiting   diagnosis.LaneState = "waiting"
	roleCandidate diagnosis.LaneState = "candidate"
	roleFollower  diagnosis.LaneState = "follower"
	roleRunning   diagnosis.LaneState = "running"
	roleStopped   diagnosis.LaneState = "stopped"
	roleGone      diagnosis.LaneState = "gone"
)

// stateSymbol returns the symbol for a lane state or node role.
func (sym *symbols) stateSymbol(s diagnosis.LaneState) string {
	switch s {
	case diagnosis.LaneLeader:
		return sym.leader
	case roleFollower, diagnosis.LaneUp, roleRunning, roleStarting, dialsWork:
		return sym.follower
	case laneCut, someDialsFail:
		return sym.disconnected
	case roleCandidate, roleWaiting, diagnosis.LaneSeeking:
		return sym.candidate
	case roleStopped, roleGone, diagnosis.LaneDown, dialsFail:
		return sym.down
	case diagnosis.LaneUnseen, "":
		return sym.silent
	}
	return sym.running
}

func (s *styles) stateStyle(state diagnosis.LaneState) func(...string) string {
	switch state {
	case diagnosis.LaneLeader, dialsWork:
		return s.good.Render
	case roleCandidate, roleWaiting, roleStarting, diagnosis.LaneSeeking, laneCut, someDialsFail:
		return s.warning.Render
	case roleStopped, roleGone, diagnosis.LaneDown, laneIncident, dialsFail:
		return s.failure.Render
	case roleFollower, diagnosis.LaneUp, roleRunning:
		return s.accent.Render
	}
	return s.dim.Render
}

// statePriority ranks the states that share a column, so that an outage narrower than a column is still visible.
var statePriority = map[diagnosis.LaneState]int{
	diagnosis.LaneDown: 5, diagnosis.LaneSeeking: 4, laneCut: 3, diagnosis.LaneLeader: 2, diagnosis.LaneUp: 1,
	dialsFail: 5, someDialsFail: 3, dialsWork: 1,
}

// laneStateBetween returns the highest-priority state of lane l between from and to.
func laneStateBetween(l *diagnosis.Lane, from, to time.Time) diagnosis.LaneState {
	var best diagnosis.LaneState
	for i := range l.Spans {
		s := &l.Spans[i]
		if s.From.After(to) {
			break
		}
		if !s.To.Before(from) && (statePriority[s.State] > statePriority[best] || best == "") {
			isRunning := s.State == diagnosis.LaneLeader || s.State == diagnosis.LaneUp
			if !isRunning && s.From.Equal(to) { // it belongs to the next column
				continue
			}
			best = s.State
		}
	}
	if best == diagnosis.LaneUp {
		for _, d := range l.Links {
			if d.From.Before(to) && !d.To.Before(from) {
				return laneCut
			}
		}
	}
	return best
}

// stateWriter builds a row of state symbols. It styles each run of equal states once, because styling is slow.
type stateWriter struct {
	m            *Model
	b            strings.Builder
	pending      string
	pendingState diagnosis.LaneState
}

func (w *stateWriter) writeState(state diagnosis.LaneState, sign string) {
	if state != w.pendingState {
		w.writeStyled("")
		w.pendingState = state
	}
	w.pending += sign
}

// writeStyled flushes the pending run and appends s, which is already styled.
func (w *stateWriter) writeStyled(s string) {
	if w.pending != "" {
		w.b.WriteString(w.m.styles.stateStyle(w.pendingState)(w.pending))
		w.pending = ""
	}
	w.b.WriteString(s)
}

// String returns the rendered row.
func (w *stateWriter) String() string {
	w.writeStyled("")
	return w.b.String()
}
