package link

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// handshakesFail is the fault whose reasons are the errors, apart from those of TLS, that end an accepted connection.
const handshakesFail = "handshakes-fail"

// foreignAnswer is the fault whose reasons are the errors that no listener of OpenZiti causes.
const foreignAnswer = "foreign-answer"

// failingDialers suspects the nodes whose attempts keep failing at the layer of the lead, with the error of the
// busiest.
func failingDialers(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	routes := generic.Filter(h.routes, func(r *route) bool { return r.layer == lead.Layer })
	if len(routes) == 0 {
		return nil
	}

	// Members dial each other, so take the side of the one that reports the lead.
	own := generic.Filter(routes, func(r *route) bool { return lead.Observers[r.from] })
	if lead.Layer == diagnosis.RaftLayer && len(own) > 0 {
		routes = own
	}
	return faultOfRoutes(generic.Filter(routes, func(r *route) bool { return isSameError(r.reason, routes[0].reason) }))
}

// targetsWith suspects the addresses of the targets whose logs show some trace of the failed handshakes. Members dial
// each other, so of those it suspects only the ones with which most peers fail.
func targetsWith(t trace) suspects {
	return func(h *hypothesis) *finding.Fault {
		replies := generic.Filter(h.replies, func(r *reply) bool { return r.trace == t })
		if len(replies) == 0 {
			return nil
		}
		if replies[0].routes[0].layer == diagnosis.RaftLayer {
			most := slices.Max(generic.Map(replies, func(r *reply) int { return len(r.routes) }))
			replies = generic.Filter(replies, func(r *reply) bool { return len(r.routes) == most })
		}

		var routes []*route
		place := inventory.Set{}
		for _, r := range replies {
			routes = append(routes, r.routes...)
			place.Add(r.target)
		}

		h.reply = replies[0]
		fault := faultOfRoutes(routes)
		fault.Place, fault.Others = place, fault.Place
		return fault
	}
}

// interceptedDialer suspects the only node whose handshakes fail, if they fail with several targets, and some target
// logs none of them.
func interceptedDialer(h *hypothesis) *finding.Fault {
	isSilent := func(r *reply) bool { return r.trace == logsNone }
	isReached := func(r *reply) bool { return r.trace == logsThem }
	if !slices.ContainsFunc(h.replies, isSilent) || slices.ContainsFunc(h.replies, isReached) {
		return nil
	}

	h.reply = h.replies[slices.IndexFunc(h.replies, isSilent)]
	fault := faultOfRoutes(generic.Filter(h.routes, h.n.failsInHandshake))
	fault.Outbound = true
	if len(fault.Place) > 1 || len(fault.Others) < 2 {
		return nil
	}
	return fault
}

// isUnexplained asks whether the lead leaves open why connections fail. The history of a cluster may know better, or
// miss other members too.
func isUnexplained(h *hypothesis) answer {
	lead := h.g.Lead()
	if lead.Own || lead.StatesCause || h.n.isDefect(h.Edges[0].Reason) {
		return no
	}

	if d := lead.Of.Disruption(); d != nil {
		involved := inventory.Union(h.Place, h.Others).Names()
		return plainly(generic.Every(d.Members, func(st *cluster.Status) bool {
			return slices.Contains(involved, st.Name) && st.NewAddress == "" && st.Removal == nil
		}))
	}
	return plainly(!lead.Of.IsClusterRule() || lead.Layer == diagnosis.TrustLayer || lead.Of.Attempt() != nil)
}

// arrivesAltered asks whether the target closed the connections because of one of the errors that the pack lists for
// the fault. A dialer that had sent the wrong thing itself would get an alert instead.
func arrivesAltered(h *hypothesis) answer {
	r := h.reply.routes[0]
	if !h.n.mayBeClosed(r) || !h.n.listsReason(h.ID, h.reply.echo.reason) {
		return no
	}

	h.Trigger = h.reply.echo.firstDuring(r)
	return yes.because(h.Trigger, "%s logged %q with each attempt", h.reply.target.Name, h.reply.echo.reason.Summary)
}

// missedThem states what targetsWith and interceptedDialer have found in a log without the failed handshakes.
func missedThem(h *hypothesis) answer {
	if h.reply.trace == mayLogNone {
		return yes.because(nil, "the log of %s has neither the failed handshakes nor an exit", h.reply.target.Name)
	}
	return yes.because(nil, "%s was running, and logged none of the failed handshakes", h.reply.target.Name)
}

// lostOwnConnections asks whether a controller lost the place, which logged no such loss. It may then be down.
func lostOwnConnections(h *hypothesis) answer {
	for _, e := range h.edges {
		isLost := h.Place[e.Target] && e.Layer == diagnosis.ControlLayer && e.Observer.Kind == inventory.Controller
		if isLost && !h.g.Observers(diagnosis.ControlLayer)[e.Target] {
			return yes.because(e.Line, "%s also lost the control channel of %s", e.Observer.Name, e.Target.Name)
		}
	}
	return answer{}
}

