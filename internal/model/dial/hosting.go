package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/model/health"
	"zlog/internal/model/subject"
)

// A hosting is the record of one service's terminators, from the controllers' logs.
type hosting struct {
	// hostedAt has the times of the new terminators that stayed or carried a dial, and hostedBy their lines.
	hostedAt  []time.Time
	hostedBy  []*event.Match
	emptied   *event.Match // the removal of its last known terminator, unless another has followed
	deleted   *event.Match // the event that deleted the service
	isListed  bool         // a list of terminators has one for it
	reachedAt time.Time    // the last dial that had a terminator

	rejectedAt []time.Time // when dials failed at its hosts; nil until it is needed

	live    map[string]bool // the IDs of its terminators
	settled int             // how many of hostedAt precede the present terminators
}

// TerminatorsIn returns the IDs of the terminators that a line names, alone or as a list.
func TerminatorsIn(m *event.Match) []string {
	isSeparator := func(r rune) bool { return strings.ContainsRune(`[]", `, r) }
	return strings.FieldsFunc(m.Capture(capture.Terminator), isSeparator)
}

// followTerminators sets n.hostings, and shortens the period in which the logs would show a terminator.
func (n *Network) followTerminators() {
	named := generic.Map(n.registered, n.timeOf)
	slices.SortFunc(named, time.Time.Compare)
	for _, at := range n.around.Creations { // a member whose log is missing may have created it
		if _, isNamed := health.FirstBetween(named, at.Add(-event.Simultaneous), at.Add(event.Simultaneous)); !isNamed {
			n.around.HostingFrom = event.Later(n.around.HostingFrom, at.Add(1))
		}
	}

	lines := slices.Clone(n.registered)
	for _, c := range n.changeLines {
		if c.Line.Capture(capture.Terminator) != "" || c.Line.Capture(capture.Entity) == "services" {
			lines = append(lines, c.Line)
		}
	}
	slices.SortStableFunc(lines, func(a, b *event.Match) int { return n.timeOf(a).Compare(n.timeOf(b)) })

	n.hostings = map[string]*hosting{}
	for _, service := range n.listed {
		n.ensureHosting(n.names.Services.Name(service)).isListed = true
	}
	for service, dials := range n.byService {
		h := n.ensureHosting(service)
		for _, o := range dials {
			if o.ok && !o.superseded || o.reach() == ReachedHost {
				h.reachedAt = event.Later(h.reachedAt, o.lastTime())
			}
		}
	}

	serviceOf := map[string]string{}
	for _, m := range lines {
		switch service := cmp.Or(m.Capture(capture.Service), m.Capture(capture.Name)); {
		case m.Capture(capture.Hosts) != "":
			h := n.ensureHosting(service)
			h.hostedAt, h.hostedBy = append(h.hostedAt, n.timeOf(m)), append(h.hostedBy, m)
			h.emptied, h.deleted = nil, nil
			id := m.Capture(capture.Terminator) // if it is "", no line can remove it
			h.live[id], serviceOf[id] = true, service
		case service != "" && m.Capture(capture.Did) == "deleted":
			n.ensureHosting(service).deleted = n.cite(m)
		case service != "":
			n.ensureHosting(service).deleted = nil
		default:
			for _, id := range TerminatorsIn(m) {
				n.removeTerminator(serviceOf[id], id, m)
			}
		}
	}
}

func (n *Network) ensureHosting(service string) *hosting {
	if n.hostings[service] == nil {
		n.hostings[service] = &hosting{live: map[string]bool{}}
	}
	return n.hostings[service]
}

// hostingOf returns the record of a service, given by name or ID.
func (n *Network) hostingOf(service string) *hosting {
	return cmp.Or(n.hostings[n.names.Services.Name(service)], &hosting{})
}

// removeTerminator notes that a service lost a terminator. If that was its last, and it was hosted only for minutes in
// which no dial reached them, those terminators repaired nothing.
func (n *Network) removeTerminator(service, id string, line *event.Match) {
	h := n.hostings[service]
	if h == nil || !h.live[id] {
		return
	}
	if delete(h.live, id); len(h.live) > 0 {
		return
	}

	h.emptied = n.cite(line)
	from := h.hostedAt[h.settled]
	if h.rejectedAt == nil {
		reachedHost := func(o *observation) bool { return o.reach() == ReachedHost }
		h.rejectedAt = append([]time.Time{}, timesOf(generic.Filter(n.byService[service], reachedHost), false)...)
	}
	_, wasUsed := health.FirstBetween(n.successesOn(route{service: service}), from, h.emptied.At)
	_, wasReached := health.FirstBetween(h.rejectedAt, from, h.emptied.At)
	if !wasUsed && !wasReached && h.emptied.At.Sub(from) < event.Related {
		h.hostedAt, h.hostedBy = h.hostedAt[:h.settled], h.hostedBy[:h.settled]
	}
	h.settled = len(h.hostedAt)
}

