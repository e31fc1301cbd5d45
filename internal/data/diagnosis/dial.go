package diagnosis

import (
	"slices"
	"time"

	"zlog/internal/base/table"
)

// DialSchema identifies the JSON format of a Dial.
const DialSchema = "zlog.dial/v1"

// Dial reports on the dials of one service, and the step at which they fail.
type Dial struct {
	Schema    string `json:"schema"`
	Service   string `json:"service"`
	ServiceID string `json:"service_id,omitempty"`
	// Unknown is set if no input mentions the service. Suggestion is then a known service with a similar name, if any.
	Unknown    bool   `json:"unknown,omitempty"`
	Suggestion string `json:"suggestion,omitempty"`

	Dials            int  `json:"dials"`
	Failed           int  `json:"failed"`
	IncidentFailures int  `json:"trouble"` // failures in the current incident
	IncidentDials    int  `json:"among"`   // dials from the first of them to the last
	First            Time `json:"first"`   // of the current incident, or of all dials if there is none
	Last             Time `json:"last"`
	// Resolved is set if the incident has ended, but no successful dial is logged after it.
	Resolved bool `json:"resolved,omitempty"`
	// LastAttempt is the time of the last dial. Outdated is set if it succeeded, but Incident began after it.
	LastAttempt Time `json:"last_attempt,omitzero"`
	Outdated    bool `json:"outdated,omitempty"`
	// Client is set if only its dials count. Others then says how those of the other clients last went.
	Client string     `json:"client,omitempty"`
	Others *DialState `json:"others,omitempty"`
	// UntracedDials counts the failed dials whose lines name no service, and which may have been for this one.
	UntracedDials int `json:"untraced_dials,omitempty"`
	// HasTotal is set if the logs would show a success, so that IncidentDials is more than a lower bound.
	HasTotal bool `json:"-"`

	Step      string     `json:"step"`           // the failing step: StepNone if dials succeed, "" if undetermined
	Why       string     `json:"why,omitempty"`  // the ID of the reason
	Affected  string     `json:"whom,omitempty"` // a sentence on who is affected, if not everyone is
	Steps     []DialStep `json:"steps"`
	Path      []Hop      `json:"path"`
	Evidence  []Evidence `json:"evidence"`
	Missing   []string   `json:"missing"` // logs that would narrow down the cause
	Changed   []Evidence `json:"changed"` // changes between the last success and the first failure
	Diagnosis *Diagnosis `json:"diagnosis"`
	// Incident is the finding that leads the incident behind the failures, if that is not Diagnosis.
	Incident *Diagnosis `json:"incident,omitempty"`
}

// A DialState says how the last dials of a service went.
type DialState struct {
	Failing bool `json:"failing"`
	At      Time `json:"at"` // of the last success, or of the first failure after it
}

// Explain sets the diagnosis of the service and the incident that affects it, from the result for the same input. It
// takes the counts from that incident, so that every view of it agrees.
func (d *Dial) Explain(r *Result) {
	past, current := r.ResolvedOutage(d.Service), r.CurrentOutage(d.Service)
	if past != nil && d.IncidentFailures == 0 && d.Why == "" { // its dials have recovered
		return
	}
	if i := slices.IndexFunc(r.Diagnoses, func(f Diagnosis) bool {
		return f.Dial != nil && f.Dial.Service == d.Service
	}); i >= 0 {
		d.Diagnosis = &r.Diagnoses[i]
	}
	isDiagnosed := d.Diagnosis != nil && d.Diagnosis.ExplainedBy == ""
	switch {
	case d.Step == StepNone && current != nil && current.From.After(d.LastAttempt.Time):
		d.outdate(current)
	case d.Step == StepNone:
		return
	case isDiagnosed:
	case d.Resolved && past != d.Diagnosis:
		d.Incident = past
	case current != nil && current.Dial == nil:
		d.Incident = current
	}
	for _, f := range []*Diagnosis{past, current} {
		if tally, ok := f.DialsOf(d.Service); ok && d.IncidentFailures > 0 && !tally.Last.Before(d.First.Time) {
			d.Count(tally)
		}
	}
}

// Count sets the failures of the current incident.
func (d *Dial) Count(t DialTally) {
	d.IncidentFailures, d.IncidentDials, d.HasTotal = t.Failed, max(t.Dials, t.Failed), t.Dials > 0
	d.First, d.Last = t.First, t.Last
}

