package divide

import (
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// An Overrun is a failure that outlasted the cause of its incident, with its parts before and after the end of that
// cause. Before may be nil.
type Overrun struct{ Whole, Before, After *finding.Failure }

// AtEndOfCause cuts the failed dials that outlast the cause of an incident, given the time of its last failure. A
// message such as "dial failed" is the same for every cause, so one failure can span two faults.
//
//	backend refuses   ├────────┤
//	dial failed       ├────────┼──────────┤
//	router is down          ├─────────────┤
func (cut Cutter) AtEndOfCause(inc *finding.Incident, last time.Time) (all []Overrun) {
	end := cut.endOfCause(inc)
	if end.IsZero() || last.Sub(end) <= finding.Together {
		return nil
	}

	for _, f := range generic.Filter(inc.Members, passesErrorOn) {
		if f.Last.Sub(end) <= finding.Together {
			continue
		}
		if before, after := cut.splitAfter(f, end); after != nil {
			all = append(all, Overrun{Whole: f, Before: before, After: after})
		}
	}
	return all
}

// splitAfter returns the parts of f up to a time and after it. Both are nil if f has no later part.
func (cut Cutter) splitAfter(f *finding.Failure, at time.Time) (before, after *finding.Failure) {
	attempts := health.Attempts(f.Lines)
	switch i := sort.Search(len(attempts), func(i int) bool { return attempts[i].After(at) }); i {
	case 0:
		return nil, f
	case len(attempts):
		return nil, nil
	default:
		return cut.splitBetween(f, attempts[i-1], attempts[i])
	}
}

// passesErrorOn reports whether f only says that dials failed, as they do for any cause.
func passesErrorOn(f *finding.Failure) bool {
	if f.Of.Kind != finding.Signature || f.Own {
		return false
	}
	isVagueRequestError := f.Vague && f.OnDemand
	return f.Layer == diagnosis.DialLayer || isVagueRequestError
}

// endOfCause returns when the failures of inc that say more than that dials failed were over, or the zero time if the
// logs do not show that.
func (cut Cutter) endOfCause(inc *finding.Incident) (end time.Time) {
	lead := inc.Lead()
	if lead.Displaced || passesErrorOn(lead) {
		return end
	}

	for _, f := range generic.Filter(inc.Members, func(f *finding.Failure) bool { return !passesErrorOn(f) }) {
		last := f.LastOccurrence()
		end = event.Later(end, last.End())
	}

	services := lead.Targets.OfKind(inventory.Service).Names()
	workedAgain := lead.OnDemand && len(services) > 0 && generic.Every(services, func(service string) bool {
		return !cut.Dials.RecoveryOf(service, lead.Start, lead.Last).Dialed.IsZero()
	})
	if !workedAgain && lead.LastOccurrence().Status != diagnosis.Resolved {
		return time.Time{}
	}
	return end
}
