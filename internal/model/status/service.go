package status

import (
	"cmp"
	"fmt"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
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
	failed := s.failedSince(dials, since)
	if failed.Last.Equal(since) {
		return s.signAfter(dials, failed)
	}

	s.LackedHost = false // the last failure has its own reason
	return cmp.Or(s.signAfter(dials, failed), subject.Fails(dials.LastFailure(s.Name), "A dial to "+s.Name+" failed"))
}

// failedSince returns the failures that a dial must disprove: those up to since, and any later ones.
func (s Service) failedSince(dials *dial.Network, since time.Time) dial.Failed {
	last := cmp.Or(dials.LastFailure(s.Name), &event.Match{}).LastAt
	return dial.Failed{Last: event.Later(since, last), TimedOut: s.TimedOut}
}

// doubts has what each doubt about a dial says. %s is the service.
var doubts = map[dial.Doubt]string{
	dial.MayTimeOut:   "A dial to %s reached its host, and has not failed so far",
	dial.IsReset:      "A backend connection broke after each of the last dials to %s",
	dial.OtherPort:    "A dial to another port of %s succeeded",
	dial.OthersWorked: "A dial to %s succeeded, but so did some during the failures",
}

// signAfter returns what became of some failed dials: a later one worked, the terminator that they lacked was created,
// the service was deleted, or a dial proves nothing so far. Otherwise it returns the zero Sign.
func (s Service) signAfter(dials *dial.Network, failed dial.Failed) subject.Sign {
	proof := dials.ProofOf(s.Name, failed)
	if proof.Holds() {
		return subject.Works(proof.Line, "A dial to "+s.Name+" succeeded")
	}
	if line := s.repairAfter(dials, failed); line != nil {
		return subject.Works(line, "Service "+s.Name+" got a terminator")
	}
	if line := dials.Deletion(s.Name); line != nil && line.At.After(failed.Last) {
		return subject.Retires(line, "Service "+s.Name+" was deleted")
	}

	if proof.Line != nil {
		line := cmp.Or(proof.Reset, proof.Line)
		return subject.Sign{At: line.At, Line: line, Says: fmt.Sprintf(doubts[proof.Doubt], s.Name)}
	}
	return subject.Sign{}
}

// repairAfter returns the line in which the service got the terminator that some dials lacked, or nil.
func (s Service) repairAfter(dials *dial.Network, failed dial.Failed) *event.Match {
	recovery := dials.RecoveryOf(s.Name, cmp.Or(failed.From, failed.Last), failed.Last)
	if s.NeedsDial || recovery.At.Equal(recovery.Dialed) && !s.LackedHost {
		return nil
	}
	return dials.NextTerminator(s.Name, failed.Last)
}

// RecordAfter returns the record of the service from some failed dials on, which were part of an incident that lasted
// until a time.
func (s Service) RecordAfter(hist *history.History, failed dial.Failed, until time.Time) subject.Record {
	dials := hist.Dials
	first := s.signAfter(dials, failed)
	if first.Condition != subject.Working {
		if line, _ := dials.PendingDial(s.Name); line != nil && line.At.After(failed.Last) {
			first = subject.Sign{At: line.At, Line: line, Says: fmt.Sprintf(doubts[dial.MayTimeOut], s.Name)}
		}
		return subject.NewRecord(cmp.Or(first, dials.LackOfTerminator(s.Name)))
	}

	signs := []subject.Sign{first, s.signAfter(dials, dial.Failed{From: failed.From, Last: until})}
	if line := s.repairAfter(dials, failed); line != nil {
		signs = append(signs, subject.Works(line, "Service "+s.Name+" got a terminator"))
	}
	for i := range signs { // on a busy network, dials fail up to the moment of a repair
		signs[i].At = event.Later(signs[i].At, failed.Last)
	}

	if line := dials.LastRemoval(s.Name); line != nil && line.At.Sub(failed.Last) <= event.Unrelated {
		signs = append(signs, subject.Fails(line, "Service "+s.Name+" lost its last terminator again"))
	}
	return subject.NewRecord(signs...)
}
