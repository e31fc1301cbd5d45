package judge

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// findEvidence returns the lines of the signatures that the rule of c lists under evidence. For a rule about
// connections or dials, findEvidence leaves out isolated failures, and removes from c the solutions that end in such a
// failure.
func (j *judge) findEvidence(c *finding.Judged) (lines []*event.Match) {
	for _, id := range c.Rule.Evidence {
		lines = append(lines, j.Of(id)...)
	}

	var last time.Time
	for _, a := range c.Solutions() {
		_, to := a.Span()
		last = event.Later(last, to)
	}
	if c.Rule.Layer == diagnosis.TrustLayer {
		lines = j.withoutProbes(lines, last, j.involvedNodes(c))
	}

	if c.Rule.Program != "any" {
		return lines
	}

	source := health.Requests
	if c.Rule.Retried != nil {
		source = health.PeerRetries
	}
	isolated := j.findIsolated(slices.SortedStableFunc(slices.Values(lines), event.ByTime), source).contains
	endsIsolated := func(a *solve.Solution) bool {
		return len(a.Required) > 0 && isolated(a.Required[len(a.Required)-1])
	}
	if c.Rule.Retried != nil && len(slices.DeleteFunc(c.Solutions(), endsIsolated)) > 0 {
		removeSolutions(c, endsIsolated)
	}

	lines = slices.DeleteFunc(lines, isolated)
	// Other faults log the same lines, so a few late ones do not show that this one goes on.
	isLate := func(m *event.Match) bool { return !last.IsZero() && m.At.Sub(last) > event.Related }
	stray := (&health.Series{Attempts: health.Attempts(lines), Source: source}).Stray()
	return slices.DeleteFunc(lines, func(m *event.Match) bool { return isLate(m) && stray.Contain(m.At, m.LastAt) })
}

// withoutProbes returns lines without the failed handshakes that are probably from health checks and scanners: those
// after the time last that name no peer. A certificate error on one of the involved nodes is always kept.
func (j *judge) withoutProbes(lines []*event.Match, last time.Time, involved map[string]bool) []*event.Match {
	return slices.DeleteFunc(lines, func(m *event.Match) bool {
		sig := j.Rules.Signature(m.Signature)
		if sig == nil || m.At.Sub(last) <= event.Simultaneous {
			return false
		}

		text := j.Read(m)[0]
		class := cmp.Or(sig.Class, cmp.Or(text.Reason, &rules.Reason{}).Class)
		return len(text.References) == 0 && (class != rules.Trust || !involved[m.Node])
	})
}

// collectSupport sets c.Recoveries to the lines that ended the occurrences of c, and c.Supporting to the evidence that
// was logged during them. A line that an unaffected node logged about an unaffected peer is left out. A backend
// server fails only the dials of its own services, so the lines about others are left out too.
func (j *judge) collectSupport(c *finding.Judged, evidence []*event.Match) {
	for _, o := range c.Occurrences {
		for _, p := range c.Subjects {
			ended := func(m *event.Match) bool { return !o.Until.IsZero() && m.At.Equal(o.Until.Time) }
			if i := slices.IndexFunc(p.Recoveries, ended); i >= 0 {
				c.Recoveries = append(c.Recoveries, p.Recoveries[i])
				break
			}
		}
	}

	served := j.servicesAtBackend(c)
	for _, m := range evidence {
		during := diagnosis.Overlapping(c.Occurrences, m.At.Add(-event.Nearby), m.LastAt.Add(event.Nearby))
		if len(during) == 0 || len(served) > 0 && j.isAboutOthers(m, served) {
			continue
		}
		if peer := j.Peer(m); peer == "" || slices.Contains(c.Nodes, m.Node) || slices.Contains(c.Nodes, peer) {
			c.Supporting = append(c.Supporting, m)
		}
	}

	c.Recoveries = event.Logged(c.Recoveries...)
	c.Supporting = j.withoutEarlierProcess(c, event.Logged(c.Supporting...))
}

// servicesAtBackend returns the services whose dials c has traced to their backend server.
func (j *judge) servicesAtBackend(c *finding.Judged) (all []string) {
	for _, fact := range c.Facts() {
		if dials := j.Dials.Incident(fact); dials != nil && c.Rule.Layer == diagnosis.BackendLayer {
			all = append(all, dials.Services...)
		}
	}
	return all
}

