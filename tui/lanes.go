package tui

import (
	"strings"
	"time"

	"zlog/internal/diagnosis"
)

// state returns the symbol for a lane state or node role.
func (g *signs) state(s string) string {
	switch s {
	case "leader":
		return g.leader
	case "follower", "up", "running":
		return g.follower
	case "cut":
		return g.cut
	case "candidate", "waiting", "starting", "seeking":
		return g.candidate
	case "stopped", "gone", "down":
		return g.down
	case "unseen", "":
		return g.silent
	}
	return g.running
}

func (s *styles) state(state string) func(...string) string {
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
var worst = map[string]int{"down": 5, "seeking": 4, "cut": 3, "leader": 2, "up": 1}

// laneStateBetween returns the highest-priority state of lane l between from and to.
func laneIn(l *diagnosis.Lane, from, to time.Time) string {
	best := ""
	for i := range l.Spans {
		s := &l.Spans[i]
		if s.From.After(to) {
			break
		}
		if !s.To.Before(from) && (worst[s.State] > worst[best] || best == "") {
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
type painted struct {
	m        *Model
	b        strings.Builder
	run, now string
}

func (p *painted) state(state, sign string) {
	if state != p.now {
		p.text("")
		p.now = state
	}
	p.run += sign
}

// writeStyled flushes the pending run and appends s, which is already styled.
func (p *painted) text(s string) {
	if p.run != "" {
		p.b.WriteString(p.m.st.state(p.now)(p.run))
		p.run = ""
	}
	p.b.WriteString(s)
}

// String returns the rendered row.
func (p *painted) String() string {
	p.text("")
	return p.b.String()
}
