package plan

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
)

// detectUnits records the systemd unit of each node whose journal shows exactly one.
func (a *stepAdapter) detectUnits(history *history.History) {
	for _, n := range history.Nodes {
		units := a.unitsInFields(n)
		if len(units) == 0 {
			units = a.unitsStartedWith(n)
		}

		if len(units) == 1 && !a.showsPackagedUnit(n) {
			a.installations[n.Name] = a.installations[n.Name].WithUnit(units[0], n.Kind())
		}
	}
}

// unitsInFields returns the units that the journal stored with the records of a node. It leaves out those that may run
// anything, such as cron.service.
func (a *stepAdapter) unitsInFields(n *nodes.Node) (units []string) {
	for _, p := range n.Pieces() {
		for _, unit := range p.Units {
			textutil.AppendUnique(&units, a.set.ZitiUnitIn(unit))
		}
	}
	return units
}

// unitsStartedWith returns the units that systemd started at the same time as the last process of a node. The journal
// of a whole host has other units too.
func (a *stepAdapter) unitsStartedWith(n *nodes.Node) (units []string) {
	run := n.LastLifetime()
	if run == nil || run.StartLine() == nil {
		return nil
	}

	for _, m := range n.Significant {
		if m.Effect == effect.ServiceStarted && m.LastAt.Sub(run.StartLine().At).Abs() <= event.Simultaneous {
			textutil.AppendUnique(&units, a.set.ZitiUnitIn(m.Text))
		}
	}
	return units
}

// showsPackagedUnit reports whether systemd also ran the packaged unit for the kind of a node. A finding may then be
// about either unit.
func (a *stepAdapter) showsPackagedUnit(n *nodes.Node) bool {
	packaged := a.set.UnitOf(n.Kind(), "")
	return slices.ContainsFunc(n.Significant, func(m *event.Match) bool {
		isFromSystemd := m.Effect == effect.ServiceStarted || m.Effect == effect.ServiceExited
		return isFromSystemd && a.set.ZitiUnitIn(m.Text) == packaged
	})
}
