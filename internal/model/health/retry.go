package health

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

const (
	// DefaultLimit is how long a retried failure may last, unless its signature says otherwise.
	DefaultLimit = 5 * time.Minute
	// seriesGap is the longest pause between episodes that belong to the same trouble.
	seriesGap = 30 * time.Minute
	// familiarAfter is how many times a failure must have recovered before a brief open episode is expected to.
	familiarAfter = 2
)

// Retries are the failures of one retried operation on one node, and what the logs show around them.
type Retries struct {
	Policy
	Log           *Log
	Lines         []*event.Match // in order
	Subjects      []Subject      // Lines, by what they are about
	NeverSucceeds bool           // the log has no success line about any subject

	Dials     Dials
	Sustained []Outage                // those of the whole network in which these failures keep dials from working
	Isolated  func(*event.Match) bool // see Series.Isolated
	Stray     func() Periods          // see Series.Stray; rarely needed
	Expected  func(*Outage) bool      // reports whether a planned event excuses an episode

	excess     map[*event.Match]bool // lines above the noise rate, or in too short a log to tell
	proven     map[*event.Match]bool // lines above the noise rate
	familiar   bool                  // the failure has recovered several times before
	minSilence time.Duration         // the silence after which a brief final episode has ended
}

// A Policy says how an operation is retried.
type Policy struct {
	Limit    time.Duration // how long the operation may fail before that is an outage
	Noise    *Noise        // the rate of failures that is harmless; nil if none is
	RateOnly bool          // only the rate matters, so a brief episode above that rate is a problem
	Once     bool          // the program logs the failure once, and not for each retry
	OnDemand bool          // the operation happens only at a client's request
	Provable bool          // the program logs a success line after every recovery of an on-demand operation
	Granted  bool          // the failure is a loss of access to a service, which continues while the host sleeps

	IsDial    bool // the operation is a dial
	AtHost    bool // the operation is a hosting tunneler's connection to a backend server
	IsControl bool // the operation is a router's connection to a controller
	IsAPI     bool // the operation is a request to a controller's API
}

// A Subject is the failures, in order, toward one peer or of one service.
type Subject struct {
	Name      string
	Lines     []*event.Match
	Successes []time.Time // in order
}

// Dials is what all logs together show about the dials of a network. Package dial documents its methods.
type Dials interface {
	Recovery(*Outage) time.Time
	Restored(service string, failures Outage) bool
	RouteSuccesses(lines []*event.Match) (times []time.Time, logged bool)
	HostSuccesses(node, service string, end time.Time) (times []time.Time, logged bool)
}

// A Problem is a run of episodes that deserves an alarm.
type Problem struct {
	Outage
	Pattern diagnosis.Pattern
	Count   int           // number of episodes
	Period  time.Duration // of a periodic problem
	Subject string
	// Provisional means that it alarms only because the log ends too soon to show that it is brief or rare.
	Provisional bool
	// NextSuccess is set if it came so long after Last that the time of the recovery is unknown.
	NextSuccess time.Time
}

// Judge splits the failures into episodes. It returns the problems of each subject, and the brief episodes that are not
// expected.
func (r Retries) Judge() (problems [][]Problem, interruptions []Outage) {
	r.minSilence = r.Limit
	if r.Log.HidesSuccesses { // silence has to stand in for a success line
		switch isNetwork := !r.Log.NetworkEnd.IsZero() && !r.OnDemand; {
		case isNetwork && r.Once: // its failed retries will alarm, if there are any
			r.minSilence = 0
		case isNetwork: // it would have retried by then
			r.minSilence = event.Nearby
		case r.Once:
			r.minSilence = event.Settled
		}
		r.Once = false
	}
	r.familiar = len(SplitAtGaps(Failures(r.Lines), seriesGap)) > familiarAfter
	r.excess = r.Noise.exceededBy(r.Lines, r.Log, r.familiar)
	r.proven = r.Noise.exceededBy(r.Lines, r.Log, true)

	var brief []Outage
	for _, subject := range r.Subjects {
		found, rest := r.judgeSubject(subject)
		brief = append(brief, rest...)
		if len(found) > 0 {
			problems = append(problems, found)
		}
	}
	slices.SortStableFunc(brief, ByStart)
	if len(r.Subjects) > 1 && !r.Once {
		var found []Problem
		found, brief = r.findWidespread(brief)
		if len(found) > 0 {
			problems = append(problems, found)
		}
	}
	for _, e := range brief {
		interruptions = append(interruptions, r.Log.splitAtIdle(e)...)
	}
	return problems, interruptions
}

