package plan

import "zlog/internal/model/history"

// detectUnits records the systemd unit of each node whose journal shows exactly one.
func (a *stepAdapter) detectUnits(history *history.History) {
	for _, n := range history.Nodes {
		if units := n.Units(); len(units) == 1 {
			a.installations[n.Name] = a.installations[n.Name].WithUnit(units[0], n.Kind())
		}
	}
}
