package health

import (
	"slices"

	"zlog/internal/base/table"
	"zlog/internal/data/event"
)

// alarms decides which episodes are an outage. All rows are tried, in order, and each takes the episodes that it
// reports from the backlogs. What no row takes is an interruption. docs/design/outages.md explains the rows,
// and their thresholds are in pattern.go.
var alarms = table.New([]table.Row[*Retries, []Problem]{
	// A hosting tunneler fails to reach a backend at 09:00, 12:00 and 15:00, and connects no dial in between.
	{Name: "never-succeeds", Says: "Requests failed on three occasions, and the log shows no success in between.",
		Try: forEachSubject((*backlog).takePersistent)},
	// A dial fails every ten minutes from 09:00 to 09:30.
	{Name: "keeps-returning", Says: "Brief failures returned too often to be chance.",
		Try: forEachSubject((*backlog).takeFrequent)},
	// A rule calls two of its lines in an hour harmless, and they are logged at 09:00, 09:20 and 09:40.
	{Name: "above-harmless-rate", Says: "The message was logged more often than its rule calls harmless.",
		Try: forEachEpisode((*Retries).exceedsRate)},
	// A client's dials fail from 09:00 to 09:06.
	{Name: "lasts-too-long", Says: "The failures lasted longer than a restart or a failover takes.",
		Try: forEachEpisode((*Retries).exceedsLimit)},
	// Dials of a service fail from 09:00 to 09:10 on several clients, each of which logs three minutes of failures.
	{Name: "dials-keep-failing", Says: "Dials kept failing for minutes, although each log shows only some of them.",
		Try: forEachEpisode((*Retries).isPartOfSustained)},
	// A hosting tunneler waits for an MFA code from 09:00 to 09:40, and its service has no terminators meanwhile.
	{Name: "hosted-service-fails", Says: "Dials to a service of this host failed for as long as the failure lasted.",
		Try: forEachEpisode((*Retries).spansHostedOutage)},
	// A router cannot reach its controller from 09:00 to 09:03, and exits every 30 seconds meanwhile.
	{Name: "effect-is-reported", Says: "Its node kept exiting, or had another problem, only while this lasted.",
		Try: forEachEpisode(func(r *Retries, e *Outage) bool { return r.hasEffect(e) })},
	// A router's attempts to reach its controller fail from 09:00, and its log ends at 09:02.
	{Name: "logs-end-failing", Says: "The log ends during the failures, so it cannot show that they were brief.",
		Try: forEachEpisode(func(r *Retries, e *Outage) bool { return r.isOpenAtEnd(e) && !r.isStray(e) })},
	// A client that logs its successful dials fails to dial a service at 09:00, 10:30 and 12:00, and at no other time.
	{Name: "client-never-succeeds", Says: "A client's dials failed on three occasions, with no success in between.",
		Try: forEachSubject((*backlog).takePersistentDials)},
	// A backup job's dials fail at 02:00 on five nights in a row.
	{Name: "fails-on-schedule", Says: "A request failed five times at regular intervals.",
		Try: forEachSubject((*backlog).takePeriodic)},
	// After six quiet days, a router fails to reach its controller once every hour.
	{Name: "rate-rises", Says: "Brief failures have become eight times as frequent as earlier in the log.",
		Try: forEachSubject((*backlog).takeRising)},
	// A hosting tunneler fails to reach a different backend every minute from 09:00 to 09:09.
	{Name: "many-peers-fail", Says: "Ten brief failures toward several peers or services followed each other.",
		Try: func(r *Retries) ([]Problem, bool) {
			found := r.takeWidespread()
			return found, len(found) > 0
		}},
})

// A backlog holds the episodes of one subject that no row has taken yet.
type backlog struct {
	*Retries
	subject  Target
	episodes []Outage // in order
	isolated []Outage // the episodes that the table bursts has set aside
	total    int      // how many episodes the subject has, taken or not
}

// forEachSubject returns a row that calls take for the backlog of each subject, and applies if that finds a problem.
func forEachSubject(take func(*backlog) []Problem) func(*Retries) ([]Problem, bool) {
	return func(r *Retries) (all []Problem, applies bool) {
		for i, b := range r.backlogs {
			for _, p := range take(b) {
				p.Subject = b.subject.Name
				p.list = i
				all = append(all, p)
			}
		}
		return all, len(all) > 0
	}
}

// forEachEpisode returns a row that takes each episode for which isOutage holds, with the rest of its chain.
func forEachEpisode(isOutage func(*Retries, *Outage) bool) func(*Retries) ([]Problem, bool) {
	return forEachSubject(func(b *backlog) (found []Problem) {
		counts := func(e Outage) bool { return b.exceedsNoise(&e) && isOutage(b.Retries, &e) }
		var rest []Outage
		for _, chain := range b.chains(b.episodes) {
			if slices.ContainsFunc(chain, counts) {
				provisional := !slices.ContainsFunc(chain, b.isConfirmed)
				found = append(found, Problem{Outage: Merge(chain), Count: len(chain), Provisional: provisional})
			} else {
				rest = append(rest, chain...)
			}
		}

		b.episodes = rest
		return found
	})
}

