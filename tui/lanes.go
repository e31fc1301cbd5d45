package tui

import (
	"strings"
	"time"

	"zlog/internal/diagnosis"
)

// stateSymbol returns the symbol for a lane state or node role.
func (g *symbols) stateSymbol(s string) string {
	switch s {
	case "leader":
		return g.leader
	case "follower", "up", "running":
		return g.follower
	case "cut":
		return g.disconnected
	case "candidate", "waiting", "starting", "seeking":
		return g.candidate
	case "stopped", "gone", "down":
		return g.down
	case "unseen", "":
		return g.silent
	}
	return g.running
}

func (s *styles) stateStyle(state string) func(...string) string {
	switch state {
	case "leader":
		return s.good.Render
	case "candidate", "waiting", "starting", "seeking", "cut":
		return s.warning.Render
	case "stopped", "gone", "down", "incident":
		return s.failure.Render
	case "follower", "up", "running":
		return s.accent.Render
	}
	return s.dim.Render
}

// statePriority ranks the states that share a column, so that an outage narrower than a column is still visible.
var statePriority = map[string]int{"down": 5, "seeking": 4, "cut": 3, "leader": 2, "up": 1}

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

func (p *stateWriter) writeState(state, sign string) {
	if state != p.pendingState {
		p.writeStyled("")
		p.pendingState = state
	}
	p.pending += sign
}

// writeStyled flushes the pending run and appends s, which is already styled.
func (p *stateWriter) writeStyled(s string) {
	if p.pending != "" {
		p.b.WriteString(p.m.styles.stateStyle(p.pendingState)(p.pending))
		p.pending = ""
	}
	p.b.WriteString(s)
}

// String returns the rendered row.
func (p *stateWriter) String() string {
	p.writeStyled("")
	return p.b.String()
}
