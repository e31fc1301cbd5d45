package follow

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// The kinds of Event.
const (
	Open     = "open"
	Update   = "update"
	Resolved = "resolved"
)

// Event is a change in the state of an incident. For an update or a resolution, Why describes the change.
type Event struct {
	Event     string              `json:"event"`
	Why       string              `json:"why,omitempty"`
	Diagnosis diagnosis.Diagnosis `json:"diagnosis"`
	// Incident is the ID with which it was opened. That of Diagnosis can change.
	Incident string `json:"incident,omitempty"`
}

// retractionDelay is how long a diagnosis must be absent before it is retracted. A line that has not yet arrived from
// another node may bring it back.
const retractionDelay = 250 * time.Millisecond

// Ledger turns the results of successive evaluations into incidents. An incident is opened once, updated when something
// significant changes, and resolved once, either because it recovered or because its diagnosis was retracted.
//
//	evaluations  d  d  d' d  -  -       d      d
//	events       O     U     R          O      R
type Ledger struct {
	Incidents map[string]*Incident `json:"incidents"` // by diagnosis ID

	waiting map[string]silence // provisional diagnoses that have not been reported, by ID
}

// Incident tracks one diagnosis across evaluations.
type Incident struct {
	Last        diagnosis.Diagnosis `json:"last"`
	OpenedAs    string              `json:"opened_as,omitempty"`
	Open        bool                `json:"open"`
	Newest      diagnosis.Time      `json:"newest"` // time of the latest evidence, by the node's clock
	CountDigits int                 `json:"tenfold"`

	missingSince time.Time
}

// NewLedger returns an empty Ledger.
func NewLedger() *Ledger { return &Ledger{Incidents: map[string]*Incident{}} }

// Observe records the diagnoses of one evaluation and returns the resulting events. resolution describes how a
// diagnosis was resolved, or returns "" if it is ongoing. now may come from any monotonic clock. If recheckAfter is not
// zero, Observe must be called again after that duration.
func (l *Ledger) Observe(
	ds []diagnosis.Diagnosis,
	resolution func(*diagnosis.Diagnosis) string,
	now time.Time,
) (events []Event, recheckAfter time.Duration) {
	l.followExplanations(ds)
	ds, recheckAfter = l.withholdProvisional(ds, now)
	present := map[string]bool{}
	for i := range ds {
		present[ds[i].ID] = true
	}
	for i := range ds {
		d := &ds[i]
		x := l.Incidents[d.ID]
		explained := d.Role == diagnosis.Consequence && present[d.ExplainedBy]
		switch {
		case x == nil && explained:
			continue
		case x == nil:
			x = &Incident{}
			l.Incidents[d.ID] = x
			events = append(events, x.markOpen(d))
		case !x.Open && (explained || x.endedAfter(d) || !latestEvidenceTime(d).After(x.Newest.Time)):
			continue
		case !x.Open && d.Role == diagnosis.Transient && !x.hasRecurred(d):
			x.update(d)
			x.Newest.Time = latestEvidenceTime(d)
			continue
		case !x.Open:
			events = append(events, x.markOpen(d))
		default:
			if why := x.describeChanges(d); why != "" {
				events = append(events, Event{Update, why, *d, x.key()})
				x.update(d)
			}
			x.Newest.Time = later(x.Newest.Time, latestEvidenceTime(d))
		}
		x.missingSince = time.Time{}
		if why := resolution(d); why != "" {
			x.Open = false
			x.update(d)
			events = append(events, Event{Resolved, why, *d, x.key()})
		}
	}
	for _, id := range l.openIDs() {
		x := l.Incidents[id]
		if present[id] {
			continue
		}
		if x.missingSince.IsZero() {
			x.missingSince = now
		}
		if wait := x.missingSince.Add(retractionDelay).Sub(now); wait > 0 {
			recheckAfter = sooner(recheckAfter, wait)
			continue
		}
		x.Open = false
		events = append(events, Event{Resolved, "no longer supported by the logs", x.Last, x.key()})
	}
	return events, recheckAfter
}

// followExplanations moves each incident to the finding that now leads it, if that is another one. The rule that
// explains an outage best changes as lines arrive, but the outage is the same.
func (l *Ledger) followExplanations(ds []diagnosis.Diagnosis) {
	for _, id := range textutil.SortedKeys(l.Incidents) {
		x := l.Incidents[id]
		lead := x.currentLead(ds)
		if lead == nil || lead.ID == id || !lead.Alarming() {
			continue
		}
		switch other := l.Incidents[lead.ID]; {
		case other != nil && other.Open:
		case x.Open:
			x.OpenedAs = x.key()
			l.Incidents[lead.ID] = x
			delete(l.Incidents, id)
		case x.endedAfter(lead) && (other == nil || !other.endedAfter(lead)): // x stays, in case its rule returns
			l.Incidents[lead.ID] = &Incident{Last: *lead, OpenedAs: x.key(), Newest: x.Newest}
		}
	}
}

