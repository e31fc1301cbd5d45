package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// KnownServices returns every service that the input mentions, in order, except for deleted ones without a dial.
func (n *Network) KnownServices() []string {
	all := generic.Map(append(n.knownServices(), textutil.SortedKeys(n.hostings)...), n.names.Services.Name)
	all = slices.DeleteFunc(all, func(s string) bool {
		return s == "" || n.Deletion(s) != nil && n.byService[s] == nil
	})
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// Record returns what the logs show of a service, without its status.
func (n *Network) Record(service string) diagnosis.ServiceRecord {
	d, failures := n.newDial(service)
	r := diagnosis.ServiceRecord{
		Service: d.Service, Worked: summarize(d.successes), Failed: summarize(failures), KnownBy: "name",
		ShowsSuccess: n.wouldShowSuccess(d), IdleSeconds: int(unusualIdleness(d).Seconds()),
		Routers: generic.Map(n.terminatingRouters(d), n.routers.NodeName), Terminators: len(n.hostingOf(service).live),
	}
	if n.names.Services.IDOf[d.Service] != "" {
		r.KnownBy = "both"
	} else if n.logged().serviceIDs[d.Service] {
		r.KnownBy = "id"
	}

	for _, l := range n.hostLogs(d.Service) {
		textutil.AppendUnique(&r.Hosts, l.node.Name)
	}
	r.Lost.Time = cmp.Or(n.lossOf(d.Service), &event.Match{}).At
	if line := n.appearance(d.Service); line != nil {
		r.Appeared.Time = line.At
		r.NeverHosted = n.terminators[d.Service] == nil && n.staysUnhosted(d.Service, line.At)
	}
	return r
}

// summarize counts the dials behind some observations, and finds the first and the last.
func summarize(dials []*observation) diagnosis.DialCount {
	c := diagnosis.DialCount{Count: countDials(dials)}
	for _, o := range dials {
		c.First.Time = firstKnown(c.First.Time, o.firstTime())
		c.Last.Time = event.Later(c.Last.Time, o.lastTime())
	}
	return c
}

// ShowsSuccess reports whether a successful dial of a service would be in the logs.
func (n *Network) ShowsSuccess(service string) bool {
	d, _ := n.newDial(service)
	return n.wouldShowSuccess(d)
}

// wouldShowSuccess reports whether the logs have a success of d, or circuit events, the logs of all its hosts or those
// of as many routers as the logs name show the successes of other services.
func (n *Network) wouldShowSuccess(d *Dial) bool {
	if len(d.successes) > 0 {
		return true
	}

	last := d.lastAttempt()
	succeedsAt := func(step dialstep.Step) func(*processLog) bool {
		return func(l *processLog) bool {
			coversDials := last.Sub(event.Later(l.end(), l.node.WatchedUntil)) <= event.Related
			return l.steps[step] && coversDials &&
				slices.ContainsFunc(l.observations, func(o *observation) bool { return o.ok })
		}
	}
	if hosts := n.hostLogs(d.Service); len(hosts) > 0 && generic.Every(hosts, succeedsAt(dialstep.Host)) {
		return true
	}

	routers := max(len(n.logged().routers), len(n.routers.IDOf), min(1, len(n.terminators)))
	hasAllRouters := routers > 0 && len(generic.Filter(n.orderedLogs, succeedsAt(dialstep.Egress))) >= routers
	return hasAllRouters || slices.ContainsFunc(n.orderedLogs, succeedsAt(dialstep.Controller))
}

// unusualIdleness returns how long the logs with the successes of d go on without a dial, if that is many times the
// usual pause. Otherwise it returns 0.
func unusualIdleness(d *Dial) (idle time.Duration) {
	const minDials, factor = 5, 8
	worked := summarize(d.successes)
	if worked.Count < minDials || worked.First.IsZero() || d.lastAttempt().After(worked.Last.Time) {
		return 0
	}

	for _, o := range d.successes {
		idle = max(idle, event.Later(o.log.end(), o.log.node.WatchedUntil).Sub(worked.Last.Time))
	}
	if idle < max(event.Settled, worked.Pace()*factor) {
		return 0
	}
	return idle
}

// appearance returns the line in which a running tunneler got a service that no earlier line has, or nil.
func (n *Network) appearance(service string) (first *event.Match) {
	n = cmp.Or(n.whole, n)
	for _, l := range n.orderedLogs {
		if m := l.firstSeen[service]; m != nil && (first == nil || n.timeOf(m).Before(first.At)) {
			first = n.cite(m)
		}
	}
	if first == nil || first.At.IsZero() || first.Capture(capture.Sees) == "no" || n.mayBeListed(service, first) {
		return nil
	}

	earlier := first.At.Add(-event.Nearby) // a tunneler polls for its services, so others may have been sooner
	dials, hosted := n.byService[service], n.hostingOf(service).hostedAt
	if len(dials) > 0 && dials[0].firstTime().Before(earlier) || len(hosted) > 0 && hosted[0].Before(earlier) {
		return nil
	}
	return first
}

// mayBeListed reports whether m may be part of the list of services that a tunneler logs once it has authenticated.
func (n *Network) mayBeListed(service string, m *event.Match) bool {
	l := n.logOf(m)
	isNear := func(t time.Time) bool { return m.At.Sub(t).Abs() <= event.Nearby }
	for other, line := range l.firstSeen {
		if other != service && isNear(n.timeOf(line)) {
			return true
		}
	}

	run := l.node.LifetimeAt(m.At)
	isLogin := func(s *health.Span) bool { return s.Kind == diagnosis.Authentication && isNear(s.Time) }
	return run != nil && isNear(run.From()) || isNear(l.node.First) || isNear(l.commonTime(l.listedAt)) ||
		slices.ContainsFunc(l.node.Connections, isLogin)
}

// lossOf returns the line in which a service lost its last known host or terminator, or nil.
func (n *Network) lossOf(service string) *event.Match {
	_, left := n.lastHostLeft(&Dial{Service: service, all: n.byService[service]})
	if id := n.names.Services.IDOf[service]; id != "" && n.names.Services.Name(id) != service { // it was renamed
		return nil
	}
	return cmp.Or(left, n.emptied(service))
}

// Losses returns the services that have lost their last known host, and then any loss that names no service.
func (n *Network) Losses() (all []diagnosis.HostLoss) {
	for _, service := range n.KnownServices() {
		if line := n.lossOf(service); line != nil && n.Deletion(service) == nil {
			all = append(all, diagnosis.HostLoss{Service: service, At: diagnosis.Time{Time: line.At}})
		}
	}
	if at := n.UntracedLoss(); !at.IsZero() {
		all = append(all, diagnosis.HostLoss{At: at})
	}
	return all
}

// UntracedLoss returns when terminators that are older than the logs were last removed, if the logs would show a new
// one, and have neither that nor a later successful dial. Otherwise it returns the zero time.
func (n *Network) UntracedLoss() (at diagnosis.Time) {
	for _, t := range generic.Filter(n.removals(), func(t turn) bool { return t.service == unnamedServices }) {
		at.Time = t.line.At
	}
	isLater := func(m *event.Match) bool { return n.timeOf(m).After(at.Time) }
	for _, h := range n.hostings { // a service that moves gets its new terminator first
		if len(h.live) > 0 && at.Sub(h.hostedAt[len(h.hostedAt)-1]) < event.Unrelated {
			return diagnosis.Time{}
		}
	}
	if !n.showsHostingAt(at.Time) || slices.ContainsFunc(n.registered, isLater) ||
		len(successfulDials(n.outcomes(""), at.Time, n.lastLine)) > 0 {
		return diagnosis.Time{}
	}
	return at
}
