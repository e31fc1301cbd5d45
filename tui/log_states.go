package tui

import (
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/diagnosis"
)

// toggleStates shows or hides the columns with the nodes' states.
func (l *logPage) toggleStates(m *Model) tea.Cmd {
	switch lanes := len(m.answer.lanes); {
	case l.showStates:
		l.showStates = false
	case lanes < 2:
		return m.notifyError("state columns need at least two nodes")
	case lanes > maxGutterLanes(m.w):
		return m.notifyError("there is no room for a column per node; press 3 to see their states")
	default:
		l.showStates = true
	}
	return nil
}

// stateColumns returns the lanes that have a column in rows of w cells.
func (l *logPage) stateColumns(m *Model, w int) []rankedLane {
	lanes := m.answer.lanes
	if !l.showStates || len(lanes) < 2 || len(lanes) > maxGutterLanes(w) {
		return nil
	}
	return lanes
}

// stateLegend returns the lines that name the state columns and their symbols, or nil if there are no columns.
func (l *logPage) stateLegend(m *Model, w int) []string {
	var nodes []string
	for _, lane := range l.stateColumns(m, w) {
		nodes = append(nodes, sanitize(lane.Node))
	}
	if len(nodes) == 0 {
		return nil
	}

	var meanings []string
	for _, s := range []struct {
		state   diagnosis.LaneState
		meaning string
	}{
		{diagnosis.LaneLeader, "leader"},
		{diagnosis.LaneUp, "running"},
		{laneCut, "degraded"},
		{diagnosis.LaneSeeking, "no leader"},
		{diagnosis.LaneDown, "down"},
	} {
		symbol := m.styles.stateStyle(s.state)(m.symbols.verticalState(s.state))
		meanings = append(meanings, symbol+" "+s.meaning)
	}

	columns := m.styles.accent.Render("columns ") + strings.Join(nodes, ", ")
	legend := strings.Join(meanings, "  ")
	if width(columns+"   "+legend) <= w {
		return []string{columns + "   " + legend}
	}
	return []string{truncate(columns, w), truncate(strings.Repeat(" ", len("columns "))+legend, w)}
}

// maxGutterLanes returns how many lanes leave enough of a row of w cells for the message.
func maxGutterLanes(w int) int {
	switch {
	case w >= 100:
		return 5
	case w >= 72:
		return 3
	}
	return 0
}

// laneGutter renders one symbol per node for its state at the given time, so that two leaders appear side by side. The
// column of the node that logged the record shows the level symbol instead.
func (m *Model) laneGutter(lanes []rankedLane, node string, at time.Time, level string,
	style func(...string) string) string {
	if end := m.result.Timeline.To.Time; at.After(end) { // the record is newer than the result
		at = end
	}
	found := false
	p := stateWriter{m: m}
	for i := range lanes {
		if lanes[i].Node == node {
			p.writeStyled(style(level) + " ")
			found = true
			continue
		}
		state := laneStateBetween(lanes[i].Lane, at, at)
		p.writeState(state, m.symbols.verticalState(state)+" ")
	}
	if !found { // the node has no lane or is in another cluster
		p.writeStyled(style(level) + " ")
	} else if len(lanes) < len(m.result.Timeline.Lanes) {
		p.writeStyled("  ")
	}
	return p.String()
}
