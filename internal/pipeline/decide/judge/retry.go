package judge

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
	"zlog/rules"
	"zlog/rules/solve"
)

// A retryPolicy says how the failed attempts of one signature are retried, and which lines show that they succeeded.
type retryPolicy struct {
	health.Policy
	subject   []string // the captures that name the peer or the service of an attempt
	success   []string // the IDs of the signatures that show a success
	carriesOn bool     // a failed attempt logs a success too

	acceptances []string // like success, but each of their lines is about one terminator; see acceptanceTimes

	everyStart   bool // each process does the operation as it starts
	isConnection bool // see rules.Set.IsOwnConnection

	// See health.Retries.
	sustained []health.Outage
	isolated  func(*event.Match) bool
	stray     func() health.Periods
}

// newRetryPolicy returns how the failures of sig are retried, or nil if they are not. The "lasts", "recovers" and
// "times" keys in the rule's "harmless" section take precedence over its "retried" section.
func newRetryPolicy(s *rules.Set, sig *rules.Signature) *retryPolicy {
	p := &retryPolicy{carriesOn: s.IsFollowedBySuccess(sig), isConnection: s.IsOwnConnection(sig)}
	p.OnDemand = s.IsOnDemand(sig.Operation)
	p.Granted = sig.Layer == diagnosis.BindLayer
	if op := s.Operation(sig.Operation); op != nil {
		p.success = op.Success
		p.everyStart = op.EveryStart
		p.IsControl = op.Layer == diagnosis.ControlLayer
		p.IsAPI = op.Layer == diagnosis.APILayer
		p.NeedsLogin = s.NeedsLogin(sig)
		p.AtHost = p.OnDemand && op.Layer == diagnosis.BackendLayer
	}

	if p.applyHarmless(s.HarmlessConditions(sig)) {
		return p
	}

	settings := s.RetrySettings(sig)
	if settings == nil {
		return nil
	}

	p.Limit = cmp.Or(settings.Limit.Duration, health.DefaultLimit)
	p.subject = settings.Subject
	p.Once = settings.Once
	if i := slices.Index(p.subject, capture.RetriedTerminator); i >= 0 {
		p.subject = slices.Concat(p.subject[:i], p.subject[i+1:])
		p.acceptances = settings.Success
	} else {
		p.success = slices.Concat(p.success, settings.Success)
	}
	p.Provable = p.OnDemand && len(settings.Success) > 0
	if settings.Noise > 0 {
		p.Noise = newNoise(settings.Noise, time.Hour, nil)
	}
	return p
}

// applyHarmless configures p from the conditions in cs that limit a duration or a rate, and reports whether there are
// any.
func (p *retryPolicy) applyHarmless(cs []rules.HarmlessCondition) bool {
	found := false
	p.Once = true
	for i := range cs {
		c := &cs[i]
		if !c.DependsOnEpisode() {
			continue
		}

		found = true
		p.Limit = max(p.Limit, c.Lasts.Duration, c.Recovers.Duration)
		p.Once = p.Once && (c.Recovers.Duration > 0 || c.Lasts.Duration == 0)
		if len(c.Same) > 0 {
			p.subject = c.Same
		}
		if c.Times > 0 && c.Recovers.Duration == 0 {
			p.Noise = newNoise(c.Times, c.In.Duration, c.Same)
		}
	}

	if found && p.Limit == 0 {
		p.Limit = health.DefaultLimit
		p.Once = false
		p.RateOnly = true
	}
	return found
}

// newNoise returns the harmless rate of so many times in a period. Lines are counted separately for each value of the
// captures in same.
func newNoise(times int, in time.Duration, same []string) *health.Noise {
	groups := func(ms []*event.Match) map[string][]*event.Match { return groupBy(ms, same) }
	return &health.Noise{Times: times, In: in, Groups: groups}
}

