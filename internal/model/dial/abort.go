package dial

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
)

// A client's tunneler aborts an intercepted connection if its dial gets no answer for about 40 seconds. An earlier or a
// later abort is about a connection that had been established.
const (
	minAbortDelay = 15 * time.Second
	maxAbortDelay = 50 * time.Second
)

// joinAborts finds the arrival at a host for each connection that a client aborted, by its socket and its time. The
// abort gets the service of that arrival, which is no success.
func (s *logSet) joinAborts() {
	bySocket := map[uint64][]*observation{}
	for _, l := range s.orderedLogs {
		for _, o := range l.aborts() {
			bySocket[o.socket] = append(bySocket[o.socket], o)
		}
	}
	if len(bySocket) == 0 {
		return
	}
	for _, aborts := range bySocket {
		sortByTime(aborts)
	}

	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			if abort := o.findAbort(bySocket[o.socket]); abort != nil {
				abort.service = o.service
				abort.arrival = o
				o.isAborted = true
				o.failsAfter(abort.firstTime().Sub(o.firstTime()))
			}
		}
	}
}

// aborts returns the aborted connections in l whose socket is known.
func (l *processLog) aborts() []*observation {
	return generic.Filter(l.observations, func(o *observation) bool { return o.isAbort && o.socket != 0 })
}

// findAbort returns the abort that ended the dial of o, or nil if o is no such arrival. aborts are those with the
// socket of o, in order. Every tunneler has the same source address, so the clients must not be known to differ.
func (o *observation) findAbort(aborts []*observation) *observation {
	if len(aborts) == 0 || !o.isArrival() {
		return nil
	}

	delay := func(i int) time.Duration { return aborts[i].firstTime().Sub(o.firstTime()) }
	first := sort.Search(len(aborts), func(i int) bool { return delay(i) >= minAbortDelay })
	for i := first; i < len(aborts) && delay(i) <= maxAbortDelay; i++ {
		l := aborts[i].log
		if o.isComparableWith(l) && (l.client == "" || l.client == o.client) {
			return aborts[i]
		}
	}
	return nil
}

// markFinalAborts marks the aborts in l at which the client had lost all its edge routers. No response can reach their
// dials, so the client's other failures are about other dials.
func (n *Network) markFinalAborts(l *processLog) {
	isUp := func(s *health.Span) bool { return s.State == connection.Up }
	for _, o := range l.aborts() {
		justBefore := o.firstTime().Add(-1) // a reconnect may have the same timestamp
		routers := n.around.Connections[l.node.Name].At(justBefore).OfKind(diagnosis.EdgeRouter)
		o.isFinalAbort = len(routers) > 0 && !slices.ContainsFunc(routers, isUp)
	}
}

// blameBackend turns each abort in l into a failure at the backend server, if its host was waiting for that server.
// If other dials were lost on the way to the host, the answers may have been lost on the way back.
func (l *processLog) blameBackend() {
	aborts := l.aborts()
	lost := timesOf(generic.Filter(aborts, func(o *observation) bool { return o.arrival == nil }), false)
	for _, o := range aborts {
		if o.arrival == nil {
			continue
		}

		at := o.firstTime()
		_, losesDials := health.FirstBetween(lost, at.Add(-event.Nearby), at.Add(event.Nearby))
		if o.arrival.hasTimedOut || !losesDials && o.awaitsHostTimeout() {
			atBackend := *o.kind
			atBackend.step = dialstep.Server
			atBackend.reason = dialreason.NoAnswer
			atBackend.target = o.arrival.server
			o.kind = &atBackend
		}
	}
}

// awaitsHostTimeout reports whether the host was still running at the abort o, and its log ends without an error before
// its own timeout is due.
func (o *observation) awaitsHostTimeout() bool {
	end := o.arrival.log.end()
	wasRunning := o.firstTime().Sub(end) <= minAbortDelay
	return wasRunning && !o.arrival.superseded && end.Sub(o.arrival.firstTime()) < connectTimeout
}

func (o *observation) isAbortedAtBackend() bool { return o.isAbort && o.step == dialstep.Server }

// hangsAtBackend reports whether clients keep aborting dials whose host is waiting for the backend server.
func (a serviceAnalysis) hangsAtBackend() bool {
	const minAttempts = 3
	aborts := generic.Filter(a.decisive, (*observation).isAbortedAtBackend)
	if len(health.AttemptsAt(timesOf(aborts, false))) < minAttempts {
		return false
	}
	return a.lastLine.Sub(a.lastFailure().lastTime()) <= health.RetryGap
}

// IsProvisional reports whether a fact is about aborted dials that have not yet failed for as long as an outage must.
func (c *Conclusions) IsProvisional(fact *event.Match) bool {
	return slices.Contains(c.provisional, fact)
}
