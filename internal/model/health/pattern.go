package health

import (
	"math"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Thresholds at which brief episodes add up to a problem.
const (
	flapsPerHour      = 8 // episodes of one subject
	unprovenPerHour   = 4 // episodes of one subject that no success line ended
	requestsPerWindow = 5 // episodes of one subject of an on-demand operation within requestWindow
	requestWindow     = 3 * time.Hour
	// maxChance is the probability below which a cluster of episodes is not attributed to the background rate.
	maxChance = 0.02

	minWidespreadLines    = 10
	minPeriodicRuns       = 5
	minPersistentEpisodes = 3
	minRisingEpisodes     = 20
	minRisingPerDay       = 8
	// rateFactor is how many times higher than elsewhere in the log a rate must be to count as a change.
	rateFactor = 8
	// demandBaseline is long enough to include a working day, so that a Monday is not compared with a weekend.
	demandBaseline = 3 * day

	day = 24 * time.Hour
)

// isFrequent reports whether a series has too many episodes in a short time. elsewhere is the number of the
// subject's episodes at other times, which set the background rate.
func (r *Retries) isFrequent(series []Outage, elsewhere int) bool {
	if len(series) < unprovenPerHour {
		return false
	}
	all := Merge(series)
	span := all.Last.Sub(all.From)
	if span <= r.Limit || !r.exceedsBackgroundNoise(&all) {
		return false
	}
	others := float64(elsewhere)
	rate := others / max(1, (r.Log.End.Sub(r.Log.Begin)-span).Hours())
	exceeds := func(episodes []Outage, limit int, window time.Duration) bool {
		n := maxEpisodesPerWindow(episodes, window)
		// Any of the other episodes could have been the first of such a cluster by chance.
		return n >= limit && others*poissonTail(rate*window.Hours(), n-1) < maxChance
	}
	switch {
	case maxEpisodesPerWindow(series, time.Hour) >= 2*flapsPerHour: // too many whatever the background
		return true
	case r.OnDemand: // only the outages that a request runs into are logged, so each stands for several
		return exceeds(series, unprovenPerHour, time.Hour) || exceeds(series, requestsPerWindow, requestWindow)
	}
	return exceeds(series, flapsPerHour, time.Hour) || exceeds(withoutSuccess(series), unprovenPerHour, time.Hour)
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
func (r *Retries) requestSuccesses(s Subject) (times []time.Time, logged bool) {
	if r.Provable && !r.NeverSucceeds {
		if r.IsDial { // such as a terminator that another controller created
			times, _ = r.Dials.RouteSuccesses(s.Lines)
		}
		return slices.SortedFunc(slices.Values(slices.Concat(s.Successes, times)), time.Time.Compare), true
	}
	service := s.Lines[0].Capture("service")
	isOther := func(m *event.Match) bool { return m.Capture("service") != service }
	if !r.AtHost || slices.ContainsFunc(s.Lines, isOther) {
		return nil, false
	}
	return r.Dials.HostSuccesses(s.Lines[0].Node, service, r.Log.End)
}

// findPersistent finds requests that keep failing, however rarely they are made, with no success in between although
// the log would show one. It returns those problems and the remaining episodes.
func (r *Retries) findPersistent(
	episodes []Outage, track Track,
) (problems []Problem, rest []Outage) {
	for _, o := range track.Outages(episodes) {
		n, _ := slices.BinarySearchFunc(episodes, Outage{From: o.Last.Add(1)}, ByStart)
		if n >= minPersistentEpisodes && o.Last.Sub(o.From) > r.Limit {
			p := Problem{Outage: o, Pattern: diagnosis.Persistent, Count: n}
			if r.AtHost && o.Until.Sub(o.Last) > event.Settled {
				p.Until = o.Last
				p.NextSuccess = o.Until
			}
			problems = append(problems, p)
		} else {
			rest = append(rest, episodes[:n]...)
		}
		episodes = episodes[n:]
	}
	return problems, rest
}

// findPersistentDials is findPersistent for the brief episodes of a client that logs its successful dials.
func (r *Retries) findPersistentDials(episodes []Outage) (problems []Problem, rest []Outage) {
	if len(episodes) < minPersistentEpisodes || !r.IsDial || r.AtHost {
		return nil, episodes
	}
	successes, logged := r.Dials.RouteSuccesses(Merge(episodes).Lines)
	if !logged {
		return nil, episodes
	}
	// In a longer pause, the service has probably worked for other clients.
	problems, rest = r.findPersistent(episodes, Track{Successes: successes, Gap: MaxLull})
	for i := range problems {
		if p := &problems[i]; p.End == Success { // the next dial may have come long after the recovery
			p.Until = p.Last
		}
	}
	return problems, rest
}

// findWidespread finds runs in which many subjects fail briefly, one after another, at a rate well above that of the
// rest of the log. It returns those and the remaining episodes.
func (r *Retries) findWidespread(episodes []Outage) (problems []Problem, brief []Outage) {
	for _, run := range SplitAtGaps(episodes, RetryGap) {
		all := Merge(run)
		span := all.Last.Sub(all.From)
		rest := r.Log.End.Sub(r.Log.Begin) - span
		hasEnoughData := len(run) >= minWidespreadLines && span > r.Limit && rest >= span
		atUsualRate := float64(len(run))/span.Hours() < rateFactor*float64(len(episodes)-len(run))/rest.Hours()
		if !hasEnoughData || !r.exceedsBackgroundNoise(&all) || atUsualRate {
			brief = append(brief, run...)
			continue
		}
		p := Problem{Outage: all, Pattern: diagnosis.Widespread, Count: len(run)}
		r.track().Conclude(&p.Outage, p.Pattern)
		problems = append(problems, p)
	}
	return problems, brief
}

// findLongTerm finds a problem among the brief episodes of one subject that shows only over hours or days. It returns
// that problem, if any, and the remaining episodes.
func (r *Retries) findLongTerm(episodes []Outage) ([]Problem, []Outage) {
	if chain, period := r.findPeriodic(episodes); chain != nil {
		rest := slices.DeleteFunc(slices.Clone(episodes), func(e Outage) bool {
			_, found := slices.BinarySearchFunc(chain, e, ByStart)
			return found
		})
		return []Problem{
			{Outage: Merge(chain), Pattern: diagnosis.Periodic, Count: len(chain), Period: period},
		}, rest
	}
	if i := r.findRateIncrease(episodes); i >= 0 {
		rise := Problem{Outage: Merge(episodes[i:]), Pattern: diagnosis.Rising, Count: len(episodes) - i}
		return []Problem{rise}, episodes[:i]
	}
	return nil, episodes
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
		chain, among := longestPeriodicRun(episodes, period)
		if len(chain) < minPeriodicRuns || 2*len(chain) < among {
			continue
		}
		isNew := chain[0].From.Sub(r.Log.Begin) > 2*period
		identical := !slices.ContainsFunc(chain,
			func(e Outage) bool { return len(e.Lines) != len(chain[0].Lines) })
		// What is within the noise rate and has always been there is a probe or a poll, not a failing job.
		if isNew || identical && r.Noise == nil {
			return chain, period
		}
	}
	return nil, 0
}

// longestPeriodicRun returns the longest sequence of episodes that start one period apart, and the number of all
// episodes from its first to its last.
func longestPeriodicRun(episodes []Outage, period time.Duration) (chain []Outage, among int) {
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
		if k < i && episodes[k].From.Sub(want) <= tolerance {
			length[i] = length[k] + 1
			previous[i] = k
		}
		if length[i] >= length[best] {
			best = i
		}
	}
	for i := best; i >= 0; i = previous[i] {
		chain = append(chain, episodes[i])
		among = best - i + 1
	}
	slices.Reverse(chain)
	return chain, among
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
	bestScore := 0.0
	for i := 0; i+minEpisodes <= len(episodes); i++ {
		before := episodes[i].From.Sub(r.Log.Begin)
		after := episodes[len(episodes)-1].Last.Sub(episodes[i].From)
		lacksBaseline := before <= 0 || r.OnDemand && before < demandBaseline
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
		if score := n*math.Log(rate) + float64(i)*math.Log(earlier); best < 0 || score > bestScore {
			best = i
			bestScore = score
		}
	}
	return best
}