// harmlessUntimed reports whether m, one of n failed attempts without a timestamp, is harmless. Their duration is
// unknown, so only a later success line or a limit on the total count can show that.
func (p *retryPolicy) harmlessUntimed(j *judge, m *event.Match, n int) bool {
	if p.RateOnly && p.Noise.In == 0 {
		return n <= p.Noise.Times
	}

	return slices.ContainsFunc(p.success, func(id string) bool {
		all := j.Of(id)
		i, _ := slices.BinarySearchFunc(all, &event.Match{Seq: m.Seq}, event.ByTime)
		return i < len(all) && all[i].At.IsZero() && all[i].Node == m.Node
	})
}

// retries returns the input of package health for the failed attempts of one signature on one node. ms must be in
// order.
func (j *judge) retries(p *retryPolicy, ms []*event.Match) health.Retries {
	node := ms[0].Node
	success := slices.Concat(p.success, p.acceptances)
	r := health.Retries{
		Policy: p.Policy, Log: j.logOf(node), Lines: ms, NeverSucceeds: len(j.Times(success, nil)[node]) == 0,
		Sustained: p.sustained, Isolated: p.isolated, Stray: p.stray, Dials: j.Dials,
	}
	r.Recovers = len(success) > 0
	if p.IsAPI {
		r.Hosted = j.hostedOutages(node)
	}

	bySubject := groupBy(ms, p.subject)
	for _, name := range textutil.SortedKeys(bySubject) {
		lines := bySubject[name]
		successes := j.successTimes(p, lines)
		if len(p.acceptances) > 0 {
			successes = slices.Concat(successes, j.acceptanceTimes(p, lines))
			slices.SortFunc(successes, time.Time.Compare)
		}
		if isSingleStall(lines) && hasHostTime(lines[0]) {
			successes = slices.Concat(successes, j.workTimes(node))
			slices.SortFunc(successes, time.Time.Compare)
		}
		if p.everyStart {
			successes = slices.Concat(successes, j.goodStartsBetween(lines))
			slices.SortFunc(successes, time.Time.Compare)
		}
		if p.Once && p.IsAPI {
			successes = j.withoutEarlySuccesses(p.success, successes, lines)
		}
		if p.carriesOn {
			successes = withoutFalseSuccesses(successes, lines)
		}

		subject := health.Target{Name: name, Lines: lines, Successes: j.withReplacements(p, successes, lines)}
		if service := lines[0].Capture(capture.Service); p.Granted && p.Once && len(p.subject) > 0 && service != "" {
			served, _ := j.Dials.HostSuccesses(node, service, lines[0].At)
			subject.IsMissedAfter = func(start time.Time) bool {
				isWanted := len(served) > 0 || j.stayedUnusable(service, start)
				return isWanted && j.Dials.Deletion(service) == nil
			}
		}
		r.Subjects = append(r.Subjects, subject)
	}
	return r
}

// stayedUnusable reports whether the dials of a service failed around a restart, and for longer than it would explain.
func (j *judge) stayedUnusable(service string, start time.Time) bool {
	dials := j.Dials.Tally(service, start, start.Add(health.LateFailure))
	return dials.Failed > 1 && dials.Dials <= dials.Failed && dials.Last.Sub(start) > event.Nearby/2
}

// sustainedOutagesOf returns the periods in which dials kept failing and sig may show why. A failed connection can be
// behind any such period. A failed request must recur throughout the period, because a single failure may only coincide
// with the outage of another service.
func (j *judge) sustainedOutagesOf(sig *rules.Signature) []health.Outage {
	if !j.Rules.IsOnDemand(sig.Operation) && j.Rules.LayerOf(sig).IsConnection() {
		return j.sustained
	}
	if j.Rules.LayerOf(sig).Depth() < diagnosis.BackendLayer.Depth() {
		return nil
	}

	runs := health.NewRuns(health.Failures(j.Of(sig.ID)))
	return slices.DeleteFunc(slices.Clone(j.sustained), func(o health.Outage) bool {
		isAtBackend := j.Rules.LayerOf(sig) == diagnosis.BackendLayer
		if isAtBackend && !j.Dials.FailureReasons(o.From, o.Last)[string(dialstep.Server)] {
			return true // the dials failed before they reached a backend
		}
		return !runs.OutlastBurstIn(o.From.Add(-event.Simultaneous), o.Last.Add(event.Simultaneous))
	})
}

