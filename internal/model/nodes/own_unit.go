package nodes

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/process"
)

// packagedUnits are the systemd units of OpenZiti's packages that keep running. The console is no kind of node.
var packagedUnits = map[string]diagnosis.Kind{
	"ziti-controller": diagnosis.Controller, "ziti-router": diagnosis.Router, "ziti-edge-tunnel": diagnosis.Tunneler,
	"ziti-console": diagnosis.UnknownKind,
}

// withoutOtherUnits returns the matches of n, apart from systemd's starts, stops and exits of other units. A host's
// first program gets the lines about every unit that has no log of its own, such as the console or a backup job.
func (n *Node) withoutOtherUnits() []*event.Match {
	kind := n.Kind()
	namesUnit := func(m *event.Match) bool { return m.Capture(capture.Unit) != "" }
	if kind == diagnosis.UnknownKind || !slices.ContainsFunc(n.Matches, namesUnit) {
		return n.Matches
	}

	launchers, lastStartup := n.unitsOfStartups(kind)
	lastRecord := n.lastRecord()
	return generic.Filter(n.Matches, func(m *event.Match) bool {
		unit := unitOf(m)
		if of, isPackaged := packagedUnits[unit]; isPackaged {
			return of == kind
		}
		if unit == "" || launchers[unit] {
			return true
		}

		// The unit may be any. Its stop shows nothing, and neither does an exit after which the process logs on.
		logsOn := m.LoggedAt.After(lastStartup) && lastRecord.Sub(m.LastLoggedAt) > event.Simultaneous
		return m.Effect != "" && !logsOn
	})
}

// unitsOfStartups returns the units that systemd started just before a startup of n, unless it then also started the
// packaged unit. It also returns when the last startup was logged.
func (n *Node) unitsOfStartups(kind diagnosis.Kind) (units map[string]bool, last time.Time) {
	units = map[string]bool{}
	isPackaged := func(m *event.Match) bool { return packagedUnits[unitOf(m)] == kind }
	isStart := func(m *event.Match) bool { return m.Effect == effect.ServiceStarted }
	for _, m := range n.Matches {
		if !effect.IsStartup(m.Effect) {
			continue
		}

		last = event.Later(last, m.LastLoggedAt)
		starts := generic.Filter(n.MatchesBetween(m.At.Add(-process.MaxStorageOpenDelay), m.At), isStart)
		if !slices.ContainsFunc(starts, isPackaged) {
			for _, start := range starts {
				units[unitOf(start)] = true
			}
		}
	}
	return units, last
}

// unitOf returns the unit that a line of systemd is about, or "". Before systemd 250 some lines have only its
// description, such as "Ziti Edge Tunnel".
func unitOf(m *event.Match) string {
	return strings.ToLower(strings.ReplaceAll(m.Capture(capture.Unit), " ", "-"))
}
