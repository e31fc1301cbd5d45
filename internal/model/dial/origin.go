package dial

import (
	"cmp"
	"maps"
	"slices"

	"zlog/internal/base/table"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
)

// An origin is what lies behind the error with which dials fail. For example, the controller reports "no terminators"
// whether the hosting tunneler stopped, lost its router or lost its Bind policy.
type origin struct {
	step     dialstep.Step
	why      string
	proof    []*event.Match    // may contain nil
	captures map[string]string // for the text of the diagnosis
	missing  string            // the log that would say more
}

// A serviceAnalysis is the analysis of one service, with the network in which its dials fail.
type serviceAnalysis struct {
	*Network
	*Dial
}

// The reasons with which dials fail if something is wrong on the side of their host.
var (
	noTerminator = []string{dialreason.NobodyHosts, dialreason.HostLeft}
	hostIsGone   = []string{dialreason.NobodyHosts, dialreason.HostLeft, dialreason.HostSilent}
	routerIsGone = []string{dialreason.RoutersSilent, dialreason.RouteTimeout, dialreason.RouterGone}
)

// origins follows the error of some dials back to its cause. A hosting tunneler loses its router connection if either
// it or its router stops, so the row about that connection comes after both of those.
var origins = table.New([]table.Row[serviceAnalysis, *origin]{
	// The hosting tunneler logs its shutdown at 09:00, and dials find no terminator from 09:01.
	{Name: "host-stopped", Says: "The hosting tunneler had stopped.",
		Try: inHostLogs(hostIsGone, func(a serviceAnalysis, l *processLog) *origin {
			exit := a.shutdownBefore(a.Dial, l)
			if l.node.RouterID != "" || exit == nil {
				return nil
			}
			return &origin{step: dialstep.Host, why: dialreason.HostStopped, proof: []*event.Match{exit},
				captures: map[string]string{capture.Stopped: a.timeOfDay(exit)}}
		})},
	// The hosting tunneler has failed to authenticate since 09:00.
	{Name: "host-logged-out", Says: "The hosting tunneler was not authenticated.",
		Try: inHostLogs(hostIsGone, func(a serviceAnalysis, l *processLog) *origin {
			return atHost(dialreason.HostNotLoggedIn, l.authFailure, l.node.RouterID == "" && a.isLoggedOut(a.Dial, l))
		})},
	// The only router with a terminator disconnects from the controllers at 09:00.
	{Name: "terminating-routers-offline", Says: "The routers through which the service is hosted were offline.",
		Try: forReasons(slices.Concat(hostIsGone, routerIsGone),
			serviceAnalysis.offlineTerminatingRouter)},
	// The hosting tunneler loses its only edge router at 09:00.
	{Name: "host-lost-routers", Says: "The hosting tunneler had lost all of its edge routers.",
		Try: inHostLogs(hostIsGone, serviceAnalysis.lostEdgeRouters)},
	// A router rejects a tunneler's bind at 09:00.
	{Name: "bind-rejected", Says: "A tunneler's bind was rejected.",
		Try: inAnyLog(noTerminator, func(a serviceAnalysis, l *processLog) *origin {
			return atHost(dialreason.HostBarred, l.bindRejected[a.Service], true)
		})},
	// The hosting tunneler logs at 09:00 that the service was removed.
	{Name: "host-lost-access", Says: "The hosting tunneler had lost access to the service.",
		Try: inHostLogs(noTerminator, func(a serviceAnalysis, l *processLog) *origin {
			return atHost(dialreason.HostBarred, l.removed[a.Service], !l.hasAccess[a.Service])
		})},
	// The log of a tunneler that dials nothing has only failed logins.
	{Name: "likely-host-logged-out", Says: "No host is known, and a tunneler that never dials was logged out.",
		Try: inAnyLog(noTerminator, func(a serviceAnalysis, l *processLog) *origin {
			mayBeHost := a.lacksHost() && !l.steps[dialstep.Client]
			return atHost(dialreason.HostNotLoggedIn, l.authFailure, mayBeHost && a.isLoggedOut(a.Dial, l))
		})},
	// A tunneler hosts "wiki", and logs that it starts to intercept "billing".
	{Name: "host-intercepts-instead", Says: "A tunneler that hosts other services intercepts this one instead.",
		Try: inAnyLog(noTerminator, func(a serviceAnalysis, l *processLog) *origin {
			return atHost(dialreason.HostMayNot, l.intercepted[a.Service],
				a.lacksHost() && l.isHost() && !l.dialed(a.Dial))
		})},
	// A tunneler receives "wiki" and "billing" at its start, and hosts only "wiki".
	{Name: "host-lacks-config", Says: "A tunneler that hosts other services received this one and ignored it.",
		Try: inAnyLog(noTerminator, func(a serviceAnalysis, l *processLog) *origin {
			ignoresIt := l.hasAccess[a.Service] && l.hasStartup && !l.intercepts
			return atHost(dialreason.NoHostConfig, l.offered[a.Service], a.lacksHost() && l.isHost() && ignoresIt)
		})},
	// A client intercepts wiki.corp:80 for both "wiki" and "wiki-staging", which has no host.
	{Name: "intercepts-overlap", Says: "The client intercepts the same addresses and ports for another service.",
		Try: forReasons(noTerminator, serviceAnalysis.overlappingIntercept)},
	// Only the client's log is provided.
	{Name: "host-log-missing", Says: "Only the log of the hosting tunneler can show why the service has no terminator.",
		Try: forReasons(noTerminator, func(a serviceAnalysis) *origin {
			if a.mayHaveHostLog(a.Dial) {
				return nil
			}
			return &origin{why: a.Why, missing: a.requestHostLog(a.Dial)}
		})},
	// A client has failed to authenticate since 09:00, and its dials find no edge router.
	{Name: "client-logged-out", Says: "The client has no edge router because it is not authenticated.",
		Try: forReasons([]string{dialreason.NoRouter}, func(a serviceAnalysis) *origin {
			if l := a.decisive[0].log; l.steps[dialstep.Client] && a.isLoggedOut(a.Dial, l) {
				return &origin{step: dialstep.ClientLogin, why: dialreason.NotLoggedIn,
					proof: []*event.Match{l.authFailure}}
			}
			return nil
		})},
	// A router loses its control channel at 09:00, and its circuit requests time out.
	{Name: "router-without-controller", Says: "The client's edge router could not reach a controller.",
		Try: forReasons([]string{dialreason.NoAnswer, dialreason.NoController}, func(a serviceAnalysis) *origin {
			k := a.decisive[0]
			if !k.controllerUnreachable() || k.log.node.RouterID == "" {
				return nil
			}
			o := a.outageOf(a.Dial, a.routers.Name(k.log.node.RouterID), []*processLog{k.log})
			return &origin{step: a.Step, why: a.Why, proof: o.disconnection()}
		})},
	// The client's router logs its shutdown at 09:00, and the client's dials get no answer.
	{Name: "client-router-offline", Says: "The client's edge router had stopped or lost its controllers.",
		Try: forReasons([]string{dialreason.Unanswered}, serviceAnalysis.offlineInitiatingRouter)},
})