// isAboutOthers reports whether m is about a failed dial, and not one of some services.
func (j *judge) isAboutOthers(m *event.Match, services []string) bool {
	dialed := j.Dials.ServicesOf([]*event.Match{m})
	return len(dialed) > 0 && !textutil.Intersect(dialed, services)
}

// withoutEarlierProcess returns the supporting lines of c, except those from before a restart of their node that
// preceded c, if the new process logged the same message. The earlier line may have had a harmless cause.
func (j *judge) withoutEarlierProcess(c *finding.Judged, lines []*event.Match) []*event.Match {
	if len(c.Occurrences) == 0 {
		return lines
	}

	type message struct{ node, signature string }
	from := c.Occurrences[0].From.Time
	repeated := map[message]bool{}
	for _, m := range lines {
		if !m.At.Before(from) {
			repeated[message{m.Node, m.Signature}] = true
		}
	}

	return slices.DeleteFunc(lines, func(m *event.Match) bool {
		if !m.LastAt.Before(from) || !repeated[message{m.Node, m.Signature}] {
			return false
		}
		start := j.History.NextStart(m.Node, m.LastAt)
		return !start.IsZero() && !start.After(from)
	})
}

// dateLastFailures moves the last failure of each occurrence of c to the last supporting line. It does not apply to
// rules about the Raft cluster, whose times come from the history. An occurrence can become shorter only for a link,
// because a router may redial a link long after the fault has ended.
func (j *judge) dateLastFailures(c *finding.Judged) {
	if c.Rule.Program != "any" {
		return
	}

	unrelated := map[*event.Match]bool{}
	for _, id := range c.Rule.Evidence {
		for _, e := range j.connectionOutages(j.Rules.Signature(id)) {
			beganDuring := slices.ContainsFunc(c.Occurrences, func(o diagnosis.Occurrence) bool {
				return o.From.Sub(e.From) <= event.Nearby && e.From.Sub(o.Last.Time) <= event.Nearby
			})
			for _, m := range e.Lines {
				unrelated[m] = !beganDuring // a separate outage of the same connection
			}
		}
	}

	related := slices.DeleteFunc(slices.Clone(c.Supporting), func(m *event.Match) bool { return unrelated[m] })
	c.LastSeenIn(event.Logged(slices.Concat(c.Lines, related)...), c.Rule.Layer == diagnosis.LinkLayer)
}

// releaseOutlasting moves a lost connection from c.Supporting to c.Outlasting, if it is still down long after the
// rejected handshakes of c have stopped. Silence ends such a rule, but they also stop when the peer is turned off.
// This is only for certificates. If a router's clone is rejected, for example, turning it off is the repair.
func (j *judge) releaseOutlasting(c *finding.Judged) {
	if c.Rule.Layer != diagnosis.TrustLayer || c.Rule.Retried == nil {
		return
	}
	if c.Transient || len(c.Recoveries) > 0 {
		return
	}

	c.Outlasting = map[*event.Match]bool{}
	for _, id := range c.Rule.Evidence {
		for _, e := range j.connectionOutages(j.Rules.Signature(id)) {
			staysDown := e.End == health.Open || e.End == health.Unobserved
			for _, m := range e.Lines {
				_, end := j.Span(m.Node)
				c.Outlasting[m] = staysDown && end.Sub(c.Last.Time) >= health.MinSilence
			}
		}
	}
	c.Supporting = slices.DeleteFunc(c.Supporting, func(m *event.Match) bool { return c.Outlasting[m] })
}

// connectionOutages returns the episodes, on all nodes, of a signature that is logged once for each lost connection.
// For any other signature it returns nil.
func (j *judge) connectionOutages(sig *rules.Signature) (all []health.Outage) {
	if sig == nil || sig.Retried == nil || !sig.Retried.Once {
		return nil
	}

	policy := newRetryPolicy(j.Rules, sig)
	for _, lines := range groupByNode(j.Of(sig.ID)) {
		all = append(all, j.retries(policy, lines).Episodes()...)
	}
	return all
}
