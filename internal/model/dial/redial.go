package dial

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
)

// A Doubt is why a dial that got through does not prove that its service works again.
type Doubt int

// The doubts.
const (
	NoDoubt      Doubt = iota
	MayTimeOut         // the backend had been silent, and the host's log ends before this dial would time out
	IsReset            // a backend connection broke after each of the last dials
	OthersWorked       // dials to other ports or through other hosts succeeded throughout, and it may be one of them
	OtherPort          // the later dials were to ports that had not failed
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
	// UntriedPorts failed together with the port of Line, and have not been dialed since.
	UntriedPorts []string
}

// Holds reports whether a dial has succeeded, and nothing casts doubt on it.
func (p Proof) Holds() bool { return p.Line != nil && p.Doubt == NoDoubt }

// ProofOf says whether a dial proves that a service works again. The diagnosis, zlog dial and --after all ask here.
func (n *Network) ProofOf(service string, failed Failed) (p Proof) {
	if failed.From.IsZero() {
		failed.From = n.startOfFailures(service, failed.Last)
	}
	line, at := n.nextSuccess(service, failed)
	if line == nil {
		return p
	}

	p.Line = line
	p.Reset = n.lastReset(service, failed.Host, at)
	last := n.lastFailureAtBackend(service, failed)
	switch timedOut := failed.TimedOut || last != nil && IsSilence(last.reason); {
	case p.Reset != nil:
		p.Doubt = IsReset
	case timedOut && n.mayTimeOut(service, failed.Host, at):
		p.Doubt = MayTimeOut
	case last != nil && n.failedSelectively(service, failed):
		if like := n.successLike(last, at); like != nil {
			p.Line = like
		} else if !n.hasLeft(last) {
			p.Doubt = OthersWorked
		}
	case last != nil:
		n.comparePorts(&p, service, failed)
	}
	return p
}

// comparePorts makes p rest on a dial to a port that had failed, or on the port to which the service has moved.
func (n *Network) comparePorts(p *Proof, service string, failed Failed) {
	failures := map[string]int{} // by port
	hosts := map[*processLog]bool{}
	l := n.outcomeLogOf(service)
	first := l.index(failed.From)
	for _, f := range l.failures[first:max(first, l.index(failed.Last.Add(1)))] {
		namesServer := f.isAtHost() && f.server != ""
		if namesServer && (failed.Host == "" || f.log.node.Name == failed.Host) {
			failures[portOf(f.server)] += f.count
			hosts[f.log] = true
		}
	}
	maps.DeleteFunc(failures, func(_ string, count int) bool { return count < minSelectiveFailures })
	if len(failures) == 0 {
		return
	}

	var like, other *observation
	for _, o := range successfulDials(n.outcomes(service), failed.Last.Add(1), n.lastLine) {
		port := portOf(o.server)
		switch {
		case !o.isAtHost(), failed.Host != "" && !hosts[o.log]:
		case failures[port] > 0:
			like = cmp.Or(like, o)
			delete(failures, port)
		case like == nil && (port == "" || !hosts[o.log] || portOf(o.log.hosts[o.service]) == port):
			return
		default:
			other = cmp.Or(other, o)
		}
	}

	switch {
	case like != nil && other != nil && other.firstTime().Before(like.firstTime()):
		p.Line = like.successLine()
		fallthrough
	case like != nil, other != nil && n.hasMovedTo(service, other):
		p.UntriedPorts = textutil.SortedKeys(failures)
	case other != nil:
		p.Doubt = OtherPort
	}
}

// hasMovedTo reports whether first is the first dial to its port, and many more have succeeded there since.
func (n *Network) hasMovedTo(service string, first *observation) bool {
	const minDials = 10
	dials := generic.Filter(n.outcomes(service), func(o *observation) bool {
		return o.isAtHost() && portOf(o.server) == portOf(first.server)
	})
	count := 0
	for _, o := range successfulDials(dials, first.firstTime(), n.lastLine) {
		count += o.dials
	}
	return count >= minDials && !dials[0].firstTime().Before(first.firstTime()) &&
		dials[len(dials)-1].lastTime().Sub(first.firstTime()) > event.Related
}

// startOfFailures returns when the outage began that ends with a failed dial at a time. If no dial failed then, it
// returns that time.
func (n *Network) startOfFailures(service string, last time.Time) time.Time {
	if n.Tally(service, last, last).Failed == 0 {
		return last
	}
	return cmp.Or(n.outageStart(service, last), last)
}

// nextSuccess returns the line and the time of the first dial that succeeded after some failures, or nil.
func (n *Network) nextSuccess(service string, failed Failed) (*event.Match, time.Time) {
	if failed.Host == "" {
		at := n.RecoveryOf(service, failed.From, failed.Last).Dialed
		if at.IsZero() {
			return nil, at
		}
		return n.SuccessAt(service, at), at
	}

	for _, o := range n.outcomes(service) {
		if o.ok && o.log.node.Name == failed.Host && o.lastTime().After(failed.Last) {
			first := cmp.Or(o.between(failed.Last.Add(1), o.lastTime()), o)
			return first.successLine(), first.firstTime()
		}
	}
	return nil, time.Time{}
}

// hasLeft reports whether the host that logged a failure has since been shut down, or has given the service up.
func (n *Network) hasLeft(failure *observation) bool {
	if !failure.isAtHost() {
		return false
	}

	left := n.departureOf(failure.log.node, failure.service)
	return left != nil && left.At.After(failure.lastTime())
}

// departureOf returns the line with which a host last shut down or lost a service, unless it has served it since.
func (n *Network) departureOf(host *nodes.Node, service string) *event.Match {
	if l := host.LastLifetime(); l != nil && l.Shutdown() != nil {
		return l.Shutdown()
	}
	withdrawal := n.Withdrawal(host.Name, service)
	if withdrawal == nil {
		return nil
	}
	if served, _ := n.nextSuccess(service, Failed{Last: withdrawal.At, Host: host.Name}); served != nil {
		return nil // a changed config removes the service too, and adds it again
	}
	return withdrawal
}

// lastFailureAtBackend returns the last of some failed dials that reached a host, preferably as that host logged it.
// It returns nil if none did.
func (n *Network) lastFailureAtBackend(service string, failed Failed) (last *observation) {
	l := n.outcomeLogOf(service)
	first := l.index(failed.From)
	for _, f := range slices.Backward(l.failures[first:max(first, l.index(failed.Last.Add(1)))]) {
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

// successLike returns the first line, from a time on, in which the host that logged a failure serves a dial to the same
// port, or nil.
func (n *Network) successLike(failure *observation, from time.Time) *event.Match {
	if !failure.isAtHost() || failure.server == "" {
		return nil
	}
	for _, o := range successfulDials(n.outcomes(failure.service), from, n.lastLine) {
		if o.log.node == failure.log.node && (o.server == "" || portOf(o.server) == portOf(failure.server)) {
			return cmp.Or(o.between(from, o.lastTime()), o).successLine()
		}
	}
	return nil
}

// portOf returns what follows the last colon of an address.
func portOf(address string) string { return address[strings.LastIndexByte(address, ':')+1:] }
