package dial

import (
	"maps"
	"math"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// A Period is a time in which a service worked, or in which its dials failed with one error. A failing period ends at a
// proven recovery, where the error or its target changes, and where nobody dials for hours. It may include successes.
type Period struct {
	From, Last time.Time // the first and the last dial
	Dials      int       // how many dials the logs show, whether or not they failed
	// Failures counts the failed dials, and those from the first of them to the last. It is zero if the service worked.
	Failures diagnosis.DialTally
	Error
	Line event.Position // the first line with that error

	isFresh bool // its failures have nothing to do with the earlier ones
	votes   int  // how many dials failed with Error, even if only their host logged them
}

// An Error is the way in which some dials fail, according to the log that knows most about them.
type Error struct {
	Step   dialstep.Step // "" if no line shows the step
	Why    string        // the reason
	Target string        // the backend address, the terminating router or the instance, if the lines name it
}

// IsFailing reports whether dials failed in p.
func (p *Period) IsFailing() bool { return !p.Failures.First.IsZero() }

// endsFailing reports whether the last dial of p failed.
func (p *Period) endsFailing() bool { return p.IsFailing() && !p.Last.After(p.Failures.Last.Time) }

// Periods returns the periods of a service, given by name or ID, in order.
func (n *Network) Periods(service string) []Period { return n.periods[n.names.Services.Name(service)] }

// lastPeriod returns the last period of a service, which is zero if no dial of it has a time.
func (n *Network) lastPeriod(service string) *Period {
	if all := n.Periods(service); len(all) > 0 {
		return &all[len(all)-1]
	}
	return &Period{}
}

// nextWorkingPeriod returns the first period without failures that has a dial from a time on, or nil.
func (n *Network) nextWorkingPeriod(service string, from time.Time) *Period {
	all := n.Periods(service)
	for i := sort.Search(len(all), func(i int) bool { return !all[i].Last.Before(from) }); i < len(all); i++ {
		if !all[i].IsFailing() {
			return &all[i]
		}
	}
	return nil
}

// outageStart returns when the failures of a service began that lead up to a time.
func (n *Network) outageStart(service string, at time.Time) time.Time {
	for _, p := range slices.Backward(n.Periods(service)) {
		if p.isFresh && !p.From.After(at) {
			return p.From
		}
	}
	return time.Time{}
}

// periods divides the dials of a service into periods. starts are the times, in order, of the failures that have
// nothing to do with those before them.
func (l *outcomeLog) periods(service string, starts []time.Time) (all []Period) {
	isFresh := func(i int) bool {
		_, found := slices.BinarySearchFunc(starts, l.failures[i].at, time.Time.Compare)
		return found && (i == 0 || l.failures[i-1].at.Before(l.failures[i].at))
	}
	addSuccesses := func(s *successes) {
		if !s.first.IsZero() {
			all = append(all, Period{From: s.first, Last: s.last, Dials: s.total()})
		}
	}

	addSuccesses(&l.successes[0])
	for i := 0; i < len(l.failures); {
		end, recovered := l.endOfOutage(i, isFresh)
		for _, part := range l.phases(i, end) {
			tally := l.tally(part.start, part.end)
			tally.Service = service

			p := Period{
				From: tally.First.Time, Last: tally.Last.Time, Dials: max(tally.Dials, tally.Failed),
				Failures: tally,
				Error:    part.deciding.errorOf(),
				isFresh:  isFresh(part.start),
			}
			p.votes = part.votes[p.Error].total()
			p.Line.Source, p.Line.Line = part.deciding.source, part.deciding.line
			if after := &l.successes[part.end]; !after.first.IsZero() && (part.end < end || !recovered) {
				p.Last = after.last
				p.Dials += after.total()
			}
			all = append(all, p)
		}

		if recovered {
			addSuccesses(&l.successes[end])
		}
		i = end
	}
	return all
}

// endOfOutage returns the position after the last failure of the outage that begins at start, and whether the successes
// there prove a recovery.
func (l *outcomeLog) endOfOutage(start int, isFresh func(int) bool) (end int, recovered bool) {
	var failed, succeeded dialCount
	var worked time.Time // the last success during the outage
	for end = start + 1; ; end++ {
		f := l.failures[end-1]
		after := &l.successes[end]
		failed.add(f.observation, f.count)
		hasWorked := after.canEnd(f)
		isProven := hasWorked && isRecovery(failed.total(), succeeded.total(), after.total())
		if end == len(l.failures) {
			// One success is enough if every dial had failed in the second half of the outage.
			half := f.at.Add(-f.at.Sub(l.failures[start].at) / 2)
			return end, isProven || hasWorked && worked.Before(half)
		}

		next := l.failures[end]
		switch pause := next.at.Sub(f.at); {
		case pause <= max(event.Nearby, next.delay()): // the lines may be about the same dial
		case isProven, isFresh(end), pause > health.MaxLull:
			return end, hasWorked
		case hasWorked && pause > maxOutagePause:
			return end, true
		}

		if hasWorked && next.delay() == 0 && !l.hasOnlyLateTimeoutsFrom(end) {
			succeeded.merge(&after.dialCount)
			worked = after.last
		}
	}
}

// areLateFailures reports whether the failures up to last may be of dials that began before the successes resumed, and
// whether the successes then outlasted a timeout. The dials that are waiting at a repair time out among the first
// successes, which does not make the fault intermittent.
func areLateFailures(resumed, last, lastSuccess time.Time) bool {
	return last.Sub(resumed) <= routerWait && lastSuccess.Sub(last) > routerWait
}

// hasOnlyLateTimeoutsFrom reports whether all failures from position i on are late, and are timeouts.
func (l *outcomeLog) hasOnlyLateTimeoutsFrom(i int) bool {
	end := len(l.failures)
	if !areLateFailures(l.successes[i].first, l.failures[end-1].at, l.successes[end].last) {
		return false
	}
	return generic.Every(l.failures[i:], func(f failure) bool { return f.isTimeout() || f.awaitedController() })
}

// isRecovery reports whether some successes in a row are too many to be chance, after an outage in which some dials
// failed and others succeeded. Two are enough after 30 failures in a row, and about 20 if every fourth dial failed.
func isRecovery(failed, succeeded, inARow int) bool {
	const chance = 0.005
	successRate := float64(succeeded+1) / float64(failed+succeeded+2)
	return inARow > 1 && math.Pow(successRate, float64(inARow)) < chance
}

// A phase is some consecutive failures of an outcomeLog that have one deciding error.
type phase struct {
	start, end int
	deciding   *observation // the first line with that error
	votes      map[Error]*errorCount
}

// An errorCount counts the dials that failed with one error.
type errorCount struct {
	dialCount
	first *observation
}

// phases divides the failures from start up to end where one error gives way to another. Errors that alternate belong
// to one phase, and so does an error of too few dials to show a change.
func (l *outcomeLog) phases(start, end int) (all []*phase) {
	const minDials = 3
	telling := l.telling(start, end)

	// An error is in use until its last line that is not followed by a pause.
	usedUntil := make([]int, len(telling))
	next := map[Error]int{}
	for k, i := range slices.Backward(telling) {
		e := l.failures[i].errorOf()
		usedUntil[k] = k
		if later, ok := next[e]; ok && !hasPaused(l.failures[telling[later]].at.Sub(l.failures[i].at), later-k-1) {
			usedUntil[k] = usedUntil[later]
		}
		next[e] = k
	}

	for k := 0; k < len(telling); {
		p := &phase{start: telling[k], votes: map[Error]*errorCount{}}
		// Sparse dials leave long pauses, so a phase also takes the lines that follow with its first error.
		first := l.failures[p.start].errorOf()
		for until := k; k < len(telling) && (k <= until || l.failures[telling[k]].errorOf() == first); k++ {
			until = max(until, usedUntil[k])
			p.add(l.failures[telling[k]])
		}

		dials := p.decide()
		if len(all) > 0 {
			previous := all[len(all)-1]
			if dials < minDials || previous.deciding.errorOf() == p.deciding.errorOf() {
				previous.merge(p)
				continue
			}
			if len(all) == 1 && previous.decide() < minDials {
				p.merge(previous)
				all = nil
			}
		}
		all = append(all, p)
	}

	all[0].start = start
	for i, p := range all {
		p.end = end
		if i == 0 {
			continue
		}

		// The other nodes log the same dial at about the same time.
		same := l.index(l.failures[p.start].at.Add(-maxLogDelay))
		p.start = max(same, all[i-1].start+1)
		all[i-1].end = p.start
	}
	return all
}

// hasPaused reports whether an error went out of use between two of its lines, given the time and the number of lines
// with other errors between them.
func hasPaused(gap time.Duration, others int) bool {
	const minOthers = 10
	return gap > minIncidentDuration || gap > health.RetryGap && others >= minOthers
}

// telling returns the positions of the failures, from start up to end, that say most about their dials: those that name
// a step, and the others unless such a line is near.
func (l *outcomeLog) telling(start, end int) (positions []int) {
	var precise []time.Time
	var prompt time.Time // the last failure at the backend server that its host logged at once
	for _, f := range l.failures[start:end] {
		if f.step != dialstep.Unsure {
			precise = append(precise, f.at)
		}
	}

	for i := start; i < end; i++ {
		f := l.failures[i]
		if f.delay() == 0 && f.step == dialstep.Server && !f.isAbort {
			prompt = f.at
		} else if f.at.Sub(prompt) < f.delay() { // its dial was made before the error changed
			continue
		}

		k, _ := slices.BinarySearchFunc(precise, f.at.Add(-routerWait), time.Time.Compare)
		if f.step != dialstep.Unsure || k == len(precise) || precise[k].Sub(f.at) > connectTimeout {
			positions = append(positions, i)
		}
	}
	return positions
}

// voteFor returns the vote for the error of o.
func (p *phase) voteFor(o *observation) *errorCount {
	e := o.errorOf()
	if p.votes[e] == nil {
		p.votes[e] = &errorCount{first: o}
	}
	return p.votes[e]
}

func (p *phase) add(f failure) { p.voteFor(f.observation).add(f.observation, f.count) }

// merge adds the votes of another phase, without changing the deciding error.
func (p *phase) merge(other *phase) {
	for _, v := range other.votes {
		p.voteFor(v.first).merge(&v.dialCount)
	}
}

// decide sets the deciding error of p, and returns how many dials failed with it. An error that names its step beats
// one that does not. Then the number of dials decides, and then the node that is closest to the backend server.
func (p *phase) decide() int {
	rank := func(v *errorCount) []int {
		return []int{min(0, v.first.step.Index()), v.total(), v.first.loggedBy.Index(),
			-v.first.log.order, -v.first.seq}
	}
	best := slices.MaxFunc(slices.Collect(maps.Values(p.votes)),
		func(a, b *errorCount) int { return slices.Compare(rank(a), rank(b)) })
	p.deciding = best.first
	return best.total()
}

// errorOf returns the error of the failure o.
func (o *observation) errorOf() Error {
	e := Error{Step: o.step, Why: o.reason, Target: o.target}
	if e.Step == dialstep.Unsure {
		e.Step = ""
	}
	return e
}
