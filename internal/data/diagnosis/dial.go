package diagnosis

import (
	"slices"
	"time"

	"zlog/internal/base/table"
	"zlog/internal/data/event/dialstep"
)

// DialSchema identifies the JSON format of a Dial.
const DialSchema = "zlog.dial/v1"

// A DialStatus is how a service is at the end of the logs.
type DialStatus string

// The statuses of a service.
const (
	DialsSucceed     DialStatus = "working"     // no dial failed
	DialsRecovered   DialStatus = "recovered"   // dials succeeded after the last failure
	DialsFail        DialStatus = "failing"     // in an incident that has not ended, or because nobody can dial
	DialsResolved    DialStatus = "resolved"    // the incident has ended, but no successful dial is logged after it
	DialsUnconfirmed DialStatus = "unconfirmed" // the last dials failed, but no finding reports them as an outage
	DialsOutdated    DialStatus = "outdated"    // the last dial succeeded, before an incident or the loss of its host
	DialsAtRisk      DialStatus = "at-risk"     // the logged dials succeed, but an incident may affect others
	DialsBlocked     DialStatus = "blocked"     // no dial fails, but a client cannot make any
	NoDials          DialStatus = "no-dials"
)

// DialSummary is the state of a service, and a row in the list of dialed services.
type DialSummary struct {
	Service          string     `json:"service" text:"log"`
	Status           DialStatus `json:"status"`
	Dials            int        `json:"dials"`
	Failed           int        `json:"failed"`
	IncidentFailures int        `json:"trouble"` // failures in the current incident
	// Step is the failing step: dialstep.None if dials succeed, "" if undetermined.
	Step          dialstep.Step `json:"step"`
	Resolved      bool          `json:"resolved,omitempty"` // Status is DialsResolved
	IncidentDials int           `json:"among,omitempty"`    // dials from the first of IncidentFailures to the last
	LastAttempt   Time          `json:"last_attempt,omitzero"`
	Outdated      bool          `json:"outdated,omitempty"` // Status is DialsOutdated
	// UntracedDials counts the failed dials whose lines name no service, and which may have been for this one.
	UntracedDials int `json:"untraced_dials,omitempty"`

	Tally   DialTally `json:"-"`             // of the current incident
	Blocked string    `json:"-" text:"node"` // the client that cannot dial, although no dial has failed
	Offline string    `json:"-" text:"node"` // the client or host that has gone offline since the last dial
}

// Dial reports on the dials of one service, and the step at which they fail.
type Dial struct {
	Schema string `json:"schema" text:"fixed"`
	DialSummary
	ServiceID string `json:"service_id,omitempty" text:"log"`
	// Unknown is set if no input mentions the service. Suggestion is then a known service with a similar name, if any.
	Unknown    bool   `json:"unknown,omitempty"`
	Suggestion string `json:"suggestion,omitempty" text:"log"`

	Among int  `json:"among"` // IncidentDials, which this document has even if it is 0
	First Time `json:"first"` // of the current incident, or of all dials if there is none
	Last  Time `json:"last"`
	// Client is set if only its dials count. Others then says how those of the other clients last went.
	Client string     `json:"client,omitempty" text:"node,key"`
	Others *DialState `json:"others,omitempty"`

	Why       string     `json:"why,omitempty" text:"fixed"`  // the ID of the reason
	Affected  string     `json:"whom,omitempty" text:"prose"` // a sentence on who is affected, if not everyone is
	Steps     []DialStep `json:"steps"`
	Path      []Hop      `json:"path"`
	Evidence  []Evidence `json:"evidence"`
	Missing   []string   `json:"missing" text:"prose"` // logs that would narrow down the cause
	Changed   []Evidence `json:"changed"`              // changes between the last success and the first failure
	Diagnosis *Diagnosis `json:"diagnosis"`
	// Incident is the finding that leads the incident behind the failures, if that is not Diagnosis.
	Incident *Diagnosis `json:"incident,omitempty"`

	Record *ServiceRecord `json:"record,omitempty"` // nil if the service is unknown
	// Groups compares the failed dials with the successes of that time. If none failed, it has every key.
	Groups []DialGroup `json:"groups,omitempty"`
}

// A DialState says how the last dials of a service went.
type DialState struct {
	Failing bool `json:"failing"`
	At      Time `json:"at"` // of the last success, or the start of the failures
}

// NeedsAttention reports whether dials fail, may fail, or are not known to have recovered.
func (d DialSummary) NeedsAttention() bool {
	return !slices.Contains([]DialStatus{DialsSucceed, DialsRecovered, DialsBlocked, NoDials}, d.Status)
}

// IsRecent reports whether the last dial was close enough to the end of the logs to say how the service is now.
func (d DialSummary) IsRecent(r *Result) bool {
	end := r.End()
	if until := r.Filters.Until; !until.IsZero() && until.Before(end) {
		end = until.Time
	}
	return d.LastAttempt.IsZero() || end.Sub(d.LastAttempt.Time) <= time.Hour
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

// TracedIn returns the finding that traces the failing dials of a service in the incident that lead leads, or nil.
func (r *Result) TracedIn(lead *Diagnosis, service string) *Diagnosis {
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.Dial == nil || !slices.Contains(d.Dial.Services, service) {
			continue
		}
		if isInIncident := d == lead || d.IsExplainedBy(lead); isInIncident {
			return d
		}
	}
	return nil
}

// DialStep is one stage of a dial.
type DialStep struct {
	Step     dialstep.Step `json:"step"`
	State    StepState     `json:"state"`
	Node     string        `json:"node" text:"node"`
	Evidence []Evidence    `json:"evidence"`
}

// StepState is the outcome of a dial at one step or hop.
type StepState string

// The states of a step.
const (
	StepOK      StepState = "ok"
	StepFailed  StepState = "failed"
	StepNotSeen StepState = "not-seen"
)

// Hop is a component on the path of a dial.
type Hop struct {
	Role  string    `json:"role" text:"fixed"` // client, router, controller, link, host or server
	Node  string    `json:"node" text:"node"`  // its name, or the address of a server; "" if unknown
	State StepState `json:"state"`

	Nameless bool `json:"-" clone:"keep"` // Node is only the name of a file; see Node.Nameless
}

// DialIncident describes the failing dials behind a finding.
type DialIncident struct {
	Service  string   `json:"service" text:"log"`
	Services []string `json:"services,omitempty" text:"log"` // Service and the others that fail in the same way
	Failed   int      `json:"failed"`
	Dials    int      `json:"dials"` // from the first failure to the last
	Path     []Hop    `json:"path"`
	Missing  []string `json:"missing,omitempty" text:"prose"` // logs that would narrow down the cause

	OneClient bool         `json:"-" clone:"keep"` // its fact says that only one client fails
	DecidedBy []table.Rule `json:"-" clone:"drop"` // the rows that reported the failures and found their origin
}
