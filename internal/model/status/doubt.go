package status

import (
	"fmt"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
)

// A Doubt is a dial that shows neither that a service works nor that it still fails.
type Doubt struct {
	Service string
	Line    *event.Match
	Says    string // what Line shows, as a sentence without its period
	// IsPending is set if the dial may still fail. Wait is then how much longer the logs must be to show its outcome.
	IsPending bool
	Wait      time.Duration
}

// DoubtAbout returns the first doubt about some services, provided that all the others work. Otherwise it returns nil.
// since is as for Of.
func DoubtAbout(hist *history.History, services []Service, since time.Time) (first *Doubt) {
	for _, s := range services {
		if Of(hist, s, since).Condition == subject.Working {
			continue
		}

		doubt := s.doubt(hist, since)
		if doubt == nil {
			return nil
		}
		if first == nil {
			first = doubt
		}
	}
	return first
}

// doubt returns the doubt about a service that no line shows to work, or nil.
func (s Service) doubt(hist *history.History, since time.Time) *Doubt {
	if len(s.Clients) > 0 { // the arrival may be that of another client
		return nil
	}

	for _, part := range hist.Parts() {
		dials := part.Dials
		if line, wait := dials.PendingDial(s.Name); line != nil {
			says := fmt.Sprintf(doubts[dial.MayTimeOut], s.Name)
			return &Doubt{Service: s.Name, Line: line, Says: says, IsPending: true, Wait: wait}
		}
		if sign := s.stateIn(part.History, since); sign.IsPending() {
			isPending := dials.ProofOf(s.Name, s.failedSince(dials, since)).Doubt == dial.MayTimeOut
			return &Doubt{s.Name, sign.Line, sign.Says, isPending, dials.WaitFor(sign.Line)}
		}
	}
	return nil
}
