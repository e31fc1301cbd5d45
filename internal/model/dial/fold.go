package dial

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// To correlate logs, individual lines are needed, but only the recent ones and those that can be quoted. The other
// lines are folded into runs as they are read. A run keeps only the time of each of its dials.
const (
	maxRecentLines = 20_000 // how many of the latest lines stay separate, in all logs together
	minRecentLines = 200    // how many do so in each log, at least
	foldLookahead  = 2048   // how many later lines may supersede one that is folded, at least
	foldBatch      = 3 * foldLookahead
)

// A folder folds the observations of one log. It holds them back until the later lines that could supersede them have
// been read.
type folder struct {
	pending []*observation
	spare   []*observation
	counted map[sighting]bool    // scratch space
	began   map[socket]time.Time // the first attempt of each recent dial
}

// A socket is the source address of a dial as a hosting tunneler logs it. A client reuses the address for later dials.
type socket struct {
	client  string
	key     uint64
	service string // in place of key, for a client that sends no source address
}

// A sighting is the outcome of a circuit as one kind of log reported it.
type sighting struct {
	place   dialstep.Step
	circuit uint64
	ok      bool
}

// newObservation returns a zero observation, in the memory of a folded one if possible.
func (f *folder) newObservation() *observation {
	n := len(f.spare)
	if n == 0 {
		return &observation{}
	}

	o := f.spare[n-1]
	f.spare = f.spare[:n-1]
	*o = observation{}
	return o
}

// add adds the next observation of a log. It will be folded if o.canFold is set.
func (f *folder) add(o *observation) {
	failedOnHost := o.loggedBy == dialstep.Host && !o.ok
	namesClient := o.socket != 0 || o.client != "" // otherwise a retry looks like another client's dial
	if failedOnHost && namesClient {
		f.discountRetry(o)
	}

	f.pending = append(f.pending, o)
	if len(f.pending) == foldBatch+foldLookahead {
		f.flush(foldBatch)
		maps.DeleteFunc(f.began, func(_ socket, t time.Time) bool { return o.time.Sub(t).Abs() >= routerWait })
	}
}

// discountRetry makes the failure o on a hosting tunneler count as a dial only if it is the first attempt. The
// controller retries, and the tunneler logs each attempt as if it were a new dial.
func (f *folder) discountRetry(o *observation) {
	from := socket{client: o.client, key: o.socket}
	wait := routerWait
	if o.socket == 0 { // only an immediate retry can be told from the client's next dial
		from.service = o.service
		wait = time.Second
	}

	if first, ok := f.began[from]; ok && o.time.Sub(first).Abs() < wait {
		o.dials--
	} else {
		f.began[from] = o.time
	}
}

// flush moves the first n pending observations to their log. Folding discards circuit IDs, so flush first drops the
// superseded observations and makes each circuit count once.
func (f *folder) flush(n int) {
	fillServices(&processLog{observations: f.pending})
	overruled := supersededByCircuit(f.pending)
	for arrived, failure := range failedArrivals(f.pending) {
		overruled[arrived] = true
		arrived.hasTimedOut = failure.delay() > 0
		failure.takePort(arrived)
	}

	clear(f.counted)
	for i, o := range f.pending {
		if o.circuit != 0 && (i >= n || !o.canFold) {
			f.counted[sighting{o.vantagePoint(), o.circuit, o.ok}] = true
		}
	}

	for _, o := range f.pending[:n] {
		switch {
		case !o.canFold:
			o.superseded = overruled[o] && o.loggedBy == dialstep.Host // the line that shows it may be folded
			o.run = nil
		case overruled[o] || f.fold(o):
			f.spare = append(f.spare, o)
			continue
		}
		o.log.observations = append(o.log.observations, o)
	}
	f.pending = slices.Delete(f.pending, 0, n)
}

// fold adds o to the latest run of its kind and returns true, or makes o the start of a new run and returns false.
func (f *folder) fold(o *observation) bool {
	if o.circuit != 0 {
		s := sighting{o.vantagePoint(), o.circuit, o.ok}
		if f.counted[s] {
			o.dials = 0
		}
		f.counted[s] = true
	}

	run := o.run
	var after time.Duration
	if run != nil {
		after = o.time.Sub(run.time)
	}
	followsRun := run != nil && run.service == o.service && after >= 0
	if !followsRun || !o.ok && after-run.span > health.RetryGap {
		o.circuit, o.socket = 0, 0
		o.folded = true
		o.run = o
		return false
	}

	run.dials += o.dials
	run.span = max(run.span, after+o.span)
	if o.dials > 0 {
		if len(run.repeats) == cap(run.repeats) {
			run.repeats = slices.Grow(run.repeats, len(run.repeats))
		}
		run.repeats = append(run.repeats, after)
		if o.isArrival() {
			run.refinements = append(run.refinements, o.refinement)
		}
	}
	if m := run.match; m != nil {
		m.Count += o.match.Count
		m.LastLoggedAt = m.LoggedAt.Add(run.span)
	}
	return true
}

// between returns the part of o whose dials are in [from, to], or nil if there are none.
func (o *observation) between(from, to time.Time) *observation {
	if o.lastTime().Before(from) || o.firstTime().After(to) {
		return nil
	}
	if !o.firstTime().Before(from) && !o.lastTime().After(to) {
		return o
	}

	first, _ := slices.BinarySearch(o.repeats, from.Sub(o.firstTime()))
	end, _ := slices.BinarySearch(o.repeats, to.Sub(o.firstTime())+1)
	within := o.repeats[first:max(first, end)]
	if !o.firstTime().Before(from) {
		within = slices.Concat([]time.Duration{0}, within)
	}
	if len(within) == 0 {
		return nil
	}

	part := *o
	part.time = o.time.Add(within[0])
	part.span = within[len(within)-1] - within[0]
	part.dials = len(within)
	part.repeats = make([]time.Duration, len(within)-1)
	for i, after := range within[1:] {
		part.repeats[i] = after - within[0]
	}
	return &part
}

// appendTimes appends the time of each dial of o to times, given the time of the first.
func (o *observation) appendTimes(times []time.Time, first time.Time) []time.Time {
	times = append(times, first)
	for _, after := range o.repeats {
		times = append(times, first.Add(after))
	}
	return times
}
