package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A trace is what the log of a target shows of the handshakes that fail with it. A listener logs every failed handshake
// as an error (openziti/transport, tls/listener.go).
type trace int

const (
	noEvidence trace = iota // its log is missing or incomplete, or has lines that may be about them
	logsThem                // it logs the same handshakes
	logsNone                // it was running, and logs none of them
	mayLogNone              // it logs none of them, but its log ends as they begin, or lacks the loss of the connection
)

// A reply is what the log of one target says about some routes to it.
type reply struct {
	trace
	target *inventory.Entity // the node whose log it is
	routes []*route
	echo   *series // the lines about the same handshakes; set with logsThem
}

// A series is the lines of a target that have one error.
type series struct {
	reason      *rules.Reason // may be nil
	isListener  bool          // the lines are about inbound handshakes
	isRejection bool          // they say why the target closed a connection after its handshake
	lines       []*event.Match
	pace
}

// repliesTo returns what their targets logged about the failed handshakes of an incident.
func (n *network) repliesTo(g *group, routes []*route) (replies []*reply) {
	for _, r := range routes {
		// A few failed handshakes at one end of another outage do not speak for it.
		isMarginal := !r.isFinal && 3*r.last().Sub(r.first()) < g.last.Sub(g.start) && g.last.Sub(r.last()) > together
		target := n.loggedTarget(r.edges[0])
		if target == nil || isMarginal || !n.failsInHandshake(r) {
			continue
		}

		i := slices.IndexFunc(replies, func(o *reply) bool { return o.target == target })
		if i < 0 {
			i = len(replies)
			replies = append(replies, n.askTarget(n.History.Node(target.Name), r, event.Earlier(g.start, r.first())))
			replies[i].target = target
		}
		replies[i].routes = append(replies[i].routes, r)
	}
	return replies
}

// failsInHandshake reports whether the port accepted the connections of r, which then failed before they were in use.
func (n *network) failsInHandshake(r *route) bool {
	if r.reason == nil || r.reason.Owner == "self" {
		return false
	}
	return r.class() == rules.Trust || r.class() == rules.TLS || n.listsReason(handshakesFail, r.reason)
}

// mayBeClosed reports whether the peer may simply have closed the connections of r. The C SDK logs one error for every
// failed handshake.
func (n *network) mayBeClosed(r *route) bool { return pointsToPeer(r.reason) || n.isVague(r.reason) }

func (n *network) isVague(r *rules.Reason) bool { return n.listsReason("tls-inbound-unexplained", r) }

// isDefect reports whether an error is about a certificate that is unusable anywhere. It is then the network's own.
func (n *network) isDefect(r *rules.Reason) bool { return n.listsReason("certificate-defect", r) }

// fitsError reports whether a listener can log s about a handshake that ends with the error of r.
func (n *network) fitsError(s *series, r *route) bool {
	switch {
	case n.isVague(r.reason) || s.reason == r.reason:
		return true
	case n.listsReason("data-altered", s.reason), n.listsReason("certificate-dropped", s.reason):
		return pointsToPeer(r.reason) || r.class() == rules.TLS && s.reason.Class == "" // TLS 1.2 has no alert for it
	case n.listsReason("target-answers", s.reason): // the dialer rejected its certificate
		return r.class() == rules.Trust
	}
	return true
}

// listsReason reports whether an error, which may be nil, is among the reasons of a fault.
func (n *network) listsReason(fault string, r *rules.Reason) bool {
	if r == nil {
		return false
	}
	text := n.Rules.FaultText(fault)
	return text != nil && slices.Contains(text.Reasons, r.ID)
}

// loggedTarget returns the node that e leads to, or nil if its log was not provided. A standalone controller does not
// log its address, so a controller that is known only by that is taken for the only one with a log.
func (n *network) loggedTarget(e finding.Edge) *inventory.Entity {
	target := e.Target
	if logged := n.Inventory.Nodes().OfKind(inventory.Controller); !target.Logged && len(logged) == 1 {
		only := logged.Sorted()[0]
		hasOtherAddress := only.Host != "" && only.Host != e.Host
		if target.Kind == inventory.Controller && len(n.History.Now().Members) <= 1 && !hasOtherAddress {
			target = only
		}
	}

	if !target.Logged || target == e.Observer || n.History.Node(target.Name) == nil {
		return nil
	}
	return target
}

