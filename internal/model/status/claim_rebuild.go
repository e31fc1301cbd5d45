package status

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

const (
	// minRebuildUse gives the clients of the lost network time to call. Routers may enroll again by themselves.
	minRebuildUse = time.Hour
	// maxStrayRejections is how many failed logins and handshakes a browser or a typo may cause after a rebuild. A
	// device that is locked out keeps retrying.
	maxStrayRejections = 4
)

// rebuild returns the connection with which the new network of the only controller had every router of the lost one.
// Its log must continue for an hour, and show no router or client that is still locked out.
func (q inquiry) rebuild() *Refutation {
	began := q.hist.RebuiltAt(q.name, nodes.Never)
	if began.IsZero() || began.Before(q.since.Add(-event.Related)) || len(q.hist.MemberNames()) > 1 {
		return nil
	}

	n, last := q.hist.Controller(q.name), q.lastRouterBackSince(began)
	if last == nil || n.Last.Sub(last.Time) < minRebuildUse || q.hist.RejectsEarlierRouter(q.name, began, last.Time) {
		return nil
	}

	var admission *event.Match
	rejections := 0
	for _, m := range n.MatchesBetween(began, nodes.Never) {
		if m.Source == last.Source && m.Line == last.Line {
			admission = m
		}
		if m.Capture(capture.Estranged) != "" && m.LastAt.After(last.Time) {
			rejections += m.Count
		}
	}
	if rejections > maxStrayRejections {
		return nil
	}
	return q.shownBy(last.Time, "had all its routers enrolled in the new network", admission)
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
