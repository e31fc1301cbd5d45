package judge

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/rules"
	"zlog/rules/solve"
)

const (
	defaultLimit = 5 * time.Minute
	// seriesGap is the longest pause between episodes that belong to the same trouble.
	seriesGap = 30 * time.Minute
	// familiarAfter is how many times a failure must have recovered before a brief open episode is expected to.
	familiarAfter = 2
)

// retryPolicy is the complete retry behavior of one signature.
type retryPolicy struct {
	limit    time.Duration
	subject  []string
	success  []string
	once     bool
	onDemand bool
	isDial   bool                     // its lines are those of failed dials
	outages  []health.Outage          // those of the whole network in which it keeps failing dials
	isolated func(*event.Match) bool  // see findIsolated
	stray    func() health.Periods    // see findStray; rarely needed
	granted  bool                     // it is about access to a service, which neither sleep nor waking changes
	provable bool                     // every recovery of an on-demand failure logs a success line
	atHost   bool                     // it is a host's failure to reach a backend server
	layer    rules.Layer              // of its operation
	noise    *rules.HarmlessCondition // its Times, In and Same; nil if no rate is harmless
	rateOnly bool                     // a brief episode is not harmless, only a rare one
}

// newRetryPolicy returns how the failures of sig are retried, or nil if they are not. The "lasts", "recovers" and
// "times" keys in the rule's "harmless" section take precedence over its "retried" section.
func newRetryPolicy(s *rules.Set, sig *rules.Signature) *retryPolicy {
	p := &retryPolicy{onDemand: s.IsOnDemand(sig.Operation), granted: sig.Layer == rules.BindLayer}
	if a := s.Operation(sig.Operation); a != nil {
		p.success = a.Success
		p.layer = a.Layer
		p.atHost = p.onDemand && a.Layer == rules.BackendLayer
	}
	if p.applyHarmless(s.HarmlessConditions(sig)) {
		return p
	}
	r := s.RetrySettings(sig)
	if r == nil {
		return nil
	}
	p.limit = cmp.Or(r.Limit.Duration, defaultLimit)
	p.subject = r.Subject
	p.once = r.Once
	p.success = slices.Concat(p.success, r.Success)
	p.provable = p.onDemand && len(r.Success) > 0
	if r.Noise > 0 {
		p.noise = &rules.HarmlessCondition{Times: r.Noise, In: rules.Span{Duration: time.Hour}}
	}
	return p
}

// applyHarmless configures p from the conditions in cs that depend on episodes, and reports whether there are any.
func (p *retryPolicy) applyHarmless(cs []rules.HarmlessCondition) bool {
	found := false
	p.once = true
	for i := range cs {
		c := &cs[i]
		if !c.DependsOnEpisode() {
			continue
		}
		found = true
		p.limit = max(p.limit, c.Lasts.Duration, c.Recovers.Duration)
		p.once = p.once && (c.Recovers.Duration > 0 || c.Lasts.Duration == 0)
		if len(c.Same) > 0 {
			p.subject = c.Same
		}
		if c.Times > 0 && c.Recovers.Duration == 0 {
			p.noise = c
		}
	}
	if found && p.limit == 0 {
		p.limit = defaultLimit
		p.once = false
		p.rateOnly = true
	}
	return found
}

// harmlessUntimed reports whether m, one of n matches without a time, is harmless. Its duration is unknown, so only a
// later success line or a limit on the total count can show that.
func (p *retryPolicy) harmlessUntimed(sv *judge, m *event.Match, n int) bool {
	if p.rateOnly && p.noise.In.Duration == 0 {
		return n <= p.noise.Times
	}
	return slices.ContainsFunc(p.success, func(id string) bool {
		all := sv.Of(id)
		i, _ := slices.BinarySearchFunc(all, &event.Match{Seq: m.Seq}, event.ByTime)
		return i < len(all) && all[i].At.IsZero() && all[i].Node == m.Node
	})
}

// A problem is a run of episodes that deserves an alarm.
type problem struct {
	health.Outage
	pattern diagnosis.Pattern
	count   int           // number of episodes
	period  time.Duration // of a periodic problem
	subject string
	// provisional means that it alarms only because the log ends too soon to show that it is brief or rare.
	provisional bool
	nextSuccess time.Time // see finding.Recurrence
}

