package status

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/history"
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
		if Of(hist, s, since).Condition == Working {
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
		line, wait := dials.PendingDial(s.Name)
		if line == nil && s.TimedOut {
			line, wait = dials.UnprovenArrival(s.Name, since)
		}
		if line != nil {
			says := "A dial to " + s.Name + " reached its host, and has not failed so far"
			return &Doubt{Service: s.Name, Line: line, Says: says, IsPending: true, Wait: wait}
		}

		from := since
		if failure := dials.LastFailure(s.Name); failure != nil {
			from = event.Later(from, failure.LastAt)
		}
		if reset := dials.LastReset(s.Name, from); reset != nil && s.NeedsDial {
			says := "A backend connection broke after each of the last dials to " + s.Name
			return &Doubt{Service: s.Name, Line: reset, Says: says}
		}
	}
	return nil
}
