package describe

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// whetherDialsWorked says until when the dials of an open incident worked, or that none has. It returns "" if some
// still work, if the services differ in that, or if no log would show a success.
func whetherDialsWorked(c *finding.Linked, impact *diagnosis.Impact) string {
	if lead := c.Incident.Lead(); !lead.OnDemand && lead.Layer != diagnosis.BindLayer { // the answer is not about dials
		return ""
	}

	var last time.Time
	for _, tally := range impact.Dials {
		r := c.Scope.Dials.Record(tally.Service)
		isOpen := c.Status() != diagnosis.Resolved && r.Worked.Last.Sub(tally.First.Time) <= event.Simultaneous
		switch neverWorked := r.Worked.Count == 0 && r.ShowsSuccess && len(impact.Dials) == 1; {
		case isOpen && neverWorked && event.HasDate(r.Appeared.Time):
			at := r.Appeared.UTC().Format(time.RFC3339)
			return "The service appeared at " + at + ", and no dial has worked in these logs."
		case isOpen && neverWorked:
			return "No dial to it has worked in these logs."
		case !isOpen || !event.HasDate(r.Worked.Last.Time):
			return ""
		}
		last = event.Later(last, r.Worked.Last.Time)
	}

	if last.IsZero() {
		return ""
	}
	return "Dials worked until at least " + last.UTC().Format(time.RFC3339) + "."
}
