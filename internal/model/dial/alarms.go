package dial

import (
	"slices"

	"zlog/internal/base/table"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/health"
)

// alarms decides whether the dials of a service that are failing at the end of the logs are an outage. A failed dial
// usually succeeds when it is retried, so failures that no row applies to are traced only by "zlog
// dial". The table health.alarms still judges their lines.
var alarms = table.New([]table.Row[serviceAnalysis, bool]{
	// Circuit events report NO_TERMINATORS at 09:00:00, 09:00:10 and 09:00:20.
	{Name: "circuits-keep-failing", Says: "Circuit events show that the last three circuits failed with one cause.",
		Try: func(a serviceAnalysis) (bool, bool) { return true, a.Dial.captures[capture.Cause] != "" }},
	// A client's dials fail at 09:00, 09:03 and 09:06, and its log ends at 09:10.
	{Name: "service-stays-down", Says: "Dials of the service failed for five minutes, and none has succeeded since.",
		Try: func(a serviceAnalysis) (bool, bool) { return true, a.persists() }},
	// A service that is rarely dialed has no terminator at 09:00, 12:00 and 15:00, and the controller creates none.
	{Name: "no-terminator-since", Says: "Dials found no terminator, and the controllers have created none since.",
		Try: func(a serviceAnalysis) (bool, bool) { return true, a.lacksTerminator() }},
	// Dials arrive at their host at 09:00:00, 09:00:10 and 09:00:20, and the client aborts each 40 seconds later.
	{Name: "dials-hang-at-host", Says: "Three dials in a row reached their host and got no answer, as the logs end.",
		Try: func(a serviceAnalysis) (bool, bool) { return true, a.hangsAtBackend() }},
})

// persists reports whether the logged failures have lasted for minutes, and are recent enough to be current.
func (a serviceAnalysis) persists() bool {
	if !slices.ContainsFunc(a.failing, func(o *observation) bool { return !o.isEvent }) {
		return false
	}

	last := a.lastFailure()
	s := a.seriesOf(a.failing)
	s.End = a.around.EndOf("")
	logEnd := a.around.EndOf(last.log.node.Name)
	return s.Persists(health.Outage{From: a.Since(), Last: last.lastTime()}, logEnd)
}

// lacksTerminator reports whether the service has had no terminator for longer than the restart of a host takes. A
// single burst of failures needs the removal as a second sign, because the service may have been deleted since.
func (a serviceAnalysis) lacksTerminator() bool {
	if len(a.failing) == 0 || a.LackOfTerminator(a.Service).Line == nil {
		return false
	}
	if emptied := a.emptied(a.Service); emptied != nil {
		return a.around.HostingUntil.Sub(event.Earlier(emptied.At, a.Since())) > minIncidentDuration
	}
	return a.lastFailure().lastTime().Sub(a.Since()) > minIncidentDuration && !a.seriesOf(a.failing).IsTwoBursts()
}