// Episodes returns the episodes of all subjects, whether or not they are a problem.
func (r Retries) Episodes() (all []Outage) {
	r.Once = r.Once && !r.Log.HidesSuccesses
	for _, subject := range r.Subjects {
		track := r.track()
		track.Successes = subject.Successes
		all = append(all, track.Outages(Failures(subject.Lines))...)
	}
	return all
}

// judgeSubject returns the problems of one subject, in order, and its remaining episodes.
func (r *Retries) judgeSubject(subject Subject) (problems []Problem, brief []Outage) {
	tl := r.track()
	tl.Successes = subject.Successes
	parts := make([]*event.Match, 0, len(subject.Lines))
	for _, m := range subject.Lines {
		parts = m.AppendSplit(parts, tl.Successes)
	}
	episodes, isolated := r.findEpisodes(tl, parts)
	total := len(episodes) + len(isolated)
	if total >= minPersistentEpisodes {
		if successes, logged := r.requestSuccesses(subject); logged {
			problems, episodes = r.findPersistent(episodes, Track{Successes: successes})
		}
	}
	gap := seriesGap
	if r.OnDemand {
		gap = DemandPatience
	}
	for _, series := range SplitAtGaps(episodes, gap) {
		found, rest := r.judgeSeries(series, total)
		problems = append(problems, found...)
		brief = append(brief, rest...)
	}
	sparse, brief := r.findPersistentDials(brief)
	slow, brief := r.findLongTerm(brief)
	problems = slices.Concat(problems, sparse, slow)
	slices.SortStableFunc(problems, func(a, b Problem) int { return ByStart(a.Outage, b.Outage) })
	for i := range problems {
		problems[i].Subject = subject.Name
		tl.Conclude(&problems[i].Outage, problems[i].Pattern)
	}
	return problems, append(brief, isolated...)
}

// findEpisodes returns the unexpected episodes of one subject: those to be judged, and those of isolated failures.
func (r *Retries) findEpisodes(tl *Track, ms []*event.Match) (episodes, isolated []Outage) {
	failures := Failures(ms)
	if slices.ContainsFunc(ms, r.Isolated) {
		runs := SplitAtGaps(failures, RetryGap)
		failures = nil
		for _, run := range runs {
			own := tl.Outages(run)
			if slices.ContainsFunc(own, r.goesOn) {
				failures = append(failures, run...)
			} else {
				isolated = append(isolated, own...)
			}
		}
	}
	isExpected := func(e Outage) bool { return r.Expected(&e) }
	return slices.DeleteFunc(tl.Outages(failures), isExpected), slices.DeleteFunc(isolated, isExpected)
}

// goesOn reports whether e is more than an isolated failure.
func (r *Retries) goesOn(e Outage) bool {
	return r.runningTime(&e) > r.Limit ||
		slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return !r.Isolated(m) })
}

// judgeSeries judges episodes that follow each other closely. total is the number of the subject's episodes.
func (r *Retries) judgeSeries(series []Outage, total int) (problems []Problem, brief []Outage) {
	// Without a success between them, the neighbors of an alarming episode are part of the same outage.
	for rest := series; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n-1].End == Silence {
			n++
		}
		chain := rest[:n]
		rest = rest[n:]
		switch {
		case r.isFrequent(chain, total-len(series)):
			problems = append(problems, Problem{Outage: Merge(chain), Pattern: diagnosis.Frequent, Count: n})
		case slices.ContainsFunc(chain, func(e Outage) bool { return r.alarming(e) && !r.isStray(e) }):
			provisional := !slices.ContainsFunc(chain, r.isConfirmedProblem)
			problems = append(problems, Problem{Outage: Merge(chain), Count: n, Provisional: provisional})
		default:
			brief = append(brief, chain...)
			if last := &brief[len(brief)-1]; r.alarming(*last) { // it is stray, but the answer mentions it
				last.End = Unobserved
			}
		}
	}
	// An outage does not make a pattern of the few interruptions around it.
	flaps := series
	if slices.ContainsFunc(problems, func(p Problem) bool { return !p.Provisional }) {
		flaps = brief
	}
	if r.isFrequent(flaps, total-len(series)) {
		return []Problem{{Outage: Merge(series), Pattern: diagnosis.Frequent, Count: len(series)}}, nil
	}
	return problems, brief
}

