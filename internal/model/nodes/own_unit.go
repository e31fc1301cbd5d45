package nodes

import (
	"slices"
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
	kind := n.unitKind()
	namesUnit := func(m *event.Match) bool { return m.Capture(capture.Unit) != "" }
	if kind == diagnosis.UnknownKind || !slices.ContainsFunc(n.Matches, namesUnit) {
		return n.Matches
	}

	launchers, lastStartup := n.unitsOfStartups()
	lastRecord := n.lastRecord()
	return generic.Filter(n.Matches, func(m *event.Match) bool {
		unit := unitOf(m)
		of, isKnown := packagedUnits[unit]
		switch {
		case unit == "":
			return true
		case isKnown:
			return of == kind
		case m.LoggedAt.After(lastStartup) && lastRecord.Sub(m.LastLoggedAt) > event.Simultaneous:
			return false // the process logs on
		case launchers[unit]:
			return true
		}
		// The unit may be any. A stop, or a status with which OpenZiti's programs do not exit, is likelier a job's.
		return m.Effect != "" && m.Capture(capture.OtherStatus) == ""
	})
}

// unitKind returns the kind of the program that n runs. The lines of a quiet program may all be those of an SDK, so its
// executable then decides.
func (n *Node) unitKind() diagnosis.Kind {
	kind := n.Kind()
	for _, p := range n.Pieces() {
		if of, isKnown := packagedUnits[p.Process]; isKnown && kind == diagnosis.Client {
			return of
		}
	}
	return kind
}

// IsAboutOtherUnit reports whether m is a supervisor's line about a unit that is not that of n.
func (n *Node) IsAboutOtherUnit(m *event.Match) bool {
	unit := unitOf(m)
	return unit != "" && !slices.ContainsFunc(n.ownMatches, func(own *event.Match) bool { return unitOf(own) == unit })
}

// namesOtherProgram reports whether all units in a supervisor's lines are the packaged ones of another kind than p's.
func namesOtherProgram(lines []*event.Match, p *Node) bool {
	named := generic.Filter(lines, func(m *event.Match) bool { return unitOf(m) != "" })
	kind := p.unitKind()
	isCertain := kind != diagnosis.UnknownKind && kind != diagnosis.Client
	return len(named) > 0 && isCertain && generic.Every(named, func(m *event.Match) bool {
		of, isKnown := packagedUnits[unitOf(m)]
		return isKnown && of != kind
	})
}

// unitsOfStartups returns each unit that systemd started just before a startup of n, unless it then started another
// too, as it does at a boot. It also returns when the last startup was logged.
func (n *Node) unitsOfStartups() (units map[string]bool, last time.Time) {
	units = map[string]bool{}
	isStart := func(m *event.Match) bool { return m.Effect == effect.ServiceStarted }
	for _, m := range n.Matches {
		if !effect.IsStartup(m.Effect) {
			continue
		}

		last = event.Later(last, m.LastLoggedAt)
		starts := generic.Filter(n.MatchesBetween(m.At.Add(-process.MaxStorageOpenDelay), m.At), isStart)
		if names := slices.Compact(generic.Map(starts, unitOf)); len(names) == 1 {
			units[names[0]] = true
		}
	}
	return units, last
}

// unitOf returns the unit that a line of systemd is about, or "".
func unitOf(m *event.Match) string { return diagnosis.AsUnitName(m.Capture(capture.Unit)) }
