package dial

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
)

const (
	// maxOutagePause is the longest pause between the failed dials of one outage. Package link splits failures at the
	// same pause.
	maxOutagePause = 4 * event.Related
	// staggered is how long into the outage of one service another must still work, to show that the two outages have
	// different causes.
	staggered = 3 * event.Nearby
)

// An Outage is a period in which the dials of some services fail for what may be one cause.
type Outage struct {
	Services   []string
	From, Last time.Time
	Failures   []time.Time // in order
	AtBackend  bool        // the dials reach the hosting tunneler, and fail at the backend server
	Nodes      []string    // the hosts and the terminating routers of its services
	Down       string      // the member of Nodes that went down or silent as the failures began, or ""
	// Opens is the earliest time of a line about its cause, if it closely follows another outage of its services.
	Opens time.Time
	// Closes is when the next outage of its services opens, if one follows closely. Ended is set if the logs show that
	// its cause was over by then, although the dials kept failing.
	Closes, Ended time.Time
}

// serviceOutage is the part of an Outage that concerns one service.
type serviceOutage struct {
	Outage
	servers map[server]bool
	refused bool // every server refuses connections
	total   bool // hardly any dial succeeds
}

// A server is a backend address as one hosting process sees it.
type server struct {
	from    *processLog
	address string
}

// SeparateOutages returns the outages that overlap a period, in order. Services share an outage unless the logs show
// that they fail for different causes. Services whose failures are too brief to report are left out.
func (c *Conclusions) SeparateOutages(from, to time.Time) []Outage {
	var groups [][]*serviceOutage
	seen := outageSet{services: map[string]bool{}, addresses: map[string]bool{}}
	for _, service := range textutil.SortedKeys(c.byService) {
		for _, o := range c.outagesOf(service, from, to) {
			joined := []*serviceOutage{o}
			isAlone := seen.add(o)
			if isAlone {
				groups = append(groups, joined)
				continue
			}

			groups = slices.DeleteFunc(groups, func(g []*serviceOutage) bool {
				isRelated := slices.ContainsFunc(g, func(p *serviceOutage) bool { return !c.areIndependent(o, p) })
				if isRelated {
					joined = append(g, joined...)
				}
				return isRelated
			})
			groups = append(groups, joined)
		}
	}

	all := make([]Outage, len(groups))
	for i, g := range groups {
		var others []Outage
		for _, p := range g[1:] {
			others = append(others, p.Outage)
		}
		all[i] = g[0].Join(others...)
	}
	slices.SortStableFunc(all, func(a, b Outage) int { return a.From.Compare(b.From) })
	return all
}

// An outageSet sums up some outages, so that each of many relapses or refusing backends need not be compared with all
// the others.
type outageSet struct {
	lastFailure         time.Time
	services, addresses map[string]bool
	hasOtherFault       bool // one of the outages is not at a known backend
}

// add adds o, and reports whether areIndependent is sure to hold for o and every outage before it.
func (s *outageSet) add(o *serviceOutage) (isAlone bool) {
	if !o.AtBackend || len(o.servers) == 0 {
		s.hasOtherFault = true
	}

	isShared := s.services[o.Services[0]]
	s.services[o.Services[0]] = true
	for x := range o.servers {
		isShared = isShared || s.addresses[x.address]
		s.addresses[x.address] = true
	}

	isLaterPhase := !o.Opens.IsZero() && s.lastFailure.Sub(o.From) < staggered
	s.lastFailure = event.Later(s.lastFailure, o.Last)
	hasOwnBackend := o.refused && !isShared && !s.hasOtherFault
	return isLaterPhase || hasOwnBackend
}

// Join returns the outage that consists of o and others.
func (o Outage) Join(others ...Outage) Outage {
	if len(others) == 0 {
		return o
	}

	o.Services = slices.Clone(o.Services)
	o.Nodes = slices.Clone(o.Nodes)
	o.Failures = slices.Clone(o.Failures)
	for _, other := range others {
		o.Services = append(o.Services, other.Services...)
		o.Nodes = append(o.Nodes, other.Nodes...)
		o.Failures = append(o.Failures, other.Failures...)
		o.AtBackend = o.AtBackend && other.AtBackend
		o.Down = cmp.Or(o.Down, other.Down)
		o.Opens = firstKnown(o.Opens, other.Opens)
		o.Closes = event.Later(o.Closes, other.Closes)
		o.Ended = event.Later(o.Ended, other.Ended)
	}

	slices.Sort(o.Services)
	slices.Sort(o.Nodes)
	slices.SortFunc(o.Failures, time.Time.Compare)
	o.Services = slices.Compact(o.Services)
	o.Nodes = slices.Compact(o.Nodes)
	o.From, o.Last = o.Failures[0], o.Failures[len(o.Failures)-1]
	return o
}

// Overlaps reports whether dials failed in both o and other for more than a minute.
func (o Outage) Overlaps(other Outage) bool {
	return other.Last.Sub(o.From) > event.Nearby && o.Last.Sub(other.From) > event.Nearby
}

// indexedDials holds the dials of one service in the forms that each of its outages searches.
type indexedDials struct {
	failures []time.Time // in order
	index    func() *timeIndex
}

func (n *Network) indexedDialsOf(service string) *indexedDials {
	if n.indexedDials[service] == nil {
		dials := n.outcomes(service)
		index := sync.OnceValue(func() *timeIndex { return newTimeIndex(dials) })
		n.indexedDials[service] = &indexedDials{failures: timesOf(dials, false), index: index}
	}
	return n.indexedDials[service]
}

