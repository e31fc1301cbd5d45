package plan

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/model/history"
)

// detectUnits records the systemd unit of each node whose journal shows one. Of several, that of its last exit counts.
func (a *stepAdapter) detectUnits(history *history.History) {
	for _, n := range history.Nodes {
		units := n.Units()
		for _, l := range slices.Backward(n.Lifetimes) {
			if exit := l.ExitReport(); exit != nil && len(units) > 1 {
				units = generic.Filter(units, func(u string) bool { return strings.Contains(exit.Text, u+".service") })
			}
		}
		if len(units) == 1 {
			a.installations[n.Name] = a.installations[n.Name].WithUnit(units[0], n.Kind())
		}
	}
}
