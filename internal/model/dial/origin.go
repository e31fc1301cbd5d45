package dial

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
)

// traceRootCause follows a symptom back to what caused it. "No terminators", for example, is what the controller
// reports whether the hosting tunneler stopped, lost its router or lost its Bind policy.
func (n *Network) traceRootCause(d *Dial) {
	switch d.Why {
	case "nobody-hosts", "host-left":
		if !n.blameHostingSide(d) && !n.blameBind(d) && !n.mayHaveHostLog(d) {
			d.Step = ""
			d.Missing = append(d.Missing, hostLogRequest(d))
		}
	case "host-silent":
		n.blameHostingSide(d)
	case "routers-silent", "route-timeout":
		n.blameRouters(d, true)
	case "router-gone":
		n.blameRouters(d, false)
	case "no-router":
		if l := d.decisive[0].log; l.steps["client"] && n.isLoggedOut(d, l) {
			d.blame("client-login", "not-logged-in", l.authFailure)
		}
	case "no-answer", "no-controller":
		if k := d.decisive[0]; k.controllerUnreachable() && k.log.router != "" {
			o := n.outageOf(d, n.names.Routers.Name(k.log.router), []*processLog{k.log})
			d.blame(d.Step, d.Why, o.disconnected, cmp.Or(o.retry, o.lost))
		}
	case "unanswered":
		n.blameInitiatingRouter(d)
	}
}

// blame sets d's failing step to step and its reason to why, and adds the lines in proof as evidence of the root cause.
func (d *Dial) blame(step, why string, proof ...*event.Match) {
	d.Step = step
	d.Why = why
	d.Missing = nil
	d.originLines = append(d.originLines, slices.DeleteFunc(proof, func(m *event.Match) bool { return m == nil })...)
}

// isLoggedOut reports whether a tunneler's failure to authenticate can explain d. A log of warnings has no line for the
// next login. There, a brief failure explains only the dials that began to fail soon after it.
func (n *Network) isLoggedOut(d *Dial, l *processLog) bool {
	if l.authFailure == nil {
		return false
	}
	first, last := n.timeOf(l.authFailure), n.timeOf(l.authRetry)
	holds := l.verbose || first.IsZero()
	lasted := last.Sub(first) > maxBurst
	if len(d.failing) == 0 {
		isOld := slices.ContainsFunc(n.orderedLogs,
			func(o *processLog) bool { return n.commonTime(o, o.latest).Sub(last) > event.Settled })
		return holds || !isOld && (lasted || len(d.successes) == 0)
	}
	beganTogether := first.Sub(d.Since()) <= routerWait && d.Since().Sub(last) <= minIncidentDuration
	holds = holds || d.Since().IsZero() || lasted || beganTogether
	return holds && n.stillApplies(d, l.authFailure)
}

// stillApplies reports whether a line that no recovery follows can explain the last failure. It assumes so if the two
// clocks cannot be compared. In a log that would not show the recovery, the line must be recent.
func (n *Network) stillApplies(d *Dial, m *event.Match) bool {
	last := d.lastFailure()
	l := n.logOf(m)
	if last.firstTime().IsZero() || l != last.log && !l.aligned {
		return true
	}
	if !l.verbose && d.Since().Sub(n.timeOf(m)) > event.Settled {
		return false
	}
	return !n.commonTime(l, m.Time).After(last.lastTime().Add(maxLogDelay))
}

// connectionsDuring returns the connections of a kind that the process of l had at the time of the last failure, or at
// the end of its log if the two clocks cannot be compared.
func (n *Network) connectionsDuring(d *Dial, l *processLog, kind diagnosis.LinkKind) health.Spans {
	at := l.latest
	if last := d.lastFailure(); !last.firstTime().IsZero() && (l == last.log || l.aligned) {
		at = last.lastTime().Add(l.clockOffset)
	}
	return n.spans[n.nodeOf(l)].At(at.Add(-l.nodeOffset)).OfKind(kind)
}

// lastLost returns the connection that was lost last if all of some are down, and nil otherwise.
func (n *Network) lastLost(d *Dial, all health.Spans) (last *health.Span) {
	for _, last = range all {
		if last.State != connection.Down || last.Until.IsZero() && !n.stillApplies(d, last.Match) {
			return nil
		}
	}
	return last
}

// blameHostingSide reports whether the hosting tunneler or its routers are down and, if so, records that in d as the
// root cause. A host loses its router connection in either case, so that is checked last.
func (n *Network) blameHostingSide(d *Dial) bool {
	return n.blameHost(d) || n.blameRouters(d, true) || n.blameHostConnection(d)
}

// blameHost reports whether a hosting tunneler is stopped or not authenticated and, if so, records that in d as the
// root cause.
func (n *Network) blameHost(d *Dial) bool {
	for _, host := range n.hostLogs(d.Service) {
		switch {
		case host.router != "": // a router that hosts the service itself; see blameRouters
			continue
		case host.exit != nil && n.stillApplies(d, host.exit):
			d.blame("host", "host-stopped", host.exit)
			d.captures["stopped"] = n.timeOfDay(host.exit)
		case n.isLoggedOut(d, host):
			d.blame("host", "host-not-logged-in", host.authFailure)
		default:
			continue
		}
		d.captures["host"] = n.nameOf(host)
		return true
	}
	return false
}

