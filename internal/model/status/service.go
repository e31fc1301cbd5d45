package status

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
)

// A Service is the dials of one service.
type Service struct {
	Name string
	// Clients are set if the failure concerned only them. The success of another client then proves nothing.
	Clients []string
	// LackedHost is set if the dials failed for want of a terminator. A new terminator then proves the recovery.
	LackedHost bool
	// NeedsDial is set if no terminator proves it, as when a host is restarted while its backend server is down.
	NeedsDial bool
	// TimedOut is set if the backend server did not answer. An arrival at the host then counts only minutes later.
	TimedOut bool
}

// Dialed returns Of in the form that package dial takes. A new terminator alone does not count, since the report of a
// service is about its dials.
func Dialed(hist *history.History) dial.WorksFunc {
	return func(service string, clients []string) bool {
		dials := Service{Name: service, Clients: clients, NeedsDial: true}
		return Of(hist, dials, time.Time{}).Condition == subject.Working
	}
}

func (s Service) stateIn(hist *history.History, since time.Time) (state subject.Sign) {
	if len(s.Clients) == 0 {
		return s.stateFor(hist, nil, since)
	}

	for _, name := range s.Clients {
		client := hist.Dials.Client(name)
		if client == nil {
			continue
		}

		own := s.stateFor(hist, client, since)
		if own.Condition == subject.Failing {
			return own
		}
		state = later(state, own)
	}
	return state
}

// stateFor returns the state of the service for one client, or for all if client is nil.
func (s Service) stateFor(hist *history.History, client *diagnosis.Subject, since time.Time) subject.Sign {
	dials := hist.Dials.Select(client, time.Time{})
	failure := dials.LastFailure(s.Name)
	hasFailed := failure != nil && failure.LastAt.After(since)
	proof := s.proof(dials, since)
	if proof.Holds() {
		return subject.Works(proof.Line, "A dial to "+s.Name+" succeeded")
	}
	if hasFailed {
		since = failure.LastAt
	}

	recovery := dials.RecoveryOf(s.Name, since, since)
	needsOnlyHost := !recovery.At.Equal(recovery.Dialed) || s.LackedHost && !hasFailed
	if line := dials.NextTerminator(s.Name, since); line != nil && needsOnlyHost && !s.NeedsDial {
		return subject.Works(line, "Service "+s.Name+" got a terminator")
	}
	if hasFailed && proof.Line == nil {
		return subject.Fails(failure, "A dial to "+s.Name+" failed")
	}
	return subject.Sign{}
}

// proof returns the first successful dial after since and after the last failure.
func (s Service) proof(dials *dial.Network, since time.Time) dial.Proof {
	failed := dial.Failed{Last: since, TimedOut: s.TimedOut}
	if failure := dials.LastFailure(s.Name); failure != nil && failure.LastAt.After(since) {
		failed.Last = failure.LastAt
	}
	return dials.ProofOf(s.Name, failed)
}