// currentLead returns the finding that explains the last one of inc or, if that is gone, that has taken its place: one
// of its former consequences, or one with the same place or services that began with or during it. It returns nil if
// there is none.
func (inc *Incident) currentLead(ds []diagnosis.Diagnosis) *diagnosis.Diagnosis {
	was := &inc.Last
	withID := func(id string) int {
		return slices.IndexFunc(ds, func(d diagnosis.Diagnosis) bool { return d.ID == id })
	}
	i := withID(was.ID)
	if i < 0 {
		i = slices.IndexFunc(ds, func(d diagnosis.Diagnosis) bool {
			sameServices := was.Impact != nil && d.Impact != nil &&
				textutil.Intersect(was.Impact.Services, d.Impact.Services)
			samePlace := textutil.Intersect(was.Place, d.Place) ||
				len(was.Place) == 0 && textutil.Intersect(was.Nodes, d.Place)
			related := slices.Contains(was.Explains, d.ID) || samePlace || sameServices
			beganWithin := d.From.After(was.From.Time) && d.From.Before(was.Last.Time)
			return related && d.Alarming() && (beganWithin || d.From.Sub(was.From.Time).Abs() <= event.Related)
		})
	}
	if i < 0 {
		return nil
	}
	for range ds { // bounded, in case rules explain each other
		if cause := withID(ds[i].ExplainedBy); cause >= 0 && ds[i].Role == diagnosis.Consequence {
			i = cause
		}
	}
	return &ds[i]
}

// AnyOpen reports whether any incident is open.
func (l *Ledger) AnyOpen() bool { return len(l.openIDs()) > 0 }

// RemoveNilIncidents removes nil incidents, which a manually edited state file may contain.
func (l *Ledger) RemoveNilIncidents() {
	maps.DeleteFunc(l.Incidents, func(_ string, x *Incident) bool { return x == nil })
}

// MigrateRuleID moves an incident from the ID that its rule had in an earlier version to the current ID.
func (l *Ledger) MigrateRuleID(oldID, newID string) {
	if x := l.Incidents[oldID]; x != nil && l.Incidents[newID] == nil {
		x.Last.ID = newID
		l.Incidents[newID] = x
		delete(l.Incidents, oldID)
	}
}

// openIDs returns the sorted IDs of the open incidents.
func (l *Ledger) openIDs() []string {
	var ids []string
	for id, x := range l.Incidents {
		if x.Open {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// CitedLines returns a function that reports whether a line is evidence for an open incident.
func (l *Ledger) CitedLines() func(source string, line int) bool {
	type place struct {
		source string
		line   int
	}
	held := map[place]bool{}
	for _, x := range l.Incidents {
		for _, e := range x.Last.Evidence {
			if x.Open {
				held[place{e.Source, e.Line}] = true
			}
		}
	}
	return func(source string, line int) bool { return held[place{source, line}] }
}

// key returns the ID with which the incident was opened. Earlier versions did not save it.
func (inc *Incident) key() string { return cmp.Or(inc.OpenedAs, inc.Last.ID) }

func (inc *Incident) markOpen(d *diagnosis.Diagnosis) Event {
	inc.Open, inc.OpenedAs = true, d.ID
	inc.update(d)
	inc.Newest.Time = later(inc.Newest.Time, latestEvidenceTime(d))
	return Event{Event: Open, Incident: d.ID, Diagnosis: *d}
}

// endedAfter reports whether d is over and has no failure since inc was resolved. Its rule and the lines that it quotes
// can still change.
func (inc *Incident) endedAfter(d *diagnosis.Diagnosis) bool {
	return d.Status == diagnosis.Resolved && !d.Last.IsZero() && d.Last.Sub(inc.Last.Until.Time) <= event.Simultaneous
}

// hasRecurred reports whether d has a newer line for a signature that was already evidence for inc. Lines of other
// signatures are only follow-ups, such as the former leader returning after a failover.
func (inc *Incident) hasRecurred(d *diagnosis.Diagnosis) bool {
	showed := map[string]bool{}
	for i := range inc.Last.Evidence {
		showed[inc.Last.Evidence[i].Signature] = true
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		if showed[e.Signature] && later(e.Time.Time, e.Last.Time).After(inc.Newest.Time) {
			return true
		}
	}
	return false
}

func (inc *Incident) update(d *diagnosis.Diagnosis) {
	inc.Last, inc.CountDigits = *d, countDigits(d.Count)
}

// describeChanges describes the changes to a finding that an operator may act on. It returns "" if there are none.
func (inc *Incident) describeChanges(d *diagnosis.Diagnosis) string {
	was := &inc.Last
	var why []string
	if d.ID != was.ID {
		why = append(why, "explanation changed from "+was.ID)
	}
	fresh := slices.DeleteFunc(slices.Clone(d.Nodes), func(n string) bool { return slices.Contains(was.Nodes, n) })
	if len(fresh) > 0 {
		why = append(why, "also affects "+strings.Join(fresh, ", "))
	}
	if d.Severity != was.Severity {
		why = append(why, "severity changed from "+string(was.Severity)+" to "+string(d.Severity))
	}
	if d.Confidence.Rank() > was.Confidence.Rank() {
		why = append(why, "confidence rose from "+string(was.Confidence)+" to "+string(d.Confidence))
	}
	if d.ExplainedBy != was.ExplainedBy {
		if d.ExplainedBy != "" {
			why = append(why, "caused by "+d.ExplainedBy)
		} else {
			why = append(why, "no longer attributed to "+was.ExplainedBy)
		}
	}
	if countDigits(d.Count) > inc.CountDigits {
		why = append(why, "ongoing, seen "+textutil.Thousands(d.Count)+" times")
	}
	return strings.Join(why, "; ")
}

// countDigits returns the number of decimal digits in n.
func countDigits(n int) int {
	digits := 1
	for ; n >= 10; n /= 10 {
		digits++
	}
	return digits
}

// latestEvidenceTime returns the time of the latest evidence for d. It uses the node's own clock, because corrected
// times can change as more lines arrive.
func latestEvidenceTime(d *diagnosis.Diagnosis) time.Time {
	var t time.Time
	for i := range d.Evidence {
		t = later(t, later(d.Evidence[i].Time.Time, d.Evidence[i].Last.Time))
	}
	return t
}

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }
