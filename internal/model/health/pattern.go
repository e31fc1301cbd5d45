package health

import (
	"math"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// The thresholds at which brief episodes add up to an outage, by their row in alarms. The first group is for
// keeps-returning.
const (
	flapsPerHour      = 8 // episodes of one subject
	unprovenPerHour   = 4 // episodes of one subject that no success line ended
	requestsPerWindow = 5 // episodes of one subject of an on-demand operation within requestWindow
	requestWindow     = 3 * time.Hour
	// maxChance is the probability below which a cluster of episodes is not attributed to the background rate.
	maxChance = 0.02

	minWidespreadEpisodes = 10 // many-peers-fail
	minPeriodicRuns       = 5  // fails-on-schedule
	minPersistentEpisodes = 3  // never-succeeds and client-never-succeeds
	minRisingEpisodes     = 20 // rate-rises
	minRisingPerDay       = 8  // rate-rises
	// rateFactor is how many times higher than elsewhere in the log a rate must be to count as a change.
	rateFactor = 8
	// demandBaseline is long enough to include a working day, so that a Monday is not compared with a weekend.
	demandBaseline = 3 * day

	day = 24 * time.Hour
)

// takeFrequent takes the episodes that return too often: a whole neighborhood, or else single chains.
func (b *backlog) takeFrequent() (found []Problem) {
	frequent := func(episodes []Outage) Problem {
		return Problem{Outage: Merge(episodes), Pattern: diagnosis.Frequent, Count: len(episodes)}
	}

	var rest []Outage
	for _, near := range b.neighborhoods(b.episodes) {
		var chains []Problem
		var others, brief []Outage
		elsewhere := b.total - len(near)
		for _, chain := range b.chains(near) {
			if b.isFrequent(chain, elsewhere) {
				p := frequent(chain)
				p.isAccepted = b.endsWithAcceptedRetry(chain)
				chains = append(chains, p)
				continue
			}
			others = append(others, chain...)
			if !slices.ContainsFunc(chain, b.isConfirmed) { // an outage and a few interruptions are no pattern
				brief = append(brief, chain...)
			}
		}

		if b.isFrequent(brief, elsewhere) {
			found = append(found, frequent(near))
		} else {
			found = append(found, chains...)
			rest = append(rest, others...)
		}
	}

	b.episodes = rest
	return found
}

// endsWithAcceptedRetry reports whether a chain is one subject's retries, the last of which succeeded. A router's
// tunneler retries a terminator every two to three minutes, so each of its failures is an episode of its own.
func (b *backlog) endsWithAcceptedRetry(chain []Outage) bool {
	isRetried := !b.OnDemand && !b.IsDial && b.subject.Name != "" && len(SplitAtGaps(chain, backoffGap)) == 1
	return isRetried && chain[len(chain)-1].End == Success
}

// isFrequent reports whether some episodes are too many in a short time. elsewhere is the number of the
// subject's episodes at other times, which set the background rate.
func (r *Retries) isFrequent(episodes []Outage, elsewhere int) bool {
	if len(episodes) < unprovenPerHour {
		return false
	}

	all := Merge(episodes)
	span := all.Last.Sub(all.From)
	minSpan := r.Limit
	if len(episodes)-len(withoutSuccess(episodes)) >= flapsPerHour { // these cannot be one slow recovery
		minSpan = min(minSpan, DefaultLimit)
	}
	if span <= minSpan || !r.exceedsNoise(&all) {
		return false
	}

	others := float64(elsewhere)
	rate := others / max(1, (r.Log.End.Sub(r.Log.Begin)-span).Hours())
	exceeds := func(counted []Outage, limit int, window time.Duration) bool {
		n := maxEpisodesPerWindow(counted, window)
		// Any of the other episodes could have been the first of such a cluster by chance.
		return n >= limit && others*poissonTail(rate*window.Hours(), n-1) < maxChance
	}

	if r.OnDemand { // only the outages that a request runs into are logged, so each stands for several
		return exceeds(episodes, unprovenPerHour, time.Hour) || exceeds(episodes, requestsPerWindow, requestWindow)
	}
	return exceeds(episodes, flapsPerHour, time.Hour) || exceeds(withoutSuccess(episodes), unprovenPerHour, time.Hour)
}

// withoutSuccess returns the episodes that no success line ended.
func withoutSuccess(episodes []Outage) []Outage {
	return slices.DeleteFunc(slices.Clone(episodes), func(e Outage) bool { return e.End == Success })
}

// maxEpisodesPerWindow returns the largest number of episodes that start within one window.
func maxEpisodesPerWindow(episodes []Outage, window time.Duration) int {
	var largest, first int
	for i, e := range episodes {
		for e.From.Sub(episodes[first].From) > window {
			first++
		}
		largest = max(largest, i-first+1)
	}
	return largest
}

// poissonTail returns the probability of at least n events when mean are expected.
func poissonTail(mean float64, n int) float64 {
	below := 0.0
	term := math.Exp(-mean)
	for k := range n {
		below += term
		term *= mean / float64(k+1)
	}
	return 1 - below
}

// requestSuccesses returns when the requests of one subject succeeded. logged is false if the log would not show that.
func (r *Retries) requestSuccesses(s Target) (times []time.Time, logged bool) {
	if r.Provable && !r.NeverSucceeds {
		times, _ = r.Dials.RouteSuccesses(s.Lines) // such as a terminator that another controller created
		return slices.SortedFunc(slices.Values(slices.Concat(s.Successes, times)), time.Time.Compare), true
	}

	service := s.Lines[0].Capture(capture.Service)
	isOther := func(m *event.Match) bool { return m.Capture(capture.Service) != service }
	if !r.AtHost || slices.ContainsFunc(s.Lines, isOther) {
		return nil, false
	}
	return r.Dials.HostSuccesses(s.Lines[0].Node, service, r.Log.End)
}

// takePersistent takes the requests that keep failing, however rarely they are made, with no success in between
// although the log would show one.
func (b *backlog) takePersistent() []Problem {
	if len(b.episodes) < minPersistentEpisodes {
		return nil
	}

	successes, logged := b.requestSuccesses(b.subject)
	if !logged {
		return nil
	}
	return b.takeWithoutSuccess(Track{Successes: successes})
}

// takePersistentDials is takePersistent for a client that logs its successful dials.
func (b *backlog) takePersistentDials() []Problem {
	if len(b.episodes) < minPersistentEpisodes || !b.IsDial {
		return nil
	}

	successes, logged := b.Dials.RouteSuccesses(Merge(b.episodes).Lines)
	if !logged {
		return nil
	}

	// In a longer pause, the service has probably worked for other clients.
	found := b.takeWithoutSuccess(Track{Successes: successes, Gap: MaxLull})
	for i := range found {
		if p := &found[i]; p.End == Success { // the next dial may have come long after the recovery
			p.Until = p.Last
		}
	}
	return found
}

// takeWithoutSuccess joins the episodes between which track sees no end, and takes the groups that are large enough.
func (b *backlog) takeWithoutSuccess(track Track) (found []Problem) {
	episodes := b.episodes
	b.episodes = nil
	for _, o := range track.Outages(episodes) {
		n, _ := slices.BinarySearchFunc(episodes, Outage{From: o.Last.Add(1)}, ByStart)
		if n >= minPersistentEpisodes && o.Last.Sub(o.From) > b.Limit {
			p := Problem{Outage: o, Pattern: diagnosis.Persistent, Count: n}
			if b.AtHost && o.Until.Sub(o.Last) > event.Settled {
				p.Until = o.Last
				p.NextSuccess = o.Until
			}
			found = append(found, p)
		} else {
			b.episodes = append(b.episodes, episodes[:n]...)
		}
		episodes = episodes[n:]
	}
	return found
}

// takeWidespread takes the periods in which many subjects fail briefly, one after another, at a rate well above that of
// the rest of the log. A connection whose loss is logged once has no retries that could form such a period.
func (r *Retries) takeWidespread() (found []Problem) {
	if r.Once || len(r.Subjects) < 2 {
		return nil
	}

	var taken Periods
	episodes := r.untaken()
	for _, run := range SplitAtGaps(episodes, RetryGap) {
		span := run[len(run)-1].Last.Sub(run[0].From)
		rest := r.Log.End.Sub(r.Log.Begin) - span
		hasEnoughData := len(run) >= minWidespreadEpisodes && span > r.Limit && rest >= span
		atUsualRate := float64(len(run))/span.Hours() < rateFactor*float64(len(episodes)-len(run))/rest.Hours()
		if all := Merge(run); hasEnoughData && !atUsualRate && r.exceedsNoise(&all) {
			taken = append(taken, all)
			found = append(found,
				Problem{Outage: all, Pattern: diagnosis.Widespread, Count: len(run), list: len(r.backlogs)})
		}
	}

	isTaken := func(e Outage) bool { return taken.Contain(e.From, e.Last) }
	for _, b := range r.backlogs {
		b.episodes = slices.DeleteFunc(b.episodes, isTaken)
		b.isolated = slices.DeleteFunc(b.isolated, isTaken)
	}
	return found
}

// takePeriodic takes the episodes of a scheduled request that fails every time.
func (b *backlog) takePeriodic() []Problem {
	periodic, period := b.findPeriodic(b.episodes)
	if periodic == nil {
		return nil
	}

	b.episodes = slices.DeleteFunc(b.episodes, func(e Outage) bool {
		_, found := slices.BinarySearchFunc(periodic, e, ByStart)
		return found
	})
	return []Problem{{Outage: Merge(periodic), Pattern: diagnosis.Periodic, Count: len(periodic), Period: period}}
}

// takeRising takes the episodes from the time at which their rate rose.
func (b *backlog) takeRising() []Problem {
	i := b.findRateIncrease(b.episodes)
	if i < 0 {
		return nil
	}

	rise := Problem{Outage: Merge(b.episodes[i:]), Pattern: diagnosis.Rising, Count: len(b.episodes) - i}
	b.episodes = b.episodes[:i]
	return []Problem{rise}
}

// findPeriodic returns the episodes of a scheduled request that fails every time, and their period.
//
// Regular maintenance also causes failures on a schedule. It differs in that a success line follows, or else in that it
// has always been there and hits a varying number of requests.
func (r *Retries) findPeriodic(episodes []Outage) ([]Outage, time.Duration) {
	episodes = withoutSuccess(episodes)
	if !r.OnDemand || len(episodes) < minPeriodicRuns {
		return nil, 0
	}

	var intervals []time.Duration
	for i := 1; i < len(episodes); i++ {
		intervals = append(intervals, episodes[i].From.Sub(episodes[i-1].From))
	}
	slices.Sort(intervals)

	for _, period := range []time.Duration{intervals[len(intervals)/2].Round(time.Minute), day} {
		run, among := longestPeriodicRun(episodes, period)
		if len(run) < minPeriodicRuns || 2*len(run) < among {
			continue
		}

		isNew := run[0].From.Sub(r.Log.Begin) > 2*period
		size := countTimed(run[0].Lines)
		identical := !slices.ContainsFunc(run, func(e Outage) bool { return countTimed(e.Lines) != size })
		// What is within the noise rate and has always been there is a probe or a poll, not a failing job.
		if isNew || identical && r.Noise == nil {
			return run, period
		}
	}
	return nil, 0
}

// countTimed returns the number of lines whose times are known, whether or not their text was kept.
func countTimed(lines []*event.Match) (n int) {
	for _, m := range lines {
		n += 1 + len(m.Repeats)
	}
	return n
}

// longestPeriodicRun returns the longest sequence of episodes that start one period apart, and the number of all
// episodes from its first to its last.
func longestPeriodicRun(episodes []Outage, period time.Duration) (run []Outage, among int) {
	if period < event.Settled {
		return nil, 0
	}

	tolerance := min(max(period/50, time.Minute), 10*time.Minute)
	length := make([]int, len(episodes))
	previous := make([]int, len(episodes))
	best := 0
	for i, e := range episodes {
		length[i] = 1
		previous[i] = -1

		want := e.From.Add(-period)
		k, _ := slices.BinarySearchFunc(episodes, Outage{From: want.Add(-tolerance)}, ByStart)
		if episodes[k].From.Sub(want) <= tolerance {
			length[i] = length[k] + 1
			previous[i] = k
		}
		if length[i] >= length[best] {
			best = i
		}
	}

	for i := best; i >= 0; i = previous[i] {
		run = append(run, episodes[i])
		among = best - i + 1
	}
	slices.Reverse(run)
	return run, among
}

// findRateIncrease returns the index of the episode from which the rate stays far above the log's earlier rate, or -1.
func (r *Retries) findRateIncrease(episodes []Outage) int {
	minEpisodes := minRisingEpisodes
	minPerDay := float64(minRisingPerDay)
	if r.OnDemand { // each episode is a failed request, and there may be few requests
		minEpisodes = minEpisodes * 3 / 5
		minPerDay /= 2
	}

	best := -1
	bestScore := math.Inf(-1)
	for i := 0; i+minEpisodes <= len(episodes); i++ {
		before := episodes[i].From.Sub(r.Log.Begin)
		after := episodes[len(episodes)-1].Last.Sub(episodes[i].From)
		lacksBaseline := r.OnDemand && before < demandBaseline
		isOneBurst := episodes[len(episodes)-1].Last.Sub(episodes[(i+len(episodes))/2].From) <= r.Limit
		if lacksBaseline || after <= time.Hour || isOneBurst {
			continue
		}

		n := float64(len(episodes) - i)
		rate := n / after.Hours()
		earlier := float64(i+1) / before.Hours()
		if rate < rateFactor*earlier || rate*day.Hours() < minPerDay {
			continue
		}

		// The change point with the highest likelihood.
		if score := n*math.Log(rate) + float64(i)*math.Log(earlier); score > bestScore {
			best = i
			bestScore = score
		}
	}
	return best
}
