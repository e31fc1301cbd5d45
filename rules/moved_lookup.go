package rules

import (
	"slices"

	"zlog/internal/data/event"
)

// MovesFrom returns the moves from the IDs that isWanted accepts.
func (s *Set) MovesFrom(isWanted func(id string) bool) (moves []*Move) {
	for i := range s.moves {
		if mv := &s.moves[i]; slices.ContainsFunc(s.AllIDs(mv.From), isWanted) {
			moves = append(moves, mv)
		}
	}
	return moves
}

// HasMoved reports whether a released version reported the line of m under mv.From.
func (mv *Move) HasMoved(m *event.Match) bool {
	return mv.Was == "" && mv.To == m.Signature && mv.covers(m.Text)
}
