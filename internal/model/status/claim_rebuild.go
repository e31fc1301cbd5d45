package status

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// rebuild returns the connection with which a controller's new network had every router of the lost one. Its log must
// continue for ten minutes, and reject no earlier router or identity from then on.
func (q inquiry) rebuild() *Refutation {
	began := q.hist.RebuiltAt(q.name, nodes.Never)
	if began.IsZero() || began.Before(q.since.Add(-event.Related)) {
		return nil
	}

	n, last := q.hist.Controller(q.name), q.lastRouterBackSince(began)
	if last == nil || n.Last.Sub(last.Time) < event.Related || q.hist.RejectsEarlierRouter(q.name, began, last.Time) {
		return nil
	}

	lines := n.MatchesBetween(began, nodes.Never)
	rejectsIdentity := func(m *event.Match) bool {
		return m.Capture(capture.UnknownIdentity) != "" && m.LastAt.After(last.Time)
	}
	i := slices.IndexFunc(lines, func(m *event.Match) bool { return m.Source == last.Source && m.Line == last.Line })
	if i < 0 || slices.ContainsFunc(lines, rejectsIdentity) {
		return nil
	}
	return q.shownBy(last.Time, "had all its routers enrolled in the new network", lines[i])
}

// lastRouterBackSince returns the connection of the last router to come back to the controller, of those that it had
// before a time. Routers are compared by name. It returns nil if one is missing, or there were none.
func (q inquiry) lastRouterBackSince(at time.Time) (last *health.Span) {
	missing := map[string]bool{}
	for _, s := range q.hist.Connected(q.name, time.Time{}, nodes.Never) {
		switch {
		case s.Kind != diagnosis.ControlChannel:
		case s.Time.Before(at):
			missing[s.Peer] = true
		case s.State == connection.Up && missing[s.Peer]:
			delete(missing, s.Peer)
			last = s
		}
	}

	if len(missing) > 0 {
		return nil
	}
	return last
}
