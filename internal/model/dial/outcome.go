package dial

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
)

const (
	// connectTimeout is how long a hosting tunneler can wait for a backend server that does not answer. Linux gives up
	// after six retransmissions, which take 127 to 135 seconds.
	connectTimeout = 140 * time.Second
	// rejectionDelay is how late a hosting tunneler logs that a backend server is unreachable or refuses a connection.
	// Linux gives up on an unanswered ARP request after three seconds.
	rejectionDelay = 5 * time.Second
	// maxAttempts is how often one dial can arrive at a host: a controller tries each circuit twice by default.
	maxAttempts = 2
	// maxConcurrent limits how many earlier arrivals a timeout is compared with.
	maxConcurrent = 256
)

// outcomes returns the observations of a service that show how and when a dial ended. The empty service stands for all,
// including the dials whose service no line names.
func (n *Network) outcomes(service string) []*observation {
	service = n.names.Services.Name(service)
	if known, ok := n.outcomesOf[service]; ok {
		return known
	}

	all := slices.Clone(n.byService[service])
	for i := 0; service == "" && i < len(n.orderedLogs); i++ {
		all = append(all, n.orderedLogs[i].observations...)
	}
	isUnsettled := func(o *observation) bool {
		// A router reports that it passed a dial on, and any failure only later.
		isForwarded := o.ok && o.loggedBy == dialstep.Egress
		mayFail := isForwarded && event.Later(n.lastLine, n.around.End).Sub(o.firstTime()) < routerWait
		return o.superseded || o.firstTime().IsZero() || mayFail
	}
	n.outcomesOf[service] = slices.DeleteFunc(all, isUnsettled)
	return n.outcomesOf[service]
}

// markSuperseded marks the observations that do not show the final outcome of their dial. A hosting tunneler logs only
// that a dial arrived, so an arrival is a success only if it cannot be one of the failures.
func (n *Network) markSuperseded() {
	if !n.failed {
		return
	}

	var all []*observation
	for _, l := range n.orderedLogs {
		all = append(all, l.observations...)
	}

	byCircuit := supersededByCircuit(all)
	atHost := failedArrivals(all)
	for _, o := range all {
		o.superseded = o.superseded || o.isAborted || byCircuit[o] || atHost[o] != nil
		if failure := atHost[o]; failure != nil {
			o.failsAfter(failure.time.Sub(o.time))
		}
	}

	for _, observations := range n.byService {
		supersedeUnanswered(observations)
		supersedeInterrupted(observations)
		n.supersedePending(observations)
		supersedeRetried(observations)
	}
}

// supersededByCircuit returns the failed attempts whose retry succeeded, and the lines that report progress for a dial
// that then failed, as far as their circuit IDs show.
func supersededByCircuit(observations []*observation) map[*observation]bool {
	out := map[*observation]bool{}
	if !slices.ContainsFunc(observations, func(o *observation) bool { return !o.ok }) {
		return out
	}

	established := map[uint64]bool{}
	failed := map[uint64]bool{}
	for _, o := range observations {
		switch {
		case o.circuit == 0:
		case !o.ok:
			failed[o.circuit] = true
		case o.loggedBy.Index() <= dialstep.Controller.Index(): // these steps log a success only for a complete circuit
			established[o.circuit] = true
		}
	}

	for _, o := range observations {
		if failed[o.circuit] && o.ok != established[o.circuit] {
			out[o] = true
		}
	}
	return out
}

// An arrival is one dial of an observation at a host.
type arrival struct {
	*observation
	at time.Time
}

// supersedeUnanswered discards the arrivals that other nodes may have given up on. The host logs no error for them if
// its backend server answers late, or if the log ends first. observations are those of one service.
func supersedeUnanswered(observations []*observation) {
	timeouts := newOutcomeLog(slices.DeleteFunc(slices.Clone(observations), func(o *observation) bool {
		return o.ok || o.superseded || o.firstTime().IsZero() || !o.isTimeout() || o.arrival != nil
	}))
	arrivals := arrivalsBefore(timeouts, observations)
	clients := map[string]bool{}
	for _, a := range arrivals {
		clients[a.clientKey] = a.clientKey != ""
	}

	type claim struct {
		arrival int
		by      dialstep.Step // the kind of log
		isFinal bool
	}
	claimed := map[claim]bool{}
	unanswered := map[*observation][]time.Time{}
	end := 0
	for _, f := range timeouts.failures {
		for end < len(arrivals) && !arrivals[end].at.After(f.at) {
			end++
		}

		attempts := 1
		if f.isFinal() {
			attempts = maxAttempts
		}
		isNamed := f.loggedBy == dialstep.Client && clients[f.clientKey] // a router knows only the client's hostname
		for i := end - 1; i >= max(0, end-maxConcurrent) && attempts > 0; i-- {
			a := arrivals[i]
			c := claim{i, f.vantagePoint(), f.isFinal()}
			isTooOld := f.at.Sub(a.at) > routerWait
			isOtherClient := isNamed && a.clientKey != f.clientKey
			if isTooOld || isOtherClient || claimed[c] {
				continue
			}

			claimed[c] = true
			a.failsAfter(f.at.Sub(a.at))
			unanswered[a.observation] = append(unanswered[a.observation], a.at)
			attempts--
		}
	}

	for o, times := range unanswered {
		o.discard(times)
	}
}