// traceRootCause replaces the step and the reason of d by those of its origin, if the logs show one.
func (n *Network) traceRootCause(d *Dial) {
	o, rule := origins.Decide(serviceAnalysis{n, d})
	if o == nil {
		return
	}

	d.Step = o.step
	d.Why = o.why
	d.decidedBy = rule
	d.originLines = slices.DeleteFunc(o.proof, func(m *event.Match) bool { return m == nil })
	maps.Copy(d.captures, o.captures)

	d.Missing = nil
	if o.missing != "" {
		d.Missing = []string{o.missing}
	}
}

// forReasons returns a row that applies if the dials fail for one of some reasons, and find returns an origin.
func forReasons(reasons []string, find func(serviceAnalysis) *origin) func(serviceAnalysis) (*origin, bool) {
	return func(a serviceAnalysis) (*origin, bool) {
		if !slices.Contains(reasons, a.Why) {
			return nil, false
		}
		o := find(a)
		return o, o != nil
	}
}

// inHostLogs is forReasons for a row that looks at the log of each process that hosts the service.
func inHostLogs(
	reasons []string, find func(serviceAnalysis, *processLog) *origin,
) func(serviceAnalysis) (*origin, bool) {
	return forReasons(reasons, func(a serviceAnalysis) *origin { return a.firstOrigin(a.hostLogs(a.Service), find) })
}

// inAnyLog is forReasons for a row that looks at every log, because a process that should host the service may never
// have done so.
func inAnyLog(reasons []string, find func(serviceAnalysis, *processLog) *origin) func(serviceAnalysis) (*origin, bool) {
	return forReasons(reasons, func(a serviceAnalysis) *origin { return a.firstOrigin(a.orderedLogs, find) })
}

// firstOrigin returns the first origin that find returns for one of logs, and records the writer of that log as the
// host.
func (a serviceAnalysis) firstOrigin(logs []*processLog, find func(serviceAnalysis, *processLog) *origin) *origin {
	for _, l := range logs {
		if o := find(a, l); o != nil {
			a.Dial.captures[capture.Host] = l.node.Label()
			return o
		}
	}
	return nil
}

// atHost returns an origin at the hosting tunneler, or nil if proof is nil or holds is false.
func atHost(why string, proof *event.Match, holds bool) *origin {
	if proof == nil || !holds {
		return nil
	}
	return &origin{step: dialstep.Host, why: why, proof: []*event.Match{proof}}
}

// lacksHost reports whether no log shows a process that hosts the service.
func (a serviceAnalysis) lacksHost() bool { return a.firstHostLog(a.Service) == nil }

