package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

const (
	// minPhase is how long some dials must fail to be a phase of an outage.
	minPhase = 3 * event.Nearby
	// MinRecovery is how long an operation must work to divide two of its outages.
	MinRecovery = event.Related / 2
	// maxCatchUp is how long dials may keep failing after the node that they need has come back.
	maxCatchUp = 8 * event.Nearby
)

// A span is a time in which the dials of one service fail for what may be one cause.
type span struct {
	Error
	from, last time.Time // the first and the last failed dial
	failed     int
	succeeded  int  // between its failures
	endsLogs   bool // no dial succeeds after it, and the logs end failing, so it may have only begun
	// isAftermath is set if its error differs from that of the span before it only because a host was restarted.
	isAftermath bool
	// hasTerminator is set if the span before it lacked a terminator, and one was created in between.
	hasTerminator bool
	// opens is the earliest time of a line about its cause. It is zero if no other span precedes it closely.
	opens time.Time
	away  *absence // the node whose absence the span began with, or nil
	// ended is when the logs show that its cause was over, although the dials kept failing for another.
	ended time.Time
}

// An absence is a time in which a host or a terminating router could not serve dials.
type absence struct {
	node        string
	from, until time.Time // until is zero if the node did not come back
	isOwn       bool      // the process was down or silent; otherwise it had lost its controllers
}

func (s *span) isAtBackend() bool { return s.Step == dialstep.Server }

// minPhaseDials is how many dials must fail to be a phase of an outage.
const minPhaseDials = 3

func (s *span) isSignificant() bool {
	return s.failed >= minPhaseDials && (s.last.Sub(s.from) >= minPhase || s.endsLogs)
}

// isFaultOfItsOwn reports whether s is more than a side effect of a different error before or after it. A restart makes
// dials fail on their way for a while, but not at the backend server.
func (s *span) isFaultOfItsOwn() bool {
	if s.isSignificant() {
		return true
	}
	persists := s.failed >= minPhaseDials && s.last.Sub(s.from) >= event.Nearby
	return s.isAtBackend() && persists
}

// spansOf divides the failures of a service at each proven recovery, where they move to or from the backend server or
// get another error there, and where a node that was away has come back to no avail.
func (n *Network) spansOf(service string) []*span {
	if all, known := n.spans[service]; known {
		return all
	}

	var all []*span
	var worked *Period // since the last span
	periods := n.Periods(service)
	hosts := n.hostLogs(service)
	lastWorked := -1
	final := n.lastPeriod(service)
	endsFailing := final.endsFailing() && n.lastLine.Sub(final.Last) <= minPhase
	for i, p := range periods {
		if !p.IsFailing() {
			lastWorked = i
		}
	}

	for i, p := range periods {
		if !p.IsFailing() {
			worked = &p
			continue
		}

		next := &span{Error: p.Error, from: p.From, last: p.Failures.Last.Time, failed: p.Failures.Failed}
		next.succeeded = p.Dials - next.failed
		next.failed = max(next.failed, p.votes)
		isLast := i == len(periods)-1
		followsLastSuccess := worked != nil && i > lastWorked
		next.endsLogs = endsFailing && (isLast || followsLastSuccess)
		if next.Step == "" && next.Why == dialreason.NobodyHosts {
			next.Step = beforeBackend
		}
		next.isAftermath = len(all) > 0 && n.restartedWithoutController(hosts, all[len(all)-1], next)
		next.hasTerminator = len(all) > 0 && n.gotTerminator(service, all[len(all)-1], next)

		if len(all) == 0 || !all[len(all)-1].absorb(next, worked) {
			all = append(all, next)
		}
		worked = nil
	}

	var absences []absence
	for _, node := range n.providers(service) {
		absences = append(absences, n.absencesOf(node)...)
	}
	for i := 0; i < len(all); i++ {
		if rest := n.cutAtReturn(service, all[i], absences); rest != nil {
			all = slices.Insert(all, i+1, rest)
		}
		for i+1 < len(all) && all[i].outlastsPause(all[i+1]) {
			all = slices.Delete(all, i+1, i+2)
		}
	}

	n.spans[service] = all
	return all
}

