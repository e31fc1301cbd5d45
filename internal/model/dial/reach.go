package dial

import (
	"iter"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// A Reach is how far a failed dial is known to have got. It lets a client's log tell two faults apart, although that
// log shows no successes and often names no service.
type Reach int

// The reaches, in the order of the path.
const (
	UnknownReach      Reach = iota
	ReachedNothing          // the client had no session, no edge router or no answer
	ReachedController       // the controller found no terminator
	ReachedHost             // the host rejected the dial
)

func (o *observation) reach() Reach {
	switch {
	case o.reason == dialreason.HostRefused || o.step == dialstep.Server:
		return ReachedHost
	case o.reason == dialreason.NobodyHosts:
		return ReachedController
	case o.reason == dialreason.Unanswered || o.reason == dialreason.NoRouter || o.step == dialstep.ClientLogin ||
		o.step == dialstep.ClientSession:
		return ReachedNothing
	}
	return UnknownReach
}

// ReachOf returns the reach of the failed dial that a line reports or directly follows. A client logs the outcome of a
// dial in the line after its reason.
func (n *Network) ReachOf(m *event.Match) Reach {
	for _, o := range slices.Backward(n.failuresBefore(m, 0)) {
		if o.folded || m.Count > 1 || o.line == m.Line || o.line+1 == m.Line {
			return o.reach()
		}
	}
	return UnknownReach
}

// CommonReach returns the reach of the first and the last dial that some ordered lines report, if it is the same.
func (n *Network) CommonReach(lines []*event.Match) Reach {
	firstKnown := func(all iter.Seq2[int, *event.Match]) Reach {
		for _, m := range all {
			if reach := n.ReachOf(m); reach != UnknownReach {
				return reach
			}
		}
		return UnknownReach
	}
	if first := firstKnown(slices.All(lines)); first != UnknownReach && first == firstKnown(slices.Backward(lines)) {
		return first
	}
	return UnknownReach
}

// Breakthrough returns since when the failed dials of a client have all reached a host, if its earlier ones from a time
// on reached nothing. Otherwise it returns the zero time. isProven is false if a service with the earlier error has not
// been seen to get further.
func (n *Network) Breakthrough(client string, from time.Time) (at time.Time, isProven bool) {
	const minDials = 3
	own := generic.Filter(n.outcomes(""), func(o *observation) bool {
		return !o.ok && o.loggedBy == dialstep.Client && o.log.node.Name == client && !o.lastTime().Before(from)
	})
	earlier := generic.Filter(own, func(o *observation) bool { return o.reach() == ReachedNothing })
	attempts := health.AttemptsAt(timesOf(earlier, false))
	if len(attempts) < minDials {
		return time.Time{}, false
	}

	last := latest(earlier).lastTime()
	end := latest(own).lastTime()
	later := failedDials(own, last.Add(1), end)
	// Errors that alternate, as with one hung edge router of two, are both current.
	pace := last.Sub(attempts[0]) / time.Duration(len(attempts)-1)
	hasStopped := end.Sub(last) >= max(event.Nearby, minDials*pace) && countDials(later) >= minDials
	if !hasStopped || !generic.Every(later, func(o *observation) bool { return o.reach() == ReachedHost }) {
		return time.Time{}, false
	}

	further := servicesOf(later)
	isProven = generic.Every(servicesOf(earlier), func(service string) bool {
		return slices.Contains(further, service)
	})
	return timesOf(later, false)[0], isProven
}
