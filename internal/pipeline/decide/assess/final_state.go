package assess

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/rules"
)

// minAttempts is how many failures in a row are more than a mistyped password or a stale session and its retry.
const minAttempts = 3

// addFinalState adds to a result that would be healthy what still fails at the end of its logs.
// If all incidents are over, it adds only the services that still fail.
func addFinalState(r *diagnosis.Result, clusters []Open) {
	reason := verdictReason(r)
	foundNothing := reason == diagnosis.NothingFound || reason == diagnosis.FilesSkipped
	current, earlier := r.Incidents()
	isAllOver := len(current) == 0 && len(earlier) > 0
	if !foundNothing && !isAllOver {
		return
	}

	for _, c := range clusters {
		dials := c.Scope.Dials.Select(c.Client, time.Time{})
		tallies, failedDials := c.failingServices(dials)
		if isAllOver {
			r.Unrecovered = append(r.Unrecovered, c.outlasting(earlier, tallies, failedDials)...)
			continue
		}

		r.Unrecovered = append(r.Unrecovered, tallies...)
		failures := c.openFailures(failedDials)
		for _, lines := range failures {
			c.addTooEarly(r, lines)
		}
		if len(failures) == 0 { // the errors of open failures say more than a lost contact
			c.addCutOffMembers(r)
		}
	}
}

// outlasting returns the tallies that end with a current failure, which is no late effect of some incidents that are
// over. The repair of one fault can uncover another.
func (c *Open) outlasting(over []*diagnosis.Diagnosis, all []diagnosis.DialTally, current []*event.Match,
) []diagnosis.DialTally {
	return generic.Filter(all, func(t diagnosis.DialTally) bool {
		i := slices.IndexFunc(current, func(m *event.Match) bool { return m.LastAt.Equal(t.Last.Time) })
		if i < 0 {
			return false
		}

		delay := event.Nearby
		if c.Scope.Dials.ReachOf(current[i]) == dial.ReachedHost { // the network had recovered, or it would not arrive
			delay = event.Simultaneous
		}
		covers := func(d *diagnosis.Diagnosis) bool { return t.Last.Sub(d.Until.Time) <= delay }
		return !slices.ContainsFunc(over, covers)
	})
}

// addTooEarly adds the lines of an open failure to r. By r.RecheckAt, it is either an outage or its retry is overdue.
// It returns the new entry, or nil if the user has excluded the lines.
func (c *Open) addTooEarly(r *diagnosis.Result, lines []*event.Match) *diagnosis.Diagnosis {
	d, selected := c.Describe(lines)
	if !selected {
		return nil
	}

	// An excerpt lacks the rest of its log, whereas only time can settle these lines.
	d.Cause = "The logs end too soon to show whether this is an outage."
	d.Remediation = []diagnosis.Step{}
	d.Headline = ""
	d.Caveat = "" // "too early to tell" is the only hedge
	if reason := c.Scope.Rules.InnermostReason(lines[len(lines)-1].Text); reason != nil {
		d.Summary = reason.Meaning.Get() // the title already says what failed
		d.Quotation = ""
		d.Aside = ""
	}

	r.Inconclusive = append(r.Inconclusive, d)
	settled := event.Later(lines[0].At.Add(health.DefaultLimit), c.Scope.History.End().Add(health.RetryGap))
	r.RecheckAt.Time = event.Later(r.RecheckAt.Time, settled.Truncate(time.Minute).Add(time.Minute))
	return &r.Inconclusive[len(r.Inconclusive)-1]
}

// addCutOffMembers adds to r the members that are cut off at the end of the logs, but not yet for long enough to
// report.
func (c *Open) addCutOffMembers(r *diagnosis.Result) {
	for _, cut := range c.Scope.History.CutOffMembers() {
		if cut.Line.LastAt.Before(c.Scope.Since) || c.isExcused(cut.Line) {
			continue
		}
		d := c.addTooEarly(r, []*event.Match{cut.Line})
		if d == nil {
			continue
		}

		member := diagnosis.Mention(c.Scope.Nodes, cut.Member)
		summary := member + " has no leader."
		if cut.By != "" {
			summary = diagnosis.Mention(c.Scope.Nodes, cut.By) + " cannot reach " + member + "."
		}
		d.Title = "A voter is out of contact with the cluster"
		if !cut.MayVote {
			d.Title = "A non-voter is out of contact with the cluster"
		}
		d.Summary = diagnosis.CapitalizeThisNode(summary)
		d.Quotation = ""
		d.Aside = ""
	}
}