// beforeBackend is the step of the dials that find no host.
const beforeBackend dialstep.Step = "before-backend"

// gotTerminator reports whether a service got the terminator that it lacked in s, and next fails for another reason.
func (n *Network) gotTerminator(service string, s, next *span) bool {
	if s.Why != dialreason.NobodyHosts || next.Why == "" || next.Why == dialreason.NobodyHosts {
		return false
	}
	created := n.NextTerminator(service, s.last.Add(-connectTimeout)) // s may end with a vague error; see telling
	return created != nil && !created.At.After(next.from)
}

// restartedWithoutController reports whether a host lost its controller as s began, and was restarted before next
// without reaching it. The old process kept its terminators, whereas the new one cannot create any.
func (n *Network) restartedWithoutController(hosts []*processLog, s, next *span) bool {
	if !s.isAtBackend() || next.isAtBackend() {
		return false
	}

	return slices.ContainsFunc(hosts, func(host *processLog) bool {
		logins := n.around.Connections[host.node.Name].OfKind(diagnosis.Authentication)
		return slices.ContainsFunc(logins, func(lost *health.Span) bool {
			beganWithSpan := lost.State == connection.Down && lost.Time.Sub(s.from).Abs() <= event.Nearby
			endedWithProcess := lost.Recovery == nil && lost.Until.Sub(next.from).Abs() <= event.Nearby
			if !beganWithSpan || !endedWithProcess {
				return false
			}

			back := logins.NextUp(lost.Peer, lost.Until)
			return back.IsZero() || back.Sub(next.from) > event.Nearby
		})
	})
}

// absorb extends s by the failures that follow it, if those may have the same cause. Otherwise it records the boundary
// in both. worked is the period between them, or nil.
func (s *span) absorb(next *span, worked *Period) bool {
	pause := next.from.Sub(s.last)
	differs := next.hasTerminator || s.differsAtBackend(next) && !next.isAftermath
	isNewFault := differs && s.isFaultOfItsOwn() && next.isFaultOfItsOwn()
	// If a fault spares some clients, their dials succeed whenever the others make none.
	sparesSome := s.Error == next.Error && 2*s.succeeded > s.failed
	recovered := worked != nil && pause >= MinRecovery && !sparesSome
	bothArePhases := s.isSignificant() && (next.isSignificant() || next.endsLogs)

	switch {
	case pause > maxOutagePause:
	case recovered && bothArePhases:
		next.opens = worked.From.Add(worked.Last.Sub(worked.From) / 2)
		s.ended = s.last
		if worked.From.Sub(s.last) <= MinRecovery { // a later success does not date the recovery
			s.ended = worked.From
		}
	case isNewFault && s.isAtBackend():
		next.opens = s.last.Add(event.Simultaneous)
	case isNewFault:
		next.opens = event.Later(s.last, next.from.Add(-event.Simultaneous))
		s.ended = next.from
	default:
		if !s.isSignificant() && (s.Step == "" || next.failed > s.failed) {
			s.Error = next.Error
		}
		s.last = next.last
		s.failed += next.failed
		s.succeeded += next.succeeded + cmp.Or(worked, &Period{}).Dials
		return true
	}
	return false
}

// differsAtBackend reports whether, from s to next, the failures move to or from the backend server or get another
// error there.
func (s *span) differsAtBackend(next *span) bool {
	if s.Step == "" || next.Step == "" {
		return false // an unknown step may be the same one
	}
	if !s.isAtBackend() && !next.isAtBackend() {
		return false
	}
	return s.Step != next.Step || s.Why != next.Why
}

// outlastsPause extends s by the next span if a node was away during both, as in a crash loop between whose crashes
// some dials succeed. Otherwise it leaves the lines up to the node's return to s.
func (s *span) outlastsPause(next *span) bool {
	if s.away == nil || s.away.until.IsZero() || !s.away.isOwn || next.opens.IsZero() {
		return false
	}
	if s.away.until.Sub(next.from) < minPhase || next.isAtBackend() {
		next.opens = event.Later(next.opens, event.Earlier(s.away.until, next.from.Add(-event.Simultaneous)))
		return false
	}

	s.last = next.last
	s.failed += next.failed
	s.ended = next.ended
	return true
}