// askTarget compares the attempts of r, in an incident with some onset, with the log of their target.
func (n *network) askTarget(target *nodes.Node, r *route, onset time.Time) *reply {
	covered := generic.Filter(r.attempts, func(at time.Time) bool {
		isLogged := !at.Before(target.First) && at.Sub(target.Last) <= event.Simultaneous
		return isLogged && target.Periods.At(at.Add(-event.Simultaneous)).IsProven()
	})

	var echo *series
	mayBeEcho := false
	for _, s := range n.seriesOf(target, r) {
		if !n.fitsError(s, r) {
			continue
		}
		switch isEcho := n.accompanies(s, r, covered, onset) || s.joins(r, covered); {
		case isEcho && s.isRejection: // so the handshakes succeed, and any that fail are someone else's
			return &reply{}
		case n.isRoutine(s, r, onset):
		case isEcho && s.isTelling():
			echo = cmp.Or(echo, s)
		case isEcho, s.isTelling() && s.resembles(r.attempts):
			mayBeEcho = true
		}
	}

	// A load balancer closes the connections for a target that does not listen yet.
	isStarting := func(at time.Time) bool {
		return n.mayBeClosed(r) && len(target.StartedBetween(at.Add(-event.Related), at)) > 0
	}
	covered = slices.DeleteFunc(covered, isStarting)

	dialerLost := r.layer == diagnosis.ControlLayer && n.lostControlChannel(r.from.Name, onset, event.Nearby)
	targetLost := n.lostControlChannel(target.Name, onset, together)
	missesLoss := dialerLost && !targetLost && target.Last.Sub(onset) > together // it is filtered, or has another clock
	isTarget := r.to.Logged || dialerLost && targetLost

	switch {
	case echo != nil:
		return &reply{trace: logsThem, echo: echo}
	case mayBeEcho || !n.wouldShowHandshakes(target, r):
		return &reply{}
	case !isTarget: // another controller would be silent too
		return &reply{}
	case r.persistsIn(covered) && !missesLoss:
		return &reply{trace: logsNone}
	case r.persistsIn(covered) || hasFallenIdle(target, r, onset) && !isStarting(r.last()):
		return &reply{trace: mayLogNone}
	}
	return &reply{}
}

// lostControlChannel reports whether a node logged the loss of a control channel at an onset, or at most delay later.
func (n *network) lostControlChannel(node string, onset time.Time, delay time.Duration) bool {
	return slices.ContainsFunc(n.History.Connected(node, onset.Add(-event.Nearby), onset.Add(delay)),
		func(s *health.Span) bool { return s.Kind == diagnosis.ControlChannel && s.State == connection.Down })
}

// wouldShowHandshakes reports whether the log of a target is complete enough for the absence of a line to count.
func (n *network) wouldShowHandshakes(target *nodes.Node, r *route) bool {
	isFiltered := n.Excerpt != nil || n.HidesSuccesses(target.Name)
	if isFiltered || len(target.Dropped) > 0 || target.HasHole(r.first(), r.last()) {
		return false
	}

	goesBack := func(gap diagnosis.Gap) bool { return gap.From.Sub(gap.To.Time) > event.Nearby }
	wasSetBack := func(source string) bool { return slices.ContainsFunc(n.Source(source).Gaps, goesBack) }
	if slices.ContainsFunc(target.Sources, wasSetBack) {
		return false // its clock was set back, so its lines may have any date
	}

	// The target may have hung up with a message that no rule knows.
	return !pointsToPeer(r.reason) || !slices.ContainsFunc(n.Whole().Unknown, func(u rules.UnknownGroup) bool {
		beganWithThem := u.First.Add(-u.FirstOffset).Sub(r.first()).Abs() <= event.Nearby
		return beganWithThem && slices.Contains(u.Nodes, target.Name) && 2*u.Count >= len(r.attempts)
	})
}

// hasFallenIdle reports whether the log of a target ends at the onset of an incident, without an exit. A node that
// nothing reaches has nothing to log. A proxy also closes the connections for a target that has died, so after that
// error the target must have logged since the onset.
func hasFallenIdle(target *nodes.Node, r *route, onset time.Time) bool {
	if target.LastPeriod().State != diagnosis.MemberRunning || target.ContinuesAfterRange() {
		return false
	}

	earliest := onset.Add(-event.Nearby)
	if pointsToPeer(r.reason) {
		earliest = onset.Truncate(time.Second)
	}
	return !target.Last.Before(earliest) && target.Last.Sub(r.first()) <= together
}