// LastRemoval returns the line in which a service lost its last known terminator, or nil if it has been hosted or
// dialed since. The logs may have begun after the creation of another.
func (n *Network) LastRemoval(service string) *event.Match {
	if h := n.hostingOf(service); h.emptied != nil && h.reachedAt.Sub(h.emptied.At) <= event.Simultaneous {
		return h.emptied
	}
	return nil
}

// emptied is LastRemoval if the logs would show another terminator, and the service was not deleted.
func (n *Network) emptied(service string) *event.Match {
	if line := n.LastRemoval(service); line != nil && n.staysUnhosted(service, line.At) {
		return line
	}
	return nil
}

// LackOfTerminator returns a failing sign if the last dial of a service found no terminator, and a log that would show
// a new one goes on without any that stayed. Otherwise it returns the zero Sign.
func (n *Network) LackOfTerminator(service string) subject.Sign {
	failures := n.outcomeLogOf(service).failures
	if len(failures) == 0 {
		return subject.Sign{}
	}
	last := failures[len(failures)-1]
	if last.reason != dialreason.NobodyHosts || !n.staysUnhosted(service, last.at) {
		return subject.Sign{}
	}
	emptied := n.hostingOf(service).emptied
	if emptied == nil && n.routerReturnedAfter(last.at) { // it may have brought back terminators that it had kept
		return subject.Sign{}
	}

	name := n.names.Services.Name(service)
	if emptied != nil && emptied.At.After(last.at) {
		return subject.Fails(emptied, "Service "+name+" lost its last terminator again at "+event.TimeOfDay(emptied.At))
	}
	return subject.Fails(n.LastFailure(service),
		"No terminator has been created for "+name+" since its last failed dial, at "+event.TimeOfDay(last.at))
}

// routerReturnedAfter reports whether a control channel that was down at a time has come back.
func (n *Network) routerReturnedAfter(at time.Time) bool {
	cameBack := func(s *health.Span) bool { return s.Kind == diagnosis.ControlChannel && s.Recovery != nil }
	for _, spans := range n.around.Connections {
		if slices.ContainsFunc(spans.At(at.Add(-event.Simultaneous)), cameBack) {
			return true
		}
	}
	return false
}

// unhostedRun returns the last of some ordered failures that found no terminator, if the service still has none.
// That state lasts, however far apart the dials are.
func (n *Network) unhostedRun(failures []*observation) []*observation {
	if n.LackOfTerminator(failures[0].service).Line == nil {
		return nil
	}

	for i, o := range slices.Backward(failures) {
		if o.reason != dialreason.NobodyHosts && o.reason != "" {
			return failures[i+1:]
		}
	}
	return failures
}

// staysUnhosted reports whether the logs would show a terminator after a time, and no line or list shows the service to
// be hosted, dialed or deleted since.
func (n *Network) staysUnhosted(service string, since time.Time) bool {
	h := n.hostingOf(service)
	if h.deleted != nil || h.isListed || !n.showsHostingAt(since) || h.reachedAt.Sub(since) > event.Simultaneous {
		return false
	}

	if h.emptied == nil {
		since = since.Add(-event.Simultaneous) // dials fail up to the moment of a creation
	}
	_, isHosted := health.FirstBetween(h.hostedAt, since, time.Time{})
	return !isHosted
}

func (n *Network) showsHostingAt(at time.Time) bool {
	return event.HasDate(at) && !at.Before(n.around.HostingFrom) && !at.After(n.around.HostingUntil)
}

// Deletion returns the event that shows a service to be deleted, or nil.
func (n *Network) Deletion(service string) *event.Match { return n.hostingOf(service).deleted }

// judgeHosting withdraws the all-clear for a service that has lost its last known host since its last dial.
func (n *Network) judgeHosting(s *ServiceState) {
	d := s.Trace
	if s.Status != diagnosis.DialsSucceed && s.Status != diagnosis.DialsRecovered {
		return
	}

	if line := n.emptied(d.Service); line != nil {
		d.scope = "Its last known terminator was removed at " + event.TimeOfDay(line.At) + "."
	} else if host, line := n.lastHostLeft(d); line != nil {
		d.scope = "Its last known host, " + host + ", stopped hosting it at " + event.TimeOfDay(line.At) + "."
	} else {
		return
	}
	s.Status = diagnosis.DialsOutdated
	d.Step = ""
	d.Missing = nil
}

// lastHostLeft returns the last of the known hosts of a service, and the line with which it left, if all of them have
// shut down or lost the service, and no dial or terminator has followed.
func (n *Network) lastHostLeft(d *Dial) (host string, last *event.Match) {
	for _, l := range n.hostLogs(d.Service) {
		left := n.departureOf(l.node, d.Service)
		if left == nil {
			return "", nil
		}
		if last == nil || left.At.After(last.At) {
			host, last = l.node.Name, left
		}
	}
	if last == nil || d.lastAttempt().After(last.At) || n.NextTerminator(d.Service, last.At) != nil {
		return "", nil
	}
	if h := n.hostingOf(d.Service); h.isListed || len(h.live) > 0 && n.showsHostingAt(last.At) { // it has another host
		return "", nil
	}
	return host, last
}