// groupBy groups matches by the values of some captures.
func groupBy(ms []*event.Match, captures []string) map[string][]*event.Match {
	out := map[string][]*event.Match{}
	for _, m := range ms {
		key := strings.TrimSpace(strings.ReplaceAll(solve.SubjectKey(m, captures)[len(m.Node):], "\x00", " "))
		out[key] = append(out[key], m)
	}
	return out
}

// successTimes returns the times, in order, of the success lines that are about the subject of some failures, which
// must be in order and on one node.
//
// A success line that names no subject normally counts for all subjects. But a router that connects to one controller
// logs three success lines, and names that controller in only one. So a success line without a subject does not count
// when it is simultaneous with one that has a subject, unless the retries of the failure stop then.
func (j *judge) successTimes(p *retryPolicy, failures []*event.Match) []time.Time {
	m := failures[0]
	own := solve.SubjectKey(m, p.subject)
	anonymous := solve.SubjectKey(&event.Match{Node: m.Node}, p.subject)
	onNode := j.Times(p.success, nil)[m.Node]
	if own == anonymous {
		return onNode
	}

	all := j.Times(p.success, p.subject)
	unnamed := all[anonymous]
	if len(unnamed) < len(onNode) {
		unnamed = slices.DeleteFunc(slices.Clone(unnamed), func(t time.Time) bool {
			retriesStop := !p.Once && !recursWithin(failures, t, health.RetryGap)
			return !retriesStop && countAround(onNode, t) > countAround(all[anonymous], t)
		})
	}

	if len(all[own]) == 0 {
		return unnamed
	}
	return slices.SortedFunc(slices.Values(slices.Concat(all[own], unnamed)), time.Time.Compare)
}

// acceptanceTimes returns when a refused terminator was created while no other was still being refused. The refusals,
// which must be in order, are all of one subject. They form one outage, since a retry can have a new terminator ID.
func (j *judge) acceptanceTimes(p *retryPolicy, refusals []*event.Match) (times []time.Time) {
	created := j.Times(p.acceptances, slices.Concat(p.subject, []string{capture.RetriedTerminator}))

	type wait struct{ from, until time.Time }
	var waits []wait // from each refusal until its terminator was created, or is no longer retried
	for _, m := range refusals {
		own := created[solve.SubjectKey(m, p.subject)+"\x00"+m.Capture(capture.RetriedTerminator)]
		next, _ := slices.BinarySearchFunc(own, m.LastAt, time.Time.Compare)
		w := wait{m.At, m.LastAt.Add(event.Related)}
		if next < len(own) {
			times = append(times, own[next])
			w.until = event.Earlier(w.until, own[next])
		}
		waits = append(waits, w)
	}
	slices.SortFunc(times, time.Time.Compare)

	var waitsUntil time.Time
	return generic.Filter(slices.CompactFunc(times, time.Time.Equal), func(at time.Time) bool {
		for ; len(waits) > 0 && !waits[0].from.After(at); waits = waits[1:] {
			waitsUntil = event.Later(waitsUntil, waits[0].until)
		}
		return !waitsUntil.After(at)
	})
}

// recursWithin reports whether one of some sorted failures is logged within a period after a time.
func recursWithin(failures []*event.Match, from time.Time, period time.Duration) bool {
	next, _ := slices.BinarySearchFunc(failures, from,
		func(m *event.Match, at time.Time) int { return m.LastAt.Compare(at) })
	return next < len(failures) && failures[next].At.Sub(from) <= period
}

// countAround returns how many of the sorted times are simultaneous with t.
func countAround(times []time.Time, t time.Time) int {
	from, _ := slices.BinarySearchFunc(times, t.Add(-event.Simultaneous), time.Time.Compare)
	to, _ := slices.BinarySearchFunc(times, t.Add(event.Simultaneous), time.Time.Compare)
	return to - from
}