// failInHandshake asks whether the attempts were accepted, and then failed.
func failInHandshake(h *hypothesis) answer {
	e := h.Edges[0]
	return plainly(e.Class == rules.TLS || h.n.listsReason(handshakesFail, e.Reason))
}

// getsForeignAnswer asks whether the attempts end with an error that no listener of OpenZiti causes.
func getsForeignAnswer(h *hypothesis) answer {
	return plainly(h.n.listsReason(h.ID, h.Edges[0].Reason) && h.g.OwnHandshake == nil)
}

// lacksAdvice asks whether the lead hides the failed handshakes, or has no advice for their error. A dialer's signature
// knows why its peer closes connections, and an error with a class brings its own steps.
func lacksAdvice(h *hypothesis) answer {
	e, lead, text := h.Edges[0], h.g.Lead(), h.n.Rules.FaultText(h.ID)
	isListed := e.Reason != nil && slices.Contains(slices.Concat(text.Reasons, text.DefersTo), e.Reason.ID)
	isOnlyListed := isListed && e.Class == "" && !pointsToPeer(e.Reason)
	if isOnlyListed && lead.Of.Kind == finding.Signature && !lead.Own && !lead.StatesCause {
		return yes
	}
	return hidesAttempts(h)
}

// hidesAttempts asks whether the lead is an effect of the failed attempts, whose text would not state their error.
func hidesAttempts(h *hypothesis) answer {
	lead := h.g.Lead()
	isAttempt := func(m *event.Match) bool { return h.n.readings[m] != nil && h.n.asAttempt(m) != nil }
	switch {
	case lead.Own || lead.StatesCause:
		return no
	case lead.Of.Kind == finding.Rule && len(lead.Of.Facts()) == 0 && !lead.Of.Symptom: // its lines name a cause
		return no
	case lead.Of.Kind == finding.Rule: // one that asks for such a line has weighed its error
		return plainly(lead.Of.Best == nil || !slices.ContainsFunc(lead.Of.Best.Evidence, isAttempt))
	}
	return plainly(!slices.ContainsFunc(lead.Lines, isAttempt))
}

// failsAsIfStopped asks whether the attempts are refused, or Docker does not know a name, as that of a stopped
// container.
func failsAsIfStopped(h *hypothesis) answer {
	e := h.Edges[0]
	return plainly(e.Class == rules.Refused || isUnknownToDocker(h.n.Rules, e.Line))
}

// failWithoutTimeout asks whether the attempts at the layer of the lead fail with an error other than silence, which a
// dead host or a broken path does not cause.
func failWithoutTimeout(h *hypothesis) answer {
	for _, r := range h.routes {
		if r.layer == h.g.Lead().Layer && r.class() != rules.Silence && h.Place[r.to] {
			return yes.because(r.edges[0].Line, "the attempts to connect to %s did not time out", r.to.Name)
		}
	}
	return answer{}
}

// reconnectedAtOnce asks whether a lost connection to the place came back within seconds, and did not fail again.
func reconnectedAtOnce(h *hypothesis) answer {
	const maxRedial = event.Nearby / 4 // less than a restart of a host takes
	last := map[ends]*event.Match{}
	for _, e := range h.Edges {
		last[ends{e.Observer, e.Target}] = e.Line
	}

	for _, e := range h.Edges {
		back := h.n.History.NextConnect(e.Observer.Name, e.Target.Name, e.Line.At.Add(-1))
		isLast := last[ends{e.Observer, e.Target}].LastAt.Sub(back) <= event.Simultaneous
		if !back.IsZero() && isLast && back.Sub(h.g.start) <= maxRedial {
			return yes.because(e.Line, "%s and %s reconnected at once", e.Observer.Name, e.Target.Name)
		}
	}
	return answer{}
}

// ownHandshake returns the line in which the target of an incident's failed handshakes logs them itself, or nil. A mere
// hang-up does not count, because a proxy that ends TLS also closes its own connection to the target.
func (h *hypothesis) ownHandshake() *event.Match {
	if lead := h.g.Lead().Of; len(h.replies) == 0 && lead.IsClusterRule() { // the rule has matched both ends
		for _, m := range slices.Concat(lead.Lines, lead.Supporting) {
			if r := h.n.readings[m]; r != nil && h.n.listsReason("target-answers", r.reason) {
				return m
			}
		}
	}

	if len(h.replies) == 0 || !generic.Every(h.replies, func(r *reply) bool { return r.trace != logsNone }) {
		return nil
	}
	if r := h.replies[0]; r.trace == logsThem && !h.n.isDefect(r.routes[0].reason) && r.echo.reason != nil {
		return r.echo.firstDuring(r.routes[0])
	}
	return nil
}
