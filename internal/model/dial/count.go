package dial

import (
	"slices"

	"zlog/internal/data/event/dialstep"
)

// The vantage points that are not steps of a dial.
const (
	clientAborts  dialstep.Step = "aborts"
	circuitEvents dialstep.Step = "events"
)

// vantagePoints are the kinds of log that observe dials. Circuit events repeat the controller's log, so they count as a
// separate one. So do the connections that a client aborts, whose dials it reports again if a response
// comes after all. The first six each see a dial once, and a host also sees every retry of a failed dial.
var vantagePoints = [...]dialstep.Step{
	dialstep.Client, clientAborts, dialstep.Ingress, dialstep.Controller, circuitEvents,
	dialstep.Egress, dialstep.Host, dialstep.Server,
}

// vantagePoint returns the kind of log in which an observation was made.
func (o *observation) vantagePoint() dialstep.Step {
	if o.isEvent {
		return circuitEvents
	}
	if o.isAbort {
		return clientAborts
	}
	return o.loggedBy
}

// countedAt yields the positions of the vantage points that count o. A final abort adds to the client's other failures.
func (o *observation) countedAt(yield func(int) bool) {
	i := slices.Index(vantagePoints[:], o.vantagePoint())
	if i >= 0 && yield(i) && o.isFinalAbort {
		yield(slices.Index(vantagePoints[:], dialstep.Client))
	}
}

// A dialCount adds up dials that several nodes may have logged.
type dialCount struct {
	seen     [len(vantagePoints)]int
	accepted int // by hosts
}

// add counts some of the dials of o.
func (c *dialCount) add(o *observation, dials int) {
	for i := range o.countedAt {
		c.seen[i] += dials
	}
	if o.isArrival() {
		c.accepted += dials
	}
}

// merge adds another count to c.
func (c *dialCount) merge(other *dialCount) {
	for i, n := range other.seen {
		c.seen[i] += n
	}
	c.accepted += other.accepted
}

// total returns the number of dials. Each kind of log sees some or all of them, so the highest of their counts is the
// best. The failures of a host count only if no other log shows any.
func (c *dialCount) total() int {
	const hosts = 6 // the position of dialstep.Host in vantagePoints
	if n := max(slices.Max(c.seen[:hosts]), c.accepted); n > 0 {
		return n
	}
	return slices.Max(c.seen[hosts:])
}

// sightings is a set of the circuits that each kind of log has reported.
type sightings map[sighting]bool

// newDials adds o to s, and returns how many dials it stands for that its kind of log has not reported before.
func (s sightings) newDials(o *observation) int {
	if o.circuit != 0 {
		key := sighting{o.vantagePoint(), o.circuit, o.ok}
		if s[key] {
			return 0
		}
		s[key] = true
	}
	return o.dials
}

// countDials returns the number of dials behind some observations.
func countDials(observations []*observation) int {
	var c dialCount
	seen := sightings{}
	for _, o := range observations {
		c.add(o, seen.newDials(o))
	}
	return c.total()
}
