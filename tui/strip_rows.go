package tui

import (
	"time"

	"zlog/internal/data/diagnosis"
)

// stripRows says what the time strip draws above the histogram.
type stripRows struct {
	services []serviceLane
	nodes    []rankedLane
	running  []string // the nodes that share one row, because their lanes would show only that they run
}

func (r stripRows) count() int { return len(r.services) + len(r.nodes) + min(len(r.running), 1) }

// laneRoom returns the number of rows that lanes can take at the current screen height.
func (m *Model) laneRoom() int {
	switch ranked := m.answer.lanes; {
	case m.h >= 45:
		return 9
	case m.h >= 28:
		return 5
	case m.h >= 24 && len(ranked) > 3 && ranked[3].part <= affectedClient:
		return 4
	case m.h >= 20:
		return 3
	case m.h >= 16:
		return 2
	}
	return 0
}

// chooseStripRows fills at most room rows with what is broken: the failing services, and then the involved nodes on
// which something happens between from and to. The nodes that only run get one row, if any is left.
func (m *Model) chooseStripRows(room int, from, to time.Time) stripRows {
	ranked, services := m.answer.lanes, m.answer.services
	if len(services) == 0 && len(ranked) <= room {
		return stripRows{nodes: ranked}
	}
	rows := stripRows{services: services[:min(len(services), (room+1)/3)]}
	exited := m.nodesThatExited(from, to)
	var eventful, steady []rankedLane
	for _, l := range ranked {
		switch {
		case laneStateBetween(l.Lane, from, to) == diagnosis.LaneUp && !exited[l.Node]:
			steady = append(steady, l)
		case l.part != unlogged && !m.isUninvolved(l.Node):
			eventful = append(eventful, l)
		}
	}
	rows.nodes = chooseLanes(eventful, room-rows.count())
	if rows.count() == room {
		return rows
	}
	if len(steady) == 1 {
		rows.nodes = append(rows.nodes, steady[0])
		return rows
	}
	for _, l := range steady {
		rows.running = append(rows.running, l.Node)
	}
	return rows
}

// nodesThatExited returns the nodes with an exit between from and to. A restart within one timestamp leaves no span.
func (m *Model) nodesThatExited(from, to time.Time) map[string]bool {
	exited := map[string]bool{}
	for i := range m.latest.Events {
		if e := &m.latest.Events[i]; e.Kind == diagnosis.ProcessExited && isBetween(e.Time.Time, from, to) {
			exited[e.Node] = true
		}
	}
	return exited
}

func isBetween(t, from, to time.Time) bool { return !t.Before(from) && !t.After(to) }