// seriesOf returns the lines with which a target may have answered the attempts of r, by error: its failed handshakes
// and, if it may have hung up after the handshake, its warnings about that kind of connection.
func (n *network) seriesOf(target *nodes.Node, r *route) (all []*series) {
	for _, id := range n.IDs() {
		sig := n.Rules.Signature(id)
		if sig == nil || sig.LoggedBy == rules.Dialer {
			continue
		}

		isOnTarget := func(m *event.Match) bool { return m.Node == target.Name && m.Level >= event.LevelWarning }
		switch {
		case sig.LoggedBy == rules.Listener:
			all = append(all, n.handshakeSeries(target.Name, id)...)
		case pointsToPeer(r.reason) && n.Rules.CanReject(sig, r.layer):
			if lines := generic.Filter(n.Whole().Of(id), isOnTarget); len(lines) > 0 {
				all = append(all, &series{isRejection: sig.StatesCause, lines: lines, pace: paceOf(lines)})
			}
		}
	}
	return all
}

// handshakeSeries returns the lines that a node logged under the signature of a listener, by error.
func (n *network) handshakeSeries(node, signature string) (all []*series) {
	key := [2]string{node, signature}
	if cached, found := n.handshakes[key]; found {
		return cached
	}

	byWords := map[uint32]*series{} // reading a line is expensive, and a health check leaves thousands
	for _, m := range n.Whole().Of(signature) {
		if m.Node != node {
			continue
		}

		s := byWords[m.Words]
		if s == nil || m.Words == 0 {
			reason := n.Read(m)[0].Reason
			i := slices.IndexFunc(all, func(o *series) bool { return isSameError(o.reason, reason) })
			if i < 0 {
				i = len(all)
				all = append(all, &series{reason: reason, isListener: true})
			}
			s = all[i]
			byWords[m.Words] = s
		}
		s.lines = append(s.lines, m)
	}

	for _, s := range all {
		s.pace = paceOf(s.lines)
	}
	n.handshakes[key] = all
	return all
}

// isTelling reports whether the lines of s say why handshakes failed. A client that only hangs up or stalls may be a
// TCP health check.
func (s *series) isTelling() bool { return s.isListener && (s.reason == nil || !s.reason.Transient) }

// isRoutine reports whether s had been logged before the onset of an incident, and did not become more frequent with
// the attempts of r, as with a health check or a stale client. It must outlast them, or it may be their echo on a slow
// clock.
func (n *network) isRoutine(s *series, r *route, onset time.Time) bool {
	if logBegin, _ := n.Span(r.from.Name); len(s.times) < minAttempts || onset.Sub(logBegin) <= event.Nearby {
		return false
	}

	lasted := r.last().Sub(onset)
	since := event.Later(s.times[0], onset.Add(-max(lasted, event.Related)))
	earlier := s.count(since, onset.Add(-event.Simultaneous))
	if earlier < minAttempts || s.times[len(s.times)-1].Sub(s.times[0]) < lasted+event.Nearby {
		return false
	}

	expected := float64(earlier) * lasted.Seconds() / onset.Sub(since).Seconds()
	excess := float64(s.count(onset, r.last())) - expected
	return excess < max(minAttempts, float64(len(r.attempts))/4)
}

// accompanies reports whether a line of s coincides with most of some attempts of r. A frequent line coincides with
// anything, so unless s rose sharply at the onset, it must also be no more frequent than they are.
func (n *network) accompanies(s *series, r *route, attempts []time.Time, onset time.Time) bool {
	if len(attempts) < minAttempts && !r.persistsIn(attempts) {
		return false
	}

	hits := len(generic.Filter(attempts, s.covers))
	first, last, before := attempts[0], attempts[len(attempts)-1], onset.Add(-event.Nearby)
	during := s.count(first.Add(-event.Simultaneous), last.Add(event.Simultaneous))
	expected := float64(s.count(before.Add(-together), before)) * max(1, last.Sub(first).Seconds()/together.Seconds())
	isNew := n.History.Observed(s.lines[0].Node, before) && 4*expected <= float64(during)
	return 3*hits >= 2*len(attempts) && (isNew || 4*paceOf(r.lines()).count(first, last) >= 3*during)
}

// joins reports whether s began during some attempts of r, and then has one line for each of them. That shows a change
// on the way which the dialer does not notice.
func (s *series) joins(r *route, attempts []time.Time) bool {
	if len(s.times) == 0 || r.isFinal {
		return false
	}
	later := generic.Filter(attempts, s.firstDuring(r).At.Add(-event.Simultaneous).Before)
	if len(later) < 2*minAttempts || !r.persistsIn(later) {
		return false
	}

	hits := len(generic.Filter(later, s.covers))
	return 10*hits >= 9*len(later) && 4*hits >= 3*s.count(later[0], later[len(later)-1])
}

// firstDuring returns the first line of s that is about the attempts of r.
func (s *series) firstDuring(r *route) *event.Match {
	i := slices.IndexFunc(s.lines, func(m *event.Match) bool { return r.first().Sub(m.LastAt) <= event.Simultaneous })
	return s.lines[max(i, 0)]
}