// cutAtReturn finds the absence with which s began. If the failures outlast it, cutAtReturn ends s at the return, and
// returns the rest as a span of its own.
func (n *Network) cutAtReturn(service string, s *span, absences []absence) *span {
	if s.isAtBackend() || !s.isSignificant() {
		return nil
	}

	for i := range absences {
		a := &absences[i]
		begins := a.from.Sub(s.from) <= minPhase && s.from.Sub(a.from) <= event.Related && a.from.After(s.opens)
		lasts := a.until.IsZero() || a.until.Sub(s.from) >= minPhase
		if !begins || !lasts {
			continue
		}
		// A process that was down explains more than a lost control channel does.
		if s.away == nil || (a.isOwn && !s.away.isOwn) {
			s.away = a
		}
	}
	if s.away == nil || s.away.until.IsZero() || s.last.Sub(s.away.until) < maxCatchUp {
		return nil
	}

	back := s.away.until
	before := n.Tally(service, s.from, back)
	after := n.Tally(service, back, s.last)
	rest := &span{Error: s.Error, from: after.First.Time, last: s.last, failed: after.Failed, opens: back}
	if before.Failed == 0 || !rest.isSignificant() {
		return nil
	}

	rest.ended = s.ended
	s.ended = back
	s.last = before.Last.Time
	s.failed = before.Failed
	return rest
}

// Providers returns the names of the hosts and the terminating routers of a service whose logs were provided.
func (n *Network) Providers(service string) (names []string) {
	for _, node := range n.providers(service) {
		names = append(names, node.Name)
	}
	return names
}

// providers returns the hosts and the terminating routers of a service whose logs were provided.
func (n *Network) providers(service string) []*nodes.Node {
	all, known := n.providersOf[service]
	if known {
		return all
	}

	logs := n.hostLogs(service)
	for _, router := range n.terminatingRouters(&Dial{Service: service, all: n.byService[service]}) {
		logs = append(logs, n.logsOfRouter(router)...)
	}
	for _, l := range logs {
		if !l.node.IsUnplaced && !slices.Contains(all, l.node) {
			all = append(all, l.node)
		}
	}

	n.providersOf[service] = all
	return all
}

// absencesOf returns the times in which a node was down, in a crash loop, silent or without a control channel.
func (n *Network) absencesOf(node *nodes.Node) (all []absence) {
	for _, p := range node.Periods {
		isOpen := len(all) > 0 && all[len(all)-1].until.IsZero()
		endsWithLogs := p.State == diagnosis.MemberRunning && n.lastLine.Sub(p.From) < minPhase
		isUp := p.IsProven() || endsWithLogs
		switch isAway := !isUp || beginsInCrashLoop(p); {
		case isAway && !isOpen:
			all = append(all, absence{node: node.Name, from: p.From, isOwn: true})
		case !isAway && isOpen:
			all[len(all)-1].until = p.From
		}
	}

	for _, c := range n.around.Connections[node.Name].OfKind(diagnosis.ControlChannel) {
		if c.State == connection.Down && c.Recovery != nil && node.RouterID != "" {
			all = append(all, absence{node: node.Name, from: c.Time, until: c.Until})
		}
	}
	return all
}

// beginsInCrashLoop reports whether the node was in a crash loop at the start of p.
func beginsInCrashLoop(p process.Period) bool {
	loop := p.Loop()
	if loop == nil || p.From.Before(loop.From) {
		return false
	}
	return loop.Until.IsZero() || p.From.Before(loop.Until)
}

// HasBoundary reports whether, within a period, the failures of one of some services follow those of another phase or
// begin with the loss of a node.
func (n *Network) HasBoundary(services []string, from, to time.Time) bool {
	return slices.ContainsFunc(services, func(service string) bool {
		return slices.ContainsFunc(n.spansOf(service), func(s *span) bool {
			if s.last.Before(from) || s.from.After(to) {
				return false
			}
			followsPhase := !s.opens.IsZero()
			beginsWithLoss := s.away != nil && s.away.isOwn
			return followsPhase || beginsWithLoss
		})
	})
}
