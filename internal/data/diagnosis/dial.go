package diagnosis

import "slices"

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
	IncidentDials    int  `json:"among"`   // dials since the current incident began
	First            Time `json:"first"`   // of the current incident, or of all dials if there is none
	Last             Time `json:"last"`
	// Resolved is set if the incident has ended, but no successful dial is logged after it.
	Resolved bool `json:"resolved,omitempty"`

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

// Explain sets the diagnosis of the service and the incident that affects it, from the result for the same input.
func (d *Dial) Explain(r *Result) {
	past := r.ResolvedOutage(d.Service)
	if past != nil && d.IncidentFailures == 0 && d.Why == "" { // its dials have recovered
		return
	}
	for i := range r.Diagnoses {
		if f := &r.Diagnoses[i]; f.Dial != nil && f.Dial.Service == d.Service && d.Diagnosis == nil {
			d.Diagnosis = f
		}
	}
	if d.Step == StepNone || d.Diagnosis != nil && d.Diagnosis.ExplainedBy == "" {
		return
	}
	if d.Resolved && past != d.Diagnosis {
		d.Incident = past
	}
	current, _ := r.Incidents()
	for _, f := range current {
		if f.Impact != nil && slices.Contains(f.Impact.Services, d.Service) && f.Dial == nil {
			d.Incident = f
			return
		}
	}
}

// ResolvedOutage returns the last resolved incident that affected a service, or nil if a current one affects it.
func (r *Result) ResolvedOutage(service string) (last *Diagnosis) {
	affects := func(f *Diagnosis) bool { return f.Impact != nil && slices.Contains(f.Impact.Services, service) }
	current, earlier := r.Incidents()
	if slices.ContainsFunc(current, affects) {
		return nil
	}
	for _, f := range earlier {
		if affects(f) && f.Status == Resolved && (last == nil || f.Until.After(last.Until.Time)) {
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
	Dials    int      `json:"dials"` // since the first failure
	Path     []Hop    `json:"path"`
	Missing  []string `json:"missing,omitempty"` // logs that would narrow down the cause
}

// DialSummary is a row in the list of dialed services. Its fields mean the same as in Dial.
type DialSummary struct {
	Service          string `json:"service"`
	Dials            int    `json:"dials"`
	Failed           int    `json:"failed"`
	IncidentFailures int    `json:"trouble"`
	Step             string `json:"step"`
	Resolved         bool   `json:"resolved,omitempty"`
}
