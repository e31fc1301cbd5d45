package tui

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
)

// The states of a service's lane, as they are labeled.
const (
	dialsWork     diagnosis.LaneState = "dials work"
	someDialsFail diagnosis.LaneState = "some fail"
	dialsFail     diagnosis.LaneState = "dials fail"
)

// A serviceLane holds the periods in which the dials of a service worked or failed.
type serviceLane struct {
	name string
	runs []diagnosis.DialRun
}

// failingServices returns a lane for each service whose dials fail in the incident that root leads, which may be nil.
func (m *Model) failingServices(root *chainLink) (lanes []serviceLane) {
	if root == nil || m.latest.Dials == nil {
		return nil
	}
	var names []string
	if dial := root.incident.Finding.Dial; dial != nil {
		names = append([]string{dial.Service}, dial.Services...)
	}
	if impact := root.incident.Finding.Impact; impact != nil {
		names = append(names, impact.Services...)
	}
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			continue
		}
		runs := m.latest.Dials(&diagnosis.Subject{Kind: diagnosis.ServiceKind, Name: name})
		if slices.ContainsFunc(runs, func(run diagnosis.DialRun) bool { return run.Failed }) {
			lanes = append(lanes, serviceLane{name, runs})
		}
	}
	return lanes
}

// stateBetween returns the worst state of the service between from and to, or "" if the logs show none.
func (l serviceLane) stateBetween(from, to time.Time) (worst diagnosis.LaneState) {
	for _, run := range l.runs {
		if run.From.After(to) || run.To.Before(from) {
			continue
		}
		if state := stateOfRun(run); statePriority[state] > statePriority[worst] {
			worst = state
		}
	}
	return worst
}

func stateOfRun(run diagnosis.DialRun) diagnosis.LaneState {
	switch {
	case !run.Failed:
		return dialsWork
	case run.Succeeded > 0:
		return someDialsFail
	}
	return dialsFail
}