// outdate discards what the successes of d showed, because an outage began after the last of them.
func (d *Dial) outdate(outage *Diagnosis) {
	d.Outdated, d.Incident, d.Step, d.Path = true, outage, "", []Hop{}
	for i := range d.Steps {
		d.Steps[i].State = StepNotSeen
	}
}

// IsRecent reports whether the last dial was close enough to the end of the logs to say how the service is now.
func (d *DialSummary) IsRecent(r *Result) bool {
	end := r.End()
	if until := r.Filters.Until; !until.IsZero() && until.Before(end) {
		end = until.Time
	}
	return d.LastAttempt.IsZero() || end.Sub(d.LastAttempt.Time) <= time.Hour
}

// Summary returns the row of d in the list of services.
func (d *Dial) Summary() DialSummary {
	return DialSummary{
		Service: d.Service, Dials: d.Dials, Failed: d.Failed, IncidentFailures: d.IncidentFailures, Step: d.Step,
		Resolved: d.Resolved, IncidentDials: d.IncidentDials, LastAttempt: d.LastAttempt, Outdated: d.Outdated,
		UntracedDials: d.UntracedDials, HasTotal: d.HasTotal, First: d.First,
	}
}

// DialsOf returns how many dials of a service failed in the incident that d leads. d may be nil.
func (d *Diagnosis) DialsOf(service string) (DialTally, bool) {
	if d != nil && d.Impact != nil {
		if i := slices.IndexFunc(d.Impact.Dials, func(t DialTally) bool { return t.Service == service }); i >= 0 {
			return d.Impact.Dials[i], true
		}
	}
	return DialTally{}, false
}

// Affects reports whether the dials or binds of a service fail in the incident that d leads.
func (d *Diagnosis) Affects(service string) bool {
	return d.Impact != nil && slices.Contains(d.Impact.Services, service)
}

// CurrentOutage returns the first current incident that affects a service, or nil.
func (r *Result) CurrentOutage(service string) *Diagnosis {
	current, _ := r.Incidents()
	if i := slices.IndexFunc(current, func(f *Diagnosis) bool { return f.Affects(service) }); i >= 0 {
		return current[i]
	}
	return nil
}

// ResolvedOutage returns the last resolved incident that affected a service, or nil if a current one affects it.
func (r *Result) ResolvedOutage(service string) (last *Diagnosis) {
	if r.CurrentOutage(service) != nil {
		return nil
	}
	_, earlier := r.Incidents()
	for _, f := range earlier {
		if f.Affects(service) && f.Status == Resolved && (last == nil || f.Until.After(last.Until.Time)) {
			last = f
		}
	}
	return last
}

// DialStep is one stage of a dial.
type DialStep struct {
	Step     string     `json:"step"`
	State    StepState  `json:"state"`
	Node     string     `json:"node"`
	Evidence []Evidence `json:"evidence"`
}

// StepState is the outcome of a dial at one step or hop.
type StepState string

// The states of a step.
const (
	StepOK      StepState = "ok"
	StepFailed  StepState = "failed"
	StepNotSeen StepState = "not-seen"
)

// StepNone is the failing step of dials that succeed.
const StepNone = "none"

// Hop is a component on the path of a dial.
type Hop struct {
	Role  string    `json:"role"` // client, router, controller, link, host or server
	Node  string    `json:"node"` // its name, or the address of a server; "" if unknown
	State StepState `json:"state"`
}

// DialIncident describes the failing dials behind a finding.
type DialIncident struct {
	Service  string   `json:"service"`
	Services []string `json:"services,omitempty"` // Service and the others that fail in the same way
	Failed   int      `json:"failed"`
	Dials    int      `json:"dials"` // from the first failure to the last
	Path     []Hop    `json:"path"`
	Missing  []string `json:"missing,omitempty"` // logs that would narrow down the cause

	DecidedBy []table.Rule `json:"-"` // the rows that reported the failures and traced them to their origin
}

// DialSummary is a row in the list of dialed services. Its fields mean the same as in Dial.
type DialSummary struct {
	Service          string `json:"service"`
	Dials            int    `json:"dials"`
	Failed           int    `json:"failed"`
	IncidentFailures int    `json:"trouble"`
	Step             string `json:"step"`
	Resolved         bool   `json:"resolved,omitempty"`
	IncidentDials    int    `json:"among,omitempty"`
	LastAttempt      Time   `json:"last_attempt,omitzero"`
	Outdated         bool   `json:"outdated,omitempty"`
	UntracedDials    int    `json:"untraced_dials,omitempty"`
	HasTotal         bool   `json:"-"`
	First            Time   `json:"-"`
}