// isHost reports whether l is the log of a process that hosts any service.
func (l *processLog) isHost() bool { return len(l.hosts) > 0 || l.steps[dialstep.Host] }

// overlappingIntercept returns an origin at a failing client that has the same intercept for another service, if the
// logs show a host for that service and none for this one. Otherwise it returns nil.
func (a serviceAnalysis) overlappingIntercept() *origin {
	for _, l := range a.orderedLogs {
		own := l.interceptsAt[a.Service]
		if own == nil || !a.lacksHost() || !l.dialed(a.Dial) {
			continue
		}

		for _, other := range textutil.SortedKeys(l.interceptsAt) {
			m := l.interceptsAt[other]
			isSame := m.Capture(capture.Addresses) == own.Capture(capture.Addresses) &&
				m.Capture(capture.Ports) == own.Capture(capture.Ports)
			if isSame && l.hasAccess[other] && a.firstHostLog(other) != nil {
				if own.LoggedAt.After(m.LoggedAt) { // the overlap began with the later of the two
					m = own
				}
				return &origin{step: dialstep.Intercept, why: dialreason.Overlaps, proof: []*event.Match{m},
					captures: map[string]string{capture.Other: other}}
			}
		}
	}
	return nil
}

// lostEdgeRouters returns an origin if all edge router connections of a hosting tunneler were down, and otherwise nil.
func (a serviceAnalysis) lostEdgeRouters(host *processLog) *origin {
	all := a.connectionsDuring(a.Dial, host, diagnosis.EdgeRouter)
	c := a.lastLost(a.Dial, all)
	if c == nil || len(all) < len(host.connections.EdgeRouters()) {
		return nil
	}

	return &origin{
		step: dialstep.Egress, why: dialreason.HostLostRouter, proof: []*event.Match{c.Match, c.Retry()},
		captures: map[string]string{capture.Egress: c.Peer, capture.Lost: a.timeOfDay(c.Match)},
		missing:  terminatingLogRequest(c.Peer, len(a.logsOfRouter(c.Peer)) > 0),
	}
}

// offlineTerminatingRouter returns an origin at the first terminating router that was offline, or nil. All terminating
// routers must have been offline, unless the controller's error says that one was.
func (a serviceAnalysis) offlineTerminatingRouter() *origin {
	var outages []routerOutage
	for _, name := range a.terminatingRouters(a.Dial) {
		outages = append(outages, a.outageOf(a.Dial, name, a.logsOfRouter(name)))
	}
	for _, l := range a.orderedLogs {
		terminates := func(k *observation) bool { return k.log == l && k.loggedBy == dialstep.Egress }
		if l.node.RouterID == "" && slices.ContainsFunc(a.all, terminates) { // a router whose ID is unknown
			if o := a.outageOf(a.Dial, l.node.Label(), []*processLog{l}); o.offline() {
				outages = append(outages, o)
			}
		}
	}

	offline := slices.DeleteFunc(slices.Clone(outages), func(o routerOutage) bool { return !o.offline() })
	if len(offline) == 0 || len(offline) < len(outages) && a.Why != dialreason.RouterGone {
		return nil
	}

	outage := offline[0]
	found := &origin{
		step: dialstep.Egress, why: dialreason.RouterGone, proof: outage.disconnection(),
		captures: map[string]string{capture.Egress: outage.name},
		missing:  terminatingLogRequest(outage.name, outage.logged),
	}
	if outage.stopped != nil {
		found.why = dialreason.RouterStopped
		found.proof = []*event.Match{outage.stopped, outage.disconnected}
		found.captures[capture.Stopped] = a.timeOfDay(outage.stopped)
	} else {
		found.captures[capture.Lost] = a.timeOfDay(cmp.Or(outage.disconnected, outage.lost))
	}
	return found
}

// offlineInitiatingRouter returns an origin at the client's router if that router's own log shows that it stopped or
// lost its controllers. A controller's log cannot tell those two apart.
func (a serviceAnalysis) offlineInitiatingRouter() *origin {
	name := a.decisive[len(a.decisive)-1].log.ingress
	switch o := a.outageOf(a.Dial, name, a.logsOfRouter(name)); {
	case o.stopped != nil:
		return &origin{step: dialstep.Ingress, why: dialreason.NoRouter, proof: []*event.Match{o.stopped}}
	case o.lost != nil:
		return &origin{step: dialstep.Controller, why: dialreason.NoController, proof: o.disconnection(),
			captures: map[string]string{capture.Router: name}}
	}
	return nil
}

// disconnection returns the lines in which a controller and the router itself say that their connection is down.
func (o routerOutage) disconnection() []*event.Match {
	return []*event.Match{o.disconnected, cmp.Or(o.retry, o.lost)}
}

func terminatingLogRequest(router string, isProvided bool) string {
	if isProvided {
		return ""
	}
	return routerLogRequest(router, "the terminating router")
}