// neighborhoods divides some episodes wherever the pause is too long for them to have one cause.
func (r *Retries) neighborhoods(episodes []Outage) [][]Outage {
	if r.OnDemand {
		return SplitAtGaps(episodes, DemandPatience)
	}
	return SplitAtGaps(episodes, maxRelatedPause)
}

// chains divides each neighborhood of some episodes at every recovery. Nothing shows that the operation worked between
// the episodes of a chain, so if any of them is an outage, they all are part of it.
func (r *Retries) chains(episodes []Outage) (all [][]Outage) {
	for _, rest := range r.neighborhoods(episodes) {
		for len(rest) > 0 {
			n := 1
			for n < len(rest) && rest[n-1].End == Silence {
				n++
			}
			all = append(all, rest[:n])
			rest = rest[n:]
		}
	}
	return all
}

// exceedsNoise reports whether e has a line above the harmless rate of its rule, or the rule has no such rate.
func (r *Retries) exceedsNoise(e *Outage) bool {
	return r.Noise == nil || slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return r.excess[m] })
}

// exceedsRate reports whether a rate is the only limit of the rule, so that any episode above that rate is an outage.
func (r *Retries) exceedsRate(*Outage) bool { return r.RateOnly }

// exceedsLimit reports whether e lasted too long. Time in which the program was stopped or asleep does not count.
func (r *Retries) exceedsLimit(e *Outage) bool {
	return r.runningTime(e) > r.Limit || r.keptRetrying(e)
}

// keptRetrying reports whether a client logged one failed API request after another for over five minutes. A longer
// limit on a line that is logged once allows for a late success line, and not for further failures.
func (r *Retries) keptRetrying(e *Outage) bool {
	if !r.Once || !r.IsAPI || !r.backsOffAtRandom() || e.Last.Sub(e.From) <= DefaultLimit {
		return false
	}

	return slices.ContainsFunc(SplitAtGaps(FailuresAt(Attempts(e.Lines)), SDKBackoff), func(run []Outage) bool {
		return run[len(run)-1].Last.Sub(run[0].From) > DefaultLimit
	})
}

// isPartOfSustained reports whether e is this node's share of a period in which dials kept failing.
func (r *Retries) isPartOfSustained(e *Outage) bool {
	return slices.ContainsFunc(r.Sustained, func(dials Outage) bool {
		if r.OnDemand {
			return !e.Last.Before(dials.From) && !e.From.After(dials.Last)
		}

		// A connection must have been down from the start. Dials can outlast it while links back off.
		end := event.Later(e.Last, e.Until)
		lasted := dials.Last.Sub(end) < event.Nearby || end.Sub(dials.From) > DefaultLimit
		return e.From.Sub(dials.From) < event.Nearby && lasted && r.runningTime(e) > dials.Last.Sub(dials.From)/2
	})
}

// spansHostedOutage reports whether a service of this node began to fail with e, and did not outlast it.
func (r *Retries) spansHostedOutage(e *Outage) bool {
	end := event.Later(e.Last, e.Until)
	if r.Once && e.End == Open {
		end = event.Later(r.Log.End, r.Log.NetworkEnd)
	}

	return slices.ContainsFunc(r.Hosted, func(dials Outage) bool {
		beginsWith := e.From.Sub(dials.From) < event.Nearby && dials.From.Sub(e.From) < event.Related
		return beginsWith && dials.Last.Sub(end) < event.Nearby
	})
}

// hasEffect reports whether e has caused something that is a problem in itself.
func (r *Retries) hasEffect(e *Outage) bool { return r.HasEffect != nil && r.HasEffect(e) }

// isOpenAtEnd reports whether the logs end before they can show that e is over. A failure that has recovered several
// times before is expected to do so again.
func (r *Retries) isOpenAtEnd(e *Outage) bool {
	if e.End != Open || r.familiar {
		return false
	}

	end := r.Log.End
	if r.OnDemand || r.Log.SilentWhenWell { // the log is silent while all is well, so it lasts as long as the others
		end = event.Later(end, r.Log.NetworkEnd)
	}
	return r.Once || end.Sub(e.Last) < min(event.Settled, max(r.minSilence, 3*e.Last.Sub(e.From)))
}

// isStray reports whether e has so few failed requests that it is no outage, even if the logs end during it.
func (r *Retries) isStray(e *Outage) bool { return r.Stray().Contain(e.From, e.Last) }

// isConfirmed reports whether e is an outage however the log continues.
func (r *Retries) isConfirmed(e Outage) bool {
	isProven := func(m *event.Match) bool { return r.proven[m] }
	if r.Noise != nil && !slices.ContainsFunc(e.Lines, isProven) {
		return false // it may still turn out to be noise
	}
	return r.exceedsRate(&e) || r.exceedsLimit(&e) || r.isPartOfSustained(&e) || r.spansHostedOutage(&e) ||
		r.hasEffect(&e)
}
