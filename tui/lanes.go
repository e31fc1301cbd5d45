package tui

import (
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
)

// stateSymbol returns the symbol for a lane state or node role.
func (sym *symbols) stateSymbol(s string) string {
	switch s {
	case "leader":
		return sym.leader
	case "follower", "up", "running", "starting", dialsWork:
		return sym.follower
	case "cut", someDialsFail:
		return sym.disconnected
	case "candidate", "waiting", "seeking":
		return sym.candidate
	case "stopped", "gone", "down", dialsFail:
		return sym.down
	case "unseen", "":
		return sym.silent
	}
	return sym.running
}

func (s *styles) stateStyle(state string) func(...string) string {
	switch state {
	case "leader", dialsWork:
		return s.good.Render
	case "candidate", "waiting", "starting", "seeking", "cut", someDialsFail:
		return s.warning.Render
	case "stopped", "gone", "down", "incident", dialsFail:
		return s.failure.Render
	case "follower", "up", "running":
		return s.accent.Render
	}
	return s.dim.Render
}

// statePriority ranks the states that share a column, so that an outage narrower than a column is still visible.
var statePriority = map[string]int{
	"down": 5, "seeking": 4, "cut": 3, "leader": 2, "up": 1,
	dialsFail: 5, someDialsFail: 3, dialsWork: 1,
}

// laneStateBetween returns the highest-priority state of lane l between from and to.
func laneStateBetween(l *diagnosis.Lane, from, to time.Time) string {
	best := ""
	for i := range l.Spans {
		s := &l.Spans[i]
		if s.From.After(to) {
			break
		}
		if !s.To.Before(from) && (statePriority[s.State] > statePriority[best] || best == "") {
			if s.State != "leader" && s.State != "up" && s.From.Equal(to) { // it belongs to the next column
				continue
			}
			best = s.State
		}
	}
	if best == "up" {
		for _, d := range l.Links {
			if d.From.Before(to) && !d.To.Before(from) {
				return "cut"
			}
		}
	}
	return best
}

// stateWriter builds a row of state symbols. It styles each run of equal states once, because styling is slow.
type stateWriter struct {
	m                     *Model
	b                     strings.Builder
	pending, pendingState string
}

func (w *stateWriter) writeState(state, sign string) {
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