// outagesOf returns the outages of one service that overlap a period.
func (c *Conclusions) outagesOf(service string, from, to time.Time) (all []*serviceOutage) {
	dials := c.indexedDialsOf(service)
	failures := dials.failures
	index := dials.index
	spans := c.spansOf(service)
	for i, s := range spans {
		if s.last.Before(from) || s.from.After(to) {
			continue
		}

		outage := &serviceOutage{servers: map[server]bool{}, refused: true}
		first := sort.Search(len(failures), func(k int) bool { return !failures[k].Before(s.from) })
		end := sort.Search(len(failures), func(k int) bool { return failures[k].After(s.last) })
		outage.Services = []string{service}
		outage.Failures = slices.Clone(failures[first:end])
		if len(health.AttemptsAt(slices.Clone(outage.Failures))) < 2 {
			continue
		}

		outage.From, outage.Last = s.from, s.last
		outage.Opens = s.opens
		outage.Ended = s.ended
		if i+1 < len(spans) {
			outage.Closes = spans[i+1].opens
		}
		if s.away != nil && s.away.isOwn {
			outage.Down = s.away.node
		}
		outage.Nodes = c.Providers(service)

		failed := index().failedDials(outage.From, outage.Last)
		atBackend := slices.DeleteFunc(slices.Clone(failed),
			func(k *observation) bool { return k.step != dialstep.Server })
		for _, k := range atBackend {
			if k.server != "" {
				outage.servers[server{k.log, k.server}] = true
				outage.refused = outage.refused && k.reason == dialreason.Refused
			}
		}
		outage.AtBackend = 2*countDials(atBackend) > countDials(failed)

		succeeded := index().successfulDials(outage.From.Add(staggered), outage.Last.Add(-staggered))
		outage.total = 10*countDials(succeeded) <= countDials(failed)

		// Before the backend server, a short first phase may be only one spell of an intermittent fault.
		gaveWayAtBackend := outage.AtBackend && !outage.Closes.IsZero()
		isPhase := !outage.Opens.IsZero() || gaveWayAtBackend
		if outage.Last.Sub(outage.From) >= minIncidentDuration || isPhase || c.hasFact(service) {
			all = append(all, outage)
		}
	}
	return all
}

// areIndependent reports whether the logs show that the outages of two services have different causes.
func (n *Network) areIndependent(a, b *serviceOutage) bool {
	if a.isOtherPhase(b) || b.isOtherPhase(a) {
		return true
	}
	if a.Services[0] == b.Services[0] {
		return false
	}

	sameServer, sameNetwork := false, false
	for x := range a.servers {
		for y := range b.servers {
			sameServer = sameServer || x.is(y)
			sameNetwork = sameNetwork || x.from == y.from || x.isAt(y)
		}
	}
	if sameServer {
		return false
	}

	if a.AtBackend != b.AtBackend && a.isElsewhereThan(b) {
		return true
	}
	bothNameServers := len(a.servers) > 0 && len(b.servers) > 0
	if a.AtBackend && b.AtBackend && bothNameServers {
		// A server refuses connections itself, whereas a timeout may be due to the network that leads to both.
		if a.refused || b.refused || !sameNetwork {
			return true
		}
	}

	if !a.total || !b.total {
		return false // one cause can let some dials through, so a success proves nothing
	}
	return n.workedDuring(a, b) || n.workedDuring(b, a)
}

// isElsewhereThan reports whether two outages, of which only one is at a backend server, are known to have different
// places: they share no node, or a node that is down accounts for one of them.
func (o *serviceOutage) isElsewhereThan(other *serviceOutage) bool {
	if len(o.Nodes) == 0 || len(other.Nodes) == 0 {
		return false
	}
	return o.Down != "" || other.Down != "" || !textutil.Intersect(o.Nodes, other.Nodes)
}

// workedDuring reports whether the service of o had a successful dial in the middle of the outage other, before or
// after o.
func (n *Network) workedDuring(o, other *serviceOutage) bool {
	from, to := other.From.Add(staggered), other.Last.Add(-staggered)
	return slices.ContainsFunc(n.Successes(o.Services[0], from, to), func(at time.Time) bool {
		duringOther := at.After(from) && at.Before(to)
		outsideOwn := at.Before(o.From) || at.After(o.Last)
		return duringOther && outsideOwn
	})
}

// isOtherPhase reports whether o follows other, and a boundary between two phases of either service divides them.
func (o *serviceOutage) isOtherPhase(other *serviceOutage) bool {
	hasBoundary := !o.Opens.IsZero() || !other.Closes.IsZero() && other.From.Before(o.From)
	return hasBoundary && other.Last.Sub(o.From) < staggered
}

// is reports whether two servers have the same address on the same host.
func (s server) is(other server) bool { return s.address == other.address && s.isAt(other) }

// isAt reports whether two servers are on one host. A loopback address is a different host for each hosting process.
func (s server) isAt(other server) bool {
	host := func(address string) string {
		address, _, _ = strings.CutLast(address, ":")
		return strings.Trim(address, "[]")
	}
	return host(s.address) == host(other.address) && (s.from == other.from || !inventory.IsLoopback(host(s.address)))
}

// hasFact reports whether a fact is about the failing dials of a service.
func (c *Conclusions) hasFact(service string) bool {
	for _, about := range c.incidents {
		if slices.Contains(about.Services, service) {
			return true
		}
	}
	return false
}
