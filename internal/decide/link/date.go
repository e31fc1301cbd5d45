package link

import (
	"slices"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/inventory"
	"zlog/rules"
)

// date sets the start, the end and the status of an incident. It starts with its first failure, and ends when any log
// shows or implies that all of them have stopped.
func (n *network) date(g *group) {
	g.From.Time, g.Last.Time = g.start, g.last
	g.Status, g.Until.Time = n.outcome(g)
	for _, f := range datedMembers(g.Members) { // they are displaced only if all are
		if jump := n.clockCorrection(f); jump > 0 {
			g.From.Time, g.Last.Time = g.start.Add(-jump), g.last.Add(-jump)
			g.Status, g.Until = diagnosis.Resolved, g.Last
		}
	}
}

func (n *network) outcome(g *group) (diagnosis.Status, time.Time) {
	lead, dated := g.Lead(), datedMembers(g.Members)
	own, end := final(lead), n.witnessedUntil(g)
	is := func(status diagnosis.Status) func(*finding.Failure) bool {
		return func(f *finding.Failure) bool { return final(f).Status == status }
	}
	switch {
	case slices.ContainsFunc(dated, func(f *finding.Failure) bool { return f.Own && isLooping(f, end) }):
		return diagnosis.Ongoing, time.Time{}
	case fromHistory(lead) && own.Status != diagnosis.UnknownStatus:
		return own.Status, own.Until.Time
	case slices.ContainsFunc(dated,
		func(f *finding.Failure) bool { return f.Layer == lead.Layer && n.awaitsSuccess(f) }):
		return diagnosis.Ongoing, time.Time{}
	case own.Status == diagnosis.Resolved && g.last.Sub(own.Until.Time) <= together:
		return diagnosis.Resolved, event.Later(own.Until.Time, g.last)
	case every(dated, is(diagnosis.Resolved)):
		return diagnosis.Resolved, g.end()
	}
	if at, ok := n.servicesRecovered(g); ok {
		return diagnosis.Resolved, at
	}
	if at, ok := n.reconnectedSince(g); ok {
		return diagnosis.Resolved, at
	}
	if at, ok := n.restartedSince(g, end); ok {
		return diagnosis.Resolved, at
	}
	if !fromHistory(lead) && hasFallenSilent(dated, end.Sub(g.last)) {
		return diagnosis.Resolved, g.last
	}
	if slices.ContainsFunc(dated, is(diagnosis.Ongoing)) || lead.Displaced && own.Status == diagnosis.Ongoing {
		return diagnosis.Ongoing, time.Time{}
	}
	if own.Status == diagnosis.Resolved {
		return diagnosis.Resolved, g.end()
	}
	return own.Status, time.Time{}
}

// final returns the last occurrence of a failure.
func final(f *finding.Failure) diagnosis.Occurrence { return f.Occurrences[len(f.Occurrences)-1] }

// witnessedUntil returns until when a log that would show the incident continues. Clients do not log successful dials,
// but the hosts of their services do.
func (n *network) witnessedUntil(g *group) time.Time {
	end := g.last
	for _, f := range g.Members {
		for e := range inventory.Union(f.Observers, f.Targets.OfKind(inventory.Service).WithProviders()) {
			if _, last := n.Span(e.Name); e.Logged && (n.to.IsZero() || last.Sub(n.to) <= 3*lag) {
				end = event.Later(end, last)
			}
		}
	}
	return end
}

// isLooping reports whether a failure keeps returning, as in a crash loop. A loop recovers at every turn, and is over
// only when it has missed several.
func isLooping(f *finding.Failure, end time.Time) bool {
	const minTurns, missedTurns = 3, 2.5
	turns := 1
	for i := 1; i < len(f.Lines); i++ {
		turns += btoi(f.Lines[i].At.Sub(f.Lines[i-1].LastAt) > event.Nearby)
	}
	period := f.Last.Sub(f.Start) / time.Duration(max(1, turns-1))
	return turns >= minTurns && final(f).Status == diagnosis.Resolved &&
		float64(end.Sub(f.Last)) < missedTurns*float64(period)
}

// awaitsSuccess reports whether a failure is ongoing because a success line that would have been logged is missing.
func (n *network) awaitsSuccess(f *finding.Failure) bool {
	if final(f).Status != diagnosis.Ongoing || f.Of.Signature == nil {
		return false
	}
	retry := n.Rules.RetrySettings(f.Of.Signature)
	return retry != nil && retry.Once
}

// servicesRecovered returns the first time at which every affected service had been dialed again, if the incident is
// one of dials and none succeeded toward its end.
func (n *network) servicesRecovered(g *group) (at time.Time, ok bool) {
	if n.Dials == nil || len(g.Services) == 0 || !g.Lead().OnDemand {
		return at, false
	}
	for _, name := range g.Services.Names() {
		successes := n.Dials.Successes(name)
		i, _ := slices.BinarySearchFunc(successes, g.last.Add(event.Simultaneous), time.Time.Compare)
		intermittent := i > 0 && g.last.Sub(g.start) > event.Nearby &&
			successes[i-1].After(g.start.Add(g.last.Sub(g.start)/2))
		if i == len(successes) || intermittent {
			return at, false
		}
		at = event.Later(at, successes[i])
	}
	if at.Sub(g.last) > lag { // the recovery was not noticed for a long time
		at = g.last
	}
	return at, true
}

