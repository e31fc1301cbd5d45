package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// isStillDown reports whether the process of f, or a control channel of it, is down at the end of the logs. Not every
// failed attempt names its controller, so the reconnect to one controller seems to end the failures toward all.
func (n *network) isStillDown(f *finding.Failure) bool {
	if f.LastOccurrence().Status != diagnosis.Resolved {
		return f.Of.Process.Condition == subject.Failing
	}
	return !f.Own && f.Layer == diagnosis.ControlLayer &&
		slices.ContainsFunc(f.Observers.Names(), n.hasLostControlChannel)
}

// hasLostControlChannel reports whether a control channel of a node is down at the end of the logs.
func (n *network) hasLostControlChannel(name string) bool {
	channels := status.ControlChannels(n.History, name)
	return len(status.OfAll(n.History, channels, time.Time{}).Failing) > 0
}

// lackOfTerminator returns the sign that a service of g has had no terminator since its dials failed in g, if any.
func (n *network) lackOfTerminator(g *group) subject.Sign {
	for _, name := range g.Services.Names() {
		lack := n.Dials.LackOfTerminator(name)
		if lack.Line != nil && n.Dials.Tally(name, g.start, g.last).Failed > 0 &&
			n.Dials.RecoveryOf(name, g.start, g.last).At.IsZero() {
			return lack
		}
	}
	return subject.Sign{}
}

// unrecoveredDial returns the last failed dial of an incident whose service is failing at the end of the logs, or the
// zero time. If the service failed again later, that dial belongs to another incident.
func (n *network) unrecoveredDial(g *group) (last time.Time) {
	for _, name := range g.Services.Names() {
		state := status.Of(n.History, status.Service{Name: name}, g.start)
		if state.Condition == subject.Failing && state.Line.LastAt.Sub(g.last) <= event.Simultaneous {
			last = event.Later(last, state.Line.LastAt)
		}
	}
	return last
}

// awaitsDials reports whether a service of g has a pending dial that is going better than the failed ones did, and none
// is simply failing.
func (n *network) awaitsDials(g *group) bool {
	if n.History.End().Sub(g.last) > event.Related { // no dial is pending for that long
		return false
	}

	var services []status.Service
	for _, name := range g.Services.Names() {
		services = append(services, status.Service{Name: name})
	}
	doubt := status.DoubtAbout(n.History, services, g.start)
	return doubt != nil && doubt.IsPending
}

// membersReunited returns the last failure of an incident in which controllers briefly failed to reach each other, if
// all of them have worked since, or else the zero time. A dial to a former address can time out after the reconnect.
func (n *network) membersReunited(g *group) time.Time {
	lead := g.Lead()
	if lead.Layer != diagnosis.RaftLayer || !lead.Of.Retried || lead.Of.ProvisionalAt.IsZero() {
		return time.Time{}
	}

	var members []status.Subject
	for _, name := range slices.Concat(lead.Observers.Names(), lead.Targets.Names()) {
		members = append(members, status.Member{Name: name})
	}

	if len(lead.Targets) == 0 || !status.OfAll(n.History, members, g.last).AllWork() {
		return time.Time{}
	}
	return g.last
}
