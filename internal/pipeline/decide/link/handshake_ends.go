package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// alertsOf returns all lines in which peers reject the certificate of the only observer of f, if f is about such lines.
// Each TLS library words its alert differently, so the lines of f may be only some of them.
func (n *network) alertsOf(f *finding.Failure) (lines []*event.Match) {
	if len(f.Edges) > 0 || len(f.Observers) != 1 || !n.listsReason("target-answers", f.Reason) {
		return nil
	}
	listener := n.History.Node(f.Observers.Names()[0])
	if listener == nil {
		return nil
	}

	for _, s := range n.seriesOf(listener, &route{}) {
		if n.listsReason("target-answers", s.reason) {
			lines = append(lines, s.lines...)
		}
	}
	slices.SortFunc(lines, event.ByTime)
	return lines
}

// refusalsOf returns the lines in which the observers of f reject the certificate of a node that they dial. If f is an
// exit that names no cause, those are the attempts before it, which may be too few to be a failure of their own.
func (n *network) refusalsOf(f *finding.Failure) (lines []*event.Match) {
	if f.Class == rules.Trust && len(f.Edges) > 0 {
		return f.Lines
	}
	exit := f.Lines[len(f.Lines)-1]
	if !f.Vague || exit.Level < event.LevelFatal {
		return nil
	}

	for _, sig := range n.dialerSignatures {
		for _, m := range between(n.Of(sig.ID), exit.At.Add(-event.Nearby), exit.At) {
			if reason := n.Read(m)[0].Reason; m.Node == exit.Node && reason != nil && reason.Class == rules.Trust {
				lines = append(lines, m)
			}
		}
	}
	slices.SortFunc(lines, event.ByTime)
	return lines
}

// areEndsOfHandshakes reports whether dialer rejects a certificate, and listener is the other end of those handshakes.
// Their times show that, even if no log says at which address the listener is.
func areEndsOfHandshakes(dialer, listener *finding.Failure) bool {
	if len(dialer.Refusals) == 0 || len(listener.Alerts) == 0 || dialer.Observers.Intersects(listener.Observers) {
		return false
	}
	if len(dialer.Edges) > 0 && !mayBeTarget(listener.Observers, dialer.Edges[0].Target) {
		return false
	}

	if listener.Own && !rejectsAsUnusable(dialer) { // the alerts name an expiry, and the dialer another defect
		return false
	}

	// The listener's log can have only the attempts since it began.
	begin, _ := listener.Of.Scope.Span(listener.Observers.Names()[0])
	attempts := generic.Filter(health.Attempts(dialer.Refusals), func(at time.Time) bool { return !at.Before(begin) })
	alerts := paceOf(listener.Alerts)
	if len(attempts) == 0 || coversByChance(alerts, attempts) {
		return false
	}
	return 3*len(generic.Filter(attempts, alerts.covers)) >= 2*len(attempts)
}

// rejectsAsUnusable reports whether dialer rejects a certificate for a defect that every peer would see, such as its
// expiry. A missing SAN or an unknown CA depends on the dialer.
func rejectsAsUnusable(dialer *finding.Failure) bool {
	set := dialer.Of.Scope.Rules
	defects := set.FaultText("certificate-defect")
	return defects != nil && slices.ContainsFunc(dialer.Refusals, func(m *event.Match) bool {
		reason := set.InnermostReason(m.Text)
		return reason != nil && slices.Contains(defects.Reasons, reason.ID)
	})
}

// coversByChance reports whether the alerts are so dense that they would coincide with the attempts of any dialer. The
// alerts during the attempts may be the dialer's own, whereas those before the first attempt are from other peers.
func coversByChance(alerts pace, attempts []time.Time) bool {
	coveredShare := func(from, to time.Time) float64 {
		covered := time.Duration(alerts.count(from, to)) * 2 * event.Simultaneous
		return covered.Seconds() / to.Sub(from).Seconds()
	}

	first, last := attempts[0], attempts[len(attempts)-1]
	before := coveredShare(first.Add(-event.Nearby), first.Add(-event.Simultaneous))
	around := coveredShare(first.Add(-event.Nearby), last.Add(event.Nearby))
	return before >= 0.5 || around >= 0.8
}

// mayBeTarget reports whether a dial to target may have reached the only node in listener.
func mayBeTarget(listener inventory.Set, target *inventory.Entity) bool {
	switch {
	case target.Logged:
		return listener[target]
	case target.Kind == inventory.Controller:
		return !listener.HasOnly(inventory.Router)
	}
	return !listener.HasOnly(inventory.Controller)
}