// blameHostConnection reports whether a hosting tunneler has lost all its edge routers and, if so, records that in d as
// the root cause.
func (n *Network) blameHostConnection(d *Dial) bool {
	for _, host := range n.hostLogs(d.Service) {
		all := n.connectionsDuring(d, host, diagnosis.EdgeRouter)
		c := n.lastLost(d, all)
		if c == nil || len(all) < len(host.connections.EdgeRouters()) {
			continue
		}
		d.blame("egress-router", "host-lost-router", c.Match, c.Retry())
		d.captures["host"] = n.nameOf(host)
		d.captures["egress"] = c.Peer
		d.captures["lost"] = n.timeOfDay(c.Match)
		if len(n.logsOfRouter(c.Peer)) == 0 {
			d.Missing = append(d.Missing, routerLogRequest(c.Peer, "the terminating router"))
		}
		return true
	}
	return false
}

// blameBind reports whether a tunneler is not allowed to host the service and, if so, records that in d as the root
// cause.
func (n *Network) blameBind(d *Dial) bool {
	hosts := n.hostLogs(d.Service)
	for _, l := range n.orderedLogs {
		mayBeHost := len(hosts) == 0 && !l.steps["client"]
		switch {
		case l.bindRejected[d.Service] != nil:
			d.blame("host", "host-barred", l.bindRejected[d.Service])
		case slices.Contains(hosts, l) && l.removed[d.Service] != nil && !l.hasAccess[d.Service]:
			d.blame("host", "host-barred", l.removed[d.Service])
		case mayBeHost && n.isLoggedOut(d, l):
			d.blame("host", "host-not-logged-in", l.authFailure)
		default:
			continue
		}
		d.captures["host"] = n.nameOf(l)
		return true
	}
	for _, l := range n.orderedLogs { // a host of other services that intercepts this one instead
		hostsOthers := len(l.hosts) > 0 || l.steps["host"]
		interceptsInstead := hostsOthers && l.intercepted[d.Service] != nil
		if interceptsInstead && len(hosts) == 0 && !l.dialed(d) {
			d.blame("host", "host-may-not", l.intercepted[d.Service])
			d.captures["host"] = n.nameOf(l)
			return true
		}
		if hostsOthers && len(hosts) == 0 && l.hasAccess[d.Service] && l.started && !l.intercepts {
			d.blame("host", "no-host-config", l.offered[d.Service])
			d.captures["host"] = n.nameOf(l)
			return true
		}
	}
	return false
}

// dialed reports whether l is the log of a client that dialed the service.
func (l *processLog) dialed(d *Dial) bool {
	return slices.ContainsFunc(d.all, func(k *observation) bool { return k.log == l && k.loggedBy == "client" })
}

// mayHaveHostLog reports whether one of the logs is, or could be, that of the tunneler that should host the service.
func (n *Network) mayHaveHostLog(d *Dial) bool {
	return n.firstHostLog(d.Service) != nil || slices.ContainsFunc(n.orderedLogs, func(l *processLog) bool {
		isTunneler := l.client != "" || l.started || len(l.hasAccess) > 0
		isClient := l.intercepted[d.Service] != nil || l.dialed(d)
		mayHost := l.hasAccess[d.Service] || len(l.hosts) == 0 && !l.intercepts
		return isTunneler && !isClient && mayHost
	})
}

// terminatingRouters returns the names of the routers through which a service was hosted.
func (n *Network) terminatingRouters(d *Dial) []string {
	all := map[string]bool{}
	add := func(router string) { all[n.names.Routers.Name(router)] = true }
	for _, service := range []string{d.Service, n.names.Services.IDOf[d.Service]} {
		for router := range n.terminators[service] {
			add(router)
		}
	}
	for _, k := range d.all {
		if add(k.capture("egress")); k.loggedBy == "egress-router" {
			add(k.log.router)
		}
	}
	delete(all, "")
	if len(all) > 0 {
		return slices.Sorted(maps.Keys(all))
	}
	for _, host := range n.hostLogs(d.Service) {
		add(host.router)
		for _, router := range host.connections.EdgeRouters() {
			add(router)
		}
	}
	delete(all, "")
	return slices.Sorted(maps.Keys(all))
}

// logsOfRouter returns the logs that a router wrote.
func (n *Network) logsOfRouter(name string) []*processLog {
	return slices.DeleteFunc(slices.Clone(n.orderedLogs), func(l *processLog) bool {
		return l.router == "" || n.names.Routers.Name(l.router) != name
	})
}

// routerOutage is the evidence that a router was stopped or had no controller.
type routerOutage struct {
	name         string
	stopped      *event.Match // from its own log
	lost, retry  *event.Match // from its own log
	disconnected *event.Match // from a controller's log
	logged       bool         // its own log is available
}