// arrivalsBefore returns the arrivals among some observations that one of some timeouts follows, in order.
func arrivalsBefore(timeouts *outcomeLog, observations []*observation) (arrivals []arrival) {
	seen := sightings{}
	for _, o := range observations {
		if len(timeouts.failures) == 0 || !o.isArrival() || o.firstTime().IsZero() {
			continue
		}
		o.eachDial(seen, func(at time.Time, _ int) {
			if i := timeouts.index(at); i < len(timeouts.failures) && timeouts.failures[i].at.Sub(at) <= routerWait {
				arrivals = append(arrivals, arrival{o, at})
			}
		})
	}
	slices.SortStableFunc(arrivals, func(a, b arrival) int { return a.at.Compare(b.at) })
	return arrivals
}

// discard removes the dials at some times from o, and supersedes o if none is left.
func (o *observation) discard(times []time.Time) {
	slices.SortFunc(times, time.Time.Compare)
	var kept []time.Time
	var refinements []event.Refinement
	for i, at := range o.appendTimes(nil, o.firstTime()) {
		if _, found := slices.BinarySearchFunc(times, at, time.Time.Compare); !found {
			kept = append(kept, at)
			refinements = append(refinements, o.refinementOf(i))
		}
	}
	if len(kept) == 0 {
		o.superseded = true
		return
	}

	o.dials -= len(o.repeats) + 1 - len(kept)
	o.time = o.time.Add(kept[0].Sub(o.firstTime()))
	o.span = kept[len(kept)-1].Sub(kept[0])
	o.refinements = refinements
	o.repeats = o.repeats[:0]
	for _, at := range kept[1:] {
		o.repeats = append(o.repeats, at.Sub(kept[0]))
	}
}

// supersedePending marks the last arrivals of a host whose dials have been failing, if their errors are not yet
// overdue. observations are those of one service, in order.
func (n *Network) supersedePending(observations []*observation) {
	failing := map[*processLog]*observation{} // the last outcome in that log, if it is a failure
	// wait is how long other nodes took to give up on a dial, or 0 if one has succeeded since.
	var wait time.Duration
	end := event.Later(n.lastLine, n.around.End)

	for _, o := range observations {
		switch {
		case o.isAborted:
			wait = maxAbortDelay
		case o.superseded:
		case o.loggedBy != dialstep.Host:
			if o.isTimeout() && o.arrival == nil {
				wait = max(wait, routerWait)
			}
		case o.folded:
			if o.ok {
				wait = 0
			}
		case !o.ok:
			failing[o.log] = o
		case event.Later(end, o.log.node.Last).Sub(o.firstTime()).Abs() < wait:
			o.superseded = true
			o.pendingFor = wait // the host's own error takes minutes
		case failing[o.log] != nil && n.mayStillFail(o, failing[o.log]):
			o.superseded = true
			o.pendingFor = failing[o.log].latestError()
		default:
			delete(failing, o.log)
			wait = 0
		}
	}
}

// mayStillFail reports whether the logs end before an arrival would have failed in the same way as an earlier dial.
func (n *Network) mayStillFail(arrived, earlier *observation) bool {
	at := arrived.firstTime()
	host := arrived.log.node
	waited := host.Last.Sub(at).Abs() // the clock may have been set back since
	// A host whose dials work has nothing more to log, so only the other logs may show that time has passed.
	isOverdue := at.IsZero() || !host.IsUnplaced && event.Later(n.lastLine, n.around.End).Sub(at) > connectTimeout
	if isOverdue && earlier.delay() == 0 {
		return false
	}
	return waited < earlier.latestError()
}

// latestError returns how long after an arrival its host can log an error like that of the failure o.
func (o *observation) latestError() time.Duration {
	switch {
	case o.delay() > 0:
		return o.delay()
	case o.reason == dialreason.NameUnknown: // the resolver tries each of its servers in turn
		return routerWait
	}
	return rejectionDelay
}

// isArrival reports whether o is a hosting tunneler's line about an incoming dial.
func (o *observation) isArrival() bool { return o.ok && o.loggedBy == dialstep.Host }

// timeoutReasons are the reasons with which a node before the host stops waiting for a dial.
var timeoutReasons = []string{
	dialreason.HostSilent, dialreason.Unanswered, dialreason.RouteTimeout, dialreason.RoutersSilent,
}

// isTimeout reports whether a node before the host stopped waiting for a dial, which may have reached the host.
func (o *observation) isTimeout() bool { return slices.Contains(timeoutReasons, o.reason) }

// delay returns how long after every other node a host may have logged the failure o.
func (o *observation) delay() time.Duration {
	if o.loggedBy == dialstep.Host && o.reason == dialreason.NoAnswer {
		return connectTimeout
	}
	return 0
}

// awaitedController reports whether o is a router's request for a circuit that timed out.
func (o *observation) awaitedController() bool {
	return o.step == dialstep.Controller && o.reason == dialreason.NoAnswer
}
