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
)

// packagedUnits are the systemd units of OpenZiti's packages that keep running.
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

	var lastStartup time.Time
	hasPackagedUnit := false
	for _, m := range n.Matches {
		hasPackagedUnit = hasPackagedUnit || packagedUnits[m.Capture(capture.Unit)] == kind
		if effect.IsStartup(m.Effect) {
			lastStartup = event.Later(lastStartup, m.LastLoggedAt)
		}
	}

	lastRecord := n.lastRecord()
	return generic.Filter(n.Matches, func(m *event.Match) bool {
		unit := m.Capture(capture.Unit)
		of, isPackaged := packagedUnits[unit]
		switch {
		case unit == "":
			return true
		case isPackaged, hasPackagedUnit:
			return of == kind
		case slices.ContainsFunc(kindWords[kind], func(word string) bool { return strings.Contains(unit, word) }):
			return true
		}
		// The name says nothing, but a process that logs on without a new startup has not exited.
		return m.LoggedAt.Before(lastStartup) || lastRecord.Sub(m.LastLoggedAt) <= event.Simultaneous
	})
}