// alarming reports whether e is a problem on its own, because it is too long or has not ended.
func (r *Retries) alarming(e Outage) bool {
	if !r.exceedsBackgroundNoise(&e) {
		return false
	}
	if r.RateOnly || r.isLasting(&e) {
		return true
	}
	if e.End != Open || r.familiar {
		return false
	}
	end := r.Log.End
	if r.OnDemand || r.Log.SilentWhenWell { // it logs nothing while all is well
		end = event.Later(end, r.Log.NetworkEnd)
	}
	return r.Once || end.Sub(e.Last) < min(event.Settled, max(r.minSilence, 3*e.Last.Sub(e.From)))
}

// isStray reports whether e has so few failed requests that it is no outage, even if the logs end during it.
func (r *Retries) isStray(e Outage) bool {
	return !r.RateOnly && !r.isLasting(&e) && r.Stray().Contain(e.From, e.Last)
}

// isConfirmedProblem reports whether e is a problem regardless of how the log continues.
func (r *Retries) isConfirmedProblem(e Outage) bool {
	proven := r.Noise == nil || slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return r.proven[m] })
	return proven && (r.RateOnly || r.isLasting(&e))
}

// isLasting reports whether e lasted too long, or is this node's share of dials that failed for too long.
func (r *Retries) isLasting(e *Outage) bool {
	return r.runningTime(e) > r.Limit || slices.ContainsFunc(r.Sustained, func(o Outage) bool {
		if r.OnDemand {
			return !e.Last.Before(o.From) && !e.From.After(o.Last)
		}
		// The connection was down from the start. Dials can outlast it while links back off.
		end := event.Later(e.Last, e.Until)
		lasted := o.Last.Sub(end) < event.Nearby || end.Sub(o.From) > DefaultLimit
		return e.From.Sub(o.From) < event.Nearby && lasted && r.runningTime(e) > o.Last.Sub(o.From)/2
	})
}

// exceedsBackgroundNoise reports whether e exceeds the signature's background noise.
func (r *Retries) exceedsBackgroundNoise(e *Outage) bool {
	return r.Noise == nil || slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return r.excess[m] })
}

// runningTime returns how long e lasted while the program was running.
func (r *Retries) runningTime(e *Outage) time.Duration {
	to := e.Last
	if r.Once {
		to = cmp.Or(e.Until, r.Log.End)
	}
	if r.Once && r.Granted && e.End == Success { // a host that nobody can dial logs nothing either
		return to.Sub(e.From)
	}
	return to.Sub(e.From) - r.Log.idleBetween(e.From, to)
}

// track returns what can end the failures of any subject.
func (r *Retries) track() *Track {
	t := &Track{
		End: r.Log.End, Limit: r.Limit, OnDemand: r.OnDemand, NeverSucceeds: r.NeverSucceeds, Wakings: r.Log.Wakings,
	}
	switch {
	case !r.Once:
		t.Gap = RetryGap
	case !r.IsControl || t.NeverSucceeds: // the new process would log the router's reconnect
		t.Restarts = r.Log.Starts
	}
	if !r.OnDemand && !r.IsDial { // a client whose dials work logs nothing, as if it were asleep
		t.Asleep = r.Log.idleBetween
	}
	switch {
	case r.Once:
	case r.IsDial:
		t.Elsewhere = r.Dials.Recovery
	case r.IsAPI:
		t.Elsewhere = r.endOfRestart
	}
	return t
}

// endOfRestart returns the end of a burst that lasted only as long as a control channel was down, or the zero time. The
// controller restarted, and a client may make its next request minutes later.
func (r *Retries) endOfRestart(e *Outage) time.Time {
	if e.Last.Sub(e.From) > RetryGap || !r.Dials.Restored("", *e) {
		return time.Time{}
	}
	return e.Last
}