// failingServices returns a tally for each service whose last dials failed, in the last hour or for minutes. current
// has the last failure of each that keeps failing up to the end of the logs.
func (c *Open) failingServices(dials *dial.Network) (tallies []diagnosis.DialTally, current []*event.Match) {
	for _, service := range dials.Services() {
		periods := dials.Periods(service)
		if len(periods) == 0 {
			continue
		}
		period := periods[len(periods)-1]
		if period.Last.After(period.Failures.Last.Time) { // the last dial succeeded
			continue
		}
		if c.Hidden.excusesDials(period.Failures) {
			continue
		}

		dialed := status.Service{Name: service}
		if c.Client != nil {
			dialed.Clients = []string{c.Client.Name}
		}
		state := status.Of(c.Scope.History, dialed, c.Scope.Since)
		isOld := c.Scope.History.End().Sub(period.Last) > health.DemandPatience
		if state.Condition != subject.Failing || isOld && !lastedMinutes(dials, period.Failures) {
			continue
		}

		tallies = append(tallies, period.Failures)
		recentFrom := event.Later(period.From, period.Last.Add(-health.DefaultLimit))
		recent := dials.Tally(service, recentFrom, period.Last)
		// One failed dial is no accident while a node that the service needs is stopped.
		lacksProvider := slices.ContainsFunc(c.Scope.History.Stopped(""),
			func(stop diagnosis.Stop) bool { return slices.Contains(dials.Providers(service), stop.Node) })
		if (recent.Failed >= minAttempts || lacksProvider) && c.reachesEnd(state.Line) {
			current = append(current, state.Line)
		}
	}
	return tallies, current
}

// lastedMinutes reports whether some failed dials are more than two bursts.
func lastedMinutes(dials *dial.Network, t diagnosis.DialTally) bool {
	const minDials = 5
	from, to := t.First.Add(health.RetryGap), t.Last.Add(-health.RetryGap)
	return t.Failed >= minDials && from.Before(to) && dials.Tally(t.Service, from, to).Failed > 0
}

// openFailures returns, by signature, the lines of what keeps failing up to the end of the logs. The signature that is
// closest to a cause comes first. failedDials are known to be such lines.
func (c *Open) openFailures(failedDials []*event.Match) (all [][]*event.Match) {
	bySignature := map[string][]*event.Match{}
	needsNoRepeat := map[string]bool{}
	for _, e := range generic.Filter(c.Unsettled, c.isOpen) {
		// One failed request is enough if no other log shows that the network works.
		isSoleEvidence := e.End == health.Unobserved && len(c.Scope.Nodes) <= 2
		for _, m := range e.Lines {
			bySignature[m.Signature] = append(bySignature[m.Signature], m)
			needsNoRepeat[m.Signature] = needsNoRepeat[m.Signature] || isSoleEvidence
		}
	}

	for id, lines := range groupBySignature(slices.DeleteFunc(c.failedStarts(), c.isExcused)) {
		bySignature[id] = lines
		needsNoRepeat[id] = true
	}
	for i := range c.Scope.Nodes {
		failures := c.Scope.History.FailuresAfterSetBack(c.Scope.Nodes[i].Name, c.Scope.Rules)
		for id, lines := range groupBySignature(slices.DeleteFunc(failures, c.isExcused)) {
			isOfSameNode := func(m *event.Match) bool { return m.Node == lines[0].Node }
			bySignature[id] = append(slices.DeleteFunc(bySignature[id], isOfSameNode), lines...)
		}
	}
	for _, m := range c.errorsAt(failedDials) {
		needsNoRepeat[m.Signature] = true
		if bySignature[m.Signature] == nil {
			bySignature[m.Signature] = []*event.Match{m}
		}
	}

	for _, id := range textutil.SortedKeys(bySignature) {
		lines := c.withOtherControllers(bySignature[id])
		if c.Scope.Rules.Signature(id) != nil && (needsNoRepeat[id] || c.isRepeated(lines)) {
			all = append(all, slices.SortedStableFunc(slices.Values(lines), event.ByTime))
		}
	}
	slices.SortStableFunc(all, c.byDistanceFromCause)
	return all
}

