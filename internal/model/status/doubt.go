package status

import (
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
		proof := s.proof(dials, since)
		line, wait := dials.PendingDial(s.Name)
		if line == nil && proof.Doubt == dial.MayTimeOut {
			line, wait = proof.Line, dials.WaitFor(proof.Line)
		}

		switch {
		case line != nil:
			says := "A dial to " + s.Name + " reached its host, and has not failed so far"
			return &Doubt{Service: s.Name, Line: line, Says: says, IsPending: true, Wait: wait}
		case proof.Doubt == dial.IsReset:
			says := "A backend connection broke after each of the last dials to " + s.Name
			return &Doubt{Service: s.Name, Line: proof.Reset, Says: says}
		case proof.Doubt == dial.OtherPort:
			return &Doubt{Service: s.Name, Line: proof.Line, Says: "A dial to another port of " + s.Name + " succeeded"}
		case proof.Doubt == dial.OthersWorked:
			says := "A dial to " + s.Name + " succeeded, but so did some during the failures"
			return &Doubt{Service: s.Name, Line: proof.Line, Says: says}
		}
	}
	return nil
}
