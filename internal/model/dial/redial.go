package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// A Doubt is why a dial that got through does not prove that its service works again.
type Doubt int

// The doubts.
const (
	NoDoubt      Doubt = iota
	MayTimeOut         // the backend had been silent, and the host's log ends before this dial would time out
	IsReset            // a backend connection broke after each of the last dials
	OthersWorked       // dials to other ports or through other hosts succeeded throughout, and it may be one of them
)

// minSelectiveFailures is how many dials must fail among successful ones to be more than stray.
const minSelectiveFailures = 3

// Failed says which failures of a service a later dial must disprove.
type Failed struct {
	From, Last time.Time // From is zero for the outage that leads up to Last
	Host       string    // if set, only the dials at this node count
	TimedOut   bool      // earlier logs show that the backend server did not answer
}

// A Proof is the first dial of a service that succeeded after some had failed.
type Proof struct {
	Line  *event.Match // nil if no dial has succeeded since; its text is not kept
	Doubt Doubt
	Reset *event.Match // the last broken connection, if the doubt is IsReset
}

// Holds reports whether a dial has succeeded, and nothing casts doubt on it.
func (p Proof) Holds() bool { return p.Line != nil && p.Doubt == NoDoubt }

// ProofOf says whether a dial proves that a service works again. The diagnosis, zlog dial and --after all ask here.
func (n *Network) ProofOf(service string, failed Failed) (p Proof) {
	if failed.From.IsZero() {
		failed.From = failed.Last
		if start := n.outageStart(service, failed.Last); !start.IsZero() && n.Tally(service, failed.Last, failed.Last).Failed > 0 {
			failed.From = start
		}
	}
	if failed.Host != "" {
		return n.proofAtHost(service, failed)
	}

	at := n.RecoveryOf(service, failed.From, failed.Last).Dialed
	if at.IsZero() {
		return p
	}
	p.Line = n.SuccessAt(service, at)
	p.Reset = n.lastReset(service, "", at)

	last := n.lastFailureAtBackend(service, failed)
	switch {
	case p.Reset != nil:
		p.Doubt = IsReset
	case (failed.TimedOut || last != nil && IsSilence(last.reason)) && n.mayTimeOut(service, at):
		p.Doubt = MayTimeOut
	case last != nil && n.failedSelectively(service, failed) && !n.hasWorkedLike(last, at):
		p.Doubt = OthersWorked
	}
	return p
}

// proofAtHost is ProofOf for one of several hosts of a service.
func (n *Network) proofAtHost(service string, failed Failed) (p Proof) {
	isLaterSuccess := func(o *observation) bool {
		return o.ok && o.log.node.Name == failed.Host && o.lastTime().After(failed.Last)
	}
	later := generic.Filter(n.outcomes(service), isLaterSuccess)
	if len(later) == 0 {
		return p
	}

	first := cmp.Or(later[0].between(failed.Last.Add(1), later[0].lastTime()), later[0])
	p.Line = first.successLine()
	p.Reset = n.lastReset(service, failed.Host, failed.Last)

	last := n.lastFailureAtBackend(service, failed)
	switch timedOut := failed.TimedOut || last != nil && IsSilence(last.reason); {
	case p.Reset != nil:
		p.Doubt = IsReset
	case timedOut && first.isArrival() && first.log.end().Sub(first.firstTime()) < connectTimeout:
		p.Doubt = MayTimeOut
	}
	return p
}

// lastFailureAtBackend returns the last of some failed dials that reached a host, preferably as that host logged it.
// It returns nil if none did.
func (n *Network) lastFailureAtBackend(service string, failed Failed) (last *observation) {
	l := n.ledgerOf(service)
	for _, f := range slices.Backward(l.failures[l.index(failed.From):max(l.index(failed.From), l.index(failed.Last.Add(1)))]) {
		switch {
		case f.reach() != ReachedHost && !f.isAtHost(), failed.Host != "" && f.log.node.Name != failed.Host:
		case f.isAtHost():
			return f.observation
		case last == nil:
			last = f.observation
		}
	}
	return last
}

// failedSelectively reports whether some dials of a service succeeded while others kept failing.
func (n *Network) failedSelectively(service string, failed Failed) bool {
	tally := n.Tally(service, failed.From, failed.Last)
	return tally.Failed >= minSelectiveFailures && tally.Dials > tally.Failed
}

// hasWorkedLike reports whether, from a time on, the host that logged a failure has served a dial to the same port.
func (n *Network) hasWorkedLike(failure *observation, from time.Time) bool {
	if !failure.isAtHost() || failure.server == "" {
		return false
	}
	return slices.ContainsFunc(successfulDials(n.outcomes(failure.service), from, n.lastLine), func(o *observation) bool {
		return o.log.node == failure.log.node && (o.server == "" || portOf(o.server) == portOf(failure.server))
	})
}

// portOf returns what follows the last colon of an address.
func portOf(address string) string { return address[strings.LastIndexByte(address, ':')+1:] }