// A retryJudge decides which failures of one signature on one node are problems.
type retryJudge struct {
	*retryPolicy
	sv         *judge
	node       string
	begin, end time.Time // of the node's log
	expected   func(*health.Outage) bool
	excess     map[*event.Match]bool // lines above the noise rate, or in too short a log to tell
	proven     map[*event.Match]bool // lines above the noise rate
	familiar   bool                  // the failure has recovered several times before
	minSilence time.Duration         // the silence after which a brief final episode has ended
}

// judge splits the matches of one signature on one node, which must be in order, into episodes. It returns the problems
// of each subject and the brief episodes that recovered. It omits the episodes for which expected returns true.
func (p retryPolicy) judge(
	sv *judge, ms []*event.Match, expected func(*health.Outage) bool,
) ([][]problem, []health.Outage) {
	j := &retryJudge{retryPolicy: &p, sv: sv, node: ms[0].Node, expected: expected}
	j.begin, j.end = sv.Span(j.node)
	j.minSilence = p.limit
	if sv.HidesSuccesses(j.node) { // silence has to stand in for a success line
		switch isNetwork := !sv.networkEnd.IsZero() && !p.onDemand; {
		case isNetwork && p.once: // its failed retries will alarm, if there are any
			j.minSilence = 0
		case isNetwork: // it would have retried by then
			j.minSilence = event.Nearby
		case p.once:
			j.minSilence = event.Settled
		}
		p.once = false
	}
	j.familiar = len(health.SplitAtGaps(health.Failures(ms), seriesGap)) > familiarAfter
	j.excess = j.aboveNoise(ms, j.familiar)
	j.proven = j.aboveNoise(ms, true)

	var problems [][]problem
	var brief []health.Outage
	bySubject := groupBy(ms, p.subject)
	for _, subject := range textutil.SortedKeys(bySubject) {
		found, rest := j.judgeSubject(subject, bySubject[subject])
		brief = append(brief, rest...)
		if len(found) > 0 {
			problems = append(problems, found)
		}
	}
	slices.SortStableFunc(brief, health.ByStart)
	if len(bySubject) > 1 && !p.once {
		var found []problem
		found, brief = j.findWidespread(brief)
		if len(found) > 0 {
			problems = append(problems, found)
		}
	}
	return problems, brief
}

// judgeSubject returns the problems of one subject, in order, and its remaining episodes.
func (j *retryJudge) judgeSubject(subject string, ms []*event.Match) (problems []problem, brief []health.Outage) {
	tl := j.track()
	tl.Successes = j.sv.successTimes(j.success, j.subject, ms[0])
	parts := make([]*event.Match, 0, len(ms))
	for _, m := range ms {
		parts = m.AppendSplit(parts, tl.Successes)
	}
	episodes, isolated := j.findEpisodes(tl, parts)
	total := len(episodes) + len(isolated)
	if total >= minPersistentEpisodes {
		if successes, logged := j.requestSuccesses(ms, tl.Successes); logged {
			problems, episodes = j.findPersistent(episodes, health.Track{Successes: successes})
		}
	}
	gap := seriesGap
	if j.onDemand {
		gap = health.DemandPatience
	}
	for _, series := range health.SplitAtGaps(episodes, gap) {
		found, rest := j.judgeSeries(series, total)
		problems = append(problems, found...)
		brief = append(brief, rest...)
	}
	sparse, brief := j.findPersistentDials(brief)
	slow, brief := j.findLongTerm(brief)
	problems = slices.Concat(problems, sparse, slow)
	slices.SortStableFunc(problems, func(a, b problem) int { return health.ByStart(a.Outage, b.Outage) })
	for i := range problems {
		problems[i].subject = subject
		tl.Conclude(&problems[i].Outage, problems[i].pattern)
	}
	return problems, append(brief, isolated...)
}

// findEpisodes returns the unexpected episodes of one subject: those to be judged, and those of isolated failures.
func (j *retryJudge) findEpisodes(tl *health.Track, ms []*event.Match) (episodes, isolated []health.Outage) {
	failures := health.Failures(ms)
	if slices.ContainsFunc(ms, j.isolated) {
		runs := health.SplitAtGaps(failures, health.RetryGap)
		failures = nil
		for _, run := range runs {
			own := tl.Outages(run)
			if slices.ContainsFunc(own, j.goesOn) {
				failures = append(failures, run...)
			} else {
				isolated = append(isolated, own...)
			}
		}
	}
	isExpected := func(e health.Outage) bool { return j.expected(&e) }
	return slices.DeleteFunc(tl.Outages(failures), isExpected), slices.DeleteFunc(isolated, isExpected)
}