// withOtherControllers adds to the open failures of a controller the recent ones of its peers, which have not recovered
// either. Clients spread their requests, so each log has only some attempts.
func (c *Open) withOtherControllers(lines []*event.Match) []*event.Match {
	last := lines[len(lines)-1]
	isController := func(m *event.Match) bool { return c.Scope.Node(m.Node).Kind == diagnosis.Controller }
	if !isController(last) || c.Scope.Peer(last) != "" { // a connection is the affair of its two ends
		return lines
	}

	for _, e := range c.Unsettled {
		if e.End.IsRecovery() || last.At.Sub(e.Last) > event.Related || c.isOpen(e) {
			continue
		}
		lines = append(lines, generic.Filter(e.Lines, func(m *event.Match) bool {
			return m.Signature == last.Signature && m.Node != last.Node && isController(m)
		})...)
	}
	return lines
}

// isRepeated reports whether some lines are more than an accident and its retry. Two attempts are enough if no restart
// explains their network error: it names a cause, such as DNS, or they are minutes apart.
func (c *Open) isRepeated(lines []*event.Match) bool {
	attempts := health.Attempts(lines)
	if len(attempts) != 2 {
		return len(attempts) >= minAttempts
	}
	class := c.reasonOf(lines).Class
	return class.NamesCause() || class != "" && attempts[1].Sub(attempts[0]) > health.RetryGap
}

// errorsAt returns what the signatures of warnings and errors matched in the lines of some traced dials.
func (c *Open) errorsAt(dials []*event.Match) []*event.Match {
	if len(dials) == 0 {
		return nil
	}

	wanted := map[event.Position]bool{}
	for _, m := range dials {
		wanted[m.Position()] = true
	}
	return generic.Filter(c.Scope.Matches, func(m *event.Match) bool {
		sig := c.Scope.Rules.Signature(m.Signature)
		return wanted[m.Position()] && sig != nil && sig.Severity != diagnosis.Info
	})
}

// isOpen reports whether e may continue after the end of the logs. If either end has shut down, the answer says that
// instead.
func (c *Open) isOpen(e health.Outage) bool {
	if e.End.IsRecovery() || len(e.Lines) == 0 || e.Last.Before(c.Scope.Since) {
		return false
	}
	last := slices.MaxFunc(e.Lines, func(a, b *event.Match) int { return a.LastAt.Compare(b.LastAt) })
	if !c.reachesEnd(last) || c.isExcused(last) {
		return false
	}

	hist := c.Scope.History
	peer := c.Scope.Peer(last)
	isStopped := func(stop diagnosis.Stop) bool { return stop.Node == last.Node || stop.Node == peer }
	works := func(s status.Subject) bool { return status.Of(hist, s, e.Last).Condition == subject.Working }
	if slices.ContainsFunc(hist.Stopped(""), isStopped) || works(status.Process{Node: last.Node}) {
		return false
	}
	if c.Scope.Node(last.Node).Kind != diagnosis.Controller || peer == "" {
		return true
	}
	return !works(status.Member{Name: peer})
}

// reachesEnd reports whether the logs end before the attempt after the failure m is overdue.
func (c *Open) reachesEnd(m *event.Match) bool {
	_, own := c.Scope.Span(m.Node)
	_, network := c.Scope.History.Period()
	return event.Later(own, network).Sub(m.LastAt) <= health.RetryGap
}

// byDistanceFromCause orders the lines of two signatures: an error that no restart causes first, then by layer, then
// a cause before a symptom, and then the more frequent.
func (c *Open) byDistanceFromCause(a, b []*event.Match) int {
	distance := func(lines []*event.Match) []int {
		sig := c.Scope.Rules.Signature(lines[0].Signature)
		why := c.reasonOf(lines)
		isSpecific := why.Class != "" && !why.Transient
		layer := cmp.Or(c.Scope.Rules.LayerOf(sig), diagnosis.DialLayer)
		return []int{generic.Btoi(!isSpecific), layer.Depth(), generic.Btoi(sig.Symptom), -len(lines)}
	}
	return slices.Compare(distance(a), distance(b))
}

// reasonOf returns the known error in the last of some lines, or an empty one. The last attempts may have met the
// restart that was the repair, so the error of the others comes before one that a restart causes.
func (c *Open) reasonOf(lines []*event.Match) *rules.Reason {
	last := cmp.Or(c.Scope.Read(lines[len(lines)-1])[0].Reason, &rules.Reason{})
	usual := c.Scope.Read(lines[len(lines)/2])[0].Reason
	if usual == nil {
		return last
	}

	namesLastingCause := usual.Class.NamesCause() && !usual.Transient
	if last.Class == rules.Refused || namesLastingCause {
		return usual
	}
	return last
}