func (o routerOutage) offline() bool { return cmp.Or(o.stopped, o.lost, o.disconnected) != nil }

// outageOf returns the state of a router at the time of the last failure. A router that any controller still has a
// connection to is not disconnected.
func (n *Network) outageOf(d *Dial, name string, logs []*processLog) routerOutage {
	o := routerOutage{name: name, logged: len(logs) > 0}
	connected := false
	node := n.nodeOfRouter(name)
	for _, l := range n.orderedLogs {
		all := slices.DeleteFunc(n.connectionsDuring(d, l, diagnosis.ControlChannel),
			func(s *health.Span) bool { return s.Peer != node || node == "" })
		if c := n.lastLost(d, all); c == nil {
			connected = connected || len(all) > 0
		} else if o.disconnected == nil || n.timeOf(c.Match).Before(n.timeOf(o.disconnected)) {
			o.disconnected = c.Match
		}
	}
	if len(logs) > 0 {
		l := slices.MaxFunc(logs, func(a, b *processLog) int { return a.latest.Compare(b.latest) })
		if l.exit != nil && n.stillApplies(d, l.exit) {
			o.stopped = l.exit
		} else if c := n.lastLost(d, n.connectionsDuring(d, l, diagnosis.ControlChannel)); c != nil {
			o.lost = c.Match
			o.retry = c.Retry()
		}
	}
	if o.lost != nil && o.disconnected != nil && o.disconnected.Time.Sub(o.lost.Time).Abs() > 24*time.Hour {
		// The router's clock is wrong, and would misdate the outage.
		o.lost = nil
		o.retry = nil
	}
	if connected && d.Why != "router-gone" {
		o.lost = nil
		o.retry = nil
		o.disconnected = nil
	}
	return o
}

// blameRouters reports whether a terminating router is offline and, if so, records that in d as the root cause. With
// requireAll, every terminating router must be offline.
func (n *Network) blameRouters(d *Dial, requireAll bool) bool {
	var outages []routerOutage
	for _, name := range n.terminatingRouters(d) {
		outages = append(outages, n.outageOf(d, name, n.logsOfRouter(name)))
	}
	for _, l := range n.orderedLogs {
		terminates := func(k *observation) bool { return k.log == l && k.loggedBy == "egress-router" }
		if l.router == "" && slices.ContainsFunc(d.all, terminates) { // a router whose ID is unknown
			if o := n.outageOf(d, n.nameOf(l), []*processLog{l}); o.offline() {
				outages = append(outages, o)
			}
		}
	}
	i := slices.IndexFunc(outages, routerOutage.offline)
	if i < 0 || requireAll && slices.ContainsFunc(outages, func(o routerOutage) bool { return !o.offline() }) {
		return false
	}
	o := outages[i]
	if o.stopped != nil {
		d.blame("egress-router", "router-stopped", o.stopped, o.disconnected)
		d.captures["stopped"] = n.timeOfDay(o.stopped)
	} else {
		d.blame("egress-router", "router-gone", o.disconnected, cmp.Or(o.retry, o.lost))
		d.captures["lost"] = n.timeOfDay(cmp.Or(o.disconnected, o.lost))
	}
	d.captures["egress"] = o.name
	if !o.logged {
		d.Missing = append(d.Missing, routerLogRequest(o.name, "the terminating router"))
	}
	return true
}

// blameInitiatingRouter explains dials that got no response by an outage of the client's router. A controller's log is
// not enough for that, because it cannot tell a stopped router from one that lost its control channel.
func (n *Network) blameInitiatingRouter(d *Dial) {
	name := d.decisive[len(d.decisive)-1].log.ingress
	switch o := n.outageOf(d, name, n.logsOfRouter(name)); {
	case o.stopped != nil:
		d.blame("ingress-router", "no-router", o.stopped)
	case o.lost != nil:
		d.blame("controller", "no-controller", o.disconnected, cmp.Or(o.retry, o.lost))
		d.captures["router"] = name
	}
}

// dropEarlierFailures removes the failures that cannot be due to the root cause, because the service still worked after
// them and before the cause appeared.
func (n *Network) dropEarlierFailures(d *Dial) {
	if len(d.originLines) == 0 {
		return
	}
	origin := n.timeOf(slices.MinFunc(d.originLines,
		func(a, b *event.Match) int { return n.timeOf(a).Compare(n.timeOf(b)) }))
	var worked time.Time
	for _, k := range d.successes {
		if k.lastTime().Before(origin) {
			worked = event.Later(worked, k.lastTime())
		}
	}
	earlier := func(k *observation) bool { return !k.firstTime().IsZero() && k.lastTime().Before(worked) }
	if decisive := slices.DeleteFunc(slices.Clone(d.decisive), earlier); len(decisive) > 0 {
		d.decisive = decisive
		d.failing = slices.DeleteFunc(slices.Clone(d.failing), earlier)
	}
}