// goesOn reports whether e is more than an isolated failure.
func (j *retryJudge) goesOn(e health.Outage) bool {
	return j.runningTime(&e) > j.limit ||
		slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return !j.isolated(m) })
}

// judgeSeries judges episodes that follow each other closely. total is the number of the subject's episodes.
func (j *retryJudge) judgeSeries(series []health.Outage, total int) (problems []problem, brief []health.Outage) {
	// Without a success between them, the neighbors of an alarming episode are part of the same outage.
	for rest := series; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n-1].End == health.Silence {
			n++
		}
		chain := rest[:n]
		rest = rest[n:]
		switch {
		case j.isFrequent(chain, total-len(series)):
			problems = append(problems, problem{Outage: health.Merge(chain), pattern: diagnosis.Frequent, count: n})
		case slices.ContainsFunc(chain, func(e health.Outage) bool { return j.alarming(e) && !j.isStray(e) }):
			provisional := !slices.ContainsFunc(chain, j.isConfirmedProblem)
			problems = append(problems, problem{Outage: health.Merge(chain), count: n, provisional: provisional})
		default:
			brief = append(brief, chain...)
			if last := &brief[len(brief)-1]; j.alarming(*last) { // it is stray, but the answer mentions it
				last.End = health.Unobserved
			}
		}
	}
	// An outage does not make a pattern of the few interruptions around it.
	flaps := series
	if slices.ContainsFunc(problems, func(p problem) bool { return !p.provisional }) {
		flaps = brief
	}
	if j.isFrequent(flaps, total-len(series)) {
		return []problem{{Outage: health.Merge(series), pattern: diagnosis.Frequent, count: len(series)}}, nil
	}
	return problems, brief
}

// alarming reports whether e is a problem on its own, because it is too long or has not ended.
func (j *retryJudge) alarming(e health.Outage) bool {
	if !j.exceedsBackgroundNoise(&e) {
		return false
	}
	if j.rateOnly || j.isLasting(&e) {
		return true
	}
	if e.End != health.Open || j.familiar {
		return false
	}
	end := j.end
	if j.onDemand || j.sv.Node(j.node).Kind == diagnosis.Tunneler { // it logs nothing while all is well
		end = event.Later(end, j.sv.networkEnd)
	}
	return j.once || end.Sub(e.Last) < min(event.Settled, max(j.minSilence, 3*e.Last.Sub(e.From)))
}

// isStray reports whether e is too few requests to alarm for not having ended.
func (j *retryJudge) isStray(e health.Outage) bool {
	return !j.rateOnly && !j.isLasting(&e) && j.stray().Contain(e.From, e.Last)
}

// isConfirmedProblem reports whether e is a problem regardless of how the log continues.
func (j *retryJudge) isConfirmedProblem(e health.Outage) bool {
	proven := j.noise == nil || slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return j.proven[m] })
	return proven && (j.rateOnly || j.isLasting(&e))
}

// isLasting reports whether e lasted too long, or is this node's share of dials that failed for too long.
func (j *retryJudge) isLasting(e *health.Outage) bool {
	return j.runningTime(e) > j.limit || slices.ContainsFunc(j.outages, func(o health.Outage) bool {
		if j.onDemand {
			return !e.Last.Before(o.From) && !e.From.After(o.Last)
		}
		// The connection was down from the start. Dials can outlast it while links back off.
		end := event.Later(e.Last, e.Until)
		lasted := o.Last.Sub(end) < event.Nearby || end.Sub(o.From) > defaultLimit
		return e.From.Sub(o.From) < event.Nearby && lasted && j.runningTime(e) > o.Last.Sub(o.From)/2
	})
}

// sustainedOutagesOf returns the sustained outages in which dials keep failing with sig, on any nodes. A single failure
// may only coincide with the outage of another service.
func (j *judge) sustainedOutagesOf(sig *rules.Signature) []health.Outage {
	if !j.Rules.IsOnDemand(sig.Operation) && j.Rules.LayerOf(sig).IsConnection() {
		return j.sustained
	}
	if !j.Rules.IsOnDemand(sig.Operation) || j.Rules.LayerOf(sig).Depth() < rules.BackendLayer.Depth() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(j.sustained), func(o health.Outage) bool {
		if j.Rules.LayerOf(sig) == rules.BackendLayer && !j.Dials.FailureReasons(o.From, o.Last)["server"] {
			return true // the dials failed before they reached a backend
		}
		during := linesBetween(j.Of(sig.ID), o.From.Add(-event.Simultaneous), o.Last.Add(event.Simultaneous))
		return !slices.ContainsFunc(health.SplitAtGaps(health.Failures(during), defaultLimit),
			func(s []health.Outage) bool { return s[len(s)-1].Last.Sub(s[0].From) > health.RetryGap })
	})
}

