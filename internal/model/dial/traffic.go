package dial

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/clock"
	"zlog/internal/model/connection"
)

// Traffic returns the dials and the router links of each log, by which package clock compares the logs.
func (lines *Lines) Traffic() []*clock.Traffic {
	if len(lines.orderedLogs) < 2 {
		return nil
	}

	all := make([]*clock.Traffic, len(lines.orderedLogs))
	panics.Each(len(all), len(all), func() func(int) {
		return func(i int) {
			l := lines.orderedLogs[i]
			all[i] = &clock.Traffic{
				Log: &l.node.Log, IsRouter: l.steps[dialstep.Ingress] || l.steps[dialstep.Egress],
				Events: l.eventsWithIDs(), Dials: l.latestDials(),
			}
		}
	})
	return all
}

// eventsWithIDs returns the lines of l about circuits, and about the router links that were established.
func (l *processLog) eventsWithIDs() (events []clock.Event) {
	latest := map[uint64]time.Time{} // in a replayed log, an ID can recur
	for _, o := range l.observations {
		latest[o.circuit] = o.time
	}
	for _, o := range l.observations {
		if o.circuit != 0 && latest[o.circuit].Sub(o.time) < time.Hour {
			events = append(events, clock.Event{ID: o.circuitName(), At: o.time, IsExact: o.ok})
		}
	}

	for _, e := range l.connections.Events() {
		// A controller may learn of a link long after it was established.
		linkEstablished := e.Kind == diagnosis.RouterLink && e.State == connection.Up
		if linkEstablished && e.Instance != "" && e.Iteration != "" {
			events = append(events, clock.Event{ID: e.Instance + " " + e.Iteration, At: e.Time, IsExact: true})
		}
	}
	return events
}

// latestDials returns the latest lines of l about single dials, the last one first.
func (l *processLog) latestDials() (dials []clock.Dial) {
	for _, o := range slices.Backward(l.observations[max(0, len(l.observations)-clock.MaxDials):]) {
		if !o.time.IsZero() && !o.folded {
			dials = append(dials, clock.Dial{At: o.time, Step: o.loggedBy, Subjects: o.subjects()})
		}
	}
	return dials
}

// subjects returns what o can have in common with a line in another log about the same dial.
func (o *observation) subjects() (subjects []clock.Subject) {
	add := func(key string, weight int) { subjects = append(subjects, clock.Subject{Key: key, Weight: weight}) }
	if conn := o.capture(capture.Conn); o.circuit != 0 {
		add(o.circuitName(), clock.ByCircuit)
	} else if conn != "" && (o.reason != dialreason.Unanswered || o.service == "") {
		add("connection "+conn, clock.ByConnection)
	}

	reachedHost := o.loggedBy == dialstep.Host || o.loggedBy == dialstep.Egress && o.ok
	if o.service != "" && reachedHost { // a host logs no circuit
		add("service "+o.service, clock.ByService)
		add("hosted", clock.ByService) // the router may know only the ID of the service, and the host only its name
	}

	failedWithoutCircuit := o.circuit == 0 && o.reason != ""
	if failedWithoutCircuit && (o.loggedBy == dialstep.Controller || o.loggedBy == dialstep.Ingress) {
		add("failure "+o.reason+" "+o.service, clock.ByService)
	}
	return subjects
}

// circuitName returns the circuit of o as a key that cannot collide with the other subjects.
func (o *observation) circuitName() string { return "circuit " + strconv.FormatUint(o.circuit, 16) }