// reconnectedSince returns when the lost connections that made the dials of an incident fail were restored, if none has
// failed since. The next dial, which would prove the recovery, may be hours away.
func (n *network) reconnectedSince(g *group) (at time.Time, ok bool) {
	if n.dialOf(g.Lead().Of) == nil {
		return at, false
	}
	var reconnects []time.Time
	for _, f := range datedMembers(g.Members) {
		switch o := final(f); {
		case f.OnDemand || n.dialOf(f.Of) != nil:
		case o.Status != diagnosis.Resolved:
			return at, false
		case f.Layer.IsConnection() && o.Until.After(o.Last.Time): // a success line ended it
			reconnects = append(reconnects, o.Until.Time)
		}
	}
	if !slices.ContainsFunc(reconnects, g.last.Before) {
		return at, false
	}
	return event.Later(slices.MinFunc(reconnects, time.Time.Compare), g.last), true // the others were backing off
}

// restartedSince returns when the process that ran out of a resource was restarted, if nothing has failed since and
// the logs continue until end. A new process starts without the descriptors and the memory of the old one.
func (n *network) restartedSince(g *group, end time.Time) (at time.Time, ok bool) {
	lead := g.Lead()
	if n.History == nil || lead.Class != rules.Resource || len(lead.Observers) != 1 {
		return at, false
	}
	at = n.History.NextStart(lead.Observers.Sorted()[0].Name, lead.Last)
	return at, !at.IsZero() && g.last.Sub(at) <= together && end.Sub(at) > lag
}

// hasFallenSilent reports whether failures that repeat have missed so many turns that they must have stopped.
func hasFallenSilent(all []*finding.Failure, quiet time.Duration) bool {
	const missedTurns, minRepeats = 20, 10
	floor := lag
	if every(all, func(f *finding.Failure) bool { return f.OnDemand || f.Vague }) {
		floor = event.Related / 2
	}
	return quiet > floor && slices.ContainsFunc(all, func(f *finding.Failure) bool {
		count, span := countLines(f.Lines), f.Last.Sub(f.Start)
		if f.OnDemand {
			count = countRequests(f.Lines)
		}
		repeats := f.Of.Retried && count > 1 && span > 0 || count >= minRepeats && span >= event.Related
		return repeats && f.Of.Pattern != diagnosis.Periodic && quiet > missedTurns*span/time.Duration(count-1)
	})
}

func countLines(lines []*event.Match) (n int) {
	for _, m := range lines {
		n += max(m.Count, 1)
	}
	return n
}

// countRequests counts the moments at which some lines were logged. One failed request leaves several lines, on several
// nodes.
func countRequests(lines []*event.Match) (n int) {
	var last time.Time
	for _, m := range lines {
		if m.At.Sub(last) > event.Simultaneous {
			n, last = n+1, m.At
		}
		if m.LastAt.Sub(m.At) > event.Simultaneous { // it stands for later repeats
			n += m.Count - 1
		}
	}
	return n
}

// isInterruption reports whether an incident alarmed only because the logs of its observers end, and other logs show
// that it was brief. A laptop logs nothing after its last failed dial.
func (n *network) isInterruption(g *group) bool {
	if !isProvisional(g) || final(g.Lead()).Status == diagnosis.Resolved {
		return false
	}
	passing := every(g.Members, func(f *finding.Failure) bool {
		served := len(f.Observers.OfKind(inventory.Controller)) == len(f.Observers) // not a user's own failed attempt
		// A router logs an edge connection only when a client makes one, and that client would have retried.
		incoming := f.Layer == rules.EdgeLayer && len(f.Observers.OfKind(inventory.Router)) == len(f.Observers)
		return incoming || (f.Vague || f.OnDemand) && (served || f.Layer != rules.APILayer)
	})
	return g.Status == diagnosis.Resolved ||
		passing && g.last.Sub(g.start) <= event.Nearby && n.End != nil && n.End("").Sub(g.last) > event.Related
}

// isProvisional reports whether an incident alarms only because the logs end too soon to show that it is brief.
func isProvisional(g *group) bool {
	return every(g.Members, func(f *finding.Failure) bool { return !f.Of.ProvisionalAt.IsZero() })
}

func isFewRequests(f *finding.Failure) bool {
	const maxRequests = 3
	return f.Of.Retried && (f.OnDemand || f.Vague) && !f.Own && !f.Of.Periodic && f.Of.Pattern == "" &&
		f.Last.Sub(f.Start) <= event.Nearby && countRequests(f.Lines) <= maxRequests
}

// isStray reports whether f is a few requests at the end of a long log, such as a mistyped password. They can be part
// of an incident, but are not one themselves.
func (n *network) isStray(f *finding.Failure) bool {
	return n.to.Sub(n.from) > time.Hour && !f.Of.ProvisionalAt.IsZero() && isFewRequests(f)
}

// splitIsolated separates the stray failures during which nothing else fails, so that they reopen no incident.
func (n *network) splitIsolated(all []*finding.Failure) (rest, isolated []*finding.Failure) {
	lasting := keep(all, func(f *finding.Failure) bool { return !isFewRequests(f) })
	for _, f := range all {
		during := func(o *finding.Failure) bool {
			return o.Start.Sub(f.Last) <= lag && f.Start.Sub(event.Later(o.Last, final(o).Until.Time)) <= together
		}
		if n.isStray(f) && !slices.ContainsFunc(lasting, during) {
			isolated = append(isolated, f)
		} else {
			rest = append(rest, f)
		}
	}
	return rest, isolated
}
