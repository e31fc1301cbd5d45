package health

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A LossContext is what other logs and the incidents say about a connection that went down.
type LossContext struct {
	PeerBack       time.Time             // when a Raft peer that had exited was running again
	PeerStayedDown bool                  // the peer logged its exit, and no start after that
	Incident       *diagnosis.Occurrence // the incident that accounts for the loss, or nil
}

// A LossEnd is how a span ended in which a connection was down.
type LossEnd struct {
	At      time.Time // zero if the connection is down when the logs end
	Unknown bool      // nothing shows or implies a recovery, and At is the last failure
	Why     string    // what implies the recovery; "" if it was logged or is unknown
}

// Conclude returns how a span ended in which a connection was down. It is still down when the logs end only if an
// incident is ongoing, or the peer's own log shows that it is not running.
func (s *Span) Conclude(around LossContext) LossEnd {
	end := LossEnd{At: s.Until}
	endsWithin := func(d time.Duration) bool { return !s.Until.IsZero() && s.Until.Sub(s.Last) <= d }

	// Followers connect on demand, so their next connection may come days after it became possible.
	if s.Recovery != nil && (s.Kind != diagnosis.RaftPeer || endsWithin(event.Nearby)) {
		return end
	}

	imply := func(at time.Time, why string) {
		at = event.Later(at, s.Last)
		if end.At.IsZero() || at.Before(end.At) {
			end = LossEnd{At: at, Why: why}
		}
	}
	if !around.PeerBack.IsZero() {
		imply(around.PeerBack, s.Peer+" was back")
	}
	incident := around.Incident
	if incident != nil && incident.Status == diagnosis.Resolved {
		imply(incident.End(), "the incident ended")
	}

	accounted := incident != nil && incident.Status != diagnosis.UnknownStatus || around.PeerStayedDown
	if end.Why == "" && !accounted && !endsWithin(MaxRedialPause) {
		return LossEnd{At: s.Last, Unknown: true}
	}
	return end
}