// exceedsBackgroundNoise reports whether e exceeds the signature's background noise.
func (j *retryJudge) exceedsBackgroundNoise(e *health.Outage) bool {
	return j.noise == nil || slices.ContainsFunc(e.Lines, func(m *event.Match) bool { return j.excess[m] })
}

// runningTime returns how long e lasted while the program was running.
func (j *retryJudge) runningTime(e *health.Outage) time.Duration {
	to := e.Last
	if j.once {
		to = cmp.Or(e.Until, j.end)
	}
	if j.once && j.granted && e.End == health.Success { // a host that nobody can dial logs nothing either
		return to.Sub(e.From)
	}
	return to.Sub(e.From) - j.sv.lifecycle(j.node).idleBetween(e.From, to)
}

// track returns what can end the failures of any subject.
func (j *retryJudge) track() *health.Track {
	t := &health.Track{
		End: j.end, Limit: j.limit, OnDemand: j.onDemand, NeverSucceeds: len(j.sv.Times(j.success, nil)[j.node]) == 0,
		Wakings: j.sv.Wakings[j.node],
	}
	switch {
	case !j.once:
		t.Gap = health.RetryGap
	case j.layer != rules.ControlLayer || t.NeverSucceeds: // the new process would log the router's reconnect
		t.Restarts = j.sv.lifecycle(j.node).starts
	}
	if !j.onDemand && !j.isDial { // a client whose dials work logs nothing, as if it were asleep
		t.Asleep = j.sv.lifecycle(j.node).idleBetween
	}
	switch {
	case j.once || j.sv.Dials == nil:
	case j.isDial:
		t.Elsewhere = j.sv.Dials.Recovery
	case j.layer == rules.APILayer:
		t.Elsewhere = j.endOfRestart
	}
	return t
}

// endOfRestart returns the end of a burst that lasted only as long as a control channel was down, or the zero time. The
// controller restarted, and a client may make its next request minutes later.
func (j *retryJudge) endOfRestart(e *health.Outage) time.Time {
	if e.Last.Sub(e.From) > health.RetryGap || !j.sv.Dials.Restored("", *e) {
		return time.Time{}
	}
	return e.Last
}

// aboveNoise returns the matches that are too frequent to be background noise. If the log is too short to show that the
// lines are rare, they all count as too frequent, unless assumeRare is set.
func (j *retryJudge) aboveNoise(ms []*event.Match, assumeRare bool) map[*event.Match]bool {
	if j.noise == nil {
		return nil
	}
	out := map[*event.Match]bool{}
	window := j.noise.In.Duration
	for _, group := range groupBy(ms, j.noise.Same) {
		quiet := j.end.Sub(group[len(group)-1].LastAt)
		tooShort := !assumeRare && (j.end.Sub(j.begin) < window || quiet < window/10)
		var first, marked, count int
		for i, m := range group {
			count += m.CountWithin(window)
			for ; window > 0 && first < i && m.LastAt.Sub(group[first].At) > window; first++ {
				count -= group[first].CountWithin(window)
			}
			if count > j.noise.Times || tooShort {
				for marked = max(marked, first); marked <= i; marked++ {
					out[group[marked]] = true
				}
			}
		}
	}
	return out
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

// successTimes returns the times, in order, of the lines of the given signatures that are on m's node and about m's
// subject. A line that names no subject is about all of them.
func (j *judge) successTimes(ids, subject []string, m *event.Match) []time.Time {
	own := solve.SubjectKey(m, subject)
	anonymous := solve.SubjectKey(&event.Match{Node: m.Node}, subject)
	if own == anonymous {
		return j.Times(ids, nil)[m.Node]
	}
	all := j.Times(ids, subject)
	if len(all[own]) == 0 {
		return all[anonymous]
	}
	return slices.SortedFunc(slices.Values(slices.Concat(all[own], all[anonymous])), time.Time.Compare)
}
